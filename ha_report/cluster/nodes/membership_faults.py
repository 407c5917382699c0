"""Finds what keeps the nodes' corosync apart: a loopback address, a wrong name, other settings, or a firewall.

corosync logs none of these as a fault: it only receives no packets.  Source: corosync.conf(5).
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.model.firewall import FirewallRule
from ha_report.cluster.model.node_system import HostEntry, SystemFacts
from ha_report.cluster.nodes.firewall import Packet, probe_firewall
from ha_report.cluster.nodes.node_network import Ip, ip_of, network_at
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.port_access import interfaces_for
from ha_report.common.numerals import whole_number

DEFAULT_PORT = 5405
DEFAULTS = {"mcastport": str(DEFAULT_PORT), "knet_transport": "udp"}  # the others depend on the version
_LOOPBACK_NAMES = ("localhost", "ip6-localhost", "ip6-loopback")


class Loopback(NamedTuple):
    """A loopback address that a node's corosync uses."""

    node: str | None
    address: Ip
    source: Source


class WrongName(NamedTuple):
    """A line of a node's /etc/hosts that gives a name in corosync.conf an address that the named node cannot use."""

    node: str
    name: str
    owner: str  # the node that the name stands for
    entry: HostEntry

    @property
    def is_loopback(self) -> bool:
        """Whether it is a loopback address, rather than one that the owner lacks."""
        return _is_loopback(self.entry.address)


class BlockedPacket(NamedTuple):
    """A packet of corosync that a node's firewall drops."""

    peer: str | None
    link: int
    packet: Packet
    rule: FirewallRule
    stops_replies: bool  # otherwise the node's own packets, which use the same ports, may open the way


@per_cluster
def corosync_confs(data: ClusterData) -> dict[str | None, StackFacts]:
    """Return each node's corosync.conf."""
    paths = {file.path for file in data.inputs if file.format == "corosync.conf"}
    return {file.node: file.facts for file in data.facts if file.file in paths and isinstance(file.facts, StackFacts)}


def conf_of(data: ClusterData, node: str | None) -> StackFacts | None:
    """Return a node's corosync.conf, or else any."""
    return corosync_confs(data).get(node) or next(iter(corosync_confs(data).values()), None)


@per_cluster
def loopbacks(data: ClusterData) -> tuple[Loopback, ...]:
    """Return the nodes whose corosync uses a loopback address, by the status of its links or else by its log."""
    events = (event for event in events_of(data, "link-state", "setup-transport") if _address_in(event))
    last = {event.writer: (_address_in(event), Source(event.file, event.line)) for event in events}
    for file in data.facts:
        if isinstance(file.facts, StackFacts) and file.node and not file.facts.settings:
            links = [(ip, link.source) for link in file.facts.links if link.state and (ip := ip_of(link.address))]
            if links and not (file.node in last and last[file.node][0] == links[0][0]):
                last[file.node] = links[0]
    bound = (Loopback(node, ip, source) for node, (ip, source) in last.items() if ip and ip.is_loopback)
    return tuple(sorted(bound, key=lambda each: each.node or ""))


def _address_in(event: Event) -> Ip | None:
    """Return the local address in a line of corosync: "local addr: ...", "The network interface [...] is now up"."""
    return ip_of(event.value if event.kind == "setup-transport" else event.reason)


def _is_loopback(address: str) -> bool:
    ip = ip_of(address)
    return ip is not None and ip.is_loopback


def entries_for(data: ClusterData, node: str | None, name: str) -> list[HostEntry]:
    """Return the lines for a name in a node's /etc/hosts."""
    return [entry for entry in system_of(data, node).hosts if name in entry.names] if node else []


def has_address(data: ClusterData, node: str, address: str) -> bool | None:
    """Say whether a node has an address; None if that is not known."""
    network = network_at(data, node, None)
    if network and network.find_address(address):
        return True
    return False if network and network.addresses and network.is_whole else None


@per_cluster
def wrong_names(data: ClusterData) -> tuple[WrongName, ...]:
    """Return the wrong lines for the names that corosync.conf has in place of addresses."""
    confs = {
        node: conf for node in _nodes_with_pasted_hosts(data) if (conf := conf_of(data, node) or pasted_conf(data))
    }
    confs |= {node: conf for node, conf in corosync_confs(data).items() if node}
    wrong = [*wrong_names_on(data, node, conf) for node, conf in confs.items()]
    if not confs:
        wrong += _own_names_on_loopback(data)
    return tuple(sorted(wrong, key=lambda each: each.node))


def pasted_conf(data: ClusterData) -> StackFacts | None:
    """Return a corosync.conf with a list of nodes that was pasted beside other outputs."""
    pasted = (file.facts for file in data.facts if file.file not in data.collected)
    return next((facts for facts in pasted if isinstance(facts, StackFacts) and facts.settings and facts.nodes), None)


def _nodes_with_pasted_hosts(data: ClusterData) -> list[str]:
    pasted = (file for file in data.facts if file.file not in data.collected and isinstance(file.facts, SystemFacts))
    return list(dict.fromkeys(file.node for file in pasted if file.node and system_of(data, file.node).hosts))


def _own_names_on_loopback(data: ClusterData) -> Iterator[WrongName]:
    """Yield the pasted lines that give a node's own name a loopback address.  No corosync.conf tells whether it uses names."""
    for node in _nodes_with_pasted_hosts(data):
        local = (entry for entry in entries_for(data, node, node) if _is_loopback(entry.address))
        yield from (WrongName(node, node, node, entry) for entry in local)


def shows_own_address(data: ClusterData) -> bool:
    """Say whether a log or an output of corosync shows an address that it uses."""
    links = (link for file in data.facts if isinstance(file.facts, StackFacts) for link in file.facts.links)
    is_logged = any(map(_address_in, events_of(data, "link-state", "setup-transport")))
    return is_logged or any(link.state and ip_of(link.address) for link in links)


def wrong_names_on(data: ClusterData, node: str, conf: StackFacts) -> Iterator[WrongName]:
    """Yield the lines of a node's /etc/hosts that are wrong for a corosync.conf, which may be another node's."""
    names = ((name, member.name or name) for member in conf.nodes for name in member.addresses if not ip_of(name))
    for name, owner in names:
        if name.startswith(_LOOPBACK_NAMES):  # the mistake is in corosync.conf
            continue
        entries = entries_for(data, node, name)
        local = [entry for entry in entries if _is_loopback(entry.address)]
        is_stale = all(has_address(data, owner, entry.address) is False for entry in entries)
        yield from (WrongName(node, name, owner, entry) for entry in local or (entries[:1] if is_stale else ()))


def _resolved(data: ClusterData, node: str | None, address: str | None) -> str | None:
    """Return the address for which a name in corosync.conf stands on a node, or else the name."""
    entries = entries_for(data, node, address) if address else []
    addresses = {entry.address for entry in entries if not _is_loopback(entry.address)}
    return addresses.pop() if len(addresses) == 1 else address


def _packets(data: ClusterData, node: str | None) -> Iterator[tuple[str | None, int, Packet]]:
    """Yield what a node receives from each other node on each link, and what it sends there."""
    conf = conf_of(data, node)
    settings = DEFAULTS | conf.shared_settings if conf else DEFAULTS
    protocol, first_port = settings["knet_transport"], whole_number(settings["mcastport"]) or DEFAULT_PORT
    peers: dict[str | None, tuple[str | None, ...]] = {
        member.name or next(iter(member.addresses), None): member.addresses for member in (conf.nodes if conf else ())
    }
    own = dict(enumerate(peers.pop(node, ())))
    for peer, addresses in (peers or {None: (None,)}).items():
        for link, address in enumerate(addresses):
            port = None if link else first_port  # that of the other links depends on the transport
            here, there = _resolved(data, node, own.get(link)), _resolved(data, node, address)
            packet = Packet("in", protocol, port, there, here, port, interfaces_for(data, node, here))
            yield peer, link, packet
            yield peer, link, packet._replace(direction="out", sender=here, receiver=there)


@per_cluster
def blocked_packets(data: ClusterData, node: str | None) -> list[BlockedPacket]:
    """Return corosync's packets that the firewall of a node drops."""
    blocked = []
    for peer, link, packet in _packets(data, node):
        if rule := probe_firewall(data, node, packet).blocked_by:
            reply = probe_firewall(data, node, packet._replace(state="established"))
            blocked.append(BlockedPacket(peer, link, packet, rule, reply.blocked_by is not None))
    return blocked


def is_kept_apart(data: ClusterData, node: str) -> bool:
    """Say whether the set-up keeps a node from all others, so that it will not join however long it waits."""
    conf = conf_of(data, node)
    names = (member.name or next(iter(member.addresses), node) for member in (conf.nodes if conf else ()))
    peers = [name for name in names if name != node]
    if not peers:
        return any(each.node == node for each in loopbacks(data))
    return all(_cannot_reach(data, node, peer) or _cannot_reach(data, peer, node) for peer in peers)


def _cannot_reach(data: ClusterData, node: str, peer: str) -> bool:
    own, other = (corosync_confs(data).get(name) for name in (node, peer))
    if own and other and DEFAULTS | own.shared_settings != DEFAULTS | other.shared_settings:
        return True
    if any(each.node == node for each in loopbacks(data)):
        return True
    broken = {each.link for each in blocked_packets(data, node) if each.peer == peer and each.stops_replies}
    wrong = {each.name for each in wrong_names(data) if each.node == node}
    members = (member for member in (own.nodes if own else ()) if peer in (member.name, *member.addresses))
    broken |= _links_to_other_address(own, other, peer)
    links = [link in broken or name in wrong for member in members for link, name in enumerate(member.addresses)]
    return bool(links) and all(links)


def _links_to_other_address(own: StackFacts | None, of_peer: StackFacts | None, peer: str) -> set[int]:
    """Return the links on which a node's `own` corosync.conf has another IP address for `peer` than the peer's has."""
    expected, used = (
        next((member.addresses for member in (conf.nodes if conf else ()) if member.name == peer), ())
        for conf in (own, of_peer)
    )
    pairs = enumerate(zip(map(ip_of, expected), map(ip_of, used), strict=False))
    return {link for link, (first, second) in pairs if first and second and first != second}
