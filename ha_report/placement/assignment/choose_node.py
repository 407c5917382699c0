"""Orders the nodes that a resource may run on, and settles on one of them.

Source: Pacemaker's lib/pacemaker/pcmk_sched_nodes.c (compare_nodes) and pcmk_sched_resource.c (pcmk__assign_resource).
"""

from functools import cmp_to_key

from ha_report.placement.cib.values import INFINITY, compared
from ha_report.placement.model import Node, NodeScore, Places, Resource, Role


def compare_capacities(first: Node, second: Node) -> int:
    """Return a negative number if the first node has more free capacity, a positive one if the second has."""
    names = first.capacity.keys() | second.capacity.keys()
    return sum(compared(second.capacity.get(name, 0), first.capacity.get(name, 0)) for name in names)


def take_capacity(node: Node, resource: Resource, *, sign: int = 1) -> None:
    """Take the capacity that a resource needs from a node; with `sign` -1, give it back."""
    for name, need in resource.utilization.items():
        node.capacity[name] = node.capacity.get(name, 0) - sign * need


def sorted_places(places: Places, active: Node | None, strategy: str = "default") -> list[NodeScore]:
    """Return the places, the best one first: by score, free capacity, number of resources, and name."""

    def key(place: NodeScore) -> tuple[int, int, bool, str]:
        score = place.score if place.node.is_available else -INFINITY
        if strategy == "minimal":
            return -score, 0, False, place.node.name
        return -score, place.node.assigned, place.node is not active, place.node.name

    if strategy != "balanced":
        return sorted(places.values(), key=key)

    def compare(first: NodeScore, second: NodeScore) -> int:
        ours, theirs = key(first), key(second)
        return compared(ours[0], theirs[0]) or compare_capacities(first.node, second.node) or compared(ours, theirs)

    return sorted(places.values(), key=cmp_to_key(compare))


def settle(resource: Resource, place: NodeScore | None, *, force: bool = False, stop_if_fail: bool = True) -> None:
    """Assign a resource to a node, or to none; without `force`, only if it may run there."""
    if resource.children:
        for inner in resource.children:
            settle(inner, place, force=force, stop_if_fail=stop_if_fail)
        return
    is_allowed = place is not None and place.score >= 0 and (place.node.is_available or place.node.is_guest)
    release(resource)
    resource.unassigned = False
    if place is None or not (force or is_allowed):
        resource.next_role = Role.STOPPED if stop_if_fail else resource.next_role
        return
    resource.assigned_to, resource.assigned_score = place.node, place.score
    place.count += 1
    place.node.assigned += 1
    take_capacity(place.node, resource)


def release(resource: Resource) -> None:
    """Take back the decision on where a resource goes."""
    resource.unassigned = True
    for inner in resource.children:
        release(inner)
    node = resource.assigned_to
    if node is not None and not resource.children:
        resource.assigned_to = None
        node.assigned -= 1
        take_capacity(node, resource, sign=-1)
