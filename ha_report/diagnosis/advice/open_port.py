"""Opens a port with the program that manages a node's firewall: firewalld, ufw, iptables or nft.

Sources: firewall-cmd(1), firewalld.richlanguage(5), ufw(8), iptables(8), nft(8).
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.firewall import FirewallRule, PacketFilter
from ha_report.cluster.nodes.firewall import STRANGER, Packet, address_range, filters_for, rule_applies
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.port_access import (
    client_packet,
    filters_in_the_way,
    is_catch_all,
    senders_admitted_by_peers,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.fixed_commands import networking
from ha_report.results.command import Command
from ha_report.results.step import Step, Steps

_PLAIN_NAMES = lazy_compile(r"\w[\w./-]*(?: \w[\w./-]*)*")  # nft parses its arguments again, so quotes do not help
_PLAIN_ADDRESSES = lazy_compile(r"[0-9a-f.:/-]+")
_ZONE_DISPATCH = lazy_compile(r"(?:filter_)?INPUT_(?:ZONES(?:_SOURCE)?|POLICIES)")
_ZONE_CHAIN = lazy_compile(r"(?:filter_)?IN_(?!policy_)(\S+)")
_IPV6 = 6


class Opening(NamedTuple):
    """What a firewall is to let through."""

    packet: Packet  # an example, with the protocol and the port
    hosts: tuple[str, ...] = ()  # the addresses or networks at the other end; none: all
    service: str | None = None  # firewalld's name for the port, together with those that belong to it


class _Repair(NamedTuple):
    commands: list[Command]
    lasts: bool


def steps_to_open_port(data: ClusterData, node: str, protocol: str, port: int, address: str | None = None) -> Steps:
    """Return the step that opens a port for clients: for those that the other nodes admit, or else for all."""
    packet = client_packet(data, node, protocol, port, address)
    admitted = senders_admitted_by_peers(data, protocol, port, address)
    hosts = tuple(host for host in admitted if _PLAIN_ADDRESSES.fullmatch(host) and address_range(host))
    if hosts and (bounds := address_range(hosts[0])):
        packet = packet._replace(sender=str(bounds[0]))
    return (step_to_open(data, node, [Opening(packet, hosts)]),)


def step_to_open(data: ClusterData, node: str, openings: Sequence[Opening]) -> Step:
    """Return a step with a command for each filter that is in the way, or without any if one of them is not known."""
    ports = ", ".join(dict.fromkeys(f"{each.packet.port}/{each.packet.protocol}" for each in openings))
    words = {"node": node, "ports": ports}
    found = [repair for opening in openings for repair in _repairs(data, node, opening)]
    repairs = [repair for repair in found if repair]
    if not repairs or len(repairs) < len(found):
        return Step(Phrase("Open {ports} in the firewall of {node}, and in its saved rules.", **words))
    all_commands = [command.on(node) for repair in repairs for command in repair.commands]
    commands = reversed(dict.fromkeys(reversed(all_commands)))  # one that saves the rules stays last
    if all(repair.lasts for repair in repairs):
        return Step.run(Phrase("Open {ports} in the firewall of {node}, now and permanently:", **words), *commands)
    sentence = Phrase(
        "Open {ports} in the firewall of {node}. This lasts only until a reboot or a reload of the firewall, so add"
        " the same to its saved rules:",
        **words,
    )
    return Step.run(sentence, *commands)


def _repairs(data: ClusterData, node: str, opening: Opening) -> Iterator[_Repair | None]:
    filters = filters_for(data, node, opening.packet)
    for position, drop in filters_in_the_way(data, node, opening.packet).items():
        packet_filter = filters[position]
        if packet_filter.is_firewalld:
            yield _with_firewalld(packet_filter, drop, opening)
        elif not _PLAIN_NAMES.fullmatch(f"{packet_filter.table} {packet_filter.first_chain}"):
            yield None
        elif packet_filter.program == "nft":
            yield _with_nft(packet_filter, opening)
        elif any("-" in host for host in opening.hosts):
            yield None  # a range of addresses
        elif _is_up_to_ufw(packet_filter, drop):
            yield _with_ufw(drop, opening)
        else:
            yield _with_iptables(data, node, packet_filter, opening)


def _with_firewalld(packet_filter: PacketFilter, drop: FirewallRule, opening: Opening) -> _Repair | None:
    packet = opening.packet
    if packet_filter.hook != "input":
        return None
    if packet_filter.is_from_zones or is_catch_all(drop):
        priority = ""
    elif any(chain.endswith("_pre") for chain in packet_filter.chains):
        priority = " priority=-32768"  # ahead of the rich rule that refuses it
    else:
        return None
    accept = f"port port={packet.port} protocol={packet.protocol} accept"
    if opening.service and not priority:
        additions = [("service", opening.service)]
    elif opening.hosts:
        rule = f"rule{priority} family=ipv{packet.ip_version}"
        additions = [("rich-rule", f"{rule} source address={host} {accept}") for host in opening.hosts]
    elif priority:
        additions = [("rich-rule", f"rule{priority} {accept}")]
    else:
        additions = [("port", f"{packet.port}/{packet.protocol}")]
    zone = _zone_of(packet_filter, packet)
    templates = (networking.OPEN_ZONE, networking.OPEN_ZONE_PERMANENTLY)
    return _Repair(
        [template.fill(zone=zone, kind=kind, opening=text) for kind, text in additions for template in templates],
        lasts=True,
    )


def _zone_of(packet_filter: PacketFilter, packet: Packet) -> str | None:
    """Return the zone to which firewalld's rules hand a packet; None if it may be one of several."""
    if packet_filter.is_from_zones:
        return packet_filter.table or None
    dispatch = sorted(filter(_ZONE_DISPATCH.fullmatch, packet_filter.chains), reverse=True)  # senders come first
    zones = set()
    for rule in (rule for chain in dispatch for rule in packet_filter.chains[chain]):
        zone = _ZONE_CHAIN.fullmatch(rule.target or "")
        applies = rule_applies(rule, packet._replace(sender=packet.sender or STRANGER))
        if zone and applies is not False:
            zones.add(zone[1])
            if applies:
                break
    return zones.pop() if len(zones) == 1 else None


def _is_up_to_ufw(packet_filter: PacketFilter, drop: FirewallRule) -> bool:
    """Say whether ufw runs, and its users' rules come before the one that drops."""
    chains = {name: rules for name, rules in packet_filter.chains.items() if name.startswith(("ufw-", "ufw6-"))}
    later_chains = [rules for name, rules in chains.items() if "-before-" not in name]
    is_running = any("-user-" in name for name in chains)
    return is_running and (drop is packet_filter.policy or any(drop in rules for rules in later_chains))


def _with_ufw(drop: FirewallRule, opening: Opening) -> _Repair | None:
    packet = opening.packet
    names = {"direction": packet.direction, "protocol": str(packet.protocol), "port": str(packet.port)}
    other_end, own_end = ("sender", "receiver") if packet.direction == "in" else ("receiver", "sender")
    own_address: str | None = "any"
    if drop.conditions:
        names["prepend"] = "prepend"
        if not drop.condition(own_end):  # ufw skips a rule that differs from an existing one only in its verdict
            own_address = packet.receiver if packet.direction == "in" else packet.sender
    if own_address is None:
        return None
    ends = [{other_end: host, own_end: own_address} for host in opening.hosts or ("any",)]
    return _Repair([networking.OPEN_UFW.fill(**names, **each) for each in ends], lasts=True)


def _with_nft(packet_filter: PacketFilter, opening: Opening) -> _Repair:
    packet, hosts = opening.packet, opening.hosts
    rule = f"{packet.protocol} dport {packet.port} accept"
    if hosts:
        header = "ip6" if packet.ip_version == _IPV6 else "ip"
        field = "saddr" if packet.direction == "in" else "daddr"
        values = hosts[0] if len(hosts) == 1 else f"{{ {', '.join(hosts)} }}"
        rule = f"{header} {field} {values} {rule}"
    family, _, table = packet_filter.table.partition(" ")
    command = networking.OPEN_NFTABLES.fill(family=family, table=table, chain=packet_filter.first_chain, rule=rule)
    return _Repair([command], lasts=False)


def _with_iptables(data: ClusterData, node: str, packet_filter: PacketFilter, opening: Opening) -> _Repair:
    packet, program = opening.packet, packet_filter.program or "iptables"
    names = {"table": packet_filter.table, "chain": packet_filter.first_chain, "port": str(packet.port)}
    if opening.hosts:
        names |= {"side": "-s" if packet.direction == "in" else "-d", "hosts": ",".join(opening.hosts)}
    insertion = networking.OPEN_IPTABLES.fill(iptables=program, protocol=packet.protocol, **names)
    enabled = {unit.name for unit in system_of(data, node).unit_files if unit.state == "enabled"}
    service = program.removesuffix("-legacy")
    if "netfilter-persistent.service" in enabled:
        return _Repair([insertion, networking.SAVE_NETFILTER], lasts=True)
    if f"{service}.service" in enabled:
        return _Repair([insertion, networking.SAVE_IPTABLES.fill(iptables=service)], lasts=True)
    return _Repair([insertion], lasts=False)
