"""Lists a firewall's rules by kind, for users of `ha_report.load`. The diagnosis asks `probe_firewall` instead."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.model.configuration import BlockingRule, ClosedFirewall, MachineFacts
from ha_report.cluster.model.firewall import FirewallRule, PacketFilter
from ha_report.cluster.model.node_system import OutgoingBlock, Setting
from ha_report.cluster.nodes.firewall import MAX_FILTERS, Packet, rule_applies

_ALL_PORTS = range(1 << 16)


def with_summaries(filters: Sequence[PacketFilter]) -> MachineFacts:
    """Return the facts of a file with these filters."""
    summarized = [each for each in filters[:MAX_FILTERS] if not each.is_nat and each.hook != "ingress"]
    rules = _listed_rules(summarized)
    return MachineFacts(
        packet_filters=tuple(filters),
        firewall_rules=tuple(Setting(rule.text, _kind(rule), rule.source) for rule in rules),
        blocking_rules=tuple(_blocking_rules(rules)),
        outgoing_blocks=tuple(block for chain in summarized for block in _outgoing_blocks(chain)),
        closed_firewalls=tuple(filter(None, map(_closed_firewall, summarized))),
    )


def _listed_rules(filters: Sequence[PacketFilter]) -> list[FirewallRule]:
    rules = []
    for packet_filter in filters:
        if not packet_filter.is_from_zones:
            rules.append(packet_filter.policy)
            rules.extend(rule for chain in packet_filter.chains.values() for rule in chain)
    by_line = {rule.source.line: rule for rule in rules if rule and rule.verdict in ("accept", "drop")}
    return [by_line[line] for line in sorted(by_line)]


def _kind(rule: FirewallRule) -> str:
    if rule.verdict == "accept":
        return "accept"
    return "block" if rule.conditions else "policy"


def _value(rule: FirewallRule, field: str) -> str | None:
    condition = rule.condition(field)
    return condition.values[0] if condition else None


def _ports(rule: FirewallRule, field: str = "port") -> list[range]:
    condition = rule.condition(field)
    if condition is None or condition.is_negated:
        return []
    return condition.port_ranges() or []


def _drops_by(rule: FirewallRule, *fields: str) -> bool:
    """Say whether a rule drops packets by nothing but their protocol and these fields."""
    return rule.verdict == "drop" and all(
        condition.field in ("family", "protocol", *fields) and not condition.is_negated for condition in rule.conditions
    )


def _blocking_rules(rules: Sequence[FirewallRule]) -> Iterator[BlockingRule]:
    for rule in rules:
        if _drops_by(rule, "sender", "receiver", "port", "sender-port") and _value(rule, "protocol") in (None, "udp"):
            address = _value(rule, "sender") or _value(rule, "receiver")
            if address:
                address = address.removesuffix("/32").removesuffix("/128")
            if ranges := _ports(rule) or _ports(rule, "sender-port"):
                yield from (BlockingRule(ports, address, rule.source) for ports in ranges)
            elif address:
                yield BlockingRule(None, address, rule.source)


def _outgoing_blocks(packet_filter: PacketFilter) -> Iterator[OutgoingBlock]:
    if packet_filter.direction != "out":
        return
    for rule in packet_filter.chains[packet_filter.first_chain]:
        if rule.verdict != "drop" and rule_applies(rule, Packet("out", None)) is not False:
            return
        protocol, receiver = _value(rule, "protocol"), _value(rule, "receiver")
        is_relevant = protocol in ("icmp", "tcp") or (protocol is None and receiver is not None)
        if is_relevant and _drops_by(rule, "receiver", "port", "icmp-type") and rule.packets != 0:
            yield OutgoingBlock(rule.text, protocol, tuple(_ports(rule)) or None, receiver, rule.source)


def _closed_firewall(packet_filter: PacketFilter) -> ClosedFirewall | None:
    packet = Packet("in", "udp")
    rules = [packet_filter.policy, *packet_filter.chains[packet_filter.first_chain]]
    defaults = [rule for rule in rules if rule and rule.verdict == "drop" and not rule.conditions]
    if not defaults or packet_filter.direction != "in" or packet.ip_version not in packet_filter.ip_versions:
        return None
    ports = []
    for rule in _reachable_rules(packet_filter):
        if rule.verdict in ("accept", "unknown") and rule_applies(rule, packet) is not False:
            ports += _ports(rule) or [_ALL_PORTS]
    return ClosedFirewall(tuple(ports), defaults[-1].source, packet_filter.is_firewalld)


def _reachable_rules(packet_filter: PacketFilter) -> Iterator[FirewallRule]:
    reached, waiting = {packet_filter.first_chain}, [packet_filter.first_chain]
    while waiting:
        for rule in packet_filter.chains.get(waiting.pop(), ()):
            yield rule
            if rule.target and rule.target not in reached:
                reached.add(rule.target)
                waiting.append(rule.target)
