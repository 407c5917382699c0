"""Every output begins with the worst news, and the headline's story hides no other."""

import json

import pytest

from ha_report.common.times import instant
from ha_report.files.bundle_format import Manifest, NotExamined, period_text
from reports.html.page import render
from tests.reports.html.page_text import of_class, text_lines, tree_of
from tests.support.all_cases import each_case
from tests.support.excerpts import at, result, row, scheduler, start, status, stop
from tests.support.outputs import printed, screen_lines, ticket, unwrapped

pytestmark = pytest.mark.bulk


@each_case(["database_night/04-wal-gone"])
def test_a_missing_replica_comes_before_the_all_clear(case):
    page = tree_of(render(case.report))
    firsts = (
        screen_lines(case).splitlines()[0],
        ticket(case).splitlines()[0],
        *(next(iter(text_lines(of_class(page, name)[0]))) for name in ("pill", "alerts")),
    )
    assert [first for first in firsts if "Nothing is" in first or not ("spare" in first or "replica" in first)] == []


def two_stories(folder, db_failed_s):
    db = result(db_failed_s, "monitor", 7, "db") + stop(db_failed_s + 1, "db")
    db += scheduler(db_failed_s + 1, "Forcing db away from red after 1 failures (max=1)")
    db += start(db_failed_s + 9, "db", "blue")
    web = result(3500, "monitor", 7) + stop(3501) + result(3502, "start", 1)
    (folder / "messages").write_text(start(1) + start(1, "db") + db + web)
    counts = "\nMigration Summary:\n* Node red:\n   db: migration-threshold=1 fail-count=1\n"
    (folder / "status.txt").write_text(status(row("web", "Stopped"), row("db", "Started blue")) + counts)
    return folder


@pytest.mark.parametrize(("db_failed_s", "is_told"), [(3400, True), (1000, False)])
def test_another_outage_is_told_if_it_has_just_ended(tmp_path, db_failed_s, is_told):
    text = unwrapped(printed("show", two_stories(tmp_path, db_failed_s)))
    assert text.startswith("Down now: web")
    assert ("Recent outage: db" in text) == is_told


@pytest.mark.parametrize("is_whole", [True, False])
def test_other_incidents_are_numbered_only_if_the_whole_period_was_read(tmp_path, is_whole):
    begin, left, taken_up, end = (instant(at(second)) for second in (0, 100, 3000, 3600))
    unread = NotExamined(periods=[] if is_whole else [period_text(left, taken_up)])
    manifest = Manifest("1", None, begin, end, end, not_examined=unread)
    (tmp_path / "manifest.json").write_text(json.dumps(manifest.as_json()))
    text = unwrapped(printed("show", two_stories(tmp_path, 3400)))
    assert text.startswith("Down now: web")
    assert ("--incident" in text) is is_whole
    assert ("Recent outage: db, " if is_whole else "Recent outage: db. ") in text


def test_a_ban_of_another_incident_is_told_unless_one_incident_was_asked_for(tmp_path):
    folder = two_stories(tmp_path, 1000)
    assert "Still banned: db from red" in printed("show", folder)
    assert "Still banned" not in printed("show", "--incident", "2", folder)


def test_a_stopped_fence_device_that_the_status_omits_is_down_and_counted(tmp_path):
    failed = "\nFailed Resource Actions:\n* pdu_start_0 on red 'unknown error' (1): call=9, status=complete, exitreason='',\n"
    configuration = "primitive pdu stonith:fence_apc\nprimitive web apache\n"
    (tmp_path / "crm.txt").write_text(f"node 1: red\nnode 2: blue\n{configuration}")
    log = start(1) + result(10, "start", 1, "pdu") + stop(11, "pdu") + result(12, "start", 1, "pdu", "blue")
    (tmp_path / "messages").write_text(log + stop(13, "pdu", "blue"))
    (tmp_path / "status.txt").write_text(status(row("web", "Started red")) + failed)
    text = unwrapped(printed("show", "--all", tmp_path))
    assert text.startswith("Fence device down: pdu")
    assert "1 of 2 resources running" in text


@each_case(["order_of_findings: an instance that is still missing comes before one that runs again"])
def test_an_earlier_failure_of_the_same_resource_is_dated(case):
    assert "has failed (in an earlier incident, at 09:40:00)" in unwrapped(screen_lines(case))


@each_case(["database_night/04-wal-gone"])
def test_an_error_that_a_running_service_repeats_is_quoted_on_the_screen(case):
    assert "00000003000000000000000A has already been removed”" in unwrapped(screen_lines(case))
