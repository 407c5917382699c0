"""Why a node runs no resources, or takes no new ones."""

from collections.abc import Iterator

from ha_report.common.translation import Phrase
from ha_report.placement.cib.nodes import can_fence
from ha_report.placement.cib.values import line_of
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node
from ha_report.placement.reasons.reason import Reason

_WHY_LOST = {
    "left": Phrase("it left the cluster unexpectedly"),
    "process-gone": Phrase("its cluster processes no longer respond"),
    "never-seen": Phrase("the cluster has not seen it since it started"),
    "not-admitted": Phrase("the cluster did not admit it"),
    "fencing-requested": Phrase("somebody asked for it to be fenced"),
    "no-quorum": Phrase("its partition has no quorum"),
    "active-there": Phrase("it was lost while resources ran there"),
    "failed-there": Phrase("a resource failed there in a way that requires fencing"),
    "connection-lost": Phrase("the connection to it failed"),
    "ticket-lost": Phrase("this site lost a ticket"),
    "unknown-state": Phrase("its state is unclear"),
}


def node_reasons(cluster: ClusterModel, node: Node) -> Iterator[Reason]:
    """Yield why a node is not available, the most lasting reason first."""
    if node.unclean:
        yield _lost_reason(cluster, node)
    elif not node.online:
        yield _offline_reason(node)
    elif node.shutdown:
        text = Phrase("{node} is being shut down", node=node.name)
        yield Reason("node-shutdown", text, line_of(node.attributes.get("shutdown")) or node.state_line, node=node.name)
    if node.pending and not node.unclean:
        text = Phrase("{node} is joining the cluster and is not ready yet", node=node.name)
        yield Reason("node-pending", text, node.state_line, node=node.name)
    elif node.standby:
        yield _standby_reason(node)
    if node.maintenance:
        text = Phrase("{node} is in maintenance: the cluster starts and stops nothing there", node=node.name)
        line = line_of(node.attributes.get("maintenance")) or node.state_line
        yield Reason("node-maintenance", text, line, node=node.name)


def _lost_reason(cluster: ClusterModel, node: Node) -> Reason:
    why = _WHY_LOST[node.unclean_reason or "never-seen"]
    if can_fence(cluster, node):
        text = Phrase("{node} is lost and has to be fenced: {why}", node=node.name, why=why)
        return Reason("node-lost", text, node.state_line or node.line, node=node.name)
    text = Phrase("{node} is lost, and the cluster cannot fence it: {why}", node=node.name, why=why)
    return Reason("node-lost-for-good", text, node.state_line or node.line, node=node.name)


def _offline_reason(node: Node) -> Reason:
    connection = node.connection
    if connection is None or not node.is_remote:
        return Reason("node-offline", Phrase("{node} is offline", node=node.name), node.state_line, node=node.name)
    launcher = connection.launcher
    if launcher is not None:
        text = Phrase(
            "{node} is offline: {resource}, in which it runs, is stopped", node=node.name, resource=launcher.id
        )
        return Reason("guest-offline", text, launcher.element.line, resource=launcher.id, node=node.name)
    text = Phrase("{node} is offline: the cluster has no connection to it", node=node.name)
    clause = Phrase("the cluster has no connection to {node}", node=node.name)
    return Reason(
        "remote-offline", text, connection.element.line, resource=connection.id, node=node.name, clause=clause
    )


def _standby_reason(node: Node) -> Reason:
    value = node.attributes.get("standby")
    line = line_of(value) or node.state_line
    if value is None:
        text = Phrase("{node} was put in standby after a failure there (on-fail=standby)", node=node.name)
        return Reason("node-standby-after-failure", text, line, node=node.name)
    return Reason("node-standby", Phrase("{node} is in standby", node=node.name), line, node=node.name)
