"""Finds the symptom of a failure in other lines of a short text: the service's own log, or a command that was run by hand."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.diagnosis.investigation.excerpts import lines_pasted_with
from ha_report.diagnosis.investigation.pasted_lines import PastedLine
from ha_report.diagnosis.investigation.symptom_match import FoundSymptom, symptom_in_messages
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.lines.system_log import clock_of
from ha_report.incident.operations.failure_wording import reported_reason
from ha_report.knowledge.model import OF_ALL

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident
    from ha_report.incident.operations.failure import Failure


def pasted_symptom(
    incident: Incident, failure: Failure, agent: str | None, of_agent: FoundSymptom | None
) -> FoundSymptom | None:
    """Return the symptom in the clearest line that names a cause; nothing proves that this line is about the failure.

    None if the agent names a cause itself: by its symptom `of_agent`, or else in a clear message.
    """
    if not (
        of_agent.symptom.restates if of_agent else clarity(reported_reason(incident, failure) or "") < Clarity.EVENT
    ):
        return None
    for line in lines_pasted_with(incident, failure):
        texts = [line.message, line.line.text]
        found = symptom_in_messages(agent, texts, failure.operation, None, failure.resource)
        if found is None and agent is not None and ":" in agent and not agent.startswith("ocf:"):
            found = symptom_in_messages(failure.agent_type, texts)  # systemd:nginx says what the agent nginx does
        if (
            found is not None
            and not found.symptom.restates
            and (found.symptom.breadth != OF_ALL or _is_own(line, failure))
        ):
            return found._replace(agent_known=False, of_service=True)
    return None


def _is_own(line: PastedLine, failure: Failure) -> bool:
    """Say whether an error that any program can write is of the failed service, or of a command that was run for it."""
    writer = (line.writer or "").lower()
    if not line.is_sure or writer == "kernel":
        return False
    names = (failure.resource.lower(), (failure.agent_type or failure.resource).lower())
    return clock_of(line.line.text) is None or not writer or any(writer in name or name in writer for name in names)
