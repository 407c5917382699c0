"""Decides which instances of a promotable clone are promoted.

Source: Pacemaker's lib/pacemaker/pcmk_sched_promotable.c.
"""

from ha_report.cluster.model.core import base_name
from ha_report.placement.assignment.apply_colocation import apply
from ha_report.placement.assignment.colocated_scores import ScoreOptions, has_influence, with_colocated_scores
from ha_report.placement.assignment.colocation_lists import this_with, with_this
from ha_report.placement.assignment.instances import compare_instances
from ha_report.placement.cib.constraints import has_ticket
from ha_report.placement.cib.values import INFINITY, score_of, score_sum
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.merge_sort import merge_sorted
from ha_report.placement.model import Node, NodeScore, Resource, Role


def add_promotion_scores(clone: Resource) -> None:
    """Prefer nodes on which an instance can be promoted."""
    for instance in clone.children:
        for node_score in instance.node_scores.values():
            if not node_score.node.is_available:
                continue
            score = promotion_score(instance, node_score.node) or 0
            if score > 0:
                node_score.score = score_sum(node_score.score, score)
            instance.priority = max(instance.priority, score)


def promotion_score(resource: Resource, node: Node) -> int | None:
    """Return the score that the agent gave a resource for its promotion on a node; None where there is none."""
    if resource.children:
        scores = [promotion_score(inner, node) for inner in resource.children]
        known = [score for score in scores if score is not None]
        return sum(known) if known else None
    if not _score_applies(resource, node):
        return None
    value = _promotion_attribute(resource, node, resource.history_id or resource.id)
    if value is None and not resource.unique:
        value = _promotion_attribute(resource, node, base_name(resource.id))
    return score_of(value) if value is not None else None


def _promotion_attribute(resource: Resource, node: Node, name: str) -> str | None:
    launcher = node.launcher
    if launcher is not None and resource.meta.get("container-attribute-target", "").lower() == "host":
        host = next(iter(launcher.active_on), None) if resource.unassigned else launcher.assigned_to
        return host.attributes.get(f"master-{name}") if host is not None else None
    return node.attributes.get(f"master-{name}")


def _score_applies(resource: Resource, node: Node) -> bool:
    """Return whether a node's score is for this instance, and not for another one that runs there."""
    node_score = resource.node_scores.get(node.id)
    if node_score is None or node_score.score < 0:
        return False
    if not resource.unique:
        name = base_name(resource.id)
        instances = [inner for inner in resource.top.walk() if not inner.children and base_name(inner.id) == name]
        active = next((instance for instance in instances if node in instance.active_on), None)
        if active is resource or (active is None and any(node.id in instance.probed_on for instance in instances)):
            return True
    is_unprobed = not resource.active_on and not resource.probed_on
    return is_unprobed or node.id in resource.probed_on or node in resource.active_on


def set_roles(cluster: ClusterModel, clone: Resource) -> None:
    """Promote the instances with the highest priority, up to the maximum."""
    for node_score in clone.node_scores.values():
        node_score.count = 0
    for instance in clone.children:
        _set_initial_priority(clone, instance)
    _sort_for_promotion(cluster, clone)
    promoted_count = 0
    for instance in clone.children:
        promoted_count += _set_role(cluster, clone, instance, promoted_count)


def _set_initial_priority(clone: Resource, instance: Resource) -> None:
    if instance.highest_role(current=True) == Role.STARTED:
        for part in instance.walk():
            if part.role == Role.STARTED:
                part.role = Role.UNPROMOTED
    node = instance.only_node()
    if node is None:
        return
    next_role = instance.highest_role()
    if next_role in (Role.STARTED, Role.UNKNOWN):
        score = promotion_score(instance, node)
        instance.priority = -1 if score is None else score
    elif next_role in (Role.UNPROMOTED, Role.STOPPED):
        instance.priority = -INFINITY
    for location in (*instance.locations, *clone.locations):
        if location.role == Role.PROMOTED and node.id in location.scores:
            instance.priority = score_sum(instance.priority, location.scores[node.id])
    for colocation in this_with(instance):
        apply(instance, colocation.primary, colocation, for_dependent=True)
    instance.promotion_priority = INFINITY if next_role == Role.PROMOTED else instance.priority


def _sort_for_promotion(cluster: ClusterModel, clone: Resource) -> None:
    """Sort the instances by promotion priority, including the preferences of resources colocated with the promoted role."""
    clone.promotion_sorted = clone.merging_scores = True
    for instance in clone.children:
        node = instance.only_node()
        if instance.promotion_priority >= 0 and node is not None and node.id in clone.node_scores:
            node_score = clone.node_scores[node.id]
            node_score.score = score_sum(instance.promotion_priority, node_score.score)
    selection = ScoreOptions(only_active=True, only_positive=True)
    for colocation in with_this(clone):
        if colocation.primary_role == Role.PROMOTED and has_influence(colocation):
            factor = colocation.score / INFINITY
            clone.node_scores = with_colocated_scores(
                colocation.dependent, clone, clone.node_scores, colocation, factor, selection
            )
    for ticket in clone.tickets:
        if ticket.role == Role.PROMOTED and not has_ticket(cluster, ticket.ticket):
            cluster.add_score_on_all_nodes(clone, -INFINITY)
    for instance in clone.children:
        _set_final_priority(clone, instance)
    clone.children[:] = merge_sorted(clone.children, _compare_for_promotion)
    clone.merging_scores = False


def _set_final_priority(clone: Resource, instance: Resource) -> None:
    node = instance.only_node()
    if not instance.managed and instance.next_role == Role.PROMOTED:
        instance.promotion_priority = INFINITY
    elif node is None:
        instance.promotion_priority = -INFINITY
    elif instance.promotion_priority >= 0 and node.id in clone.node_scores:
        instance.promotion_priority = clone.node_scores[node.id].score


def _compare_for_promotion(first: Resource, second: Resource) -> int:
    return (
        second.promotion_priority - first.promotion_priority
        or second.highest_role(current=True) - first.highest_role(current=True)
        or compare_instances(first, second)
    )


def _set_role(cluster: ClusterModel, clone: Resource, instance: Resource, promoted_count: int) -> bool:
    """Set the role that an instance will have; return whether it is promoted."""
    node_score = None
    if instance.promotion_priority >= 0 and (promoted_count < clone.promoted_max or not clone.managed):
        node_score = _promotion_node(clone, instance)
    is_frozen = instance.role < Role.PROMOTED and not cluster.quorate and cluster.no_quorum_policy == "freeze"
    if node_score is None or is_frozen:
        for part in instance.walk():
            part.next_role = Role.UNPROMOTED if part.nodes() else Role.STOPPED
        return False
    node_score.count += 1
    for part in instance.walk():
        if part.next_role == Role.UNKNOWN:
            part.next_role = Role.PROMOTED
    return True


def _promotion_node(clone: Resource, instance: Resource) -> NodeScore | None:
    if any(_promotion_node(clone, inner) is None for inner in instance.children):
        return None
    node = instance.only_node()
    if node is None:
        return None
    if not instance.managed:
        if instance.highest_role(current=True) != Role.PROMOTED:
            return None
    elif instance.priority < 0 or not node.is_available or (node.launcher and not node.launcher.assigned_to):
        return None
    node_score = clone.node_scores.get(node.id)
    is_full = node_score is not None and node_score.count >= clone.promoted_node_max and instance.managed
    return None if is_full else node_score
