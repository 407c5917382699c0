"""Nodes that a fence device did not give access to what it guards, such as shared disks."""

from __future__ import annotations

from collections.abc import Iterator

from ha_report.diagnosis.advice import fence_devices_now, watch
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.rules.fencing.device_answers import answer_of, with_explanation
from ha_report.incident import troubles
from ha_report.incident.event_lookups import END_OF_TIME, between, distinct_events, events_of, quotes
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event
from ha_report.incident.nodes.fence_devices import agent_statements
from ha_report.incident.trouble import Trouble
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

_UNFENCING = 60 * SECOND  # the default of stonith-timeout


def not_unfenced(incident: Incident) -> Iterator[Finding]:
    """Yield the nodes without access to the shared disks: devices such as fence_scsi grant it when a node joins."""
    for event in distinct_events(events_of(incident, "unfencing-failed")):
        at, lines = event.time_us, agent_statements(incident)
        recent = (
            lines if at is None else [*between(lines, at - _UNFENCING, at), *between(lines, END_OF_TIME, END_OF_TIME)]
        )
        reports = (line for line in recent if line.writer in (event.node, None))
        yield _finding(incident, event, troubles.of_fencing(incident, reports, None, event.node))


def _finding(incident: Incident, event: Event, trouble: Trouble) -> Finding:
    def title_for(why: str | None) -> str:
        return Phrase("{node} could not be unfenced: {why}", node=event.node, why=why)

    what = Phrase(
        "The fence device did not give {node} access to what it protects, such as shared disks.", node=event.node
    )
    impact = Phrase("The cluster will not start any resource there that needs this access.")
    draft = Finding(
        rule="fencing-failed",
        severity="error",
        confidence=OPEN_CAUSE,
        title=title_for(answer_of(trouble) or event.reason),
        cause="",
        parts=(Part(Aspect.CAUSE, what), Part(Aspect.IMPACT, impact)),
        node=event.node,
        time=utc(event.time_us),
        evidence=quotes(incident, [event, *trouble.reports[:2]]),
        remedy=(Phrase("Check which devices the cluster can use, and what they report:"), fence_devices_now(incident)),
        verify=(watch(incident),),
    )
    return with_explanation(incident, draft, trouble, title_for, ())
