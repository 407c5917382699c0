"""Spreads the instances of a clone, or the containers of a bundle, over the nodes.

Source: Pacemaker's lib/pacemaker/pcmk_sched_instances.c.
"""

from collections.abc import Callable
from functools import cache, cmp_to_key, partial
from typing import Protocol

from ha_report.placement.assignment.choose_node import release
from ha_report.placement.assignment.colocated_scores import Selection, add_scores, has_influence
from ha_report.placement.assignment.colocation_lists import this_with, with_this
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, NodeScore, Places, Resource, copied


class Assign(Protocol):
    """Decides where a resource goes, and returns the node."""

    def __call__(self, resource: Resource, prefer: Node | None = None, *, stop_if_fail: bool = True) -> Node | None:
        """Assign the resource."""


def _shared_places(instance: Resource) -> Places:
    """Return the places of the clone or bundle, which count its instances."""
    return instance.places if instance.parent is None else instance.parent.places


def _number(resource: Resource) -> int:
    separator = ":" if ":" in resource.id else "-"
    text = resource.id.rpartition(separator)[2]
    return int(text) if text.isdigit() else 0


def sort_instances(instances: list[Resource]) -> None:
    """Sort instances in the order in which they are assigned."""
    instances.sort(key=cmp_to_key(partial(compare_instances, colocated_score=cache(_colocated_score))))


def compare_instances(
    first: Resource, second: Resource, colocated_score: Callable[[Resource, Node], int] | None = None
) -> int:
    """Return a negative number for an instance that is assigned first: one that can stay where it runs."""
    counts = len(first.nodes(current=True)), len(second.nodes(current=True))
    if min(counts) > 0 and counts[0] != counts[1]:
        return counts[0] - counts[1]
    nodes = [_allowed_current_node(instance) for instance in (first, second)]
    by_place = nodes[0][1] - nodes[1][1] or second.priority - first.priority
    node, other = nodes[0][0], nodes[1][0]
    if by_place or node is None or other is None:
        return by_place or (node is None) - (other is None)
    if node.is_available != other.is_available:
        return other.is_available - node.is_available
    shared = _shared_places(first).get(node.id), _shared_places(second).get(other.id)
    if shared[0] is None or shared[1] is None:
        return (shared[0] is None) - (shared[1] is None)
    score = colocated_score or _colocated_score
    return (
        shared[0].count - shared[1].count
        or first.any("failed") - second.any("failed")
        or score(second, other) - score(first, node)
        or _number(first) - _number(second)
    )


def _allowed_current_node(instance: Resource) -> tuple[Node | None, bool]:
    """Return the node on which an instance runs, and whether it may not stay there."""
    node = instance.current_node
    if node is None:
        return None, False
    place = instance.places.get(node.id)
    return (None, True) if place is None or place.score < 0 else (node, False)


def _colocated_score(instance: Resource, node: Node) -> int:
    """Return how much the node of an instance suits what is colocated with it."""
    places = {node.id: NodeScore(node, node.score)}
    for colocation in this_with(instance):
        places = add_scores(colocation.primary, instance, places, colocation, colocation.score / INFINITY, Selection())
    for colocation in with_this(instance):
        if has_influence(colocation, instance):
            factor, selection = colocation.score / INFINITY, Selection(only_positive=True)
            places = add_scores(colocation.dependent, instance, places, colocation, factor, selection)
    return places[node.id].score


def assign_instances(moment: ClusterModel, assign: Assign, holder: Resource, instances: list[Resource]) -> None:
    """Assign instances up to the maximum, first those that can stay where they run."""
    available = 0
    for place in holder.places.values():
        place.count = 0
        available += place.node.is_available
    optimal = max(holder.instance_max // available if available else 0, 1)
    assigned = 0
    for instance in instances:
        if assigned < holder.instance_max and instance.unassigned:
            node = _preferred_node(instance, optimal)
            if node is not None:
                assigned += _stays(assign, holder, instance, node, holder.instance_max - assigned)
    for instance in instances:
        if not instance.unassigned:
            continue
        if assigned >= holder.instance_max:
            moment.set_place_of_all(instance, -INFINITY)
        elif _assign(assign, holder, instance, None) is not None:
            assigned += 1


def _preferred_node(instance: Resource, optimal: int) -> Node | None:
    """Return the node on which an instance runs, if it can stay and not too many are there."""
    node = instance.current_node
    if node is None or instance.failed or not node.is_available or node.score < 0:
        return None
    place = _shared_places(instance).get(node.id)
    return None if place is not None and place.count >= optimal else node


def _stays(assign: Assign, holder: Resource, instance: Resource, node: Node, available: int) -> bool:
    """Try to leave an instance on its node; what that moves elsewhere first is reserved for others."""
    place = instance.places.get(node.id)
    if place is None or not place.is_open:
        return False
    before = {part: part.places for part in instance.walk()}
    shared, chosen = holder.places, None
    for part, places in before.items():
        part.places = copied(places)
    holder.places = copied(shared)
    for _ in range(available):
        chosen = _assign(assign, holder, instance, node)
        if chosen is node:
            break
        for part, places in before.items():
            part.places = copied(places)
        if chosen is None:
            instance.unassigned = True
            break
        release(instance)
        chosen = None
    holder.places = shared
    if chosen is not None:
        _count(instance, chosen)
    return chosen is not None


def _count(instance: Resource, node: Node) -> None:
    place = _shared_places(instance).get(node.id)
    if place is not None:
        place.count += 1


def _assign(assign: Assign, holder: Resource, instance: Resource, prefer: Node | None) -> Node | None:
    if instance.assigning:
        return None
    for name, place in instance.places.items():
        shared = _shared_places(instance).get(name)
        is_full = shared is None or shared.score < 0 or shared.count >= holder.node_max
        if is_full or instance.removed or not place.node.is_available:
            place.score = -INFINITY
            for inner in instance.children:
                if name in inner.places:
                    inner.places[name].score = -INFINITY
    chosen = assign(instance, prefer, stop_if_fail=prefer is None)
    if chosen is not None:
        _count(instance, chosen)
    return chosen
