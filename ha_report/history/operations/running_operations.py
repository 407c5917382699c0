"""Finds the operations that were running on a node when a line was logged, from that file's requests and results."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.cluster.event_lookups import TimeIndex, has_time
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import CANCELLED, Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import DEFAULT_TIMEOUT, LONGEST_OPERATION, ONE_MOMENT, ROUNDING

_BEGIN_KINDS = ("operation-requested", "operation-started")
_END_KINDS = ("operation-result", "operation-ended", "agent-exited", "agent-killed", "agent-timeout", "action-failed")


class _Run(NamedTuple):
    """One run of an agent.  An excerpt may lack either end, and only the first run of a monitor has a beginning."""

    report: TimedEvent  # the result of the run, or the beginning if there is no result
    span: tuple[int, int]
    after_line: int  # the agent's lines lie between these two line numbers
    before_line: int | None


class RunningOperations:
    """The runs of agents that one file shows for one node."""

    def __init__(self, events: Iterable[Event]) -> None:
        reports = (event for event in events if _is_begin_or_end(event) and has_time(event))
        by_resource = grouped(sorted(reports, key=lambda event: event.line), lambda event: event.base_resource)
        self._runs = TimeIndex((run for lines in by_resource.values() for run in _runs_in(lines)), lambda run: run.span)

    def at(self, line: TimedEvent) -> list[TimedEvent]:
        """Return one line for each operation that was running when `line` was logged.

        Within a second, the order of the lines decides.
        """
        return [
            run.report
            for run in self._runs.overlapping(line.time_us - ROUNDING, line.time_us + ROUNDING)
            if run.after_line < line.line and (run.before_line is None or line.line < run.before_line)
        ]


def _is_begin_or_end(event: Event) -> bool:
    is_run = event.resource is not None and event.operation is not None and event.status != CANCELLED
    return is_run and event.kind in (*_BEGIN_KINDS, *_END_KINDS)


def _runs_in(lines: Iterable[TimedEvent]) -> Iterator[_Run]:
    """Yield the runs of one resource, whose operations never overlap."""
    begin: TimedEvent | None = None
    last_end: TimedEvent | None = None
    for line in lines:
        if begin and not _is_same_run(begin, line):
            yield _unfinished_run(begin, line.line)
            begin = None
        if line.kind in _BEGIN_KINDS:
            begin = line  # the executor's line follows the controller's
            continue
        if begin:
            yield _Run(line, (begin.time_us, line.time_us), begin.line, line.line)
        elif not (last_end and _repeats_result(last_end, line)):
            yield _Run(line, (line.time_us - ONE_MOMENT, line.time_us), last_end.line if last_end else 0, line.line)
        begin, last_end = None, line
    if begin:
        yield _unfinished_run(begin, None)


def _is_same_run(begin: TimedEvent, line: TimedEvent) -> bool:
    return line.operation == begin.operation and line.time_us - begin.time_us <= LONGEST_OPERATION


def _repeats_result(end: TimedEvent, line: TimedEvent) -> bool:
    """Say whether `line` is another daemon's report of `end`: the executor, the controller and the DC each log one."""
    return line.kind != end.kind and line.operation == end.operation and line.time_us - end.time_us <= ONE_MOMENT


def _unfinished_run(begin: TimedEvent, before_line: int | None) -> _Run:
    """Return the run from `begin` whose result is missing, assuming the default timeout as the length."""
    return _Run(begin, (begin.time_us, begin.time_us + DEFAULT_TIMEOUT), begin.line, before_line)
