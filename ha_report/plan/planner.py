"""Makes the plan of an answer: protect the data, restore each service, repair the rest, prevent a repeat, verify."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.save_copies import protecting_steps
from ha_report.incidents.account.model import IncidentAccount
from ha_report.incidents.claim_subjects import affected_resources
from ha_report.incidents.client_services import ClientService, service_of
from ha_report.knowledge.actions import Place, Verb
from ha_report.placement.rehearsal.edits import affects_placement
from ha_report.placement.rehearsal.settled_cluster import SettledCluster
from ha_report.plan.guesses import without_guesses
from ha_report.plan.lock_files import with_primaries_unlocked, without_locked_starts
from ha_report.plan.merging import each_once, is_repeat
from ha_report.plan.obstacles import Removals, obstacles_on
from ha_report.plan.outcomes import interrupted_resources, with_outcomes
from ha_report.plan.procedures import (
    clean_ups_of,
    divided,
    joined,
    procedure_for,
    repairs_of,
    resumes,
    started_nodes,
)
from ha_report.plan.redundancy import with_redundancy
from ha_report.plan.starting_state import down_services, starting_state
from ha_report.plan.steps_from_account import fence_race_steps, steps_after_moves, undoing_steps, with_undoing
from ha_report.plan.ways import WayFinder
from ha_report.plan.without_dead_nodes import with_way_without_dead_nodes
from ha_report.results.finding import Basis, Finding, Topic
from ha_report.results.step import Purpose, Step, StepKind, Steps, commands_in

_MAX_SEARCHES = 10  # for ways; further services get the steps of their findings
_MAX_FINDINGS_TO_REPAIR = 6  # an incident can have hundreds


def plan_of(
    data: ClusterData,
    account: IncidentAccount | None,
    own: Sequence[Finding],
    others: Sequence[Finding],
    findings: Sequence[Finding],
    only: Collection[str] | None = None,
) -> Steps:
    """Return the plan for an incident.

    `own` are its findings, the leading one first.  The answer's `others` only get their services and nodes back, and
    any of all `findings` may know the cause of an obstacle.  With `only`, no service is restored that has none of these
    primitives.
    """
    planner = _Planner(data, own, others, findings, undoing_steps(data, account, own) if account else (), only)
    steps = [*planner.rehearsed_ways(), *planner.other_ways(), *planner.rejoining(), *planner.repairs()]
    steps = with_way_without_dead_nodes(data, steps, [*own, *others], findings)
    if account:
        steps += _for(Purpose.REPAIR, steps_after_moves(data, account, findings, steps))
    steps += _for(Purpose.PREVENT, (*planner.preventions(), *(fence_race_steps(data, account) if account else ())))
    plan = with_primaries_unlocked(data, each_once(data, (*protecting_steps(data), *steps)))
    plan = advice.for_this_cluster(data, with_redundancy(data, plan, findings))
    changes = (command.action for command in commands_in(plan) if not command.action.only_reads)
    if any(map(affects_placement, changes)):
        plan = tuple(without_locked_starts(data, with_outcomes(data, plan)))
    return *plan, *_check(own, plan)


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
        self._data, self._own, self._undoing = data, own, undoing
        self._shown = [*own, *others]
        self._findings = [*{id(each): each for each in (*findings, *self._shown)}.values()]
        leading = {name for finding in own[:1] for name in finding.claim.outages}
        services = down_services(data) if self._shown else []
        if only is not None:
            services = [service for service in services if not set(service.resources).isdisjoint(only)]
        self._down = sorted(services, key=lambda service: leading.isdisjoint(service.resources))
        self._state = starting_state(data) if self._down else None
        self._restored: set[str] = set()  # resources
        self._fenced: set[str | None] = set()  # nodes
        self._started: set[str | None] = set()  # nodes
        self._repaired: set[int] = set()  # ids of the findings whose procedures are in the plan

    def rehearsed_ways(self) -> Iterator[Step]:
        """Yield a way for each service that the rehearsal can bring back."""
        state = self._state
        if state is None or not state.is_certain:
            return
        removals = Removals(self._data, self._findings, self._undoing)
        waiting = [service for service in self._down if not _is_up(state, service)]
        for _ in range(_MAX_SEARCHES):
            if not waiting:
                break
            service, *waiting = waiting
            if way := WayFinder(self._data, removals, state, service).best():
                back = [service, *(other for other in waiting if _is_up(way.end, other))]
                yield from _restoring(back, way.steps)
                self._restored.update(name for each in back for name in each.resources)
                self._repaired.update(map(id, way.findings))
                self._started |= started_nodes(way.steps)
                waiting = [each for each in (*waiting, *self._displaced(state, way.end)) if not _is_up(way.end, each)]
                self._state = state = way.end

    def _displaced(self, before: SettledCluster, after: SettledCluster) -> Iterable[ClientService]:
        stopped = (name for name in interrupted_resources(self._data, before, after) if not after.serves(name))
        services = dict.fromkeys(filter(None, (service_of(self._data, name) for name in stopped)))
        return (each._replace(resources=tuple(filter(before.serves, each.resources))) for each in services)

    def other_ways(self) -> Steps:
        """Return the steps of the findings for the services that are still down: a workaround, or else the repairs."""
        services = [each for each in self._down if not self._restored.issuperset(each.resources)]
        down = {name for service in services for name in service.resources}
        needed = [finding for finding in self._shown if self._keeps_down(finding, down)]
        needed += self._with_same_clean_ups(needed)
        workarounds: list[Step] = []
        bypassed: set[str] = set()
        for finding in needed:
            if steps := [step for step in finding.steps if step.kind is StepKind.WORKAROUND]:
                workarounds += steps
                bypassed.update(finding.claim.outages, filter(None, [finding.resource]))
        repaired = [each for each in needed if each.resource not in bypassed]
        self._repaired.update(map(id, repaired))
        undoing = self._undoing if any(each.claim.topic is not Topic.HELD_BACK for each in repaired) else ()
        procedure = procedure_for(without_guesses(self._data, repaired), self._shown)
        steps = [*workarounds, *with_undoing(undoing, repaired, procedure.steps)]
        actions = (command.action for command in commands_in(steps))
        self._fenced = {action.node for action in actions if action.settles_fencing}
        affected = {name for each in needed for name in (*each.claim.outages, *affected_resources(self._data, each))}
        services = [service for service in services if not affected.isdisjoint(service.resources)]
        steps += self._what_is_left(services, steps)
        self._started |= started_nodes(steps)
        return _restoring(services, steps)

    def _keeps_down(self, finding: Finding, down: set[str]) -> bool:
        if finding.claim.over_us is not None or id(finding) in self._repaired:
            return False
        if finding.claim.topic is Topic.HELD_BACK and finding.severity != "error" and not finding.claim.outages:
            return False
        if finding.restores_service:
            return not self._restored or not down.isdisjoint(affected_resources(self._data, finding))
        return finding.basis.names_cause and not down.isdisjoint(finding.claim.outages)

    def _with_same_clean_ups(self, findings: Sequence[Finding]) -> list[Finding]:
        """Return the other lasting troubles that end with a clean-up of these findings: their repairs must precede it."""
        taken = {*self._repaired, *map(id, findings)}
        clean_ups = {action for finding in findings for action in clean_ups_of(finding)}
        others = (each for each in self._shown if id(each) not in taken and each.claim.over_us is None)
        return [each for each in others if not clean_ups.isdisjoint(clean_ups_of(each))]

    def _what_is_left(self, services: Sequence[ClientService], steps: Sequence[Step]) -> Iterator[Step]:
        """Yield what would still keep a service down after steps that all act on the cluster's own state."""
        actions = [action for step in steps for action in step.actions]
        is_rehearsable = actions and all(step.actions for step in steps) and all(map(affects_placement, actions))
        after = self._state.after(actions) if self._state and is_rehearsable else None
        if after is None or not after.is_certain:
            return
        nodes = [node for node in after.cluster.nodes if node.is_available]
        for service in services[:_MAX_SEARCHES]:
            reasons = [reason for node in nodes for reason in obstacles_on(after, service.resources, node)]
            if reasons and not any(reason.kind == "no-promotion-score" or reason.because for reason in reasons):
                words = {"service": service.name, "reason": reasons[0].text}
                yield Step.caution(Phrase("These steps alone do not bring {service} back. {reason}.", **words))

    def rejoining(self) -> Steps:
        """Return the steps that bring back the nodes that no service is waiting for."""
        findings = [each for each in self._shown if _is_about_absent_node(each) and id(each) not in self._repaired]
        self._repaired.update(map(id, findings))
        steps = procedure_for(findings, self._shown).steps
        for node in sorted(filter(None, self._fenced)):
            steps += tuple(advice.lost_node_steps(self._data, node, None, fenced=True))
        return _for(Purpose.REJOIN, steps)

    def repairs(self) -> Steps:
        """Return the steps against what is still broken: first what is not over, and what has a known cause."""
        broken = [*self._own, *filter(self._is_bypassed, self._shown[len(self._own) :])]
        if self._down:  # a fault that has passed, and left no failure, can wait
            broken = [each for each in broken if each.claim.over_us is None or each.claim.failures] or broken
        findings = sorted(
            without_guesses(self._data, [self._unrepaired_part(each) for each in broken[:_MAX_FINDINGS_TO_REPAIR]]),
            key=lambda finding: (finding.claim.over_us is not None, finding.basis is Basis.NONE),
        )
        steps = joined(divided(repairs_of(each)) for each in findings).steps
        is_repaired = any(each.claim.failures and id(each) in self._repaired for each in self._own)
        return _for(Purpose.REPAIR, steps if is_repaired else with_undoing(self._undoing, self._own[:1], steps))

    def _is_bypassed(self, finding: Finding) -> bool:
        """Say whether a service is back on another node than the one with this known fault."""
        is_left = finding.claim.over_us is None and id(finding) not in self._repaired
        return (
            is_left
            and finding.basis.names_cause
            and bool(finding.claim.failures)
            and finding.resource in self._restored
        )

    def _unrepaired_part(self, finding: Finding) -> Finding:
        """Return a finding without the steps that restoring the services has taken, or has made needless."""
        steps = finding.steps
        if id(finding) in self._repaired:
            taken = procedure_for([finding], ()).preparing
            steps = tuple(step for step in steps if step not in taken and not step.is_clean_up)
        elif self._is_settled_by_another(finding):
            steps = ()
        elif finding.claim.topic is Topic.LOST_NODE and finding.node in self._fenced | self._started:
            steps = tuple(step for step in steps if step.kind is StepKind.SEARCH)
        elif finding.claim.topic is Topic.HELD_BACK and not self._restored.isdisjoint(finding.claim.outages):
            steps = tuple(step for step in steps if _is_repair_of_machine(step))
        return finding._replace(steps=steps)

    def _is_settled_by_another(self, finding: Finding) -> bool:
        """Say whether the plan has repaired a finding's failures under another finding, which knows their cause."""
        if finding.basis.names_cause or not finding.claim.failures:
            return False
        repaired = (each for each in self._findings if id(each) in self._repaired and each.basis.names_cause)
        return any(set(finding.claim.failures) <= set(each.claim.failures) for each in repaired)

    def preventions(self) -> Iterator[Step]:
        """Yield the advice against a repeat."""
        steps = (step for finding in self._own[:_MAX_FINDINGS_TO_REPAIR] for step in finding.steps)
        return (step for step in steps if step.purpose is Purpose.PREVENT)


def _is_up(state: SettledCluster, service: ClientService) -> bool:
    return all(map(state.serves, service.resources))


def _is_about_absent_node(finding: Finding) -> bool:
    is_lost = finding.claim.topic is Topic.LOST_NODE and finding.restores_service
    return finding.restores_only_nodes or (is_lost and finding.node in started_nodes(finding.steps))


def _is_repair_of_machine(step: Step) -> bool:
    """Once a service is back, a standby or ban on another node is somebody's choice, but a fault there is still one."""
    is_on_machine = any(command.place is not Place.ANY_NODE for command in step.commands)
    return is_on_machine and step.kind is StepKind.TASK and not any(map(affects_placement, step.actions))


def _for(purpose: Purpose, steps: Iterable[Step]) -> Steps:
    return tuple(step.with_purpose(purpose) for step in steps)


def _restoring(services: Sequence[ClientService], steps: Iterable[Step]) -> Steps:
    subject = listed(service.name for service in services) or None
    resources = tuple(name for service in services for name in service.resources)
    return tuple(replace(step, purpose=Purpose.RESTORE, subject=subject, restores=resources) for step in steps)


def _check(findings: Sequence[Finding], plan: Steps) -> Steps:
    """Return the check of the first known fault that the plan repairs, unless a status would show the same."""
    tasks = {(step.sentence, step.actions) for step in plan if step.kind is StepKind.TASK and not resumes(step)}
    known = (finding for finding in findings if finding.basis.names_cause)
    repaired = next(
        (each for each in known if any((step.sentence, step.actions) in tasks for step in each.steps)), None
    )
    for check in repaired.checks if repaired else ():
        is_runnable = not any(command.blanks for command in check.commands)
        is_new = not is_repeat(check, plan)
        if check.sentence and is_runnable and is_new and any(each.action.verb is Verb.READ for each in check.commands):
            return (check.with_purpose(Purpose.VERIFY),)
    return ()
