"""Adds to a first finding without a proved cause the clearest errors of a short text that no finding mentions.

People paste the lines that they think matter, so the reason is often among them, in words that no rule knows.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import TYPE_CHECKING

from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.investigation.excerpts import named_resources
from ha_report.diagnosis.investigation.pasted_lines import PastedLine, open_lines
from ha_report.diagnosis.investigation.symptom_match import symptom_in_messages
from ha_report.files.safe_regex import when_used
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.lines.message_clarity import Clarity
from ha_report.incident.lines.message_form import bare_message, is_mentioned
from ha_report.incident.resource_names import base_name
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.finding import Finding
    from ha_report.incident.incident import Incident

# Kinds of events of which the cluster's other lines, and so the rules, tell nothing more.
_NOT_UNDERSTOOD = ("unexplained", "daemon-warning", "agent-error", "agent-warning", "agent-output")
_OF_TROUBLE = when_used(
    r"(?i)\b(?:emerg|crit|fatal|err(?:or)?|warn(?:ing)?|stderr|kernel|failed|can't|cannot|unable)\b"
)
_MOST = 2  # lines
_NEVER = 100  # above any clarity


def with_unmentioned_error(incident: Incident, findings: Sequence[Finding]) -> list[Finding]:
    """Return the findings, which are in order, with the clearest such errors added to the first."""
    if not findings or findings[0].confidence == "certain" or not open_lines(incident):
        return list(findings)
    first, others = findings[0], findings[1:]
    for line in islice(_candidates(incident, first, others), _MOST):
        first = _with_line(first, line)
    return [first, *others]


def _candidates(incident: Incident, first: Finding, others: Sequence[Finding]) -> Iterator[PastedLine]:
    """Yield the errors that can bear on a finding, the clearest first, and each wording once."""
    taken = {(event.file, event.line) for event in incident.event_rows if event.kind not in _NOT_UNDERSTOOD}
    of_others = {
        (line.file, line.line) for other in others if other.confidence != "possible" for line in other.evidence
    }
    taken |= of_others & {(event.file, event.line) for event in incident.event_rows}
    known: list[str] = []
    for line in open_lines(incident):
        if not line.is_sure or (line.line.file, line.line.line) in taken:
            continue
        if is_mentioned(line.message, first.title, first.cause, *(part.sentence for part in first.parts), *known):
            known.append(line.message)
        elif _is_error(line, _least(first, line, known)) and _can_concern(incident, line, first):
            known.append(line.message)
            yield line


def _least(finding: Finding, line: PastedLine, before: Sequence[str]) -> int:
    """Return the clarity that a line needs: the less a finding knows, the less."""
    if finding.confidence == "possible" and not before:
        return Clarity.TROUBLE
    names_cause = finding.symptom is not None and finding.confidence != OPEN_CAUSE
    if finding.symptom is not None and line.line in finding.evidence:
        return _NEVER
    return Clarity.REASON if before or names_cause else Clarity.EVENT


def _is_error(line: PastedLine, least: int) -> bool:
    """Say whether a line is a clear error by its level and words, or by a row that names its cause."""
    if line.clarity >= least and _OF_TROUBLE.search(f"{line.writer} {line.line.text}") is not None:
        return True
    known = symptom_in_messages(line.agent, [line.message]) if least <= Clarity.EVENT else None
    return known is not None and not known.symptom.restates


def _can_concern(incident: Incident, line: PastedLine, finding: Finding) -> bool:
    """Say whether a line is not of another resource than the finding."""
    return finding.resource is None or line.writer not in named_resources(incident) - {base_name(finding.resource)}


def _with_line(finding: Finding, line: PastedLine) -> Finding:
    words = bare_message(line.message)
    sentence = (
        Phrase("This message from {writer} may also be relevant: {words}.", writer=line.writer, words=words)
        if line.writer
        else Phrase("This message may also be relevant: {words}.", words=words)
    )
    return finding._replace(parts=(*finding.parts, Part(Aspect.OPEN, sentence, (line.line,))))
