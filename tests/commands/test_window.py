"""--from and --to with a time of day, and a window without events."""

import gzip
from datetime import datetime, timedelta, timezone

import pytest
from click.testing import CliRunner

from ha_report.cluster.requested_window import AskedWindow
from ha_report.commands.main import main
from ha_report.common.times import microseconds
from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data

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


def test_a_compressed_log_that_today_does_not_need_is_read_for_the_last_day(tmp_path):
    (tmp_path / "ha-log.1.gz").write_bytes(gzip.compress(log_of(TIMES[:2]).encode()))
    (tmp_path / "ha-log").write_text(log_of(TIMES[2:], first=2))
    assert failed(tmp_path, "23:13") == ["r1", "r2", "r3"]


def test_a_time_of_day_is_today_if_the_logs_include_today():
    now = datetime.now(timezone.utc)
    period = microseconds(now - timedelta(days=3)), microseconds(now + timedelta(days=3))
    asked = AskedWindow("00:00", None, timezone.utc)
    assert asked.for_logs(period, timezone.utc) == asked.today()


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
    said = f"no events {window}; the logs cover 2020-03-01 22:00:00 to 2020-03-02 00:20:00"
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
