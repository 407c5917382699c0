"""Schedules a part of a cluster with the same result as if the whole were scheduled.

Resources that no constraint connects affect each other only through the load on the nodes: of two nodes with the same
score, the one with fewer resources so far wins.  So a part is scheduled with the load that the others added in their
turns, and includes each later resource whose node was chosen by load.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from collections.abc import Set as AbstractSet
from dataclasses import dataclass, replace
from functools import cached_property
from typing import NamedTuple

from ha_report.cluster.config.cib_tree import Element
from ha_report.knowledge.actions import Action, Verb
from ha_report.placement.assignment.capacity import placement_strategy
from ha_report.placement.cib.elements import IndexedCib, child, children
from ha_report.placement.cib.fail_counts import FAILURE_ATTRIBUTE
from ha_report.placement.cib.history import histories_in
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.constraint_graph import ConstraintGraph, provides_node
from ha_report.placement.model import Resource
from ha_report.placement.reasons.reason import SchedulerResult
from ha_report.placement.schedule import assign_all, has_all_scores, read_cluster, scheduler_result

_CONSTRAINT_VERBS = (Verb.BAN, Verb.CLEAR_BANS, Verb.REMOVE_CONSTRAINT)
_SWITCHES = ("target-role", "is-managed", "maintenance")  # meta attributes that neither reorder nor link resources
_NAMING_ATTRIBUTES = ("attribute", "score-attribute", "node-attribute")  # whose values name a node attribute


class Turn(NamedTuple):
    """An outermost resource as it was last scheduled."""

    resource: Resource
    cluster: ClusterModel
    loads: tuple[str, ...]  # a node's id for each primitive that was assigned in this turn
    is_placed_by_load: bool


@dataclass(frozen=True)
class Parts:
    """What is needed of a cluster at rest to schedule any part again."""

    graph: ConstraintGraph
    turns: Mapping[str, Turn]  # by the resource's id, in the order of assignment
    fence_devices: AbstractSet[str]  # one, with all that is connected: without any, the scheduler starts nothing
    with_all_scores: bool

    def around(self, resources: Iterable[str]) -> frozenset[str]:
        """Return the outermost resources that constraints connect to `resources`."""
        return frozenset(self.graph.connected_to(set(filter(None, map(self.graph.top_of, resources)))))

    def affected_by(self, actions: Iterable[Action], before: Element, after: Element) -> frozenset[str] | None:
        """Return the resources that may be placed anew as `actions` change the CIB `before` to `after`; None for all."""
        names = []
        for action in actions:
            if not _is_local(action):
                return None
            names.append(action.resource or "")
        for element in _changed_entries(before, after):
            if element.tag.startswith("rsc_"):
                named = self.graph.named_in(element)
            else:
                named = {element.attrib.get("id", "")} & self.turns.keys()
            if not named:  # such as a template, the defaults, or a constraint with a pattern
                return None
            names += named
        return self._with_later_ties(self.around(names))

    def _with_later_ties(self, names: frozenset[str]) -> frozenset[str]:
        first = min((self._positions[name] for name in names if name in self._positions), default=len(self.turns))
        for name, turn in reversed([*self.turns.items()]):
            if self._positions[name] <= first:
                break
            if turn.is_placed_by_load and name not in names:
                connected = self.around([name])
                names |= connected
                first = min(first, *(self._positions[each] for each in connected))
        return names

    @cached_property
    def _positions(self) -> dict[str, int]:
        return {name: position for position, name in enumerate(self.turns)}

    def reduced(self, root: Element, names: AbstractSet[str]) -> Element:
        """Return the CIB `root` with what is needed to schedule the outermost resources `names`."""
        return self.graph.reduced(root, names | self.fence_devices)

    def scheduled(self, reduced: Element) -> SchedulerResult:
        """Run the scheduler on a `reduced` CIB."""
        cluster = read_cluster(IndexedCib(reduced), next(iter(self.turns.values())).cluster.now)
        other_loads = self._loads_before({top.id for top in cluster.resources})
        assigner = assign_all(cluster, with_all_scores=self.with_all_scores, other_loads=other_loads)
        return scheduler_result(cluster, assigner)

    def _loads_before(self, names: AbstractSet[str]) -> dict[str, Counter[str]]:
        """Return for each of `names` the load that other resources have added since the turn of the previous one."""
        loads = {}
        added: list[str] = []
        for name, turn in self.turns.items():
            if name in names:
                loads[name], added = Counter(added), []
            else:
                added += turn.loads
        return loads

    @staticmethod
    def has_wider_effects(result: SchedulerResult) -> bool:
        """Say whether in `result` one resource may decide the state of a node, or hide another loop of orders."""
        has_loop = any(blocker.loop for blocker in result.blocks.starts.values())
        return has_loop or any(node.unclean or node.pending or node.standby_on_fail for node in result.cluster.nodes)

    def resources(self, names: Iterable[str]) -> list[Resource]:
        """Return the outermost resources `names`."""
        return [self.turns[name].resource for name in names if name in self.turns]

    def cluster_with(self, name: str) -> ClusterModel | None:
        """Return the model in which the resource `name` was last scheduled."""
        turn = self.turns.get(self.graph.top_of(name) or "")
        return turn.cluster if turn else None

    @staticmethod
    def with_all_histories(result: SchedulerResult, root: Element) -> ClusterModel:
        """Return the model of the partial `result`, with the histories of all resources in the whole CIB `root`."""
        return replace(result.cluster, histories=histories_in(child(root, "status")))

    def updated(self, names: AbstractSet[str], result: SchedulerResult) -> Parts:
        """Return these parts with the new `result` for `names`.  A clean-up ends the turns of an orphan."""
        new = _turns_in(result)
        turns = {**self.turns, **new}
        for name in names - new.keys():
            turns.pop(name, None)
        return replace(self, turns=turns)


def parts_of(result: SchedulerResult) -> Parts | None:
    """Return the parts of a cluster at rest; None if resources affect each other by more than constraints and load."""
    cluster = result.cluster
    if placement_strategy(cluster) != "default" or Parts.has_wider_effects(result):
        return None
    if any(map(provides_node, cluster.resources)) or any(node.is_remote for node in cluster.nodes):
        return None
    if _has_hidden_links(cluster.document.section("configuration") or cluster.document.root):
        return None
    graph = ConstraintGraph(cluster)
    devices = [top.id for top in cluster.resources if top.has_flag("is_fence_device")]
    return Parts(graph, _turns_in(result), graph.connected_to(set(devices[:1])), has_all_scores(cluster))


def _has_hidden_links(element: Element) -> bool:
    """Say whether anything in `element` borrows another definition, or tests the fail count of a resource."""
    for name, value in element.attrib.items():
        if name == "id-ref" or (name in _NAMING_ATTRIBUTES and FAILURE_ATTRIBUTE.match(value)):
            return True
    return any(map(_has_hidden_links, element.children))


def _turns_in(result: SchedulerResult) -> dict[str, Turn]:
    return {
        top.id: Turn(top, result.cluster, result.assigner.turns[top], top.has_flag("is_placed_by_load"))
        for top in result.cluster.resources
    }


def _is_local(action: Action) -> bool:
    if action.verb is Verb.SET_META:
        return action.name in _SWITCHES
    return action.verb in _CONSTRAINT_VERBS or (action.verb is Verb.CLEAR_FAILURES and bool(action.resource))


def _changed_entries(before: Element, after: Element) -> list[Element]:
    """Return the resources, constraints and other entries that only one of the CIBs `before` and `after` has."""
    configurations = [*children(before, "configuration"), *children(after, "configuration")]
    sections = _single(section for configuration in configurations for section in configuration.children)
    return _single(entry for section in sections for entry in section.children)


def _single(elements: Iterable[Element]) -> list[Element]:
    """Return the `elements` that occur once.  A changed copy of a CIB shares all unchanged ones with the original."""
    single: dict[int, Element] = {}
    for element in elements:
        if single.pop(id(element), None) is None:
            single[id(element)] = element
    return [*single.values()]
