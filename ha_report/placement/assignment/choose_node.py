"""Sorts the allowed nodes of a resource, and assigns it to one of them or unassigns it.

Source: Pacemaker's lib/pacemaker/pcmk_sched_nodes.c (compare_nodes) and pcmk_sched_resource.c (pcmk__assign_resource).
"""

from ha_report.placement.cib.values import INFINITY, three_way_compare
from ha_report.placement.merge_sort import merge_sorted
from ha_report.placement.model import Node, NodeScore, NodeScores, Resource, Role


def compare_capacities(first: Node, second: Node) -> int:
    """Return a negative number if the first node has more free capacity, a positive one if the second has."""
    names = first.capacity.keys() | second.capacity.keys()
    return sum(three_way_compare(second.capacity.get(name, 0), first.capacity.get(name, 0)) for name in names)


def take_capacity(node: Node, resource: Resource, *, sign: int = 1) -> None:
    """Take the capacity that a resource needs from a node; with `sign` -1, give it back."""
    for name, need in resource.utilization.items():
        node.capacity[name] = node.capacity.get(name, 0) - sign * need


def best_nodes_first(node_scores: NodeScores, active: Node | None, strategy: str = "default") -> list[NodeScore]:
    """Sort node scores with the best node first: by score, free capacity, number of resources, and name."""

    def key(node_score: NodeScore) -> tuple[int, int, bool, str]:
        score = node_score.score if node_score.node.is_available else -INFINITY
        if strategy == "minimal":
            return -score, 0, False, node_score.node.name
        return -score, node_score.node.assigned_count, node_score.node is not active, node_score.node.name

    if strategy != "balanced":
        return sorted(node_scores.values(), key=key)

    def compare(first: NodeScore, second: NodeScore) -> int:
        ours, theirs = key(first), key(second)
        return (
            three_way_compare(ours[0], theirs[0])
            or compare_capacities(first.node, second.node)
            or three_way_compare(ours, theirs)
        )

    return merge_sorted(list(node_scores.values()), compare)


def assign_to_node(
    resource: Resource, node_score: NodeScore | None, *, force: bool = False, stop_if_fail: bool = True
) -> None:
    """Assign a resource to a node, or to none; without `force`, only if it may run there."""
    if resource.children:
        for inner in resource.children:
            assign_to_node(inner, node_score, force=force, stop_if_fail=stop_if_fail)
        return
    is_allowed = (
        node_score is not None and node_score.score >= 0 and (node_score.node.is_available or node_score.node.is_guest)
    )
    unassign(resource)
    resource.unassigned = False
    if node_score is None or not (force or is_allowed):
        if stop_if_fail:
            resource.next_role = Role.STOPPED
        return
    resource.assigned_to, resource.assigned_score = node_score.node, node_score.score
    node_score.count += 1
    node_score.node.assigned_count += 1
    take_capacity(node_score.node, resource)


def unassign(resource: Resource) -> None:
    """Undo the assignment of a resource."""
    resource.unassigned = True
    for inner in resource.children:
        unassign(inner)
    node = resource.assigned_to
    if node is not None and not resource.children:
        resource.assigned_to = None
        node.assigned_count -= 1
        take_capacity(node, resource, sign=-1)
