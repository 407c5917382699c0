"""Spreads the instances of a clone, or the containers of a bundle, over the nodes.

Source: Pacemaker's lib/pacemaker/pcmk_sched_instances.c.
"""

from collections.abc import Callable
from functools import cache, partial
from typing import Protocol

from ha_report.placement.assignment.choose_node import unassign
from ha_report.placement.assignment.colocated_scores import ScoreOptions, has_influence, with_colocated_scores
from ha_report.placement.assignment.colocation_lists import this_with, with_this
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.merge_sort import merge_sorted
from ha_report.placement.model import Node, NodeScore, NodeScores, Resource, copy_scores


class Assign(Protocol):
    """Decides where a resource goes, and returns the node."""

    def __call__(self, resource: Resource, prefer: Node | None = None, *, stop_if_fail: bool = True) -> Node | None:
        """Assign the resource."""


def _parent_node_scores(instance: Resource) -> NodeScores:
    """Return the node scores of an instance's clone or bundle, which also count the instances on each node."""
    if instance.parent is None:
        return instance.node_scores
    return instance.parent.node_scores


def _instance_number(resource: Resource) -> int:
    separator = ":" if ":" in resource.id else "-"
    text = resource.id.rpartition(separator)[2]
    return int(text) if text.isdigit() else 0


def sort_instances(instances: list[Resource]) -> None:
    """Sort instances in the order in which they are assigned."""
    instances[:] = merge_sorted(instances, partial(compare_instances, colocated_score=cache(_colocated_score)))


def compare_instances(
    first: Resource, second: Resource, colocated_score: Callable[[Resource, Node], int] | None = None
) -> int:
    """Return a negative number for an instance that is assigned first: one that can stay where it runs."""
    counts = len(first.nodes(current=True)), len(second.nodes(current=True))
    if min(counts) > 0 and counts[0] != counts[1]:
        return counts[0] - counts[1]
    nodes = [_allowed_current_node(instance) for instance in (first, second)]
    by_ban_or_priority = nodes[0][1] - nodes[1][1] or second.priority - first.priority
    node, other = nodes[0][0], nodes[1][0]
    if by_ban_or_priority or node is None or other is None:
        return by_ban_or_priority or (node is None) - (other is None)
    if node.is_available != other.is_available:
        return other.is_available - node.is_available
    parent_scores = _parent_node_scores(first).get(node.id), _parent_node_scores(second).get(other.id)
    if parent_scores[0] is None or parent_scores[1] is None:
        return (parent_scores[0] is None) - (parent_scores[1] is None)
    score = colocated_score or _colocated_score
    return (
        parent_scores[0].count - parent_scores[1].count
        or first.has_flag("failed") - second.has_flag("failed")
        or score(second, other) - score(first, node)
        or _instance_number(first) - _instance_number(second)
    )


def _allowed_current_node(instance: Resource) -> tuple[Node | None, bool]:
    """Return the node on which an instance runs, and whether it may not stay there."""
    node = instance.current_node
    if node is None:
        return None, False
    node_score = instance.node_scores.get(node.id)
    return (None, True) if node_score is None or node_score.score < 0 else (node, False)


def _colocated_score(instance: Resource, node: Node) -> int:
    """Return the score of an instance's node, including the preferences of colocated resources."""
    node_scores = {node.id: NodeScore(node, node.score)}
    for colocation in this_with(instance):
        node_scores = with_colocated_scores(
            colocation.primary, instance, node_scores, colocation, colocation.score / INFINITY, ScoreOptions()
        )
    for colocation in with_this(instance):
        if has_influence(colocation, instance):
            factor, selection = colocation.score / INFINITY, ScoreOptions(only_positive=True)
            node_scores = with_colocated_scores(
                colocation.dependent, instance, node_scores, colocation, factor, selection
            )
    return node_scores[node.id].score


def assign_instances(cluster: ClusterModel, assign: Assign, collective: Resource, instances: list[Resource]) -> None:
    """Assign instances up to the maximum, first those that can stay where they run."""
    available = 0
    for node_score in collective.node_scores.values():
        node_score.count = 0
        available += node_score.node.is_available
    optimal_per_node = max(collective.instance_max // available, 1) if available else 1
    assigned = 0
    for instance in instances:
        if assigned < collective.instance_max and instance.unassigned:
            node = _preferred_node(instance, optimal_per_node)
            if node is not None:
                assigned += _assign_to_current_node(
                    assign, collective, instance, node, collective.instance_max - assigned
                )
    for instance in instances:
        if not instance.unassigned:
            continue
        if assigned >= collective.instance_max:
            cluster.add_score_on_all_nodes(instance, -INFINITY)
        elif _assign_instance(assign, collective, instance, None) is not None:
            assigned += 1


def _preferred_node(instance: Resource, optimal_per_node: int) -> Node | None:
    """Return the node on which an instance runs, if it can stay and not too many are there."""
    node = instance.current_node
    if node is None or instance.failed or not node.is_available or node.score < 0:
        return None
    node_score = _parent_node_scores(instance).get(node.id)
    if node_score is not None and node_score.count >= optimal_per_node:
        return None
    return node


def _assign_to_current_node(
    assign: Assign, collective: Resource, instance: Resource, node: Node, available: int
) -> bool:
    """Try to keep an instance on `node`; if another node wins, reserve that for another instance and retry."""
    node_score = instance.node_scores.get(node.id)
    if node_score is None or not node_score.is_allowed:
        return False
    saved_scores = {part: part.node_scores for part in instance.walk()}
    parent_scores, chosen = collective.node_scores, None
    for part, node_scores in saved_scores.items():
        part.node_scores = copy_scores(node_scores)
    collective.node_scores = copy_scores(parent_scores)
    for _ in range(available):
        chosen = _assign_instance(assign, collective, instance, node)
        if chosen is node:
            break
        for part, node_scores in saved_scores.items():
            part.node_scores = copy_scores(node_scores)
        if chosen is None:
            instance.unassigned = True
            break
        unassign(instance)
        chosen = None
    collective.node_scores = parent_scores
    if chosen is not None:
        _increment_instance_count(instance, chosen)
    return chosen is not None


def _increment_instance_count(instance: Resource, node: Node) -> None:
    node_score = _parent_node_scores(instance).get(node.id)
    if node_score is not None:
        node_score.count += 1


def _assign_instance(assign: Assign, collective: Resource, instance: Resource, prefer: Node | None) -> Node | None:
    if instance.assigning:
        return None
    for name, node_score in instance.node_scores.items():
        parent_score = _parent_node_scores(instance).get(name)
        is_full = parent_score is None or parent_score.score < 0 or parent_score.count >= collective.node_max
        if is_full or instance.removed or not node_score.node.is_available:
            node_score.score = -INFINITY
            for inner in instance.children:
                if name in inner.node_scores:
                    inner.node_scores[name].score = -INFINITY
    chosen = assign(instance, prefer, stop_if_fail=prefer is None)
    if chosen is not None:
        _increment_instance_count(instance, chosen)
    return chosen
