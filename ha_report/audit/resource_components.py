"""Reduces a CIB to the resources that one failure can affect, so that large clusters are simulated quickly.

Constraints connect resources.  A clone that runs on all nodes does not connect its dependents with each other.
"""

from collections.abc import Iterator

from ha_report.audit.simulated_cluster import Baseline
from ha_report.cluster.config.cib_tree import Element
from ha_report.placement.assignment.assign import fills_all_nodes
from ha_report.placement.assignment.capacity import placement_strategy
from ha_report.placement.cib.elements import children
from ha_report.placement.constraint_graph import ConstraintGraph, provides_node
from ha_report.placement.model import Node, Resource, ResourceKind
from ha_report.placement.reasons.reason import SchedulerResult
from ha_report.placement.schedule import assign_all, scheduler_result

_SMALL_CLUSTER_WORK = 100_000  # resources times nodes, over the losses of all nodes: about two seconds
_FEW_RESOURCES = 20  # outermost resources, up to which each failure is decided for the whole cluster


class ResourceComponents:
    """The connected components of a cluster's constraint graph; resources are named by their top-level id."""

    def __init__(self, baseline: Baseline) -> None:
        self._baseline, cluster = baseline, baseline.cluster
        self._top_level = {top.id: top for top in cluster.resources}
        self._graph = ConstraintGraph(cluster)
        self._node_providers = {
            top.id for top in cluster.resources if top.kind != ResourceKind.BUNDLE and provides_node(top)
        }
        self._clones_on_all_nodes = {top.id for top in cluster.resources if fills_all_nodes(cluster, top)}
        self._set_members = {*names for entry, names in self._graph.constraints if _has_sets(entry)}
        self.is_small_cluster = self.estimated_work(self.all_resources()) * len(cluster.nodes) <= _SMALL_CLUSTER_WORK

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
            neighbours = self._graph.neighbours[name]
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
        return root if len(names) == len(self._top_level) else self._graph.reduced(root, names)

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


def _has_sets(constraint: Element) -> bool:
    return any(children(constraint, "resource_set"))
