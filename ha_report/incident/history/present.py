"""What is left of a trouble when the files end: whether it is over, and whether the cluster still has a record of it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.incident.cache import per_incident
from ha_report.incident.event_lookups import END_OF_TIME, between, distinct_events, events_about, events_of
from ha_report.incident.history.intentions import REMOVED
from ha_report.incident.history.last_state import whereabouts
from ha_report.incident.history.listing import last_status
from ha_report.incident.history.model import Membership, NodePeriod
from ha_report.incident.history.periods import history_of
from ha_report.incident.history.statuses import statuses
from ha_report.incident.history.stays import next_start
from ha_report.incident.nodes.fencing import Fencing, fencings
from ha_report.incident.resource_names import base_name
from ha_report.times import SECOND, microseconds

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from ha_report.incident.incident import Incident
    from ha_report.incident.model import Event
    from ha_report.incident.operations.failure import Failure

_NO_COUNT = ("0", "(unset)", "(null)")
_LAG = 5 * SECOND  # until a status shows a result, or that a node has left


def may_still_run(incident: Incident, failure: Failure) -> bool:
    """Say whether nothing has settled the state of a resource on a node since it failed there."""
    places = whereabouts(incident, failure.resource)
    return failure.node not in (*places.running, *places.stopped)


def is_forgotten(incident: Incident, failure: Failure) -> bool:
    """Say whether the cluster no longer has a record of a failure, which therefore bans nothing and needs no clean-up."""
    if history_of(incident).unwanted_now(failure.resource) == REMOVED:
        return True
    if (last := failure.operations[-1].time) is None:
        return False
    since_us = microseconds(last)
    events = events_about(incident, [failure.resource], "resource-cleaned", "fail-count")
    listed_us, listed = _last_records(incident, failure.node)
    return any(_clears(event, failure) for event in between(events, since_us, END_OF_TIME - 1)) or (
        listed_us > since_us + _LAG and failure.resource not in listed
    )


def _clears(event: Event, failure: Failure) -> bool:
    if event.kind == "resource-cleaned":
        return event.writer == failure.node
    return event.value in _NO_COUNT and event.node == failure.node and event.operation in (None, failure.operation)


@per_incident
def _last_records(incident: Incident, node: str | None) -> tuple[int, frozenset[str]]:
    """Return the time of the last status in XML, and what it has as failed on a node; people shorten a status in text."""
    status = next((each for each in reversed(statuses(incident)) if each.snapshot.format == "crm_mon-xml"), None)
    if status is None or status.time_us is None or status.node_states.get(node or "") != "online":
        return 0, frozenset()
    files = {each.snapshot.file for each in statuses(incident) if each.order_us >= status.order_us - _LAG}
    failed = [each for each in incident.failed_operations if any(source.file in files for source in each.sources)]
    records = (*failed, *status.snapshot.fail_counts, *incident.fail_counts)
    return status.time_us, frozenset(base_name(record.resource) for record in records if record.node == node)


def end_of_failures(incident: Incident, failures: Sequence[Failure]) -> int | None:
    """Return by when failures were over: their resource runs, has started on each of their nodes, and they are forgotten."""
    starts = [
        next_start(incident, failure.resource, failure.node, microseconds(last))
        if (last := failure.operations[-1].time) and is_forgotten(incident, failure)
        else None
        for failure in failures
        if whereabouts(incident, failure.resource).runs
    ]
    is_settled = all(starts) and not any(may_still_run(incident, failure) for failure in failures)
    return max((start.begin_us or 0 for start in starts if start), default=None) if is_settled else None


def membership_after(incident: Incident, node: str | None, time_us: int | None) -> NodePeriod | None:
    """Return the membership in which a node ends, if it began after a time or a later status shows it."""
    periods, status = history_of(incident).nodes.get(node or ""), last_status(incident)
    if time_us is None or not periods or periods[-1].state != Membership.ONLINE:
        return None
    is_shown = status is not None and node in status.node_states and (status.time_us or 0) > time_us + _LAG
    return periods[-1] if is_shown or (periods[-1].begin_us or 0) > time_us else None


def later_success(incident: Incident, node: str | None, begin_us: int) -> Fencing | None:
    """Return the fencing that ended the wait for a node after the failed one of `begin_us`, if none has failed since."""
    attempts = [fencing for fencing in fencings(incident) if fencing.node == node]
    if not any(each.begin_us == begin_us and not each.done for each in attempts) or not attempts[-1].done:
        return None
    last_failed_us = max(each.begin_us for each in attempts if not each.done)
    return next(each for each in attempts if each.begin_us > last_failed_us)


def starts_under_way(incident: Incident) -> Iterator[tuple[Event, int]]:
    """Yield the line that began each start which the last status shows as pending, and how long it had run by then."""
    status = last_status(incident)
    pending = {(base_name(row.id), row.node) for row in incident.resources if row.role == "Starting"}
    if not pending or status is None or status.time_us is None:
        return
    events = distinct_events(events_of(incident, "operation-requested", "operation-started", "operation-result"))
    last = {(base_name(each.resource or ""), each.writer): each for each in events if each.operation == "start"}
    for place, event in last.items():
        if place in pending and event.kind != "operation-result" and event.time_us:
            yield event, status.time_us - event.time_us
