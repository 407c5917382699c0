"""Corrects the records in which the scheduler repeats a failure without its time, or under the name of its clone."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from ha_report.cluster.model.core import Event, OperationRecord, Source
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES

_REPEAT_KINDS = ("operation-failed", "restart-prevented")


def corrected_records(records: Sequence[OperationRecord], events: Sequence[Event]) -> Iterator[OperationRecord]:
    """Yield the records, each with the resource that failed, and without a time at which it cannot have failed."""
    lines = [event for event in events if event.kind in _REPEAT_KINDS or event.kind == "quorum"]
    instances, without_quorum = dict(_instances_of_banned_clones(lines)), set(_repeats_without_quorum(lines))
    for record in records:
        corrected = record
        if record.source in instances:
            corrected = corrected._replace(resource=instances[record.source])
        if record.moment == "reported" and record.source in without_quorum:
            corrected = corrected._replace(time_us=None)
        yield corrected


def _instances_of_banned_clones(lines: Sequence[Event]) -> Iterator[tuple[Source, str]]:
    """Yield each line that bans a clone, and the failed instance, which the line before it names."""
    for failure, ban in pairwise(lines):
        if (failure.kind, ban.kind) != _REPEAT_KINDS or failure.line + 1 != ban.line:
            continue
        is_same_result = (failure.file, failure.operation, failure.rc) == (ban.file, ban.operation, ban.rc)
        if is_same_result and failure.resource and failure.base_resource != ban.base_resource:
            yield Source(ban.file, ban.line), failure.resource


def _repeats_without_quorum(lines: Sequence[Event]) -> Iterator[Source]:
    """Yield the repeats by a node that has lost quorum: it elects itself, and lists all old failures at once."""
    has_lost_quorum: dict[tuple[str, str | None], bool] = {}
    for event in lines:
        if event.kind == "quorum":
            has_lost_quorum[event.file, event.writer] = event.value in NO_QUORUM_VALUES
        elif has_lost_quorum.get((event.file, event.writer)):
            yield Source(event.file, event.line)
