"""Looks for positive evidence that clients use a port on an address.

Without it, a port that is closed or listens elsewhere may be for an administrator, for metrics or for a local client.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes, resource_of
from ha_report.cluster.model.core import base_name
from ha_report.cluster.model.node_system import Listener
from ha_report.cluster.nodes.node_network import ip_of
from ha_report.cluster.nodes.port_access import rules_for_port
from ha_report.cluster.nodes.service_needs import configured_ports, needs_of, possible_hosts

WEB_PORTS = (80, 443)
_ALL_ADDRESSES = ("*", "0.0.0.0", "::")  # noqa: S104 - nothing is bound here


def is_plainly_for(socket: Listener, address: str) -> bool:
    """Say whether `socket` is plainly for clients, having a web port or being bound to `address`."""
    return socket.port in WEB_PORTS or ip_of(socket.address) == ip_of(address)


def is_for_clients(data: ClusterData, socket: Listener, address: str) -> bool:
    """Say whether clients are known to use the port of `socket` on `address`.

    The evidence is the socket, a resource's parameters, or any node's configuration or firewall.
    """
    return (
        is_plainly_for(socket, address)
        or (address, str(socket.port)) in _named_servers(data)
        or _is_configured_on_peer(data, socket, address)
        or any(_is_opened_on(data, node, socket, address) for node in known_nodes(data))
    )


@per_cluster
def _named_servers(data: ClusterData) -> set[tuple[str, str]]:
    """Return the hosts and ports named in the resources' parameters and configuration files."""
    servers: set[tuple[str, str]] = set()
    for row in data.resources:
        if row.node and (resource := resource_of(data, base_name(row.id))):
            for host, port, _ in possible_hosts(data, row.node, resource.id):
                servers.update((host, each) for each in ([str(port)] if port else configured_ports(resource)))
    return servers


def _is_configured_on_peer(data: ClusterData, socket: Listener, address: str) -> bool:
    """Say whether some node's configuration binds the port of `socket` to `address`, unlike `socket`.

    A setting without a port may be for another socket, unless a node has the socket's address in its place.

    Example: the server listens on 127.0.0.1:5432 here, but its configuration on another node binds all addresses.
    """
    by_node = [needs_of(data, node, str(socket.resource)).endpoints("binds") for node in known_nodes(data)]
    is_set_without_port = any((need.host, need.port) == (socket.address, None) for binds in by_node for need in binds)
    ports = (socket.port, None) if is_set_without_port else (socket.port,)
    hosts = ({need.host for need in binds if need.port in ports} for binds in by_node)
    wanted = {address} if socket.address in _ALL_ADDRESSES else {address, *_ALL_ADDRESSES}
    return any(socket.address not in own and own & wanted for own in hosts)


def _is_opened_on(data: ClusterData, node: str, socket: Listener, address: str) -> bool:
    """Say whether a firewall rule on `node` opens the port of `socket` for `address`.

    A rule that names no address does not count if the socket is bound to the node's own address.
    """
    rules = rules_for_port(data, node, socket.protocol, socket.port, address)
    bound = ip_of(socket.address)
    is_on_other_address = bound is not None and not (bound.is_loopback or bound.is_unspecified)
    return any(rule.condition("receiver") or not is_on_other_address for rule in rules)
