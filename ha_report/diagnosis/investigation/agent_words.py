"""What an agent wrote about a failure that no symptom explains: the last distinct lines, errors first."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.diagnosis.investigation.quotations import of_agent
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.lines.message_form import Level, clause_of, level_of
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import agent_message, lines_of_agent
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_QUOTED = 3  # lines of the agent; more of them are in the proof and in the log
_KINDS = ("agent-error", "fence-agent-output", "agent-warning", "agent-output")  # errors first
_LONGEST = 160  # characters of a line
NO_ROW = Phrase("ha-report has no explanation for its message.")


def agent_words(incident: Incident, failure: Failure) -> tuple[Part, ...]:
    """Return the quotations of the agent's reason, and of what else it wrote at that time."""
    said = of_agent(incident, failure)
    more = _other_messages(incident, failure, said[0].words or "") if said else []
    sentences = ((Phrase("The agent also wrote: {lines}.", lines=words), words) for words in more)
    return *said, *(Part(Aspect.SAID, sentence, (), failure.agent_type, words) for sentence, words in sentences)


def _other_messages(incident: Incident, failure: Failure, reason: str) -> list[str]:
    """Return the last messages that do not repeat one another, errors first."""
    lines = lines_of_agent(incident, failure)
    ranked = [
        clause_of(agent_message(line))
        for kind in _KINDS
        for line in reversed(lines)
        if line.kind == kind and level_of(agent_message(line)) is not Level.LOW
    ]
    known = {reason.rstrip(". ")}
    found: list[str] = []
    for message in ranked:
        if message and not any(message in other or other in message for other in known):
            known.add(message)
            found.append(message[:_LONGEST])
    return found[:_QUOTED]
