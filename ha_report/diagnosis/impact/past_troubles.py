"""Adapts a remedy to the current state: drops disruptive steps if the trouble is over, or marks those that restore service."""

from ha_report.diagnosis.advice import Command
from ha_report.diagnosis.claims.subjects import affected_nodes, affected_resources
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.history.last_state import is_node_up
from ha_report.incident.history.service_state import impaired_resources
from ha_report.incident.incident import Incident
from ha_report.incident.results.finding import Finding, Topic
from ha_report.incident.wording.phrases import format_time
from ha_report.translation import Phrase

_STOPS = lazy_compile(r" (?:stop|disable|Stopped)\b")  # other commands that interrupt change a setting
_RESTARTS = lazy_compile(r" (?:--)?restart\b")


def adjust_if_over(finding: Finding) -> Finding:
    """If the trouble is over, say so in the title and drop the disruptive steps."""
    end_us = finding.claim.over_us
    if end_us is None:
        return finding
    steps = _harmless_steps(finding.remedy)
    introduction = Phrase("This is over, so nothing has to be restored. The next steps only help to prevent a repeat.")
    return finding._replace(
        title=finding.title + Phrase("; over by {time}", time=format_time(end_us)),
        remedy=(introduction, *steps) if steps else (),
        claim=finding.claim._replace(over_us=end_us),
    )


def _harmless_steps(steps: tuple[str, ...]) -> tuple[str, ...]:
    """Return the steps before the first drastic one: those after it rely on it."""
    for index, step in enumerate(steps):
        if isinstance(step, Command) and _is_drastic(step):
            return steps[: max((n for n in range(index) if not isinstance(steps[n], Command)), default=0)]
    return steps


def _is_drastic(command: Command) -> bool:
    stops = command.effect == "interrupts" and _STOPS.search(command)
    return command.effect in ("destroys", "powers off") or bool(stops or _RESTARTS.search(command))


def with_restoring_steps(incident: Incident, finding: Finding) -> Finding:
    """Mark the steps of a remedy that restore service, if an affected resource or node is still down."""
    if finding.claim.over_us is not None or finding.claim.is_about_future or not finding.remedy:
        return finding
    is_impaired = not affected_resources(incident, finding).isdisjoint(impaired_resources(incident))
    if is_impaired and finding.claim.topic is Topic.HELD_BACK:  # nothing is broken, so there is nothing to fix
        return finding._replace(restore=finding.remedy)
    has_node_down = any(is_node_up(incident, node) is False for node in affected_nodes(incident, finding))
    commands = (line for line in finding.remedy if isinstance(line, Command))
    restore = (line for line in commands if (is_impaired and line.resumes) or (has_node_down and line.starts_node))
    return finding._replace(restore=tuple(restore))
