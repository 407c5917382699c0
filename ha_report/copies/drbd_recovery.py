"""Decides which copy of a DRBD resource may be discarded, or promoted by force.

The model of copies says which data is behind.  The statuses add who is connected, and which disk is complete.
"""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.core import base_name
from ha_report.cluster.nodes.drbd_status import (
    UP_TO_DATE,
    DrbdStatus,
    are_all_copies_known,
    drbd_statuses,
    is_connected,
)
from ha_report.copies.drbd_health import DETACHED, cluster_resource_of, own_disk_state
from ha_report.copies.model import CURRENT, CopyState
from ha_report.copies.states import copy_history, latest_primary
from ha_report.history.final_resources import final_resources
from ha_report.history.last_state import cluster_nodes, current_away_periods, is_node_up


def state_of_copy(data: ClusterData, status: DrbdStatus) -> CopyState:
    """Return the state of the copy that a status shows.  If its resource or node is unknown, go by the status alone."""
    resource = cluster_resource_of(data, status.own.device)
    states = copy_history(data, resource.id).get(status.node) if resource and status.node else None
    return states[-1].state if states else own_disk_state(status.own)


def cannot_have_diverged(data: ClusterData, device: str) -> bool:
    """Say whether one copy is UpToDate and all others are Inconsistent, so that none has changes of its own."""
    if events_of(data, "drbd-split-brain"):
        return False
    statuses = drbd_statuses(data)[device]
    complete = [status for status in statuses if status.own.disk != "Inconsistent"]
    if len(complete) != 1 or complete[0].own.disk != UP_TO_DATE:
        return False
    return are_all_copies_known(statuses) or all(row.peer_disk == "Inconsistent" for row in complete[0].connections)


def copy_to_discard(data: ClusterData, device: str) -> DrbdStatus | None:
    """Return the Secondary that is cut off from all others, if they are connected and their data is in use or newer."""
    statuses, resource = drbd_statuses(data)[device], cluster_resource_of(data, device)
    if not are_all_copies_known(statuses):
        return None
    last_writer = latest_primary(data, resource.id) if resource else None
    is_in_use = any(status.own.role == "Primary" for status in statuses)
    for status in statuses:
        state = state_of_copy(data, status)
        is_older = state is CopyState.STALE and (last_writer is None or status.node != last_writer)
        if _has_split_off(status, statuses) and state not in CURRENT and (is_in_use or is_older):
            return status
    return None


def _has_split_off(status: DrbdStatus, statuses: Sequence[DrbdStatus]) -> bool:
    if status.own.role != "Secondary" or _lacks_disk(status) or any(map(is_connected, status.connections)):
        return False
    others = [other for other in statuses if other is not status]
    are_together = all(others[0].is_connected_to(other) for other in others[1:])
    return are_together and any(other.own.disk == UP_TO_DATE for other in others)


def _lacks_disk(status: DrbdStatus) -> bool:
    """Say whether a node's disk may be detached.  DRBD 9 shows a node that is diskless by design in the same way."""
    return status.own.disk is None or status.own.disk in DETACHED


def has_unseen_disk(data: ClusterData, resource: str) -> bool:
    """Say whether no copy is current, and a disk is detached, so that no status shows how recent its data is."""
    is_detached = any(
        _lacks_disk(status) or any(row.peer_disk in DETACHED for row in status.connections)
        for status in _statuses_of(data, resource)
    )
    return is_detached and not _has_usable_copy(data, resource)


def may_be_forced(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether a node is known to have no better copy within reach: all others are away, or incomplete."""
    if _has_usable_copy(data, resource) or has_unseen_disk(data, resource):
        return False
    statuses = _statuses_of(data, resource)
    if are_all_copies_known(statuses):
        # Of two complete copies that are both stale, either may be the newer one.
        return all(status.own.disk == "Inconsistent" for status in statuses if status.node != node)
    others = [name for name in cluster_nodes(data) if name != node]
    return bool(others) and all(current_away_periods(data, name) and not is_node_up(data, name) for name in others)


def _has_usable_copy(data: ClusterData, resource: str) -> bool:
    """Say whether a copy is current, or DRBD would promote one without force."""
    if final_resources(data).promoted_nodes(resource):
        return True
    return any(
        state_of_copy(data, status) in CURRENT or UP_TO_DATE in (row.disk, row.peer_disk)
        for status in _statuses_of(data, resource)
        for row in status.connections
    )


def _statuses_of(data: ClusterData, resource: str) -> list[DrbdStatus]:
    """Return the last statuses of the devices that a resource runs, or may run."""
    statuses = []
    for device, of_device in drbd_statuses(data).items():
        owner = cluster_resource_of(data, device)
        if owner is None or owner.id == base_name(resource):
            statuses += of_device
    return statuses
