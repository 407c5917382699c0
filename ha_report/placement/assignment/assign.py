"""Decides where each resource goes: primitives, groups, clones and bundles.

Source: Pacemaker's lib/pacemaker: pcmk__primitive_assign, pcmk__group_assign, pcmk__clone_assign, pcmk__bundle_assign.
"""

from collections.abc import Mapping

from ha_report.placement.assignment.apply_colocation import apply
from ha_report.placement.assignment.capacity import ban_insufficient_capacity, placement_strategy
from ha_report.placement.assignment.choose_node import assign_to_node, best_nodes_first
from ha_report.placement.assignment.colocated_scores import add_dependent_scores
from ha_report.placement.assignment.colocation_lists import this_with, with_this
from ha_report.placement.assignment.instances import assign_instances, compare_instances, sort_instances
from ha_report.placement.assignment.promotion import add_promotion_scores, set_roles
from ha_report.placement.cib.colocations import add_colocation, implied_colocation
from ha_report.placement.cib.fail_counts import fail_count
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.merge_sort import merge_sorted
from ha_report.placement.model import (
    Colocation,
    Node,
    NodeScore,
    Replica,
    Resource,
    ResourceKind,
    Role,
    any_node_allowed,
    copy_scores,
)


class Assigner:
    """Assigns the resources of a cluster to nodes."""

    def __init__(self, cluster: ClusterModel, *, with_all_scores: bool = True) -> None:
        """Without `with_all_scores`, scores that cannot affect the placement may be skipped."""
        self._cluster, self._with_all_scores = cluster, with_all_scores
        self._assign_by_kind = {
            ResourceKind.PRIMITIVE: self._assign_primitive,
            ResourceKind.GROUP: self._assign_group,
            ResourceKind.CLONE: self._assign_clone,
            ResourceKind.BUNDLE: self._assign_bundle,
        }
        self.scores: dict[tuple[Resource, str], int] = {}  # by primitive and node id, at assignment
        self.loads: dict[Resource, dict[str, int]] = {}  # number of resources on each node, at assignment
        self.turns: dict[Resource, tuple[str, ...]] = {}  # by outermost resource: a node's id for each load added

    def take_turn(self, resource: Resource, other_loads: Mapping[str, int]) -> None:
        """Assign the outermost `resource`, after resources outside the model have added `other_loads` to the nodes."""
        nodes = self._cluster.nodes
        for node in nodes if other_loads else ():
            node.assigned_count += other_loads.get(node.id, 0)
        before = [node.assigned_count for node in nodes]
        self.assign(resource)
        added = zip(nodes, before, strict=True)
        self.turns[resource] = tuple(node.id for node, count in added for _ in range(count, node.assigned_count))

    def assign(self, resource: Resource, prefer: Node | None = None, *, stop_if_fail: bool = True) -> Node | None:
        """Assign a resource to a node, after the resources that it depends on."""
        return self._assign_by_kind[resource.kind](resource, prefer, stop_if_fail)

    def _assign_primitive(self, resource: Resource, prefer: Node | None, stop_if_fail: bool) -> Node | None:
        parent = resource.parent
        if parent is not None and not parent.assigning:
            self.assign(parent, prefer, stop_if_fail=stop_if_fail)
        if not resource.unassigned:
            return resource.assigned_to
        if resource.assigning:
            return None
        resource.assigning = True
        self._apply_colocations(resource)
        self._apply_roles(resource)
        self.scores |= {(resource, name): node_score.score for name, node_score in resource.node_scores.items()}
        self._assign_best_node(resource, prefer, stop_if_fail=stop_if_fail)
        resource.assigning = False
        if resource.is_connection:
            self._update_remote_node(resource)
        return resource.assigned_to

    def _apply_colocations(self, resource: Resource) -> None:
        """Apply the mandatory colocations, then those that are only preferred."""
        as_dependent, as_primary = this_with(resource), with_this(resource)
        for mandatory in (True, False):
            for colocation in as_dependent:
                if (abs(colocation.score) >= INFINITY) == mandatory:
                    self._apply_this_with(resource, colocation)
            for colocation in as_primary:
                if (abs(colocation.score) >= INFINITY) == mandatory:
                    add_dependent_scores(colocation, resource)

    def _apply_this_with(self, resource: Resource, colocation: Colocation) -> None:
        """Apply a colocation; undo it if it leaves no node and is only for promotion or has a finite negative score."""
        is_optional = colocation.dependent_role >= Role.PROMOTED or -INFINITY < colocation.score < 0
        saved_scores = copy_scores(resource.node_scores) if is_optional else None
        if colocation.primary.unassigned:
            self.assign(colocation.primary)
        apply(resource, colocation.primary, colocation, for_dependent=True)
        if saved_scores is not None and not any_node_allowed(resource.node_scores):
            resource.node_scores = saved_scores

    def _apply_roles(self, resource: Resource) -> None:
        cluster = self._cluster
        if resource.next_role == Role.STOPPED:
            cluster.add_score_on_all_nodes(resource, -INFINITY)
        elif resource.next_role > resource.role and not cluster.quorate and cluster.no_quorum_policy == "freeze":
            resource.next_role = resource.role
        if is_on(cluster.options, "fencing-enabled") and not cluster.has_fencing:
            resource.managed = False

    def _assign_best_node(self, resource: Resource, prefer: Node | None, *, stop_if_fail: bool) -> None:
        cluster = self._cluster
        if not resource.managed:
            resource.next_role = resource.role
            node = resource.current_node
            chosen = NodeScore(node, node.score) if node else None
            assign_to_node(resource, chosen, force=True, stop_if_fail=stop_if_fail)
        elif is_on(cluster.options, "stop-all-resources"):
            assign_to_node(resource, None, force=True, stop_if_fail=stop_if_fail)
        else:
            self.loads[resource] = {
                name: node_score.node.assigned_count for name, node_score in resource.node_scores.items()
            }
            most_free = ban_insufficient_capacity(cluster, resource)
            if resource.unassigned:
                node_score = self._best_node_score(resource, prefer or most_free)
                assign_to_node(resource, node_score, stop_if_fail=stop_if_fail)

    def _best_node_score(self, resource: Resource, prefer: Node | None) -> NodeScore | None:
        """Return the node with the best score; ties go to `prefer`, then to the current node."""
        current = resource.current_node
        node_scores = best_nodes_first(resource.node_scores, current, placement_strategy(self._cluster))
        if not node_scores:
            return None
        best = node_scores[0]
        preferred = resource.node_scores.get(prefer.id) if prefer is not None else None
        if preferred is not None and preferred.score >= best.score and preferred.is_allowed:
            return preferred
        if best.is_allowed and any(other.score == best.score and other.is_allowed for other in node_scores[1:2]):
            resource.is_placed_by_load = True
        parent = resource.parent
        is_unique_instance = parent is not None and parent.kind == ResourceKind.CLONE and parent.unique
        if is_unique_instance or best.score <= 0 or not best.node.is_available or current is None:
            return best
        if not current.is_available or current.score < 0:
            return best
        return next(
            (node_score for node_score in node_scores if node_score.score == best.score and node_score.node is current),
            best,
        )

    def _update_remote_node(self, connection: Resource) -> None:
        """Note whether a remote node can be used, now that it is known where its connection goes."""
        node = self._cluster.node(connection.id)
        if node is None:
            return
        if connection.assigned_to is not None and connection.next_role != Role.STOPPED:
            node.online = True
            node.unclean = node.unclean and node.seen
        else:
            node.shutdown = True

    def _assign_group(self, group: Resource, prefer: Node | None, stop_if_fail: bool) -> Node | None:
        if not group.unassigned:
            return group.assigned_to
        if group.assigning:
            return None
        if not group.children:
            group.unassigned = False
            return None
        group.assigning = True
        group.role = group.children[0].role
        nodes = [self.assign(member, prefer, stop_if_fail=stop_if_fail) for member in group.children]
        group.next_role = group.children[0].next_role
        group.assigning = group.unassigned = False
        if not group.colocated:
            return None
        return next((node for node in nodes if node is not None), None)

    def _assign_clone(self, clone: Resource, prefer: Node | None, stop_if_fail: bool) -> None:
        if not clone.unassigned or clone.assigning:
            return
        clone.assigning = True
        if clone.promotable:
            add_promotion_scores(clone)
        for colocation in this_with(clone):
            self.assign(colocation.primary, prefer, stop_if_fail=stop_if_fail)
        dependents = clone.with_this
        if not self._with_all_scores and fills_all_nodes(self._cluster, clone):
            clone.with_this = []  # most of the work in a large cluster
        for colocation in with_this(clone):
            add_dependent_scores(colocation, clone)
        sort_instances(clone.children)
        assign_instances(self._cluster, self.assign, clone, clone.children)
        clone.with_this = dependents
        if clone.promotable:
            set_roles(self._cluster, clone)
        clone.unassigned = clone.assigning = False

    def _assign_bundle(self, bundle: Resource, prefer: Node | None, stop_if_fail: bool) -> None:
        bundle.assigning = True
        containers = merge_sorted([replica.container for replica in bundle.replicas], compare_instances)
        assign_instances(self._cluster, self.assign, bundle, containers)
        for replica in bundle.replicas:
            self._assign_replica(replica, prefer, stop_if_fail=stop_if_fail)
        if bundle.child is not None:
            guest_node_ids = {replica.node.id for replica in bundle.replicas if replica.node is not None}
            for name, node_score in bundle.child.node_scores.items():
                node_score.score = 0 if name in guest_node_ids else -INFINITY
            self.assign(bundle.child, prefer, stop_if_fail=stop_if_fail)
        bundle.assigning = bundle.unassigned = False

    def _assign_replica(self, replica: Replica, prefer: Node | None, *, stop_if_fail: bool) -> None:
        """Assign what belongs to a container: its address, the connection to it, and what runs inside."""
        if replica.address is not None:
            self.assign(replica.address, prefer, stop_if_fail=stop_if_fail)
        host, connection, child = replica.container.assigned_to, replica.connection, replica.child
        if connection is not None:
            if host is not None and host.is_remote and host.connection is not None:
                add_colocation(implied_colocation("#replica-remote-with-host-remote", connection, host.connection))
            self.assign(connection, prefer, stop_if_fail=stop_if_fail)
        if child is None or child.parent is None:
            return
        for node_score in child.node_scores.values():
            if node_score.node is not replica.node:
                node_score.score = -INFINITY
            elif not reaches_threshold(self._cluster, child, node_score.node):
                node_score.score = INFINITY
        child.parent.assigning = True
        self.assign(child, replica.node, stop_if_fail=stop_if_fail)
        child.parent.assigning = False


def fills_all_nodes(cluster: ClusterModel, resource: Resource) -> bool:
    """Return whether a resource is a plain clone with an instance on every node, which its dependents cannot influence."""
    is_plain_clone = (
        resource.kind == ResourceKind.CLONE
        and resource.parent is None
        and not resource.promotable
        and not resource.unique
    )
    return is_plain_clone and resource.instance_max >= len(cluster.nodes) and placement_strategy(cluster) == "default"


def reaches_threshold(cluster: ClusterModel, resource: Resource, node: Node) -> bool:
    """Return whether a resource failed so often on a node that it is banned from it (migration-threshold)."""
    if resource.migration_threshold == 0 or resource.ignores_failure:
        return False
    return fail_count(cluster, resource, node, launched=True).failures >= resource.migration_threshold


def is_banned_by_fail_count(cluster: ClusterModel, resource: Resource, node: Node) -> bool:
    """Return whether a resource has reached its migration-threshold on a node, and the failures are not being cleared."""
    return node.id not in resource.cleared_on and reaches_threshold(cluster, resource, node)
