"""One execution of an operation: what its records have in common, and whether another record can be of it."""

from ha_report.incident.model import COMPLETE, TIMED_OUT, OperationRecord
from ha_report.incident.resource_names import base_name
from ha_report.times import SECOND

_ROUNDING = SECOND  # between two times of one moment, if one of them is in whole seconds

LOG_LAG = 5 * SECOND  # between syslog and detail log, or between the lines of two daemons

SNAPSHOT_LAG = 120 * SECOND  # a snapshot has the start of an operation, in whole seconds; the log its end

UNKNOWN_TIMEOUT = 1200 * SECOND  # how long an operation may have run that timed out, if no record has its duration

_QUARTER = 900 * SECOND  # times in different zones are whole quarters of an hour apart

FARTHEST_ZONE = 15 * 3600 * SECOND

# The most reliable reporter of each field comes first: the one that ran the operation.
RANK = {"controller": 0, "cib": 1, "crm_mon": 2, "transition": 3, "executor": 4, "scheduler": 5, "agent": 6}

SNAPSHOTS = {"cib", "crm_mon"}


def record_rank(record: OperationRecord) -> tuple[int, int, bool, int]:
    """Return a sort key: the most reliable reporter first, then the earliest; within a second, times with a fraction first."""
    time_us = record.time_us or 0
    return RANK[record.reported_by], time_us // SECOND, time_us % SECOND == 0, time_us


class Execution:
    """The records that seem to report one execution."""

    def __init__(self, number: int) -> None:
        self.number = number  # in the order in which executions were found
        self.records: list[OperationRecord] = []
        self.call: int | None = None
        self.time_us: int | None = None  # when the operation failed, by its most reliable reporter
        self._best_rank = len(RANK), 0, False, 0
        self._names: set[str] = set()
        self._moments: set[str] = set()
        self._intervals: set[int] = set()
        self._rcs: set[int] = set()  # of the records in which the agent answered
        self._spans: dict[tuple[str, ...], tuple[int, int]] = {}  # reporter -> first and last time of its records
        self._duration_ms: int | None = None
        self._timed_out = False
        self._from_snapshot: set[bool] = set()

    def add(self, record: OperationRecord) -> None:
        """Add a record that agrees with the others."""
        self.records.append(record)
        self.call = record.call if self.call is None else self.call
        self._names.add(record.resource)
        self._moments.add(record.moment)
        self._from_snapshot.add(record.reported_by in SNAPSHOTS)
        if record.interval_ms is not None:
            self._intervals.add(record.interval_ms)
        if record.status == COMPLETE and record.rc is not None:
            self._rcs.add(record.rc)
        self._timed_out |= record.status == TIMED_OUT
        if record.exec_ms is not None:
            self._duration_ms = max(record.exec_ms, self._duration_ms or 0)
        if record.time_us is not None:
            self._add_time(record, record.time_us)

    def _add_time(self, record: OperationRecord, time_us: int) -> None:
        rank = record_rank(record)
        if record.reported_by != "agent" and rank < self._best_rank:
            self._best_rank, self.time_us = rank, time_us
        reporter = _reporter_key(record)
        if reporter is not None:
            first, last = self._spans.get(reporter, (time_us, time_us))
            self._spans[reporter] = min(first, time_us), max(last, time_us)

    def takes(self, record: OperationRecord) -> bool:
        """Say whether `record` can be of this execution: the same instance, and no field that contradicts."""
        return self._is_same_instance(record) and self._agrees(record)

    def _is_same_instance(self, record: OperationRecord) -> bool:
        """Say whether the names are equal, or one of them has no instance number."""
        return self._names == {record.resource} or base_name(record.resource) in self._names | {record.resource}

    def _agrees(self, record: OperationRecord) -> bool:
        if None not in (self.call, record.call) and self.call != record.call:
            return False
        if record.interval_ms is not None and not self._intervals <= {record.interval_ms}:
            return False
        if record.status == COMPLETE and record.rc is not None and not self._rcs <= {record.rc}:
            return False
        reporter = _reporter_key(record)
        if reporter is None or record.time_us is None or reporter not in self._spans:
            return True
        first, last = self._spans[reporter]  # a reporter of two failures gives each its own time
        return last - _ROUNDING <= record.time_us <= first + _ROUNDING

    def reaches(self, record: OperationRecord, distance_us: int) -> bool:
        """Say whether `record` can be of this execution though its time is `distance_us` from that of another record."""
        return distance_us <= self._tolerance(record) or self._is_other_zone(record, distance_us)

    def _tolerance(self, record: OperationRecord) -> int:
        if self._moments == {record.moment}:
            return LOG_LAG
        durations = [ms for ms in (self._duration_ms, record.exec_ms) if ms is not None]
        if durations:
            return SNAPSHOT_LAG + max(durations) * 1000
        return UNKNOWN_TIMEOUT if self._timed_out or record.status == TIMED_OUT else SNAPSHOT_LAG

    def _is_other_zone(self, record: OperationRecord, distance_us: int) -> bool:
        """Say whether a snapshot and a log seem to have the same time, but in different time zones."""
        kinds = self._from_snapshot | {record.reported_by in SNAPSHOTS}
        if len(kinds) == 1 or record.call is None or self.call is None:
            return False
        rest = min(distance_us % _QUARTER, _QUARTER - distance_us % _QUARTER)
        return distance_us <= FARTHEST_ZONE and rest <= 10 * SECOND


def _reporter_key(record: OperationRecord) -> tuple[str, ...] | None:
    """Return a key for a reporter that gives each failure one time; None for those that repeat a failure later."""
    if record.moment == "reported" or record.reported_by == "agent":
        return None
    return record.reported_by, record.moment, record.source.file if record.moment == "end" else ""
