"""What keeps an IP address from starting on a node.

Source: `findif_check_params()` and `findif()` in heartbeat/findif.sh of resource-agents.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.audit.cause import Cause
from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.evidence.machines.ipaddr2_starts import addresses, segment_of
from ha_report.incident.model import OcfRc
from ha_report.incident.nodes.node_network import NodeNetwork, bare_name, ip_of, network_of
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.audit.move import Move

_MOST_LINES = 3


def address_obstacles(move: Move, network: NodeNetwork, home: NodeNetwork | None) -> Iterator[Cause]:
    """Yield what the network of the new node lacks; `home` is that of the node where the address runs."""
    address, nic = move.parameters.get("ip", ""), bare_name(move.parameters.get("nic", ""))
    if ip_of(address) is None or not network.is_whole:
        return
    if nic and network.interfaces and nic not in (*network.names(), "lo"):
        yield _no_interface(move, network, nic)
    elif not _needs_no_route(move) and (down := network.down_in_segment(address)):  # else the agent sets it up
        sentence = Phrase("The interface {nic} is down on {node}.", nic=down[0][0], node=move.node)
        fix = Phrase("Set it up, also for the next boot:"), networking.SET_UP.given(nic=down[0][0]).on(move.node)
        yield move.obstacle("interface-down", sentence, [source for _, source in down], fix, OcfRc.UNKNOWN_ERROR)
    elif network.addresses and not network.in_segment(address) and not _is_provided(move, address):
        yield from _off_segment(move, network, home, address)


def _needs_no_route(move: Move) -> bool:
    return bool(move.parameters.get("nic") and move.parameters.get("cidr_netmask"))


def _is_provided(move: Move, address: str) -> bool:
    """Return whether another address of the cluster can bring the route with it."""
    others = (resource.parameters for resource, _ in addresses(move.incident) if resource.id != move.name)
    networks = (network_of(other["ip"], other.get("cidr_netmask")) for other in others if other.get("nic"))
    ip = ip_of(address)
    return any(network is not None and ip is not None and ip in network for network in networks)


def _no_interface(move: Move, network: NodeNetwork, nic: str) -> Cause:
    sentence = Phrase("{node} has no interface {nic}.", node=move.node, nic=nic)
    fix = (
        Phrase("Add the interface {nic} to {node}, or rename the one that it has:", nic=nic, node=move.node),
        networking.ADDRESSES.on(move.node),
    )
    sources = [move.source_of("nic"), *[row.source for row in network.interfaces if row.name != "lo"][:_MOST_LINES]]
    return move.obstacle("no-interface", sentence, sources, fix, OcfRc.NOT_CONFIGURED)


def _off_segment(move: Move, network: NodeNetwork, home: NodeNetwork | None, address: str) -> Iterator[Cause]:
    """Yield that no interface is in the network of the address.  With nic and cidr_netmask it starts all the same."""
    own = [row for row in home.addresses if ip_of(row.address) != ip_of(address)] if home is not None else []
    at_home = NodeNetwork(move.node, None, addresses=own).in_segment(address)
    if _needs_no_route(move) and not at_home:
        return
    segment = segment_of(move.incident, address, move.parameters) or address
    sentence = Phrase("{node} has no interface in {segment}.", node=move.node, segment=segment)
    fix = (
        Phrase("Give {node} an address in {segment}. This must then show a route:", node=move.node, segment=segment),
        (networking.ROUTE_TO_IPV6 if ":" in address else networking.CONNECTED_ROUTE).given(ip=address).on(move.node),
    )
    sources = [move.source_of("ip"), *(source for _, source in at_home[:1])]
    sources += [source for _, _, source in network.segments()[:_MOST_LINES]]
    is_certain = not _needs_no_route(move) and ":" not in address  # for IPv6, findif also takes routes over a gateway
    yield move.obstacle("no-segment", sentence, sources, fix, OcfRc.UNKNOWN_ERROR if is_certain else None)
