"""The accounts of incidents in a lab's parcel hub agree with the truth.md of each."""

import pytest

from reports.postmortem.as_markdown import render
from tests.reports.postmortem.web_cluster import report_of
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


def test_an_earlier_wait_for_a_node_is_told_although_another_fault_keeps_the_service_down():
    report = report_of(ROOT / "tests/data/parcel_hub/06-poweroff-wrong-node/in")
    [wait] = report.main_incident.course.delays
    assert {fact.partition("-")[0] for fact in wait.facts} == {"standby", "absent"}
    assert "node02 in standby" in render(report)
