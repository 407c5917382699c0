"""Applies a colocation to the dependent resource, once the cluster knows where the primary one goes.

Source: Pacemaker's lib/pacemaker/pcmk_sched_colocation.c, and the functions pcmk__*_apply_coloc_score.
"""

from enum import Enum

from ha_report.placement.assignment.choose_node import settle, sorted_places
from ha_report.placement.assignment.colocated_scores import value_of
from ha_report.placement.cib.values import INFINITY, added, is_true, total
from ha_report.placement.model import Colocation, Node, Resource, ResourceKind, Role, any_open, copied


class Effect(Enum):
    """What a colocation affects."""

    NOTHING = "nothing"
    LOCATION = "location"
    ROLE = "role"


def effect_of(dependent: Resource, primary: Resource, colocation: Colocation, *, preview: bool = False) -> Effect:
    """Return what a colocation affects: for an instance that has its node, whether it is promoted there."""
    if not preview and primary.unassigned:
        return Effect.NOTHING
    inner = dependent.inside
    is_promotable = inner.parent is not None and inner.parent.promotable
    if colocation.dependent_role >= Role.UNPROMOTED and is_promotable and not inner.unassigned:
        return Effect.ROLE
    if not preview and not dependent.unassigned:
        return Effect.NOTHING
    wanted = (colocation.dependent_role, inner), (colocation.primary_role, primary.inside)
    matches = all(role in (Role.UNKNOWN, resource.next_role) for role, resource in wanted)
    return Effect.LOCATION if matches else Effect.NOTHING


def apply(dependent: Resource, primary: Resource, colocation: Colocation, *, for_dependent: bool) -> int:
    """Apply a colocation; return by how much it changed the promotion priority of the dependent resource."""
    if for_dependent and dependent.kind == ResourceKind.GROUP:
        return _apply_to_group(dependent, primary, colocation)
    if primary.kind == ResourceKind.PRIMITIVE:
        return _apply_to_primitive(dependent, primary, colocation)
    if primary.unassigned:
        return 0
    return _APPLY[primary.kind](dependent, primary, colocation)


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
    work = copied(dependent.places)
    value = value_of(target, colocation, primary)
    for place in work.values():
        if target is None:
            place.score = added(-colocation.score, place.score)
        elif value_of(place.node, colocation, dependent) == value:
            if colocation.score < INFINITY:
                place.score = added(colocation.score, place.score)
        elif colocation.score >= INFINITY:
            place.score = -INFINITY
    if abs(colocation.score) >= INFINITY or any_open(work):
        dependent.places = work


def _apply_to_priority(dependent: Resource, primary: Resource, colocation: Colocation) -> int:
    """Change how much speaks for promoting the dependent resource."""
    node, target = dependent.assigned_to, primary.assigned_to
    if node is None:
        return 0
    role = colocation.primary_role
    if target is not None and role not in (Role.UNKNOWN, primary.inside.next_role):
        return 0
    sign = -1 if colocation.dependent_role == Role.UNPROMOTED else 1
    if value_of(node, colocation, dependent) != value_of(target, colocation, primary):
        if colocation.score < INFINITY or colocation.dependent_role != Role.PROMOTED:
            return 0
        sign = -1
    delta = sign * colocation.score
    dependent.priority = added(delta, dependent.priority)
    return delta


def _apply_to_group(group: Resource, primary: Resource, colocation: Colocation) -> int:
    if group.colocated:
        delta = apply(group.children[0], primary, colocation, for_dependent=True)
    elif colocation.score >= INFINITY:
        return 0
    else:
        delta = total(apply(member, primary, colocation, for_dependent=False) for member in group.children)
    group.priority = added(delta, group.priority) if delta else group.priority
    return delta


def _apply_with_group(dependent: Resource, group: Resource, colocation: Colocation) -> int:
    if not group.children:
        return 0
    if group.colocated:
        member = group.children[-1 if colocation.score >= INFINITY else 0]
        return apply(dependent, member, colocation, for_dependent=False)
    if colocation.score >= INFINITY:
        return 0
    return total(apply(dependent, member, colocation, for_dependent=False) for member in group.children)


def _apply_with_clone(dependent: Resource, clone: Resource, colocation: Colocation) -> int:
    if clone.promotable and colocation.primary_role != Role.UNKNOWN:
        if dependent.unassigned:
            _go_where_in_role(dependent, clone, colocation)
            return 0
        if colocation.dependent_role == Role.PROMOTED:
            return _promote_with(dependent, clone, colocation)
    if _interleaves(colocation):
        instance = compatible_instance(dependent, clone)
        if instance is not None:
            return apply(dependent, instance, colocation, for_dependent=True)
        if colocation.score >= INFINITY:
            settle(dependent, None, force=True)
        return 0
    if colocation.score >= INFINITY:
        hosts = [instance.only_node() for instance in clone.children if not instance.any("blocked")]
        keep_only(dependent, {node.id: 0 for node in hosts if node is not None})
        return 0
    return total(apply(dependent, instance, colocation, for_dependent=False) for instance in clone.children)


def keep_only(dependent: Resource, scores: dict[str, int]) -> None:
    """Ban a resource from all nodes but some, and add scores to these."""
    for identifier, place in dependent.places.items():
        place.score = added(place.score, scores[identifier]) if identifier in scores else -INFINITY


def _interleaves(colocation: Colocation) -> bool:
    """Return whether an instance only needs the instance of the other clone on its node."""
    dependent, primary = colocation.dependent, colocation.primary
    is_clone = dependent.kind in (ResourceKind.CLONE, ResourceKind.BUNDLE)
    return is_clone and is_true(dependent.meta.get("interleave")) and dependent.node_max == primary.node_max


def _matches(instance: Resource, node: Node | None, role: Role, colocation: Colocation | None) -> bool:
    if role not in (Role.UNKNOWN, instance.role_of_all()) or instance.any("blocked"):
        return False
    where = instance.only_node()
    if where is None or colocation is None:
        return where is not None and where is node
    return value_of(where, colocation, instance) == value_of(node, colocation, instance)


def compatible_instance(
    dependent: Resource, clone: Resource, role: Role = Role.UNKNOWN, colocation: Colocation | None = None
) -> Resource | None:
    """Return the instance of a clone on the node of a resource, or on the best node that this may still get."""
    node = dependent.only_node()
    nodes = [node] if node is not None else [place.node for place in sorted_places(dependent.places, None)]
    return next((each for node in nodes for each in clone.children if _matches(each, node, role, colocation)), None)


def _go_where_in_role(dependent: Resource, clone: Resource, colocation: Colocation) -> None:
    """Let a resource run where instances have the role that it needs."""
    hosts: dict[str, int] = {}
    for instance in clone.children:
        node = instance.only_node()
        if node is None or instance.role_of_all() != colocation.primary_role:
            continue
        _prefer(dependent, clone, node, colocation)
        hosts.setdefault(node.id, next(part for part in instance.walk() if not part.children).assigned_score)
    both_promoted = colocation.dependent_role == colocation.primary_role == Role.PROMOTED
    if colocation.score >= INFINITY and not both_promoted:
        keep_only(dependent, hosts)


def _prefer(dependent: Resource, clone: Resource, node: Node, colocation: Colocation) -> None:
    if colocation.score >= INFINITY:
        return
    value = value_of(node, colocation, clone)
    for place in dependent.places.values():
        if value_of(place.node, colocation, dependent) == value:
            place.score = added(place.score, colocation.score)


def _promote_with(dependent: Resource, clone: Resource, colocation: Colocation) -> int:
    """Promote an instance where the other clone has one in the wanted role, and only there if this is mandatory."""
    if compatible_instance(dependent, clone, colocation.primary_role, colocation) is not None:
        dependent.priority = added(dependent.priority, colocation.score)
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
            settle(dependent, None, force=True)
        return 0
    containers = [replica.container for replica in bundle.replicas]
    if colocation.score < INFINITY:
        return total(apply(dependent, container, colocation, for_dependent=False) for container in containers)
    hosts: dict[str, int] = {}
    for replica in bundle.replicas:
        node = replica.container.assigned_to
        is_promoted = replica.child is not None and replica.child.next_role >= Role.PROMOTED
        is_wanted = colocation.primary_role < Role.PROMOTED or is_promoted
        if node is not None and not replica.container.blocked and is_wanted:
            hosts[node.id] = 0
    keep_only(dependent, hosts)
    return 0


def _compatible_container(dependent: Resource, bundle: Resource) -> Resource | None:
    node = dependent.only_node()
    nodes = [node] if node and node.host else [place.node for place in sorted_places(dependent.places, None)]
    containers = [replica.container for replica in bundle.replicas]
    return next((box for node in nodes for box in containers if _matches(box, node.host, Role.UNKNOWN, None)), None)


_APPLY = {
    ResourceKind.GROUP: _apply_with_group,
    ResourceKind.CLONE: _apply_with_clone,
    ResourceKind.BUNDLE: _apply_with_bundle,
}
