"""An error of unknown meaning does not lead if the cluster worked on after it: whole logs of healthy clusters have some."""

import pytest

from tests.support.cluster_data import diagnosed

AT = "Nov 23 02:01:35 red"
STANDBY = """Last updated: Mon Nov 23 02:05:00 2026
Current DC: red - partition with quorum
Node blue: standby
Online: [ red ]

r_ip\t(ocf::heartbeat:IPaddr2):\tStarted red
"""
STRAY = f"{AT} crmd[97]:    error: Could not polish the counters\n"
ROUTINE = f"{AT} crmd[97]:   notice: State transition S_TRANSITION_ENGINE -> S_IDLE\n"


@pytest.mark.parametrize(
    ("status_time", "rules"),
    [("02:00:00", ["unexplained-errors", "start-refused"]), ("02:05:00", ["start-refused", "unexplained-errors"])],
)
@pytest.mark.parametrize("routine_lines", [0, 60])
def test_what_is_known_comes_before_a_stray_error_that_is_over(tmp_path, routine_lines, status_time, rules):
    (tmp_path / "crm_mon.txt").write_text(STANDBY.replace("02:05:00", status_time))
    (tmp_path / "messages").write_text(STRAY + ROUTINE * routine_lines)
    assert [finding.rule for finding in diagnosed(tmp_path)][:2] == rules
