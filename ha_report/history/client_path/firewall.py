"""Asks whether a node's firewall lets clients reach the ports of a service.

A *tie* is the resources that are kept on one node with an address, and `Listening` has the sockets of its services. A
*front* is another program's socket that may answer on the address, as a proxy does. *Peers* are the other nodes, whose
firewalls show what was intended.

The verdict is BROKEN if no client can get through, DIFFERS if a port looks wrongly closed but clients may still be
served, and NOTED if a closed port may well be intended.
"""

from collections.abc import Iterable, Sequence
from itertools import islice

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.client_path import Check, Port, Question, Verdict
from ha_report.cluster.model.firewall import Destination
from ha_report.cluster.model.node_system import Listener
from ha_report.cluster.nodes.port_access import (
    Access,
    admits_strangers,
    diverting_rule,
    dropping_rules,
    is_opened_on_other_interface,
    peer_openings,
    port_access,
)
from ha_report.history.client_path.in_use import is_for_clients
from ha_report.history.client_path.node_look import all_sockets_on, has_ephemeral_port, network_now, sockets_on
from ha_report.history.client_path.own_rules import portblock_actions, sets_rules_at_start
from ha_report.history.client_path.sockets import (
    MAX_PORTS,
    Listening,
    cluster_addresses,
    has_fixed_tcp_port,
    has_web_port,
    takes,
    translates_addresses,
)
from ha_report.history.client_path.ties import Tie

_MAX_ADDRESSES = 8  # of one service, that are compared
_ADMITTED = (Access.OPEN, Access.RESTRICTED)


def ports_of(sockets: Iterable[Listener]) -> list[Port]:
    """Return the distinct ports of `sockets`, TCP first."""
    return sorted({Port(each.protocol, each.port) for each in sockets})


class _Firewall:
    """The firewall of one node, for clients of one address."""

    def __init__(self, data: ClusterData, node: str, address: str) -> None:
        self._data, self._node, self._address = data, node, address

    def access(self, port: Port, node: str | None = None) -> Access:
        """Return what the firewall does with packets to `port`; that of the peer `node`, if given."""
        return port_access(self._data, node or self._node, *port, self._address).access

    def drops_all(self, ports: Sequence[Port]) -> bool:
        """Say whether all of `ports` are dropped; False if there are too many to judge."""
        return len(ports) <= MAX_PORTS and all(self.access(port) is Access.DROPPED for port in ports)

    def is_opened_only_by_peer(self, port: Port) -> bool:
        return bool(peer_openings(self._data, self._node, *port, self._address))

    def used_ports(self, sockets: Iterable[Listener]) -> list[Port]:
        """Return the ports that clients are known to use on the address."""
        first = sorted(sockets, key=lambda each: each.port)[:MAX_PORTS]
        return ports_of(each for each in first if is_for_clients(self._data, each, self._address))

    def admits_all(self, ports: Sequence[Port]) -> bool:
        return all(admits_strangers(self._data, self._node, *port, self._address) for port in ports)

    def admits_on_other_interface(self, ports: Sequence[Port]) -> bool:
        return any(is_opened_on_other_interface(self._data, self._node, *port, self._address) for port in ports)

    def admits_on_other_address(self, tie: Tie, ports: Sequence[Port]) -> bool:
        """Say whether the firewall admits any of `ports` on another address of `tie` in the same family.

        The clients may then be meant to use that address.
        """
        addresses = (cluster_addresses(self._data).get(name) for name in tie.members)
        alike = (str(ip) for ip in addresses if ip and (":" in str(ip)) == (":" in self._address))
        others = (_Firewall(self._data, self._node, address) for address in islice(alike, _MAX_ADDRESSES))
        return any(other.access(port) in _ADMITTED for other in others for port in ports[:MAX_PORTS])

    def fault(self, verdict: Verdict, ports: dict[str, list[Port]], peers: Sequence[str]) -> Check:
        """Return the firewall check with `verdict` for the blocked `ports`, which are given by service.

        If `peers` admit only some of the ports, the rest count as closed on purpose.
        """
        blocked = sorted({*own for own in ports.values()})
        admitting = {port: [peer for peer in peers if self.access(port, peer) in _ADMITTED] for port in blocked}
        blocked = [port for port in blocked if admitting[port]] or blocked
        rules = [*dropping_rules(self._data, self._node, *port, self._address) for port in blocked]
        for port in blocked:
            rules += list(peer_openings(self._data, self._node, *port, self._address).values())[:1]
        return Check(
            Question.FIREWALL,
            verdict,
            tuple(dict.fromkeys(rule.source for rule in rules)),
            services=tuple(name for name, own in ports.items() if not set(own).isdisjoint(blocked)),
            nodes=tuple(peer for peer in peers if all(peer in admitting[port] for port in blocked)),
            ports=tuple(blocked),
        )


def check_firewall(
    data: ClusterData, tie: Tie, listening: Listening, node: str, address: str, peers: Sequence[str]
) -> Check:
    """Check whether the firewall of `node` lets clients of `address` reach the ports in `listening`.

    If the resources set firewall rules when they start, there is no verdict. An outage needs a service with all its
    ports dropped, one of which clients are known to use. Then there are two ways to BROKEN:

    - One of `peers` admits the port, so the rule on `node` is taken for a mistake. Either all services and likely
      proxies are closed off, or a web port is closed and no front can be reached. If a balancer or NAT may bypass the
      rule, the verdict is only DIFFERS.
    - No peer admits the port. All services and likely proxies must be closed off, with a fixed TCP port among the
      closed ones, and nothing else may serve clients: no front, balancer, NAT, other address or other interface.

    In all other cases, `_check_of_single_ports` decides. It never finds an outage, since a closed port beside an open
    one may be meant for a backend or an administrator.
    """
    if sets_rules_at_start(data, tie, node):
        return Check(Question.FIREWALL)
    serving, firewall = listening.serving(address), _Firewall(data, node, address)
    ports = {name: ports_of(sockets) for name, sockets in serving.items()}
    # The ports that clients use, without those that a portblock resource blocks and none unblocks.
    used = {
        name: [port for port in firewall.used_ports(own) if {*portblock_actions(data, tie, address, port)} != {"block"}]
        for name, own in serving.items()
    }
    dropped = {name: used[name] for name, own in ports.items() if firewall.drops_all(own)}
    # The fronts that clients can still reach.
    fronts = [each for each in listening.fronts if takes(each, address) and not firewall.drops_all(ports_of([each]))]
    # Every service is closed off, and no likely proxy is reachable either.
    is_shut = len(dropped) == len(ports) and set(fronts).isdisjoint(listening.likely_fronts)
    blocked = firewall.fault(Verdict.BROKEN, dropped, peers)
    closed = [each for name in dropped for each in serving[name] if Port(each.protocol, each.port) in blocked.ports]
    if closed and blocked.nodes:  # a peer admits the ports
        if is_shut or (has_web_port(closed) and not fronts):
            return blocked._replace(verdict=Verdict.DIFFERS) if _may_be_bypassed(data, tie, node) else blocked
    elif is_shut and has_fixed_tcp_port(closed):
        has_other_use = fronts or listening.may_serve_unseen or tie.may_serve_without_socket
        has_other_way = (
            _may_be_bypassed(data, tie, node)
            or firewall.admits_on_other_address(tie, blocked.ports)
            or firewall.admits_on_other_interface(blocked.ports)
        )
        if not (has_other_use or has_other_way):
            return blocked
    fixed = {name: ports_of(each for each in own if not has_ephemeral_port(each)) for name, own in serving.items()}
    return _check_of_single_ports(firewall, used, fixed, peers)


def _may_be_bypassed(data: ClusterData, tie: Tie, node: str) -> bool:
    """Say whether a balancer or a NAT rule may serve the clients, although the port is closed."""
    return tie.is_balanced or translates_addresses(data, node)


def _check_left_blocked(data: ClusterData, tie: Tie, node: str, address: str) -> Check | None:
    """Return a fault if a rule on `node` still drops a port of `address` that portblock has unblocked.

    All of the node's sockets count, not only the services', since the kernel may own the port, as for NFS or iSCSI.
    """
    if not tie.port_blockers or sets_rules_at_start(data, tie, node):
        return None
    listened = ports_of(each for each in sockets_on(data, node) if takes(each, address))
    ports = [port for port in listened if "unblock" in portblock_actions(data, tie, address, port)]
    firewall = _Firewall(data, node, address)
    if not (ports and tie.services and firewall.drops_all(ports)) or firewall.admits_on_other_interface(ports):
        return None
    owners = {each.resource for each in sockets_on(data, node) if Port(each.protocol, each.port) in ports}
    services = sorted(tie.services.intersection(owners) or tie.services)
    verdict = Verdict.DIFFERS if _may_be_bypassed(data, tie, node) else Verdict.BROKEN
    return firewall.fault(verdict, dict.fromkeys(services, ports), ())


def check_present_firewall(
    data: ClusterData, tie: Tie, listening: Listening, node: str, address: str, peers: Sequence[str]
) -> Check:
    """Check the firewall of the `node` on which the services run, including redirections that lead to no socket.

    A redirection to a port without a socket is BROKEN if it takes away the only port that could serve clients, and
    DIFFERS otherwise. It is only NOTED if neither the rule nor anything else shows that clients use the port on
    `address`.
    """
    check = _check_left_blocked(data, tie, node, address) or check_firewall(data, tie, listening, node, address, peers)
    if check.is_fault or tie.is_balanced:
        return check
    serving = listening.serving(address)
    sockets = [*own for own in serving.values()]
    ports = ports_of(sockets)
    for port in ports[:MAX_PORTS]:
        rule = diverting_rule(data, node, *port, address)
        if rule and rule.destination and _is_dead_end(data, node, port.protocol, rule.destination):
            of_peers = ((peer, diverting_rule(data, peer, *port, address)) for peer in peers)
            alike = {peer: other.source for peer, other in of_peers if other and other.destination == rule.destination}
            has_other_use = listening.likely_fronts or tie.may_serve_without_socket
            is_front = has_web_port(sockets) or not (listening.fronts or listening.may_serve_unseen)
            is_only_way = ports == [port] and has_fixed_tcp_port(sockets) and is_front and not has_other_use
            is_used = rule.condition("receiver") or port in _Firewall(data, node, address).used_ports(sockets)
            verdict = Verdict.BROKEN if is_only_way else Verdict.DIFFERS
            return Check(
                Question.FIREWALL,
                verdict if is_used else Verdict.NOTED,
                (rule.source, *alike.values()),
                services=tuple(name for name, own in serving.items() if port in ports_of(own)),
                nodes=tuple(alike),
                ports=(port,),
                dead_end=rule.destination,
            )
    return check


def _is_dead_end(data: ClusterData, node: str, protocol: str, destination: Destination) -> bool:
    """Say whether `destination` is on `node`, and no socket there has that port, on any address."""
    network = network_now(data, node)
    if destination.address and not (network and network.find_address(destination.address)):
        return False
    return Port(protocol, destination.port) not in ports_of(all_sockets_on(data, node))


def _check_of_single_ports(
    firewall: _Firewall, used: dict[str, list[Port]], fixed: dict[str, list[Port]], peers: Sequence[str]
) -> Check:
    """Judge the ports one by one, where no outage is proved. `used` and `fixed` list ports by service.

    `used` are those that clients are known to use; `fixed` are all that are not ephemeral. A used port that only a peer
    opens DIFFERS. Any other dropped port is NOTED, and the fixed ports are looked at only if none is known to be used.
    """

    def is_dropped(port: Port) -> bool:
        return firewall.access(port) is Access.DROPPED

    def is_suspect(port: Port) -> bool:
        is_open_on_peer = is_dropped(port) and any(firewall.access(port, peer) in _ADMITTED for peer in peers)
        return is_open_on_peer or firewall.is_opened_only_by_peer(port)

    if suspects := {name: lacking for name, own in used.items() if (lacking := list(filter(is_suspect, own)))}:
        return firewall.fault(Verdict.DIFFERS, suspects, peers)
    judged = used if any(used.values()) else {name: own[:MAX_PORTS] for name, own in fixed.items()}
    if closed := {name: lacking for name, own in judged.items() if (lacking := list(filter(is_dropped, own)))}:
        return firewall.fault(Verdict.NOTED, closed, peers)
    ports = [*own for own in judged.values()]
    return Check(Question.FIREWALL, Verdict.HOLDS if ports and firewall.admits_all(ports) else Verdict.UNKNOWN)
