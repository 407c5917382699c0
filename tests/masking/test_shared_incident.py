"""`share` finds the chosen incident again in its copy, where the number may differ."""

from ha_report.incidents.all_incidents import incidents_of
from ha_report.reporting.sharing.shortest_copy import incident_in_copy, subject_of
from tests.support.all_cases import each_case


@each_case(["field/busy/05-four-at-once-and-whole-period"])
def test_overlapping_incidents_are_told_apart(case):
    ongoing = [incident for incident in incidents_of(case.data) if incident.lasts]
    assert len(ongoing) > 1

    for incident in ongoing:
        subject = subject_of(case.data, incident)
        assert subject_of(case.data, incident_in_copy(case.data, subject)) == subject
