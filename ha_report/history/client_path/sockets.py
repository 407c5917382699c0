"""Asks a node's sockets whether the service of an address listens on it.

A service that does not may still be a backend, so each verdict depends on what else could answer the clients.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.grouping import grouped
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.core import base_name
from ha_report.cluster.model.node_system import Listener
from ha_report.cluster.nodes.node_network import Ip, ip_of
from ha_report.cluster.nodes.port_access import port_access
from ha_report.cluster.nodes.service_needs import needs_of, possible_hosts
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.client_path.model import Check, Question, Verdict
from ha_report.history.client_path.node_look import (
    all_sockets_on,
    has_ephemeral_port,
    network_now,
    resources_on,
    sockets_on,
)
from ha_report.history.client_path.ties import Tie, tie_of
from ha_report.history.nodes.last_look import latest_lines

WEB_PORTS = (80, 443)
_PROXIES = lazy_compile(
    r"(?:nginx|haproxy|httpd|apache2|envoy|caddy|traefik|stunnel|hitch|varnish|cache-main|squid|pound|socat|xinetd"
    r"|pgbouncer|pgpool|proxysql|maxscale|mysqlrouter|docker-proxy|conmon|systemd-socket).*"
)
# What any node listens on: ssh, DHCP, rpcbind, time, SNMP, name discovery, the cluster stack, monitoring agents.
_PORTS_OF_NODES = frozenset(
    (22, 68, 111, 123, 161, 323, 546, 694, 2224, 3121, 5353, 5355, 5403, 5404, 5405, 5406, 5407, 5666, 6556, 7630)
) | {9100, 9664, 9929, 10050, 21064}
_PROGRAMS_OF_NODES = lazy_compile(r"(?:sshd|corosync|heartbeat|pacemaker|pcsd|booth|rpc\.statd|avahi|chronyd|ntpd).*")
_DATA_STORES = lazy_compile(r"postgres|postmaster|mysqld|mariadbd|(?:redis|valkey)-server|memcached|mongod")
_TRANSLATION = lazy_compile(r"(?i)\b(?:dnat|redirect|tproxy) (?:ip6? )?(?:to |--to|--on-port)")
_SOURCE_TRANSLATION = lazy_compile(r"(?i)\b(?:snat|masquerade)\b")
_IPV4 = 4


def takes(socket: Listener, address: str) -> bool:
    """Say whether a socket accepts clients of an address.  One on all IPv6 addresses usually takes IPv4, too."""
    bound, ip = ip_of(socket.address), ip_of(address)
    if bound is None or ip is None:
        return socket.address == "*"
    return bound == ip or (bound.is_unspecified and (bound.version != _IPV4 or ip.version == _IPV4))


def is_on_all_addresses(socket: Listener) -> bool:
    """Say whether a socket is bound to no particular address."""
    bound = ip_of(socket.address)
    return bound is None or bound.is_unspecified


def is_local(socket: Listener) -> bool:
    """Say whether only its own node can reach a socket."""
    bound = ip_of(socket.address)
    return bound is not None and bound.is_loopback


def is_proxy(socket: Listener) -> bool:
    """Say whether a socket is of a kind that usually passes clients on to a backend."""
    is_of_kernel = socket.pid is None
    return is_of_kernel or socket.port in WEB_PORTS or _PROXIES.fullmatch(socket.program or "") is not None


def has_web_port(sockets: Iterable[Listener]) -> bool:
    """Say whether one of some sockets has a port that is for clients, and not for a proxy or an administrator."""
    return any(each.port in WEB_PORTS for each in sockets)


def has_fixed_tcp_port(sockets: Iterable[Listener]) -> bool:
    """Say whether one of some sockets is surely a server's."""
    return any(each.protocol == "tcp" and not has_ephemeral_port(each) for each in sockets)


class Listening(NamedTuple):
    """The sockets on a node that matter to the addresses of one tie."""

    own: dict[str, list[Listener]]  # those of the tied services
    fronts: list[Listener]  # those of other programs that could answer on the addresses
    has_silent_service: bool  # a tied service runs there without any socket
    may_serve_unseen: bool  # by such a service, on a high port of UDP, or as a router

    @property
    def likely_fronts(self) -> list[Listener]:
        """The fronts that are bound to a cluster address, or are of a proxy or of the cluster."""
        return [each for each in self.fronts if each.resource or is_proxy(each) or not is_on_all_addresses(each)]

    def serving(self, address: str) -> dict[str, list[Listener]]:
        """Return the sockets of each tied service that take an address."""
        sockets = (each for own in self.own.values() for each in own if takes(each, address))
        return grouped(sockets, lambda each: str(each.resource))


@per_cluster
def listening_for(data: ClusterData, tie: Tie, node: str) -> Listening:
    """Sort the sockets of a node by what they are to a tie."""
    sockets = sockets_on(data, node)
    own = grouped((each for each in sockets if each.resource in tie.services), lambda each: str(each.resource))
    addresses = {cluster_addresses(data).get(name) for name in tie.addresses} - {None}
    fronts = [each for each in sockets if each.resource not in tie.members and _may_be_front(data, each, addresses)]
    has_silent = any(name not in own and name in resources_on(data, node) for name in tie.services)
    of_udp = (each for each in all_sockets_on(data, node) if each.protocol == "udp" and each.resource in tie.services)
    has_high_udp_port = any(has_ephemeral_port(each) and not is_local(each) for each in of_udp)
    return Listening(own, fronts, has_silent, has_silent or has_high_udp_port or _is_router(data, node))


def _may_be_front(data: ClusterData, socket: Listener, addresses: set[Ip | None]) -> bool:
    is_of_node = socket.port in _PORTS_OF_NODES or _PROGRAMS_OF_NODES.fullmatch(socket.program or "") is not None
    if not is_on_all_addresses(socket):  # ntpd binds each address that it finds
        return ip_of(socket.address) in addresses and (socket.protocol == "tcp" or not is_of_node)
    has_own_address = socket.resource is not None and bool(tie_of(data, socket.resource).addresses)
    return not (is_of_node or has_own_address)


@per_cluster
def cluster_addresses(data: ClusterData) -> dict[str, Ip | None]:
    """Return the address of each address resource."""
    return {resource.id: ip_of(address) for resource, address in address_resources(data)}


@per_cluster
def _addresses_on(data: ClusterData, node: str) -> set[Ip | None]:
    return {ip for name, ip in cluster_addresses(data).items() if name in resources_on(data, node)}


@per_cluster
def translates_addresses(data: ClusterData, node: str) -> bool:
    """Say whether the firewall of a node hands connections to other addresses or ports."""
    return any(_TRANSLATION.search(line.text) for line in latest_lines(data, node, "firewall.txt"))


@per_cluster
def _is_router(data: ClusterData, node: str) -> bool:
    """Say whether the firewall of a node rewrites senders, so that an address may be a gateway or a source."""
    return any(_SOURCE_TRANSLATION.search(line.text) for line in latest_lines(data, node, "firewall.txt"))


def check_listener(data: ClusterData, tie: Tie, node: str, address: str) -> Check:
    """Ask whether the services that are tied to an address listen on it."""
    listening, held = listening_for(data, tie, node), _addresses_on(data, node)
    astray = {
        name: sockets
        for name, sockets in listening.own.items()
        if not any(is_on_all_addresses(each) or ip_of(each.address) in held for each in sockets)
    }
    if astray and len(astray) == len(listening.own):
        verdict = _verdict_without_listener(data, tie, node, listening)
        if verdict is not Verdict.UNKNOWN and _may_be_local_by_design(data, node, address, astray):
            return _check_on(Verdict.DIFFERS, astray)._replace(verdict=Verdict.UNKNOWN)
        return _check_on(verdict, astray)
    serving = [each for sockets in listening.serving(address).values() for each in sockets]
    if not serving:
        only_ipv4 = {name: own for name, own in listening.own.items() if any(map(is_on_all_addresses, own))}
        is_answered = listening.likely_fronts or tie.is_balanced
        return _check_on(Verdict.DIFFERS if only_ipv4 and not is_answered else Verdict.UNKNOWN, only_ipv4)
    exposed = {
        name: sockets
        for name, sockets in astray.items()
        if name not in multi_node_resources(data) and not all(map(is_local, sockets))
    }
    if exposed and not any(map(is_proxy, serving)):
        return _check_on(Verdict.DIFFERS, exposed)
    return Check(Question.LISTENER, Verdict.HOLDS, tuple(each.source for each in serving))


def _verdict_without_listener(data: ClusterData, tie: Tie, node: str, listening: Listening) -> Verdict:
    """Judge services that have sockets, none of which takes an address of the cluster."""
    sockets = [each for own in listening.own.values() for each in own]
    exposed = [each for each in sockets if not is_local(each)]
    fronts = listening.likely_fronts if exposed else listening.fronts
    is_incomplete = not all(name in resources_on(data, node) for name in tie.services)  # its front may be stopped
    if fronts or is_incomplete or tie.is_balanced or tie.may_serve_without_socket:
        return Verdict.UNKNOWN
    may_be_for_node = listening.has_silent_service or all(map(has_ephemeral_port, sockets))
    if (may_be_for_node and not exposed) or translates_addresses(data, node):
        return Verdict.DIFFERS if exposed else Verdict.UNKNOWN
    may_be_backend = (listening.fronts or listening.may_serve_unseen) and not has_web_port(sockets)
    is_in_doubt = may_be_backend or not has_fixed_tcp_port(sockets) or _has_foreign_address(data, node, exposed)
    return Verdict.DIFFERS if is_in_doubt else Verdict.BROKEN


def _may_be_local_by_design(data: ClusterData, node: str, address: str, astray: dict[str, list[Listener]]) -> bool:
    """Say whether these are data stores that listen as their packages set them up, with no sign of a client elsewhere."""
    sockets = [each for own in astray.values() for each in own]
    if not all(is_local(each) and _DATA_STORES.fullmatch(each.program or "") for each in sockets):
        return False
    ports = {each.port for each in sockets}
    rules = (rule for port in ports for rule in port_access(data, node, "tcp", port, address).rules)
    is_opened = any(rule.condition("port") and rule.verdict == "accept" for rule in rules)
    has_client = any((address, port) in _named_servers(data) for port in ports)
    return not (is_opened or has_client or any(_binds_elsewhere_on_peer(data, node, name) for name in astray))


@per_cluster
def _named_servers(data: ClusterData) -> set[tuple[str, int | None]]:
    """Return the hosts and ports that the resources name in their parameters and configurations."""
    instances = ((base_name(row.id), row.node) for row in data.resources if row.node)
    return {(host, port) for name, node in instances for host, port, _ in possible_hosts(data, node, name)}


def _binds_elsewhere_on_peer(data: ClusterData, node: str, service: str) -> bool:
    own, *others = (
        {need.host for need in needs_of(data, name, service).endpoints("binds")}
        for name in (node, *(other.name for other in data.nodes))
    )
    return any(not host.startswith(("127.", "localhost")) for hosts in others for host in hosts - own)


def _has_foreign_address(data: ClusterData, node: str, sockets: Sequence[Listener]) -> bool:
    """Say whether a socket is bound to an address that its node lacks, and that may be routed there."""
    network = network_now(data, node)
    return network is None or not all(network.find_address(each.address) for each in sockets)


def _check_on(verdict: Verdict, astray: dict[str, list[Listener]]) -> Check:
    if verdict is Verdict.UNKNOWN:
        return Check(Question.LISTENER)
    sockets = tuple(each for own in astray.values() for each in own)
    return Check(Question.LISTENER, verdict, tuple(each.source for each in sockets), tuple(astray), listeners=sockets)
