"""Without a CIB, the planner chooses ways as it does with one.  It promises less, and never does more harm."""

from contextlib import contextmanager
from pathlib import PurePath

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.current_cib import current_cib
from ha_report.knowledge.actions import MILD_EFFECTS, Verb
from ha_report.placement.cib_at_time import scheduler_inputs
from ha_report.plan.outcomes import interrupted_resources
from ha_report.results.step import Purpose, commands_in
from ha_report.views.build_summary import build_summary
from reports.findings.plan_references import PlanReferences
from tests.support.all_cases import FIELD, STAGED, each_case, sampled_cases
from tests.support.cluster_data import unpack_archives
from tests.support.exceptions import hold_to_list
from tests.support.timed_logs import logs

BUNDLES = [name for name, folder in (FIELD | STAGED).items() if any(folder.glob("*.tar.*"))]
FIX_OR_STANDBY = "field/live/listen-name-gone"


def plan_of(data):
    return build_summary(data, findings_of(data), version="0").answer.plan


@contextmanager
def without(case, *patterns):
    with case.copy() as folder:
        unpack_archives(folder)
        for path in {path for pattern in patterns for path in folder.rglob(pattern)}:
            if path.is_file():
                path.unlink()
        with case.read(folder) as fewer:
            yield fewer


def plan_without(case, *patterns):
    with without(case, *patterns) as fewer:
        return plan_of(fewer.data) if fewer.data else ()


def plan_before_late_inputs(case):
    """The scheduler may run again during a collection.  Without its inputs, the files end in an earlier state."""
    times = [each.time_us for each in case.data.snapshots if each.format != "cib" and each.time_us]
    late = [PurePath(file).name for time_us, file in scheduler_inputs(case.data) if times and time_us > max(times)]
    return plan_without(case, *late) if late else ()


def is_new(command, known):
    """A known action is not new for one of its nodes, nor with a placeholder for a value that only the CIBs had."""
    if command.blanks:
        known = {action._replace(value=command.action.value) for action in known}
    return any(known.isdisjoint({action, action._replace(node=None)}) for action in command.actions)


def gained_harm(case, plan):
    """Yield the commands that the whole bundle's plan lacks, and that do harm by their label or in a rehearsal on its CIB."""
    with_cibs = *case.report.answer.plan, *plan_before_late_inputs(case)
    known = {action for command in commands_in(with_cibs) for action in command.actions}
    state = current_cib(case.data)
    for step in plan:
        after = state and (state.after_each(step.actions) or state)
        interrupts = state and interrupted_resources(case.data, state, after)
        for command in (each for each in step.all_commands if not each.action.only_reads):
            if is_new(command, known) and (interrupts or command.effect not in MILD_EFFECTS):
                yield command.text
        state = after


@pytest.mark.long
@sampled_cases(BUNDLES, "no-cibs", always=[FIX_OR_STANDBY, "field/services/order-missing"])
def test_without_its_cibs_a_plan_gains_no_command_that_interrupts_or_destroys(case):
    if case.data and case.data.cibs:
        hold_to_list("no-cibs", case.name, gained_harm(case, plan_without(case, "*cib*", "pe-*")))


@each_case([FIX_OR_STANDBY])
def test_a_finding_offers_the_way_that_the_plan_has_chosen(case):
    finding = case.report.answer.main_finding
    steps = PlanReferences(case.report.answer).steps_for(finding).steps
    resuming = [command.text for command in commands_in(steps) if command.action.resumes]
    assert resuming == ["crm node online node01", "crm_resource --cleanup --resource db --node node02"]


@pytest.fixture
def changes(tmp_path):
    """Give the changes of the plan for a status, each with its purpose, and with its services if it restores them."""

    def of(nodes, **failed_on):
        status = [
            *nodes,
            "Full list of resources:",
            *(f" {name} (ocf::heartbeat:Dummy): Stopped" for name in failed_on),
            "Failed Actions:",
            *(
                f"* {name}_start_0 on {node} 'unknown error' (1): call=5, status=complete, exitreason='{name} is sad'"
                for name, hosts in failed_on.items()
                for node in hosts
            ),
        ]
        with logs(tmp_path, {"crm_mon.txt": status}) as data:
            plan = plan_of(data)
        assert not any(step.outcome for step in plan)
        return [(step.purpose, each.verb, each.node, *sorted(step.restores)) for step in plan for each in step.actions]

    return of


def test_a_spare_node_alone_restores_the_service_and_the_repair_follows(changes):
    assert changes(["Node fir: standby", "Online: [ elm ]"], web=["elm"]) == [
        (Purpose.RESTORE, Verb.SET_NODE_ATTRIBUTE, "fir", "web"),
        (Purpose.REPAIR, Verb.CLEAR_FAILURES, "elm"),
    ]


def test_one_spare_node_restores_two_services(changes):
    first, *_ = changes(["Node fir: standby", "Online: [ elm ]"], web=["elm"], mail=["elm"])
    assert first == (Purpose.RESTORE, Verb.SET_NODE_ATTRIBUTE, "fir", "mail", "web")


def test_a_node_with_the_same_failure_is_no_spare(changes):
    plan = changes(["Node fir: standby", "Online: [ elm ]"], web=["elm", "fir"])
    assert {verb for purpose, verb, *_ in plan if purpose is Purpose.RESTORE} == {Verb.CLEAR_FAILURES}


def test_the_last_node_gets_a_step_for_each_of_its_obstacles(changes):
    plan = changes(["Node elm: standby", "OFFLINE: [ fir ]"], web=["elm"])
    assert (Purpose.RESTORE, Verb.CLEAR_FAILURES, "elm", "web") in plan
    assert (Purpose.RESTORE, Verb.SET_NODE_ATTRIBUTE, "elm", "web") in plan


@pytest.mark.long
@each_case(["busy_night/06-disable-dependency"])
def test_a_repaired_fault_keeps_its_old_value_and_is_no_cause_of_a_later_outage(case):
    with without(case, "*cib*", "pe-*") as fewer:
        for diagnosed in (case, fewer):
            [typo] = [each for each in diagnosed.findings if each.resource == "vip_portal" and each.claim.failures]
            assert "192.168.20.0/24" in typo.title
            assert typo.claim.outages == ()
        assert [command.text for command in commands_in(plan_of(fewer.data))] == ["pcs resource enable vip_cache"]
