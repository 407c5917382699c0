"""The unit of a job that systemd names only by its description."""

from datetime import UTC, datetime

import pytest

from ha_report.cluster.time_order import TimeRange
from ha_report.common.times import SECOND, microseconds
from ha_report.logs.reader.jobs import may_report_run, unit_runs
from ha_report.logs.reader.node_messages import system_messages
from tests.support.cluster_data import data_of

BEGIN_US = microseconds(datetime(2026, 5, 4, 10, tzinfo=UTC))
RESULT = (
    "2026-05-04T09:59:00+00:00 red pacemaker-controld[950]:  notice: Result of start operation for web on red: ok\n"
)
STARTING = "00:00 Starting Nightly backup..."


def runs_in(folder, lines):
    """Return the runs in the first minute, each with whether it ended."""
    log = "".join(f"2026-05-04T10:{line[:5]}+00:00 red systemd[1]: {line[6:]}\n" for line in lines)
    (folder / "red").mkdir(exist_ok=True)
    (folder / "red/messages").write_text(RESULT + log)
    with data_of(folder) as data:
        messages = system_messages(data, "red", TimeRange(BEGIN_US, BEGIN_US + 60 * SECOND), may_report_run)
    return [(run.name, run.end_us is not None) for run in unit_runs(messages)]


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ([STARTING, "00:01 backup.service: Succeeded.", "00:01 Started Nightly backup."], [("backup.service", True)]),
        (
            [STARTING, "30:00 backup.service: Deactivated successfully.", "30:00 Finished Nightly backup."],
            [("backup.service", False)],
        ),
        ([STARTING], [('"Nightly backup"', False)]),
        ([STARTING, "00:02 other.service: Succeeded.", "00:30 Started Nightly backup."], [('"Nightly backup"', True)]),
        (["00:00 Starting Hostname Service...", "00:00 Started Hostname Service."], []),
        (["00:00 Starting Web Socket.", "00:00 Listening on Web Socket."], []),
        (["00:00 Starting Timers.", "00:00 Reached target Timers."], []),
        (["00:00 Starting User Slice of root.", "00:00 Created slice User Slice of root."], []),
        (["00:00 Starting Archive.", "00:00 Set up automount Archive."], []),
        (["00:00 Starting Cluster Controlled nginx..."], [("nginx.service", False)]),
        (["00:00 Starting User Manager for UID 0..."], [("user@0.service", False)]),
    ],
)
def test_the_log_names_a_job_or_else_its_description_does(tmp_path, lines, expected):
    assert runs_in(tmp_path, lines) == expected


def test_the_collected_settings_name_a_job_that_has_not_ended(tmp_path):
    (tmp_path / "red").mkdir()
    (tmp_path / "red/units.txt").write_text("# ha-report: units\nId=backup.service\nDescription=Nightly backup\n")
    assert runs_in(tmp_path, [STARTING]) == [("backup.service", False)]
