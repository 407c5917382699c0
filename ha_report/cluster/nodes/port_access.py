"""Who gets through a node's firewall to a port: everybody, some clients, or nobody.

A verdict other than "unknown" rests on packets whose way through the rules is certain.
"""

from collections.abc import Iterator
from enum import Enum
from itertools import islice
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.model.core import EMPTY_FILE
from ha_report.cluster.model.firewall import Destination, FirewallRule, PacketFilter
from ha_report.cluster.model.probe_state import ProbeState
from ha_report.cluster.nodes.firewall import (
    STRANGER,
    FirewallAnswer,
    Packet,
    address_range,
    filters_for,
    filters_of,
    outcomes_in,
    probe_firewall,
    rule_applies,
)
from ha_report.cluster.nodes.node_network import base_interface_name, network_at
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.bundle_format import EMPTY

_MAX_SENDERS = 12  # that are tried for one port
_MAX_INTERFACES = 6
_MAX_SINGLED_OUT = 16  # ports in a range; a wider one says nothing about any of them
_NEW_PORT = lazy_compile(r"(?: to \S*:| --to-ports | --to-destination \S*:| --on-port )(\d{1,5})\b")


class Access(Enum):
    """Who gets through to a port."""

    DROPPED = "dropped"  # nobody, except programs on the node itself
    OPEN = "open"
    RESTRICTED = "restricted"  # only some senders, or only through some interfaces
    UNKNOWN = "unknown"


class PortAccess(NamedTuple):
    """The verdict on a port, with the rule or policy that drops it, or else the rules that accept it."""

    access: Access
    rules: tuple[FirewallRule, ...] = ()


def is_catch_all(rule: FirewallRule) -> bool:
    """Say whether a rule or policy names no port and no address."""
    return not any(map(rule.condition, ("port", "sender-port", "sender", "receiver")))


def port_access(data: ClusterData, node: str, protocol: str, port: int, address: str | None = None) -> PortAccess:
    """Say who gets through the firewall of a node to a port, on the interface of an address; without one, over IPv4."""
    if not filters_of(data, node):
        return PortAccess(Access.OPEN if has_no_rules(data, node) else Access.UNKNOWN)
    packet = Packet("in", protocol, port, receiver=address, interfaces=interfaces_for(data, node, address))
    answer = _ask(data, node, packet)
    if answer.blocked_by:
        is_redirected = any(_leads_to_port(each, port) for each in filters_for(data, node, packet))
        return PortAccess(Access.UNKNOWN) if is_redirected else PortAccess(Access.DROPPED, (answer.blocked_by,))
    if answer.state is ProbeState.SOUND:
        return PortAccess(Access.OPEN, (answer.accepted_by,) if answer.accepted_by else ())
    return _access_by_samples(data, node, packet)


def _access_by_samples(data: ClusterData, node: str, packet: Packet) -> PortAccess:
    """Try several senders and interfaces.  A port is restricted if some get through and others are dropped."""
    answers = [
        _ask(data, node, packet._replace(sender=sender, interfaces=interfaces))
        for sender in _senders_to_try(data, node, packet)
        for interfaces in _interfaces_to_try(data, node, packet)
    ]
    admitted = [each for each in answers if each.state is ProbeState.SOUND]
    if admitted and any(each.blocked_by for each in answers):
        rules = dict.fromkeys(each.accepted_by for each in admitted if each.accepted_by)
        return PortAccess(Access.RESTRICTED, tuple(rules))
    return PortAccess(Access.UNKNOWN)


def admits_strangers(data: ClusterData, node: str, protocol: str, port: int, address: str) -> bool:
    """Say whether a client whom no rule names surely gets through."""
    if not filters_of(data, node):
        return has_no_rules(data, node)
    return _ask(data, node, client_packet(data, node, protocol, port, address)).state is ProbeState.SOUND


def dropping_rules(data: ClusterData, node: str, protocol: str, port: int, address: str) -> list[FirewallRule]:
    """Return the rules that drop a client whom no rule names, or else those that may."""
    return list(filters_in_the_way(data, node, client_packet(data, node, protocol, port, address)).values())


def rules_for_port(data: ClusterData, node: str, protocol: str, port: int, address: str) -> list[FirewallRule]:
    """Return the rules that single a port out, and let clients in to it on an address."""
    return [rule for rule in _openings(data, node, protocol, port, address).values() if _singles_out(rule, port)]


def is_opened_on_other_interface(data: ClusterData, node: str, protocol: str, port: int, address: str) -> bool:
    """Say whether a rule singles a port out on any interface, as for clients that come through a tunnel."""
    packets = (
        Packet("in", protocol, port, receiver=address, interfaces=(each,)) for each in _interfaces_of(data, node)
    )
    accepting = (_ask(data, node, packet).accepted_by for packet in packets)
    return any(rule and _singles_out(rule, port) for rule in accepting)


def _singles_out(rule: FirewallRule, port: int) -> bool:
    ports = rule.condition("port")
    ranges = ports.port_ranges() if ports and not ports.is_negated else None
    return any(port in each and len(each) <= _MAX_SINGLED_OUT for each in ranges or ())


def diverting_rule(data: ClusterData, node: str, protocol: str, port: int, address: str) -> FirewallRule | None:
    """Return the rule that sends all clients of a port to one destination, unless another rule leads to that port."""
    packet = client_packet(data, node, protocol, port, address)._replace(sender=None)
    filters = [each for each in filters_for(data, node, packet) if each.hook == "prerouting"]
    rule = _first_undecided_rule(filters, packet)
    if rule is None or rule.destination is None:
        return None
    if any(_leads_to_port(packet_filter, port) for packet_filter in filters):
        return None
    is_always_diverted = False
    for packet_filter in filters:
        outcomes = set(outcomes_in(_dropping_at(rule.destination, packet_filter), packet))
        if "unknown" in outcomes:
            return None  # some clients may be sent elsewhere
        if outcomes == {"drop"}:
            is_always_diverted = True
    return rule if is_always_diverted else None


def _first_undecided_rule(filters: list[PacketFilter], packet: Packet) -> FirewallRule | None:
    """Return the first rule whose effect on a packet is "unknown", as that of a NAT rule is."""
    for packet_filter in filters:
        rule = outcomes_in(packet_filter, packet).get("unknown")
        if rule:
            return rule
    return None


def _dropping_at(destination: Destination, packet_filter: PacketFilter) -> PacketFilter:
    """Return a copy of a filter in which the rules that redirect to `destination` drop the packet instead.

    Every NAT rule has the outcome "unknown".  In the copy, "drop" means that a packet goes to this destination.
    """
    chains = {}
    for name, rules in packet_filter.chains.items():
        new_rules = []
        for rule in rules:
            new_rules.append(rule._replace(verdict="drop") if rule.destination == destination else rule)
        chains[name] = new_rules
    return packet_filter._replace(chains=chains)


def peer_openings(
    data: ClusterData, node: str, protocol: str, port: int, address: str | None = None
) -> dict[str, FirewallRule]:
    """Return each peer's rule for a port, if the node has none, and so may drop the clients that the peer admits."""
    if _openings(data, node, protocol, port, address):
        return {}
    packet = client_packet(data, node, protocol, port, address)
    rules: dict[str, FirewallRule] = {}
    for peer in known_nodes(data):
        for sender, rule in _openings(data, peer, protocol, port, address).items():
            if _is_stricter(data, node, peer, packet._replace(sender=sender)):
                rules.setdefault(peer, rule)
    return rules


def client_packet(data: ClusterData, node: str, protocol: str, port: int, address: str | None) -> Packet:
    """Return the packet of a client whom no rule names, on the interface where the node has or would have an address."""
    return Packet("in", protocol, port, STRANGER, address, interfaces=interfaces_for(data, node, address))


def interfaces_for(data: ClusterData, node: str | None, address: str | None) -> tuple[str, ...]:
    """Return the interface of a node that has an address, else those in its subnet, else all."""
    network = network_at(data, node, None)
    if network is None or address is None:
        return _interfaces_of(data, node)
    held = network.find_address(address)
    names = [held.interface] if held else [name for name, _ in network.in_segment(address)]
    reachable = (name for name in names if name != "lo" and not name.startswith("dummy"))  # no packet arrives on these
    return tuple(map(base_interface_name, reachable)) or _interfaces_of(data, node)


def filters_in_the_way(data: ClusterData, node: str | None, packet: Packet) -> dict[int, FirewallRule]:
    """Return the rules that drop a packet, or else those that may, by their filter's position in `filters_for`."""
    outcomes = [outcomes_in(packet_filter, packet) for packet_filter in filters_for(data, node, packet)]
    drops = {position: drop for position, each in enumerate(outcomes) if (drop := each.get("drop"))}
    certain = {position: drop for position, drop in drops.items() if len(outcomes[position]) == 1}
    return certain or {position: drop for position, drop in drops.items() if not drop.conditions}


def _ask(data: ClusterData, node: str, packet: Packet) -> FirewallAnswer:
    return probe_firewall(data, node, packet, was_sent=False)


def has_no_rules(data: ClusterData, node: str) -> bool:
    """Say whether the latest collection listed the node's rules, and there were none."""
    if not data.manifests:  # `status` writes no manifest, and keeps only the outputs of commands that succeeded
        skipped = {entry.path: entry.skipped for entry in data.inputs}
        return skipped.get(f"{node}/firewall.txt") == EMPTY_FILE and f"{node}/listeners.txt" in skipped
    latest = max(data.manifests.values(), key=lambda manifest: manifest.created)
    items = (item for record in latest.nodes if record.name == node for item in record.items)
    return any(item.name == "firewall.txt" and item.status == EMPTY for item in items)


def _interfaces_of(data: ClusterData, node: str | None) -> tuple[str, ...]:
    network = network_at(data, node, None)
    return tuple(network.names()) if network and network.is_whole and network.addresses else ()


def _rules_of(packet_filter: PacketFilter) -> Iterator[FirewallRule]:
    return (rule for chain in packet_filter.chains.values() for rule in chain)


def _leads_to_port(packet_filter: PacketFilter, port: int) -> bool:
    """Say whether a filter sends packets for another port to this one."""
    rewriting = (rule for rule in _rules_of(packet_filter) if rule.verdict == "unknown")
    return packet_filter.hook == "prerouting" and any(str(port) in _NEW_PORT.findall(rule.text) for rule in rewriting)


def _rules_that_may_apply(data: ClusterData, node: str, packet: Packet) -> Iterator[FirewallRule]:
    rules = (rule for packet_filter in filters_for(data, node, packet) for rule in _rules_of(packet_filter))
    return (rule for rule in rules if rule_applies(rule, packet) is not False)


def _senders_to_try(data: ClusterData, node: str, packet: Packet) -> list[str]:
    """Return a stranger, and an address for each rule that names senders; those for this port come first."""
    rules = _rules_that_may_apply(data, node, packet._replace(sender=None))
    senders: dict[str, None] = {}
    for rule in sorted(rules, key=lambda rule: not rule.condition("port")):
        condition = rule.condition("sender")
        bounds = address_range(condition.values[0]) if condition else None
        if bounds and bounds[0].version == packet.ip_version:
            senders[str(bounds[0])] = None
    return [STRANGER, *islice(senders, _MAX_SENDERS)]


def _interfaces_to_try(data: ClusterData, node: str, packet: Packet) -> list[tuple[str, ...]]:
    """Return each interface alone; if they are unknown, those that rules name, and one that none does."""
    conditions = (rule.condition("interface") for rule in _rules_that_may_apply(data, node, packet))
    named = [value for condition in conditions if condition for value in condition.values if value != "lo"]
    if not named:
        return [packet.interfaces]
    names = packet.interfaces or ("", *named)
    return [(name,) for name in islice(dict.fromkeys(names), _MAX_INTERFACES)]


@per_cluster
def _openings(data: ClusterData, node: str, protocol: str, port: int, address: str | None) -> dict[str, FirewallRule]:
    """Map each sample sender to the rule that lets it in, if that rule names a port or a receiving address."""
    packet = client_packet(data, node, protocol, port, address)
    rules = {}
    for sender in _senders_to_try(data, node, packet):
        rule = _ask(data, node, packet._replace(sender=sender)).accepted_by
        if rule and _names_target(rule):
            rules[sender] = rule
    return rules


def _names_target(rule: FirewallRule) -> bool:
    ports, receivers = rule.condition("port"), rule.condition("receiver")
    if ports:
        return not ports.is_negated and ports.port_ranges() is not None
    return receivers is not None and not receivers.is_negated


def _is_stricter(data: ClusterData, node: str, peer: str, packet: Packet) -> bool:
    """Say whether a node drops a packet, or may do so and has no way to accept it that the peer lacks."""
    if _ask(data, node, packet).blocked_by:
        return True
    if not filters_in_the_way(data, node, packet):
        return False
    own_rules = _rules_that_may_accept(data, node, packet)
    peer_rules = _rules_that_may_accept(data, peer, packet)
    return own_rules < peer_rules


def _rules_that_may_accept(data: ClusterData, node: str, packet: Packet) -> set[str]:
    return {rule.text for rule in _rules_that_may_apply(data, node, packet) if rule.verdict != "drop"}
