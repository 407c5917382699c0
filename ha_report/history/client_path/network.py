"""Checks the nodes' networks: that only the right node has an address, and has a link and a default route.

Each check answers HOLDS, BROKEN, DIFFERS (suspect, but clients may get through), or by default UNKNOWN. A `NodeNetwork`
is what ip or ifconfig printed on one node; its `collection` is the set of files that it was collected with.
"""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type, configurations, multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, quotes
from ha_report.cluster.model.client_path import Check, Question, Verdict
from ha_report.cluster.model.configuration import Address, ConfiguredResource, Interface, NetworkFacts, Route
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.nodes.node_network import (
    NodeNetwork,
    are_collected_together,
    base_interface_name,
    ip_of,
    last_networks,
    network_at,
)
from ha_report.history.client_path.node_look import has_pending_operation, sampled_status, was_started_after
from ha_report.history.client_path.ties import tie_of
from ha_report.history.conflicting_memberships import separated_nodes
from ha_report.history.nodes.address_look import unconfirmed_addresses
from ha_report.history.nodes.partitions import partitions

_MAX_LINES = 3  # of the addresses that a node has instead
_DEFAULTS = ("default", "0.0.0.0/0", "::/0")


def check_held(data: ClusterData, network: NodeNetwork, resource: ConfiguredResource, address: str) -> Check:
    """Check whether the node of `network` has `address`, which belongs to `resource`.

    - The address is listed: HOLDS. But it is BROKEN if it failed IPv6's duplicate address detection, as the kernel then
      does not use it.
    - It is missing from an output that would show it, and that has all interfaces, as the presence of "lo" suggests:
      BROKEN.
    - It is missing from such an output without "lo", which may be an excerpt: DIFFERS, if there is a status other than
      a CIB to compare with.
    - Otherwise: UNKNOWN.
    """
    if assigned := network.find_address(address):
        is_refused = ":" in address and any(" dadfailed" in line.text for line in _lines_on(data, network, address))
        return Check(Question.HELD, Verdict.BROKEN if is_refused else Verdict.HOLDS, (assigned.source,))
    listed = _listed_by_ip(data, network.node, network.collection)
    # ifconfig shows a second IPv4 address of an interface only if that has a label.
    has_label = agent_type(resource.agent) == "IPaddr" or bool(resource.parameters.get("iflabel"))
    would_show_address = network.is_whole and network.addresses and (listed or has_label)
    if not would_show_address:
        return Check(Question.HELD)  # without a verdict, the answer is "unknown"
    others = [row.source for row in listed or network.addresses if row.scope in ("global", None)]
    if not others:  # a member has some address, so an output without any was cut short
        return Check(Question.HELD)
    if any(base_interface_name(name) not in (*network.names(), "lo") for name, _ in network.in_segment(address)):
        return Check(Question.HELD)  # a route names the interface for the address, which the output leaves out
    elsewhere = tuple(other.node for other, _ in holders_of(data, address) if other.node != network.node)
    has_all_interfaces = any(row.interface == "lo" for row in network.addresses)
    status = sampled_status(data)
    if not has_all_interfaces and (status is None or status.format == "cib"):
        return Check(Question.HELD)  # these are two excerpts, which may be from different times
    verdict = Verdict.BROKEN if has_all_interfaces else Verdict.DIFFERS
    return Check(Question.HELD, verdict, tuple(others[:_MAX_LINES]), nodes=elsewhere)


@per_cluster
def _listed_by_ip(data: ClusterData, node: str, collection: str) -> list[Address]:
    """Return the addresses of `node` in `collection` that ip listed, as opposed to ifconfig."""
    by_ifconfig = {entry.path for entry in data.inputs if entry.format == "ifconfig"}
    own = (file for file in data.facts if file.node == node and file.file.startswith(collection))
    outputs = (file.facts for file in own if file.file not in by_ifconfig and isinstance(file.facts, NetworkFacts))
    return [*facts.addresses for facts in outputs]


def _lines_on(data: ClusterData, network: NodeNetwork, address: str) -> tuple[Evidence, ...]:
    """Return the lines in which ip lists `address` for the node of `network`."""
    rows = _listed_by_ip(data, network.node, network.collection)
    return quotes(data, [row.source for row in rows if ip_of(row.address) == ip_of(address)])


def holders_of(data: ClusterData, address: str) -> list[tuple[NodeNetwork, Address]]:
    """Return the nodes that answer for an address.  One on the loopback interface is there for a load balancer."""
    held = ((network, network.find_address(address)) for network in last_networks(data))
    return [(network, row) for network, row in held if row and base_interface_name(row.interface) != "lo"]


@per_cluster
def check_alone(data: ClusterData, resource: str, address: str) -> Check:
    """Check that no second node has `address`, which belongs to `resource`.

    Interfaces that are down do not count. The check HOLDS if at most one node has the address, and the networks of
    several nodes are known. It is BROKEN if several nodes had it at the same moment. It is UNKNOWN if the address is
    meant to be on several nodes, if it may have moved while the nodes were collected, or if the cluster was split, as
    the split is then the fault to report.
    """
    if resource in multi_node_resources(data) or tie_of(data, resource).is_balanced:
        return Check(Question.ALONE)
    holders = [(network, row) for network, row in holders_of(data, address) if not _is_cut_off(network, row)]
    sources = tuple(row.source for _, row in holders)
    nodes = tuple(sorted(network.node for network, _ in holders))
    if len(holders) <= 1:
        return Check(Question.ALONE, Verdict.HOLDS if len(last_networks(data)) > 1 else Verdict.UNKNOWN, sources)
    is_one_collection = len({network.collection for network, _ in holders}) == 1
    is_one_moment = is_one_collection and are_collected_together(network.time_us for network, _ in holders)
    if not is_one_moment or partitions(data) or separated_nodes(data) is not None:
        return Check(Question.ALONE)
    first_seen = min((network for network, _ in holders), key=lambda network: network.time_us or END_OF_TIME)
    has_arrived = any(was_started_after(data, resource, node, first_seen) for node in nodes)
    is_moving = has_arrived or has_pending_operation(data, tie_of(data, resource).members)
    if is_moving or resource in unconfirmed_addresses(data):
        return Check(Question.ALONE)  # it may have moved between the looks at two nodes
    return Check(Question.ALONE, Verdict.BROKEN, sources, nodes=nodes)


def _is_cut_off(network: NodeNetwork, assigned: Address) -> bool:
    """Say whether the interface that has the address `assigned` is down in `network`."""
    interface = interface_named(network, assigned.interface)
    return interface is not None and interface.up is False


def interface_named(network: NodeNetwork, name: str) -> Interface | None:
    """Return the interface in `network` that has `name` as name or label."""
    wanted = base_interface_name(name)
    return next((each for each in network.interfaces if base_interface_name(each.name) == wanted), None)


def interface_for(network: NodeNetwork, resource: ConfiguredResource, address: str) -> Interface | None:
    """Return the interface that `resource` would put `address` on, on the node of `network`; None if unknown.

    That is the one in the parameter nic, or else one in the address's subnet, preferably with a link.
    """
    if "nic" in resource.by_rule:  # a rule chooses the value, so it may differ between nodes
        return None
    nic = resource.parameters.get("nic")
    names = [nic] if nic else [name for name, _ in network.in_segment(address)]
    interfaces = filter(None, (interface_named(network, name) for name in names))
    return max(interfaces, key=lambda interface: bool(interface.carrier), default=None)


def check_carrier(data: ClusterData, network: NodeNetwork, interface: Interface | None, address: str) -> Check:
    """Check whether `interface`, which carries `address`, has a link.

    A missing link is BROKEN, but only DIFFERS if clients may arrive through another interface:

    - Another interface in the same network has a link. Linux answers for all its addresses on every interface.
    - The address is a /32 or /128 outside the node's networks, and `interface` is up. It may then be routed to the
      node.
    """
    if interface is None:
        return Check(Question.CARRIER)
    assigned = network.find_address(address)
    sources = (interface.source, *([assigned.source] if assigned else []))
    if interface.carrier:
        return Check(Question.CARRIER, Verdict.HOLDS, sources)
    if not lacks_link(data, network, interface):
        return Check(Question.CARRIER)
    in_segment = [interface_named(network, name) for name, _ in network.in_segment(address)]
    has_stand_in = any(other and other.carrier for other in in_segment)
    is_routed = assigned is not None and assigned.prefix in (32, 128) and not in_segment and interface.up is True
    return Check(Question.CARRIER, Verdict.DIFFERS if has_stand_in or is_routed else Verdict.BROKEN, sources)


def lacks_link(data: ClusterData, network: NodeNetwork, interface: Interface) -> bool:
    """Say whether an interface is known to be down, or to have no carrier."""
    return interface.up is False or (interface.carrier is False and not _may_be_old_flags(data, network, interface))


def _may_be_old_flags(data: ClusterData, network: NodeNetwork, interface: Interface) -> bool:
    """Say whether `interface` may lack LOWER_UP only because ip is too old: "lo" lacks the flag too."""
    loopback = interface_named(network, "lo")
    is_stated = any("NO-CARRIER" in line.text for line in quotes(data, [interface.source]))
    return loopback is not None and loopback.carrier is False and not is_stated


def check_route(data: ClusterData, network: NodeNetwork, address: str, peers: Iterable[str]) -> Check:
    """Check whether `network` lacks a default route that `peers` have, for the family of `address`."""
    is_ipv6 = ":" in address
    if own := _default_route(network, is_ipv6=is_ipv6):
        return Check(Question.ROUTE, Verdict.HOLDS, (own.source,))
    listed = [route for route in network.routes if (":" in route.destination) == is_ipv6]
    if not (listed and network.is_whole) or _cluster_sets_default_route(data):
        return Check(Question.ROUTE)
    networks = filter(None, (network_at(data, peer, None) for peer in peers))
    routes = {other.node: route for other in networks if (route := _default_route(other, is_ipv6=is_ipv6))}
    if not routes:
        return Check(Question.ROUTE)
    route = next(iter(routes.values()))
    return Check(Question.ROUTE, Verdict.DIFFERS, (route.source, listed[0].source), nodes=tuple(routes), route=route)


def _default_route(network: NodeNetwork, *, is_ipv6: bool) -> Route | None:
    """Return a default route of `network`, from any table.  A route without a gateway counts for both families."""
    defaults = (route for route in network.routes if route.destination in _DEFAULTS and route.interface != "lo")
    return next((route for route in defaults if route.gateway is None or (":" in route.gateway) == is_ipv6), None)


@per_cluster
def _cluster_sets_default_route(data: ClusterData) -> bool:
    latest = next(configurations(data), None)
    routes = (each for each in (latest.resources if latest else ()) if agent_type(each.agent) == "Route")
    return any(route.parameters.get("destination") in _DEFAULTS for route in routes)
