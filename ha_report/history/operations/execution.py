"""Merges the log lines and status entries that report the same execution of an operation.

A *record* is one such line or entry.  Its *reporter* is the source, such as the controller or the CIB, and its `moment`
says what its time means: the beginning of the operation, the "end", or only when the scheduler "reported" the failure.

Records report the same execution if node, resource, operation, interval and call agree.  A record without a call goes to
the execution nearest in time.  Call numbers begin again when the cluster starts on a node, so equal calls far apart in
time are two executions.

An execution can have thousands of records, and a resource can fail thousands of times.  So an execution keeps what its
records have in common, and the nearest executions are tried first.

The scheduler repeats the last failure at each transition.  If a resource was started after its failure, and is to be
recovered once more, it failed again.  From Pacemaker 1.1.16 to 2.0.1 that is all that syslog has of a failed monitor.
"""

from bisect import bisect_left, bisect_right, insort
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, any_between, time_or_end
from ha_report.cluster.model.core import COMPLETE, TIMED_OUT, Event, OcfRc, OperationRecord, base_name
from ha_report.cluster.time_tolerances import (
    LARGE_CLOCK_SKEW,
    LOG_LAG,
    LONG_TIMEOUT,
    MAX_ZONE_OFFSET,
    RELAYED_LOG_LAG,
    ROUNDING,
    ZONE_STEP,
)
from ha_report.common.times import SECOND

# The most reliable reporter of each field comes first: the one that ran the operation.
REPORTER_RANK = {"controller": 0, "cib": 1, "crm_mon": 2, "transition": 3, "executor": 4, "scheduler": 5, "agent": 6}
SNAPSHOT_REPORTERS = {"cib", "crm_mon"}
_NodeAndResource = tuple[str | None, str]  # node, and resource without instance number
_KINDS_OF_RECOVERY = ("operation-result", "action-requested", "action-planned")
_SORT_KEY = attrgetter("sort_key")


def record_rank(record: OperationRecord) -> tuple[int, int, bool, int]:
    """Return a sort key: the most reliable reporter first, then the earliest; within a second, times with a fraction first."""
    time_us = record.time_us or START_OF_TIME
    return REPORTER_RANK[record.reported_by], time_us // SECOND, time_us % SECOND == 0, time_us


def _time_rank(record: OperationRecord) -> tuple[int, ...]:
    """Return a sort key that puts the `record` with the most reliable time first.

    The DC logs when an action failed; a status has only the second in which the action began.
    """
    is_result = record.reported_by == "controller" or (
        record.reported_by == "transition" and record.operation != "monitor"
    )
    return not is_result, *record_rank(record)


class Execution:
    """The records that seem to report one execution."""

    def __init__(self, number: int, starts_us: list[int]) -> None:
        self.number = number  # in the order in which executions were found
        self._starts_us = starts_us  # the successful starts of the resource on the node
        self.records: list[OperationRecord] = []
        self.call: int | None = None
        self.time_us: int | None = None  # when the operation failed, by its most reliable reporter
        self.sort_key = 0, -number  # by time, then in reverse order of creation
        self.has_time = False  # at least one record has a time
        self._best_rank: tuple[int, ...] = True, len(REPORTER_RANK)  # worse than the `_time_rank` of any record
        self._names: set[str] = set()
        self._moments: set[str] = set()
        self._intervals: set[int] = set()
        self._rcs: set[int] = set()  # of the records in which the agent answered
        self._spans: dict[tuple[str, ...], tuple[int, int]] = {}  # reporter -> first and last time of its records
        self._duration_ms: int | None = None
        self._timed_out = False
        self._from_snapshot: set[bool] = set()  # has True for records from snapshots, and False for those from logs

    def add(self, record: OperationRecord) -> None:
        """Add a record that agrees with the others."""
        self.records.append(record)
        if self.call is None:
            self.call = record.call
        self._names.add(record.resource)
        self._moments.add(record.moment)
        self._from_snapshot.add(record.reported_by in SNAPSHOT_REPORTERS)
        if record.interval_ms is not None:
            self._intervals.add(record.interval_ms)
        if record.status == COMPLETE and record.rc is not None:
            self._rcs.add(record.rc)
        self._timed_out |= record.status == TIMED_OUT
        if record.exec_ms is not None and (self._duration_ms is None or record.exec_ms > self._duration_ms):
            self._duration_ms = record.exec_ms
        if record.time_us is not None:
            self._add_time(record, record.time_us)

    def _add_time(self, record: OperationRecord, time_us: int) -> None:
        """Note `time_us` of `record`: as the execution's time if most reliable so far, and in the reporter's span."""
        self.has_time = True
        rank = _time_rank(record)
        if record.reported_by != "agent" and rank < self._best_rank:
            self._best_rank = rank
            self.time_us = time_us
            self.sort_key = time_us, -self.number
        reporter = _reporter_key(record)
        if reporter is not None:
            first, last = self._spans.get(reporter, (time_us, time_us))
            self._spans[reporter] = min(first, time_us), max(last, time_us)

    def is_compatible(self, record: OperationRecord) -> bool:
        """Say whether `record` can belong to this execution: the instance is the same, and no field conflicts."""
        return self._is_same_instance(record) and self._has_no_conflict(record)

    def _is_same_instance(self, record: OperationRecord) -> bool:
        """Say whether `record` names this execution's instance, or either name has no instance number."""
        return self._names == {record.resource} or base_name(record.resource) in self._names | {record.resource}

    def _has_no_conflict(self, record: OperationRecord) -> bool:
        """Say whether `record` agrees with this execution in call, interval, return code, and the reporter's times."""
        if None not in (self.call, record.call) and self.call != record.call:
            return False
        if record.interval_ms is not None and not self._intervals <= {record.interval_ms}:
            return False
        if record.status == COMPLETE and record.rc is not None and not self._rcs <= {record.rc}:
            return False
        reporter = _reporter_key(record)
        if reporter is None or record.time_us is None or reporter not in self._spans:
            return True
        # This reporter gives each failure one time. So a time that differs by more than rounding is another failure.
        first, last = self._spans[reporter]
        is_later_result = record.moment == "end" and record.time_us > last
        if is_later_result and any_between(self._starts_us, last, record.time_us):
            return False  # it was restarted in between, however quickly
        return last - ROUNDING <= record.time_us <= first + ROUNDING

    def is_close_enough(self, record: OperationRecord, distance_us: int) -> bool:
        """Say whether `record` can belong to this execution, at `distance_us` from one of the execution's records."""
        return distance_us <= self._tolerance_us(record) or self._differs_by_time_zone(record, distance_us)

    def _tolerance_us(self, record: OperationRecord) -> int:
        """Return how far in time `record` may be from this execution's records.

        - All have the same `moment`, such as the end: `LOG_LAG`, as only the delay of logging separates them.
        - Otherwise one may date the beginning and another the end: the run time plus `LARGE_CLOCK_SKEW`.
        - If the run time is unknown: `LONG_TIMEOUT` for a timeout, and else `LARGE_CLOCK_SKEW` alone.
        """
        if self._moments == {record.moment}:
            return LOG_LAG
        durations = [ms for ms in (self._duration_ms, record.exec_ms) if ms is not None]
        if durations:
            return LARGE_CLOCK_SKEW + max(durations) * 1000
        if self._timed_out or record.status == TIMED_OUT:
            return LONG_TIMEOUT
        return LARGE_CLOCK_SKEW

    def _differs_by_time_zone(self, record: OperationRecord, distance_us: int) -> bool:
        """Say whether `distance_us` from `record` is just a difference of time zones between a snapshot and a log.

        Both must have a call number, and the distance must be close to a multiple of `ZONE_STEP`, such as 2 h and 3 s.
        """
        has_snapshot_and_log = len(self._from_snapshot | {record.reported_by in SNAPSHOT_REPORTERS}) > 1
        if not has_snapshot_and_log or record.call is None or self.call is None:
            return False
        remainder_us = min(distance_us % ZONE_STEP, ZONE_STEP - distance_us % ZONE_STEP)
        return distance_us <= MAX_ZONE_OFFSET and remainder_us <= RELAYED_LOG_LAG


def _reporter_key(record: OperationRecord) -> tuple[str, ...] | None:
    """Return a key for the reporter of `record`; None unless that reporter gives each failure a single time.

    The scheduler, for example, repeats a failure later.
    """
    if record.moment == "reported" or record.reported_by == "agent":
        return None
    file = record.source.file if record.moment == "end" else ""
    return record.reported_by, record.moment, file


class RecoveryTimes(NamedTuple):
    """The times of successful starts and of planned recoveries, in order."""

    starts: Mapping[_NodeAndResource, list[int]] = {}
    recoveries: Mapping[_NodeAndResource, list[int]] = {}

    def failed_again(self, record: OperationRecord, failed_us: int | None) -> bool:
        """Say whether a scheduler's `record` means a new failure, and not the known one at `failed_us`.

        That is so if the resource has started successfully since `failed_us`, and the scheduler plans another recovery
        at the time of `record`.
        """
        if record.time_us is None or failed_us is None:
            return False
        key = record.node, base_name(record.resource)
        # A log without fractions of a second can be one second off.
        started = any_between(self.starts.get(key, []), failed_us, record.time_us - SECOND - 1)
        return started and any_between(self.recoveries.get(key, []), record.time_us - SECOND, record.time_us + SECOND)


def recovery_times(events: Iterable[Event]) -> RecoveryTimes:
    """Collect the successful starts and the planned recoveries from `events`, which are in order of time."""
    starts: dict[_NodeAndResource, list[int]] = defaultdict(list)
    recoveries: dict[_NodeAndResource, list[int]] = defaultdict(list)
    requested: dict[_NodeAndResource, int] = {}  # the starts whose result no log has shown
    for event in events:
        if event.kind not in _KINDS_OF_RECOVERY or event.resource is None or event.time_us is None:
            continue
        key = event.node, base_name(event.resource)
        if event.kind == "operation-result" and event.operation == "start" and event.rc == OcfRc.OK:
            starts[key].append(event.time_us)
            requested.pop(key, None)
        elif event.kind == "action-requested" and event.operation == "start":
            requested[key] = event.time_us
        elif event.kind == "action-requested" and event.interval_ms and key in requested:
            starts[key].append(requested.pop(key))  # the DC asks for a recurring monitor only after a good start
        elif event.kind == "action-planned" and event.operation == "Recover":
            nodes = event.value_text.replace("Started", "").split()
            node = nodes[0] if nodes else None
            recoveries[node, base_name(event.resource)].append(event.time_us)
    return RecoveryTimes(starts, recoveries)


def executions_of(records: list[OperationRecord], recoveries: RecoveryTimes) -> list[Execution]:
    """Sort the records of one node, resource and operation into executions."""
    max_distance_us, max_distance_with_call_us = _max_distances(records)
    executions: list[Execution] = []  # ordered by `sort_key`
    by_time = _ExecutionIndex(max_distance_us)
    by_call: dict[int, _ExecutionIndex] = defaultdict(lambda: _ExecutionIndex(max_distance_with_call_us))
    for record in sorted(records, key=_merge_order):
        if record.moment == "reported":
            execution = _repeated_execution(executions, record, recoveries)
        elif record.reported_by == "agent" or record.call is None:
            execution = by_time.nearest(record)
        else:
            execution = by_call[record.call].nearest(record)
        if execution is None:
            if record.reported_by == "agent":
                continue  # what an agent printed proves no failure by itself
            execution = Execution(len(executions), recoveries.starts.get((record.node, base_name(record.resource)), []))
        else:  # the record may change its sort key, so it is taken out and inserted again
            del executions[bisect_left(executions, execution.sort_key, key=_SORT_KEY)]
        execution.add(record)
        insort(executions, execution, key=_SORT_KEY)
        by_time.add(execution, record)
        if execution.call is not None:
            by_call[execution.call].add(execution, record)
    return sorted(executions, key=attrgetter("number"))


def _merge_order(record: OperationRecord) -> tuple[object, ...]:
    """Return the key that orders `record` for merging: records with a call first, then by reporter, agents last."""
    is_merged_late = record.call is None or record.reported_by == "agent" or record.moment == "reported"
    return is_merged_late, REPORTER_RANK[record.reported_by], time_or_end(record), record.source


def _repeated_execution(
    executions: list[Execution], record: OperationRecord, recoveries: RecoveryTimes
) -> Execution | None:
    """Return the one of `executions` that the scheduler's `record` repeats; None if the failure is new.

    The scheduler repeats the last failure at each transition.
    """
    end = bisect_right(executions, ((record.time_us or END_OF_TIME) + LOG_LAG, 0), key=_SORT_KEY)
    latest = _first_compatible(record, map(executions.__getitem__, reversed(range(end))))
    if latest is None or recoveries.failed_again(record, latest.time_us):
        return None
    return latest


def _max_distances(records: list[OperationRecord]) -> tuple[int, int]:
    """Return how far apart two `records` of one execution can be: in general, and if both have a call number."""
    duration_ms = max((record.exec_ms for record in records if record.exec_ms), default=0)
    max_distance_us = LARGE_CLOCK_SKEW + duration_ms * 1000
    if any(record.status == TIMED_OUT for record in records):
        max_distance_us = max(max_distance_us, LONG_TIMEOUT)
    if len({record.moment for record in records}) == 1:
        max_distance_us = LOG_LAG
    from_snapshot = {record.reported_by in SNAPSHOT_REPORTERS for record in records if record.call is not None}
    if from_snapshot == {True, False}:  # a snapshot and a log may be in different time zones
        return max_distance_us, max(max_distance_us, MAX_ZONE_OFFSET)
    return max_distance_us, max_distance_us


class _ExecutionIndex:
    """An index that finds executions by the time of a record."""

    def __init__(self, max_distance_us: int) -> None:
        self._max_distance_us = max_distance_us  # records of one execution are never farther apart
        self._times: list[int] = []  # of the records, in order, each once
        self._numbers: dict[int, list[int]] = {}  # time -> the executions with a record at that time, in order
        self._executions: dict[int, Execution] = {}
        self._untimed: dict[int, Execution] = {}

    def add(self, execution: Execution, record: OperationRecord) -> None:
        """Note that `record` was added to `execution`."""
        self._executions[execution.number] = execution
        if record.time_us is not None:
            if record.time_us not in self._numbers:
                insort(self._times, record.time_us)
            insort(self._numbers.setdefault(record.time_us, []), execution.number)
            self._untimed.pop(execution.number, None)
        elif not execution.has_time:
            self._untimed[execution.number] = execution

    def nearest(self, record: OperationRecord) -> Execution | None:
        """Return the nearest execution that `record` can belong to; one without times if no other fits."""
        if record.time_us is None:
            return _first_compatible(record, self._executions.values())
        for distance, number in self._nearest_first(record.time_us):
            execution = self._executions[number]
            if execution.is_close_enough(record, distance) and execution.is_compatible(record):
                return execution
        return _first_compatible(record, self._untimed.values())

    def _nearest_first(self, time_us: int) -> Iterator[tuple[int, int]]:
        """Yield distance and number of the executions within reach, each once: the nearest first, then the first found."""
        after = bisect_left(self._times, time_us)
        before = after - 1
        out_of_reach = self._max_distance_us + 1
        seen: set[int] = set()
        while True:
            to_before = time_us - self._times[before] if before >= 0 else out_of_reach
            to_after = self._times[after] - time_us if after < len(self._times) else out_of_reach
            distance = min(to_before, to_after)
            if distance > self._max_distance_us:
                return
            if to_before == distance:
                before -= 1
            if to_after == distance:
                after += 1
            numbers = {*self._numbers.get(time_us - distance, ()), *self._numbers.get(time_us + distance, ())}
            for number in sorted(numbers):
                if number not in seen:
                    seen.add(number)
                    yield distance, number


def _first_compatible(record: OperationRecord, executions: Iterable[Execution]) -> Execution | None:
    return next((execution for execution in executions if execution.is_compatible(record)), None)
