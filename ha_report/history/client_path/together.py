"""Checks whether an address runs on the same node as its service, and whether the configuration ensures that.

A *tie* is the resources that groups and colocations keep on one node. A *lone* address has no service in its tie,
usually because a colocation was forgotten, so its service has to be guessed from the sockets. *Servers* are the
services that the address may be for. A *front* is another program's socket that could answer on the address.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import is_linked
from ha_report.cluster.config.lookups import configurations, multi_node_resources, resource_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.client_path import Check, Question, Verdict
from ha_report.cluster.model.configuration import TYPED_COMMANDS
from ha_report.cluster.model.core import PROMOTED
from ha_report.cluster.model.node_system import Listener
from ha_report.history.client_path.in_use import is_for_clients, is_plainly_for
from ha_report.history.client_path.node_look import resources_on, rows_by_resource, sockets_on
from ha_report.history.client_path.sockets import (
    has_fixed_tcp_port,
    is_on_all_addresses,
    listening_for,
    takes,
    translates_addresses,
)
from ha_report.history.client_path.ties import runs_everywhere, tie_of

_Servers = dict[tuple[str, str], list[Listener]]  # by resource and node


def check_together(data: ClusterData, resource: str, node: str, address: str) -> Check:
    """Check whether the service that belongs to the address `resource` runs on `node`.

    If the possible servers all run elsewhere, and nothing else on `node` is likely to answer, the verdict is:
    - NOTED, if clients are not known to use any of their ports;
    - BROKEN, if `node` has no front, and they are surely meant: tied to the address, ordered with it, or the only
      match;
    - DIFFERS otherwise.
    """
    tie = tie_of(data, resource)
    if any(name in resources_on(data, node) for name in tie.services):
        return Check(Question.TOGETHER, Verdict.HOLDS)
    servers = _possible_servers(data, resource, address)
    if not servers or any(own_node == node for _, own_node in servers):
        return Check(Question.TOGETHER)
    listening = listening_for(data, tie, node)
    answering = [each for each in listening.likely_fronts if each.resource not in {name for name, _ in servers}]
    if answering or not sockets_on(data, node) or translates_addresses(data, node):
        return Check(Question.TOGETHER)
    if not any(is_for_clients(data, each, address) for sockets in servers.values() for each in sockets):
        return _check_citing(data, resource, Verdict.NOTED, servers)
    is_only_pair = len({tie_of(data, name) for name, _ in servers}) == 1 and len(_lone_addresses(data)) <= 1
    is_server = any(map(has_fixed_tcp_port, servers.values()))
    is_meant = tie.services or (is_only_pair and is_server) or _ordered_with(data, resource, servers)
    return _check_citing(
        data, resource, Verdict.BROKEN if is_meant and not listening.fronts else Verdict.DIFFERS, servers
    )


def check_kept_together(data: ClusterData, resource: str, address: str) -> Check:
    """Check whether the configuration would move the address `resource` and the service to the same spare node."""
    if tie_of(data, resource).services:
        return Check(Question.TOGETHER, Verdict.HOLDS)
    servers = _possible_servers(data, resource, address, may_have_address=True)
    return _check_citing(data, resource, Verdict.DIFFERS, servers) if servers else Check(Question.TOGETHER)


def _possible_servers(data: ClusterData, resource: str, address: str, *, may_have_address: bool = False) -> _Servers:
    """Return the running services that the address `resource` may be meant for, with the sockets that take `address`.

    These are the services of its tie. For a lone address, they are the services without an address that have a web port
    or bind `address`. Those bound to the address are preferred, then those ordered with it.

    A service on the same node as another lone address may use that one, and counts only with `may_have_address`.
    """
    tie, latest = tie_of(data, resource), next(configurations(data), None)
    has_constraints = latest is not None and latest.source_format != TYPED_COMMANDS
    has_other_use = tie.is_balanced or tie.may_serve_without_socket or resource in multi_node_resources(data)
    if has_other_use or not has_constraints:
        return {}
    others = _lone_addresses(data) - {resource}
    servers = {
        (name, node): serving
        for (name, node), sockets in _servers(data).items()
        if (name in tie.services if tie.services else not tie_of(data, name).addresses)
        and (serving := [each for each in sockets if takes(each, address)])
        and (tie.services or any(is_plainly_for(each, address) for each in serving))
        and (may_have_address or others.isdisjoint(resources_on(data, node)))
        and not is_linked(data, "anti-colocation", resource, name)
    }
    bound = {key: sockets for key, sockets in servers.items() if not all(map(is_on_all_addresses, sockets))}
    return bound or _ordered_with(data, resource, servers) or servers


def _ordered_with(data: ClusterData, resource: str, servers: _Servers) -> _Servers:
    """Return the `servers` that an order constraint links to the address `resource`, in either direction."""
    return {
        (name, node): sockets
        for (name, node), sockets in servers.items()
        if is_linked(data, "order", name, resource) or is_linked(data, "order", resource, name)
    }


@per_cluster
def _servers(data: ClusterData) -> _Servers:
    """Return the sockets of the services that have a single location: not cloned, or promoted."""
    sockets = ((each, node.name) for node in data.nodes for each in sockets_on(data, node.name))
    own = grouped((pair for pair in sockets if _is_main_instance(data, *pair)), lambda p: (str(p[0].resource), p[1]))
    return {key: [socket for socket, _ in pairs] for key, pairs in own.items()}


def _is_main_instance(data: ClusterData, socket: Listener, node: str) -> bool:
    """Say whether `socket` belongs to a service that is started or promoted on `node`, and is no plain clone."""
    name = socket.resource
    if name is None or name not in tie_of(data, name).services or runs_everywhere(data, name):
        return False
    return any(row.node == node and row.role in ("Started", *PROMOTED) for row in rows_by_resource(data)[name])


@per_cluster
def _lone_addresses(data: ClusterData) -> frozenset[str]:
    return frozenset(each.id for each, _ in address_resources(data) if not tie_of(data, each.id).services)


def _check_citing(data: ClusterData, resource: str, verdict: Verdict, servers: _Servers) -> Check:
    configured = resource_of(data, resource)
    sources = [*(sockets[0].source for sockets in servers.values()), *([configured.source] if configured else [])]
    return Check(
        Question.TOGETHER,
        verdict,
        tuple(sources),
        services=tuple(dict.fromkeys(name for name, _ in servers)),
        nodes=tuple(dict.fromkeys(node for _, node in servers)),
    )
