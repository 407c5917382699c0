"""Finds network interfaces that ethmonitor reports as dead, with what moved away because of it.

Source: heartbeat/ethmonitor of resource-agents 3.9 to 4.18: after its last retry it sets its node attribute to 0, and location rules
then keep resources away from the node.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.diagnosis.advice import LINKS, networking, watch_attributes
from ha_report.diagnosis.build_finding import joined
from ha_report.diagnosis.investigation.network_cards import card_fault
from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import parameters_of
from ha_report.incident.event_lookups import between, distinct_events, events_of, quotes
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event
from ha_report.incident.phrases import clock, listed
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

_FAILED = when_used(r"Monitoring of \S+ failed")
_NEAR = 60 * SECOND  # its retries last this long, and the cluster may act on another sign first
_TARGET = when_used(r"-> (?:\w+ )?(?P<node>[^\s)]+)")


class DeadInterface(NamedTuple):
    """An interface that ethmonitor reports as dead."""

    resource: str  # that watches it
    node: str | None
    reports: tuple[Event, ...]
    begin_us: int
    rings: tuple[Event, ...]  # links of corosync that were lost on the same node


def dead_interfaces(incident: Incident) -> list[DeadInterface]:
    """Return the interfaces that ethmonitor gave up, each once."""
    found: dict[tuple[str, str | None], DeadInterface] = {}
    reports = [
        event
        for event in distinct_events(events_of(incident, "agent-error", "agent-warning"))
        if event.program == "ethmonitor" and event.resource and event.time_us is not None and _FAILED.search(event.text)
    ]
    for event in reports:
        key = event.resource or "", event.writer
        if event.kind == "agent-error" and key not in found:
            time_us = event.time_us or 0
            first = next(
                other for other in between(reports, time_us - _NEAR, time_us) if (other.resource, other.writer) == key
            )
            begin_us = first.time_us or 0
            rings = tuple(
                ring
                for ring in between(events_of(incident, "link-state"), begin_us - _NEAR, time_us)
                if ring.writer == event.writer and ring.value in ("FAULTY", "down", "dead")
            )
            begin_us = min(begin_us, *(ring.time_us or 0 for ring in rings)) if rings else begin_us
            found[key] = DeadInterface(*key, (event, first), begin_us, rings)
    return list(found.values())


def watched_interfaces(incident: Incident) -> Iterator[Finding]:
    """Yield that a node lost a network that is watched, and which resources left it for that."""
    for dead in dead_interfaces(incident):
        planned = between(events_of(incident, "action-planned"), dead.begin_us, dead.begin_us + 2 * _NEAR)
        moves = {
            event.resource: event
            for event in distinct_events(planned)
            if event.operation == "Move" and event.resource and f"{dead.node} ->" in (event.value or "")
        }
        yield _finding(incident, dead, moves)


def _finding(incident: Incident, dead: DeadInterface, moves: dict[str, Event]) -> Finding:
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
        rule="network-link-lost",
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
