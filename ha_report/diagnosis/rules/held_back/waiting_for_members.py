"""Nodes that started alone and have no quorum until they have seen all others.

Source: votequorum(5) of corosync: wait_for_all, which two_node turns on; `are_we_quorate()` of exec/votequorum.c.
"""

from collections.abc import Iterator, Sequence

from ha_report.diagnosis.advice import LINKS, QUORUM, start_cluster
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.impact.booted_nodes import rejoin
from ha_report.diagnosis.rules.held_back.start_refused import RULE
from ha_report.incident.claim import Claim
from ha_report.incident.configuration import StackFacts
from ha_report.incident.event_lookups import events_of, quotes
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event, Source
from ha_report.incident.phrases import listed
from ha_report.times import utc
from ha_report.translation import Phrase

_LOST = ("lost", "non-primary")
# Without quorum a node starts nothing, so a result of an operation shows that it had quorum again.
_ENDS = ("quorum", "stack-started", "stack-stopped", "operation-result")


def waits_for_members(incident: Incident) -> list[Event | Source]:
    """Return the lines that show that a node waits for members which it has not seen since its start."""
    found: list[Event | Source] = [*waiting_events(incident)]
    for file in incident.facts:
        facts = file.facts
        if isinstance(facts, StackFacts) and facts.two_node and facts.wait_for_all and facts.quorate is False:
            found.append(facts.sources["wait_for_all"])
    return found[-2:]


def waiting_events(incident: Incident) -> list[Event]:
    """Return corosync's messages that it waits, without those of nodes that had quorum later or were stopped."""
    ends = [event for event in events_of(incident, *_ENDS) if event.value not in _LOST]
    return [event for event in events_of(incident, "quorum-waiting") if not any(_follows(end, event) for end in ends)]


def _follows(end: Event, event: Event) -> bool:
    """Say whether a node logged one line after the other, which syslog may date with the same second."""
    if end.writer != event.writer:
        return False
    if end.time_us == event.time_us:
        return end.file == event.file and end.line > event.line
    return (end.time_us or 0) > (event.time_us or 0)


def start_others(incident: Incident, missing: Sequence[str]) -> tuple[str, ...]:
    """Return how to end the wait."""
    if missing and all(steps := [tuple(rejoin(incident, node)) for node in missing]):
        return tuple(step for of_node in steps for step in of_node)
    return (
        Phrase("Start the cluster on {nodes}:", nodes=listed(missing) or Phrase("the other nodes")),
        start_cluster(incident),
        Phrase(
            "If it is already running there, the nodes cannot reach each other. On each node, check which links are down:"
        ),
        LINKS,
    )


def nodes_that_wait(incident: Incident) -> Iterator[Finding]:
    """Yield the nodes of which no more is known than that corosync waits there for the others."""
    last = {event.writer: event for event in waiting_events(incident) if event.writer}
    for node, event in last.items():
        yield Finding(
            rule=RULE,
            severity="error",
            confidence=OPEN_CAUSE,
            title=Phrase("{node} has no quorum: it is waiting until it has seen all nodes of the cluster", node=node),
            cause=Phrase(
                "corosync has {votes} of {expected} votes there. At startup it waits until it has seen all nodes once"
                " (wait_for_all, which two_node: 1 turns on), and the cluster starts nothing. These files do not show"
                " why the others are missing.",
                votes=event.value or "?",
                expected=event.reason or "?",
            ),
            node=node,
            claim=Claim(includes_quorum=True),
            time=utc(event.time_us),
            evidence=quotes(incident, [event]),
            remedy=start_others(incident, ()),
            verify=(Phrase("Check that the cluster is quorate:"), QUORUM),
            references=("votequorum(5): wait_for_all",),
        )
