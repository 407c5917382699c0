"""Finds the best way to restore a service.  A way is a node, with the steps that remove each obstacle there.

With a usable CIB, each way is rehearsed, and is "proven" if the service runs at its end. Without one, a way rests on
the recorded obstacles alone. The other words used here:
- causes: the findings that keep the service down.
- opening: the removal of an obstacle that is only a setting, such as a standby or a ban.
- intact node: a node that needs no repair, only a clean-up or the end of a ban.
- way back: a way that only reopens a node on which the service ran well, by ending a standby or a ban (see
  `way_back.py`) or by clearing its fail count.
- hidden fault: something that the scheduler does not know of, but that would fail a start on the node.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property, reduce

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import properties_of
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import only_current_copy
from ha_report.diagnosis import advice
from ha_report.diagnosis.reason_chain.attribute_agents import attribute_setters
from ha_report.diagnosis.reason_chain.remedies import is_after_failure
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.client_services import family_of
from ha_report.incidents.holds.all_holds import failure_bans_of
from ha_report.incidents.present_state import present_state
from ha_report.placement.reasons.reason import Reason, roots_of_reason
from ha_report.placement.reasons.without_cib import obstacles_without_cib
from ha_report.placement.rehearsal.edits import affects_placement
from ha_report.placement.rehearsal.settled_cluster import Operation, SettledCluster
from ha_report.plan.lasting_causes import (
    damaged_data_warnings,
    had_restarted_well,
    is_fault_of_other_nodes,
    is_given_up,
    needs_no_repair,
    spares_node,
    was_restarted_in_place,
)
from ha_report.plan.merging import each_once
from ha_report.plan.obstacles import Doubt, Removal, Removals, obstacles_on
from ha_report.plan.outcomes import operations_between
from ha_report.plan.procedures import Procedure, joined
from ha_report.plan.ranking import Ranking, Way, actions_of
from ha_report.plan.way_back import ClosedNodes, fatal_starts, steps_around_fatal_start
from ha_report.results.claim import Topic
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.step import Step, StepKind

_MAX_OBSTACLES = 16  # on one way
_MAX_NODES = 6  # only this many nodes are tried: those with the fewest obstacles


class WayFinder:
    """Searches for the ways of one service."""

    def __init__(
        self,
        data: ClusterData,
        removals: Removals,
        start: SettledCluster | None,
        resources: Sequence[str],
        causes: Sequence[Finding],
    ) -> None:
        """Prepare to restore `resources`, which `causes` keep down.  Without a `start` state, nothing is rehearsed."""
        self._data, self._removals, self._start = data, removals, start
        self._resources, self._causes = resources, causes
        if start:
            nodes = [node.name for node in start.nodes if not node.is_in_bundle]
            self._obstacles = {node: obstacles_on(start, resources, node) for node in nodes}
        else:
            self._obstacles = obstacles_without_cib(data, resources)
        self._nearest = sorted(self._obstacles, key=lambda node: len(self._obstacles[node]))[:_MAX_NODES]
        self._closed = ClosedNodes(data, resources, causes, removals.findings)

    def best_proven(self) -> Way | None:
        """Return the best of the ways after which, in the rehearsal, the service runs; None if there is none.

        The result is also None if the best way overrides the configuration, while some node has an obstacle (other than
        a lack of capacity) that work by hand would remove. That work cannot be rehearsed, but is the better advice.
        """
        if self._start is None:
            return None
        way = self._best(self._proven_way(self._start, node) for node in self._nearest)
        if way and way.doubt is Doubt.AGAINST_DESIGN:
            reasons = (each for node in self._nearest for each in self._obstacles[node] if each.kind != "capacity")
            if any(map(self._removals.needs_hands, reasons)):
                return None
        return way

    def best_unproven(self) -> Way | None:
        """Return the best way that repairs the known causes, although no rehearsal shows that the service then runs.

        Only nodes that may have the latest data are tried. If none of them has a way, the repair of the causes alone is
        returned. A caution is appended if obstacles are known to remain.

        The result is None if there are no causes. Without a CIB, it is also None if the cluster has restarted the
        resource after each failure that the way repairs: those failures cannot be why the service is down now.
        """
        if not self._causes:
            return None
        repair = self._removals.of_causes(self._causes)
        nodes = [node for node in self._nearest if all(self._is_current(name, node) for name in self._resources)]
        ways: Iterable[Way | None]
        if self._start:
            ways = (self._partial_way(repair, node) for node in nodes)
        else:
            ways = (self._unrehearsed_way(node) for node in self._preferring_intact_node(nodes))
        way = self._best(ways) or self._way_of([repair])
        if way.findings and not self._start and all(was_restarted_in_place(self._data, each) for each in way.findings):
            return None
        return way._replace(steps=(*way.steps, *self._what_is_left(way)))

    def _preferring_intact_node(self, nodes: list[str]) -> list[str]:
        """Return which of `nodes` to try, so that a node that needs no repair is preferred to repairing another.

        - If no intact node is among them: all of `nodes`.
        - If every cause that applies on the intact node is known: only that node.
        - Otherwise, the service may fail there again: that node, and each node that has an opening.
        """
        intact = self._intact_node
        if intact is None or intact not in nodes:
            return nodes
        if all(cause.basis.names_cause for cause in self._causes_on(intact)):
            return [intact]
        return [node for node in nodes if node == intact or self._openings[node]]

    def best_reopening(self) -> Way | None:
        """Return the best way that only ends a standby or a ban, for a service that no finding keeps down.

        That can help only if each node has an obstacle: the cluster would already have used a free one.
        """
        if self._is_replicated or not all(self._obstacles.values()):
            return None
        nodes = [node for node in self._nearest if not any(map(is_after_failure, self._obstacles[node]))]
        openings = (self._openings[node] for node in nodes)
        return self._best(self._way_of(removals) for removals in openings if removals)

    def _best(self, ways: Iterable[Way | None]) -> Way | None:
        """Return the best of `ways` and the ways back, of those that are safe for replicated data."""
        candidates = (*map(self._way_back, self._closed.ways_back()), *map(self._retry, self._nearest), *ways)
        safe = [way for way in candidates if way and self._uses_current_data(way)]
        way = Ranking(self._data, self._removals, self._start, self._resources, self._closed).best(safe)
        if way is None:
            return None
        way = self._with_data_warnings(way)
        return way._replace(steps=tuple(map(self._closed.attributed, way.steps)))

    def _way_back(self, node: str) -> Way | None:
        """Return the way that only reopens `node`, where the service ran well; None if that would not be enough.

        A start that failed on another node with "not configured" bans the resource from all nodes. The way then also
        gets a "detour": the steps that ban the resource from that other node, and clear the failure.

        With a CIB, the way is enough if the rehearsal restores the service. Without one, `node` must have no obstacle
        that stems from a failure, and none of the causes may apply there. In both cases, it must have no hidden fault.
        """
        openings = self._removals_from(self._start, node, Doubt.NONE) if self._start else self._openings.get(node)
        if not openings or node not in self._obstacles:
            return None
        fatal = [(name, place) for name, place in fatal_starts(self._data, self._causes) if place != node]
        detours = [steps_around_fatal_start(self._data, *each) for each in fatal]
        if not all(detours):
            return None
        way = self._way_of([*openings, *(Removal(Procedure(resuming=steps), Doubt.NONE) for steps in detours)])
        if self._start:
            is_enough, starts = self._restores(way), list(self._starts(way))
        else:
            has_failed = any(map(is_after_failure, self._obstacles[node]))
            is_enough = not has_failed and all(self._is_left_behind(cause, node) for cause in self._causes)
            starts = [(name, node) for name in self._resources]
        return way._replace(leads_back=True) if is_enough and not self._hidden_faults(way, starts) else None

    def _retry(self, node: str) -> Way | None:
        """Return the way that only clears the failures on `node`; None unless the service had restarted well there.

        Only the fail count may close the node, and nothing may be known that would fail the next start. The search for
        why the service kept dying can then wait until it runs again.
        """
        has_other_obstacles = not all(map(is_after_failure, self._obstacles[node]))
        if self._is_replicated or (has_other_obstacles and not self._start):  # a rehearsal shows whether they matter
            return None
        local, _ = self._local_and_other_causes(node)
        if not local or not all(needs_no_repair(self._data, cause) for cause in local):
            return None
        banned = [
            name for name in self._resources if any(ban.node == node for ban in failure_bans_of(self._data, name))
        ]
        if not banned or not all(had_restarted_well(self._data, name, node) for name in banned):
            return None
        if self._closed.has_cause_that_moves():
            return None
        clean_up = advice.clean_up_step(*(advice.cleanup(self._data, name, node) for name in banned))
        way = self._way_of([Removal(Procedure(resuming=(clean_up,)), Doubt.COMMANDS)])
        if self._start and not self._restores(way):
            return None
        faults = self._hidden_faults(way, ((name, node) for name in self._resources))
        needs_repair = any(step.kind is StepKind.TASK for fault in faults for step in fault.procedure.steps)
        return None if needs_repair else way._replace(leads_back=True)

    def _is_left_behind(self, cause: Finding, node: str) -> bool:
        """Say whether `cause` is no obstacle on the way back to `node`."""
        fatal = fatal_starts(self._data, [cause])
        if fatal:
            return all(place != node for _, place in fatal)
        return self._is_avoided(cause, node) or self._needs_no_lost_node(cause)

    def _way_of(self, removals: Sequence[Removal]) -> Way:
        """Return the way made of `removals`, ordered and rehearsed one command at a time."""
        steps = each_once(self._data, joined(removal.procedure for removal in removals).steps)
        state = self._start
        for step in steps:
            state = state and state.after_each(step.actions)
        return Way(steps, state if state and state.is_certain else None, tuple(removals))

    def _proven_way(self, start: SettledCluster, node: str) -> Way | None:
        """Return the way to `node` that the rehearsal from `start` proves, or None.

        Removals that prove needless are dropped, and the repairs of hidden faults are added.
        """
        chosen = self._removals_from(start, node)
        way = self._if_successful(chosen, node)
        if way is None:
            return None
        for removal in sorted(chosen, key=lambda each: -each.doubt):  # a later one may have made it needless
            fewer = [each for each in chosen if each is not removal]
            shorter = self._if_successful(fewer, node) if self._restores(way) else None
            if shorter and self._restores(shorter):
                chosen, way = fewer, shorter
        faults = self._hidden_faults(way, self._starts(way))
        return self._if_successful([*faults, *chosen], node) if faults else way

    def _partial_way(self, repair: Removal, node: str) -> Way:
        """Return the way that does `repair`, and then removes the obstacles on `node` that are only cluster state."""
        way = self._way_of([repair])
        if way.end is None:
            return way
        way = self._way_of([repair, *self._removals_from(way.end, node, Doubt.NONE)])
        return way._replace(left=tuple(obstacles_on(way.end, self._resources, node))) if way.end else way

    def _unrehearsed_way(self, node: str) -> Way | None:
        """Return the way that removes each recorded obstacle on `node`, and repairs the causes that hold there."""
        openings = self._openings[node]
        if openings is None:
            return None
        causes = self._causes_on(node)
        repairs = [self._removals.of_causes(causes)] if causes else []
        other_openings = [opening for opening in openings if not _is_part_of(opening, repairs)]
        way = self._way_of([*repairs, *other_openings])
        starts = []
        if openings or node == self._intact_node:
            starts = [(name, node) for name in self._resources]
        return self._way_of([*self._hidden_faults(way, starts), *way.removals])

    def _causes_on(self, node: str) -> list[Finding]:
        """Return the causes that must be repaired for the resources to run on `node`.

        A cause is left out in these cases:
        - The node has an opening, and the cause does not apply there, or the cluster has already recovered from it.
        - The node has an opening or is banned after failures, and the cause is the loss of a node that is not needed.
        - The node is the intact one, and the cause only says what stopped the service on another node, or is a fault of
          other nodes.

        If that leaves no cause and the node has no opening, all causes are returned. Nothing would then explain why the
        cluster has not already started the service there, so the node cannot be trusted to avoid them.
        """
        has_openings = bool(self._openings[node])
        causes = []
        for cause in self._causes:
            if has_openings and (self._is_avoided(cause, node) or was_restarted_in_place(self._data, cause)):
                continue
            if (has_openings or self._is_banned_from(node)) and self._needs_no_lost_node(cause):
                continue
            if node == self._intact_node and cause.claim.scope.lacks_obstacle and cause.node != node:
                continue
            if node == self._intact_node and is_fault_of_other_nodes(self._data, cause, node):
                continue
            causes.append(cause)
        if causes or has_openings:
            return causes
        return list(self._causes)

    def _needs_no_lost_node(self, cause: Finding) -> bool:
        """Say whether `cause` is the loss of a node that the resources do not need.

        With replicated data, the lost node may have the only current copy.
        """
        return is_given_up(self._data, cause) and not self._is_replicated

    @cached_property
    def _is_replicated(self) -> bool:
        return any(name in replicated_resources(self._data) for name in self._resources)

    def _is_banned_from(self, node: str) -> bool:
        """Say whether failures on a node explain why none of the resources runs there."""
        return node in self._banned_nodes

    @cached_property
    def _banned_nodes(self) -> set[str]:
        families_by_node: dict[str, set[str]] = {}
        for name in self._resources:
            for ban in failure_bans_of(self._data, name):
                families_by_node.setdefault(str(ban.node), set()).add(family_of(self._data, name))
        families = {family_of(self._data, name) for name in self._resources}
        return {node for node, banned in families_by_node.items() if banned == families}

    @cached_property
    def _intact_node(self) -> str | None:
        """The node that can run the service without a repair; None if there is none.

        Only nodes without an opening qualify. The first choice is a node that is banned after failures, and needs only
        a clean-up; of several, the one that failed last. The second is the node of a cause which says that the cluster
        holds the service back.
        """
        failed_us = {}
        for node in self._nearest:
            if self._openings[node] == [] and self._is_banned_from(node) and self._needs_only_clean_up(node):
                failed_us[node] = max(self._failure_times(self._causes, node), default=0)
        if failed_us:
            return max(failed_us, key=failed_us.__getitem__)
        for cause in self._causes:
            is_held_back = cause.claim.topic is Topic.HELD_BACK and cause.node in self._nearest
            if is_held_back and self._openings[str(cause.node)] == []:
                return cause.node
        return None

    def _needs_only_clean_up(self, node: str) -> bool:
        """Say whether a clean-up is enough for the service to run on `node`.

        At least one cause must apply on that node, and each that does must be a failed monitor that calls for no
        repair. If one of them is unexplained, there must also be no later failed start on another node: the same
        unknown fault may be behind both, and would then fail the start on `node`, too.
        """
        local, elsewhere = self._local_and_other_causes(node)
        if not local or not all(needs_no_repair(self._data, cause) for cause in local):
            return False
        if all(cause.basis.names_cause for cause in local):
            return True
        died_us = max(self._failure_times(local, node), default=0)
        for cause in elsewhere:
            for failure in explained_failures(self._data, cause):
                if failure.operation == "start" and (failure.time_us is None or failure.time_us >= died_us):
                    return False
        return True

    def _local_and_other_causes(self, node: str) -> tuple[list[Finding], list[Finding]]:
        """Return the causes that apply on `node`, and those that are faults of other nodes."""
        local, elsewhere = [], []
        for cause in self._causes:
            if is_fault_of_other_nodes(self._data, cause, node):
                elsewhere.append(cause)
            elif not (self._needs_no_lost_node(cause) or cause.claim.scope.lacks_obstacle):
                local.append(cause)
        return local, elsewhere

    def _failure_times(self, causes: Sequence[Finding], node: str) -> Iterator[int]:
        for cause in causes:
            for failure in explained_failures(self._data, cause):
                if failure.node == node and failure.time_us is not None:
                    yield failure.time_us

    @cached_property
    def _openings(self) -> dict[str, list[Removal] | None]:
        """The removals of each node's obstacles other than failures: empty for none, None if one would be a guess."""
        return {node: self._removals.of_records(reasons) for node, reasons in self._obstacles.items()}

    def _is_avoided(self, cause: Finding, node: str) -> bool:
        """Say whether the service can run on `node` without the steps of `cause`.

        - A cause such as a failed start is avoided if it leaves the resource free to start on `node`, and no obstacle
          there stems from a failure.
        - A cause with the topic HELD_BACK may only sum up the nodes' settings, as in "node01 is in standby, and web is
          banned from node02". It is avoided if all its steps are openings, and one is for `node`: opening that node is
          then enough. This needs the configuration, without which `node` may have further, unknown obstacles.
        """
        if cause.claim.topic is not Topic.HELD_BACK:
            has_failures = any(map(is_after_failure, self._obstacles[node]))
            return not has_failures and spares_node(self._data, cause, node)
        if not properties_of(self._data):
            return False
        known = actions_of(removal for openings in self._openings.values() for removal in openings or ())
        local = actions_of(self._openings[node] or ())
        concerns_node = any(local.intersection(step.actions) for step in cause.steps)
        return concerns_node and all(step.actions and known.issuperset(step.actions) for step in cause.steps)

    def _removals_from(self, state: SettledCluster, node: str, limit: Doubt = Doubt.AGAINST_DESIGN) -> list[Removal]:
        """Return the removals, up to the doubt `limit`, that clear `node` in `state`; each may uncover the next."""
        chosen: list[Removal] = []
        for _ in range(_MAX_OBSTACLES):
            progress = next(self._next_removals(state, node, chosen, limit), None)
            if progress is None:
                break
            removal, state = progress
            chosen.append(removal)
        return chosen

    def _next_removals(
        self, state: SettledCluster, node: str, chosen: Sequence[Removal], limit: Doubt
    ) -> Iterator[tuple[Removal, SettledCluster]]:
        """Yield the removals for `node` that are not yet `chosen` and change `state`, each with the resulting state."""
        reasons = obstacles_on(state, self._resources, node)
        removals = [*self._removals.of(state, reason) for reason in reasons]
        for removal in sorted(removals, key=self._reluctance):
            if removal.doubt <= limit and all(removal.procedure != other.procedure for other in chosen):
                steps = each_once(self._data, removal.procedure.steps)
                after = state.after(action for step in steps for action in step.actions)
                if after is not None and after is not state:
                    yield removal, after

    def _reluctance(self, removal: Removal) -> tuple[bool, bool]:
        """Return the sort key of `removal`: overrides of the configuration come last, unadvised ones last of all."""
        overrides = removal.doubt is Doubt.AGAINST_DESIGN
        return overrides, overrides and not any(map(self._removals.is_advised, removal.procedure.steps))

    def _if_successful(self, removals: Sequence[Removal], node: str) -> Way | None:
        """Return the way made of `removals` if the service then runs, or waits only for an agent on `node`."""
        way = self._way_of(removals)
        succeeds = self._restores(way) or self._waits_only_for_agents(way, node)
        return way if removals and succeeds else None

    def _restores(self, way: Way) -> bool:
        return way.end is not None and all(map(way.end.serves, self._resources))

    def _waits_only_for_agents(self, way: Way, node: str) -> bool:
        """Say whether after `way`, `node` lacks only a promotion score or attribute from an agent that just started."""
        started = {name for name, place in self._starts(way) if place == node}
        reasons = obstacles_on(way.end, self._resources, node) if way.end and started else []
        local = [root for reason in reasons for root in roots_of_reason(reason) if root.node in (None, node)]
        return bool(local) and all(self._setter_of(root) in started for root in local)

    def _setter_of(self, reason: Reason) -> str | None:
        """Return the resource whose agent sets the score or attribute that `reason` misses; None if unknown."""
        if reason.kind == "no-promotion-score":  # the agent of a database may well refuse, so its findings decide
            return None if reason.resource in replicated_resources(self._data) else reason.resource
        setter = attribute_setters(self._data).get(reason.name) if reason.kind == "node-attribute" else None
        return setter.id if setter else None

    def _operations(self, way: Way) -> Sequence[Operation]:
        return operations_between(self._start, way.end) if self._start and way.end else ()

    def _starts(self, way: Way) -> Iterable[tuple[str, str]]:
        """Return the (resource, node) pairs that the cluster starts in the rehearsal of `way`."""
        return dict.fromkeys((each.resource, each.node) for each in self._operations(way) if each.task == "start")

    def _hidden_faults(self, way: Way, starts: Iterable[tuple[str, str]]) -> list[Removal]:
        """Return the repairs that the (resource, node) pairs in `starts` need, beyond what `way` repairs."""
        return [*self._removals.of_faults(resource, node, way.findings) for resource, node in starts]

    def _uses_current_data(self, way: Way) -> bool:
        """Say whether a way promotes only the copy that has the latest changes."""
        promotions = (each for each in self._operations(way) if each.task == "promote")
        takeovers = (each for each in promotions if self._start and not self._start.serves(each.resource))
        return all(self._is_current(each.resource, each.node) for each in takeovers)

    def _is_current(self, resource: str, node: str) -> bool:
        """Say whether `node` may have the latest data of `resource`, as any node does if the data is not replicated."""
        if resource not in replicated_resources(self._data):
            return True
        current = only_current_copy(self._data, resource) or present_state(self._data).last_promoted_node(resource)
        return current in (None, node)

    def _with_data_warnings(self, way: Way) -> Way:
        """Return `way` with a warning about damaged data on the steps that only change the cluster's state.

        The warning is for a failed resource that `way` starts on another node without repairing it. If damaged data
        caused the failure, the resource would use the same data there.
        """
        repaired = {*finding.resources for finding in way.findings}
        openings = {*each.procedure.steps for each in way.removals if each.doubt is Doubt.NONE}
        bypassed = [each for each in self._causes if each.resource not in repaired]
        if way.leads_back:  # a resource that only failed to start still has the data of its last good run
            bypassed = [each for each in bypassed if not _has_only_failed_starts(self._data, each)]
        warnings = damaged_data_warnings(self._data, bypassed)

        def warned(command: Command) -> Command:
            return reduce(Command.with_warning, warnings, command)

        return way._replace(steps=tuple(step.with_commands(warned) if step in openings else step for step in way.steps))

    def _what_is_left(self, way: Way) -> Iterator[Step]:
        """Yield a caution if obstacles remain after `way`, unless work by hand or an agent may remove the rest."""
        is_rehearsed = all(step.actions and all(map(affects_placement, step.actions)) for step in way.steps)
        is_up_to_agents = any(reason.kind == "no-promotion-score" or reason.because for reason in way.left)
        if is_up_to_agents or not is_rehearsed:
            return
        if way.end and way.left:
            down = collapse_groups(self._data, (name for name in self._resources if not way.end.serves(name)))
            words = {"service": listed(down), "reason": way.left[0].text}
            yield Step.caution(Phrase("These steps alone do not bring {service} back. {reason}.", **words))


def _has_only_failed_starts(data: ClusterData, finding: Finding) -> bool:
    return all(failure.operation == "start" for failure in explained_failures(data, finding))


def _is_part_of(removal: Removal, others: Sequence[Removal]) -> bool:
    """Say whether `others` already do all that `removal` does, on the same node or on all nodes."""
    done = actions_of(others)
    return all(action in done or action._replace(node=None) in done for action in actions_of([removal]))
