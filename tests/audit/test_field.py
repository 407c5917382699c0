"""Healthy clusters of the field get no alarm, unless a spare node is really missing."""

import pytest

from ha_report.audit.audit import audit_of
from ha_report.results.check_result import CheckLevel
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk

CONTROLS = {
    "field/services/control-maintenance": [],
    "field/whole/cib-dlm-drbd-healthy": [],
    "field/whole/cib-osp13-healthy": [],
    "field/whole/sos-ubuntu-vault": [],
    "field/live/control-healthy-switchover": ["If node02 is lost, g_fs runs nowhere"],  # node01 is still in standby
    "field/live/control-node-dies": ["If node01 is lost, g_app runs nowhere"],  # node02 is still off
}


@each_case(CONTROLS)
def test_a_healthy_control_gets_no_false_alarm(case):
    problems = audit_of(case.data).of_level(CheckLevel.WILL_FAIL)
    assert [str(problem.sentence) for problem in problems] == CONTROLS[case.name]
