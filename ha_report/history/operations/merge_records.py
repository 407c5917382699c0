"""Merges all log lines and status entries that report a failure into one `FailedOperation`.

A failure is reported by the node that ran the operation, by the DC, by the scheduler at every later transition, in two
or three logs each, and by every later crm_mon and CIB.
"""

from bisect import bisect_left, insort
from collections.abc import Iterable, Iterator, Mapping

from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import COMPLETE, FailedOperation, OperationRecord, base_name
from ha_report.cluster.model.return_codes import NO_RESULT_YET
from ha_report.cluster.time_order import untimed_first
from ha_report.common.times import utc
from ha_report.history.operations.execution import REPORTER_RANK, Execution, RecoveryTimes, executions_of, record_rank


def failed_operations(
    records: Iterable[OperationRecord], agents: Mapping[str, str], recoveries: RecoveryTimes | None = None
) -> list[FailedOperation]:
    """Return one failed operation for each failed execution in `records`, in order of time, undated ones last.

    `agents` gives the agent of a resource.
    """
    # crm_mon of Pacemaker 2.0 also lists operations that have not ended yet.
    records = [record for record in records if record.rc not in NO_RESULT_YET]
    merged = [
        _failed_operation(execution, agents)
        for group in _group_records(records)
        for execution in executions_of(group, recoveries or RecoveryTimes())
    ]
    return sorted(merged, key=lambda operation: (operation.time is None, operation.time, operation.resource))


def _group_records(records: Iterable[OperationRecord]) -> Iterator[list[OperationRecord]]:
    """Yield the records of each node, resource and operation.

    A record that names no node goes to the only node of the others, or to the node with the record nearest in time.
    """
    for group in grouped(records, lambda record: (base_name(record.resource), record.operation)).values():
        by_node = grouped(group, lambda record: record.node)
        if None in by_node and len(by_node) > 1:
            _add_to_nearest(by_node.pop(None), by_node)
        yield from by_node.values()


def _add_to_nearest(without_node: list[OperationRecord], by_node: dict[str | None, list[OperationRecord]]) -> None:
    """Add each record without a node to the node whose records are nearest in time."""
    times = {
        node: sorted(record.time_us for record in records if record.time_us is not None)
        for node, records in by_node.items()
    }
    for record in without_node:
        distances = {node: _distance_to_nearest(record.time_us, node_times) for node, node_times in times.items()}
        nearest = min(distances, key=distances.__getitem__)
        by_node[nearest].append(record)
        if record.time_us is not None:
            insort(times[nearest], record.time_us)


def _distance_to_nearest(time_us: int | None, times: list[int]) -> int:
    """Return the distance from `time_us` to the nearest of the sorted `times`; END_OF_TIME if unknown."""
    if time_us is None or not times:
        return END_OF_TIME
    after = bisect_left(times, time_us)
    return min(abs(time_us - near) for near in times[max(after - 1, 0) : after + 1])


def _failed_operation(execution: Execution, agents: Mapping[str, str]) -> FailedOperation:
    """Merge the records of `execution`, taking each field from the most reliable reporter that gives a value."""
    records = sorted(execution.records, key=lambda record: REPORTER_RANK[record.reported_by])
    best, proofs = records[0], sorted(records, key=lambda record: (record_rank(record), record.source))
    return FailedOperation(
        resource=best.resource,
        agent=agents.get(best.resource) or agents.get(base_name(best.resource)),
        operation=best.operation,
        interval_ms=_first_known(record.interval_ms for record in records),
        node=_first_known(record.node for record in records),
        call=execution.call,
        rc=_first_known(record.rc for record in records),
        rc_text=_first_known(record.rc_text for record in records),
        status=_status(records),
        exit_reason=_exit_reason(records),
        time=utc(execution.time_us),
        sources=tuple(dict.fromkeys(record.source for record in proofs)),
        exec_ms=_first_known(record.exec_ms or None for record in records),
    )


def _first_known[T](values: Iterable[T | None]) -> T | None:
    for value in values:
        if value is not None:
            return value
    return None


def _status(records: list[OperationRecord]) -> str | None:
    """Return the execution status in `records`.  "complete" ranks last, being only a guess for some reporters."""
    statuses = [record.status for record in records if record.status is not None and record.reported_by != "agent"]
    if not statuses:
        return None
    return next((status for status in statuses if status != COMPLETE), statuses[0])


def _exit_reason(records: list[OperationRecord]) -> str | None:
    """Return the exit reason in `records`; if only the agent's output has one, the last that the agent printed."""
    reason = _first_known(record.exit_reason for record in records if record.reported_by != "agent")
    agent_records = [record for record in records if record.reported_by == "agent"]
    if reason is None and agent_records:
        return max(agent_records, key=lambda record: (untimed_first(record), record.source)).exit_reason
    return reason
