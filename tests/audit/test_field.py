"""Healthy clusters of the field get no alarm, unless a spare node is really missing."""

import pytest

from ha_report.audit.audit import audit_of
from ha_report.incident.check_result import Level
from ha_report.reading import read_incident


def will_fail(folder):
    with read_incident([str(folder / "in")], None, lambda _line: None) as (incident, _):
        return [str(problem.sentence) for problem in audit_of(incident).of_level(Level.WILL_FAIL)]


CONTROLS = {
    "services/control-maintenance": [],
    "whole/cib-dlm-drbd-healthy": [],
    "whole/cib-osp13-healthy": [],
    "whole/sos-ubuntu-vault": [],
    "live/control-healthy-switchover": ["If node02 is lost, g_fs runs nowhere"],  # node01 is still in standby
    "live/control-node-dies": ["If node01 is lost, g_app runs nowhere"],  # node02 is still off
}


@pytest.mark.long
@pytest.mark.parametrize("name", CONTROLS)
def test_a_control_gets_no_untrue_alarm(name, field):
    assert will_fail(field / name) == CONTROLS[name]
