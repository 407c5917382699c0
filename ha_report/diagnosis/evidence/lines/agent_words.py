"""What an agent wrote about a failure that no symptom explains: the last distinct lines, errors first."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import agent_message, lines_of_agent
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_QUOTED = 3  # lines of the agent; more of them are in the proof and in the log
_KINDS = ("agent-error", "fence-agent-output", "agent-warning", "agent-output")  # errors first
_LONGEST = 160  # characters of a line


def agent_words(incident: Incident, failure: Failure, reason: str, *, is_known: bool = False) -> Iterator[str]:
    """Yield sentences that say whose message `reason` is, and what else the agent wrote at that time."""
    if not is_known:
        yield Phrase("This is the agent's own message, which ha-report does not know.")
    if more := _other_messages(incident, failure, reason):
        yield Phrase("The agent also wrote: {lines}.", lines=" | ".join(more))


def _other_messages(incident: Incident, failure: Failure, reason: str) -> list[str]:
    """Return the last messages that do not repeat one another, errors first."""
    lines = lines_of_agent(incident, failure)
    ranked = [agent_message(line).rstrip(". ") for kind in _KINDS for line in reversed(lines) if line.kind == kind]
    known = {reason.rstrip(". ")}
    found: list[str] = []
    for message in ranked:
        if message and not any(message in other or other in message for other in known):
            known.add(message)
            found.append(message[:_LONGEST])
    return found[:_QUOTED]
