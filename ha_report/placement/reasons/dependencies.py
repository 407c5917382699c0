"""Why a resource may not run on a node because of other resources: colocation, groups, limits of clones."""

from collections.abc import Callable, Iterator

from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.placement.assignment.blocked import StartBlocker
from ha_report.placement.assignment.colocated_scores import has_influence
from ha_report.placement.assignment.colocation_lists import this_with, with_this
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.model import Colocation, Node, Order, Resource, ResourceKind, Role, with_ancestors
from ha_report.placement.reasons.reason import Reason, SchedulerResult, configured_id

Explain = Callable[[Resource, Node], tuple[Reason, ...]]  # why another resource is not on a node


def dependency_reasons(
    placement: SchedulerResult, resource: Resource, node: Node, group_members: list[Resource], explain: Explain
) -> Iterator[Reason]:
    """Yield which other resources keep a resource from a node, besides those of its own group."""
    for colocation in this_with(resource):
        if colocation.primary in group_members:
            continue
        if colocation.score >= INFINITY and colocation.dependent_role in (Role.UNKNOWN, resource.next_role):
            yield from _colocation_reasons(colocation, resource, node, explain)
        elif colocation.score <= -INFINITY:
            yield from _anti_colocation_reasons(colocation, colocation.primary, resource, node)
    limits = [*instance_limit_reasons(resource, node)]
    yield from (limit for limit in limits if limit.kind == "clone-max")  # dependents only choose among the nodes
    for colocation in with_this(resource):
        if colocation.dependent in group_members:
            continue
        if colocation.score >= INFINITY and has_influence(colocation):
            yield from _banned_dependent_reasons(placement, colocation, resource, node, explain)
        elif colocation.score <= -INFINITY and node in colocation.dependent.nodes():
            yield from _anti_colocation_reasons(colocation, colocation.dependent, resource, node)
    yield from (limit for limit in limits if limit.kind != "clone-max")


def _primary_nodes(colocation: Colocation) -> list[Node]:
    """Return the nodes where the primary resource will be, in the role that is asked for."""
    primary = colocation.primary
    inner = (
        primary.child if primary.kind == ResourceKind.BUNDLE and colocation.primary_role and primary.child else primary
    )
    primitives = [part for part in inner.walk() if not part.children]
    if colocation.primary_role == Role.PROMOTED:
        primitives = [primitive for primitive in primitives if primitive.next_role == Role.PROMOTED]
    nodes = [primitive.assigned_to for primitive in primitives if primitive.assigned_to is not None]
    hosts = [node.host for node in nodes]
    return list(dict.fromkeys(host for host in hosts if host is not None))


def _colocation_reasons(colocation: Colocation, resource: Resource, node: Node, explain: Explain) -> Iterator[Reason]:
    primary_nodes = _primary_nodes(colocation)
    if node in primary_nodes or not colocation.primary.node_scores:
        return
    if colocation.attribute != "#uname" and any(
        candidate.attributes.get(colocation.attribute) == node.attributes.get(colocation.attribute)
        for candidate in primary_nodes
    ):
        return
    dependent = colocation.dependent if colocation.explicit else resource
    name, other = configured_id(dependent), configured_id(colocation.primary)
    because = explain(colocation.primary, node)
    words = {"resource": name, "other": other, "nodes": listed(candidate.name for candidate in primary_nodes)}
    if colocation.primary_role == Role.PROMOTED and primary_nodes:
        text = Phrase("{resource} needs {other} promoted on its node, but that is promoted on {nodes}", **words)
    elif colocation.primary_role == Role.PROMOTED:
        text = Phrase("{resource} needs {other} promoted on its node, but that is not promoted anywhere", **words)
    elif not primary_nodes:
        text = Phrase("{resource} has to run with {other}, which is not running", **words)
    elif all(candidate in colocation.primary.nodes(current=True) for candidate in primary_nodes):
        text = Phrase("{resource} has to run with {other}, which is running on {nodes}", **words)
    else:
        text = Phrase("{resource} has to run with {other}, which is assigned to {nodes}", **words)
    element = colocation.id if colocation.explicit else None
    yield Reason("colocation", text, colocation.line, element, resource=other, node=node.name, because=because)


def _anti_colocation_reasons(
    colocation: Colocation, other: Resource, resource: Resource, node: Node
) -> Iterator[Reason]:
    nodes = _primary_nodes(colocation) if other is colocation.primary else other.nodes()
    if node in nodes:
        words = {"resource": configured_id(resource), "other": configured_id(other), "node": node.name}
        if other is colocation.primary and colocation.primary_role == Role.PROMOTED:
            text = Phrase("{resource} must not run on {node}, where {other} is promoted", **words)
        elif node in other.nodes(current=True):
            text = Phrase("{resource} must not run on the same node as {other}, which runs on {node}", **words)
        else:
            text = Phrase("{resource} must not run on the same node as {other}, which is assigned to {node}", **words)
        yield Reason(
            "anti-colocation",
            text,
            colocation.line,
            element=colocation.id,
            resource=configured_id(other),
            node=node.name,
        )


def _banned_dependent_reasons(
    placement: SchedulerResult, colocation: Colocation, resource: Resource, node: Node, explain: Explain
) -> Iterator[Reason]:
    """Yield what has to run with the resource, and may not run on the node."""
    dependent = colocation.dependent
    first = next((part for part in dependent.walk() if not part.children), None)
    candidate = dependent.node_scores.get(node.id)
    if first is None or dependent is resource or (candidate is not None and placement.score(first, node) > -INFINITY):
        return
    because, names = explain(dependent, node), [configured_id(ancestor) for ancestor in with_ancestors(resource)]
    if because and not all(cause.kind == "colocation" and cause.resource in names for cause in because):
        words = {"other": configured_id(dependent), "resource": configured_id(resource), "node": node.name}
        text = Phrase("{other} has to run with {resource}, and may not run on {node}", **words)
        element = colocation.id if colocation.explicit else None
        yield Reason(
            "needed-by",
            text,
            colocation.line,
            element,
            resource=configured_id(dependent),
            node=node.name,
            because=because,
        )


def instance_limit_reasons(resource: Resource, node: Node) -> Iterator[Reason]:
    """Yield a reason if a clone or bundle has reached its instance limit, on the node or in total."""
    clone = next(
        (
            ancestor
            for ancestor in (resource.top, resource.outermost)
            if ancestor.kind in (ResourceKind.CLONE, ResourceKind.BUNDLE)
        ),
        None,
    )
    if clone is None or resource.assigned_to is node or clone is resource:
        return
    instance_nodes = [
        instance.assigned_to
        for instance in _instances(clone, resource)
        if instance.assigned_to and not instance.removed
    ]
    count_on_node = instance_nodes.count(node)
    if count_on_node >= clone.node_max:
        text = Phrase.counted(
            "{node} already has {count} instance of {clone}, and is not allowed more",
            "{node} already has {count} instances of {clone}, and is not allowed more",
            count_on_node,
            node=node.name,
            clone=clone.id,
        )
        yield Reason(
            "clone-node-max", text, clone.element.line, resource=clone.id, node=node.name, name="clone-node-max"
        )
    elif len(instance_nodes) >= clone.instance_max and instance_nodes:
        setting = "replicas" if clone.kind == ResourceKind.BUNDLE else "clone-max"
        text = Phrase.counted(
            "{clone} is limited to {count} instance ({setting}={count}), assigned to {nodes}",
            "{clone} is limited to {count} instances ({setting}={count}), assigned to {nodes}",
            clone.instance_max,
            setting=setting,
            clone=clone.id,
            nodes=listed(host.name for host in instance_nodes),
        )
        yield Reason("clone-max", text, clone.element.line, resource=clone.id, name=setting)


def _instances(clone: Resource, resource: Resource) -> list[Resource]:
    """Return all instances of `resource` in a clone, or all containers of a bundle."""
    if clone.kind == ResourceKind.BUNDLE:
        if not resource.is_container:
            return []
        return [replica.container for replica in clone.replicas]
    name = resource.element.attrib.get("id")
    return [part for part in clone.walk() if part.element.attrib.get("id") == name]


def waiting_reason(
    block: StartBlocker, resource: Resource, explain_all: Callable[[Resource], tuple[Reason, ...]]
) -> Reason:
    """Return why a resource that is assigned to a node cannot start yet."""
    if block.loop is not None:
        text = Phrase(
            "{resources} wait for each other, because their order constraints form a loop ({constraints})",
            resources=listed(map(configured_id, block.loop.resources)),
            constraints=listed(order.id for order in block.loop.orders),
        )
        return Reason("order-loop", text, block.loop.orders[0].line, block.loop.orders[0].id)
    if block.why == "no-quorum":
        text = Phrase("The cluster has no quorum, and starts nothing without it")
        return Reason("no-quorum", text, block.line, name="no-quorum-policy")
    return _waiting_for_other_reason(block, resource, explain_all)


def _waiting_for_other_reason(
    block: StartBlocker, resource: Resource, explain_all: Callable[[Resource], tuple[Reason, ...]]
) -> Reason:
    """Return for which other resource, or for which node, a resource waits."""
    name = configured_id(resource)
    other = configured_id(block.other) if block.other is not None else ""
    because = explain_all(block.other) if block.other is not None else ()
    element = block.constraint.id if isinstance(block.constraint, (Order, Colocation)) else None
    if block.why == "order" and isinstance(block.constraint, Order) and block.constraint.first_action == "promote":
        text = Phrase("{resource} starts only after {other} is promoted", resource=name, other=other)
    elif block.why == "order" and isinstance(block.constraint, Order) and block.constraint.required_count > 1:
        text = Phrase("{resource} starts only after {count} instances of {other} are running (clone-min)", resource=name, count=block.constraint.required_count, other=other)  # fmt: skip
    elif block.why == "order" and block.node is not None:
        text = Phrase("{resource} starts only after {other}, which is not running on {node}", resource=name, other=other, node=block.node.name)  # fmt: skip
        because = tuple(cause for cause in because if cause.node == block.node.name) or because
    elif block.why == "order":
        text = Phrase("{resource} starts only after {other}, which is not running", resource=name, other=other)
    elif block.why == "group":
        text = Phrase("{resource} starts only after {other}, which precedes it in the group and is not running", resource=name, other=other)  # fmt: skip
    elif block.why == "stop":
        text = Phrase("{resource} starts only after {other} has stopped, but the cluster is not managing that", resource=name, other=other)  # fmt: skip
    elif block.why == "fencing" and block.node is not None:
        text = Phrase("{resource} may still be running on {node}, which is lost and cannot be fenced", resource=name, node=block.node.name)  # fmt: skip
        return Reason("waits-for-fencing", text, block.line, resource=name, node=block.node.name)
    elif block.why == "joining" and block.node is not None:
        text = Phrase("{resource} may be running on {node}, which is joining: the cluster has to probe it there first", resource=name, node=block.node.name)  # fmt: skip
        return Reason("waits-for-node", text, block.line, resource=name, node=block.node.name)
    else:
        text = Phrase("{resource} has to run with {other}, which cannot start", resource=name, other=other)
    return Reason(f"waits-{block.why}", text, block.line, element, other or None, because=because)
