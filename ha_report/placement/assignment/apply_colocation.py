"""Applies a colocation to the dependent resource, once the cluster knows where the primary one goes.

Source: Pacemaker's lib/pacemaker/pcmk_sched_colocation.c, and the functions pcmk__*_apply_coloc_score.
"""

from enum import Enum

from ha_report.placement.assignment.choose_node import assign_to_node, best_nodes_first
from ha_report.placement.assignment.colocated_scores import colocation_attribute
from ha_report.placement.cib.values import INFINITY, is_true, score_sum, total_score
from ha_report.placement.model import Colocation, Node, Resource, ResourceKind, Role, any_node_allowed, copy_scores


class Effect(Enum):
    """What a colocation affects."""

    NOTHING = "nothing"
    LOCATION = "location"
    ROLE = "role"


def effect_of(dependent: Resource, primary: Resource, colocation: Colocation, *, preview: bool = False) -> Effect:
    """Return whether a colocation affects the dependent's location, its role (once it is assigned), or nothing."""
    if not preview and primary.unassigned:
        return Effect.NOTHING
    inner = dependent.contained_or_self
    is_promotable = inner.parent is not None and inner.parent.promotable
    if colocation.dependent_role >= Role.UNPROMOTED and is_promotable and not inner.unassigned:
        return Effect.ROLE
    if not preview and not dependent.unassigned:
        return Effect.NOTHING
    required_roles = (colocation.dependent_role, inner), (colocation.primary_role, primary.contained_or_self)
    matches = all(role in (Role.UNKNOWN, resource.next_role) for role, resource in required_roles)
    return Effect.LOCATION if matches else Effect.NOTHING


def apply(dependent: Resource, primary: Resource, colocation: Colocation, *, for_dependent: bool) -> int:
    """Apply a colocation; return by how much it changed the promotion priority of the dependent resource."""
    if for_dependent and dependent.kind == ResourceKind.GROUP:
        return _apply_to_group(dependent, primary, colocation)
    if primary.kind == ResourceKind.PRIMITIVE:
        return _apply_to_primitive(dependent, primary, colocation)
    if primary.unassigned:
        return 0
    return _APPLY_BY_PRIMARY_KIND[primary.kind](dependent, primary, colocation)


def _apply_to_primitive(dependent: Resource, primary: Resource, colocation: Colocation) -> int:
    effect = effect_of(dependent, primary, colocation)
    if effect == Effect.ROLE:
        return _apply_to_priority(dependent, primary, colocation)
    if effect == Effect.LOCATION:
        _apply_to_scores(dependent, primary, colocation)
    return 0


def _apply_to_scores(dependent: Resource, primary: Resource, colocation: Colocation) -> None:
    """Change the scores of the nodes with, and of those without, the primary resource."""
    target = primary.assigned_to
    if target is None and colocation.score < 0:
        return
    new_scores = copy_scores(dependent.node_scores)
    value = colocation_attribute(target, colocation, primary)
    for node_score in new_scores.values():
        if target is None:
            node_score.score = score_sum(-colocation.score, node_score.score)
        elif colocation_attribute(node_score.node, colocation, dependent) == value:
            if colocation.score < INFINITY:
                node_score.score = score_sum(colocation.score, node_score.score)
        elif colocation.score >= INFINITY:
            node_score.score = -INFINITY
    if abs(colocation.score) >= INFINITY or any_node_allowed(new_scores):
        dependent.node_scores = new_scores


def _apply_to_priority(dependent: Resource, primary: Resource, colocation: Colocation) -> int:
    """Apply a colocation to the dependent's promotion priority, and return the change."""
    node, target = dependent.assigned_to, primary.assigned_to
    if node is None:
        return 0
    role = colocation.primary_role
    if target is not None and role not in (Role.UNKNOWN, primary.contained_or_self.next_role):
        return 0
    sign = -1 if colocation.dependent_role == Role.UNPROMOTED else 1
    if colocation_attribute(node, colocation, dependent) != colocation_attribute(target, colocation, primary):
        if colocation.score < INFINITY or colocation.dependent_role != Role.PROMOTED:
            return 0
        sign = -1
    delta = sign * colocation.score
    dependent.priority = score_sum(delta, dependent.priority)
    return delta


def _apply_to_group(group: Resource, primary: Resource, colocation: Colocation) -> int:
    if group.colocated:
        delta = apply(group.children[0], primary, colocation, for_dependent=True)
    elif colocation.score >= INFINITY:
        return 0
    else:
        delta = total_score(apply(member, primary, colocation, for_dependent=False) for member in group.children)
    if delta:
        group.priority = score_sum(delta, group.priority)
    return delta


def _apply_with_group(dependent: Resource, group: Resource, colocation: Colocation) -> int:
    if not group.children:
        return 0
    if group.colocated:
        member = group.children[-1 if colocation.score >= INFINITY else 0]
        return apply(dependent, member, colocation, for_dependent=False)
    if colocation.score >= INFINITY:
        return 0
    return total_score(apply(dependent, member, colocation, for_dependent=False) for member in group.children)


def _apply_with_clone(dependent: Resource, clone: Resource, colocation: Colocation) -> int:
    if clone.promotable and colocation.primary_role != Role.UNKNOWN:
        if dependent.unassigned:
            _colocate_with_role(dependent, clone, colocation)
            return 0
        if colocation.dependent_role == Role.PROMOTED:
            return _apply_promotion_colocation(dependent, clone, colocation)
    if _interleaves(colocation):
        instance = compatible_instance(dependent, clone)
        if instance is not None:
            return apply(dependent, instance, colocation, for_dependent=True)
        if colocation.score >= INFINITY:
            assign_to_node(dependent, None, force=True)
        return 0
    if colocation.score >= INFINITY:
        hosts = [instance.only_node() for instance in clone.children if not instance.has_flag("blocked")]
        restrict_to_nodes(dependent, {node.id: 0 for node in hosts if node is not None})
        return 0
    return total_score(apply(dependent, instance, colocation, for_dependent=False) for instance in clone.children)


def restrict_to_nodes(dependent: Resource, scores: dict[str, int]) -> None:
    """Ban a resource from the nodes that are not in `scores`, and add the scores to the others."""
    for identifier, node_score in dependent.node_scores.items():
        node_score.score = score_sum(node_score.score, scores[identifier]) if identifier in scores else -INFINITY


def _interleaves(colocation: Colocation) -> bool:
    """Return whether an instance only needs the instance of the other clone on its node."""
    dependent, primary = colocation.dependent, colocation.primary
    is_clone = dependent.kind in (ResourceKind.CLONE, ResourceKind.BUNDLE)
    return is_clone and is_true(dependent.meta.get("interleave")) and dependent.node_max == primary.node_max


def _is_compatible_instance(instance: Resource, node: Node | None, role: Role, colocation: Colocation | None) -> bool:
    if role not in (Role.UNKNOWN, instance.highest_role()) or instance.has_flag("blocked"):
        return False
    instance_node = instance.only_node()
    if instance_node is None or colocation is None:
        return instance_node is not None and instance_node is node
    return colocation_attribute(instance_node, colocation, instance) == colocation_attribute(node, colocation, instance)


def _nodes_by_preference(dependent: Resource) -> list[Node]:
    dependent.is_placed_by_load = True
    return [node_score.node for node_score in best_nodes_first(dependent.node_scores, None)]


def compatible_instance(
    dependent: Resource, clone: Resource, role: Role = Role.UNKNOWN, colocation: Colocation | None = None
) -> Resource | None:
    """Return the instance of `clone` on the dependent's node, or on its best allowed node if it is unassigned."""
    node = dependent.only_node()
    if node is not None:
        nodes = [node]
    else:
        nodes = _nodes_by_preference(dependent)
    return next(
        (
            instance
            for node in nodes
            for instance in clone.children
            if _is_compatible_instance(instance, node, role, colocation)
        ),
        None,
    )


def _colocate_with_role(dependent: Resource, clone: Resource, colocation: Colocation) -> None:
    """Prefer, or require, the nodes where instances of `clone` have the colocation's primary role."""
    hosts: dict[str, int] = {}
    for instance in clone.children:
        node = instance.only_node()
        if node is None or instance.highest_role() != colocation.primary_role:
            continue
        _add_node_preference(dependent, clone, node, colocation)
        hosts.setdefault(node.id, next(part for part in instance.walk() if not part.children).assigned_score)
    both_promoted = colocation.dependent_role == colocation.primary_role == Role.PROMOTED
    if colocation.score >= INFINITY and not both_promoted:
        restrict_to_nodes(dependent, hosts)


def _add_node_preference(dependent: Resource, clone: Resource, node: Node, colocation: Colocation) -> None:
    if colocation.score >= INFINITY:
        return
    value = colocation_attribute(node, colocation, clone)
    for node_score in dependent.node_scores.values():
        if colocation_attribute(node_score.node, colocation, dependent) == value:
            node_score.score = score_sum(node_score.score, colocation.score)


def _apply_promotion_colocation(dependent: Resource, clone: Resource, colocation: Colocation) -> int:
    """Promote an instance where the other clone has one in the wanted role, and only there if this is mandatory."""
    if compatible_instance(dependent, clone, colocation.primary_role, colocation) is not None:
        dependent.priority = score_sum(dependent.priority, colocation.score)
        return colocation.score
    if colocation.score >= INFINITY:
        dependent.priority = -INFINITY
        return -INFINITY
    return 0


def _apply_with_bundle(dependent: Resource, bundle: Resource, colocation: Colocation) -> int:
    if colocation.dependent.kind in (ResourceKind.CLONE, ResourceKind.BUNDLE):
        container = _compatible_container(dependent, bundle)
        if container is not None:
            return apply(dependent, container, colocation, for_dependent=True)
        if colocation.score >= INFINITY:
            assign_to_node(dependent, None, force=True)
        return 0
    containers = [replica.container for replica in bundle.replicas]
    if colocation.score < INFINITY:
        return total_score(apply(dependent, container, colocation, for_dependent=False) for container in containers)
    hosts: dict[str, int] = {}
    for replica in bundle.replicas:
        node = replica.container.assigned_to
        is_promoted = replica.child is not None and replica.child.next_role >= Role.PROMOTED
        has_required_role = colocation.primary_role < Role.PROMOTED or is_promoted
        if node is not None and not replica.container.blocked and has_required_role:
            hosts[node.id] = 0
    restrict_to_nodes(dependent, hosts)
    return 0


def _compatible_container(dependent: Resource, bundle: Resource) -> Resource | None:
    node = dependent.only_node()
    if node and node.host:
        nodes = [node]
    else:
        nodes = _nodes_by_preference(dependent)
    containers = [replica.container for replica in bundle.replicas]
    return next(
        (
            container
            for node in nodes
            for container in containers
            if _is_compatible_instance(container, node.host, Role.UNKNOWN, None)
        ),
        None,
    )


_APPLY_BY_PRIMARY_KIND = {
    ResourceKind.GROUP: _apply_with_group,
    ResourceKind.CLONE: _apply_with_clone,
    ResourceKind.BUNDLE: _apply_with_bundle,
}
