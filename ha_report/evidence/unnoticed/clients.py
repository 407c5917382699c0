"""Finds the client that holds most connections to a server, from the sockets and processes of the nodes."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.nodes.service_needs import ports_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.last_state import cluster_nodes
from ha_report.history.nodes.last_look import ListedProcess, common_ancestor, latest_lines, processes_of

_ENDPOINT = r"\[?(?:::ffff:)?([0-9a-f.:]{2,45})\]?:(\d{1,5})"
_ESTABLISHED = lazy_compile(rf"tcp +ESTAB +\d+ +\d+ +{_ENDPOINT} +{_ENDPOINT}\b")  # ss -anptu
_PID = lazy_compile(r"\bpid=(\d{1,9})")
_MIN_CONNECTIONS = 5  # replicas and monitors have a few


class Client(NamedTuple):
    """A machine with connections to a server."""

    address: str
    connections: int
    total: int  # of all clients
    line: Evidence
    idle_transactions: tuple[ListedProcess, ...]  # PostgreSQL's processes for such sessions
    node: str | None = None  # if it is one of the cluster's
    process: ListedProcess | None = None  # there


class _Connection(NamedTuple):
    local: tuple[str, int]
    peer: tuple[str, int]
    line: Evidence


def main_client(data: ClusterData, resource: str, node: str, sessions: int) -> Client | None:
    """Return the client with more than half of the connections.  `sessions` includes those on Unix sockets, if known."""
    ports = {row.port for row in ports_of(data, node, resource)}
    accepted = [each for each in _connections(data, node) if each.local[1] in ports]
    held = max(grouped(accepted, lambda each: each.peer[0]).values(), key=len, default=[])
    if len(held) < _MIN_CONNECTIONS or 2 * len(held) <= max(len(accepted), sessions):
        return None
    address = held[0].peer[0]
    own = (each for each in processes_of(data, resource, node) if f" {address}(" in each.command)
    idle = tuple(each for each in own if ") idle in transaction" in each.command)
    return _with_origin(data, Client(address, len(held), len(accepted), held[0].line, idle), held)


def _with_origin(data: ClusterData, client: Client, held: Sequence[_Connection]) -> Client:
    """Add the node that has the other ends of the connections, and the process behind all of them."""
    ends = {(each.peer, each.local) for each in held}
    for node in cluster_nodes(data):
        if lines := [each.line for each in _connections(data, node) if (each.local, each.peer) in ends]:
            pids = (int(pid) for line in lines for pid in _PID.findall(line.text))
            return client._replace(node=node, process=common_ancestor(data, node, pids))
    return client


def _connections(data: ClusterData, node: str) -> Iterator[_Connection]:
    for line in latest_lines(data, node, "sockets.txt"):
        if row := _ESTABLISHED.match(line.text):
            yield _Connection((row[1], int(row[2])), (row[3], int(row[4])), line)
