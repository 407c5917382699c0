"""Finds a way to restore a service: a node, with a step for each of its obstacles."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import only_current_copy
from ha_report.diagnosis.reason_chain.attribute_agents import attribute_setters
from ha_report.incidents.client_services import ClientService
from ha_report.incidents.present_state import present_state
from ha_report.placement.model import Node
from ha_report.placement.reasons.reason import Reason, roots_of_reason
from ha_report.placement.rehearsal.settled_cluster import SettledCluster
from ha_report.plan.merging import each_once
from ha_report.plan.obstacles import Doubt, Removal, Removals, obstacles_on
from ha_report.plan.outcomes import interrupted_resources, operations_between
from ha_report.plan.procedures import joined
from ha_report.results.finding import Finding
from ha_report.results.step import Steps, commands_in

_MAX_OBSTACLES = 16  # on one way
_MAX_NODES = 6  # whose ways are rehearsed: those with the fewest obstacles


class Way(NamedTuple):
    """Steps after which, in the rehearsal, a service runs."""

    steps: Steps
    end: SettledCluster
    doubt: Doubt
    findings: tuple[Finding, ...]  # whose repairs it includes


class WayFinder:
    """Searches for the ways of one service from one state."""

    def __init__(self, data: ClusterData, removals: Removals, start: SettledCluster, service: ClientService) -> None:
        self._data, self._removals, self._start, self._resources = data, removals, start, service.resources

    def best(self) -> Way | None:
        """Return the way that is safe for the data, then surest, then gentlest, then shortest."""
        nodes = [node for node in self._start.cluster.nodes if not node.is_in_bundle]
        obstacles = {node: obstacles_on(self._start, self._resources, node) for node in nodes}
        nearest = sorted(nodes, key=lambda node: len(obstacles[node]))[:_MAX_NODES]
        ways = [way for way in map(self._way_to, nearest) if way and self._uses_current_data(way)]
        way = min(ways, key=self._rank, default=None)
        if way and way.doubt is Doubt.AGAINST_DESIGN:  # a repair by hand is better, though it cannot be rehearsed
            reasons = (reason for node in nearest for reason in obstacles[node] if reason.kind != "capacity")
            return None if any(map(self._removals.needs_hands, reasons)) else way
        return way

    def _rank(self, way: Way) -> tuple[int, ...]:
        destroys = any(command.effect == "destroys" for command in commands_in(way.steps))
        interrupted = interrupted_resources(self._data, self._start, way.end)
        displaces = not all(map(way.end.serves, interrupted))
        overrides = way.doubt is Doubt.AGAINST_DESIGN
        is_guess = way.doubt >= Doubt.UNKNOWN_CAUSE and not any(map(self._removals.is_advised, way.steps))
        doubt = max(way.doubt, Doubt.COMMANDS)  # a known fix is sure enough to spare a running resource
        return destroys, overrides, is_guess, displaces, doubt, len(interrupted), way.doubt, len(way.steps)

    def _way_to(self, node: Node) -> Way | None:
        chosen: list[Removal] = []
        state = self._start
        for _ in range(_MAX_OBSTACLES):
            if (progress := next(self._next_removals(state, node, chosen), None)) is None:
                break
            chosen.append(progress[0])
            state = progress[1]
        way = self._rehearsed(chosen, node)
        if way is None:
            return None
        for removal in sorted(chosen, key=lambda each: -each.doubt):  # a later one may have made it needless
            fewer = [each for each in chosen if each is not removal]
            if all(map(way.end.serves, self._resources)) and (shorter := self._rehearsed(fewer, node, may_wait=False)):
                chosen, way = fewer, shorter
        return self._rehearsed([*faults, *chosen], node) if (faults := [*self._hidden_faults(way)]) else way

    def _next_removals(
        self, state: SettledCluster, node: Node, chosen: Sequence[Removal]
    ) -> Iterator[tuple[Removal, SettledCluster]]:
        """Yield the removals that change something, each with the state after it."""
        reasons = self._obstacles(state, node)
        removals = [removal for reason in reasons for removal in self._removals.of(state, reason)]
        for removal in sorted(removals, key=self._reluctance):
            if all(removal.procedure != other.procedure for other in chosen):
                steps = each_once(self._data, removal.procedure.steps)
                after = state.after(action for step in steps for action in step.actions)
                if after is not None and after is not state:
                    yield removal, after

    def _reluctance(self, removal: Removal) -> tuple[bool, bool]:
        overrides = removal.doubt is Doubt.AGAINST_DESIGN
        return overrides, overrides and not any(map(self._removals.is_advised, removal.procedure.steps))

    def _obstacles(self, state: SettledCluster, node: Node) -> list[Reason]:
        return obstacles_on(state, self._resources, state.cluster.node(node.name) or node)

    def _rehearsed(self, removals: Sequence[Removal], node: Node, *, may_wait: bool = True) -> Way | None:
        """Return the way that removals make, if it works when the cluster acts after each command."""
        steps = each_once(self._data, joined(removal.procedure for removal in removals).steps)
        state: SettledCluster | None = self._start
        for step in steps:
            state = state and state.after_each(step.actions)
        if not removals or state is None or not state.is_certain:
            return None
        if not (all(map(state.serves, self._resources)) or (may_wait and self._waits_only_for_agents(state, node))):
            return None
        findings = tuple(finding for removal in removals for finding in removal.findings)
        return Way(steps, state, max(removal.doubt for removal in removals), findings)

    def _waits_only_for_agents(self, state: SettledCluster, node: Node) -> bool:
        """Say whether all that is missing is a promotion score or an attribute from an agent that has just started."""
        started = {name for name, place in self._starts(state) if place == node.name}
        roots = (root for reason in self._obstacles(state, node) for root in roots_of_reason(reason))
        local = [root for root in roots if root.node in (None, node.name)]
        return bool(local) and all(self._setter_of(root) in started for root in local)

    def _setter_of(self, reason: Reason) -> str | None:
        if reason.kind == "no-promotion-score":  # the agent of a database may well refuse, so its findings decide
            return None if reason.resource in replicated_resources(self._data) else reason.resource
        setter = attribute_setters(self._data).get(reason.name) if reason.kind == "node-attribute" else None
        return setter.id if setter else None

    def _starts(self, state: SettledCluster) -> Iterable[tuple[str, str]]:
        operations = operations_between(self._start, state)
        return dict.fromkeys((each.resource, each.node) for each in operations if each.task == "start")

    def _hidden_faults(self, way: Way) -> Iterator[Removal]:
        for resource, node in self._starts(way.end):
            yield from self._removals.of_faults(resource, node, way.findings)

    def _uses_current_data(self, way: Way) -> bool:
        """Say whether a way promotes only the copy that has the latest changes."""
        for task, resource, node in operations_between(self._start, way.end):
            if task == "promote" and resource in replicated_resources(self._data) and not self._start.serves(resource):
                current = only_current_copy(self._data, resource) or present_state(self._data).last_promoted_node(
                    resource
                )
                if current not in (None, node):
                    return False
        return True
