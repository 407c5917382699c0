"""What is wrong with DRBD at the end of the files, which Pacemaker's status does not show.

A status output counts if there is one, and otherwise the last state change in the kernel's log.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type, configured_resources
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.configuration import ConfiguredResource, DrbdConnection
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.nodes.drbd_status import (
    STANDALONE,
    UP_TO_DATE,
    drbd_connections,
    drbd_statuses,
    has_differing_blocks,
    is_connected,
    unhealthy_state,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.copies.agent_tables import DRBD, state_of_value
from ha_report.copies.model import CopyState
from ha_report.history.final_resources import final_resources
from ha_report.history.last_state import cluster_nodes, current_away_periods, is_node_up
from ha_report.history.nodes.boots import has_booted_since
from ha_report.history.settings.folds import nodes_in_standby

DETACHED = ("Diskless", "Failed", "Detaching")
_PEER_DISK_CHANGE = lazy_compile(r"pdsk\( (\w+) -> (\w+)")


class DrbdCopy(NamedTuple):
    """The disk of a DRBD resource on one node."""

    device: str
    node: str | None
    disk: str
    source: Source
    state: CopyState
    connection: DrbdConnection | None = None  # None: it was only logged


def blocked_devices(data: ClusterData) -> tuple[str, ...]:
    """Return the resources that cannot be written to on their Primary."""
    primaries = (row for _, row in drbd_connections(data) if row.role == "Primary")
    return tuple(dict.fromkeys(row.device for row in primaries if row.suspended or not row.has_quorum))


def degraded_devices(data: ClusterData) -> tuple[str, ...]:
    """Return the other resources that are not healthy."""
    devices = {copy.device for copy in stale_copies(data)}
    devices.update(row.device for _, row in unhealthy_connections(data))
    devices.update(row.device for _, row in drbd_connections(data) if row.suspended or not row.has_quorum)
    logged = (*logged_suspensions(data), *(loss for loss, regain in quorum_losses(data) if regain is None))
    devices.update(event.reason for event in logged if event.reason)
    return tuple(sorted(devices.difference(blocked_devices(data))))


def cluster_resource_of(data: ClusterData, device: str) -> ConfiguredResource | None:
    """Return the resource that runs a device. /proc/drbd has only numbers, which are ambiguous if there are several."""
    by_name = _resources_by_drbd_name(data)
    if is_numbered(device) and len(drbd_statuses(data)) == len(by_name) == 1:
        return next(iter(by_name.values()))
    return by_name.get(device)


@per_cluster
def _resources_by_drbd_name(data: ClusterData) -> dict[str | None, ConfiguredResource]:
    resources = (row for row in configured_resources(data) if agent_type(row.agent) == "drbd")
    return {row.parameters.get("drbd_resource"): row for row in resources}


def is_device_of(data: ClusterData, device: str, resource: str) -> bool:
    """Say whether a resource of the cluster runs a device."""
    owner = cluster_resource_of(data, device)
    return owner is not None and owner.id == resource


@per_cluster
def diskless_nodes(data: ClusterData, resource: str) -> frozenset[str]:
    """Return the nodes that may have no disk by design, such as a tiebreaker.

    The kernel logs them as Diskless, like a peer whose disk failed earlier.  So these are the ones that are never seen with
    a disk, if a status calls them clients, or if the node that saw them has another peer with a disk.
    """
    without_disk: set[tuple[str, str | None]] = set()  # each with the node that saw it
    with_disk: set[str] = set()
    clients: set[str] = set()
    for event in events_of(data, "drbd-peer-disk"):
        change = _PEER_DISK_CHANGE.search(event.text)
        if change and event.node and is_device_of(data, str(event.reason), resource):
            if set(change.groups()) <= {"DUnknown", "Diskless"}:
                without_disk.add((event.node, event.writer))
            else:
                with_disk.add(event.node)
    for node, row in drbd_connections(data):
        if row.peer and is_device_of(data, row.device, resource):
            if row.is_peer_client:
                clients.add(row.peer)
            elif row.peer_disk is None and is_connected(row):
                without_disk.add((row.peer, node))
    with_disk.update(
        disk.node for disk in reported_disks(data) if disk.node and is_device_of(data, disk.device, resource)
    )
    clients.update(peer for peer, witness in without_disk if with_disk - {witness})
    return frozenset(clients - with_disk)


def is_numbered(device: str) -> bool:
    """Say whether a device is known only by its number."""
    return device.removeprefix("drbd").isdigit()


def unhealthy_connections(data: ClusterData) -> Iterator[tuple[str | None, DrbdConnection]]:
    """Yield the connections that are not healthy, but for those that wait for a node on which DRBD is not running."""
    for node, row in drbd_connections(data):
        is_waiting = row.state != STANDALONE and not is_connected(row)
        if unhealthy_state(row) and not (is_waiting and _is_peer_out_of_service(data, node, row)):
            yield node, row


def _is_peer_out_of_service(data: ClusterData, node: str | None, row: DrbdConnection) -> bool:
    statuses = drbd_statuses(data)[row.device]
    if any(row not in status.connections and row.peer in (None, status.node) for status in statuses):
        return False
    idle = nodes_in_standby(data)
    if resource := cluster_resource_of(data, row.device):
        idle.update(final_resources(data).location(resource.id).stopped)
    peers = [row.peer] if row.peer else [name for name in cluster_nodes(data) if name != node]
    return bool(peers) and all(peer in idle or current_away_periods(data, peer) for peer in peers)


def reported_disks(data: ClusterData) -> Iterator[DrbdCopy]:
    """Yield each report of a disk in the last statuses."""
    for node, row in drbd_connections(data):
        if row.disk:
            state = own_disk_state(row)
            yield DrbdCopy(row.device, node, row.disk, row.disk_source or row.source, state, row)
        # DRBD also marks a peer as Outdated when it leaves cleanly, as for a standby.
        if row.peer_disk and is_connected(row):
            state = _disk_state(row, row.peer_disk, is_replica=row.role == "Primary")
            yield DrbdCopy(row.device, row.peer, row.peer_disk, row.peer_disk_source or row.source, state, row)


def own_disk_state(row: DrbdConnection) -> CopyState:
    """Return what a status says of its own node's copy."""
    return _disk_state(row, row.disk, is_replica=row.role != "Primary")


def _disk_state(row: DrbdConnection, disk: str | None, *, is_replica: bool) -> CopyState:
    state = state_of_value(DRBD, disk)
    if is_replica and has_differing_blocks(row):
        return CopyState.DIVERGED
    if disk in DETACHED and UP_TO_DATE not in (row.disk, row.peer_disk):  # it may hold the last writes
        return CopyState.UNKNOWN
    if state is CopyState.IN_SYNC and not is_connected(row):  # it cannot know what it has missed
        return CopyState.UNKNOWN
    if state is CopyState.STALE and "Sync" in (unhealthy_state(row) or "") and not is_paused(row):
        return CopyState.CATCHING_UP
    return state


def is_paused(connection: DrbdConnection) -> bool:
    """Say whether a synchronization has begun, but is not moving on."""
    return unhealthy_state(connection) in ("PausedSyncS", "PausedSyncT")


def stale_copies(data: ClusterData) -> Iterator[DrbdCopy]:
    """Yield each report of a disk that is not up to date, or differs all the same."""
    yield from (copy for copy in reported_disks(data) if copy.disk != UP_TO_DATE or copy.state is CopyState.DIVERGED)
    for event in _last_changes(data, "drbd-peer-disk"):
        if event.reason and event.value == "Inconsistent":
            yield DrbdCopy(event.reason, event.node, event.value, Source(event.file, event.line), CopyState.STALE)


def logged_suspensions(data: ClusterData) -> list[Event]:
    """Return the lines that suspended I/O, and that no line or status has superseded."""
    changes = _last_changes(data, "drbd-suspended")
    return [event for event in changes if event.value not in ("0", "no")]


def quorum_losses(data: ClusterData) -> list[tuple[Event, Event | None]]:
    """Return the last logged loss of quorum for each node and resource, with the line that ended it, if any.

    A resource that is being taken down loses quorum, too; that does not count.
    """
    open_losses: dict[tuple[str | None, str | None], Event] = {}
    losses: dict[tuple[str | None, str | None], tuple[Event, Event | None]] = {}
    for event in events_of(data, "drbd-quorum", "drbd-detached"):
        key = event.writer, event.reason
        if event.value == "no":
            open_losses.setdefault(key, event)
        elif (loss := open_losses.pop(key, None)) and event.value == "yes":
            losses[key] = loss, event
    losses.update({key: (loss, None) for key, loss in open_losses.items() if _still_holds(data, loss)})
    return list(losses.values())


def _last_changes(data: ClusterData, kind: str) -> list[Event]:
    """Return the last state change for each device and peer, if it still holds."""
    last: dict[tuple[str | None, str | None], dict[str | None, Event]] = {}
    for event in events_of(data, kind, "drbd-detached"):
        if event.kind == kind:
            last.setdefault((event.writer, event.reason), {})[event.node] = event
        else:
            last.pop((event.writer, event.reason), None)
    return [event for by_peer in last.values() for event in by_peer.values() if _still_holds(data, event)]


def _is_shown_by_status(data: ClusterData, change: Event) -> bool:
    """Say whether a status may show the state that a line has changed. Only a node's own status shows its frozen I/O."""
    by_device = drbd_statuses(data)
    if change.kind != "drbd-suspended" or not by_device:
        return change.reason in by_device
    # Any device counts: DRBD 8 logs a name, and its status may have only a number.
    nodes = {status.node for statuses in by_device.values() for status in statuses}
    return change.writer is None or not nodes or not nodes.isdisjoint((None, change.writer))


def _still_holds(data: ClusterData, change: Event) -> bool:
    """Say whether no status shows the device, and its node has not gone down since."""
    if _is_shown_by_status(data, change):
        return False
    if change.writer is None:
        return True
    return is_node_up(data, change.writer) is not False and not has_booted_since(data, change.writer, change.time_us)
