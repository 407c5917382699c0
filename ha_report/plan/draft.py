"""Drafts a plan: restore each service, get the nodes and spares back, and repair what is still broken.

The findings come in three sets (see `PlanRequest`): `own` are those of the incident, the leading one first; `others`
are the answer's other troubles; and `findings` are those of all incidents. The first two together are the ones "shown".
The `undoing` steps reverse the changes that set the incident off. `only`, if given, limits the plan to the services
that have one of these resources.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.diagnosis import advice
from ha_report.facts.all_facts import fact_with_id
from ha_report.incidents.account.model import IncidentAccount
from ha_report.incidents.client_services import ClientService, service_of, services_of, top_of
from ha_report.incidents.holds.model import Hold
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Action, Verb
from ha_report.plan.effects import end_of_maintenance
from ha_report.plan.lasting_causes import (
    is_given_up,
    lost_nodes_of,
    needs_no_repair,
    with_shared_causes,
)
from ha_report.plan.lost_nodes import is_down_unfenced, steps_to_bring_back, with_unfenced_nodes_checked
from ha_report.plan.obstacles import Removals
from ha_report.plan.procedures import (
    distinct,
    divided,
    follow_up_of,
    joined,
    procedure_for,
    repairs_of,
    started_nodes,
    without_guesses,
)
from ha_report.plan.request import PlanRequest
from ha_report.plan.restoration import Restoration
from ha_report.plan.spares import (
    failure_bans,
    findings_behind,
    for_service,
    for_spares,
    scopes_cleared_by,
    scopes_covering,
    search_for_obstacle,
    step_for_other_bans,
    steps_to_reopen,
)
from ha_report.plan.starting_state import down_services, is_stopped_by_scheduler
from ha_report.plan.steps_from_account import still_needed, undoing_steps, with_undoing
from ha_report.plan.way_back import ClosedNodes, step_to_lift_own_ban
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, Steps, commands_in

_MAX_FINDINGS_TO_REPAIR = 6  # an incident can have hundreds


class Draft(NamedTuple):
    """A plan before the passes of `passes.py` rewrite it."""

    steps: Steps
    preventions: Steps  # the advice against a repeat, which a pass appends to the other steps
    services: list[ClientService]  # the services whose spare nodes the plan repairs


def draft_of(request: PlanRequest) -> Draft:
    """Return the draft for `request`."""
    data, account, own, others, findings, only, _ = request
    undoing = undoing_steps(data, account, own) if account else ()
    planner = _Planner(data, own, others, findings, undoing, only)
    services = _services_concerned(data, account, own, only)
    steps = (*planner.restoring(), *planner.rejoining(services), *planner.spares(services), *planner.repairs())
    steps += planner.closed_spares(steps)
    return Draft(steps, tuple(planner.preventions()), services)


def _services_concerned(
    data: ClusterData, account: IncidentAccount | None, own: Sequence[Finding], only: Collection[str] | None
) -> list[ClientService]:
    """Return the services whose spare nodes the plan repairs: the down ones, and the ones in the incident."""
    names: list[str | None] = []
    for down in down_services(data):
        names += down.resources
    if only is not None:
        names = [name for name in names if name in only]
    else:
        names += [*finding.resources for finding in own if finding.claim.failures]
        if account:
            for link in account.links:
                names += [fact_with_id(data, fact_id).resource for fact_id in link.statement.facts]
    services = []
    for name in names:
        service = service_of(data, name) if name else None
        if service:
            services.append(service)
    return list(dict.fromkeys(services))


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
        leading = set(own[0].claim.outages) if own else set()
        services = down_services(data)
        if not self._shown:  # without a finding, act only where the scheduler or a ban explains the outage
            services = [each for each in services if is_stopped_by_scheduler(data, each) or failure_bans(data, [each])]
        if only is not None:
            services = [service for service in services if not set(service.resources).isdisjoint(only)]
        # The services that the leading finding keeps down are restored first.
        self._down = sorted(services, key=lambda service: leading.isdisjoint(service.resources))
        self._findings = distinct([*findings, *self._shown])
        # The failure that still bans a node may belong to an incident that is over.
        standing = findings_behind(data, (ban.release for ban in failure_bans(data, self._down)), self._findings)
        self._ways = Restoration(data, Removals(data, self._findings, undoing), distinct([*self._shown, *standing]))
        # A service that runs but cannot be reached needs no way: the finding on its path has the steps.
        self._path_repairs: list[Step] = []
        for finding in self._shown:
            if present_state(data).unreachable.isdisjoint(finding.claim.outages):
                continue
            for step in finding.steps:
                if any(only is None or name in only for name in step.restores):
                    self._path_repairs.append(step)
        # Both map the numbers of findings to the findings.
        self._repaired: dict[int | None, Finding] = {}  # those whose procedures are in the plan
        self._reopened: dict[int | None, Finding] = {}  # those whose nodes are repaired as spares

    def restoring(self) -> list[Step]:
        """Return the steps that restore each service that is down.

        If there are none, and the services have run again after every trouble shown, the only step is a search for what
        keeps the first service down.
        """
        self._ways.restore(self._down)
        self._repaired |= self._ways.repaired
        steps = [*with_unfenced_nodes_checked(self._data, self._ways.steps, self._findings)]
        steps += (*end_of_maintenance(self._data, steps), *self._path_repairs)
        if not steps and self._down and all(each.claim.was_survived for each in self._shown):
            return [search_for_obstacle(self._data, self._down[0])]
        return steps

    @property
    def _is_service_up(self) -> bool:
        """Whether no service is down, or the restoring steps bring one back, so that a spare node is of use."""
        return not self._down or bool(self._ways.restored)

    def rejoining(self, services: Sequence[ClientService]) -> Steps:
        """Return the steps that bring back the absent nodes which the restoring steps have not dealt with."""
        findings = self._absences(services)
        self._repaired |= {each.number: each for each in findings}
        steps = steps_to_bring_back(self._data, findings, self._shown)
        fenced = sorted(_fenced_nodes(self._ways.steps))
        for node in fenced:
            steps += tuple(advice.lost_node_steps(self._data, node, None, fenced=True))
        if not (self._is_service_up and services_of(self._data)):
            return for_purpose(Purpose.REJOIN, steps)
        nodes = {*lost_nodes_of(finding) for finding in findings}
        return for_spares(steps, Purpose.REJOIN, sorted({*nodes, *fenced}))

    def _absences(self, services: Sequence[ClientService]) -> list[Finding]:
        """Return the findings on the nodes that still have to rejoin.

        If there are `services` that could use a spare, the losses of earlier incidents count too.
        """
        candidates = self._shown
        if services:
            losses = [each for each in self._findings if each.severity == "error" and is_given_up(self._data, each)]
            candidates = distinct([*self._shown, *losses])
        handled = {*started_nodes(self._ways.steps), *_fenced_nodes(self._ways.steps)}
        # A fencing that has failed or hit the wrong node comes before any node's return.
        has_fencing_trouble = any(each.claim.topic is Topic.FENCING for each in self._shown)
        can_rejoin_unfenced = self._is_service_up and not has_fencing_trouble
        absences = []
        for finding in candidates:
            if finding.number in self._repaired:
                continue
            is_unfenced = can_rejoin_unfenced and finding.node not in handled and is_down_unfenced(self._data, finding)
            if is_unfenced or _is_about_absent_node(finding):
                absences.append(finding)
        return absences

    def _remaining_bans(self, services: Sequence[ClientService]) -> list[Hold]:
        """Return the bans after failures that the plan leaves, for the `services` that will be running by then."""
        still_down: set[str] = set()
        for service in self._down:
            still_down.update(service.resources)
        still_down -= self._ways.restored
        running = [service for service in services if still_down.isdisjoint(service.resources)]
        cleared = scopes_cleared_by(action for step in self._ways.steps for action in step.actions)
        bans = failure_bans(self._data, running)
        return [ban for ban in bans if cleared.isdisjoint(scopes_covering(self._data, ban.release))]

    def spares(self, services: Sequence[ClientService]) -> Steps:
        """Return a repair and a clean-up for each node that failures would still keep closed to one of `services`.

        If the plan has no other way to restore a service that is down, these steps are marked as restoring that service
        instead. The leading finding's node is left to `repairs` if nothing is down.
        """
        bans = self._remaining_bans(services)
        steps = list(self._after_own_bans())
        for node, local in grouped(bans[:_MAX_FINDINGS_TO_REPAIR], lambda ban: str(ban.node)).items():
            causes = findings_behind(self._data, (ban.release for ban in local), self._findings)
            is_leading = bool(self._own) and any(each.number == self._own[0].number for each in causes)
            if is_leading and not self._down:  # its repair is what the answer is about
                continue
            reopening = steps_to_reopen(self._data, local, causes, self._findings)
            if is_leading:
                reopening = with_undoing(self._undoing, self._own[:1], reopening)
                self._undoing = ()
            self._reopened |= {each.number: each for each in causes}
            if self._down and not self._ways.steps:  # no other node is known to be open
                steps += for_service(reopening, self._down[0])
            else:
                steps += for_spares(reopening, Purpose.REPAIR, [node])
        for finding in self._shown:
            # Such a finding knows what stopped a service on a node, but not what keeps the service off that node now.
            if finding.claim.scope.lacks_obstacle and finding.number not in self._repaired:
                self._reopened[finding.number] = finding
                steps += for_spares(finding.steps, Purpose.REPAIR, [str(finding.node)])
        if steps and len(bans) > _MAX_FINDINGS_TO_REPAIR:
            steps.append(step_for_other_bans(bans[_MAX_FINDINGS_TO_REPAIR:]))
        return tuple(steps)

    def _after_own_bans(self) -> Iterator[Step]:
        """Yield the repair of each node from which a way back has banned a service, and the end of that ban.

        These are bans that the plan itself sets, to keep the cluster from retrying a start that failed fatally. The
        `holder` of such a ban is the failed resource or its group.
        """
        for holder, node in self._ways.own_bans:
            failed = [name for name in self._ways.restored if top_of(self._data, name) == holder]
            clean_ups = [Action(Verb.CLEAR_FAILURES, name, node) for name in failed]
            causes = findings_behind(self._data, clean_ups, self._findings)
            self._reopened |= {each.number: each for each in causes}
            repairs = (step for step in procedure_for(causes, self._findings).preparing if not step.is_clean_up)
            yield from for_spares([*repairs, step_to_lift_own_ban(self._data, holder, node)], Purpose.REPAIR, [node])

    def closed_spares(self, steps: Steps) -> Steps:
        """Return the end of the standbys and bans that `steps` leave, for the services that they restore."""
        reopening: list[Step] = []
        for service in self._down[:_MAX_FINDINGS_TO_REPAIR]:
            if self._ways.restored.issuperset(service.resources):
                causes = [each for each in self._shown if not set(each.claim.outages).isdisjoint(service.resources)]
                closed = ClosedNodes(self._data, service.resources, causes, self._findings)
                reopening += closed.steps_to_reopen_rest([*steps, *reopening])
        return for_purpose(Purpose.REPAIR, reopening)

    def repairs(self) -> Steps:
        """Return the steps that repair what is still broken, with lasting faults and known causes first."""
        broken = [*self._own, *filter(self._is_bypassed, self._others)]
        if self._down:  # a fault that has passed can wait
            broken = [each for each in broken if each.is_current] or broken
        findings = sorted(
            with_shared_causes(self._data, broken[:_MAX_FINDINGS_TO_REPAIR]),
            key=lambda finding: (not finding.is_current, finding.basis is Basis.NONE),
        )
        procedures = []
        for finding in (without_guesses(each, findings) for each in findings):
            remaining = follow_up_of(finding) if self._is_out_of_the_way(finding) else repairs_of(finding)
            procedures.append(divided(remaining))
        steps = tuple(step for step in joined(procedures).steps if step not in self._path_repairs)
        is_failure_repaired = any(each.claim.failures and each.number in self._repaired for each in self._own)
        if not is_failure_repaired:
            steps = with_undoing(still_needed(self._undoing, self._ways.steps), self._own[:1], steps)
        return for_purpose(Purpose.REPAIR, steps)

    def _is_bypassed(self, finding: Finding) -> bool:
        """Say whether `finding` is a known, unrepaired fault whose resource the plan restores on another node."""
        is_left = finding.is_current and finding.number not in self._repaired
        is_known_fault = finding.basis.names_cause and bool(finding.claim.failures)
        return is_left and is_known_fault and finding.resource in self._ways.restored

    def _is_out_of_the_way(self, finding: Finding) -> bool:
        """Say whether earlier steps already deal with `finding`, so that only the follow-up remains to be done.

        They do if they repair the finding, or its node as a spare. Otherwise it depends on what the finding is about:
        - A lost node: if the restoring steps fence or start that node.
        - A resource that the cluster holds back: if they restore one of its resources.
        - Failures of unknown cause: if a repaired finding names the cause of all those failures.
        """
        claim, ways = finding.claim, self._ways
        if finding.number in self._repaired or finding.number in self._reopened:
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
        """Yield the advice against a repeat, also for an earlier failure that the plan can only clean up."""
        cleaned_up = (*self._ways.repaired.values(), *self._reopened.values())
        earlier = [each for each in cleaned_up if needs_no_repair(self._data, each)]
        for finding in distinct([*self._own[:_MAX_FINDINGS_TO_REPAIR], *earlier]):
            yield from (step for step in finding.steps if step.purpose is Purpose.PREVENT)


def _fenced_nodes(steps: Iterable[Step]) -> set[str]:
    """Return the nodes that `steps` or their alternatives fence, or confirm to be off."""
    actions = (command.action for command in commands_in(steps))
    return {action.node for action in actions if action.settles_fencing and action.node}


def _is_about_absent_node(finding: Finding) -> bool:
    """Say whether the steps of `finding` bring back only nodes, or restore a service by starting a lost node."""
    is_lost = finding.claim.topic is Topic.LOST_NODE and finding.restores_service
    return finding.restores_only_nodes or (is_lost and finding.node in started_nodes(finding.steps))


def for_purpose(purpose: Purpose, steps: Iterable[Step]) -> Steps:
    """Return `steps`, each with `purpose`."""
    return tuple(step.with_purpose(purpose) for step in steps)
