"""Finds nodes that are up but do not see each other now: their outputs of crm_mon, or their lists of members, contradict each other.

Sources: crm_mon; libknet/threads_rx.c of kronosnet and exec/totemcrypto.c of corosync for refused packets.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import permutations
from typing import TYPE_CHECKING, NamedTuple

from ha_report.diagnosis.advice import COROSYNC_FILES, LINKS, copy_corosync_files, networking, watch
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.rules.held_back.start_refused import named
from ha_report.incident.cache import per_incident
from ha_report.incident.claim import Claim
from ha_report.incident.configuration_lookups import serves
from ha_report.incident.event_lookups import events_of, quotes
from ha_report.incident.finding import Finding
from ha_report.incident.history.clones import multi_node_resources
from ha_report.incident.history.last_state import is_down_now, stopped_everywhere
from ha_report.incident.model import Event, Evidence, Source
from ha_report.incident.nodes.membership_views import separate_memberships
from ha_report.incident.nodes.node_network import Ip, ip_of
from ha_report.incident.nodes.node_views import View, last_views
from ha_report.incident.nodes.partitions import partitions, stops_without_quorum
from ha_report.incident.nodes.quorum import needs_quorum
from ha_report.incident.phrases import clock, listed
from ha_report.incident.resource_names import base_name, has_name
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_AT_ONCE = 10 * SECOND  # a node that was still joining would be seen after this time


class SeparatedNodes(NamedTuple):
    """Two nodes that are up but do not see each other, by their own outputs."""

    nodes: tuple[str, str]
    mutual: bool  # each shows the other offline, in outputs with a time
    quorate: bool  # neither is known to lack quorum
    time_us: int | None
    by_members: tuple[Source, ...]  # the lists of members that prove it; none: outputs of crm_mon do
    lines: tuple[Evidence, ...]
    refused: tuple[Event, ...]  # packets that a node could not decrypt, one for each node
    loopbacks: tuple[Event, ...]  # loopback addresses that corosync uses, one for each node


@per_incident
def separated_nodes(incident: Incident) -> SeparatedNodes | None:
    """Return two nodes that do not see each other in their last outputs; None if the outputs agree."""
    for view, other in permutations(last_views(incident), 2):
        mutual = view.contradicts(other) and other.contradicts(view)
        if mutual or (view.contradicts(other) and 0 <= _time_between(view, other) <= _AT_ONCE):
            return SeparatedNodes(
                nodes=(view.node, other.node),
                mutual=mutual,
                quorate=all(shown.snapshot.cluster.quorum is not False for shown in (view, other)),
                time_us=view.snapshot.time_us,
                by_members=(),
                lines=tuple(_lines(incident, (view, other))),
                refused=tuple(_refused(incident)),
                loopbacks=tuple(_loopbacks(incident)),
            )
    return _by_members(incident)


def _by_members(incident: Incident) -> SeparatedNodes | None:
    """Return two nodes whose lists of members have no node in common."""
    views = separate_memberships(incident)
    if views is None:
        return None
    places = tuple(view.seen.source for view in views)
    return SeparatedNodes(
        nodes=(views[0].node, views[1].node),
        mutual=False,
        quorate=all(view.seen.quorate for view in views),
        time_us=None,
        by_members=places,
        lines=quotes(incident, places),
        refused=tuple(_refused(incident)),
        loopbacks=tuple(_loopbacks(incident)),
    )


def _time_between(view: View, other: View) -> int:
    """Return how much later `other` was made; an earlier one may be from before its node went offline."""
    return (other.snapshot.time_us or 0) - (view.snapshot.time_us or 0)


def _refused(incident: Incident) -> Iterator[Event]:
    """Yield the first packet that each node could not decrypt."""
    writers: set[str | None] = set()
    for event in events_of(incident, "packets-refused"):
        if event.writer not in writers:
            writers.add(event.writer)
            yield event


def _loopbacks(incident: Incident) -> Iterator[Event]:
    """Yield for each node its last line on corosync's address, if that is a loopback address."""
    last: dict[str | None, Event] = {}
    for event in events_of(incident, "link-state", "setup-transport"):
        if _address_in(event) is not None:
            last[event.writer] = event
    yield from (event for event in last.values() if (address := _address_in(event)) and address.is_loopback)


def _address_in(event: Event) -> Ip | None:
    """Return the local address in a line of corosync: "local addr: ...", "The network interface [...] is now up"."""
    return ip_of(event.value if event.kind == "setup-transport" else event.reason)


def both_run_resources(incident: Incident, separated: SeparatedNodes) -> bool:
    """Say whether both parts may run resources: each has quorum, or does not need it."""
    return separated.quorate or not stops_without_quorum(incident)


def lacks_quorum_by_split(incident: Incident) -> bool:
    """Say whether the last state is a partition without quorum, as its nodes do not see the others."""
    return separated_nodes(incident) is not None and not partitions(incident) and needs_quorum(incident)


def separate_clusters(incident: Incident, separated: SeparatedNodes, rule: str) -> Finding:
    """Return the finding that the nodes run as separate clusters, with the reason if it is known."""
    nodes = listed(separated.nodes)
    down = _without_quorum(incident)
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
                address=str(_address_in(separated.loopbacks[0])),
            )
            if separated.loopbacks
            else ""
        ),
        cause=Phrase.joined([*_cause(separated), *_on_both_sides(incident, separated), *_not_started(incident)]),
        node=separated.nodes[1],
        time=utc(separated.refused[0].time_us if separated.refused else separated.time_us),
        evidence=(*separated.lines, *quotes(incident, separated.refused)),
        remedy=tuple(_remedy(incident, separated)),
        verify=(Phrase("On each node, the output must list all nodes:"), watch(incident), LINKS),
        references=("corosync.conf(5): crypto_cipher, crypto_hash, keyfile",),
    )


def _cause(separated: SeparatedNodes) -> Iterator[str]:
    yield (
        Phrase(
            "corosync is running on both nodes, but {one} and {other} do not list each other as members.",
            one=separated.nodes[0],
            other=separated.nodes[1],
        )
        if separated.by_members
        else Phrase(
            "Both nodes are up, but crm_mon on {one} and crm_mon on {other} contradict each other.",
            one=separated.nodes[0],
            other=separated.nodes[1],
        )
    )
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
    else:
        yield Phrase(
            "Either the cluster's network between them does not work (a firewall, a cable, a wrong address in"
            " corosync.conf), or their keys differ."
        )


def _on_both_sides(incident: Incident, separated: SeparatedNodes) -> Iterator[str]:
    """Yield which resources each of the two nodes shows running on itself."""
    sides = [
        {state.id for state in view.snapshot.resources if state.runs and state.node == view.node}
        for view in last_views(incident)
        if view.node in separated.nodes
    ]
    twice = set.intersection(*sides) if len(sides) == len(separated.nodes) else set()
    names = sorted(
        name for name in map(base_name, twice) if serves(incident, name) and name not in multi_node_resources(incident)
    )
    if names:
        yield Phrase("This is a split brain: both nodes run {resources}.", resources=named(names))


def _without_quorum(incident: Incident) -> list[str]:
    """Return the resources that are down for want of quorum."""
    down = [name for name in stopped_everywhere(incident) if serves(incident, name) and is_down_now(incident, name)]
    return down if lacks_quorum_by_split(incident) else []


def _not_started(incident: Incident) -> Iterator[str]:
    if down := _without_quorum(incident):
        yield Phrase.counted(
            "So there is no quorum, and {resources} is not started.",
            "So there is no quorum, and {resources} are not started.",
            len(down),
            resources=named(down),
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


def _lines(incident: Incident, views: tuple[View, View]) -> list[Evidence]:
    """Return the lines of each output that list the online and the offline nodes."""
    found: list[Evidence] = []
    for view in views:
        near = incident.quotes.around(Source(view.snapshot.file, 1), 0, 60)
        lines = [line for line in near if line not in found]
        found += [
            line
            for line in lines
            if ("Online:" in line.text and has_name(line.text, view.node, of_node=True))
            or f'name="{view.node}"' in line.text
        ][:1]
        found += [line for line in lines if "OFFLINE:" in line.text or 'online="false"' in line.text][:1]
    return found
