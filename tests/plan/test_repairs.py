"""A plan removes each known fault once, and before the cluster tries again."""

import pytest

from ha_report.diagnosis import advice
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import course_of
from ha_report.incidents.their_findings import findings_by_number
from ha_report.knowledge.actions import Verb
from ha_report.plan.effects import effective_steps
from ha_report.plan.steps_from_account import steps_after_moves
from ha_report.results.step import Purpose, Step, StepKind
from reports.findings.remedy_steps import numbered
from tests.support.all_cases import each_case, staged

pytestmark = pytest.mark.bulk


def restoring(case):
    return [step for step in case.report.answer.plan if step.purpose is Purpose.RESTORE]


@staged("file-moved-then-crash")
def test_a_way_with_a_fix_is_preferred_to_one_that_only_searches(case):
    fix = restoring(case)[0]
    assert fix.kind is StepKind.TASK
    assert "/etc/ski/liftgate.csv" in fix.sentence


@staged("nginx-typo")
def test_an_edit_is_not_undone_by_hand_and_then_corrected_as_well(case):
    assert sum("portal.conf" in step.sentence for step in case.report.answer.plan) == 1


@each_case(["field/second-night/10-two-faults"])
def test_the_guesses_of_an_earlier_incident_are_no_part_of_the_restoring_steps(case):
    fix, clean_up = (step for step in restoring(case) if step.subject == "g_db")
    assert "innodb_bufer_pool_size" in fix.sentence
    assert clean_up.is_clean_up


@each_case(["field/busy/08-pg-hba-and-address-after-service"])
def test_a_new_order_in_a_group_is_rehearsed(case):
    steps = [step for step in restoring(case) if step.subject == "grp_lb"]
    assert [each.resource for step in steps for each in step.outcome.transitions] == ["vip_lb_api", "svc_haproxy"]


@each_case(["field/replicated/redis-stale-takeover", "field/live/fence-device-stopped"])
def test_a_start_that_is_pending_or_waits_for_a_fencing_is_credited_to_no_other_step(case):
    assert any(step.actions for step in case.report.answer.plan)
    assert not any(step.outcome for step in case.report.answer.plan)


@each_case(["field/services/order-missing"])
def test_a_known_fix_is_preferred_to_moving_a_healthy_database(case):
    transitions = [each for step in restoring(case) if step.outcome for each in step.outcome.transitions]
    assert transitions == [("start", "billing", ("node02",))]


@pytest.mark.long
@each_case(["busy_night/06-disable-dependency"])
def test_a_fault_that_was_repaired_in_an_earlier_incident_gets_no_step(case):
    [step] = restoring(case)
    assert [(action.resource, action.name) for action in step.actions] == [("vip_cache", "target-role")]


@pytest.mark.long
@each_case(["busy_night/13-cron-file-in-way"])
def test_a_failure_with_two_findings_is_repaired_once(case):
    assert sum("/etc/cron.d/cache" in step.sentence for step in case.report.answer.plan) == 1


@each_case(["field/second-night/03-ip-vlan"])
def test_an_interface_is_not_renamed_to_stand_in_for_its_vlan(case):
    fix = restoring(case)[0]
    assert [action.name for action in fix.actions] == ["nic"]
    assert not fix.alternatives


@pytest.mark.long
@each_case(["busy_night/09-storage-renamed"])
def test_the_move_that_uncovered_a_fault_is_cleared_once_the_service_is_back(case):
    changing = [step for step in case.report.answer.plan if step.actions]
    assert [(each.verb, each.resource) for each in changing[-1].actions] == [(Verb.CLEAR_BANS, "grp_docs")]
    assert numbered(changing)[-1].heading == "To clean up"


@pytest.mark.long
@each_case(["busy_night/09-storage-renamed"])
@pytest.mark.parametrize(
    ("constraint", "is_needed"), [("cli-prefer-grp_docs", False), ("cli-prefer-grp_erp", True), ("docs-after-db", True)]
)
def test_only_the_removal_of_its_own_constraint_makes_that_needless(case, constraint, is_needed):
    earlier = Step.run("Remove it:", *advice.remove_constraint(case.data, constraint))
    [incident] = (each for each in incidents_of(case.data) if each.number == case.report.answer.incident)
    own = findings_by_number(case.data, case.findings)[incident.number]
    account = account_of(case.data, incident, own, course_of(case.data, incident))
    [tidying] = steps_after_moves(case.data, account, case.findings)
    assert (tidying in effective_steps(case.data, (earlier, tidying))) is is_needed
