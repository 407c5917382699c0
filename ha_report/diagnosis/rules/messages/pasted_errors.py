"""Findings on a pasted error of any program, where the text shows no failed operation."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.diagnosis.investigation.candidate_tests import Scene
from ha_report.diagnosis.investigation.pasted_lines import (
    PastedLine,
    pasted_lines,
)
from ha_report.diagnosis.investigation.quotations import with_clue
from ha_report.diagnosis.investigation.symptom_match import FoundSymptom, symptom_in_messages
from ha_report.diagnosis.symptom_search import cause_of, examined
from ha_report.files.safe_regex import when_used
from ha_report.incident.claim import Claim, Depth
from ha_report.incident.finding import Finding
from ha_report.incident.lines.message_clarity import Clarity
from ha_report.incident.lines.message_form import bare_message
from ha_report.incident.operations.reported_failures import events_with_results
from ha_report.incident.resource_names import base_name
from ha_report.knowledge.model import CLUSTER_DAEMONS, OF_ONE_AGENT, Symptom
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_SHOWN = 6  # lines that are quoted
_LONG_MATCH = 30  # characters
_THE_LOG = Phrase("The log")
_ANY_AGENT = "ocf:any:any"  # of which no row is
_STEM = when_used(r"[A-Z]{3,}(?=[A-Z][a-z]|[-_\d])|[a-z]{3,}(?=server)|[A-Za-z]+\d*")


def known_error(incident: Incident, lines: list[PastedLine]) -> Finding | None:
    """Return the finding on the clearest of `lines` that a row of an agent knows; None if no row knows any."""
    answered = {base_name(event.resource) for event in events_with_results(incident) if event.resource}
    # What succeeded is no problem; plugins of fence devices do not say whose they are.
    open_lines = [
        line for line in lines if line.writer not in answered and not (answered and "/" in (line.writer or ""))
    ]
    found = [(seen, line) for line in open_lines if (seen := _symptom_in(line, lines))]
    known, line = next((pair for pair in found if not pair[0].symptom.restates), (None, None))
    if known is None and found and (not lines[0].is_sure or found[0][1].is_sure):
        known, line = found[0]
    if known is None or line is None:
        return None
    return _explained_line(
        incident, [line, *(other for other in open_lines if other is not line and other.is_sure)], known
    )


def has_known_error(incident: Incident) -> bool:
    """Say whether a short text that is no log of a cluster has an error with a level, or a known one of a service."""
    lines = pasted_lines(incident)
    return any(line.is_sure or _symptom_in(line, lines) for line in lines)


def _symptom_in(line: PastedLine, lines: list[PastedLine]) -> FoundSymptom | None:
    """Return the symptom of a line: of an agent that the text names, else one that holds for all agents.

    Messages of the cluster's own daemons are none: they have rows of their own.
    """
    if line.writer in CLUSTER_DAEMONS:
        return None
    seen = symptom_in_messages(line.agent, [line.message], resource=line.writer)
    if seen is not None and (_is_long(seen, line) or _is_of_agent_in(seen.symptom, lines)):
        return seen if seen.symptom.breadth == OF_ONE_AGENT or line.is_sure else None
    general = symptom_in_messages(_ANY_AGENT, [line.message]) if line.is_sure else None
    return general if general and general.agent_known else None


def _is_long(seen: FoundSymptom, line: PastedLine) -> bool:
    """Say whether so much of a line is the known message that no other program writes the same."""
    match = seen.symptom.search(line.message)
    return match is not None and len(match[0]) >= _LONG_MATCH


def _is_of_agent_in(symptom: Symptom, lines: list[PastedLine]) -> bool:
    """Say whether a row is for all agents, or the text names its agent or program: other programs write similar errors."""
    if any("*" in agent for agent in symptom.agents):
        return True
    # "SAPInstance" stands for all that begins with "SAP", "nfsserver" and "LVM-activate" for themselves and "lvm".
    stems = {_STEM.match(agent.rpartition(":")[2])[0].lower() for agent in symptom.agents}  # type: ignore[index]
    return any(stem in line.line.text.lower() for line in lines for stem in stems)


def unknown_error(lines: list[PastedLine]) -> Finding:
    """Return the finding on the errors in a short text of which nothing is known."""
    first, last = lines[0], max(lines, key=lambda line: (line.line.file == lines[0].line.file, line.line.line))
    after = (
        (
            Phrase(
                "In the last error after that, {writer} reports: {words}.",
                writer=_writer(last, _THE_LOG),
                words=bare_message(last.message),
            ),
        )
        if last.writer != first.writer
        else ()
    )
    return Finding(
        rule="unexplained-errors",
        severity="warning",
        confidence="possible",
        claim=Claim(depth=Depth.QUOTATION),
        title=Phrase("{writer} reports: {words}", writer=_writer(first, _THE_LOG), words=bare_message(first.message)),
        cause=Phrase.joined(
            [
                Phrase(
                    "This line shows the problem most clearly. ha-report does not know what it means for the cluster."
                ),
                *after,
            ]
        ),
        node=first.node,
        evidence=tuple(line.line for line in lines[:_SHOWN]),
        remedy=(
            Phrase(
                "Give ha-report the full cluster log for that time. It will show what failed because of this problem."
            ),
        ),
    )


def _writer(line: PastedLine, unknown: str) -> str:
    writer = line.writer or unknown
    if line.operation:
        writer = Phrase("The {operation} of {resource}", operation=line.operation, resource=writer)
    return Phrase("{program} on {node}", program=writer, node=line.node) if line.node else writer


def _explained_line(incident: Incident, lines: list[PastedLine], seen: FoundSymptom) -> Finding:
    """Return the finding on errors of which a row of an agent knows the meaning, though no failed operation is known."""
    node = lines[0].node
    names = {"node": node or Phrase("the node"), "nodes": node or Phrase("the node"), **seen.groups}
    seen, verdict = examined(incident, seen, Scene(names))
    writer, fault = _writer(lines[0], Phrase("A service")), verdict.title
    title = Phrase("{writer} reports a problem: {fault}", writer=writer, fault=fault)
    if seen.symptom.restates and (clues := [line for line in lines[1:] if line.clarity >= Clarity.EVENT]):
        title = with_clue(title, bare_message(clues[0].message))
    return Finding(
        rule="unexplained-errors",
        severity="error",
        confidence="likely",
        title=title,
        cause=Phrase.joined(cause_of(seen, verdict)),
        parts=verdict.parts,
        node=node,
        evidence=tuple(line.line for line in lines[:_SHOWN]),
        remedy=verdict.remedy,
        symptom=seen.symptom.id,
    )
