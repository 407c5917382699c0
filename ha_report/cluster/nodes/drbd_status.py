"""The last known state of each DRBD resource on each node, and which of the nodes are connected.

Only the healthy states are listed, so any other is reported, also one of a later version.
Sources: user/v84/drbd_strings.c and user/v9/drbdsetup.c of drbd-utils; drbd/drbd_state.c of DRBD 9.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.canonical_names import short_host_name
from ha_report.cluster.cluster_data import ClusterData, FileFacts, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import DrbdConnection, MachineFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.safe_regex import lazy_compile

STANDALONE = "StandAlone"  # dropped for a split brain or a failed authentication, or disconnected by hand
UP_TO_DATE = "UpToDate"
_REPLICATING = ("Connected", "Established", "VerifyS", "VerifyT")
# DRBD 8 shows these in place of "Connected".
_CATCHING_UP = (
    "StartingSyncS", "StartingSyncT", "WFBitMapS", "WFBitMapT", "WFSyncUUID", "SyncSource", "SyncTarget",
    "PausedSyncS", "PausedSyncT", "Ahead", "Behind",
)  # fmt: skip
_NUMBERED_HOST = lazy_compile(r"(?!(?:drbd|r|step|try|test|output)-?\d)[\w-]+\d(?:\..+)?")
_MAX_STATUSES = 64  # the last ones of a resource that are compared; DRBD has at most 32 nodes


class DrbdStatus(NamedTuple):
    """What one output shows of a resource on one node."""

    node: str | None
    connections: tuple[DrbdConnection, ...]
    time_us: int | None
    is_disputed: bool = False  # another output shows something else, and it is unknown which is the later one

    @property
    def own(self) -> DrbdConnection:
        """A row with the node's own role and disk, which all its rows repeat."""
        return self.connections[0]

    @property
    def source(self) -> Source:
        """Its first line."""
        return self.own.status_source or self.own.source

    @property
    def peers(self) -> frozenset[str]:
        """The other nodes; empty before DRBD 9."""
        return frozenset(row.peer for row in self.connections if row.peer)

    def is_later_than(self, other: DrbdStatus) -> bool:
        """Say whether it is known to be the later one."""
        if self.source.file == other.source.file:
            return self.source.line > other.source.line
        return self.time_us is not None and other.time_us is not None and self.time_us > other.time_us + ONE_COLLECTION

    def is_connected_to(self, other: DrbdStatus) -> bool:
        """Say whether it shows a connection to the node of another status."""
        return any(is_connected(row) and row.peer in (None, other.node) for row in self.connections)


def is_connected(connection: DrbdConnection) -> bool:
    """Say whether the two nodes talk to each other, whatever the state of their data."""
    return connection.state in (*_REPLICATING, *_CATCHING_UP)


def unhealthy_state(connection: DrbdConnection) -> str | None:
    """Return the state of a connection, or else of its replication, unless the peer is simply kept up to date."""
    return next(
        (state for state in (connection.state, connection.replication) if state not in (None, *_REPLICATING)), None
    )


def has_differing_blocks(connection: DrbdConnection) -> bool:
    """Say whether two disks that count as up to date differ, as an online verification finds."""
    are_up_to_date = connection.disk == connection.peer_disk == UP_TO_DATE
    return connection.out_of_sync_kib > 0 and are_up_to_date and not unhealthy_state(connection)


@per_cluster
def drbd_statuses(data: ClusterData) -> dict[str, list[DrbdStatus]]:
    """Return the last status of each node for each resource that is up there."""
    statuses = (status for file in data.facts for status in _statuses_in(data, file))
    by_device = {}
    for device, of_device in grouped(statuses, lambda status: status.own.device).items():
        last = _last_of_each_node(_with_inferred_nodes(of_device[-_MAX_STATUSES:]))
        current = (_without_mended_connections(status, last) for status in last)
        by_device[device] = [status for status in current if status.connections and status.own.state != "Unconfigured"]
    return by_device


def drbd_connections(data: ClusterData) -> Iterator[tuple[str | None, DrbdConnection]]:
    """Yield each connection of the last statuses with its node, which is None if the files do not name it."""
    for statuses in drbd_statuses(data).values():
        yield from ((status.node, row) for status in statuses for row in status.connections)


def devices_in_sync(data: ClusterData) -> list[str]:
    """Return the resources, if all of them replicate to every peer, and have no disk that is behind."""
    rows = [row for _, row in drbd_connections(data)]
    for row in rows:
        if not is_connected(row) or unhealthy_state(row) or {row.disk, row.peer_disk} - {None} != {UP_TO_DATE}:
            return []
        if has_differing_blocks(row):
            return []
    return list(dict.fromkeys(row.device for row in rows))


def _statuses_in(data: ClusterData, file: FileFacts) -> Iterator[DrbdStatus]:
    if not isinstance(file.facts, MachineFacts):
        return
    names = {row.caption for row in file.facts.drbd_connections if row.caption}
    captions = _nodes_in_captions(data, names, file.node) if names else {}
    for rows in grouped(file.facts.drbd_connections, lambda row: row.device).values():
        outputs = grouped(rows, lambda row: row.status_source or row.source).values()
        # Several outputs in one paste may be of several nodes.
        node = file.node if len(outputs) == 1 or file.file in data.collected else None
        for output in outputs:
            status = DrbdStatus(output[0].host or captions.get(output[0].caption) or node, tuple(output), file.time_us)
            yield status._replace(node=None) if status.node in status.peers else status


def _nodes_in_captions(data: ClusterData, names: set[str], own_node: str | None) -> dict[str | None, str]:
    """Return the node of each caption, if the writer's captions are names of nodes: one is known, or all are numbered."""
    known = {short_host_name(node): node for node in filter(None, (own_node, *known_nodes(data)))}
    nodes: dict[str | None, str] = {name: known.get(short_host_name(name), name) for name in names}
    are_numbered = len(names) > 1 and all(_NUMBERED_HOST.fullmatch(name.lower()) for name in names)
    return nodes if are_numbered or any(short_host_name(name) in known for name in names) else {}


def _with_inferred_nodes(statuses: Sequence[DrbdStatus]) -> Iterator[DrbdStatus]:
    """Name the node of a status by the only node that is not among its peers."""
    names = {*status.peers for status in statuses}
    for status in statuses:
        others = names - status.peers
        if status.peers and len(others) == 1 and status.node not in names:
            yield status._replace(node=others.pop())
        else:
            yield status


def _last_of_each_node(statuses: Iterator[DrbdStatus]) -> list[DrbdStatus]:
    last = []
    for of_node in grouped(statuses, lambda status: status.node or status.peers or status.source).values():
        newest = [status for status in of_node if not any(other.is_later_than(status) for other in of_node)]
        states = {tuple((row.role, row.state) for row in status.connections) for status in newest}
        last.append(newest[-1]._replace(is_disputed=len(states) > 1))
    return last


def _without_mended_connections(status: DrbdStatus, statuses: Sequence[DrbdStatus]) -> DrbdStatus:
    """Drop the connections that were down, if a later status of their other end shows them up."""
    kept = []
    for row in status.connections:
        ends = [other for other in statuses if row.peer in (None, other.node) and other.is_connected_to(status)]
        if is_connected(row) or not ends:
            kept.append(row)
        elif not any(other.is_later_than(status) for other in ends):
            kept.append(row)
            status = status._replace(is_disputed=True)
    return status._replace(connections=tuple(kept))


def are_all_copies_known(statuses: Sequence[DrbdStatus]) -> bool:
    """Say whether each node of a resource has one undisputed status."""
    nodes = {status.node for status in statuses}
    return bool(statuses) and all(
        not status.is_disputed and status.peers <= nodes and len(status.connections) == len(statuses) - 1
        for status in statuses
    )
