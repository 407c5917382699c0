"""Problems of the cluster's network: nodes that were cut off, links that went down, lost ping targets, frozen hosts.

Sources: exec/totemsrp.c and totemknet.c of corosync, heartbeat.c, `crmd_ha_msg_filter()` of the controller,
the ping agent.
"""

from collections.abc import Iterator

from ha_report.diagnosis.advice import LINKS, QUORUM, networking, watch_attributes
from ha_report.diagnosis.build_finding import joined
from ha_report.diagnosis.impact.fenced_nodes import and_fenced, was_fenced
from ha_report.diagnosis.impact.frozen_nodes import WHY_STILL, deciding_timeout, look_at_stall, stood_still
from ha_report.diagnosis.impact.scheduler_reasons import banning_attribute
from ha_report.diagnosis.investigation.before_loss import links_down_us, suspect_of_loss
from ha_report.diagnosis.investigation.network_cards import card_fault
from ha_report.diagnosis.rule import OPEN_CAUSE, rule
from ha_report.diagnosis.rules.network.cluster_links import links_down, watched_interfaces
from ha_report.diagnosis.rules.network.split_brain import separate_clusters
from ha_report.incident.configuration_lookups import property_source, serves
from ha_report.incident.event_lookups import END_OF_TIME, between, distinct_events, events_of, quotes
from ha_report.incident.finding import Aspect, Claim, Finding, Part, Topic
from ha_report.incident.history.downtime import downtime, downtime_from
from ha_report.incident.history.last_state import stopped_everywhere
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event, Source
from ha_report.incident.nodes.boots import next_boot
from ha_report.incident.nodes.fencing import Fencing, fencings_while_away
from ha_report.incident.nodes.lost_nodes import departures
from ha_report.incident.nodes.partitions import Partition, links_lost, partitions
from ha_report.incident.nodes.ping_attributes import nodes_without_ping
from ha_report.incident.nodes.separated_nodes import both_run_resources, is_split, separated_nodes
from ha_report.incident.nodes.stalls import PAUSE_MS, SECOND_MS, blind_observer, milliseconds, paused, stall_of
from ha_report.incident.phrases import clock, listed
from ha_report.incident.status_lines import line_of
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

_NEAR = 20 * SECOND


@rule("network-link-lost", topic=Topic.NETWORK, repeats=True)
def network_link_lost(incident: Incident) -> Iterator[Finding]:
    """Say that a node was cut off, lost a link or its ping target, or was frozen for some time.

    The node itself keeps running: a partition without quorum stops its resources, or is fenced.
    """
    for partition in partitions(incident):
        if not is_split(incident, partition):
            yield _cut_off(incident, partition)
    separated = separated_nodes(incident)
    if separated is not None and not partitions(incident) and not both_run_resources(incident, separated):
        yield separate_clusters(incident, separated)
    yield from _unreachable(incident)
    yield from watched_interfaces(incident)
    yield from links_down(incident)
    yield from _pauses(incident)


def _cut_off(incident: Incident, partition: Partition) -> Finding:
    fenced = [
        fencing
        for fencing in fencings_while_away(incident, partition.begin_us, partition.end_us)
        if fencing.done and fencing.node in _nodes(partition)
    ]
    nodes = partition.cut_off or tuple(dict.fromkeys(fencing.node for fencing in fenced)) or _nodes(partition)
    sides = len(nodes) < len(_nodes(partition))
    quorum = set(nodes) & set(partition.without_quorum)
    down_us = links_down_us(incident, partition.begin_us)
    times = {
        "time": clock(down_us if partition.begin_us - down_us > _NEAR else partition.begin_us),
        "end": clock(partition.end_us),
    }
    has_booted = any(
        (boot := next_boot(incident, node, down_us)) and boot.time_us < (partition.end_us or 0) for node in nodes
    )
    when = (
        Phrase("at {time}", **times)
        if partition.end_us is None or has_booted
        else Phrase("from {time} to {end}", **times)
    )
    frozen = {event.writer: event for event in paused(incident, partition) if event.writer}
    still = next(iter(frozen)) if len(frozen) == 1 else None
    card = card_fault(incident, nodes[0], partition.begin_us) if len(nodes) == 1 else None
    suspect = None if still else suspect_of_loss(incident, _nodes(partition), partition.begin_us)
    stall_s = milliseconds(frozen[still]) / SECOND_MS if still else 0
    what = (
        Phrase(
            "{node} was frozen for {seconds} s, and lost contact with the others", node=still, seconds=f"{stall_s:.1f}"
        )
        if still
        else _separation(partition, nodes)
    )
    is_explained = (still or (suspect and suspect.is_firewall)) and not card
    is_own = len(fenced) == 1 and sides and [*nodes] == [fenced[0].node]
    return Finding(
        confidence="certain" if partition.cut_off else "likely",
        title=Phrase("{what} {when}", what=what, when=when)
        + (Phrase(", and lost quorum") if quorum else "")
        + (Phrase(", and was fenced") if is_own else and_fenced(fenced))
        + (Phrase(": {fault}", fault=card.fault) if card else "")
        + (suspect.clause if suspect else ""),
        cause=Phrase.joined(_cut_off_cause(incident, partition, nodes)),
        node=nodes[0] if sides else None,
        claim=Claim(nodes=tuple(nodes), includes_quorum=bool(quorum)),
        time=utc(partition.begin_us),
        evidence=joined(card.lines if card else (), quotes(incident, _cut_off_sources(incident, partition, nodes))),
        parts=(
            *(deciding_timeout(incident, still) if still else ()),
            *(suspect.parts if suspect else ()),
            *_cut_off_impact(incident, partition, fenced, lost_quorum=bool(quorum)),
        ),
        remedy=(
            *(look_at_stall(incident, still, stall_s) if still else ()),
            *(suspect.steps if suspect else ()),
            *(card.remedy if card else ()),
            *(() if is_explained else _look_at_network(nodes if sides else ())),
        ),
        verify=(Phrase("Check that all links are connected and all nodes are members:"), LINKS, QUORUM),
        references=("corosync.conf(5): interface, link_mode, token",),
    )


def _separation(partition: Partition, cut_off: tuple[str, ...]) -> Phrase:
    """Return who lost contact with whom."""
    if len(cut_off) < len(_nodes(partition)):
        return Phrase.counted(
            "{nodes} was cut off from the cluster's network",
            "{nodes} were cut off from the cluster's network",
            len(cut_off),
            nodes=listed(cut_off),
        )
    if len(cut_off) > len(partition.sides):
        return Phrase("The cluster was split into {sides}", sides=listed(" + ".join(side) for side in partition.sides))
    if cut_off:
        return Phrase("{nodes} lost contact with each other", nodes=listed(cut_off))
    others = listed(departure.node for departure in partition.departures)
    return Phrase("This node and {nodes} kept running, but lost contact with each other", nodes=others)


def _look_at_network(cut_off: tuple[str, ...]) -> tuple[str, ...]:
    between_nodes = (
        Phrase(
            "Check the network between {nodes} and the others (cable, switch, VLAN, firewall). A second link would keep the cluster together.",
            nodes=listed(cut_off),
        )
        if cut_off
        else Phrase(
            "On each node, check the network to the others (cable, switch, VLAN, firewall). A second link would keep"
            " the cluster together."
        )
    )
    return between_nodes, LINKS, networking.INTERFACES


def _nodes(partition: Partition) -> tuple[str, ...]:
    return tuple(name for side in partition.sides for name in side)


def _cut_off_cause(incident: Incident, partition: Partition, nodes: tuple[str, ...]) -> Iterator[str]:
    if others := [name for name in _nodes(partition) if name not in nodes]:
        yield Phrase("{nodes} kept running but lost contact with {others}.", nodes=listed(nodes), others=listed(others))
    yield from [WHY_STILL] if len(paused(incident, partition)) == 1 else stood_still(incident, partition)


def _cut_off_impact(
    incident: Incident, partition: Partition, fenced: list[Fencing], *, lost_quorum: bool
) -> Iterator[Part]:
    gaps = downtime_from(incident, partition.begin_us, partition.end_us or END_OF_TIME)
    if lost_quorum and gaps:
        yield Part(
            Aspect.IMPACT, Phrase("Without quorum, it stopped its resources at {time}.", time=clock(gaps[0].begin_us))
        )
    separated = separated_nodes(incident) if partition == partitions(incident)[-1] else None
    for fencing in fenced:
        yield was_fenced(incident, fencing)
        boot = next_boot(incident, fencing.node, fencing.begin_us)
        if boot and separated and boot.node in separated.nodes and boot.time_us < (separated.time_us or 0):
            words = {"node": boot.node, "time": clock(boot.time_us)}
            sentence = Phrase("{node} booted at {time}, but is still outside: it cannot see the other nodes.", **words)
            yield Part(Aspect.IMPACT, sentence, separated.lines)
    if moved := listed(gap.resource for gap in gaps if gap.end_us is not None):
        yield Part(Aspect.IMPACT, Phrase("{resources} moved.", resources=moved))


def _cut_off_sources(
    incident: Incident, partition: Partition, nodes: tuple[str, ...]
) -> Iterator[Source | Event | None]:
    near = distinct_events(
        between(events_of(incident, "quorum"), partition.begin_us - _NEAR, partition.begin_us + _NEAR)
    )
    yield from links_lost(incident, partition.begin_us)[:2]
    yield from paused(incident, partition)[:1]
    yield from [departure.reports[0] for departure in partition.departures][:3]
    yield from [event for event in near if event.writer in nodes and event.value in ("lost", "non-primary")][:2]
    yield property_source(incident, "no-quorum-policy")


def _unreachable(incident: Incident) -> Iterator[Finding]:
    """Yield the nodes with a ping attribute that fell to 0, unless it keeps a resource down, which is another finding."""
    banning = {ban[1] for name in stopped_everywhere(incident) if (ban := banning_attribute(incident, name))}
    changes = distinct_events(
        each for each in events_of(incident, "attribute-changed") if "ping" in (each.reason or "")
    )
    up: set[tuple[str | None, str | None]] = set()
    lost: dict[tuple[str | None, str | None], Event] = {}
    for event in changes:
        place = event.node, event.reason
        if event.value not in (None, "0"):
            up.add(place)
            lost.pop(place, None)
        elif event.value == "0" and place not in lost and (place in up or _had_more(event, changes)):
            up.discard(place)
            lost[place] = event
            if event.reason not in banning:
                yield _lost_ping(incident, event)
    if not changes:
        yield from (
            _shown_without_ping(incident, *lacking)
            for lacking in nodes_without_ping(incident)
            if lacking[0] not in banning
        )


def _shown_without_ping(incident: Incident, name: str, nodes: list[str], others: list[str]) -> Finding:
    """Return the finding that a status output shows the ping attribute of `nodes` at 0."""
    stopped = [resource for resource in stopped_everywhere(incident) if serves(incident, resource)]
    return Finding(
        severity="error" if stopped else "warning",
        confidence="likely",
        title=Phrase.counted(
            "{nodes} cannot reach its ping target: {name} is 0",
            "{nodes} cannot reach their ping target: {name} is 0",
            len(nodes),
            nodes=listed(nodes),
            name=name,
        )
        + (Phrase("; {resources} is stopped", resources=listed(stopped)) if stopped else ""),
        cause=Phrase(
            "The network connection of {nodes} is down or cut off: {others} can reach the target.",
            nodes=listed(nodes),
            others=listed(others),
        )
        if others
        else Phrase("No node can reach it, so the target itself is most likely down."),
        node=nodes[0],
        evidence=line_of(incident, name, ": 0"),
        claim=Claim(resources=tuple(stopped), nodes=tuple(nodes)),
        remedy=(
            Phrase("Check the network on {nodes}, and the ping targets.", nodes=listed(nodes)),
            networking.INTERFACES,
        ),
        verify=(Phrase("Check that the attribute is above 0 on every node:"), watch_attributes(incident)),
    )


def _had_more(event: Event, changes: list[Event]) -> bool:
    """Say whether the attribute was above 0 before, by the change itself or by that of another node."""
    return (" -> 0" in event.text and "(unset)" not in event.text and "(null)" not in event.text) or any(
        other.reason == event.reason and other.node != event.node and other.value not in (None, "0") for other in changes
    ) or "Sent update" in event.text  # fmt: skip


def _lost_ping(incident: Incident, lost_ping: Event) -> Finding:
    time_us = lost_ping.time_us or 0
    links = [event for event in links_lost(incident, time_us) if lost_ping.node in (event.writer, event.node)]
    gaps = [gap for gap in downtime(incident) if time_us <= gap.begin_us <= time_us + 3 * _NEAR]
    moved = list(dict.fromkeys(gap.resource for gap in gaps if gap.end_us is not None))
    stopped = list(dict.fromkeys(gap.resource for gap in gaps if gap.end_us is None))
    moved += [event.resource for event in distinct_events(between(events_of(incident, "action-planned"), time_us, time_us + _NEAR))
              if event.operation == "Move" and event.resource and "#" not in event.resource and event.resource not in (*moved, *stopped)]  # fmt: skip
    link = Phrase(
        " Its link {reasons} went down at the same time.", reasons=listed(event.reason or "" for event in links)
    )
    return Finding(
        severity="error" if moved or stopped else "warning",
        confidence="certain" if links else "likely",
        claim=Claim(resources=(*moved, *stopped)),
        title=Phrase(
            "{node} lost its connection to the ping target at {time}: {reason} fell to 0",
            node=lost_ping.node,
            time=clock(lost_ping.time_us),
            reason=lost_ping.reason,
        )
        + (Phrase(", so {moved} moved", moved=listed(moved)) if moved else "")
        + (Phrase(", so {stopped} stopped", stopped=listed(stopped)) if stopped else ""),
        cause=Phrase(
            "The ping resource on {node} can no longer reach any of its hosts, and a location rule keeps resources"
            " away from there.{link}",
            node=lost_ping.node,
            link=link if links else "",
        ),
        node=lost_ping.node,
        time=utc(lost_ping.time_us),
        evidence=quotes(incident, [lost_ping, *links[:2], *(gap.ended_by for gap in gaps[:1])]),
        remedy=(
            Phrase(
                "Check the network on {node}: interface, cable, switch, and the ping targets.",
                node=lost_ping.node,
            ),
            networking.INTERFACES,
            watch_attributes(incident),
        ),
        verify=(Phrase("Check that the attribute is above 0 on every node:"), watch_attributes(incident)),
        references=("ocf:pacemaker:ping; Pacemaker Explained: moving resources due to connectivity changes",),
    )


def _pauses(incident: Incident) -> Iterator[Finding]:
    """Yield the hosts that were frozen for a second or more, which looks like a lost network to the cluster."""
    reported = distinct_events(events_of(incident, "process-paused", "cpu-stuck"))
    long = [event for event in reported if milliseconds(event) >= PAUSE_MS]
    lost = departures(incident) if long else ()
    stalls = (blind_observer(incident, each) or stall_of(incident, each.node, each.time_us) for each in lost)
    known = {stall.node for stall in stalls if stall and stall.node}  # part of the finding on that loss
    for node in dict.fromkeys(event.writer for event in long if event.writer not in known):
        events = [event for event in long if event.writer == node]
        seconds = max(map(milliseconds, events)) / SECOND_MS
        yield Finding(
            severity="warning",
            confidence=OPEN_CAUSE,
            title=Phrase.counted(
                "{node} was frozen for {seconds} s at {time}",
                "{node} was frozen {count} times, for up to {seconds} s, first at {time}",
                len(events),
                node=node or Phrase("The host"),
                seconds=f"{seconds:.1f}",
                time=clock(events[0].time_us),
            ),
            cause=WHY_STILL,
            node=node,
            time=utc(events[0].time_us),
            evidence=quotes(incident, events[:4]),
            parts=deciding_timeout(incident, node),
            remedy=tuple(look_at_stall(incident, node or Phrase("the node"), seconds)),
            references=("corosync.conf(5): token",),
        )
