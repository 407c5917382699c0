"""Whom a closed port should admit, and whether a changed firewall would admit just those.

These are the clients of a working peer, or everybody if there is none, apart from those on the node's own block list.
The addresses are cut into ranges that every rule treats alike, so one packet stands for each range.
"""

from collections.abc import Iterator, Sequence
from ipaddress import IPv4Address, IPv6Address, summarize_address_range
from itertools import pairwise, product
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.model.firewall import FirewallRule, PacketFilter
from ha_report.cluster.model.probe_state import ProbeState
from ha_report.cluster.nodes.firewall import STRANGER, Packet, address_range, filters_of, probe_filters, rule_applies
from ha_report.cluster.nodes.node_network import Ip
from ha_report.cluster.nodes.port_access import has_no_rules, interfaces_for, is_opened_on_other_interface

_MAX_RANGES = 100  # of one IP version; with more, the clients are unknown
_MAX_INTERFACES = 8
_UNNAMED_INTERFACE = "?"  # stands for those that no rule names
_ADDRESS_TYPES: dict[int, type[Ip]] = {4: IPv4Address, 6: IPv6Address}
_VARIES_BY_CLIENT = ("sender", "sender-port", "tcp-flags", "other")

Filters = Sequence[PacketFilter]


class _Range(NamedTuple):
    first: Ip
    last: Ip


class _Way(NamedTuple):
    """A way to the port, as a packet on the node and on the peer."""

    packet: Packet
    on_peer: list[Packet]  # several, if it is not known which interface corresponds


class WantedClients:
    """The clients that a node should admit to the port and address of `packet`, if `peer` is the model."""

    def __init__(self, data: ClusterData, node: str, peer: str | None, packet: Packet) -> None:
        self.peer = peer
        self._data, self._node, self._packet = data, node, packet._replace(sender=None)
        self._own = filters_of(data, node)
        self._block_lists = [_block_list(each, self._packet) for each in self._own]
        self._of_peer = _without_shared_doubts(filters_of(data, peer) if peer else [], self._own, self._packet)
        self._ranges = {version: self._sender_ranges(version) for version in _ADDRESS_TYPES}
        peers_packet = self._packet._replace(interfaces=interfaces_for(data, peer, packet.receiver))
        self._service = _Way(self._packet, [peers_packet])
        self._by_peer = {each: self._peers_verdict(self._service, each) for each in self._ranges[packet.ip_version]}
        self._lacking = [each for each in self._by_peer if self._is_lacking(each)]

    @property
    def is_known(self) -> bool:
        """Whether the verdict of the peer is certain for each sender."""
        return all(self._ranges.values()) and ProbeState.UNKNOWN not in self._by_peer.values()

    @property
    def count(self) -> int:
        """The number of addresses that the peer admits, and the node does not."""
        return sum(map(_size, self._lacking))

    @property
    def example(self) -> Packet:
        """The packet of such a client; there must be one."""
        return self._packet._replace(sender=str(max(self._lacking, key=_size).first))

    def networks(self) -> tuple[str, ...]:
        """Return the hosts and networks for which the node needs a rule; none if that is for all."""
        runs: list[list[_Range]] = [[]]
        for senders, verdict in self._by_peer.items():
            if verdict is ProbeState.SOUND or _verdict(self._block_lists, self._packet, senders) is ProbeState.BROKEN:
                runs[-1].append(senders)
            else:
                runs.append([])
        if len(runs) == 1:
            return ()
        needed = (run for run in runs if not set(run).isdisjoint(self._lacking))
        networks = (each for run in needed for each in summarize_address_range(run[0].first, run[-1].last))
        return tuple(str(each.network_address if each.num_addresses == 1 else each) for each in networks)

    def are_admitted_by(self, changed: Filters) -> bool:
        """Say whether these filters, in place of the node's, would admit the clients and nobody else who is out now."""
        for way in (self._service, *self._other_ways()):
            for senders in self._ranges[way.packet.ip_version]:
                is_wanted = self._peers_verdict(way, senders) is ProbeState.SOUND
                right = {_verdict(self._block_lists, way.packet, senders)} if is_wanted else set()
                if not (is_wanted and way is self._service):
                    right.add(_verdict(self._own, way.packet, senders))
                if _verdict(changed, way.packet, senders) not in right:
                    return False
        return True

    def _is_lacking(self, senders: _Range) -> bool:
        verdicts = (_verdict(filters, self._packet, senders) for filters in (self._own, self._block_lists))
        return self._by_peer[senders] is ProbeState.SOUND and len(set(verdicts)) > 1

    def _peers_verdict(self, way: _Way, senders: _Range) -> ProbeState:
        verdicts = {_verdict(self._of_peer, packet, senders) for packet in way.on_peer}
        return verdicts.pop() if len(verdicts) == 1 else ProbeState.UNKNOWN

    def _other_ways(self) -> Iterator[_Way]:
        """Yield the ways through the node's other interfaces, and to its other addresses."""
        own, peers = self._packet.interfaces, self._service.on_peer[0].interfaces
        others, peers_others = self._interfaces(self._node, but=own), self._interfaces(self.peer, but=peers)
        pairs = [(own, [peers])]
        pairs += [
            ((name,), [(each,) for each in ([name] if name in peers_others else peers_others)]) for name in others
        ]
        # Without a receiver's address, that of the sender gives a packet its version.
        strangers = [self._packet._replace(receiver=STRANGER, sender=str(kind(0))) for kind in _ADDRESS_TYPES.values()]
        for (interfaces, of_peer), packet in product(pairs, (self._packet, *strangers)):
            yield _Way(packet._replace(interfaces=interfaces), [packet._replace(interfaces=each) for each in of_peer])

    def _interfaces(self, node: str | None, but: Sequence[str]) -> list[str]:
        names = [name for name in interfaces_for(self._data, node, None) if name not in but]
        return [*names[:_MAX_INTERFACES], _UNNAMED_INTERFACE]

    def _sender_ranges(self, version: int) -> list[_Range]:
        """Return ranges that cover all addresses, in order; none if there are too many."""
        kind = _ADDRESS_TYPES[version]
        rules = (rule for each in (*self._own, *self._of_peer) for rule in _rules_within_reach(each, self._packet))
        conditions = (each for rule in rules for each in rule.conditions if each.field == "sender")
        named = filter(None, (address_range(value) for each in conditions for value in each.values))
        cuts = {cut for first, last in named if first.version == version for cut in (int(first), int(last) + 1)}
        cuts |= {0, 2 ** kind(0).max_prefixlen}
        if len(cuts) > _MAX_RANGES:
            return []
        return [_Range(kind(start), kind(end - 1)) for start, end in pairwise(sorted(cuts))]


def wanted_clients(data: ClusterData, node: str, packet: Packet) -> WantedClients:
    """Return the clients of the strictest peer that admits, or may admit, somebody whom the node does not."""
    peers = [
        peer for peer in known_nodes(data) if peer != node and (filters_of(data, peer) or has_no_rules(data, peer))
    ]
    models = [WantedClients(data, node, peer, packet) for peer in peers]
    working = [each for each in models if each.count or not each.is_known]
    if working:
        return min(working, key=lambda each: (each.is_known, each.count))
    port = str(packet.protocol), packet.port or 0, str(packet.receiver)
    elsewhere = (each for each in models if is_opened_on_other_interface(data, str(each.peer), *port))
    return next(elsewhere, None) or WantedClients(data, node, None, packet)


def _size(senders: _Range) -> int:
    return int(senders.last) - int(senders.first) + 1


def _verdict(filters: Filters, packet: Packet, senders: _Range) -> ProbeState:
    return probe_filters(filters, packet._replace(sender=str(senders.first)), was_sent=False).state


def _rules_within_reach(packet_filter: PacketFilter, packet: Packet) -> Iterator[FirewallRule]:
    """Yield the rules that may apply to a protocol and port, leaving out the chains for others."""
    chains = [packet_filter.first_chain] if packet_filter.direction == packet.direction else []
    seen = set(chains)
    while chains:
        for rule in packet_filter.chains.get(chains.pop(), ()):
            on_port = tuple(each for each in rule.conditions if each.field in ("protocol", "port"))
            if rule_applies(rule._replace(conditions=on_port), packet) is False:
                continue
            yield rule
            if rule.target and rule.target not in seen:
                seen.add(rule.target)
                chains.append(rule.target)


def _block_list(packet_filter: PacketFilter, packet: Packet) -> PacketFilter:
    """Return a filter without the policy and the rules that drop a packet whoever sends it.

    A chain that only some clients enter keeps its rules, even if all others enter it later, so each chain is there twice.
    """

    def for_all(chain: str) -> str:
        return f"{chain}\n"  # no listing has such a name

    def kept(rules: Sequence[FirewallRule]) -> Iterator[FirewallRule]:
        for rule in rules:
            if rule.target and not any(map(rule.condition, _VARIES_BY_CLIENT)):
                yield rule._replace(target=for_all(rule.target))
            elif not (rule.verdict == "drop" and rule_applies(rule, packet)):
                yield rule

    chains = {for_all(name): list(kept(rules)) for name, rules in packet_filter.chains.items()}
    return packet_filter._replace(
        first_chain=for_all(packet_filter.first_chain),
        chains={**packet_filter.chains, **chains},
        policy=packet_filter.policy and packet_filter.policy._replace(verdict="accept"),
    )


def _without_shared_doubts(filters: Filters, others: Filters, packet: Packet) -> list[PacketFilter]:
    """Leave out the rules that drop on a condition that is not understood, if `others` have the same."""
    shared = {rule.text for each in others for rule in _rules_within_reach(each, packet) if rule.verdict == "drop"}
    example = packet._replace(sender=STRANGER)

    def kept(rules: Sequence[FirewallRule]) -> list[FirewallRule]:
        return [rule for rule in rules if rule.text not in shared or rule_applies(rule, example) is not None]

    return [each._replace(chains={name: kept(rules) for name, rules in each.chains.items()}) for each in filters]
