"""Input is taken for what it says, and what could not be read is no all-clear."""

import json
import shutil
import time
from datetime import UTC, datetime
from pathlib import Path

import pytest
from click.testing import CliRunner

from ha_report.cluster.requested_window import AskedWindow
from ha_report.commands.main import main
from ha_report.common.times import HOUR, microseconds, parse_time
from ha_report.reading.read_sources import read_cluster_data

NOW = datetime(2026, 12, 30, tzinfo=UTC)
HEALTHY = "Current DC: red - partition with quorum\nOnline: [ red ]\n\n web (ocf::heartbeat:nginx): Started red\n"


def run(*words):
    return CliRunner().invoke(main, [*map(str, words)], catch_exceptions=False)


@pytest.mark.parametrize(
    "written",
    ["22:54 +0900", "22:54 JST", "22:54 GMT+9", "10:54pm UTC+09:00", "08:54 UTC-5", "14:54 CET", "13:54 UTC", "13:54Z"],
)
def test_a_zone_in_a_time_means_what_it_means_to_date(written):
    assert parse_time(f"2026-12-28 {written}", NOW, UTC) == datetime(2026, 12, 28, 13, 54, tzinfo=UTC)


@pytest.mark.parametrize(
    ("written", "latest"),
    [
        ("23:00 UTC", datetime(2027, 1, 4, 23, tzinfo=UTC)),
        ("02:00 JST", datetime(2027, 1, 5, 17, tzinfo=UTC)),
        ("5 p.m. GMT+9", datetime(2027, 1, 5, 8, tzinfo=UTC)),
        ("16:00-05:00", datetime(2027, 1, 4, 21, tzinfo=UTC)),
    ],
)
def test_a_time_of_day_with_a_zone_is_the_latest_in_the_past(written, latest):
    assert parse_time(written, datetime(2027, 1, 5, 20, tzinfo=UTC), UTC) == latest


def test_a_time_of_day_with_a_zone_is_on_the_last_day_of_older_logs():
    first, last = (microseconds(datetime(2020, 5, 4, hour, tzinfo=UTC)) for hour in (3, 9))
    assert AskedWindow("14:00 JST").for_logs((first, last), UTC).begin_us == first + 2 * HOUR


@pytest.mark.parametrize("zone", ["CST", "IST", "XYZ", "JST+9"])
def test_an_ambiguous_or_unknown_zone_is_refused(zone):
    done = run("list", "sample:morning", "--from", f"2026-12-28 22:54 {zone}")
    assert (done.exit_code, "ambiguous or unknown" in done.stderr) == (2, True)


def test_the_name_of_the_own_zone_is_not_ambiguous(monkeypatch):
    monkeypatch.setattr(time, "tzname", ("CST", "CST"))
    monkeypatch.setattr(time, "timezone", -8 * 3600)
    assert parse_time("2026-12-28 21:54 CST", NOW, UTC).astimezone(UTC).hour == 13


def test_lines_that_end_in_carriage_returns_are_cited_as_an_editor_counts_them(tmp_path):
    lines = (
        "2026-11-23T02:01:30+00:00 red pacemaker-controld[1]:  notice: Node red state is now member",
        "2026-11-23T02:01:34+00:00 red IPaddr2(r_ip)[7]: ERROR: Unable to find nic or netmask.",
        "2026-11-23T02:01:35+00:00 red pacemaker-controld[1]:  notice: Result of start operation for r_ip on red: error",
    )
    (tmp_path / "ha-log").write_text("\r".join(lines) + "\r")
    assert "ha-log:2" in run("show", tmp_path / "ha-log").stdout


def test_a_change_of_local_origin_is_of_the_node_that_logged_it(tmp_path):
    (tmp_path / "ha-log").write_text(
        "Nov 23 02:01:30 red cib: [7]: info: cib_process_request: Operation complete: op cib_modify for section"
        " configuration (origin=local/cibadmin/2, version=0.4.1): ok (rc=0)\n"
    )
    with read_cluster_data([str(tmp_path)], None, print) as (data, _):
        assert [(event.kind, event.node) for event in data.event_rows] == [("cib-changed", "red")]


def test_monitoring_gets_no_all_clear_from_a_truncated_archive(tmp_path):
    (tmp_path / "red").mkdir()
    (tmp_path / "red/crm_mon.txt").write_text(HEALTHY)
    (tmp_path / "red/messages").write_text("".join(f"Nov 23 02:01:30 red app[1]: request {n}\n" for n in range(9000)))
    archive = Path(shutil.make_archive(str(tmp_path / "b"), "gztar", tmp_path, "red"))
    assert run("show", "--format", "nagios", archive).exit_code == 0
    archive.write_bytes(archive.read_bytes()[:9000])
    done = run("show", "--format", "nagios", archive)
    assert (done.exit_code, done.stdout.startswith("CLUSTER UNKNOWN - "), "b.tar.gz" in done.stdout) == (3, True, True)
    assert "ha_report_status 3" in run("show", "--format", "prometheus", archive).stdout
    assert json.loads(run("show", "--format", "json", archive).stdout)["status"] == "unknown"
