"""Failures without a line that has the operation's result: an agent's own words, its end, or a raised fail count report them.

That is common in excerpts that people paste.  If the node's log has any results of operations, only those count, as
agents also print errors in probes and in runs that succeed.
"""

from collections.abc import Iterable, Iterator

from ha_report.incident.event_lookups import any_between, events_about, events_of, failed_by_resource
from ha_report.incident.grouping import grouped
from ha_report.incident.incident import Incident
from ha_report.incident.model.core import TIMED_OUT, Event, FailedOperation, Source, base_name
from ha_report.incident.operations.haresources import is_of_script
from ha_report.incident.tolerances import ONE_AGENT_RUN
from ha_report.times import utc

UNKNOWN_OPERATION = ""  # the agent's line does not name its operation
_ENDED = ("operation-result", "operation-ended", "operation-failed", "action-failed")
_COMPLAINTS = ("agent-error", "agent-output", "agent-exited", "agent-timeout", "fail-count")
_CONTROLLED = (*_ENDED, "action-requested", "action-planned")


def reported_operations(incident: Incident) -> Iterator[FailedOperation]:
    """Yield a failed operation for each run that is known only from the agent's errors."""
    results = events_with_results(incident)
    controlled = {event.node or event.writer for event in results}
    with_ends = {event.node or event.writer for event in results if event.kind in _ENDED}
    unfinished = _unfinished(results)
    recorded = failed_by_resource(incident)
    lines = (event for event in events_of(incident, *_COMPLAINTS) if event.resource and _is_complaint(event))
    for run in _runs(event for event in lines if base_name(event.resource or "") not in recorded):
        name, node = _place(run)
        timed_out = node not in with_ends and any(event.kind == "agent-timeout" for event in run)
        if timed_out or node not in controlled or _is_of(run, unfinished.get(name)) or any(map(_is_counted, run)):
            yield _operation(run)


def has_result(incident: Incident, operation: FailedOperation) -> bool:
    """Say whether a result or a raised fail count proves that an operation failed: agents also log errors when they succeed."""
    if operation.rc is not None or operation.status is not None or operation.rc_text is not None:
        return True
    name = base_name(operation.resource)
    return name in failed_by_resource(incident) or any(map(_is_counted, events_about(incident, [name], "fail-count")))


def _is_of(run: list[Event], begun: Event | None) -> bool:
    """Say whether an agent logged an error after its operation was begun, by their order in the log."""
    errors = [event for event in run if event.kind == "agent-error"]
    return begun is not None and any(event.file == begun.file and event.line > begun.line for event in errors)


def _unfinished(results: list[Event]) -> dict[str, Event]:
    """Return the begin of the last operation of each resource, if the log ends, or was cut, before its result."""
    begun: dict[str, Event] = {}
    for event in sorted(results, key=lambda event: event.time_us or 0):
        name = base_name(event.resource or "")
        if event.kind == "action-requested" and event.operation not in ("monitor", "notify"):
            begun[name] = event
        elif event.kind in _ENDED:
            begun.pop(name, None)
    return begun


def events_with_results(incident: Incident) -> list[Event]:
    """Return the controller's reports on operations; a log with these would also have the failure."""
    return events_of(incident, *_CONTROLLED)


def _is_complaint(event: Event) -> bool:
    """Return whether a line reports that an operation failed.

    That is an agent's logged error, an exit reason, or what it printed when it started or stopped; its timeout or exit status; or
    the fail count that the controller raised for it.
    """
    if event.kind == "agent-error":
        return event.level in ("error", "crit") and not is_of_script(event)
    if event.kind == "agent-output":
        return event.reason is not None or event.operation not in ("monitor", None)
    if event.kind == "agent-exited":  # a probe exits with 7 where a resource does not run
        return bool(event.rc) and event.operation != "monitor"
    return event.kind == "agent-timeout" or _is_counted(event)


def _is_counted(event: Event) -> bool:
    """Say whether the cluster raised the fail count of a resource, which it does only after a failure."""
    return event.kind == "fail-count" and (event.rc is not None or event.value not in (None, "0", "(unset)", "(null)"))


def _runs(events: Iterable[Event]) -> Iterator[list[Event]]:
    """Yield the lines of each run: same resource, node and operation, with no long pause."""
    open_runs: dict[tuple[str | None, ...], list[Event]] = {}
    done: list[list[Event]] = []
    for event in events:
        key = (base_name(event.resource or ""), event.node or event.writer, event.operation)
        run = open_runs.get(key)
        if run is not None and (event.time_us or 0) - (run[-1].time_us or 0) <= ONE_AGENT_RUN:
            run.append(event)
        else:
            open_runs[key] = [event]
            done.append(open_runs[key])
    yield from _without_duplicates(done)


def _without_duplicates(runs: list[list[Event]]) -> Iterator[list[Event]]:
    """Yield the runs, without those of no known operation that are near a run with a known one."""
    known = grouped((run for run in runs if run[0].operation is not None), _place)
    begins = {place: sorted(run[0].time_us or 0 for run in of_place) for place, of_place in known.items()}
    for run in runs:
        at = run[0].time_us or 0
        if run[0].operation is not None or not any_between(
            begins.get(_place(run), []), at - ONE_AGENT_RUN, at + ONE_AGENT_RUN
        ):
            yield run


def _place(run: list[Event]) -> tuple[str, str | None]:
    return base_name(run[0].resource or ""), run[0].node or run[0].writer


def _operation(run: list[Event]) -> FailedOperation:
    first = run[0]
    return FailedOperation(
        resource=first.resource or "",
        agent=None,
        operation=first.operation or UNKNOWN_OPERATION,
        interval_ms=first.interval_ms,
        node=first.node or first.writer,
        call=first.call,
        rc=next((event.rc for event in run if event.rc is not None), None),
        rc_text=None,
        status=TIMED_OUT if any(event.kind == "agent-timeout" for event in run) else None,
        exit_reason=next((event.reason for event in reversed(run) if event.reason), None),
        time=utc(first.time_us),
        sources=tuple(Source(event.file, event.line) for event in run),
    )
