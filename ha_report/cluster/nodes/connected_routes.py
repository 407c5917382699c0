"""Looks at a node's network as IPaddr2 does, and finds the address that a mistyped one may stand for.

Source: `findif()` in heartbeat/findif.sh of resource-agents.  It reads only the main table, and for IPv4 only the routes
whose scope is "link".
"""

import ipaddress
from collections.abc import Sequence
from operator import ne

from ha_report.cluster.config.typos import similar_names
from ha_report.cluster.model.configuration import Address, Route
from ha_report.cluster.nodes.node_network import Ip, Network, NodeNetwork, ip_of, network_contains, network_of

USUAL_PREFIXES = {4: 24, 6: 64}  # by IP version
_GROUP_BYTES = {4: 1, 6: 2}  # what stands between two dots or colons
_IPV4 = 4


def static_addresses(network: NodeNetwork, ip: Ip) -> list[Address]:
    """Return the node's other global addresses of the same IP version."""
    return [
        row
        for row in network.addresses
        if row.family == ip.version and row.scope in ("global", None) and row.interface != "lo"
        if (own := ip_of(row.address)) and own != ip and not own.is_link_local
    ]


def address_without_route(network: NodeNetwork, ip: Ip) -> Address | None:
    """Return the node's address in the network of `ip`, if the routes are known and no connected one leads there."""
    routes = [route for route in network.routes if _version_of(route) == ip.version]
    has_scopes = any(route.scope == "link" for route in routes)  # `route -n` and `ip route show scope link` have none
    connected = (
        route
        for route in routes
        if route.gateway is None and route.table in (None, "main")
        if route.scope == "link" or not (has_scopes and ip.version == _IPV4)
    )
    if not (routes and network.is_whole) or any(network_contains(route.destination, ip) for route in connected):
        return None
    return next(
        (row for row in static_addresses(network, ip) if network_contains(f"{row.address}/{row.prefix}", ip)), None
    )


def _version_of(route: Route) -> int | None:
    ip = ip_of(route.destination.rpartition(" ")[2]) or ip_of(route.gateway)
    return ip.version if ip else None


def nearest_address(networks: Sequence[NodeNetwork], address: str) -> str | None:
    """Return the only address in the nodes' networks that is one keystroke away, or else one number.  It may be in use."""
    ip = ip_of(address)
    if ip is None or any(network.in_segment(address) for network in networks):
        return None
    segments = {network_of(*segment.split("/")) for network in networks for _, segment, _ in network.segments()}
    moved = {_moved_into(segment, ip) for segment in segments if segment and segment.version == ip.version}
    free = {str(each): each for each in moved if each and not any(own.find_address(str(each)) for own in networks)}
    similar = similar_names(str(ip), free) or [
        text for text, each in free.items() if sum(map(ne, _groups(each), _groups(ip), strict=False)) == 1
    ]
    return similar[0] if len(similar) == 1 else None


def _moved_into(segment: Network, ip: Ip) -> Ip | None:
    """Return an address with the leading numbers of a network, if that puts it into this network."""
    kept = min(segment.prefixlen, USUAL_PREFIXES[ip.version]) // (8 * _GROUP_BYTES[ip.version])
    moved = ipaddress.ip_address(b"".join([*_groups(segment.network_address)[:kept], *_groups(ip)[kept:]]))
    return moved if moved in segment else None


def _groups(ip: Ip) -> list[bytes]:
    size = _GROUP_BYTES[ip.version]
    return [ip.packed[start : start + size] for start in range(0, len(ip.packed), size)]
