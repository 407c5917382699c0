"""Finds the nodes that have the same faulty file as the node of a failure, so that one step covers them all."""

from collections.abc import Iterable

from ha_report.cluster.nodes.node_paths import cluster_mounts, is_below, status_of
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.evidence.validity.node_facts import may_be_rewritten
from ha_report.history.last_state import cluster_nodes
from ha_report.incidents.present_state import present_state


def nodes_with_same_file(inquiry: Inquiry, paths: Iterable[str]) -> list[str]:
    """Return the other nodes on which the first file with a checksum has the same one.

    There are none if the resource runs on one of them: the fault may then lie outside the file.
    """
    data = inquiry.data
    local = (path for path in paths if not is_below(path, *cluster_mounts(data)))
    statuses = (status_of(data, inquiry.node, path) for path in local)
    own = next((status for status in statuses if status and status.checksum), None)
    if own is None or may_be_rewritten(inquiry.trouble, own):
        return []
    others = {node: status_of(data, node, own.path) for node in cluster_nodes(data) if node != inquiry.node}
    same = [node for node, status in others.items() if status and status.checksum == own.checksum]
    return same if set(same).isdisjoint(present_state(data).location(inquiry.resource).running) else []


def has_file_that_failed(inquiry: Inquiry, path: str) -> bool:
    """Say whether the node of an inquiry is that of the trouble, or has the same file."""
    failed = inquiry._replace(node=inquiry.trouble.node or "")
    return inquiry.node == inquiry.trouble.node or inquiry.node in nodes_with_same_file(failed, [path])
