"""Asks a node for the state of its cluster, and its peers if that node is cut off or has not joined."""

import os
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NamedTuple

from collectors import live_status
from ha_report.cluster.canonical_names import aliases_among
from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.times import SECOND
from ha_report.errors import UserError
from ha_report.reading.read_sources import read_cluster_data


class Login(NamedTuple):
    """Which node is asked, and how the nodes are reached."""

    from_node: str | None
    user: str | None
    ssh_config: str | None
    sudo: bool
    is_doubtful: bool = False  # the node may be down, so it gets only a short time to answer

    def node_among(self, names: Iterable[str]) -> str:
        """Return the node that is asked, by the name that it has among `names`."""
        host = self.from_node or os.uname().nodename
        return aliases_among([host], list(names)).get(host, host)

    def output_of(self, command: tuple[str, ...]) -> bytes | None:
        """Return what a command prints on the node that is asked; None if it fails."""
        if self.from_node is None:
            return live_status.local_output(("sudo", "-n", *command) if self.sudo else command)
        from collectors.node.ssh import Access  # noqa: PLC0415 - a healthy node needs none of the collector

        lost = frozenset([self.from_node] if self.is_doubtful else [])
        access = Access(config=self.ssh_config, user=self.user, sudo=self.sudo, lost_nodes=lost)
        return live_status.remote_output(command, self.from_node, access)

    def arguments(self) -> list[str]:
        """Return the same as options of `collect`."""
        values = {"--from-node": self.from_node, "--user": self.user, "--ssh-config": self.ssh_config}
        words = [f"{name}={value}" for name, value in values.items() if value]
        return [*words, "--sudo"] if self.sudo else words


class LiveState(NamedTuple):
    """The CIB of one node, as it was a moment ago."""

    login: Login
    cib: bytes
    data: ClusterData
    problems: list[str]
    time_us: int
    is_from_peer: bool = False  # not from the node that the user chose

    @property
    def node(self) -> str:
        """The node that sent it."""
        return self.login.node_among(node.name for node in self.data.nodes)

    @property
    def is_own_view(self) -> bool:
        """Whether the node lacks a DC or quorum, so that the cluster may well be in another state."""
        return self.data.cluster.dc is None or self.data.cluster.quorum is False


@contextmanager
def live_state(folder: Path, login: Login) -> Iterator[LiveState | None]:
    """Yield the state that a node reports; None if Pacemaker does not answer there."""
    if cib := login.output_of(live_status.CIB_QUERY):
        with _read(folder, login, cib) as live:
            yield live
    else:
        yield None


@contextmanager
def state_of_quorate_peer(folder: Path, own: LiveState) -> Iterator[LiveState | None]:
    """Yield the state of a node that has quorum and a DC; None if no other node answers so."""
    for login, cib in _cibs_of_peers(own):
        with _read(folder, login, cib) as live:
            if not live.is_own_view:
                yield live._replace(is_from_peer=True)
                return
    yield None


def _cibs_of_peers(own: LiveState) -> list[tuple[Login, bytes]]:
    """Ask, all at once, the nodes that are not in the same partition: the others have the same view."""
    from concurrent.futures import ThreadPoolExecutor  # noqa: PLC0415 - a healthy node needs no threads

    def cib_of(login: Login) -> bytes | None:
        with suppress(UserError):  # the gathering of the logs names the nodes that cannot be reached
            return login.output_of(live_status.CIB_QUERY)
        return None

    has_partition = own.data.cluster.dc is not None
    logins = [
        own.login._replace(from_node=node.name, is_doubtful=True)
        for node in own.data.nodes
        if node.name != own.node and {"remote", "guest"}.isdisjoint(node.roles)
        if not (has_partition and node.is_active)
    ]
    with ThreadPoolExecutor(len(logins) or 1) as pool:
        return [(login, cib) for login, cib in zip(logins, pool.map(cib_of, logins), strict=True) if cib]


@contextmanager
def _read(folder: Path, login: Login, cib: bytes) -> Iterator[LiveState]:
    path = folder / f"query-{len(list(folder.iterdir()))}" / "cib.xml"  # earlier answers are still open
    path.parent.mkdir()
    path.write_bytes(cib)
    time_us = round(time.time() * SECOND)
    with read_cluster_data([str(path)], None, lambda _: None) as (data, problems):
        data.sources = ["cibadmin --query"]
        yield LiveState(login, cib, data, problems, time_us)
