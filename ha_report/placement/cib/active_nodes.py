"""Records where a resource is active, and handles unmanaged and multiply active resources.

Source: Pacemaker's lib/pengine/native.c (native_add_running).
"""

from ha_report.placement.cib.values import INFINITY
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Ban, Node, NodeScore, Resource, ResourceKind, with_ancestors


def add_active(cluster: ClusterModel, resource: Resource, node: Node) -> None:
    """Record that a resource is active on a node; an unmanaged one is pinned there."""
    if node in resource.active_on:
        return
    resource.active_on.append(node)
    if resource.kind == ResourceKind.PRIMITIVE and node.maintenance:
        resource.managed, resource.maintenance = False, True
    if not resource.managed:
        resource.add_score(node, INFINITY)
        for ancestor in with_ancestors(resource)[1:]:
            ancestor.active_on.append(node)
        return
    if resource.kind == ResourceKind.PRIMITIVE and _is_multiply_active(resource):
        _apply_multiple_active(cluster, resource)
    if resource.parent is not None:
        add_active(cluster, resource.parent, node)


def _is_multiply_active(resource: Resource) -> bool:
    counted = [node for node in resource.active_on if resource.needs_fencing or (node.online and not node.unclean)]
    return len(counted) > 1


def _apply_multiple_active(cluster: ClusterModel, resource: Resource) -> None:
    if resource.multiple_active == "stop_only":
        resource.node_scores = {node.id: NodeScore(node, -INFINITY, node.probes) for node in cluster.nodes}
        resource.bans.append(Ban(None, "multiply-active", None))
    elif resource.multiple_active == "block":
        resource.managed, resource.blocked = False, True
        resource.bans.append(Ban(None, "left-multiply-active", None))
        ancestor = resource.parent
        if (
            ancestor is not None
            and ancestor.kind in (ResourceKind.GROUP, ResourceKind.BUNDLE)
            and ancestor.multiple_active == "block"
        ):
            for sibling in ancestor.children:
                sibling.managed, sibling.blocked = False, True
