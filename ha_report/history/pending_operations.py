"""The operations that had begun, and had no result, when the last status was taken."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import distinct_events, events_about, events_of
from ha_report.cluster.model.core import TIMED_OUT, Event, FailedOperation, Snapshot, base_name
from ha_report.cluster.time_tolerances import LOG_LAG, LONG_TIMEOUT, ONE_COLLECTION, ROUNDING
from ha_report.common.times import MILLISECOND, microseconds, utc
from ha_report.history.final_status import last_status
from ha_report.history.last_state import is_node_up
from ha_report.history.statuses import statuses

OPERATIONS_BY_ROLE: dict[str | None, str] = {
    "Starting": "start",
    "Stopping": "stop",
    "Promoting": "promote",
    "Demoting": "demote",
}
MIGRATIONS = ("migrate_to", "migrate_from")


class PendingOperation(NamedTuple):
    """An operation without a result."""

    resource: str
    node: str
    operation: str
    begin_us: int | None  # None: only a status shows the operation
    interval_ms: int = 0


@per_cluster
def pending_operations(data: ClusterData) -> list[PendingOperation]:
    """Return the operations that the last status in `data` shows as pending, dated by their requests in the logs."""
    pending = [
        PendingOperation(
            request.base_resource, request.node or request.writer or "", request.operation, request.time_us
        )
        for request, _ in operations_under_way(data)
        if request.operation
    ]
    dated = {each.resource for each in pending}
    status = last_status(data)
    since_us = (status and status.time_us) or 0
    for row in data.resources:
        operation = "migrate_to" if row.role == "Migrating" else OPERATIONS_BY_ROLE.get(row.role)
        if operation and row.node and base_name(row.id) not in dated:
            undated = PendingOperation(base_name(row.id), row.node, operation, None)
            if not has_result_since(data, undated, since_us - ONE_COLLECTION):
                pending.append(undated)
    return pending


def has_result_since(data: ClusterData, pending: PendingOperation, time_us: int) -> bool:
    """Say whether a log or a list of failures has a result of the operation `pending` from `time_us` on."""
    wanted = pending.resource, pending.node, pending.operation
    for event in events_about(data, [pending.resource], "operation-result"):
        is_same = (event.base_resource, event.node or event.writer, event.operation) == wanted
        if is_same and event.time_us and event.time_us >= time_us:
            return True
    failures = (
        each for each in data.failed_operations if (base_name(each.resource), each.node, each.operation) == wanted
    )
    return any(each.time and microseconds(each.time) >= time_us for each in failures)


@per_cluster
def operations_under_way(data: ClusterData) -> list[tuple[Event, int]]:
    """Return each operation that is pending in the last status, as the request's line and the time since then.

    That time is a duration in microseconds, from the request to the status. An operation is omitted if no log has its
    dated request, if a result follows that request, or if it failed after the status.
    """
    status = last_status(data)
    if status is None or status.time_us is None:
        return []
    pending = {*_shown_as_pending(data, status.time_us), *_unfinished_recoveries(data, status.time_us)}
    if not pending:
        return []
    events = distinct_events(events_of(data, "action-requested", "operation-requested", "operation-result"))
    last = {(event.base_resource, event.node or event.writer, event.operation): event for event in events}
    failed = (
        each for each in data.failed_operations if each.time and microseconds(each.time) > status.time_us + ROUNDING
    )
    pending -= {(base_name(each.resource), each.node, each.operation) for each in failed}
    return [
        (event, status.time_us - event.time_us)
        for key, event in last.items()
        if key in pending and event.kind != "operation-result" and event.time_us
    ]


def _shown_as_pending(data: ClusterData, time_us: int) -> set[tuple[str, str | None, str | None]]:
    """Return (resource, node, operation) for each operation that a status shows as pending at about `time_us`.

    During a recovery, crm_mon's text says only FAILED, so the other outputs of that time are used too.
    """
    recent = (each.snapshot for each in statuses(data) if each.order_us >= time_us - ONE_COLLECTION)
    rows = (row for snapshot in recent if snapshot.input_name is None for row in snapshot.resources if row.failed)
    pending: set[tuple[str, str | None, str | None]] = set()
    for row in (*data.resources, *rows):
        if row.role in OPERATIONS_BY_ROLE:
            pending.add((base_name(row.id), row.node, OPERATIONS_BY_ROLE[row.role]))
        elif row.role == "Migrating":
            pending.update((base_name(row.id), row.node, operation) for operation in MIGRATIONS)
    return pending


def _unfinished_recoveries(data: ClusterData, time_us: int) -> Iterator[tuple[str, str | None, str | None]]:
    """Yield (resource, node, operation) for each resource that is FAILED at `time_us`, and being stopped or demoted.

    The node's own log has to show the request, and to go on without a result.
    """
    for row in data.resources:
        if not (row.failed and row.node) or row.blocked or row.managed is False:
            continue
        events = events_about(data, [base_name(row.id)], "operation-requested", "operation-result")
        own = (event for event in reversed(events) if event.writer == row.node and event.operation != "monitor")
        last = next(own, None)
        if last is None or last.time_us is None or last.kind != "operation-requested":
            continue
        is_recent = LOG_LAG <= time_us - last.time_us <= LONG_TIMEOUT
        ends_us = (entry.last_time_us or 0 for entry in data.inputs if entry.path == last.file)
        is_logged = max(ends_us, default=0) >= max(last.time_us, time_us - ONE_COLLECTION)
        if last.operation in ("stop", "demote") and is_recent and is_logged and is_node_up(data, row.node):
            yield last.base_resource, row.node, last.operation


def with_ends_of_timeouts(failed: Sequence[FailedOperation], snapshots: Sequence[Snapshot]) -> list[FailedOperation]:
    """Return `failed` in order of time, with some timeouts moved from the beginning of the operation to the end.

    A timeout that only a CIB records has the time at which the operation began. Say that a start began at 10:00:00 and
    timed out after 60 s. If one of `snapshots` shows it as pending at 10:00:30, the failure would seem to precede that
    status. It is therefore redated to 10:01:00. Timeouts that no snapshot shows as pending keep their time.
    """
    pending_us: dict[tuple[str, str | None, str], int] = {
        (base_name(row.id), row.node, OPERATIONS_BY_ROLE[row.role]): snapshot.time_us
        for snapshot in snapshots
        for row in snapshot.resources
        if row.role in OPERATIONS_BY_ROLE and snapshot.time_us
    }
    files = {snapshot.file for snapshot in snapshots if snapshot.format == "cib"}

    def dated(each: FailedOperation) -> FailedOperation:
        seen_us = pending_us.get((base_name(each.resource), each.node, each.operation))
        if not (seen_us and each.status == TIMED_OUT and each.time and each.exec_ms):
            return each
        begin_us = microseconds(each.time)
        end_us = begin_us + each.exec_ms * MILLISECOND
        is_unlogged = all(source.file in files for source in each.sources)
        return each._replace(time=utc(end_us)) if is_unlogged and begin_us < seen_us <= end_us else each

    return sorted(map(dated, failed), key=lambda each: (each.time is None, each.time))
