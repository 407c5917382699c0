"""Finds the lines of an agent about an operation where the names of the resource do not tell: by a path, or by the moment."""

from collections.abc import Iterable

from ha_report.files.safe_regex import when_used
from ha_report.incident.cache import per_incident
from ha_report.incident.event_lookups import events_of
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event
from ha_report.incident.operations.failure import Failure
from ha_report.incident.resource_names import base_name

_PATH = when_used(r"(?<!\S)/[\w./-]*[\w-]")
_SAME_MOMENT = 10_000  # microseconds: the controller logs the output right after the result


def lines_on_same_path(near: list[Event], run_lines: list[Event], failure: Failure) -> list[Event]:
    """Return the errors of agents that name no resource, but a path that the output of this operation has, too.

    Agents of resource-agents 1.0 log only their type, and often no file tells the type of the resource.
    """
    if failure.agent_type is not None:
        return []
    paths = {path for event in run_lines if event.kind == "agent-output" for path in _PATH.findall(event.value or "")}
    return [
        event
        for event in near
        if event.kind == "agent-error" and event.resource is None and event not in run_lines
        and event.writer == failure.node and paths & set(_PATH.findall(event.text))
    ]  # fmt: skip


def lines_of_renamed(incident: Incident, failure: Failure, lines: Iterable[Event]) -> tuple[Event, ...]:
    """Return the output that was logged at the moment of the result, of a resource of which no result is known.

    People rename resources in what they paste, and miss a line.
    """
    at = failure.time_us
    with_results = _with_results(incident)
    near = [
        event
        for event in lines
        if event.kind == "agent-output" and event.resource and event.operation == failure.operation
        and at is not None and event.time_us is not None and 0 <= event.time_us - at <= _SAME_MOMENT
        and failure.node in (event.node, event.writer) and base_name(event.resource) not in with_results
        and base_name(event.resource) != base_name(failure.resource)
    ]  # fmt: skip
    return tuple(near) if len({event.resource for event in near}) == 1 else ()


@per_incident
def _with_results(incident: Incident) -> frozenset[str]:
    return frozenset(base_name(event.resource) for event in events_of(incident, "operation-result") if event.resource)
