"""Makes the plan of an answer: protect the data, restore each service, repair the rest, prevent a repeat, verify."""

from collections.abc import Collection, Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.copies.data_warnings import DataWarning
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.save_copies import protecting_steps
from ha_report.incidents.account.model import IncidentAccount
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Action, Verb
from ha_report.placement.rehearsal.edits import affects_placement
from ha_report.plan.before_starts import with_faults_repaired, with_settings_corrected
from ha_report.plan.lasting_causes import with_shared_causes
from ha_report.plan.lock_files import (
    steps_to_end_locked_standbys,
    with_locks_kept,
    with_primaries_unlocked,
    without_locked_starts,
)
from ha_report.plan.lost_changes import steps_after_losses
from ha_report.plan.merging import each_once, is_repeat
from ha_report.plan.obstacles import Removals
from ha_report.plan.outcomes import with_outcomes
from ha_report.plan.procedures import (
    distinct,
    divided,
    follow_up_of,
    joined,
    procedure_for,
    repairs_of,
    resumes,
    started_nodes,
)
from ha_report.plan.redundancy import with_redundancy
from ha_report.plan.restoration import Restoration
from ha_report.plan.starting_state import down_services
from ha_report.plan.steps_from_account import fence_race_steps, steps_after_moves, undoing_steps, with_undoing
from ha_report.plan.without_dead_nodes import with_way_without_dead_nodes
from ha_report.results.finding import Basis, Finding, Topic
from ha_report.results.step import Purpose, Step, StepKind, Steps, commands_in

_MAX_FINDINGS_TO_REPAIR = 6  # an incident can have hundreds


def plan_of(
    data: ClusterData,
    account: IncidentAccount | None,
    own: Sequence[Finding],
    others: Sequence[Finding],
    findings: Sequence[Finding],
    only: Collection[str] | None = None,
    warnings: Sequence[DataWarning] = (),
) -> Steps:
    """Return the plan for an incident.

    `own` are its findings, the leading one first.  The answer's `others` only get their services and nodes back, and
    any of all `findings` may know the cause of an obstacle.  With `only`, no service is restored that has none of these
    primitives.  `warnings` are those on the incident's data.
    """
    planner = _Planner(data, own, others, findings, undoing_steps(data, account, own) if account else (), only)
    steps = [*planner.restoring(), *planner.rejoining(), *planner.repairs()]
    steps = with_way_without_dead_nodes(data, steps, [*own, *others], findings)
    if account:
        steps += _for(Purpose.REPAIR, steps_after_moves(data, account, findings, steps))
    if only is None:
        steps += _for(Purpose.REPAIR, steps_to_end_locked_standbys(data, steps))
    steps += _for(Purpose.PREVENT, (*planner.preventions(), *(fence_race_steps(data, account) if account else ())))
    if account and not any(step.purpose is Purpose.RESTORE for step in steps):  # that is more urgent
        steps = [*steps_after_losses(warnings), *steps]
    plan = each_once(data, (*protecting_steps(data), *steps))
    plan = with_primaries_unlocked(data, with_faults_repaired(data, plan, findings))
    plan = advice.for_this_cluster(data, with_settings_corrected(data, with_redundancy(data, plan, findings)))
    changes = (command.action for command in commands_in(plan) if not command.action.only_reads)
    if any(map(affects_placement, changes)):
        plan = tuple(without_locked_starts(data, with_locks_kept(data, tuple(with_outcomes(data, plan)))))
    return _with_check(plan, _check(own, plan))


class _Planner:
    """Makes the parts of one plan.  Each public method builds on what those before it have achieved."""

    def __init__(
        self,
        data: ClusterData,
        own: Sequence[Finding],
        others: Sequence[Finding],
        findings: Sequence[Finding],
        undoing: Steps,
        only: Collection[str] | None,
    ) -> None:
        self._data, self._own, self._others, self._undoing = data, own, others, undoing
        self._shown = [*own, *others]
        leading = {name for finding in own[:1] for name in finding.claim.outages}
        services = down_services(data) if self._shown else []
        if only is not None:
            services = [service for service in services if not set(service.resources).isdisjoint(only)]
        self._down = sorted(services, key=lambda service: leading.isdisjoint(service.resources))
        self._ways = Restoration(data, Removals(data, distinct([*findings, *self._shown]), undoing), self._shown)
        # A service that runs but cannot be reached needs no way: the finding on its path has the steps.
        cutting = (each for each in self._shown if not present_state(data).unreachable.isdisjoint(each.claim.outages))
        self._reopening = [
            step
            for finding in cutting
            for step in finding.steps
            if any(only is None or name in only for name in step.restores)
        ]
        self._repaired: dict[int | None, Finding] = {}  # those whose procedures are in the plan

    def restoring(self) -> list[Step]:
        """Return a way for each service that is down."""
        self._ways.restore(self._down)
        self._repaired |= self._ways.repaired
        return [*self._ways.steps, *self._reopening]

    def rejoining(self) -> Steps:
        """Return the steps that bring back the nodes that no service is waiting for."""
        findings = [each for each in self._shown if _is_about_absent_node(each) and each.number not in self._repaired]
        self._repaired |= {each.number: each for each in findings}
        steps = procedure_for(findings, self._shown).steps
        for node in sorted(_fenced_nodes(self._ways.steps)):
            steps += tuple(advice.lost_node_steps(self._data, node, None, fenced=True))
        return _for(Purpose.REJOIN, steps)

    def repairs(self) -> Steps:
        """Return the steps against what is still broken: first what is not over, and what has a known cause."""
        broken = [*self._own, *filter(self._is_bypassed, self._others)]
        if self._down:  # a fault that has passed, and left no failure, can wait
            broken = [each for each in broken if each.claim.over_us is None or each.claim.failures] or broken
        findings = sorted(
            with_shared_causes(self._data, broken[:_MAX_FINDINGS_TO_REPAIR]),
            key=lambda finding: (finding.claim.over_us is not None, finding.basis is Basis.NONE),
        )
        parts = (follow_up_of(each) if self._is_out_of_the_way(each) else repairs_of(each) for each in findings)
        steps = tuple(step for step in joined(map(divided, parts)).steps if step not in self._reopening)
        is_repaired = any(each.claim.failures and each.number in self._repaired for each in self._own)
        return _for(Purpose.REPAIR, steps if is_repaired else with_undoing(self._undoing, self._own[:1], steps))

    def _is_bypassed(self, finding: Finding) -> bool:
        """Say whether a service is back on another node than the one with this known fault."""
        is_left = finding.claim.over_us is None and finding.number not in self._repaired
        is_known_fault = finding.basis.names_cause and bool(finding.claim.failures)
        return is_left and is_known_fault and finding.resource in self._ways.restored

    def _is_out_of_the_way(self, finding: Finding) -> bool:
        """Say whether the earlier steps deal with what a finding is about: its node, its outage or its failures."""
        claim, ways = finding.claim, self._ways
        if finding.number in self._repaired:
            return True
        if claim.topic is Topic.LOST_NODE:
            return finding.node in {*_fenced_nodes(ways.steps), *started_nodes(ways.steps)}
        if claim.topic is Topic.HELD_BACK:
            return not ways.restored.isdisjoint(claim.outages)
        if finding.basis.names_cause or not claim.failures:
            return False
        known = (each for each in self._repaired.values() if each.basis.names_cause)
        return any(set(claim.failures) <= set(each.claim.failures) for each in known)

    def preventions(self) -> Iterator[Step]:
        """Yield the advice against a repeat."""
        steps = (step for finding in self._own[:_MAX_FINDINGS_TO_REPAIR] for step in finding.steps)
        return (step for step in steps if step.purpose is Purpose.PREVENT)


def _fenced_nodes(steps: Iterable[Step]) -> set[str]:
    actions = (command.action for command in commands_in(steps))
    return {action.node for action in actions if action.settles_fencing and action.node}


def _is_about_absent_node(finding: Finding) -> bool:
    is_lost = finding.claim.topic is Topic.LOST_NODE and finding.restores_service
    return finding.restores_only_nodes or (is_lost and finding.node in started_nodes(finding.steps))


def _for(purpose: Purpose, steps: Iterable[Step]) -> Steps:
    return tuple(step.with_purpose(purpose) for step in steps)


def _with_check(plan: Steps, checks: Steps) -> Steps:
    """Put a check last.  If it tells whether a start can succeed, it comes before the clean-up after the repair."""
    clean_ups = [index for index, step in enumerate(plan) if step.is_clean_up]
    if len(clean_ups) != 1 or clean_ups == [0] or not all(check.precedes_start for check in checks):
        return *plan, *checks
    [index] = clean_ups
    return *plan[:index], *(check.in_place_of(plan[index]) for check in checks), *plan[index:]


def _check(findings: Sequence[Finding], plan: Steps) -> Steps:
    """Return the check of the first known fault that the plan repairs, unless a status would show the same."""
    tasks = _tasks_in(plan)
    known = (finding for finding in findings if finding.basis.names_cause)
    repaired = next((each for each in known if tasks & _tasks_in(each.steps)), None)
    for check in repaired.checks if repaired else ():
        is_runnable = not any(command.blanks for command in check.commands)
        is_new = not is_repeat(check, plan)
        if check.sentence and is_runnable and is_new and any(each.action.verb is Verb.READ for each in check.commands):
            return (check.with_purpose(Purpose.VERIFY),)
    return ()


def _tasks_in(steps: Steps) -> set[tuple[Action, ...]]:
    """Return the actions of each repair.  All work by hand counts as one, without actions."""
    return {step.actions for step in steps if step.kind is StepKind.TASK and not resumes(step)}
