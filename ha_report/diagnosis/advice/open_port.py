"""Opens a port with the program that manages a node's firewall: firewalld, ufw, iptables or nft.

A command is printed only after its rule has been tried on our model of that firewall.
Sources: firewall-cmd(1), firewalld.richlanguage(5), ufw(8), iptables(8), nft(8).
"""

from collections.abc import Iterator, Sequence
from itertools import product
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.model.firewall import FirewallRule, PacketCondition, PacketFilter
from ha_report.cluster.nodes.firewall import (
    STRANGER,
    Packet,
    filters_for,
    filters_of,
    outcomes_in,
    rule_applies,
)
from ha_report.cluster.nodes.node_network import ip_of
from ha_report.cluster.nodes.port_access import Access, client_packet, filters_in_the_way, is_catch_all, port_access
from ha_report.cluster.nodes.port_clients import WantedClients, wanted_clients
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.fixed_commands import networking
from ha_report.results.command import Command
from ha_report.results.step import Step, Steps

_PLAIN_NAMES = lazy_compile(r"\w[\w./-]*(?: \w[\w./-]*)*")  # nft parses its arguments again, so quotes do not help
_PLAIN_INTERFACE = lazy_compile(r"\w[\w.-]*")
_ZONE_DISPATCH = lazy_compile(r"(?:filter_)?INPUT_(?:ZONES(?:_SOURCE)?|POLICIES)")
_ZONE_CHAIN = lazy_compile(r"(?:filter_)?IN_(?!policy_)(\S+)")
_IPV6 = 6
_MAX_HOSTS = 12  # networks of clients; if they need more, the step has no command


class Opening(NamedTuple):
    """What a firewall is to let through."""

    packet: Packet  # an example, with the protocol and the port
    hosts: tuple[str, ...] = ()  # the addresses or networks at the other end; none: all
    service: str | None = None  # firewalld's name for the port, together with those that belong to it
    interface: str | None = None  # if only packets that come in through it are to pass
    address: str | None = None  # if only packets for this address of the node are to pass
    is_last: bool = False  # the rule follows the others in its chain, where it can


class _Repair(NamedTuple):
    """The commands that add a rule to one filter, and where that rule ends up."""

    commands: Sequence[Command]
    opening: Opening
    chains: tuple[str, ...]
    is_last: bool = False
    is_managed: bool = False  # by firewalld or ufw, which save the rule, and load it for both versions of IP


class _Proposal(NamedTuple):
    repairs: list[_Repair]
    filters: list[PacketFilter]  # all filters of the node, after the repairs


def steps_to_open_port(data: ClusterData, node: str, protocol: str, port: int, address: str | None = None) -> Steps:
    """Return the step that opens a port for the clients of a working peer, or else for all."""
    packet = client_packet(data, node, protocol, port, address)
    clients = wanted_clients(data, node, packet)
    for opening in _openings_to_try(clients):
        proposal = _proposal(data, node, opening)
        if proposal and clients.are_admitted_by(proposal.filters):
            return (_step(node, [packet], proposal.repairs, clients.peer),)
    return (_step(node, [packet], [], clients.peer),)


def _openings_to_try(clients: WantedClients) -> Iterator[Opening]:
    """Yield the rules that may admit the clients: the simplest first, then those limited to an interface or address."""
    if not (clients.is_known and clients.count):
        return
    hosts = clients.networks()
    if len(hosts) > _MAX_HOSTS:
        return
    packet = clients.example
    addresses: list[str | None] = [None]
    if ip := ip_of(packet.receiver):
        addresses.append(str(ip))
    interfaces: list[str | None] = [None]
    if len(packet.interfaces) == 1 and _PLAIN_INTERFACE.fullmatch(packet.interfaces[0]):
        interfaces.append(packet.interfaces[0])
    for address, interface, is_last in product(addresses, interfaces, (False, True)):
        yield Opening(packet, hosts, interface=interface, address=address, is_last=is_last)


def step_to_admit_nodes(data: ClusterData, node: str, openings: Sequence[Opening]) -> Step:
    """Return the step that opens a port between nodes.  It admits other hosts only if no peer limits that port."""
    repairs: list[_Repair] = []
    for opening in openings:
        peer = _limiting_peer(data, node, opening.packet)
        proposal = _proposal(data, node, opening._replace(service=None) if peer else opening)
        if proposal is None or (peer and not opening.hosts):
            return _step(node, [each.packet for each in openings], [], peer)
        repairs += proposal.repairs
    return _step(node, [each.packet for each in openings], repairs)


def _limiting_peer(data: ClusterData, node: str, packet: Packet) -> str | None:
    """Return the first peer whose firewall admits, or may admit, only some hosts to the port of a packet."""
    for peer in known_nodes(data):
        if peer == node or not filters_of(data, peer):
            continue
        access = port_access(data, peer, str(packet.protocol), packet.port or 0).access
        if access in (Access.RESTRICTED, Access.UNKNOWN):
            return peer
    return None


def _step(node: str, packets: Sequence[Packet], repairs: Sequence[_Repair], peer: str | None = None) -> Step:
    words = {"node": node, "ports": ", ".join(dict.fromkeys(f"{each.port}/{each.protocol}" for each in packets))}
    if not repairs:
        if peer is None:
            return Step(Phrase("Open {ports} in the firewall of {node}, and in its saved rules.", **words))
        sentence = Phrase(
            "Open {ports} in the firewall of {node}, and in its saved rules, only for those whom {peer} admits.",
            peer=peer,
            **words,
        )
        return Step(sentence)
    words["clients"] = _admitted([each.opening for each in repairs], peer)
    commands = dict.fromkeys(command.on(node) for repair in repairs for command in repair.commands)
    if all(repair.is_managed for repair in repairs):
        sentence = Phrase("Open {ports} in the firewall of {node} for {clients}, now and permanently:", **words)
    else:
        sentence = Phrase(
            "Open {ports} in the firewall of {node} for {clients}. This lasts only until a reboot or a reload of the"
            " firewall, so add the same to its saved rules:",
            **words,
        )
    return Step.run(sentence, *commands)


def _admitted(openings: Sequence[Opening], peer: str | None) -> str:
    is_limited = all(each.hosts for each in openings)
    clients = listed(host for each in openings for host in each.hosts) if is_limited else Phrase("everybody")
    if interface := openings[0].interface:
        clients = Phrase("{clients} on {interface}", clients=clients, interface=interface)
    return Phrase("{clients} (like {peer})", clients=clients, peer=peer) if peer else clients


def _proposal(data: ClusterData, node: str, opening: Opening) -> _Proposal | None:
    """Return a repair for each filter that is in the way; None if one is not known, or would not help."""
    filters_of_packet = filters_for(data, node, opening.packet)
    changed = filters_of(data, node)
    repairs = []
    for position, drop in filters_in_the_way(data, node, opening.packet).items():
        packet_filter = filters_of_packet[position]
        repair = _repair(packet_filter, drop, opening)
        if repair is None:
            return None
        rule = FirewallRule("", tuple(_conditions(repair.opening)), "accept", drop.source)
        if outcomes_in(_with_rule(packet_filter, rule, repair), opening.packet).get("drop") is drop:
            return None  # the same rule would still drop the packet
        table = packet_filter.program, packet_filter.table
        changed = [
            _with_rule(each, rule, repair) if repair.is_managed or (each.program, each.table) == table else each
            for each in changed
        ]
        repairs.append(repair)
    return _Proposal(repairs, changed) if repairs else None


def _conditions(opening: Opening) -> Iterator[PacketCondition]:
    packet = opening.packet
    yield PacketCondition("protocol", (str(packet.protocol),))
    yield PacketCondition("port", (str(packet.port),))
    if opening.hosts:
        yield PacketCondition("sender" if packet.direction == "in" else "receiver", opening.hosts)
    if opening.address:
        yield PacketCondition("receiver" if packet.direction == "in" else "sender", (opening.address,))
    if opening.interface:
        yield PacketCondition("interface", (opening.interface.lower(),))


def _with_rule(packet_filter: PacketFilter, rule: FirewallRule, repair: _Repair) -> PacketFilter:
    chains = dict(packet_filter.chains)
    for name in chains.keys() & repair.chains:
        chains[name] = [*chains[name], rule] if repair.is_last else [rule, *chains[name]]
    return packet_filter._replace(chains=chains)


def _repair(packet_filter: PacketFilter, drop: FirewallRule, opening: Opening) -> _Repair | None:
    if packet_filter.is_firewalld:
        return _with_firewalld(packet_filter, drop, opening)
    if not _PLAIN_NAMES.fullmatch(f"{packet_filter.table} {packet_filter.first_chain}"):
        return None
    if packet_filter.program != "nft" and _is_up_to_ufw(packet_filter, drop):
        return _with_ufw(drop, opening)
    is_last = opening.is_last and drop is packet_filter.policy
    command = _nft_command if packet_filter.program == "nft" else _iptables_command
    return _Repair([command(packet_filter, opening, is_last=is_last)], opening, (packet_filter.first_chain,), is_last)


def _with_firewalld(packet_filter: PacketFilter, drop: FirewallRule, opening: Opening) -> _Repair | None:
    if packet_filter.hook != "input" or opening.interface:  # only its zones select interfaces
        return None
    # If a rich rule refuses the packet, the new rule must go ahead of it.
    is_ahead = not (packet_filter.is_from_zones or is_catch_all(drop))
    packet = opening.packet
    zone = _zone_of(packet_filter, packet)
    if opening.service and not is_ahead:
        additions = [("service", opening.service)]
        opening = opening._replace(hosts=())  # a service is open to the whole zone
    elif opening.hosts or opening.address or is_ahead:
        additions = [("rich-rule", _rich_rule(opening, host, is_ahead=is_ahead)) for host in opening.hosts or (None,)]
    else:
        additions = [("port", f"{packet.port}/{packet.protocol}")]
    templates = (networking.OPEN_ZONE, networking.OPEN_ZONE_PERMANENTLY)
    commands = [template.fill(zone=zone, kind=kind, opening=text) for kind, text in additions for template in templates]
    chains = _firewalld_chains(packet_filter, zone, is_ahead=is_ahead)
    return _Repair(commands, opening, chains, is_last=not is_ahead, is_managed=True)


def _firewalld_chains(packet_filter: PacketFilter, zone: str | None, *, is_ahead: bool) -> tuple[str, ...]:
    """Return the chains in which firewalld may put a new rule: those of the zone, or of all zones if it is not known."""
    if packet_filter.is_from_zones:
        return (packet_filter.first_chain,)
    zones = [zone] if zone else [match[1] for match in map(_ZONE_CHAIN.fullmatch, packet_filter.chains) if match]
    suffix = "pre" if is_ahead else "allow"
    return tuple(f"{prefix}IN_{each}_{suffix}" for each in zones for prefix in ("", "filter_"))


def _rich_rule(opening: Opening, host: str | None, *, is_ahead: bool) -> str:
    packet = opening.packet
    parts = ["rule"]
    if is_ahead:
        parts.append("priority=-32768")
    if host or opening.address:
        parts.append(f"family=ipv{packet.ip_version}")
    if host:
        parts.append(f"source address={host}")
    if opening.address:
        parts.append(f"destination address={opening.address}")
    parts.append(f"port port={packet.port} protocol={packet.protocol} accept")
    return " ".join(parts)


def _zone_of(packet_filter: PacketFilter, packet: Packet) -> str | None:
    """Return the zone to which firewalld's rules hand a packet; None if it may be one of several."""
    if packet_filter.is_from_zones:
        return packet_filter.table or None
    # In reverse order, ZONES_SOURCE comes before ZONES: the sender chooses the zone before the interface does.
    dispatch = sorted(filter(_ZONE_DISPATCH.fullmatch, packet_filter.chains), reverse=True)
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
    if drop.conditions:
        names["prepend"] = "prepend"
        if not drop.condition(own_end):  # ufw skips a rule that differs from an existing one only in its verdict
            opening = opening._replace(address=packet.receiver if packet.direction == "in" else packet.sender)
            if opening.address is None:
                return None
    if opening.interface:
        names |= {"on": "on", "interface": opening.interface}
    ends = [{other_end: host, own_end: opening.address or "any"} for host in opening.hosts or ("any",)]
    commands = [networking.OPEN_UFW.fill(**names, **each) for each in ends]
    chains = tuple(f"{prefix}-user-{packet.direction}put" for prefix in ("ufw", "ufw6"))
    return _Repair(commands, opening, chains, is_last=not drop.conditions, is_managed=True)


def _nft_command(packet_filter: PacketFilter, opening: Opening, *, is_last: bool) -> Command:
    packet, hosts = opening.packet, opening.hosts
    header = "ip6" if packet.ip_version == _IPV6 else "ip"
    parts = [f'iifname "{opening.interface}"'] if opening.interface else []
    if hosts:
        field = "saddr" if packet.direction == "in" else "daddr"
        values = hosts[0] if len(hosts) == 1 else f"{{ {', '.join(hosts)} }}"
        parts.append(f"{header} {field} {values}")
    if opening.address:
        parts.append(f"{header} daddr {opening.address}")
    family, _, table = packet_filter.table.partition(" ")
    return networking.OPEN_NFTABLES.fill(
        place="add" if is_last else "insert",
        family=family,
        table=table,
        chain=packet_filter.first_chain,
        rule=" ".join([*parts, f"{packet.protocol} dport {packet.port} accept"]),
    )


def _iptables_command(packet_filter: PacketFilter, opening: Opening, *, is_last: bool) -> Command:
    packet = opening.packet
    names = {"table": packet_filter.table, "chain": packet_filter.first_chain, "port": str(packet.port)}
    if opening.interface:
        names |= {"interface_option": "-i", "interface": opening.interface}
    if opening.hosts:
        names |= {"side": "-s" if packet.direction == "in" else "-d", "hosts": ",".join(opening.hosts)}
    if opening.address:
        names |= {"address_option": "-d", "address": opening.address}
    return networking.OPEN_IPTABLES.fill(
        iptables=packet_filter.program or "iptables", place="-A" if is_last else "-I", protocol=packet.protocol, **names
    )
