"""Finds executions of an operation by time: the one nearest to a record, or the one that failed last."""

from bisect import bisect_left, bisect_right, insort
from collections.abc import Iterator
from heapq import merge

from ha_report.incident.model import OperationRecord
from ha_report.incident.operations.execution import Execution


class ExecutionsByRecord:
    """Executions, found by the times of all their records."""

    def __init__(self, reach_us: int) -> None:
        self._reach_us = reach_us  # records of one execution are never farther apart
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
        elif all(known.time_us is None for known in execution.records):
            self._untimed[execution.number] = execution

    def nearest(self, record: OperationRecord) -> Execution | None:
        """Return the nearest execution that `record` can belong to; one without times if no other fits."""
        if record.time_us is None:
            return _first_that_takes(record, self._executions)
        for distance, number in self._outwards(record.time_us):
            execution = self._executions[number]
            if execution.reaches(record, distance) and execution.takes(record):
                return execution
        return _first_that_takes(record, self._untimed)

    def _outwards(self, time_us: int) -> Iterator[tuple[int, int]]:
        """Yield distance and number of the executions within reach, each once: the nearest first, then the first found."""
        after = bisect_left(self._times, time_us)
        before, seen = after - 1, set[int]()
        while True:
            to_before = time_us - self._times[before] if before >= 0 else self._reach_us + 1
            to_after = self._times[after] - time_us if after < len(self._times) else self._reach_us + 1
            distance = min(to_before, to_after)
            if distance > self._reach_us:
                return
            before, after = before - (to_before == distance), after + (to_after == distance)
            for number in merge(*(self._numbers.get(at, ()) for at in {time_us - distance, time_us + distance})):
                if number not in seen:
                    seen.add(number)
                    yield distance, number


def _first_that_takes(record: OperationRecord, executions: dict[int, Execution]) -> Execution | None:
    return next((execution for execution in executions.values() if execution.takes(record)), None)


class ExecutionsByFailure:
    """Executions in the order of the times at which they failed."""

    def __init__(self) -> None:
        self._times: list[tuple[int, int]] = []  # time, and the negative number: of equal times the first found is last
        self._keys: dict[int, tuple[int, int]] = {}  # number -> its entry in `_times`
        self._executions: dict[int, Execution] = {}

    def place(self, execution: Execution) -> None:
        """Put an execution where its time belongs, which may have changed."""
        key = execution.time_us or 0, -execution.number
        old = self._keys.get(execution.number)
        if old == key:
            return
        if old is not None:
            del self._times[bisect_left(self._times, old)]
        insort(self._times, key)
        self._keys[execution.number], self._executions[execution.number] = key, execution

    def latest(self, record: OperationRecord, tolerance_us: int) -> Execution | None:
        """Return the latest execution that `record`, logged up to `tolerance_us` before it or later, can repeat."""
        end = len(self._times)
        if record.time_us is not None:
            end = bisect_right(self._times, (record.time_us + tolerance_us, 0))
        for place in range(end - 1, -1, -1):
            execution = self._executions[-self._times[place][1]]
            if execution.takes(record):
                return execution
        return None
