"""Addresses that run but cannot be reached: lost pings, and addresses outside the network of their interface."""

from collections import Counter
from collections.abc import Iterator
from string import digits

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.configuration import Address, NetworkFacts, Ping
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.nodes.node_network import base_interface_name, ip_of, last_networks, network_of
from ha_report.common.phrases import duration_text, listed, plural
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking, set_parameter
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY, POSSIBLE
from ha_report.results.finding import Finding
from ha_report.results.step import Step

_HOST_PREFIX_LENGTH = {4: 32, 6: 128}  # the prefix of an address that is routed to the node
_USUAL_INTERVAL_S = 1.0  # of ping, if it is not known


@rule("ping-outage")
def ping_outage(data: ClusterData) -> Iterator[Finding]:
    """Say how long pings went unanswered, judging by the missing sequence numbers.

    A single lost ping is an outage of about the interval between two pings, which can already break sessions.
    """
    for file in data.facts:
        if isinstance(file.facts, NetworkFacts):
            # In a paste, the file's node is the one that wrote its log lines.
            pinging_node = file.node if file.file in data.collected else None
            gateways = {route.gateway for route in file.facts.routes}
            for ping in file.facts.pings:
                if ping.lost_sequence:
                    yield _ping_outage_finding(
                        data, ping.host or pinging_node, ping, is_gateway=ping.target in gateways
                    )


def _ping_outage_finding(data: ClusterData, node: str | None, ping: Ping, *, is_gateway: bool) -> Finding:
    interval = ping.interval_s or _USUAL_INTERVAL_S
    owner = next(
        (resource.id for resource, address in address_resources(data) if ip_of(address) == ip_of(ping.target)), None
    )
    owner_suffix = Phrase(" of {owner}", owner=owner) if owner else ""
    lost = listed(str(number) for number in ping.lost_sequence[:8])
    late = [
        Phrase("icmp_seq {sequence} ({time_ms} ms)", sequence=reply.sequence, time_ms=f"{reply.time_ms:g}")
        for reply in ping.late
        if reply.time_ms is not None
    ]
    sentences = []
    if late:
        sentences.append(Phrase("Late replies: {late}.", late=listed(late)))
    if owner:
        sentences.append(
            Phrase(
                "During this time no node had the address, or other hosts did not yet know its new MAC address (ARP)."
            )
        )
    trouble = trouble_of_state(resource=owner, node=node)
    offer = state_cause(
        Phrase(
            "Seen from {node}, {target}{of} did not answer for about {length}: {pings} lost (icmp_seq {numbers})",
            node=node or Phrase("outside"),
            target=ping.target,
            of=owner_suffix,
            length=duration_text(_longest_loss(ping) * interval),
            pings=plural(len(ping.lost_sequence), "ping"),
            numbers=lost,
        ),
        CAUSE_UNKNOWN,
        Phrase.joined(sentences),
    )
    if is_gateway or not ping.replies:  # this shows no move of an address
        step = Step.search(
            Phrase("Check the network between {node|the sender} and {target}:", node=node, target=ping.target),
            networking.INTERFACES.on(node or Place.UNKNOWN),
        )
        return decided_finding(
            data, trouble, Finding(severity="notice", evidence=_ping_evidence(data, ping), steps=(step,)), offer
        )
    draft = Finding(
        severity="notice",
        evidence=_ping_evidence(data, ping),
        steps=(
            Step(
                Phrase(
                    "If such an outage is acceptable, there is nothing to do. Sessions may break when MAC and ARP tables change."
                )
            ),
        ),
        checks=(
            Step.run(
                Phrase("Run this during the next move; it stops after five minutes:"),
                networking.PINGS.fill(ip=ping.target),
            ),
        ),
    )
    return decided_finding(data, trouble, draft, offer)


def _longest_loss(ping: Ping) -> int:
    """Return the length of the longest run of lost pings. Within a run, sequence number minus index is constant."""
    return max(Counter(number - index for index, number in enumerate(sorted(set(ping.lost_sequence)))).values())


def _ping_evidence(data: ClusterData, ping: Ping) -> tuple[Evidence, ...]:
    """Return the replies around the lost pings, the late replies, and the first line of the series."""
    neighbours = {number + step for number in ping.lost_sequence[:4] for step in (-1, 1)}
    sources: list[Source] = [reply.source for reply in ping.replies if reply.sequence in neighbours]
    return quotes(data, [*sources, *(reply.source for reply in ping.late), ping.source])


@rule("address-outside-network")
def address_outside_network(data: ClusterData) -> Iterator[Finding]:
    """Say that a cluster address is up on an interface whose other addresses are in another network.

    Other machines then most likely cannot reach it.  An interface with no other address is a valid setup.
    """
    cluster_addresses = {ip_of(address) for _, address in address_resources(data)}
    for resource, address in address_resources(data):
        for network in last_networks(data):
            assigned = network.find_address(address)
            if assigned is None or assigned.prefix is None or assigned.prefix >= _HOST_PREFIX_LENGTH[assigned.family]:
                continue
            static_addresses = [
                other
                for other in network.addresses
                if other.family == assigned.family and ip_of(other.address) not in cluster_addresses
            ]
            nic = base_interface_name(assigned.interface)
            same_interface = [
                other
                for other in static_addresses
                if base_interface_name(other.interface) == nic and other.scope != "link"
            ]
            if same_interface and not any(_is_in_network_of(address, other) for other in static_addresses):
                yield _outside_network_finding(data, resource.id, network.node, assigned, same_interface)


def _is_in_network_of(address: str, other: Address) -> bool:
    """Say whether an address is in the network of another one."""
    ip, network = ip_of(address), network_of(other.address, other.prefix)
    return ip is not None and network is not None and ip in network


def _outside_network_finding(
    data: ClusterData, resource: str, node: str, assigned: Address, others: list[Address]
) -> Finding:
    networks = listed(str(network_of(address.address, address.prefix)) for address in others)
    intended = [
        text
        for text in _typo_candidates(assigned.address)
        if any(_is_in_network_of(text, address) for address in others)
    ]
    cause = Phrase("The cluster finds the address on the interface, so it considers the resource healthy.")
    if len(intended) == 1:
        target = intended[0]
        cause = Phrase("This is most likely a typo for {address}. ", address=target) + cause
        step = Phrase("If {address} was meant, and no other machine has it, correct the address:", address=target)
        remedy = Step.run(step, *set_parameter(data, resource, "ip", target))
    else:
        target = assigned.address
        remedy = Step(Phrase("Check which network {address} belongs to.", address=target))
    trouble = trouble_of_state(resource=resource, node=node)
    offer = state_cause(
        Phrase(
            "{resource} is most likely unreachable: {address} is up on {interface} of {node}, whose network is"
            " {networks}",
            resource=resource,
            address=assigned.address,
            interface=base_interface_name(assigned.interface),
            node=node,
            networks=networks,
        ),
        LIKELY if intended else POSSIBLE,
        cause,
    )
    draft = Finding(
        severity="error" if intended else "warning",
        evidence=quotes(data, [assigned.source, *(address.source for address in others)]),
        steps=(remedy,),
        checks=(
            Step.run(
                Phrase("From another machine, {address} must answer:", address=target),
                networking.REACHABLE.fill(ip=target).on(Place.UNKNOWN),
            ),
        ),
    )
    return decided_finding(data, trouble, draft, offer)


def _typo_candidates(address: str) -> list[str]:
    """Return the addresses that differ from an IPv4 address by one missing, added or changed digit."""
    if ":" in address:
        return []
    variants = []
    for offset in range(len(address) + 1):
        for digit in digits:
            variants.append(address[:offset] + digit + address[offset:])
    for offset, character in enumerate(address):
        if character != ".":
            for replacement in ("", *digits):  # "" removes the digit
                variants.append(address[:offset] + replacement + address[offset + 1 :])
    return [text for text in dict.fromkeys(variants) if ip_of(text) is not None]
