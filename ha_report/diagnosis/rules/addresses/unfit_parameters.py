"""Addresses whose network is on an interface, but whose agent finds no route: a parameter does not fit, or there is none.

Source: `findif()` in heartbeat/findif.sh of resource-agents.  It takes the routes that cover all of ip/cidr_netmask,
and of these only the ones on nic.
"""

from itertools import islice
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.configuration import NetworkFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.connected_routes import address_without_route
from ha_report.cluster.nodes.node_network import (
    NodeNetwork,
    base_interface_name,
    ip_of,
    network_at,
    network_contains,
    network_of,
)
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking, set_parameter
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.address_attempts import Attempt
from ha_report.diagnosis.rules.addresses.route_steps import has_worked, name_interface, runs_elsewhere
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.claim import Basis
from ha_report.results.step import Step


class _Segment(NamedTuple):
    """A connected network that has the address."""

    interface: str
    network: str
    source: Source

    @property
    def prefix(self) -> int:
        return int(self.network.partition("/")[2])


def unfit_parameter_cause(data: ClusterData, attempt: Attempt) -> Cause | None:
    """Return the cause if cidr_netmask is wider than the address's network, or nic is not connected to that network."""
    if attempt.fault or attempt.namespace or attempt.address is None:
        return None
    own_network = network_at(data, attempt.failure.node, attempt.failure.time_us)
    segments = [
        _Segment(base_interface_name(interface), network, source)
        for interface, network, source in (own_network or _pasted_network(data)).segments()
        if network_contains(network, ip_of(attempt.address))
    ]
    if not segments:
        return None
    widest = min(segments, key=lambda segment: segment.prefix)
    netmask, wanted = (attempt.parameters or {}).get(attempt.netmask_parameter), attempt.network
    words = {"network": widest.network, "interface": widest.interface}
    if wanted and not attempt.nic and wanted.prefixlen < widest.prefix:
        name, value = "cidr_netmask", str(widest.prefix)
        clause = Phrase(
            "{name}={netmask} is wider than the network {network} of {interface}",
            name=attempt.netmask_parameter,
            netmask=netmask,
            **words,
        )
        details = Phrase(
            "Without nic, the agent needs a connected route that covers all of {network}.", network=str(wanted)
        )
    elif attempt.nic and not netmask and all(segment.interface != attempt.nic for segment in segments):
        name, value = "nic", widest.interface
        clause = Phrase("nic is {nic}, but the network {network} is on {interface}", nic=attempt.nic, **words)
        details = Phrase(
            "Without cidr_netmask the agent takes the netmask from a connected route on {nic}, and there is none.",
            nic=attempt.nic,
        )
    else:
        return None
    resource = attempt.failure.resource
    sentence = Phrase(
        "If {name}={value} is right for all nodes, set it for {resource}:", name=name, value=value, resource=resource
    )
    fix = Step.run(sentence, *set_parameter(data, resource, name, value))
    if name == "cidr_netmask":
        fix = _with_repair_of_prefix(data, attempt, widest, fix)
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.CONFIRMED,
        confidence=CERTAIN if own_network else LIKELY,
        clause=clause,
        details=details,
        evidence=quotes(data, [widest.source]),
        fix=(fix,),
    )


def _with_repair_of_prefix(data: ClusterData, attempt: Attempt, segment: _Segment, correction: Step) -> Step:
    """Allow for the node's prefix length being the wrong one.  It is, if the netmask has worked."""
    words = {"nic": segment.interface, "node": attempt.node, "network": str(attempt.network)}
    if runs_elsewhere(data, attempt):
        return Step(Phrase("Give {nic} of {node} the prefix length of {network}, as on the other nodes.", **words))
    sentence = Phrase(
        "If {network} is right, set nic, and correct the prefix length of {nic} on {node} later:", **words
    )
    set_nic = Step.run(sentence, *name_interface(data, attempt, segment.interface))
    return set_nic.or_else(correction) if has_worked(data, attempt, "cidr_netmask") else correction.or_else(set_nic)


def missing_route_cause(data: ClusterData, attempt: Attempt) -> Cause | None:
    """Return the cause if an interface that is up has an address in the network, but no connected route to it."""
    network, ip = network_at(data, attempt.failure.node, attempt.failure.time_us), ip_of(attempt.address)
    if attempt.fault or attempt.namespace or network is None or ip is None:
        return None
    if (own := address_without_route(network, ip)) is None or network.down_in_segment(str(ip)):
        return None
    nic, segment = base_interface_name(own.interface), str(network_of(own.address, own.prefix))
    words = {"nic": nic, "node": attempt.node, "network": segment, "resource": attempt.failure.resource}
    fix = Step.run(
        Phrase("Restore the route on {node}, also in its network configuration:", **words),
        networking.RESTORE_ROUTE.fill(network=segment, nic=nic).on(network.node),
    )
    if not runs_elsewhere(data, attempt):
        sentence = Phrase("If the route is left out on purpose, set both nic and cidr_netmask of {resource}:", **words)
        fix = fix.or_else(Step.run(sentence, *name_interface(data, attempt, nic, str(own.prefix))))
    others = (route.source for route in network.routes if network_contains(route.destination, ip))
    return Cause(
        kind=CauseKind.STATE if attempt.misread_route else CauseKind.RULE,  # that error is only a consequence
        basis=Basis.CONFIRMED,
        confidence=CERTAIN,
        clause=Phrase("the connected route to {network} on {nic} is missing", **words),
        details=Phrase(
            "{nic} has an address in that network. But the agent needs a route there in the main table, without a gateway,"
            " and for IPv4 with the scope link.",
            **words,
        ),
        evidence=quotes(data, [own.source, *islice(others, 1)]),
        fix=(fix,),
    )


def _pasted_network(data: ClusterData) -> NodeNetwork:
    """Return the addresses and routes in outputs that do not name their node."""
    network = NodeNetwork("", None)
    for file in data.facts:
        if file.node is None and isinstance(file.facts, NetworkFacts):
            network.addresses += file.facts.addresses
            network.routes += file.facts.routes
    return network
