"""A node's interfaces, addresses and routes, and look-ups such as the interfaces in the subnet of an address.

`findif` of resource-agents finds them with `ip -o -f inet route list match ADDRESS scope link`.
"""

import ipaddress
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import lru_cache

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.configuration import Address, Interface, NetworkFacts, Route
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_order import untimed_first, with_times
from ha_report.cluster.time_tolerances import ONE_COLLECTION

Ip = ipaddress.IPv4Address | ipaddress.IPv6Address
Network = ipaddress.IPv4Network | ipaddress.IPv6Network
_IPV6 = 6


@dataclass(eq=False, repr=False)
class NodeNetwork:
    """A node's network at one time, from the files of one folder."""

    node: str
    time_us: int | None
    collection: str = ""  # the parent folder: its files were collected together
    interfaces: list[Interface] = field(default_factory=list)
    addresses: list[Address] = field(default_factory=list)
    routes: list[Route] = field(default_factory=list)
    is_whole: bool = True  # no file is truncated, so anything that is not listed does not exist

    def names(self) -> list[str]:
        """Return the names of the interfaces, lo left out."""
        named = [interface.name for interface in self.interfaces] + [address.interface for address in self.addresses]
        return [name for name in dict.fromkeys(map(base_interface_name, named)) if name != "lo"]

    def find_address(self, address: str) -> Address | None:
        """Return the row for `address`, if the node has it."""
        ip = ip_of(address)
        return next((row for row in self.addresses if ip is not None and ip_of(row.address) == ip), None)

    def in_segment(self, address: str) -> list[tuple[str, Source]]:
        """Return the interfaces with a connected route to `address`, or with another address in its network."""
        ip = ip_of(address)
        sources = {
            route.interface: route.source
            for route in self.routes
            if route.interface and route.gateway is None and network_contains(route.destination, ip)
        }
        for local in self.addresses:
            if ip_of(local.address) != ip and network_contains(f"{local.address}/{local.prefix}", ip):
                sources.setdefault(local.interface, local.source)
        return list(sources.items())

    def down_in_segment(self, address: str) -> list[tuple[str, Source]]:
        """Return the interfaces in the subnet of `address` if all are administratively down, else an empty list."""
        names_in_segment = dict.fromkeys(base_interface_name(name) for name, _ in self.in_segment(address))
        by_name = {base_interface_name(interface.name): interface for interface in self.interfaces}
        down = [by_name[name] for name in names_in_segment if name in by_name and by_name[name].up is False]
        if len(down) != len(names_in_segment):
            return []
        return [(base_interface_name(interface.name), interface.source) for interface in down]

    def segments(self) -> list[tuple[str, str, Source]]:
        """Return the networks of the node: interface, network, source; without lo."""
        sources: dict[tuple[str, str], Source] = {}
        for route in self.routes:
            if route.interface and route.gateway is None and _is_shared_subnet(route.destination):
                sources.setdefault((route.interface, route.destination), route.source)
        for address in self.addresses:
            network = network_of(address.address, address.prefix)
            if network is not None and address.scope in ("global", None):
                sources.setdefault((address.interface, str(network)), address.source)
        return [(name, network, source) for (name, network), source in sources.items() if name != "lo"]


def base_interface_name(interface: str) -> str:
    """Return an interface's name without a label or its other end: "eth1" of "eth1:vip" and "eth1@if9"."""
    return interface.partition(":")[0].partition("@")[0]


@lru_cache(maxsize=4096)  # each address of the cluster is compared with each of a node
def ip_of(text: str | None) -> Ip | None:
    """Return an address; None if `text` is not an address."""
    if text is None:
        return None
    try:
        return ipaddress.ip_address(text.partition("/")[0].partition("%")[0])
    except ValueError:
        return None


def canonical_form(address: str | None) -> str | None:
    """Return an IPv6 address as the kernel writes it (RFC 5952); None if it is already written so, or is not IPv6."""
    ip = ip_of(address)
    if address and ":" in address and ip is not None and str(ip) != address:
        return str(ip)
    return None


def network_of(address: str, prefix: int | str | None) -> Network | None:
    """Return the network that `address` is in; `prefix` in bits or, as old configurations have it, dotted."""
    return _parse_network(f"{address}/{prefix}")


@lru_cache(maxsize=1 << 15)  # each address is compared with each route, and each interface adds several
def _parse_network(text: str) -> Network | None:
    try:
        return ipaddress.ip_network(text, strict=False)
    except ValueError:
        return None


def network_contains(destination: str, ip: Ip | None) -> bool:
    """Say whether `ip` is in the network `destination`; a default route (/0) does not count."""
    network = _parse_network(destination)
    return network is not None and network.prefixlen > 0 and ip is not None and ip in network


def _is_shared_subnet(destination: str) -> bool:
    """Say whether `destination` is a subnet with other hosts: not a single address, multicast or link-local."""
    network = _parse_network(destination)
    return network is not None and network.num_addresses > 1 and not (network.is_link_local or network.is_multicast)


@per_cluster
def networks_of(data: ClusterData, node: str) -> list[NodeNetwork]:
    """Return the known networks of `node`, one for each folder of files, in order of time."""
    folders: dict[str, NodeNetwork] = defaultdict(lambda: NodeNetwork(node, None))
    incomplete = {entry.path for entry in data.inputs if not entry.is_whole}
    for file in data.facts:
        if file.node != node or not isinstance(file.facts, NetworkFacts):
            continue
        folder = file.file.rpartition("/")[0]
        network = folders[folder]
        network.collection = folder.rpartition("/")[0]
        network.is_whole &= file.file not in incomplete
        network.time_us = network.time_us or file.time_us
        known = {(address.interface, address.address) for address in network.addresses}
        network.interfaces += [
            new for new in file.facts.interfaces if new.name not in {old.name for old in network.interfaces}
        ]
        network.addresses += [new for new in file.facts.addresses if (new.interface, new.address) not in known]
        network.routes += file.facts.routes
    networks = [network for network in folders.values() if network.interfaces or network.addresses or network.routes]
    return sorted(networks, key=untimed_first)


def network_at(data: ClusterData, node: str | None, time_us: int | None) -> NodeNetwork | None:
    """Return the network of `node` nearest to `time_us`; if no time is known, the last one."""
    if node is None:
        return None
    networks = networks_of(data, node)
    timed = with_times(networks)
    if time_us is None or not timed:
        return networks[-1] if networks else None
    _, nearest = min(timed, key=lambda entry: abs(entry[0] - time_us))
    return nearest


@per_cluster
def last_networks(data: ClusterData) -> list[NodeNetwork]:
    """Return the last known network of each node."""
    names = dict.fromkeys(file.node for file in data.facts if file.node and isinstance(file.facts, NetworkFacts))
    networks = [network_at(data, name, None) for name in names]
    return [network for network in networks if network is not None]


def routes_to_others(network: NodeNetwork) -> list[Route]:
    """Return the routes that lead to other machines."""
    return [
        route
        for route in network.routes
        if route.interface not in (None, "lo")
        and (route.destination == "default" or _is_shared_subnet(route.destination) or route.gateway is not None)
    ]


def route_to(network: NodeNetwork, ip: Ip) -> Route | None:
    """Return the most specific route to an address."""

    def prefix(route: Route) -> int:
        if route.destination == "default":
            is_ipv6 = route.gateway is not None and ":" in route.gateway
            return 0 if is_ipv6 == (ip.version == _IPV6) else -1
        if network_contains(route.destination, ip):
            return ipaddress.ip_network(route.destination, strict=False).prefixlen
        return -1

    best = max(network.routes, key=prefix, default=None)
    return best if best is not None and prefix(best) >= 0 else None


def are_collected_together(times_us: Iterable[int | None]) -> bool:
    """Say whether outputs show the same moment, as far as their times are known."""
    known_times = [time_us for time_us in times_us if time_us is not None]
    return not known_times or max(known_times) - min(known_times) <= ONE_COLLECTION
