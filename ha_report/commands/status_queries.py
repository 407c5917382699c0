"""Asks a node for the state of its cluster, and its peers if that node is cut off or has not joined."""

import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple
lazy from concurrent.futures import ThreadPoolExecutor

from collectors import live_status
from ha_report.cluster.cluster_data import LIVE_CIB, ClusterData
from ha_report.commands.login_options import Login
from ha_report.common.times import SECOND
from ha_report.errors import NothingToRead, UserError
from ha_report.reading.read_sources import read_cluster_data

NodeFiles = Mapping[str, Mapping[str, bytes]]  # by node and name


def output_of(login: Login, command: tuple[str, ...], *, is_doubtful: bool = False) -> bytes | None:
    """Return what a command prints on the node that is asked; None if it fails.

    A node that `is_doubtful` may be down, so it gets only a short time to answer.
    """
    if login.from_node is None and not login.ask_sudo_password:
        return live_status.local_output(("sudo", "-n", *command) if login.sudo else command)
    lost = frozenset([login.from_node] if is_doubtful and login.from_node else [])
    return live_status.remote_output(command, login.from_node, replace(login.access, lost_nodes=lost))


def last_fencings(folder: Path, login: Login) -> dict[str, int]:
    """Return when each node was last fenced: the CIB does not say when a node was lost."""
    path = folder / "crm_mon.xml"
    path.write_bytes(output_of(login, live_status.FENCING_QUERY) or b"")
    try:
        with read_cluster_data([str(path)], None, lambda _: None) as (data, _):
            events = [*snapshot.fencings for snapshot in data.snapshots]
    except NothingToRead:
        return {}
    return dict(sorted((event.node, event.time_us) for event in events if event.node and event.time_us))


class LiveState(NamedTuple):
    """The CIB of one node, as it was a moment ago."""

    login: Login
    cib: bytes
    data: ClusterData
    problems: list[str]
    time_us: int
    is_from_peer: bool = False  # not from the node that the user chose
    files: NodeFiles = frozendict()  # what a look at the nodes has added to `data`; not masked
    cib_data: ClusterData | None = None  # `data` before that look

    @property
    def node(self) -> str:
        """The node that sent it."""
        return self.login.node_among(node.name for node in self.data.nodes)

    @property
    def without_look(self) -> LiveState:
        """The state as Pacemaker alone reports it."""
        return self._replace(data=self.cib_data or self.data, files={})

    @property
    def local_node(self) -> str | None:
        """The node that needs no ssh."""
        return None if self.login.from_node else self.node

    @property
    def is_own_view(self) -> bool:
        """Whether the node lacks a DC or quorum, so that the cluster may well be in another state."""
        return self.data.cluster.dc is None or self.data.cluster.quorum is False


@contextmanager
def live_state(folder: Path, login: Login) -> Iterator[LiveState | None]:
    """Yield the state that a node reports; None if Pacemaker does not answer there."""
    if cib := output_of(login, live_status.CIB_QUERY):
        with read_cib(folder, login, cib) as live:
            yield live
    else:
        yield None


@contextmanager
def state_of_quorate_peer(folder: Path, own: LiveState) -> Iterator[LiveState | None]:
    """Yield the state of a node of the same cluster that has quorum and a DC; None if no other node answers so."""
    for login, cib in _cibs_of_peers(own):
        with read_cib(folder, login, cib) as live:
            if not live.is_own_view and _is_same_cluster(own, live):
                yield live._replace(is_from_peer=True)
                return
    yield None


def _is_same_cluster(own: LiveState, peer: LiveState) -> bool:
    """A node with another corosync.conf, such as Debian's sample, can have quorum in a cluster of its own."""
    names = {live.data.cluster.name for live in (own, peer)} - {None}
    own_nodes, peers_nodes = ({node.name for node in live.data.nodes} for live in (own, peer))
    return len(names) <= 1 and own_nodes & {own.node, peer.login.from_node} <= peers_nodes


def _cibs_of_peers(own: LiveState) -> list[tuple[Login, bytes]]:
    """Ask, all at once, the nodes that are not in the same partition: the others have the same view."""

    def cib_of(login: Login) -> bytes | None:
        with suppress(UserError):  # the collecting of the logs names the nodes that cannot be reached
            return output_of(login, live_status.CIB_QUERY, is_doubtful=True)
        return None

    has_partition = own.data.cluster.dc is not None
    logins = [
        own.login._replace(from_node=node.name)
        for node in own.data.nodes
        if node.name != own.node and {"remote", "guest"}.isdisjoint(node.roles)
        if not (has_partition and node.is_active)
    ]
    with ThreadPoolExecutor(len(logins) or 1) as pool:
        return [(login, cib) for login, cib in zip(logins, pool.map(cib_of, logins), strict=True) if cib]


def new_folder(parent: Path) -> Path:
    """Make a directory for one more answer; those of earlier answers are still being read."""
    folder = parent / f"query-{len(list(parent.iterdir()))}"
    folder.mkdir()
    return folder


@contextmanager
def read_cib(folder: Path, login: Login, cib: bytes) -> Iterator[LiveState]:
    """Yield the state in the `cib` that the node of `login` has just sent."""
    path = new_folder(folder) / "cib.xml"
    path.write_bytes(cib)
    time_us = round(time.time() * SECOND)
    with read_cluster_data([str(path.parent)], None, lambda _: None) as (data, problems):  # cited as cib.xml
        data.sources = [LIVE_CIB]
        yield LiveState(login, cib, data, problems, time_us)
