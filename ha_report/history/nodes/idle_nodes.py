"""Finds the nodes that answered the collector and run nothing.  Fencing one would repair nothing."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.nodes.fence_devices import fence_devices, resources_awaiting_fencing
from ha_report.history.nodes.last_look import is_current
from ha_report.history.nodes.node_views import View, last_views


def is_idle_outsider(data: ClusterData, node: str) -> bool:
    """Say whether `node` is up, is outside the membership of the other nodes, and runs no service.

    Only a member knows what it runs.  For a node whose cluster is stopped or starting, the other nodes' view decides.
    """
    if node in data.stray_nodes:
        return True
    view = next((view for view in last_views(data) if view.node == node), None)
    if view and _is_own_and_current(data, view):
        if not view.shows_itself_as_member:
            return bool(view.snapshot.unjoined_nodes) and not resources_awaiting_fencing(data, node)
        is_missed = any(other.contradicts(view) and other.node not in view.members for other in last_views(data))
        running = (row.id for row in view.snapshot.resources if row.node == node and (row.runs or row.failed))
        return is_missed and not view.snapshot.lacks_resources and set(running) <= set(fence_devices(data))
    is_stopped = any(file.node == node and file.marks_stopped_cluster for file in data.current_inputs)
    return is_stopped and not resources_awaiting_fencing(data, node)


def _is_own_and_current(data: ClusterData, view: View) -> bool:
    """Say whether `view` is a complete, dated status from the node's own files in the latest collection."""
    status = view.snapshot
    is_own = any(file.path == status.file and file.node == view.node for file in data.inputs)
    return is_own and status.time_us is not None and not status.is_cut_off and is_current(data, status.file)
