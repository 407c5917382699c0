"""The accounts of incidents in a lab's parcel hub agree with the truth.md of each."""

import pytest

from tests.reports.postmortem.web_cluster import report_of
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


def test_an_earlier_wait_for_a_node_is_told_although_another_fault_keeps_the_service_down():
    report = report_of(ROOT / "tests/data/parcel_hub/06-poweroff-wrong-node/in")
    course = report.main_incident.course
    [wait] = [reason for reason in course.reasons if reason not in course.obstacles]
    assert {fact.partition("-")[0] for fact in wait.facts} == {"standby", "absent"}
    assert "node02 in standby" in wait.text
