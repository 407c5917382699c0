"""Checks a node's sockets for whether a service listens on the address that belongs to it.

A service that does not is down only if clients are known to use its port there, and nothing else could answer them.

- A *tie* is the resources that groups and colocations keep on one node. Its *services* are those that serve clients.
- A socket *takes* an address if it accepts connections to it.
- A service's socket is *astray* if the services do not offer its port on the cluster address, like 127.0.0.1:80.
- A *front* is another program's socket that may answer on the cluster address and pass clients on, as a proxy does.

The verdict is BROKEN if no client can get through, DIFFERS if that is in doubt, and NOTED if the setup may well be
intended.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.grouping import grouped
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.client_path import Check, Question, Verdict
from ha_report.cluster.model.node_system import Listener
from ha_report.cluster.nodes.node_lookups import listeners_on
from ha_report.cluster.nodes.node_network import Ip, base_interface_name, ip_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.client_path.in_use import WEB_PORTS, is_for_clients
from ha_report.history.client_path.node_look import (
    all_sockets_on,
    has_ephemeral_port,
    network_now,
    resources_on,
    sockets_on,
)
from ha_report.history.client_path.ties import Tie, tie_of
from ha_report.history.nodes.last_look import latest_lines

MAX_PORTS = 20  # the most that are judged for one service, as each needs a walk through every node's firewall rules
_PROXIES = lazy_compile(
    r"(?:nginx|haproxy|httpd|apache2|envoy|caddy|traefik|stunnel|hitch|varnish|cache-main|squid|pound|socat|xinetd"
    r"|pgbouncer|pgpool|proxysql|maxscale|mysqlrouter|docker-proxy|conmon|systemd-socket).*"
)
# What any node listens on: ssh, DHCP, rpcbind, time, SNMP, name discovery, the cluster stack, monitoring agents.
_PORTS_OF_NODES = frozenset(
    (22, 68, 111, 123, 161, 323, 546, 694, 2224, 3121, 5353, 5355, 5403, 5404, 5405, 5406, 5407, 5666, 6556, 7630)
) | {9100, 9664, 9929, 10050, 21064}
_PROGRAMS_OF_NODES = lazy_compile(r"(?:sshd|corosync|heartbeat|pacemaker|pcsd|booth|rpc\.statd|avahi|chronyd|ntpd).*")
_TRANSLATION = lazy_compile(r"(?i)\b(?:dnat|redirect|tproxy) (?:ip6? )?(?:to |--to|--on-port)")
_SOURCE_TRANSLATION = lazy_compile(r"(?i)\b(?:snat|masquerade)\b")
_IPV4 = 4


def takes(socket: Listener, address: str) -> bool:
    """Say whether `socket` accepts connections to `address`.  A socket on "::" usually accepts IPv4, too."""
    bound, ip = ip_of(socket.address), ip_of(address)
    if bound is None or ip is None:
        return socket.address == "*"
    return bound == ip or (bound.is_unspecified and (bound.version != _IPV4 or ip.version == _IPV4))


def is_on_all_addresses(socket: Listener) -> bool:
    """Say whether a socket is bound to no particular address."""
    bound = ip_of(socket.address)
    return bound is None or bound.is_unspecified


def is_local(socket: Listener) -> bool:
    """Say whether `socket` is bound to a loopback address."""
    bound = ip_of(socket.address)
    return bound is not None and bound.is_loopback


def is_proxy(socket: Listener) -> bool:
    """Say whether `socket` may pass clients on to a backend: the kernel's, a known proxy's, or one on a web port."""
    is_of_kernel = socket.pid is None
    return is_of_kernel or socket.port in WEB_PORTS or _PROXIES.fullmatch(socket.program or "") is not None


def has_web_port(sockets: Iterable[Listener]) -> bool:
    """Say whether one of `sockets` has port 80 or 443. Such a port is taken to be meant for clients."""
    return any(each.port in WEB_PORTS for each in sockets)


def has_fixed_tcp_port(sockets: Iterable[Listener]) -> bool:
    """Say whether one of `sockets` is surely a server's: TCP, with a port that is not ephemeral."""
    return any(each.protocol == "tcp" and not has_ephemeral_port(each) for each in sockets)


class Listening(NamedTuple):
    """The sockets on one node that could answer on the addresses of one tie."""

    own: dict[str, list[Listener]]  # the sockets of the tie's services, by resource
    fronts: list[Listener]  # the sockets of other programs that could answer on the tie's addresses
    has_silent_service: bool  # one of the tie's services runs on the node, but has no known socket
    # Clients may be served in a way that `own` does not show: a service has no known socket, or has a UDP socket on an
    # ephemeral port (which `own` leaves out), or the node is a router.
    may_serve_unseen: bool

    @property
    def likely_fronts(self) -> list[Listener]:
        """The `fronts` that are bound to a cluster address, or belong to a proxy or a cluster resource."""
        return [each for each in self.fronts if each.resource or is_proxy(each) or not is_on_all_addresses(each)]

    def serving(self, address: str) -> dict[str, list[Listener]]:
        """Return, by tied service, the sockets that accept connections to `address`."""
        sockets = (each for own in self.own.values() for each in own if takes(each, address))
        return grouped(sockets, lambda each: str(each.resource))


@per_cluster
def listening_for(data: ClusterData, tie: Tie, node: str) -> Listening:
    """Return the sockets on `node` that belong to the services in `tie`, and other programs' possible fronts."""
    sockets = sockets_on(data, node)
    own = grouped((each for each in sockets if each.resource in tie.services), lambda each: str(each.resource))
    addresses = {cluster_addresses(data).get(name) for name in tie.addresses} - {None}
    fronts = [each for each in sockets if each.resource not in tie.members and _may_be_front(data, each, addresses)]
    has_silent = any(name not in own and name in resources_on(data, node) for name in tie.services)
    of_udp = (each for each in all_sockets_on(data, node) if each.protocol == "udp" and each.resource in tie.services)
    has_high_udp_port = any(has_ephemeral_port(each) and not is_local(each) for each in of_udp)
    return Listening(own, fronts, has_silent, has_silent or has_high_udp_port or _is_router(data, node))


def _may_be_front(data: ClusterData, socket: Listener, addresses: set[Ip | None]) -> bool:
    """Say whether `socket`, of a program outside the tie, could answer clients on one of the tie's `addresses`.

    One that is bound to such an address could, unless it is a UDP socket of a daemon that any node runs. One that
    listens on all addresses could, unless it belongs to such a daemon, or to a resource with a cluster address of its
    own.
    """
    is_node_daemon = socket.port in _PORTS_OF_NODES or _PROGRAMS_OF_NODES.fullmatch(socket.program or "") is not None
    if not is_on_all_addresses(socket):  # ntpd binds each address that it finds
        return ip_of(socket.address) in addresses and (socket.protocol == "tcp" or not is_node_daemon)
    has_own_address = socket.resource is not None and bool(tie_of(data, socket.resource).addresses)
    return not (is_node_daemon or has_own_address)


@per_cluster
def cluster_addresses(data: ClusterData) -> dict[str, Ip | None]:
    """Return the address of each address resource."""
    return {resource.id: ip_of(address) for resource, address in address_resources(data)}


@per_cluster
def _floating_addresses(data: ClusterData) -> set[Ip | None]:
    return set(cluster_addresses(data).values()) - {None}


@per_cluster
def translates_addresses(data: ClusterData, node: str) -> bool:
    """Say whether the firewall of a node hands connections to other addresses or ports."""
    return any(_TRANSLATION.search(line.text) for line in latest_lines(data, node, "firewall.txt"))


@per_cluster
def _is_router(data: ClusterData, node: str) -> bool:
    """Say whether the firewall of a node rewrites senders, so that an address may be a gateway or a source."""
    return any(_SOURCE_TRANSLATION.search(line.text) for line in latest_lines(data, node, "firewall.txt"))


def check_listener(data: ClusterData, tie: Tie, node: str, address: str) -> Check:
    """Check whether the services in `tie` listen on `address` on `node`.

    Astray sockets matter only if no socket on `address` is known to be for clients. Then:
    1. If clients are known to use the port of an astray socket, `_verdict_on_astray` judges how bad that is.
    2. If a service has a fixed port but no socket on `address`, and no proxy of the tie is there, that is NOTED.

    Otherwise the check HOLDS if some socket surely takes the address, and is UNKNOWN if none does.
    """
    listening = listening_for(data, tie, node)
    serving = listening.serving(address)
    taking = [*own for own in serving.values()]
    astray = _astray_sockets(data, listening, taking)
    if astray and not any(is_for_clients(data, each, address) for each in taking[:MAX_PORTS]):
        if used := [each for each in astray if is_for_clients(data, each, address)]:
            return _check_citing(_verdict_on_astray(data, tie, node, used, taking), used)
        unreached = [each for each in astray if each.resource not in serving and not has_ephemeral_port(each)]
        if unreached and not any(map(is_proxy, taking)):
            return _check_citing(Verdict.NOTED, unreached)
    # /proc does not show whether a socket on all IPv6 addresses has IPV6_V6ONLY.
    of_family = (each for each in taking if each.address != "::" or ":" in address)
    sure = tuple(each.source for each in of_family if not _is_bound_to_other_interface(data, node, each, address))
    return Check(Question.LISTENER, Verdict.HOLDS if sure else Verdict.UNKNOWN, sure)


def _is_bound_to_other_interface(data: ClusterData, node: str, socket: Listener, address: str) -> bool:
    """Say whether ss shows the port of `socket` only as bound to interfaces that lack `address`: "0.0.0.0%eth0:80"."""
    rows = (row for row in listeners_on(data, node) if (row.protocol, row.port) == (socket.protocol, socket.port))
    bindings = (row.address.partition("%") for row in rows)
    interfaces = {
        name.strip("]") for bound, _, name in bindings if takes(socket._replace(address=bound.strip("[]")), address)
    }
    network = network_now(data, node)
    held = network.find_address(address) if network else None
    return bool(interfaces) and interfaces.isdisjoint(("", base_interface_name(held.interface) if held else ""))


def _astray_sockets(data: ClusterData, listening: Listening, taking: Sequence[Listener]) -> list[Listener]:
    """Return the services' sockets in `listening` whose port none of the sockets in `taking` has.

    `taking` are the services' sockets that accept connections to the address. Return none if any service is bound to
    one of the cluster's addresses, as its sockets were then placed on purpose.
    """
    sockets = [*own for own in listening.own.values()]
    if any(ip_of(each.address) in _floating_addresses(data) for each in sockets):
        return []
    served = {(each.protocol, each.port) for each in taking}
    astray = (each for each in sockets if (each.protocol, each.port) not in served)
    return sorted(astray, key=lambda each: each.port)[:MAX_PORTS]


def _verdict_on_astray(
    data: ClusterData, tie: Tie, node: str, used: Sequence[Listener], taking: Sequence[Listener]
) -> Verdict:
    """Judge whether clients are locked out because the sockets in `used` do not take the cluster address.

    `used` are astray sockets whose ports clients are known to use. `taking` are the services' other sockets, which do
    take the address. The verdict is:

    - NOTED if something else may serve the clients, as when a proxy on the cluster address stands before 127.0.0.1:80;
    - DIFFERS if there is some other doubt, as when the server listens on all IPv4 addresses and the cluster address is
      IPv6;
    - BROKEN otherwise, as for a web server on 127.0.0.1:80 with nothing in front of it.
    """
    listening = listening_for(data, tie, node)
    exposed = [each for each in used if not is_local(each)]
    is_incomplete = not all(name in resources_on(data, node) for name in tie.services)  # a proxy may be stopped
    has_front = listening.likely_fronts or any(map(is_proxy, taking)) or is_incomplete
    # A proxy, a balancer, a NAT rule or a server without a socket may serve the clients.
    if has_front or tie.is_balanced or tie.may_serve_without_socket or translates_addresses(data, node):
        return Verdict.NOTED
    # Sockets on loopback alone are normal for the backend of anything else that may answer.
    if not exposed and (taking or listening.fronts or listening.has_silent_service):
        return Verdict.NOTED
    # What is left is an outage, unless the service is reachable in another way, the sockets may not be a server's, or
    # they may be a backend's.
    may_be_backend = listening.fronts or listening.may_serve_unseen or _has_foreign_address(data, node, exposed)
    serves_others = taking or any(map(is_on_all_addresses, used))
    is_in_doubt = serves_others or not has_fixed_tcp_port(used) or (may_be_backend and not has_web_port(used))
    return Verdict.DIFFERS if is_in_doubt else Verdict.BROKEN


def _has_foreign_address(data: ClusterData, node: str, sockets: Sequence[Listener]) -> bool:
    """Say whether one of `sockets` is bound to an address that `node` lacks, but that may be routed there."""
    network = network_now(data, node)
    return network is None or not all(network.find_address(each.address) for each in sockets)


def _check_citing(verdict: Verdict, sockets: Sequence[Listener]) -> Check:
    """Return the listener check with `verdict`, naming the astray `sockets` and the services that own them."""
    services = tuple(dict.fromkeys(str(each.resource) for each in sockets))
    return Check(Question.LISTENER, verdict, tuple(each.source for each in sockets), services, listeners=tuple(sockets))
