"""Dates lines more exactly than their own timestamps do.

A time in whole seconds is an interval.  Taken as its beginning, it would put an effect in syslog before its cause in
pacemaker.log, which has milliseconds.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby, pairwise
from operator import attrgetter

from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, OperationRecord
from ha_report.cluster.time_tolerances import ONE_MOMENT
from ha_report.common.times import SECOND

# Not the text: the detail log adds to it.
_MESSAGE = attrgetter("writer", "program", "kind", "node", "resource", "operation", "value")
_ExactTimes = Mapping[tuple[int, object], Sequence[int]]  # by the beginning of their second, and their message


def refine_times(readings: Readings) -> None:
    """Give lines in whole seconds the time of their copy in another log, and date undated lines by their neighbours."""
    logs = [list(events) for _, events in groupby(readings.events, attrgetter("file"))]
    by_precision = grouped(logs, _has_fractions)
    times = {(event.file, event.line): time_us for log in logs for event, time_us in _enclosed_lines(log)}
    if len(by_precision) > 1:
        seconds = {event.time_us for log in by_precision[False] for event in log}
        exact = _exact_times(by_precision[True], seconds)
        for log in by_precision[False]:
            for events in grouped(log, attrgetter("writer", "time_us")).values():
                times.update(((event.file, event.line), time_us) for event, time_us in _within_second(events, exact))
    if times:
        readings.events = [_dated_event(event, times.get((event.file, event.line))) for event in readings.events]
        readings.records = [_dated_record(record, times.get(record.source)) for record in readings.records]


def _has_fractions(log: Sequence[Event]) -> bool:
    return any(event.time_us % SECOND for event in log if event.time_us is not None)


def _enclosed_lines(log: Sequence[Event]) -> Iterator[tuple[Event, int]]:
    """Yield the undated lines between two lines of one moment, with the time of the first."""
    if None not in map(attrgetter("time_us"), log):
        return
    dated = [(index, event.time_us) for index, event in enumerate(log) if event.time_us is not None]
    for (before, before_us), (after, after_us) in pairwise(dated):
        if 0 <= after_us - before_us <= ONE_MOMENT:
            yield from ((event, before_us) for event in log[before + 1 : after])


def _exact_times(logs: Sequence[Sequence[Event]], seconds: set[int | None]) -> _ExactTimes:
    """Return when each message was logged within one of `seconds`, by the last log that has it."""
    exact: dict[tuple[int, object], list[int]] = {}
    for log in logs:
        in_log: dict[tuple[int, object], list[int]] = defaultdict(list)
        for event in log:
            if event.time_us is not None and (second_us := event.time_us // SECOND * SECOND) in seconds:
                in_log[second_us, _MESSAGE(event)].append(event.time_us)
        exact.update(in_log)
    return exact


def _within_second(events: Sequence[Event], exact: _ExactTimes) -> Iterator[tuple[Event, int]]:
    """Yield the times of a node's lines of one second.  A line without a copy stays behind the line before it."""
    second_us, time_us = events[0].time_us, None
    if second_us is None:
        return
    repeats: Counter[object] = Counter()
    for event in events:
        message = _MESSAGE(event)
        if copies := exact.get((second_us, message)):
            time_us = copies[min(repeats[message], len(copies) - 1)]
            repeats[message] += 1
        if time_us is not None:
            yield event, time_us


def _dated_event(event: Event, time_us: int | None) -> Event:
    return event if time_us is None else Event(time_us, *event[1:])


def _dated_record(record: OperationRecord, time_us: int | None) -> OperationRecord:
    is_quoted_time = record.moment == "start"
    return record if time_us is None or is_quoted_time else record._replace(time_us=time_us)
