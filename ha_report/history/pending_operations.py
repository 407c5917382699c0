"""The operations that had begun, and had no result, when the last status was taken."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import distinct_events, events_of
from ha_report.cluster.model.core import TIMED_OUT, Event, FailedOperation, Snapshot, base_name
from ha_report.cluster.time_tolerances import ONE_COLLECTION, ROUNDING
from ha_report.common.times import MILLISECOND, microseconds, utc
from ha_report.history.final_status import last_status
from ha_report.history.statuses import statuses

OPERATIONS_BY_ROLE: dict[str | None, str] = {
    "Starting": "start",
    "Stopping": "stop",
    "Promoting": "promote",
    "Demoting": "demote",
}


@per_cluster
def operations_under_way(data: ClusterData) -> list[tuple[Event, int]]:
    """Return the request line of each operation pending in the last status, with the time run so far."""
    status = last_status(data)
    if status is None or status.time_us is None or not (pending := _shown_as_pending(data, status.time_us)):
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
    return {
        (base_name(row.id), row.node, OPERATIONS_BY_ROLE[row.role])
        for row in (*data.resources, *rows)
        if row.role in OPERATIONS_BY_ROLE
    }


def with_ends_of_timeouts(failed: Sequence[FailedOperation], snapshots: Sequence[Snapshot]) -> list[FailedOperation]:
    """Return `failed`, redating to the end of the run each timeout that one of `snapshots` shows as pending.

    A timeout that only a CIB records has the time at which the operation began.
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
