"""Reduces a CIB to the resources that one failure can affect, so that large clusters are simulated quickly.

Constraints connect resources.  A clone that runs on all nodes does not connect its dependents with each other.
"""

from collections import defaultdict
from collections.abc import Iterator

from ha_report.audit.simulated_cluster import Baseline
from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.model.core import base_name
from ha_report.placement import what_if
from ha_report.placement.assignment.assign import fills_all_nodes
from ha_report.placement.assignment.capacity import placement_strategy
from ha_report.placement.cib.elements import children
from ha_report.placement.cib.resources import KINDS
from ha_report.placement.model import Node, Resource, ResourceKind
from ha_report.placement.reasons.reason import SchedulerResult
from ha_report.placement.schedule import assign_all, scheduler_result

_SMALL_CLUSTER_WORK = 100_000  # resources times nodes, over the losses of all nodes: about two seconds
_FEW_RESOURCES = 20  # outermost resources, up to which each failure is decided for the whole cluster
_RESOURCE_ATTRIBUTES = ("rsc", "with-rsc", "first", "then")


class ResourceComponents:
    """The connected components of a cluster's constraint graph; resources are named by their top-level id."""

    def __init__(self, baseline: Baseline) -> None:
        self._baseline, cluster = baseline, baseline.cluster
        self._top_level = {top.id: top for top in cluster.resources}
        self._top_of = {base_name(part.id): top.id for top in cluster.resources for part in top.walk()}
        constraints = baseline.document.section("configuration", "constraints")
        self._constraints = []
        if constraints:
            self._constraints = [(entry, self._resources_named_in(entry)) for entry in constraints.children]
        self._neighbours: dict[str, set[str]] = defaultdict(set)
        for _, names in self._constraints:
            for name in names:
                self._neighbours[name] |= names
        self._node_providers = {
            top.id for top in cluster.resources if top.kind != ResourceKind.BUNDLE and _provides_node(top)
        }
        self._clones_on_all_nodes = {top.id for top in cluster.resources if fills_all_nodes(cluster, top)}
        self._set_members = {name for entry, names in self._constraints if _has_sets(entry) for name in names}
        self.is_small_cluster = self.estimated_work(self.all_resources()) * len(cluster.nodes) <= _SMALL_CLUSTER_WORK

    def _resources_named_in(self, constraint: Element) -> set[str]:
        cluster = self._baseline.cluster
        names = [constraint.attrib[name] for name in _RESOURCE_ATTRIBUTES if name in constraint.attrib]
        names += [entry.attrib["id"] for inner in constraint.children for entry in children(inner, "resource_ref")]
        members = (
            member for name in names for member in cluster.tags.get(name) or cluster.templates.get(name) or [name]
        )
        return {self._top_of[base_name(member)] for member in members if base_name(member) in self._top_of}

    def all_resources(self) -> set[str]:
        """Return all resources."""
        return set(self._top_level)

    def relevant_to_resource(self, top: Resource) -> set[str]:
        """Return the resources that a failure of `top` can affect, and those that influence their placement."""
        if self.is_small_cluster and len(self._top_level) <= _FEW_RESOURCES:
            return self.all_resources()
        return self._connected_to({top.id}, through_clones=top.id in self._clones_on_all_nodes)

    def relevant_to_node(self, node: Node) -> set[str]:
        """Return the resources that the loss of a node can affect; of a small cluster, all."""
        if self.is_small_cluster:
            return self.all_resources()
        tops = self._top_level.values()
        return self._connected_to({top.id for top in tops if node in top.nodes(current=True) or node in top.nodes()})

    def _connected_to(self, names: set[str], *, through_clones: bool = False) -> set[str]:
        if placement_strategy(self._baseline.cluster) != "default" or names & self._node_providers:
            return self.all_resources()
        reached = names | self._node_providers
        waiting = list(reached)
        while waiting:
            name = waiting.pop()
            follows_all_edges = through_clones or name not in self._clones_on_all_nodes or name in self._set_members
            neighbours = self._neighbours[name]
            if not follows_all_edges:
                neighbours = neighbours & self._clones_on_all_nodes
            new = neighbours - reached
            reached |= new
            waiting += new
        return reached

    def affected(self, top: Resource, names: set[str]) -> set[str]:
        """Return those of `names` whose placement a failure of `top` can change."""
        if top.id in self._clones_on_all_nodes or len(names) == len(self._top_level):
            return names
        return names - self._clones_on_all_nodes

    def estimated_work(self, names: set[str]) -> int:
        """Estimate the work of scheduling `names`: their number, members included, times the number of nodes."""
        return sum(1 for name in names for _ in self._top_level[name].walk()) * len(self._baseline.cluster.nodes)

    def cib_of(self, names: set[str]) -> Element:
        """Return the CIB with only some resources."""
        root = self._baseline.root
        if len(names) == len(self._top_level):
            return root

        def resources(section: Element) -> Element:
            kept = (entry for entry in section.children if entry.tag not in KINDS or entry.attrib.get("id") in names)
            return what_if.copy_with(section, kept)

        def is_kept(history: Element) -> bool:
            return self._top_of.get(base_name(history.attrib.get("id", ""))) in names

        constraints = [entry for entry, named in self._constraints if named <= names]
        root = what_if.copy_with_change_at(root, ("configuration", "resources"), resources)
        root = what_if.copy_with_change_at(
            root, ("configuration", "constraints"), lambda old: what_if.copy_with(old, constraints)
        )
        return what_if.map_node_states(root, lambda state: what_if.filter_histories(state, is_kept))

    def schedule(self, names: set[str], root: Element) -> SchedulerResult:
        """Run the scheduler on a CIB reduced to `names`; the omitted resources still count as load on their nodes."""
        cluster = self._baseline.read(root)
        if len(names) < len(self._top_level):
            cluster.has_fencing = self._baseline.cluster.has_fencing
            loads = min(self._loads(names - self._clones_on_all_nodes), key=lambda load: sum(load.values()), default={})
            for node in cluster.nodes:
                node.assigned_count = loads.get(node.id, 0)
        return scheduler_result(cluster, assign_all(cluster, with_all_scores=False))

    def _loads(self, names: set[str]) -> Iterator[dict[str, int]]:
        loads = self._baseline.placement.assigner.loads
        return (loads[part] for name in names for part in self._top_level[name].walk() if part in loads)


def _provides_node(top: Resource) -> bool:
    """Return whether a remote or guest node depends on a resource."""
    return any(part.is_connection or part.launched for part in top.walk())


def _has_sets(constraint: Element) -> bool:
    return any(children(constraint, "resource_set"))
