"""What stands beside the logs is read with what those tell."""

from datetime import UTC

from parsers.read import read

LOG = "2026-11-23T02:01:35+01:00 node01 crmd[1]:  notice: State transition S_IDLE -> S_NOT_DC\n"
CRM_MON = "Stack: corosync\nLast updated: Mon Nov 23 02:01:35 2026\nOnline: [ node01 node02 ]\n"


def test_a_snapshot_that_names_no_zone_is_in_that_of_the_logs(tmp_path):
    (tmp_path / "ha-log").write_text(LOG)
    (tmp_path / "crm_mon.txt").write_text(CRM_MON)
    [snapshot] = read([(tmp_path, "")], None, UTC).snapshots
    assert snapshot.time_us == 1795395695_000_000
