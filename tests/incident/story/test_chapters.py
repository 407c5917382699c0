"""Chapters: one for each time in which things failed one after the other."""

from datetime import datetime, timedelta, timezone

from ha_report.incident.model.core import NodeState, ResourceState, Snapshot
from ha_report.incident.story.chapters import chapters, is_older_than_logs, is_outdated
from tests.reports.incidents import BEGIN_US, FAILED_START, NO_ROUTE, incident, log, result

MINUTE = 60_000_000


def error(minute, title, **changes):
    """Return an error that began so many minutes after the first failure."""
    return NO_ROUTE._replace(**({"title": title, "time": NO_ROUTE.time + timedelta(minutes=minute)} | changes))


def titles(findings, **known):
    return [[finding.title for finding in chapter.findings] for chapter in chapters(incident(**known), findings)]


def test_after_some_quiet_minutes_a_new_chapter_begins():
    assert titles([error(40, "c"), error(4, "b"), error(0, "a"), error(8, "d")]) == [["b", "a", "d"], ["c"]]


def test_only_errors_with_a_time_make_chapters():
    notice = error(30, "notice", severity="notice")
    assert titles([error(0, "a"), notice, error(0, "timeless", time=None)]) == [["a"]]


def test_a_failure_that_repeats_for_long_is_one_chapter():
    runs = [FAILED_START._replace(time=NO_ROUTE.time + timedelta(minutes=minute)) for minute in (0, 20, 40)]
    during = error(30, "during", evidence=())
    assert titles([error(0, "repeats"), during], failed_operations=runs) == [["repeats", "during"]]
    assert titles([error(0, "once"), during], failed_operations=runs[:1]) == [["once"], ["during"]]


def test_a_chapter_lasts_until_its_resources_run_again():
    events = [
        result(0, "node01", "start", 0, 1),
        result(35, "node01", "stop", 0, 2),
        result(3 * 60, "node02", "start", 0, 3),
    ]
    [chapter] = chapters(incident(events), [error(0, "a")])
    assert chapter.end_us == BEGIN_US + 3 * MINUTE


def test_only_what_is_before_all_logs_is_older_than_them():
    made = incident(inputs=[log("a", "node01")])
    assert is_older_than_logs(made, BEGIN_US)
    assert not is_older_than_logs(made, BEGIN_US + MINUTE)
    assert not is_older_than_logs(incident(), BEGIN_US)


def test_a_failure_from_before_the_logs_is_outdated_unless_it_keeps_something_down():
    old = error(0, "old", resource="r_ip", time=datetime.fromtimestamp(BEGIN_US / 1_000_000 - 3600, timezone.utc))
    running = [ResourceState("r_ip", role="Started", node="node02")]
    stopped = [ResourceState("r_ip", role="Stopped")]
    for resources, outdated in ((running, True), (stopped, False)):
        status = Snapshot("crm_mon.txt", "crm_mon-text", nodes=[NodeState("node02", "online")], resources=resources)
        made = incident(inputs=[log("a", "node02")], nodes=status.nodes, resources=resources, snapshots=[status])
        assert is_outdated(made, old) is outdated
