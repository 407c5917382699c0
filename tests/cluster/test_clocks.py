"""Coarse timestamps, skewed clocks and summer time change neither the order of events nor the downtime."""

import os
import re
from datetime import datetime, timedelta

import pytest
from click.testing import CliRunner

from ha_report.cluster.nodes.metric_series import all_metrics
from ha_report.commands.main import main
from ha_report.common.times import SECOND, instant
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.model import total_length
from ha_report.incidents.outage_phases import phases_of
from ha_report.incidents.resource_downtime import downtime_rows
from ha_report.logs.reader.recorder_lines import records_of
from ha_report.views.incident_list.availability import availability_of
from tests.support.cluster_data import copied, data_of
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

CONTROLLER = "pacemaker-controld[9]: notice:"
STARTED = f"{CONTROLLER} Result of start operation for web on red: ok"
FAILED = f"{CONTROLLER} Result of monitor operation for web on red: not running"


@pytest.fixture
def morning():
    """The logs of a crash of node01, and of a later failure of a service."""
    with copied(ROOT / "ha_report/demo/morning") as folder:
        for path in [*folder.rglob("*.*")]:
            if path.suffix != ".log":
                path.unlink()
        yield folder


def run(*arguments):
    result = CliRunner().invoke(main, list(map(str, arguments)), catch_exceptions=False)
    assert result.exit_code == 0, result.output
    return " ".join(result.output.split())


def troubles(data):
    return [[(fact.kind, fact.specifics) for fact in incident.troubles] for incident in incidents_of(data)]


def shift_clock(folder, seconds, since="00:00:00"):
    def shifted(match):
        time = datetime.fromisoformat(f"2026-01-01 {match[0]}") + timedelta(seconds=seconds)
        return f"{time:%H:%M:%S}" if match[0] >= since else match[0]

    for log in folder.glob("*.log"):
        log.write_text(re.sub(r"13:\d\d:\d\d", shifted, log.read_text()))


def test_a_syslog_in_whole_seconds_does_not_put_the_fencing_before_the_loss(morning):
    with data_of(morning) as data:
        expected = troubles(data)
    for log in morning.glob("*/journal.log"):
        log.write_text(re.sub(r"(?m)^(\S{19})\.\d+", r"\1", log.read_text()))
    with data_of(morning) as data:
        assert troubles(data) == expected


@pytest.mark.parametrize("seconds", [-40, 7])
def test_a_constant_skew_changes_no_incident_and_no_downtime(morning, seconds):
    with data_of(morning) as data:
        expected = troubles(data), [incident.downtimes for incident in incidents_of(data)]
    shift_clock(morning / "node02", seconds)
    with data_of(morning) as data:
        assert (troubles(data), [incident.downtimes for incident in incidents_of(data)]) == expected
        assert data.clock_shifts == {"node02": -seconds * SECOND}
        assert f"differ by {abs(seconds)} s" in data.caveats[-1]
    assert "Members left: 1" in run("lines", morning, "--from", "2026-12-28T13:52:36Z", "--to", "2026-12-28T13:52:39Z")


def shift_journal(journal, seconds, since=""):
    def shifted(match):
        return (datetime.fromisoformat(match[0]) + timedelta(seconds=seconds * (match[0] >= since))).isoformat()

    journal.write_text(re.sub(r"(?m)^\S{19}", shifted, journal.read_text()))


def shift_reported_failures(folder, seconds):
    """Shift the times at which the scheduler says that operations failed; the node that ran them dated them."""

    def shifted(match):
        time = datetime.fromisoformat(f"2026-12-28T{match[1]}") + timedelta(seconds=seconds)
        return f" at {time:%b %d %H:%M:%S %Y}"

    for journal in folder.glob("*/journal.log"):
        journal.write_text(re.sub(r" at Dec 28 (\S{8}) 2026", shifted, journal.read_text()))


def test_a_failure_is_not_shifted_beyond_the_line_that_reports_it(morning):
    for log in morning.glob("*/pacemaker.log"):
        log.unlink()
    shift_journal(morning / "node01" / "journal.log", -1_798_400_000)
    with data_of(morning) as data:
        assert {instant(fact.begin.latest_us).year for each in incidents_of(data) for fact in each.troubles} == {2026}


@pytest.mark.parametrize("node", ["node01", "node02"])
@pytest.mark.parametrize("seconds", [1200, -9 * 3600, -1_798_400_000], ids=["20 min", "local time", "1970"])
def test_a_clock_that_is_far_off_is_named_and_changes_no_downtime(morning, node, seconds):
    for log in morning.glob("*/pacemaker.log"):
        log.unlink()
    expected = figures(morning)[0]
    shift_journal(morning / node / "journal.log", seconds)
    if node == "node01":
        shift_reported_failures(morning, seconds)
    assert figures(morning)[0] == expected
    with data_of(morning) as data:
        assert "the clocks on" in data.caveats[-1]
        assert instant(data.window_us[0]).year == 2026


@pytest.mark.parametrize(("node", "seconds"), [("node02", 1200), ("node01", -1200), ("node01", -1_798_400_000)])
def test_a_clock_that_is_far_off_only_in_a_part_of_its_log_is_named_but_not_corrected(morning, node, seconds):
    for log in morning.glob("*/pacemaker.log"):
        log.unlink()
    shift_journal(morning / node / "journal.log", seconds, since="2026-12-28T13:52:40")
    with data_of(morning) as data:
        assert not data.clock_shifts
        assert "differed by" in data.caveats[-1]


def test_a_skew_that_began_with_a_boot_is_named_but_not_corrected(morning):
    shift_clock(morning / "node01", 30, since="13:52:40")
    with data_of(morning) as data:
        assert not data.clock_shifts
        assert "differed by 30 s" in data.caveats[-1]


@pytest.mark.parametrize(("before", "is_named"), [(STARTED, True), ("kernel: Linux version 6.1.0 (b@example)", False)])
def test_a_step_of_the_clock_is_named_unless_it_follows_a_boot(tmp_path, before, is_named):
    (tmp_path / "messages").write_text(
        f"2026-05-04T10:00:00Z red {before}\n"
        "2026-05-04T10:02:00Z red chronyd[7]: System clock was stepped by 90.000000 seconds\n"
        f"2026-05-04T10:03:00Z red {FAILED}\n"
    )
    assert ("stepped by +90 s" in run("list", tmp_path)) is is_named


def outage_across(folder, seconds, *messages):
    """Return the bounds of the downtime, in seconds, and the caveats, if the clock is stepped in an outage of 10 s.

    Each message is a line's text, and whether it has the time after the step.
    """
    begin = datetime.fromisoformat("2026-05-04T10:00:00Z")
    lines = [
        (-7200, STARTED),
        (-1, FAILED.replace("not running", "ok")),
        (0, FAILED),
        *((4 + seconds * is_after, text) for text, is_after in messages),
        (10 + seconds, STARTED),
    ]
    text = "".join(f"{(begin + timedelta(seconds=second)).isoformat()} red {line}\n" for second, line in lines)
    (folder / "messages").write_text(text)
    with data_of(folder) as data:
        least_us, most_us = incidents_of(data)[-1].main_outage.length
        return least_us / SECOND, most_us / SECOND, data.caveats


CHRONY = "chronyd[7]: System clock was stepped by 3600.000000 seconds", True
NTP_EVENT = "ntpd[7]: 0.0.0.0 c61c 0c clock_step +3600.000000 s", False
TIMESYNCD = "systemd-timesyncd[7]: Initial clock synchronization to Mon 2026-05-04 11:00:04.000000 UTC.", True
RESOLVED = "systemd-resolved[6]: Clock change detected. Flushing caches.", True


@pytest.mark.parametrize(
    "messages",
    [
        [("ntpd[7]: time reset +3600.000000 s", True)],
        [NTP_EVENT],
        [NTP_EVENT, ("ntpd[7]: CLOCK: time stepped by 3600.000000", True)],
        [NTP_EVENT, ("systemd[1]: Time has been changed", True)],
        [("ntpdate[7]: step time server 192.0.2.1 offset 3600.000000 sec", True)],
        [RESOLVED, CHRONY],
    ],
)
def test_a_step_counts_once_whichever_programs_log_it(tmp_path, messages):
    least, most, caveats = outage_across(tmp_path, 3600, *messages)
    assert (least, most, caveats) == outage_across(tmp_path, 3600, CHRONY)
    assert least <= 10 <= most < 15


@pytest.mark.parametrize("messages", [[TIMESYNCD], [RESOLVED, TIMESYNCD]])
def test_a_step_of_unknown_size_makes_the_downtime_a_range(tmp_path, messages):
    least, most, [caveat] = outage_across(tmp_path, 3600, *messages)
    assert 0 < least <= 10
    assert most >= 3610
    assert "may have been stepped by up to" in caveat


def test_a_clock_that_is_set_without_a_jump_changes_nothing(tmp_path):
    assert outage_across(tmp_path, 0, RESOLVED, TIMESYNCD) == outage_across(tmp_path, 0)


def test_a_step_back_of_unknown_size_is_named(tmp_path):
    (tmp_path / "messages").write_text(f"2026-05-04T10:00:00Z red {STARTED}\n2026-05-04T09:58:30Z red {RESOLVED[0]}\n")
    assert "90 s or more" in run("list", tmp_path)


def step_clock(folder, seconds):
    """Step a node's clock in the middle of the second outage."""
    journal = folder / "journal.log"
    lines = journal.read_text().splitlines(keepends=True)
    step = (
        f"2026-12-28T13:56:50.000000+0000 {folder.name} chronyd[7]: System clock was stepped by {seconds}.0 seconds\n"
    )
    lines.insert(next(index for index, line in enumerate(lines) if line > step), step)
    journal.write_text("".join(lines))
    shift_clock(folder, seconds, since="13:56:50")


def figures(folder):
    """Return the length of the last outage, its phases, the total downtimes, and the rows of the JSON."""
    with data_of(folder) as data:
        incident = incidents_of(data)[-1]
        phases = {phase.kind: phase.length for phase in phases_of(data, incident, incident.main_outage)}
        totals = [row.downtime for row in availability_of(data, data.window_us)]
        return incident.main_outage.length, phases, totals, [row.seconds for row in downtime_rows(data)]


@pytest.mark.parametrize("seconds", [300, -30])
def test_a_step_of_all_clocks_changes_no_downtime_and_no_phase(morning, seconds):
    expected = figures(morning)
    for node in ("node01", "node02"):
        step_clock(morning / node, seconds)
    assert figures(morning) == expected


@pytest.mark.parametrize(("nodes", "seconds"), [(["node02"], 20), (["node01", "node02"], -60)])
def test_a_step_that_may_not_count_widens_the_downtime_and_the_phases_still_fill_it(morning, nodes, seconds):
    real, *_ = figures(morning)
    for node in nodes:
        step_clock(morning / node, seconds)
    length, phases, *_ = figures(morning)
    assert length.earliest_us <= real.earliest_us <= real.latest_us <= length.latest_us
    assert total_length(phases.values()) == length


def test_times_on_both_sides_of_a_change_to_summer_time_are_those_of_the_log(tmp_path):
    log = tmp_path / "messages"
    log.write_text(
        "".join(
            f"2026-03-{day}T09:15:{second}{offset} red {message}\n"
            for day, offset in ((27, "+01:00"), (30, "+02:00"))
            for second, message in (("00", STARTED), ("20", FAILED), ("30", STARTED))
        )
    )
    listing = run("list", log)
    assert "1 2026-03-27 09:15:" in listing
    assert "2 2026-03-30 09:15:" in listing
    assert "2026-03-27 09:15:20" in run("show", "--all", "--incident", "2026-03-27 09:15", log)


def test_the_dummy_date_of_a_reproducible_archive_gives_no_year(tmp_path):
    (tmp_path / "messages").write_text(f"May  4 10:00:00 red {FAILED}\n")
    os.utime(tmp_path / "messages", (0, 0))
    with data_of(tmp_path) as data:
        assert instant(data.event_rows[0].time_us).year > 2020


@pytest.mark.parametrize(("next_time", "is_dated"), [("10:00:01", True), ("11:00:00", False)])
def test_an_undated_line_is_dated_by_close_neighbours(tmp_path, next_time, is_dated):
    (tmp_path / "log").write_text(f"May  4 10:00:00 red {STARTED}\n{FAILED}\nMay  4 {next_time} red {STARTED}\n")
    with data_of(tmp_path) as data:
        times = {event.line: event.time_us for event in data.event_rows}
    assert times[2] == (times[1] if is_dated else None)


@pytest.mark.parametrize(("time", "runs"), [("13:52:10", False), ("13:57:30", False), ("13:53:00", True)])
def test_why_does_not_say_that_a_resource_runs_during_its_outage(time, runs):
    answer = run("why", ROOT / "ha_report/demo/morning", "shop", "--at", time, "--timezone", "UTC")
    assert answer.startswith("shop runs on") is runs


def test_records_and_measures_follow_the_corrected_clock(morning):
    shift_clock(morning / "node02", 7)
    for node, second in (("node01", 10), ("node02", 17)):
        sample = f"2026-12-28T13:52:{second}.000Z sample span=2 steal=9 ;"
        (morning / node / "recorder.txt").write_text(f"# ha-report: recorder\nformat 1\n{sample}\n")
    with data_of(morning) as data:
        first, second = all_metrics(data)
        assert first.begin_us == second.begin_us
        assert first.end_us == second.end_us == records_of(data, "node02")[0].time_us
