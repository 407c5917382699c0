"""Finds links between nodes that went down, as corosync, Heartbeat and ethmonitor report them.

Sources: libknet/threads_heartbeat.c and host.c of kronosnet; exec/totemrrp.c of corosync; heartbeat.c.
Source: heartbeat/ethmonitor of resource-agents 3.9 to 4.18: after its last retry it sets its node attribute to 0, and location rules
then keep resources away from the node.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.diagnosis.advice import LINKS, networking, watch_attributes
from ha_report.diagnosis.build_finding import joined
from ha_report.diagnosis.impact.fenced_nodes import and_fenced, was_fenced
from ha_report.diagnosis.impact.frozen_nodes import deciding_timeout
from ha_report.diagnosis.investigation.daemon_problems import daemon_problems
from ha_report.diagnosis.investigation.network_cards import card_fault
from ha_report.diagnosis.rule import OPEN_CAUSE
from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import parameters_of
from ha_report.incident.event_lookups import (
    END_OF_TIME,
    any_between,
    between,
    distinct_events,
    events_of,
    logged_by,
    quotes,
)
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.history.overtaken import is_overtaken
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event, Source
from ha_report.incident.nodes.fencing import fencings
from ha_report.incident.nodes.lost_nodes import departures
from ha_report.incident.nodes.members_left import label_of, node_names
from ha_report.incident.phrases import clock, listed
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

_CANNOT_FORM = "corosync-cannot-form"
_NEAR = 20 * SECOND
_LONGEST_TOKEN = 180 * SECOND  # until a node without links is lost
_LINK = when_used(r"host: (\d+) link: (\d+)")
_FAILED = when_used(r"Monitoring of \S+ failed")
_RETRIES = 60 * SECOND  # its retries last this long, and the cluster may act on another sign first
_TARGET = when_used(r"-> (?:\w+ )?(?P<node>[^\s)]+)")


def links_down(incident: Incident) -> Iterator[Finding]:
    """Yield links that went down without the loss of a node, and nodes to which there is no link left."""
    isolated = list(_without_rings(incident))
    yield from isolated
    went = sorted(departure.time_us for departure in departures(incident))
    states = ("down", "dead") if isolated else ("down", "dead", "FAULTY")
    down = [event for event in distinct_events(events_of(incident, "link-state")) if event.value in states]
    others = _times_of_other_causes(incident) if down else []
    down = [event for event in down if not _is_explained(incident, event, others, went)]
    if down:
        yield _link_down(incident, down)
        return
    found = [_no_link(incident, event) for event in _last_words(incident, "link-lost", went) if event.value]
    tokens = [event for event in _last_words(incident, "token-lost", went) if "processor failed" in event.text]
    yield from found or (_lost_token(incident, event) for event in tokens[:1])


def _times_of_other_causes(incident: Incident) -> list[int]:
    """Return in order when a ping target or a watched interface was lost, or the cluster stopped or started."""
    changes = events_of(incident, "attribute-changed")
    events = [event for event in changes if event.value == "0" and "ping" in (event.reason or "")]
    events += events_of(incident, "stack-stopping", "stack-stopped", "stack-started")
    return sorted([*(event.time_us or 0 for event in events), *(dead.begin_us for dead in _dead_interfaces(incident))])


def _is_explained(incident: Incident, down: Event, others: list[int], went: list[int]) -> bool:
    """Say whether a link went down near one of the times of `others`, or of the nodes that `went`.

    Without a time that is not known, so the link counts only if nothing else happened, and nothing was started after it.
    """
    at = down.time_us
    if at is None:
        is_over = is_overtaken(incident, Source(down.file, down.line), None)
        return is_over or bool(others or went or events_of(incident, "node-left-unclean"))
    return any_between(others, at - 3 * _NEAR, at + 3 * _NEAR) or any_between(went, at - 3 * _NEAR, at + _LONGEST_TOKEN)


def _without_rings(incident: Incident) -> Iterator[Finding]:
    """Yield the nodes that cannot form a cluster while both rings of corosync 1 or 2 are FAULTY.

    The general message on the cluster is quoted, so that it gets no finding of its own.
    """
    for problem in daemon_problems(incident):
        faulty = _faulty_rings(incident, problem.node) if problem.symptom.id == _CANNOT_FORM else []
        if len(faulty) < 2:  # noqa: PLR2004 - corosync has two rings at most
            continue
        yield Finding(
            confidence=OPEN_CAUSE,
            title=Phrase(
                "corosync on {node} cannot form a cluster: both rings are FAULTY, {interfaces}",
                node=problem.node or Phrase("this node"),
                interfaces=listed(event.node for event in faulty if event.node),
            ),
            parts=(Part(Aspect.OPEN, Phrase("The other nodes are down, or both ring networks are.")),),
            node=problem.node,
            time=utc(faulty[0].time_us),
            evidence=quotes(incident, [*faulty, problem.events[0]]),
            remedy=(
                Phrase("Check which nodes and links are up:"),
                LINKS,
                Phrase("Check the interface, its cable and the switch."),
                networking.INTERFACES,
            ),
            verify=(LINKS,),
        )


def _faulty_rings(incident: Incident, node: str | None) -> list[Event]:
    """Return for each ring that is FAULTY at the end of a node's log the line that reports it."""
    faulty: dict[str | None, Event] = {}
    for event in events_of(incident, "link-state", "stack-started"):
        if event.writer != node:
            continue
        if event.kind == "stack-started":
            faulty.clear()
        elif event.value == "FAULTY":
            faulty[event.reason] = event
        elif event.value == "recovered":
            faulty.pop(event.reason, None)
    return list(faulty.values())


def _last_words(incident: Incident, kind: str, went: list[int]) -> Iterator[Event]:
    """Yield the events of a kind after which no line shows what became of the other node.

    A node that starts has no links at first.
    """
    for event in distinct_events(events_of(incident, kind)):
        at = event.time_us
        is_alone = at is not None and not any_between(went, at - _LONGEST_TOKEN, at + _LONGEST_TOKEN)
        if is_alone and not _has_later_line(incident, event):
            yield event


def _lost_token(incident: Incident, event: Event) -> Finding:
    """Return the finding that corosync lost contact, with the fault of a network card and the fencing around it."""
    at = event.time_us or 0
    card = card_fault(incident, event.writer, at)
    fenced = [fencing for fencing in fencings(incident) if fencing.done and 0 <= fencing.end_us - at <= _LONGEST_TOKEN]
    title = Phrase("{node|This node} lost contact with another node at {time}", node=event.writer, time=clock(at))
    is_own = {fencing.node for fencing in fenced} == {event.writer}
    title = Phrase("{title}, and was fenced", title=title) if is_own else title + and_fenced(fenced)
    unknown = Part(Aspect.OPEN, Phrase("These files do not show which node it was, or whether it came back."))
    return Finding(
        confidence="likely",
        title=Phrase("{title}: {why}", title=title, why=card.fault) if card else title,
        cause=Phrase("corosync stopped receiving anything from it."),
        node=event.writer,
        time=utc(event.time_us),
        evidence=joined(card.lines if card else (), quotes(incident, [event])),
        parts=(
            *(() if card else deciding_timeout(incident, event.writer)),
            *([was_fenced(incident, each) for each in fenced] or [unknown]),
        ),
        remedy=(*(card.remedy if card else ()), Phrase("Check which nodes and links are up:"), LINKS),
        verify=(LINKS,),
    )


def _no_link(incident: Incident, event: Event) -> Finding:
    """Return the finding that the last link to a node is down."""
    peer = _peer(incident, event.value or "")
    return Finding(
        confidence=OPEN_CAUSE,
        title=Phrase(
            "{node|This node} has had no link to {peer} since {time}",
            node=event.writer,
            peer=peer,
            time=clock(event.time_us),
        ),
        parts=(
            Part(Aspect.OPEN, Phrase("These files do not show whether {peer} is down or only cut off.", peer=peer)),
        ),
        node=event.writer,
        time=utc(event.time_us),
        evidence=quotes(incident, [event]),
        remedy=(
            Phrase("Check whether {peer} is running, then check the network to it:", peer=peer),
            LINKS,
            networking.INTERFACES,
        ),
        verify=(LINKS,),
    )


def _peer(incident: Incident, node_id: str) -> str:
    return node_names(incident).get(node_id) or label_of(node_id)


def _has_later_line(incident: Incident, event: Event) -> bool:
    """Say whether the log has a later line on members or links, or the start of the cluster just before."""
    begin = (event.time_us or 0) - _NEAR
    later = logged_by(incident, event.writer, begin, END_OF_TIME - 1, "membership", "link-state", "stack-started")
    return any(other.kind == "stack-started" or _is_later(other, event) for other in later)


def _is_later(event: Event, than: Event) -> bool:
    """Say whether a line is not earlier than another; within the same second of one file, the order of lines tells."""
    if event.time_us == than.time_us and event.file == than.file:
        return event.line > than.line
    return (event.time_us or 0) >= (than.time_us or 0)


def _link_down(incident: Incident, down: list[Event]) -> Finding:
    links = listed(dict.fromkeys(name for event in down if (name := _link_name(incident, event))))
    last = [event for event in events_of(incident, "link-lost") if (event.time_us or 0) >= (down[0].time_us or 0)]
    card = card_fault(incident, down[0].writer, down[0].time_us)
    left = (
        Phrase("No other link to that node was left.")
        if last
        else Phrase("While one link is down, the cluster depends on the others.")
    )
    is_back = len(down) > 1 and _came_back(incident, down)
    return Finding(
        severity="warning",
        confidence="certain",
        title=_went_down(down) + (f": {links}" if links else ""),
        cause=Phrase("{node} lost it because {fault}.", node=down[0].writer, fault=card.fault) if card else "",
        parts=(Part(Aspect.IMPACT, left), Part(Aspect.IMPACT, Phrase("It came back each time.") if is_back else "")),
        node=down[0].writer,
        time=utc(down[0].time_us),
        evidence=joined(card.lines if card else (), quotes(incident, [*down[:4], *last[:1]])),
        remedy=card.remedy
        if card
        else (Phrase("Check the interface, its cable and the switch."), networking.INTERFACES),
        verify=(LINKS,),
    )


def _went_down(down: list[Event]) -> Phrase:
    if down[0].time_us is None:
        return Phrase("A cluster network link went down")
    return Phrase.counted(
        "A cluster network link went down at {time}",
        "A cluster network link went down {count} times, first at {time}",
        len(down),
        time=clock(down[0].time_us),
    )


def _came_back(incident: Incident, down: list[Event]) -> bool:
    """Say whether each of the links was reported as working after it went down."""
    working = [event for event in events_of(incident, "link-state") if event.value in ("up", "recovered")]
    last_up = {_link_of(event): event for event in working}
    last_down = {_link_of(event): event for event in down}
    return all(link in last_up and _is_later(last_up[link], event) for link, event in last_down.items())


def _link_of(event: Event) -> tuple[str | None, str | None, str | None]:
    """Return what tells links apart: the node that reports one, its peer or ring, and its number in knet."""
    match = _LINK.search(event.text)
    return event.writer, event.reason, match[2] if match else None


def _link_name(incident: Incident, event: Event) -> str | None:
    """Return the name of a link of knet, a ring of corosync 1 or 2, or a link of Heartbeat; None if the line has none."""
    if event.value == "FAULTY":
        return Phrase("ring {number} at {address}", number=event.reason, address=event.node)
    if event.value == "dead":
        return Phrase("{interface} to {peer}", interface=event.reason, peer=event.node)
    match = _LINK.search(event.text)
    if match is None:
        return None
    peer = _peer(incident, match[1])
    return Phrase("link {number} from {node|this node} to {peer}", number=match[2], node=event.writer, peer=peer)


class DeadInterface(NamedTuple):
    """An interface that ethmonitor reports as dead."""

    resource: str  # that watches it
    node: str | None
    reports: tuple[Event, ...]
    begin_us: int
    rings: tuple[Event, ...]  # links of corosync that were lost on the same node


def _dead_interfaces(incident: Incident) -> list[DeadInterface]:
    """Return the interfaces that ethmonitor gave up, each once."""
    found: dict[tuple[str, str | None], DeadInterface] = {}
    lines = (event for event in events_of(incident, "agent-error", "agent-warning") if event.program == "ethmonitor")
    reports = distinct_events(each for each in lines if each.resource and each.time_us and _FAILED.search(each.text))
    for event in reports:
        key = event.resource or "", event.writer
        if event.kind == "agent-error" and key not in found:
            time_us = event.time_us or 0
            retries = between(reports, time_us - _RETRIES, time_us)
            first = next(other for other in retries if (other.resource, other.writer) == key)
            links = logged_by(incident, event.writer, (first.time_us or 0) - _RETRIES, time_us, "link-state")
            rings = tuple(ring for ring in links if ring.value in ("FAULTY", "down", "dead"))
            begin_us = min(each.time_us or 0 for each in (first, *rings))
            found[key] = DeadInterface(*key, (event, first), begin_us, rings)
    return list(found.values())


def watched_interfaces(incident: Incident) -> Iterator[Finding]:
    """Yield that a node lost a network that is watched, and which resources left it for that."""
    for dead in _dead_interfaces(incident):
        planned = between(events_of(incident, "action-planned"), dead.begin_us, dead.begin_us + 2 * _RETRIES)
        moves = {
            event.resource: event
            for event in distinct_events(planned)
            if event.operation == "Move" and event.resource and f"{dead.node} ->" in (event.value or "")
        }
        yield _dead_interface(incident, dead, moves)


def _dead_interface(incident: Incident, dead: DeadInterface, moves: dict[str, Event]) -> Finding:
    nic = (parameters_of(incident, dead.resource) or {}).get("interface")
    card = card_fault(incident, dead.node, dead.begin_us)
    targets = {match["node"] for event in moves.values() if (match := _TARGET.search(event.value or ""))}
    network = (
        Phrase("its network link {nic}", nic=nic)
        if nic
        else Phrase("the network link that {monitor} watches", monitor=dead.resource)
    )
    moved = Phrase(", so {resources} moved to {nodes}", resources=listed(moves), nodes=listed(sorted(targets)))
    impact = (
        Phrase("The cluster moved them as configured. The resources themselves did not fail.")
        if moves
        else Phrase("Location rules can keep resources away from a node without this link.")
    )
    cause = [
        *([Phrase("The kernel reports: {fault}.", fault=card.fault)] if card else []),
        *(
            Phrase("corosync lost its link over {address} there, too.", address=ring.node)
            for ring in dead.rings[:1]
            if ring.node and ring.value != "dead"  # of Heartbeat, which names the other node
        ),
    ]
    return Finding(
        severity="warning",
        confidence="certain",
        title=Phrase("{node} lost {network} at {time}", node=dead.node, network=network, time=clock(dead.begin_us))
        + (moved if moves else ""),
        cause=Phrase.joined(cause),
        parts=(Part(Aspect.IMPACT, impact, quotes(incident, [*moves.values()][:4])),),
        node=dead.node,
        time=utc(dead.begin_us),
        evidence=joined(quotes(incident, [*dead.rings[:2], *dead.reports]), card.lines if card else ()),
        remedy=(
            *(card.remedy if card else ()),
            Phrase("Check the interface, its cable and the switch."),
            networking.INTERFACES.on(dead.node),
        ),
        verify=(
            Phrase(
                "All links must be connected, and the attribute that {monitor} sets must be 1:", monitor=dead.resource
            ),
            LINKS,
            watch_attributes(incident),
        ),
        references=("ocf:heartbeat:ethmonitor",),
    )
