"""Every trouble records a decision, and the rows of downtime agree with the facts."""

from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import FactKind
from ha_report.incidents.resource_downtime import downtime_rows
from ha_report.results.finding import Topic
from tests.support.all_cases import OWN, each_case


@each_case(OWN)
def test_a_finding_records_the_cause_that_was_chosen(case):
    for finding in case.findings:
        if finding.claim.topic not in (Topic.RISK, Topic.KNOWN_BUG, Topic.MISSING_DATA):
            assert sum(tested.is_chosen for tested in finding.claim.tested) == 1, finding.title


@each_case(OWN)
def test_each_row_of_downtime_lies_within_an_outage(case):
    for row in downtime_rows(case.data) if case.data else ():
        spans = [fact.span for fact in facts_of_resource(case.data, row.resource, FactKind.DOWN)]
        assert any(begin <= row.begin_us and (row.end_us or END_OF_TIME) <= end for begin, end in spans), row
