"""The records of what was checked beyond Pacemaker's status: the paths to the IP addresses, and the databases."""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.client_path import Check, Path, Question, Verdict
from ha_report.history.client_path.paths import present_paths
from ha_report.history.client_path.sockets import listening_for
from ha_report.history.client_path.ties import tie_of
from ha_report.history.nodes.address_look import unconfirmed_addresses, unreached_nodes
from ha_report.history.nodes.address_tries import connections_to, other_holders
from ha_report.history.nodes.database_samples import database_looks

_LISTENERS_FILE = "/listeners.txt"
_UNASKED = "unasked: "


class AddressChecks(NamedTuple):
    """The checks of the addresses that run.  Nothing counts as passed unless the nodes' sockets were collected."""

    total: int
    passed: dict[Question, int]  # by how many addresses
    alone_by_arp: int  # ARP was tried for them, and no other machine answered
    accepting: int  # connections to them were tried from another node, and all succeeded
    # By node and service.  That says nothing of the addresses: the files need not show that a socket is bound to one.
    ports: dict[str, dict[str, set[int]]]
    notes: tuple[tuple[Path, Check], ...]  # the ports that are closed or bound elsewhere without being a fault
    unreached_nodes: tuple[str, ...]
    unconfirmed: tuple[str, ...]  # the addresses with a fault that a second sample did not confirm


class DatabaseChecks(NamedTuple):
    """The status queries that the collector sent to the databases."""

    answered: tuple[str, ...]  # the resources of which an instance answered
    unasked: dict[str, list[tuple[str, str]]]  # the resource and node of each instance that got none, by the reason


@per_cluster
def address_checks(data: ClusterData) -> AddressChecks:
    """Return the record of the checks of the addresses."""
    paths, unreached = present_paths(data), tuple(unreached_nodes(data))
    checked = paths if any(entry.path.endswith(_LISTENERS_FILE) for entry in data.inputs) else []
    passed = {each: sum(path.check(each).verdict is Verdict.HOLDS for path in checked) for each in Question}
    if unreached:
        passed[Question.ALONE] = 0  # a node that was not reached may hold any of them
    path_by_note = {check: path for path in paths for check in path.notes}
    return AddressChecks(
        total=len(paths),
        passed=passed,
        alone_by_arp=sum(other_holders(data, path.address) == [] for path in checked),  # None: it was not tried
        accepting=sum(_accepts_peer(data, path) for path in checked),
        ports=_ports(data, checked),
        notes=tuple((path, check) for check, path in path_by_note.items()),
        unreached_nodes=unreached,
        unconfirmed=tuple(sorted(unconfirmed_addresses(data))),
    )


def _accepts_peer(data: ClusterData, path: Path) -> bool:
    connections = connections_to(data, path.address)
    return bool(connections) and all(each.error is None for each in connections)


def _ports(data: ClusterData, paths: Sequence[Path]) -> dict[str, dict[str, set[int]]]:
    ports_by_node: dict[str, dict[str, set[int]]] = {}
    for path in paths:
        sockets = listening_for(data, tie_of(data, path.resource), path.node).serving(path.address)
        for service in path.services:
            ports = ports_by_node.setdefault(path.node, {}).setdefault(service, set())
            ports.update(socket.port for socket in sockets[service])
    return ports_by_node


@per_cluster
def database_checks(data: ClusterData) -> DatabaseChecks:
    """Return the record of the queries to the databases."""
    answered = []
    unasked: dict[str, list[tuple[str, str]]] = {}
    for (resource, node), samples in database_looks(data).items():
        result = samples.last.text("result")
        if samples.has_answered:
            answered.append(resource)
        elif result.startswith(_UNASKED):
            unasked.setdefault(result.removeprefix(_UNASKED), []).append((resource, node))
    return DatabaseChecks(tuple(dict.fromkeys(answered)), unasked)
