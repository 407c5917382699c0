"""A move is planned work, even if the next monitor after it finds a failure."""

import pytest

from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk


@each_case(["rhel_night/12-eth1-flushed"])
def test_a_completed_move_is_not_part_of_a_failure_a_minute_later(case):
    [standby] = planned_work_of(case.data)
    assert {"grp_cache", "grp_dwh", "grp_print"} <= {outage.service for outage in standby.outages}
    services = [outage.service for incident in incidents_of(case.data) for outage in incident.outages]
    assert len(services) == len(set(services)) == 8
