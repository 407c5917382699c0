"""Addresses that run but cannot be reached: lost pings, and addresses outside the network of their interface."""

from collections import Counter
from collections.abc import Iterator

from ha_report.diagnosis.advice import networking, set_parameter
from ha_report.diagnosis.rule_definition import rule
from ha_report.incident.cluster_config.ip_addresses import addresses
from ha_report.incident.event_lookups import quotes
from ha_report.incident.incident import Incident
from ha_report.incident.model.configuration import Address, NetworkFacts, Ping
from ha_report.incident.model.core import Evidence, Source
from ha_report.incident.nodes.node_network import bare_name, ip_of, last_networks, network_of
from ha_report.incident.results.finding import Finding
from ha_report.incident.wording.phrases import listed, plural
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY, POSSIBLE
from ha_report.translation import Phrase

_SINGLE_HOST = {4: 32, 6: 128}  # the prefix of an address that is routed to the node
_USUAL_INTERVAL_S = 1.0  # of ping, if it is not known


@rule("ping-outage")
def ping_outage(incident: Incident) -> Iterator[Finding]:
    """Say how long pings went unanswered, judging by the missing sequence numbers.

    A single lost ping is an outage of about the interval between two pings, which can already break sessions.
    """
    for file in incident.facts:
        if isinstance(file.facts, NetworkFacts):
            yield from (_outage(incident, file.node, ping) for ping in file.facts.pings if ping.lost_sequence)


def _outage(incident: Incident, node: str | None, ping: Ping) -> Finding:
    interval = ping.interval_s or _USUAL_INTERVAL_S
    owner = next(
        (resource.id for resource, address in addresses(incident) if ip_of(address) == ip_of(ping.target)), None
    )
    of = Phrase(" of {owner}", owner=owner) if owner else ""
    lost = listed(str(number) for number in ping.lost_sequence[:8])
    late = [
        Phrase("icmp_seq {sequence} ({time_ms} ms)", sequence=reply.sequence, time_ms=f"{reply.time_ms:g}")
        for reply in ping.late
        if reply.time_ms is not None
    ]
    return Finding(
        severity="notice",
        confidence=CAUSE_UNKNOWN,
        title=Phrase(
            "Seen from {node}, {target}{of} did not answer for about {seconds} s: {pings} lost (icmp_seq {numbers})",
            node=node or Phrase("outside"),
            target=ping.target,
            of=of,
            seconds=f"{_longest(ping) * interval:g}",
            pings=plural(len(ping.lost_sequence), "ping"),
            numbers=lost,
        ),
        cause=(Phrase("Late replies: {late}. ", late=listed(late)) if late else "")
        + Phrase(
            "During this time no node had the address, or other hosts did not yet know its new MAC address (ARP)."
        ),
        resource=owner,
        node=node,
        evidence=_lines(incident, ping),
        remedy=(
            Phrase(
                "If such an outage is acceptable, there is nothing to do. Sessions may break when MAC and ARP tables change."
            ),
        ),
        verify=(
            Phrase("Run this during the next move; it stops after five minutes:"),
            networking.PINGS.given(ip=ping.target),
        ),
    )


def _longest(ping: Ping) -> int:
    """Return the highest number of lost pings in a row: their numbers are equally far ahead of their places."""
    return max(Counter(number - place for place, number in enumerate(sorted(set(ping.lost_sequence)))).values())


def _lines(incident: Incident, ping: Ping) -> tuple[Evidence, ...]:
    """Return the answers before and after the lost pings, the late ones, and the begin of the series."""
    neighbours = {number + step for number in ping.lost_sequence[:4] for step in (-1, 1)}
    sources: list[Source] = [reply.source for reply in ping.replies if reply.sequence in neighbours]
    return quotes(incident, [*sources, *(reply.source for reply in ping.late), ping.source])


@rule("address-outside-network")
def address_outside_network(incident: Incident) -> Iterator[Finding]:
    """Say that a cluster address is up on an interface whose other addresses are in another network.

    Other machines then most likely cannot reach it.  An interface with no other address is a valid setup.
    """
    shared = {ip_of(address) for _, address in addresses(incident)}
    for resource, address in addresses(incident):
        for network in last_networks(incident):
            held = network.holds(address)
            if held is None or held.prefix is None or held.prefix >= _SINGLE_HOST[held.family]:
                continue
            own = [
                each for each in network.addresses if each.family == held.family and ip_of(each.address) not in shared
            ]
            nic = bare_name(held.interface)
            same_interface = [each for each in own if bare_name(each.interface) == nic and each.scope != "link"]
            if same_interface and not any(_is_in(address, other) for other in own):
                yield _outside(incident, resource.id, network.node, held, same_interface)


def _is_in(address: str, other: Address) -> bool:
    """Say whether an address is in the network of another one."""
    ip, network = ip_of(address), network_of(other.address, other.prefix)
    return ip is not None and network is not None and ip in network


def _outside(incident: Incident, resource: str, node: str, held: Address, others: list[Address]) -> Finding:
    networks = listed(str(network_of(address.address, address.prefix)) for address in others)
    meant = [text for text in _slips(held.address) if any(_is_in(text, address) for address in others)]
    return Finding(
        severity="error" if meant else "warning",
        confidence=LIKELY if meant else POSSIBLE,
        title=Phrase(
            "{resource} is most likely unreachable: {address} is up on {interface} of {node}, whose network is"
            " {networks}",
            resource=resource,
            address=held.address,
            interface=bare_name(held.interface),
            node=node,
            networks=networks,
        ),
        cause=(Phrase("This is most likely a typo for {address}. ", address=meant[0]) if len(meant) == 1 else "")
        + Phrase("The cluster finds the address on the interface, so it considers the resource healthy."),
        resource=resource,
        node=node,
        evidence=quotes(incident, [held.source, *(address.source for address in others)]),
        remedy=(
            (
                Phrase("If {address} was meant, and no other machine has it, correct the address:", address=meant[0]),
                *set_parameter(incident, resource, "ip", meant[0]),
            )
            if len(meant) == 1
            else (Phrase("Check which network the address belongs to."), networking.ADDRESSES)
        ),
        verify=(
            Phrase("From another machine:"),
            networking.REACHABLE.given(ip=meant[0] if len(meant) == 1 else held.address),
        ),
    )


def _slips(address: str) -> list[str]:
    """Return the addresses that differ from an IPv4 address by one missing, added or changed digit."""
    if ":" in address:
        return []
    cuts = range(len(address) + 1)
    found = [address[:cut] + digit + address[cut:] for cut in cuts for digit in "0123456789"]
    found += [
        address[:cut] + digit + address[cut + 1 :]
        for cut in cuts[:-1]
        if address[cut] != "."
        for digit in ("", *"0123456789")
    ]
    return [text for text in dict.fromkeys(found) if ip_of(text) is not None]
