"""Corrects the records in which the scheduler repeats a failure without the time, or under the clone's name.

The scheduler logs an old failure again in each run. Such a record has the `moment` "reported": its time is that of the
line, and the failure may be much older.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from ha_report.cluster.event_lookups import any_between
from ha_report.cluster.model.core import Event, OperationRecord, Source, base_name
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES
from ha_report.cluster.time_order import known_times
from ha_report.cluster.time_tolerances import SCHEDULER_RUN

_REPEAT_KINDS = ("operation-failed", "restart-prevented")
_ACTIVITY_KINDS = ("action-planned", "action-requested", "operation-result", "fail-count", "agent-error")
_LINES_TO_BAN = 2  # a failed probe is followed by a notice about resource-discovery, and then by the ban


def corrected_records(records: Sequence[OperationRecord], events: Sequence[Event]) -> Iterator[OperationRecord]:
    """Yield `records`, with a clone's name replaced by the failed instance, and impossible failure times removed."""
    lines = [event for event in events if event.kind in _REPEAT_KINDS or event.kind == "quorum"]
    instances, without_quorum = dict(_instances_of_banned_clones(lines)), set(_repeats_without_quorum(lines))
    old = _older_than_log(records, events)
    for record in records:
        corrected = record
        if record.source in instances:
            corrected = corrected._replace(resource=instances[record.source])
        if record.moment == "reported" and (record.source in without_quorum or base_name(record.resource) in old):
            corrected = corrected._replace(time_us=None)
        yield corrected


def _older_than_log(records: Sequence[OperationRecord], events: Sequence[Event]) -> set[str]:
    """Return the resources that have only repeated `records`, the first from a scheduler run for a node's shutdown.

    For a new failure, the scheduler would have planned a recovery.
    """
    shutdowns_us = sorted(known_times(event for event in events if event.kind == "node-shutdown-planned"))
    if not shutdowns_us:
        return set()
    first_repeats: dict[str, int] = {}
    for record in records:
        if record.moment == "reported" and record.time_us is not None:
            name = base_name(record.resource)
            first_repeats[name] = min(record.time_us, first_repeats.get(name, record.time_us))
    active = {event.base_resource for event in events if event.kind in _ACTIVITY_KINDS}
    active |= {base_name(record.resource) for record in records if record.moment != "reported"}
    return {
        name
        for name, time_us in first_repeats.items()
        if name not in active and any_between(shutdowns_us, time_us, time_us + SCHEDULER_RUN)
    }


def _instances_of_banned_clones(lines: Sequence[Event]) -> Iterator[tuple[Source, str]]:
    """Yield each of `lines` that bans a clone, with the failed instance that is logged just before it."""
    for failure, ban in pairwise(lines):
        if (failure.kind, ban.kind) != _REPEAT_KINDS or not 0 < ban.line - failure.line <= _LINES_TO_BAN:
            continue
        is_same_result = (failure.file, failure.operation, failure.rc) == (ban.file, ban.operation, ban.rc)
        if is_same_result and failure.resource and failure.base_resource != ban.base_resource:
            yield Source(ban.file, ban.line), failure.resource


def _repeats_without_quorum(lines: Sequence[Event]) -> Iterator[Source]:
    """Yield the repeated failures among `lines` that a node logged without quorum.

    Such a node elects itself DC, and lists all old failures at once.
    """
    has_lost_quorum: dict[tuple[str, str | None], bool] = {}
    for event in lines:
        if event.kind == "quorum":
            has_lost_quorum[event.file, event.writer] = event.value in NO_QUORUM_VALUES
        elif has_lost_quorum.get((event.file, event.writer)):
            yield Source(event.file, event.line)
