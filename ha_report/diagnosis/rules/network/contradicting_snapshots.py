"""The finding on nodes that are up but do not see each other now."""

from collections.abc import Iterator

from ha_report.diagnosis.advice import COROSYNC_FILES, LINKS, copy_corosync_files, networking, watch
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.incident.claim import Claim
from ha_report.incident.configuration_lookups import serves
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.history.clones import multi_node_resources
from ha_report.incident.history.last_state import is_down_now, stopped_everywhere
from ha_report.incident.incident import Incident
from ha_report.incident.nodes.node_views import last_views
from ha_report.incident.nodes.separated_nodes import (
    SeparatedNodes,
    address_in,
    lacks_quorum_by_split,
)
from ha_report.incident.phrases import clock, listed, some
from ha_report.incident.resource_names import base_name
from ha_report.times import utc
from ha_report.translation import Phrase

_NETWORK_OR_KEYS = Phrase(
    "Either the cluster's network between them does not work (a firewall, a cable, a wrong address in"
    " corosync.conf), or their keys differ."
)


def separate_clusters(incident: Incident, separated: SeparatedNodes, rule: str) -> Finding:
    """Return the finding that the nodes run as separate clusters, with the reason if it is known."""
    nodes = listed(separated.nodes)
    stopped = stopped_everywhere(incident) if lacks_quorum_by_split(incident) else []
    down = [name for name in stopped if serves(incident, name) and is_down_now(incident, name)]
    return Finding(
        rule=rule,
        claim=Claim(resources=tuple(down), nodes=tuple(separated.nodes), includes_quorum=bool(down)),
        severity="error",
        confidence="likely"
        if not separated.mutual
        else "certain"
        if separated.refused or separated.loopbacks
        else OPEN_CAUSE,
        title=(
            Phrase("{nodes} are running as separate clusters: they cannot see each other", nodes=nodes)
            if not separated.mutual
            else Phrase("{nodes} are running as separate clusters: each considers the other offline", nodes=nodes)
        )
        + (Phrase(", and refuses its packets") if separated.refused else "")
        + (
            Phrase(
                ", and corosync on {node} uses the loopback address {address}",
                node=separated.loopbacks[0].writer,
                address=str(address_in(separated.loopbacks[0])),
            )
            if separated.loopbacks
            else ""
        ),
        cause=Phrase.joined(_cause(separated)),
        parts=(
            Part(Aspect.OPEN, "" if separated.loopbacks or separated.refused else _NETWORK_OR_KEYS),
            Part(Aspect.IMPACT, _on_both_sides(incident, separated)),
            Part(Aspect.IMPACT, _not_started(down) if down else ""),
        ),
        node=separated.nodes[1],
        time=utc(separated.refused[0].time_us if separated.refused else separated.time_us),
        evidence=(*separated.lines, *quotes(incident, separated.refused)),
        remedy=tuple(_remedy(incident, separated)),
        verify=(Phrase("Check that each node sees all the others:"), watch(incident), LINKS),
        references=("corosync.conf(5): crypto_cipher, crypto_hash, keyfile",),
    )


def _cause(separated: SeparatedNodes) -> Iterator[str]:
    nodes = {"one": separated.nodes[0], "other": separated.nodes[1]}
    if separated.by_members:
        yield Phrase(
            "corosync is running on both nodes, but {one} and {other} do not list each other as members.", **nodes
        )
    else:
        yield Phrase("Both nodes are up, but crm_mon on {one} and crm_mon on {other} contradict each other.", **nodes)
    if separated.loopbacks:
        yield Phrase(
            "corosync on {nodes} uses a loopback address, which other machines cannot reach. Most likely /etc/hosts"
            " maps the node's name to that address.",
            nodes=listed(event.writer or "?" for event in separated.loopbacks),
        )
    elif separated.refused:
        yield Phrase(
            "Since {time}, corosync has been unable to decrypt the packets from the other node. The key"
            " /etc/corosync/authkey or the crypto settings in corosync.conf differ.",
            time=clock(separated.refused[0].time_us),
        )


def _on_both_sides(incident: Incident, separated: SeparatedNodes) -> str:
    """Return which resources each of the two nodes shows running on itself."""
    sides = [
        {state.id for state in view.snapshot.resources if state.runs and state.node == view.node}
        for view in last_views(incident)
        if view.node in separated.nodes
    ]
    twice = set.intersection(*sides) if len(sides) == len(separated.nodes) else set()
    names = sorted(
        name for name in map(base_name, twice) if serves(incident, name) and name not in multi_node_resources(incident)
    )
    return Phrase("This is a split brain: both nodes run {resources}.", resources=some(names)) if names else ""


def _not_started(down: list[str]) -> str:
    return Phrase.counted(
        "So there is no quorum, and {resources} is not started.",
        "So there is no quorum, and {resources} are not started.",
        len(down),
        resources=some(down),
    )


def _remedy(incident: Incident, separated: SeparatedNodes) -> Iterator[str]:
    first, other = separated.nodes
    if separated.loopbacks:
        names = [event.writer or "" for event in separated.loopbacks]
        yield Phrase(
            "On {nodes}, check which addresses the nodes' names resolve to, and correct /etc/hosts:",
            nodes=listed(names),
        )
        yield from filter(None, (networking.ADDRESSES_OF_NAME.filled({"name": node}) for node in separated.nodes))
    elif separated.refused:
        yield Phrase("Compare the keys and the settings; they must be the same on all nodes:")
        yield COROSYNC_FILES
        yield from copy_corosync_files(incident, first, other)
    else:
        yield Phrase(
            "On each node, check which links are down, and which address corosync uses. If that is a loopback address"
            " (127...), correct the entry in /etc/hosts that maps the node's name to it:"
        )
        yield LINKS
        yield from filter(None, (networking.ADDRESSES_OF_NAME.filled({"name": node}) for node in separated.nodes))
        yield Phrase("Check whether a firewall drops UDP 5404 to 5412:")
        yield from (networking.NFTABLES_RULES, networking.IPTABLES_RULES)
    yield Phrase("Check what ran on both sides: data may have been written twice.")
