"""Notes on which nodes a resource runs, and what follows where these are too many, or nobody manages it.

Source: Pacemaker's lib/pengine/native.c (native_add_running).
"""

from ha_report.placement.cib.values import INFINITY
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Ban, Node, NodeScore, Resource, ResourceKind, holders


def add_active(moment: ClusterModel, resource: Resource, node: Node) -> None:
    """Note that a resource runs on a node; what is unmanaged stays there."""
    if node in resource.active_on:
        return
    resource.active_on.append(node)
    if resource.kind == ResourceKind.PRIMITIVE and node.maintenance:
        resource.managed, resource.maintenance = False, True
    if not resource.managed:
        resource.add_score(node, INFINITY)
        for holder in holders(resource)[1:]:
            holder.active_on.append(node)
        return
    if resource.kind == ResourceKind.PRIMITIVE and _is_multiply_active(resource):
        _apply_multiple_active(moment, resource)
    if resource.parent is not None:
        add_active(moment, resource.parent, node)


def _is_multiply_active(resource: Resource) -> bool:
    counted = [node for node in resource.active_on if resource.needs_fencing or (node.online and not node.unclean)]
    return len(counted) > 1


def _apply_multiple_active(moment: ClusterModel, resource: Resource) -> None:
    if resource.multiple_active == "stop_only":
        resource.places = {node.id: NodeScore(node, -INFINITY, node.probes) for node in moment.nodes}
        resource.bans.append(Ban(None, "multiply-active", None))
    elif resource.multiple_active == "block":
        resource.managed, resource.blocked = False, True
        resource.bans.append(Ban(None, "left-multiply-active", None))
        holder = resource.parent
        if (
            holder is not None
            and holder.kind in (ResourceKind.GROUP, ResourceKind.BUNDLE)
            and holder.multiple_active == "block"
        ):
            for sibling in holder.children:
                sibling.managed, sibling.blocked = False, True
