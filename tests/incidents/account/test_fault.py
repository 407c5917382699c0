"""Which troubles and findings count as the beginning of an incident."""

import pytest

from ha_report.common.time_bounds import Bounds
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import StopCause
from ha_report.incidents.account.fault import can_explain, cause_key, explanatory_findings, onset_of
from ha_report.incidents.model import Incident
from ha_report.results.claim import Claim, ClaimScope, Depth, Reasoning, Topic
from ha_report.results.finding import Finding
from tests.reports.sample_data import quiet
from tests.support.timed_logs import at


def fact(kind, second, *, lasts=False, **fields):
    time = Bounds(at(second), at(second))
    return Fact(kind, time, None if lasts else time, id=f"{kind.value}-1", **fields)


def incident(*troubles, facts=(), lasts=False):
    return Incident(1, Bounds(at(0), at(0)), None, lasts, troubles, (), (*troubles, *facts), None)


def refusal(**claim):
    return Finding(claim=Claim(topic=Topic.HELD_BACK, **claim))


def test_the_fencing_of_a_second_node_is_no_part_of_the_first():
    request, result = fact(FactKind.FENCING_REQUESTED, 10, node="red"), fact(FactKind.FENCED, 12, node="red")
    assert onset_of(quiet(), incident(request, result, fact(FactKind.FENCED, 14, node="green"))) == [request, result]


@pytest.mark.parametrize("topic", [Topic.RISK, Topic.KNOWN_BUG, Topic.MISSING_DATA])
def test_a_risk_or_a_missing_file_explains_no_incident(topic):
    assert explanatory_findings([Finding(claim=Claim(topic=topic))]) == []


def test_a_message_of_unknown_meaning_explains_an_incident_only_if_it_is_an_error():
    error = Finding(claim=Claim(depth=Depth.QUOTATION))
    assert explanatory_findings([error._replace(severity="warning"), error]) == [error]


@pytest.mark.parametrize(
    ("finding", "lasts", "explains"),
    [
        (refusal(scope=ClaimScope(includes_quorum=True)), True, True),
        (refusal(stated=("no-quorum-1",)), True, True),
        (refusal(scope=ClaimScope(includes_quorum=True)), False, False),
        (refusal(), True, False),
    ],
)
def test_a_refused_start_explains_a_loss_of_quorum_only_if_it_names_one_that_lasts(finding, lasts, explains):
    assert can_explain(finding, fact(FactKind.NO_QUORUM, 10, lasts=lasts)) is explains


def test_a_refused_start_explains_a_past_loss_of_the_ping_target_only_if_it_names_it():
    loss = fact(FactKind.PING_LOST, 10)
    assert can_explain(refusal(facts=(loss.id,)), loss)
    assert not can_explain(refusal(), loss)


def test_findings_of_one_rule_have_different_causes_if_they_name_different_files_or_messages():
    plain = Finding(rule="start-failed", resource="shop")
    files = [
        plain._replace(claim=Claim(reasoning=Reasoning(faulty_object=path))) for path in ("/etc/shop.conf", "/srv/shop")
    ]
    findings = [plain, plain._replace(symptom="port-in-use"), *files]
    assert len(set(map(cause_key, findings))) == len(findings)


def test_a_stop_is_not_taken_for_planned_work_if_it_lasts_or_a_failure_caused_it():
    stop = fact(FactKind.DOWN, 10, resource="shop")
    assert incident(facts=[stop]).may_be_planned
    assert not incident(facts=[stop], lasts=True).may_be_planned
    assert not incident(facts=[stop._replace(specifics=StopCause.FAILURE)]).may_be_planned
