"""Errors of cluster daemons and agents that no other finding explains, grouped, counted and quoted."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

from ha_report.diagnosis.investigation.daemon_problems import explains, symptom_of
from ha_report.diagnosis.investigation.pasted_lines import (
    PastedLine,
    is_unanswered,
    open_lines,
    pasted_lines,
    pasted_warnings,
)
from ha_report.diagnosis.rule import Rule
from ha_report.diagnosis.rules.messages.pasted_errors import known_error, unknown_error
from ha_report.files.safe_regex import when_used
from ha_report.incident.claim import Claim, Depth
from ha_report.incident.event_lookups import LONGEST, quotes
from ha_report.incident.finding import Finding
from ha_report.incident.history.set_up import end_of_set_up, is_of_set_up
from ha_report.incident.lines.message_clarity import clarity, crashed_script, without_traceback
from ha_report.incident.lines.message_form import bare_message
from ha_report.incident.lines.whole_text import whole_text
from ha_report.incident.model import Event, Source
from ha_report.incident.operations.failures import agent_message, failures, lines_of_agent
from ha_report.incident.phrases import clean, clock, listed
from ha_report.incident.resource_names import base_name
from ha_report.knowledge.base import daemon_symptoms, is_harmless
from ha_report.times import utc
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_OF_OPERATIONS = (
    "operation-",
    "action-",
    "agent-output",
    "fail-count",
    "fence",
    "fencing-result",
)  # beginnings of kinds for which there are other rules
_GRAVE = ("error", "crit")
_SHOWN = 6  # groups that are quoted
_LONGEST = 200  # characters of a message in a title
_VARIABLE = when_used(r"\b(?:0x)?[0-9a-f]*\d[0-9a-f]*\b")
_LEVEL = when_used(r"^\s*(?:error|crit|emerg|alert): ", re.IGNORECASE)
_FUNCTION = when_used(r"^\s*\w+:\s+")  # the daemon's function, which old versions name first


class Complaint(NamedTuple):
    """All lines of a program on a node that differ only in their numbers."""

    program: str
    node: str | None
    events: tuple[Event, ...]

    @property
    def words(self) -> str:
        """Return the first of the messages."""
        return _message_of(self.events[0])[:_LONGEST]


def unexplained_errors(incident: Incident, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Quote the errors of cluster daemons and agents that no other finding explains, the clearest first.

    Messages that healthy clusters log at a start or stop are left out.
    """
    complaints = _complaints(incident, _explained(incident, findings))
    lines = pasted_lines(incident) if is_unanswered(incident, findings) else []
    if known := known_error(incident, open_lines(incident) if lines else []):
        yield known
    elif complaints and not _is_clearer(lines, complaints):
        yield _finding(incident, complaints)
    elif lines and (with_header := [line for line in lines if line.is_sure] or pasted_warnings(incident)):
        yield unknown_error(with_header)
    elif not findings and _has_only_errors(incident) and (harmless := [*filter(_is_harmless, _errors(incident))]):
        yield _finding_of_harmless(incident, harmless)


def _has_only_errors(incident: Incident) -> bool:
    """Say whether the files have nothing but errors, which somebody must have picked."""
    return sum(map(len, whole_text(incident).values())) == len(_errors(incident))


def _is_harmless(event: Event) -> bool:
    return is_harmless(event.text)


def _finding_of_harmless(incident: Incident, events: list[Event]) -> Finding:
    """Return the answer for somebody who pasted only errors that name no cause."""
    return Finding(
        rule="unexplained-errors",
        severity="notice",
        confidence="likely",
        title=Phrase("This error does not explain an outage: {words}", words=bare_message(events[0].text)),
        cause=Phrase("Healthy clusters log it too, or it only refers to the errors before it."),
        node=events[0].writer,
        time=utc(events[0].time_us),
        evidence=quotes(incident, events[:_SHOWN]),
        remedy=(Phrase("If something is down, give ha-report the full cluster log for that time."),),
    )


def _is_clearer(lines: list[PastedLine], complaints: list[Complaint]) -> bool:
    """Say whether a line of another program, such as the kernel, names a reason more clearly than the cluster's errors."""
    return (
        bool(lines) and lines[0].is_sure and lines[0].clarity > max(clarity(each.events[0].text) for each in complaints)
    )


def _explained(incident: Incident, findings: Sequence[Finding]) -> set[str]:
    """Return the messages that findings quote, and those of failed operations, with their numbers replaced.

    The cluster's own errors on a failed resource are its reaction; so are the agent's other errors, once the cause is proved.
    """
    quoted = {Source(line.file, line.line) for finding in findings for line in finding.evidence}
    quoted |= {source for failure in failures(incident) for source in failure.sources}
    agents = {_shape(event) for failure in failures(incident) for event in lines_of_agent(incident, failure)}
    symptoms: dict[str | None, set[str]] = defaultdict(set)
    for finding in findings:
        symptoms[finding.node].update(filter(None, [finding.symptom]))
    ends = {_shape(event) for event in _errors(incident) if _is_of_problem(event, symptoms[event.writer])}
    errors = [finding for finding in findings if finding.resource and finding.severity == "error"]
    subjects = {base_name(finding.resource or "") for finding in errors}
    solved = {base_name(finding.resource or "") for finding in errors if finding.confidence == "certain"}
    reactions = {
        _shape(event)
        for event in _errors(incident)
        if base_name(event.resource or "") in (solved if event.kind.startswith("agent-") else subjects)
    }
    return (
        agents
        | ends
        | reactions
        | {_shape(event) for event in _errors(incident) if Source(event.file, event.line) in quoted}
    )


def _is_of_problem(event: Event, reported: set[str]) -> bool:
    """Say whether a message is another wording of a symptom that is `reported` for its node, or follows from one."""
    rows = [row for row in daemon_symptoms() if row.id in reported] if reported else []
    known = symptom_of(event.program, event.text[:LONGEST]) if rows else None
    return known is not None and any(row is known[0] or explains(row, known[0]) for row in rows)


def _errors(incident: Incident) -> list[Event]:
    """Return the errors of daemons and agents, without reports on operations and fencing."""
    return [event for event in incident.event_rows if _is_grave(event) and not event.kind.startswith(_OF_OPERATIONS)]


def _complaints(incident: Incident, explained: set[str]) -> list[Complaint]:
    groups: dict[tuple[str, str | None, str], list[Event]] = defaultdict(list)
    set_up_us = end_of_set_up(incident)
    for event in _errors(incident):
        is_past = is_of_set_up(event.time_us, set_up_us)
        if not (is_past or _is_harmless(event)) and (shape := _shape(event)) not in explained:
            groups[event.resource or event.program or crashed_script(event.text) or "", event.writer, shape].append(
                event
            )
    found = [Complaint(name, node, tuple(events)) for (name, node, _), events in groups.items()]
    return sorted(
        found,
        key=lambda complaint: (
            complaint.events[0].level != "crit",
            -clarity(complaint.events[0].text),
            -len(complaint.events),
            complaint.events[0].time_us or 0,
        ),
    )


def _is_grave(event: Event) -> bool:
    """Say whether a line is an error; a line that was copied without its header can begin with the level."""
    return event.level in _GRAVE or (event.level is None and _LEVEL.match(event.text) is not None)


def _message_of(event: Event) -> str:
    words = agent_message(event) if event.kind.startswith("agent-") else event.text
    return without_traceback(_FUNCTION.sub("", clean(words))).strip() or clean(event.text).strip()


def _shape(event: Event) -> str:
    """Return the message with its numbers replaced, so that repeated messages are equal."""
    return _VARIABLE.sub("N", _message_of(event))


def _finding(incident: Incident, complaints: list[Complaint]) -> Finding:
    first, count = complaints[0], sum(len(complaint.events) for complaint in complaints)
    where = Phrase(" on {node}", node=first.node) if first.node else ""
    title = Phrase(
        "{program}{where} reports: {words}",
        program=first.program or Phrase("A program"),
        where=where,
        words=first.words,
    )
    if len(complaints) > 1:
        title = Phrase.counted(
            "{first}; {count} other error has no known cause",
            "{first}; {count} other errors have no known cause",
            len(complaints) - 1,
            first=title,
        )
    writers = listed(complaint.program for complaint in complaints if complaint.program)
    return Finding(
        rule="unexplained-errors",
        severity="warning",
        confidence="possible",
        claim=Claim(depth=Depth.QUOTATION),
        title=title,
        cause=Phrase.joined(
            [
                Phrase(
                    "ha-report does not know what these messages mean for the cluster. They are quoted as the programs"
                    " wrote them."
                ),
                Phrase.counted(
                    "{count} line with an error from {programs}, first at {time}.",
                    "{count} lines with errors from {programs}, first at {time}.",
                    count,
                    programs=writers or Phrase("unknown programs"),
                    time=clock(
                        min(
                            (complaint.events[0].time_us for complaint in complaints if complaint.events[0].time_us),
                            default=None,
                        )
                    ),
                ),
            ]
        ),
        node=first.node,
        time=utc(first.events[0].time_us),
        evidence=quotes(incident, [complaint.events[0] for complaint in complaints[:_SHOWN]]),
        remedy=(Phrase("Read the lines around them in the same log. The first error usually causes the others."),),
    )


RULES = (
    Rule(
        id="unexplained-errors",
        find=unexplained_errors,
        looks_at=(
            "lines of level error or worse from cluster daemons and agents",
            "whether another finding quotes the line, or healthy clusters have it, too",
        ),
        example="Nov 23 02:01:35 node01 pacemaker-based[123]:  error: Could not write the configuration: No space left on device",
        after_others=True,
    ),
)
