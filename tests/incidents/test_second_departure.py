"""A node that leaves again does not explain the stops from before its first absence."""

import pytest

from ha_report.facts.model import FactKind
from ha_report.incidents.all_incidents import incidents_of
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk


@each_case(["busy_night/11-stop-hangs-fence"])
def test_a_node_that_leaves_after_its_fencing_does_not_draw_in_a_finished_incident(case):
    incidents = incidents_of(case.data)
    [fencing] = [each for each in incidents if any(fact.kind is FactKind.FENCED for fact in each.troubles)]
    assert set(fencing.downtimes) == {"grp_erp", "grp_edi", "grp_docs"}
    assert fencing.troubles[0].resource == "svc_erp"
    assert [each.lasts for each in incidents if "grp_dwh" in each.downtimes] == [False]
