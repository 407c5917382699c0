"""The cluster's state before any simulated failure: its CIB, and what runs where."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from typing import NamedTuple

from ha_report.audit.later_holds import holds_missing_from, with_holds
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.cib_tree import Element
from ha_report.incidents.holds.model import Hold
from ha_report.placement import what_if
from ha_report.placement.cib.elements import IndexedCib, child, children
from ha_report.placement.cib.values import is_true
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Resource, ResourceKind, Role
from ha_report.placement.reasons.reason import SchedulerResult, configured_id
from ha_report.placement.schedule import evaluate, read_cluster, scheduler_result


class Instance(NamedTuple):
    """A primitive on the node where it runs after the scheduler's transition."""

    resource: Resource
    node: Node
    promoted: bool

    @property
    def name(self) -> str:
        """The id of the primitive as it is configured."""
        return configured_id(self.resource)

    @property
    def host(self) -> Node:
        """The node, or for the inside of a bundle's container the node that runs the container."""
        connection = self.node.connection
        if self.node.is_in_bundle and connection is not None and connection.launcher is not None:
            return connection.launcher.assigned_to or self.node
        return self.node


def instances_of(placement: SchedulerResult, top: Resource) -> list[Instance]:
    """Return the primitives of `top` that will run, excluding those on lost nodes."""
    return [*_instances(placement, part) for part in top.walk() if part.kind == ResourceKind.PRIMITIVE]


def _instances(placement: SchedulerResult, resource: Resource) -> Iterator[Instance]:
    if not placement.blocks.will_run(resource):
        return
    if not resource.managed:
        alive = (node for node in resource.active_on if node.online and not node.unclean and not resource.failed)
        yield from (Instance(resource, node, resource.role == Role.PROMOTED) for node in alive)
    elif resource.assigned_to is not None:
        yield Instance(resource, resource.assigned_to, placement.blocks.will_be_promoted(resource))


def is_service(top: Resource) -> bool:
    """Return whether users need a resource: fence devices and connections to remote nodes serve only the cluster."""
    primitives = [part for part in top.walk() if part.kind == ResourceKind.PRIMITIVE]
    is_internal = top.removed or is_true(top.meta.get("internal_rsc"))
    return not is_internal and not all(part.is_fence_device or part.is_connection for part in primitives)


@dataclass(frozen=True)
class Baseline:
    """A cluster before any failure."""

    root: Element
    document: IndexedCib
    placement: SchedulerResult
    running: dict[str, list[Instance]]  # by service; empty for one that is stopped
    is_status_assumed: bool  # the CIB has no status, so all nodes are taken as online
    later_holds: tuple[Hold, ...] = ()  # those that the CIB in the files lacks, and that were added to it

    @classmethod
    def from_cib(cls, root: Element, now: datetime | None) -> Baseline:
        """Return the cluster that a CIB describes."""
        is_assumed = not any(children(child(root, "status"), "node_state"))
        with_status = _with_assumed_status(root, now) if is_assumed else root
        before = scheduler_result(*evaluate(with_status, now))
        return cls.from_placement(before, is_assumed=is_assumed)

    @classmethod
    def from_placement(cls, before: SchedulerResult, *, is_assumed: bool = False) -> Baseline:
        """Return the baseline for an existing scheduler result."""
        cluster, root = before.cluster, before.cluster.document.root
        running = {top.id: instances_of(before, top) for top in cluster.resources if is_service(top)}
        return cls(
            what_if.without_idle_probes(root, cluster.nodes, cluster.resources),
            cluster.document,
            before,
            running,
            is_assumed,
        )

    def with_later_holds(self, data: ClusterData) -> Baseline:
        """Return the baseline with the absences, standbys and bans that the files show beyond its CIB."""
        holds = holds_missing_from(data, self.cluster)
        if not holds:
            return self
        placement = scheduler_result(*evaluate(with_holds(self.cluster, holds), self.cluster.now))
        return replace(self.from_placement(placement, is_assumed=self.is_status_assumed), later_holds=holds)

    @property
    def cluster(self) -> ClusterModel:
        """Nodes, resources and options before any failure."""
        return self.placement.cluster

    @property
    def members(self) -> list[Node]:
        """The cluster nodes that are online."""
        return [node for node in self.cluster.nodes if node.online and not node.unclean and not node.is_remote]

    @property
    def unsettled_services(self) -> list[str]:
        """The services that the cluster was about to change: where they end up depends on how that goes."""
        tops = (top for top in self.cluster.resources if self.running.get(top.id))
        return [top.id for top in tops if not _is_settled(top, self.running[top.id])]

    def read(self, root: Element) -> ClusterModel:
        """Read a changed copy of the CIB."""
        return read_cluster(self.document.with_root(root), self.cluster.now)


def _is_settled(top: Resource, instances: list[Instance]) -> bool:
    primitives = [part for part in top.walk() if part.kind == ResourceKind.PRIMITIVE]
    current = {(part, node, part.role == Role.PROMOTED) for part in primitives for node in part.active_on}
    connections = [instance.node.connection for instance in instances if instance.node.connection is not None]
    is_busy = any(part.failed or part.pending_action or part.migration_target for part in (*primitives, *connections))
    return current == set(instances) and not is_busy


def _with_assumed_status(root: Element, now: datetime | None) -> Element:
    """Add a status to a CIB that has none, as if all nodes had joined and started their resources."""
    online = what_if.with_all_nodes_online(root, evaluate(root, now)[0])
    placement = scheduler_result(*evaluate(online, now))
    started = (instance.resource for top in placement.cluster.resources for instance in instances_of(placement, top))
    return what_if.with_started(online, started)
