"""The probe of a node's firewall: follows the first packet of a connection through the rules, as the kernel does.

Where it is unknown whether a rule applies, both ways are followed, and the answer holds only if they agree.
Source: nft(8), "Verdict statement".
"""

from collections import defaultdict
from collections.abc import Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import machine_facts
from ha_report.cluster.model.firewall import Direction, FirewallRule, PacketCondition, PacketFilter
from ha_report.cluster.model.probe_state import ProbeState
from ha_report.cluster.nodes.node_network import Ip, ip_of, network_of

_ANY_CLIENT = "any client"  # a sender that may be in any network, but is none of the single hosts that rules name
STRANGER = "stranger"  # a sender in none of the networks that rules name
MAX_FILTERS = 100  # of a node; with more, the answer is unknown
_MAX_DEPTH = 16  # of chains that call each other; beyond it, the answer is unknown
_MAX_PACKETS = 20  # that are tried for one address
_UNNAMED_PORT = 0  # stands for the ports that no rule names
_ECHO_REQUEST = {"echo-request", "any", "8", "128", "255"}

Outcomes = dict[str, FirewallRule | None]  # each verdict that a packet may get, with the last rule that gives it


class Packet(NamedTuple):
    """The first packet of a connection, or a ping. What is unknown is None; a host's name counts as unknown."""

    direction: Direction
    protocol: str | None  # "tcp", "udp", "sctp", "icmp", "icmpv6"
    port: int | None = None
    sender: str | None = None
    receiver: str | None = None
    sender_port: int | None = None
    interfaces: tuple[str, ...] = ()  # it passes one of these
    state: str = "new"  # of its connection; a reply has "established"

    @property
    def ip_version(self) -> int:
        """The version of its addresses; 4 if it has none."""
        ip = ip_of(self.receiver) or ip_of(self.sender)
        return ip.version if ip else 4


class FirewallAnswer(NamedTuple):
    """Whether a firewall stops a packet (broken) or lets it pass (sound)."""

    state: ProbeState
    blocked_by: FirewallRule | None = None  # set if broken; it has no conditions if it refuses all that is not accepted
    accepted_by: FirewallRule | None = None  # a rule, other than a policy, that accepts the packet or may do so


def probe_firewall(data: ClusterData, node: str | None, packet: Packet, *, was_sent: bool = True) -> FirewallAnswer:
    """Say what the firewall of a node does to a packet.

    If such a packet `was_sent`, a rule whose counter is zero cannot be shown to have stopped it.
    """
    filters = filters_of(data, node)
    return probe_filters(filters, packet, was_sent=was_sent) if filters else FirewallAnswer(ProbeState.UNKNOWN)


def probe_filters(filters: Sequence[PacketFilter], packet: Packet, *, was_sent: bool) -> FirewallAnswer:
    """Like `probe_firewall`, for all filters that a node has or would have."""
    if len(filters) > MAX_FILTERS:
        return FirewallAnswer(ProbeState.UNKNOWN)
    state, accepted_by = ProbeState.SOUND, None
    for packet_filter in filters_passed(filters, packet):
        outcomes = outcomes_in(packet_filter, packet)
        if (accept := outcomes.get("accept")) and accept is not packet_filter.policy:
            accepted_by = accept
        drop = outcomes.get("drop")
        is_sure = len(outcomes) == 1 and packet_filter.hook != "ingress"  # which sees only some interfaces
        if drop and is_sure and not (was_sent and drop.packets == 0):
            return FirewallAnswer(ProbeState.BROKEN, blocked_by=drop)
        if "unknown" in outcomes and packet_filter.hook == "prerouting":
            return FirewallAnswer(ProbeState.UNKNOWN)  # the later filters may see another packet, or none
        if set(outcomes) != {"accept"}:
            state = ProbeState.UNKNOWN
    return FirewallAnswer(state, accepted_by=accepted_by)


def filters_for(data: ClusterData, node: str | None, packet: Packet) -> list[PacketFilter]:
    """Return the filters of a node that a packet must pass, those before the routing first."""
    return filters_passed(filters_of(data, node), packet)


def filters_passed(filters: Sequence[PacketFilter], packet: Packet) -> list[PacketFilter]:
    """Like `filters_for`, among these filters."""
    passed = [
        packet_filter
        for packet_filter in filters[:MAX_FILTERS]
        if packet_filter.direction == packet.direction and packet.ip_version in packet_filter.ip_versions
    ]
    return sorted(passed, key=lambda packet_filter: packet_filter.hook not in ("ingress", "prerouting"))


def outcomes_in(packet_filter: PacketFilter, packet: Packet) -> Outcomes:
    """Return what one filter may do to a packet: "accept", "drop" or "unknown"."""
    outcomes = _follow_chain(packet_filter, packet_filter.first_chain, packet, {}, depth=0)
    if "return" in outcomes:
        del outcomes["return"]
        policy = packet_filter.policy
        if policy and policy.verdict == "accept":
            outcomes.setdefault("accept", policy)
        else:
            outcomes[policy.verdict if policy else "unknown"] = policy
    return outcomes


def rule_against_connection(data: ClusterData, node: str, host: str | None, port: int | None) -> FirewallRule | None:
    """Return the rule of a node's firewall that stops its TCP connection to a host, which may be the node itself."""
    packet = Packet("out", "tcp", port, receiver=host)
    rule = probe_firewall(data, node, packet).blocked_by
    if rule is None and (ip := ip_of(host)) and ip.is_loopback:
        return probe_firewall(data, node, packet._replace(direction="in", sender=host)).blocked_by
    return rule


def blocked_only_on(data: ClusterData, spare: str, active: str, packet: Packet) -> list[FirewallRule]:
    """Return the rule that would stop a client on the spare alone, and then any that accepts it on the active node."""
    for sender in (None, _ANY_CLIENT):
        on_spare, on_active = (
            probe_firewall(data, node, packet._replace(sender=sender), was_sent=False) for node in (spare, active)
        )
        if on_spare.blocked_by and on_active.state is not ProbeState.BROKEN:
            return [rule for rule in (on_spare.blocked_by, on_active.accepted_by) if rule]
    return []


def packets_for_address(data: ClusterData, address: str) -> list[Packet]:
    """Return an incoming packet for each rule of any node that names an address as its receiver."""
    packets = []
    for rule in _rules_by_receiver(data).get(address, ()):
        protocol, ports = rule.condition("protocol"), rule.condition("port")
        protocol_name = protocol.values[0] if protocol else "tcp"
        packet = Packet("in", protocol_name, _UNNAMED_PORT, receiver=address)
        if ports and (ranges := ports.port_ranges()):
            packet = packet._replace(port=ranges[0].start)
        packets.append(packet)
    return list(dict.fromkeys(packets))[:_MAX_PACKETS]


@per_cluster
def _rules_by_receiver(data: ClusterData) -> dict[str, list[FirewallRule]]:
    by_receiver = defaultdict(list)
    filters = (row for _, facts in machine_facts(data) for row in facts.packet_filters[:MAX_FILTERS])
    for rule in (rule for row in filters for chain in row.chains.values() for rule in chain):
        if receivers := rule.condition("receiver"):
            for value in receivers.values:
                by_receiver[value.partition("/")[0]].append(rule)
    return by_receiver


@per_cluster
def filters_of(data: ClusterData, node: str | None) -> list[PacketFilter]:
    """Return a node's filters. firewalld's zones count only if the rules that it made of them are incomplete."""
    filters = [*facts.packet_filters for owner, facts in machine_facts(data) if owner == node]
    cut_off = {entry.path for entry in data.inputs if not entry.is_whole}
    if any(row.policy and row.policy.source.file in cut_off for row in filters):
        return []
    in_kernel = [row for row in filters if not row.is_from_zones]
    if any(row.is_firewalld and _is_whole(row) for row in in_kernel[:MAX_FILTERS]):
        return in_kernel
    return filters


def _is_whole(packet_filter: PacketFilter) -> bool:
    chains = packet_filter.chains
    return all(rule.target in chains for rules in chains.values() for rule in rules if rule.target)


def _follow_chain(
    packet_filter: PacketFilter, chain: str, packet: Packet, followed: dict[str, Outcomes], depth: int
) -> Outcomes:
    if chain in followed:
        return dict(followed[chain])
    if chain not in packet_filter.chains or depth > _MAX_DEPTH:
        return {"unknown": None}
    followed[chain] = {"unknown": None}  # for a chain that calls itself
    outcomes: Outcomes = {}
    for rule in packet_filter.chains[chain]:
        applies = rule_applies(rule, packet)
        if applies is False:
            continue
        results: Outcomes = {rule.verdict: rule}
        if rule.target:
            results = _follow_chain(packet_filter, rule.target, packet, followed, depth + 1)
        comes_back = rule.verdict == "jump" and "return" in results
        if comes_back:
            del results["return"]
        outcomes |= results
        if applies and not comes_back:
            break
    else:
        outcomes["return"] = None
    followed[chain] = outcomes
    return dict(outcomes)


def rule_applies(rule: FirewallRule, packet: Packet) -> bool | None:
    """Say whether a packet meets all conditions of a rule; None if that is unknown."""
    applies: bool | None = True
    for condition in rule.conditions:
        has_value = _has_value(packet, condition)
        if has_value is None:
            applies = None
        elif has_value == condition.is_negated:
            return False
    return applies


def _has_value(packet: Packet, condition: PacketCondition) -> bool | None:
    field, values = condition.field, condition.values
    ports = {"port": packet.port, "sender-port": packet.sender_port}
    addresses = {"sender": packet.sender, "receiver": packet.receiver}
    if field in addresses:
        return _is_in_networks(addresses[field], values)
    if ports.get(field) is not None and (ranges := condition.port_ranges()):
        return any(ports[field] in port_range for port_range in ranges)
    if field == "interface" and values == ("lo",):
        ip = ip_of(packet.receiver)
        return ip is not None and ip.is_loopback
    if field == "interface":
        return _is_among_interfaces(packet.interfaces, values)
    if field == "tcp-flags":
        return True if values == ("syn",) and packet.port else None
    names = {"family": {f"ipv{packet.ip_version}"}, "state": {packet.state}, "icmp-type": _ECHO_REQUEST}
    if packet.direction == "in":
        names["receiver-type"] = {"local"}
    if packet.protocol:
        names["protocol"] = {packet.protocol, "all"}
    if field in names:
        return not names[field].isdisjoint(values)
    return None


def _is_among_interfaces(interfaces: tuple[str, ...], values: tuple[str, ...]) -> bool | None:
    patterns = [value.replace("+", "*") for value in values]
    answers = {any(fnmatchcase(name.lower(), pattern) for pattern in patterns) for name in interfaces}
    return answers.pop() if len(answers) == 1 else None


def _is_in_networks(address: str | None, values: tuple[str, ...]) -> bool | None:
    ranges = [bounds for value in values if (bounds := address_range(value))]
    if len(ranges) < len(values):
        return None
    if ip := ip_of(address):
        return any(first.version == ip.version and int(first) <= int(ip) <= int(last) for first, last in ranges)
    if any(int(last) - int(first) + 1 == 2**first.max_prefixlen for first, last in ranges):
        return True
    if address == STRANGER or (address == _ANY_CLIENT and all(first == last for first, last in ranges)):
        return False
    return None


def address_range(value: str) -> tuple[Ip, Ip] | None:
    """Return the first and the last address of a host, a network or a range in a rule."""
    if "-" in value:
        first, last = map(ip_of, value.split("-", 1))
        return (first, last) if first and last else None
    base, _, prefix = value.partition("/")
    network = network_of(base, prefix or (128 if ":" in base else 32))
    return (network.network_address, network.broadcast_address) if network else None
