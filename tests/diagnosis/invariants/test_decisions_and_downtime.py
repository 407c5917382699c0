"""Every trouble records a decision, and the rows of downtime agree with the facts."""

import pytest

from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import FactKind, ids_of
from ha_report.incidents.decided_troubles import trouble_of_finding
from ha_report.incidents.resource_downtime import downtime_rows
from ha_report.incidents.their_findings import incidents_about
from ha_report.results.claim import Topic
from tests.support.all_cases import OWN, each_case

pytestmark = pytest.mark.bulk


@each_case(OWN)
def test_a_finding_records_the_cause_that_was_chosen(case):
    for finding in case.findings:
        if finding.claim.topic not in (Topic.RISK, Topic.KNOWN_BUG, Topic.MISSING_DATA):
            assert sum(tested.is_chosen for tested in finding.claim.reasoning.tested) == 1, finding.title


@each_case(OWN)
def test_a_finding_carries_its_trouble_and_the_incidents_of_its_facts(case):
    for finding in case.findings:
        claim, trouble = finding.claim, trouble_of_finding(case.data, finding)
        assert (trouble is None) == (claim.topic in (Topic.RISK, Topic.KNOWN_BUG, Topic.MISSING_DATA)), finding.title
        if trouble:
            assert set(trouble.facts) <= set(claim.facts), finding.title
            assert trouble.time_us is not None or finding.time is None, finding.title
        for incident in incidents_about(case.data, finding):
            assert set(ids_of(incident.request, *incident.facts)) & set(finding.links.placed_by), finding.title


@each_case(OWN)
def test_each_row_of_downtime_lies_within_an_outage(case):
    for row in downtime_rows(case.data) if case.data else ():
        spans = [fact.span for fact in facts_of_resource(case.data, row.resource, FactKind.DOWN)]
        assert any(begin <= row.begin_us and (row.end_us or END_OF_TIME) <= end for begin, end in spans), row
