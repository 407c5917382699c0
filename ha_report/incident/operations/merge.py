"""Merges the log lines and status entries that report the same execution of an operation.

Records report the same execution if node, resource, operation, interval and call agree.  A record without a call goes to
the execution nearest in time.  Call numbers begin again when the cluster starts on a node, so equal calls far apart in
time are two executions.

An execution can have thousands of records, and a resource can fail thousands of times.  So an execution keeps what its
records have in common, and `executions_by_time` finds the nearest executions first.
"""

from collections import defaultdict

from ha_report.incident.model import OperationRecord
from ha_report.incident.operations.execution import (
    FARTHEST_ZONE,
    LOG_LAG,
    RANK,
    SNAPSHOT_LAG,
    SNAPSHOTS,
    UNKNOWN_TIMEOUT,
    Execution,
)
from ha_report.incident.operations.executions_by_time import ExecutionsByFailure, ExecutionsByRecord
from ha_report.incident.operations.recovery_times import RecoveryTimes


def executions_of(records: list[OperationRecord], recoveries: RecoveryTimes) -> list[Execution]:
    """Sort the records of one node, resource and operation into executions."""
    merger = _Merger(records, recoveries)
    order = sorted(
        records,
        key=lambda record: (RANK[record.reported_by], record.time_us is None, record.time_us or 0, record.source),
    )
    for record in order:
        if record.reported_by != "agent" and record.call is not None:
            merger.add_with_call(record, record.call)
    for record in order:
        if record.reported_by != "agent" and record.call is None:
            (merger.add_repeat if record.moment == "reported" else merger.add_without_call)(record)
    for record in order:
        if record.reported_by == "agent":
            merger.add_exit_reason(record)
    return merger.executions


class _Merger:
    """Gives each record to the execution that it reports, or begins a new one."""

    def __init__(self, records: list[OperationRecord], recoveries: RecoveryTimes) -> None:
        self.executions: list[Execution] = []
        self._recoveries = recoveries
        reach_us, reach_with_call_us = _reaches(records)
        self._all = ExecutionsByRecord(reach_us)
        self._by_call: dict[int, ExecutionsByRecord] = defaultdict(lambda: ExecutionsByRecord(reach_with_call_us))
        self._by_failure = ExecutionsByFailure()

    def add_with_call(self, record: OperationRecord, call: int) -> None:
        """Add a record to the nearest execution with the same call, or to a new one."""
        self._add(record, self._by_call[call].nearest(record) or self._new())

    def add_without_call(self, record: OperationRecord) -> None:
        """Add a record to the nearest execution, or to a new one."""
        self._add(record, self._all.nearest(record) or self._new())

    def add_repeat(self, record: OperationRecord) -> None:
        """Add a scheduler's line to the last failure, which it repeats at each transition."""
        latest = self._by_failure.latest(record, LOG_LAG)
        if latest is None or self._recoveries.failed_again(record, latest.time_us):
            latest = self._new()
        self._add(record, latest)

    def add_exit_reason(self, record: OperationRecord) -> None:
        """Add what an agent printed to the nearest execution, if there is one; alone it proves no failure."""
        nearest = self._all.nearest(record)
        if nearest is not None:
            self._add(record, nearest)

    def _new(self) -> Execution:
        self.executions.append(Execution(len(self.executions)))
        return self.executions[-1]

    def _add(self, record: OperationRecord, execution: Execution) -> None:
        execution.add(record)
        self._all.add(execution, record)
        if execution.call is not None:
            self._by_call[execution.call].add(execution, record)
        self._by_failure.place(execution)


def _reaches(records: list[OperationRecord]) -> tuple[int, int]:
    """Return the longest time between two records of one execution: for any records, and for those with a call."""
    duration_ms = max((record.exec_ms or 0 for record in records), default=0)
    reach_us = max(SNAPSHOT_LAG + duration_ms * 1000, UNKNOWN_TIMEOUT)
    if len({record.moment for record in records}) == 1:
        reach_us = LOG_LAG
    kinds = {record.reported_by in SNAPSHOTS for record in records if record.call is not None}
    return reach_us, max(reach_us, FARTHEST_ZONE) if len(kinds) > 1 else reach_us
