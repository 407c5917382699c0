"""Short texts in which the cluster reports a problem and nothing else is known: what the message means.

What each kind of message means is in `ha_report/knowledge/data/lone_reports.toml`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import clear_bans, lines_of
from ha_report.diagnosis.evidence.original_words import bare_message, with_clue
from ha_report.diagnosis.evidence.pasted_lines import is_excerpt, is_unanswered, pasted_lines
from ha_report.diagnosis.rule import Rule
from ha_report.diagnosis.symptom_match import sentence
from ha_report.incident.event_lookups import quotes
from ha_report.incident.fencing import worked
from ha_report.incident.finding import Finding
from ha_report.incident.message_clarity import Clarity
from ha_report.incident.model import Event, Source
from ha_report.incident.phrases import listed
from ha_report.knowledge.base import lone_reports
from ha_report.knowledge.model import Symptom
from ha_report.times import utc
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_MOST_LINES = 40  # of each text that are searched for constraints
_QUOTED = 4
_LEFTOVER = re.compile(r"\bcli-(?:ban|prefer|standby)-[\w.-]+")  # ids that `crm_resource --move` and `--ban` give


def lone_report(incident: Incident, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Say that a short text names a problem, and what its gravest message means, where no other rule concludes anything from it."""
    if not (is_unanswered(incident, findings) and is_excerpt(incident)):
        return
    for row in lone_reports():
        if incident.snapshots and not row.beside_status:
            continue
        events = [event for event in incident.event_rows if _is_meant(row, event)]
        if events:
            yield _finding(incident, row, events)
            return


def _is_meant(row: Symptom, event: Event) -> bool:
    if event.kind != row.event or (row.values and event.value not in row.values):
        return False
    if row.of_itself and (event.node is None or event.node != event.writer or event.operation == "on"):
        return False
    return row.succeeded is None or worked(event) == row.succeeded


def _finding(incident: Incident, row: Symptom, events: list[Event]) -> Finding:
    event = events[0]
    names = {
        name: str(value)
        for name, value in (
            ("writer", event.writer),
            ("node", event.node),
            ("resource", event.resource),
            ("operation", event.operation),
            ("value", event.value),
            ("reason", event.reason),
            ("status", event.status),
        )
        if value
    }
    finding = Finding(
        rule="lone-report",
        severity=row.severity,
        confidence="likely",
        title=sentence(row.title, names),
        cause=sentence(row.cause, names),
        node=event.node,
        resource=event.resource,
        time=utc(event.time_us),
        evidence=quotes(incident, events[:_QUOTED]),
        remedy=tuple(lines_of(incident, row.remedy, names)),
    )
    if row.restates:
        return _with_clearest_line(incident, finding)
    return _with_leftovers(incident, finding) if row.event == "cannot-run" else finding


def _with_clearest_line(incident: Incident, finding: Finding) -> Finding:
    """Return the finding with the other line of the text that names a reason most clearly, if there is one."""
    lines = (line for line in pasted_lines(incident) if line.is_sure and line.line not in finding.evidence)
    clue = next((line for line in lines if line.clarity >= Clarity.EVENT), None)
    if clue is None:
        return finding
    title = with_clue(finding.title, bare_message(clue.message))
    return finding._replace(title=title, evidence=(clue.line, *finding.evidence))


def _with_leftovers(incident: Incident, finding: Finding) -> Finding:
    """Return the finding with the constraints that a move or ban left behind, if the text has any of the resource."""
    lines = [line for file in incident.inputs for line in incident.quotes.around(Source(file.path, 1), 0, _MOST_LINES)]
    found = {match[0]: line for line in lines if (match := _LEFTOVER.search(line.text))}
    left = {name: line for name, line in found.items() if finding.resource and finding.resource in name}
    if not left or finding.resource is None:
        return finding
    return finding._replace(
        cause=Phrase(
            "A command that moved or banned it left a constraint behind: {names}. Such a constraint holds until it is removed.",
            names=listed(left),
        ),
        evidence=(*finding.evidence, *left.values()),
        remedy=(
            Phrase("Remove what the move left behind. The cluster may then move the resource:"),
            clear_bans(incident, finding.resource),
            *finding.remedy,
        ),
    )


RULES = (
    Rule(
        id="lone-report",
        find=lone_report,
        looks_at=(
            "texts of a few lines, such as one that somebody pasted",
            "messages of the cluster, the kernel and systemd that report a problem by themselves",
        ),
        example="Nov 23 02:01:35 node01 pacemaker-controld[95]:  warning: Too many failures (10) to fence node02, giving up",
        after_others=True,
    ),
)
