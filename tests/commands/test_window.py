"""--from and --to with a time of day, and a window without events."""

import gzip
import os
from datetime import UTC, datetime, timedelta

import pytest
from click.testing import CliRunner

from ha_report.cluster.requested_window import AskedWindow
from ha_report.commands.main import main
from ha_report.common.times import microseconds
from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data
from tests.copies.replicated_clusters import STARTS, cluster
from tests.support.timed_logs import write

RESULT = (
    "{time} node01 pacemaker-controld[96]: notice: Result of start operation for r{number} on node01: error"
    " | call={number} key=r{number}_start_0 rc=1\n"
)
TIMES = ("2020-03-01T22:00:00", "2020-03-01T23:30:00", "2020-03-02T00:05:00", "2020-03-02T00:20:00")


def log_of(times, offset="+00:00", first=0):
    return "".join(RESULT.format(time=time + offset, number=number) for number, time in enumerate(times, first))


def failed(source, begin, end=None):
    with read_cluster_data([str(source)], None, lambda _: None, AskedWindow(begin, end)) as (data, _):
        assert all(finding.evidence for finding in findings_of(data))
        return [failure.resource for failure in data.failed_operations]


@pytest.mark.parametrize("offset", ["+00:00", "+09:00"])
@pytest.mark.parametrize(
    ("begin", "end", "resources"),
    [
        ("00:10", None, ["r3"]),
        (None, "00:10", ["r0", "r1", "r2"]),
        ("23:13", None, ["r1", "r2", "r3"]),
        ("23:13", "23:59", ["r1"]),
        ("23:13", "00:10", ["r1", "r2"]),
        ("00:00", "23:59", ["r2", "r3"]),
    ],
)
def test_a_time_of_day_is_on_the_last_day_of_old_logs_and_in_their_zone(tmp_path, offset, begin, end, resources):
    (tmp_path / "ha-log").write_text(log_of(TIMES, offset))
    assert failed(tmp_path / "ha-log", begin, end) == resources


@pytest.mark.parametrize("age_s", [0, 3600], ids=["copied together", "rotated earlier"])
def test_a_compressed_log_that_today_does_not_need_is_read_for_the_last_day(tmp_path, age_s):
    (tmp_path / "ha-log.1.gz").write_bytes(gzip.compress(log_of(TIMES[:2]).encode()))
    (tmp_path / "ha-log").write_text(log_of(TIMES[2:], first=2))
    modified_ns = (tmp_path / "ha-log").stat().st_mtime_ns - age_s * 10**9
    os.utime(tmp_path / "ha-log.1.gz", ns=(modified_ns, modified_ns))
    assert failed(tmp_path, "23:13") == ["r1", "r2", "r3"]


def test_a_time_of_day_is_today_if_the_logs_include_today():
    now = datetime.now(UTC)
    period = microseconds(now - timedelta(days=3)), microseconds(now + timedelta(days=3))
    asked = AskedWindow("00:00", None, UTC)
    assert asked.for_logs(period, UTC) == asked.today()


@pytest.mark.parametrize(
    ("options", "window"),
    [
        ("-f 2020-03-05T00:00Z", "after 2020-03-05 00:00:00"),
        ("--to 2020-02-05T00:00Z", "before 2020-02-05 00:00:00"),
        ("-f 2020-03-05T00:00Z --to 2020-03-06T00:00Z", "from 2020-03-05 00:00:00 to 2020-03-06 00:00:00"),
    ],
)
def test_an_empty_window_is_named_with_the_period_of_the_logs_and_the_status_stays(tmp_path, options, window):
    (tmp_path / "ha-log").write_text(log_of(TIMES))
    done = CliRunner().invoke(main, ["show", "--check", *options.split(), str(tmp_path / "ha-log")])
    assert (done.exit_code, done.stderr) == (0, "")
    said = f"No events {window}; the logs cover 2020-03-01 22:00:00 to 2020-03-02 00:20:00"
    assert said in " ".join(done.stdout.split())


def test_a_window_with_events_is_not_named(tmp_path):
    (tmp_path / "ha-log").write_text(log_of(TIMES))
    assert "no events" not in CliRunner().invoke(main, ["show", "-f", "23:13", str(tmp_path / "ha-log")]).stdout


def test_times_of_day_in_the_wrong_order_are_a_wrong_command_line(tmp_path):
    (tmp_path / "ha-log").write_text(log_of(TIMES))
    done = CliRunner().invoke(main, ["show", "-f", "00:15", "-t", "00:10", str(tmp_path / "ha-log")])
    assert (done.exit_code, done.stderr) == (2, "Error: --from is after --to. Give an earlier time.\n")


def test_reading_reports_its_progress_up_to_the_last_byte(tmp_path):
    sizes = [(tmp_path / name).write_text(log_of(TIMES)) for name in ("a.log", "b.log")]
    steps = []
    with read_cluster_data([str(tmp_path)], None, lambda _: None, on_read=lambda *step: steps.append(step)):
        assert steps == [(0, sum(sizes)), (sizes[0], sum(sizes)), (sum(sizes), sum(sizes))]


@pytest.mark.parametrize(
    ("begin", "end", "resources"),
    [
        ("Mar 1 23:00", None, ["r1", "r2", "r3"]),
        ("Dec 20", "Mar 1 23:00", ["r0"]),
        (None, "Mar  2 00:10:00", ["r0", "r1", "r2"]),
        ("Feb 29", "Dec 31", ["r0", "r1", "r2", "r3"]),
        ("2020-03-02T00:00Z", "Mar 2 00:10", ["r2"]),
    ],
)
def test_a_date_without_a_year_is_the_one_of_the_logs(tmp_path, begin, end, resources):
    (tmp_path / "ha-log").write_text(log_of(TIMES))
    assert failed(tmp_path / "ha-log", begin, end) == resources


@pytest.mark.parametrize(
    ("begin", "end", "expected"),
    [
        ("Dec 28 13:55", "now", "2026-12-28 2027-01-01"),
        ("Dec 28", "Jan 3", "2026-12-28 2027-01-03"),
        ("Dec 28", "Dec 27", "2026-12-28 2026-12-27"),
        ("Jan 1 14:00", "Jun 30", "2027-01-01 2027-06-30"),
        ("Mar 1", "now", "2026-03-01 2027-01-01"),
        ("Feb 29", "Mar 1", "2024-02-29 2024-03-01"),
        ("5d", "Dec 30", "2026-12-27 2026-12-30"),
    ],
)
def test_without_logs_a_date_without_a_year_is_the_latest_in_the_past(begin, end, expected):
    moments = AskedWindow(begin, end, UTC).moments(datetime(2027, 1, 1, 12, tzinfo=UTC))
    assert " ".join(str(moment.date()) for moment in moments) == expected


@pytest.mark.parametrize("command", ["list", "show", "show --brief", "show --incident 1"])
@pytest.mark.parametrize("period", ["-f 2030-01-01", "-t 2010-01-01"])
def test_a_period_that_misses_the_files_gets_no_all_clear(tmp_path, command, period):
    write(tmp_path, cluster("redis", log=STARTS))
    text = " ".join(CliRunner().invoke(main, [*command.split(), *period.split(), str(tmp_path)]).output.split())
    assert "The files do not cover" in text
    assert "no failure" not in text
    assert "no incident in" not in text


@pytest.mark.parametrize(("begin", "is_named"), [("2020-03-01 21:00", True), ("2020-03-01T21:00Z", False)])
def test_the_zone_of_a_date_that_misses_the_logs_is_named(tmp_path, begin, is_named):
    (tmp_path / "ha-log").write_text(log_of(TIMES, "+09:00"))
    text = " ".join(CliRunner().invoke(main, ["list", "-f", begin, str(tmp_path / "ha-log")]).output.split())
    assert ("was taken in your time zone (UTC), but the logs are in UTC+09:00" in text) is is_named


@pytest.mark.parametrize("last_day", ["Feb 29", "Mar  2"])
def test_a_log_with_a_leap_day_is_of_a_leap_year(tmp_path, last_day):
    log = tmp_path / "ha-log"
    log.write_text(log_of(("Feb 29 03:00:00", f"{last_day} 04:00:00"), ""))
    written = datetime(2026, 6, 1, tzinfo=UTC).timestamp()
    os.utime(log, (written, written))
    assert "2024-02-29 03:00" in CliRunner().invoke(main, ["list", str(log)]).output
