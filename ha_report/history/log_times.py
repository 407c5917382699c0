"""Finds the periods that each node's log covers, and corrects times that were logged with a wrong clock after a boot.

A machine can boot with a clock that is hours off, until NTP steps it.  The order of the lines is still right.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    START_OF_TIME,
    distinct_events,
    events_of,
    logged_by,
    timed_between,
)
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import LINES_OUT_OF_ORDER, ONE_MOMENT, ROUNDING
from ha_report.common.times import SECOND
from ha_report.history.nodes.departures import Departure, departures
from ha_report.history.nodes.ended_units import is_about_other_unit
from ha_report.history.time_bounds import first_of, is_later
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE

# Logged only by a node that is up.
CONTROLLER_EVENTS = (
    "operation-result",
    "controller-state",
    "dc-set",
    "transition-ended",
)
_STACK_START = "stack-started"
_TAILS = (SERVICE_LOGS_FILE, "boot_ends.txt")


class LogTimes:
    """The times of the nodes' own logs."""

    def __init__(self, data: ClusterData) -> None:
        self._spans = _log_spans_by_node(data)
        self._corrected = dict(_corrections(data))

    def time_of(self, event: Event) -> tuple[int | None, bool]:
        """Return when an event happened, and whether that is exact: the time of a wrong clock is only estimated."""
        corrected = self._corrected.get((event.file, event.line))
        return (event.time_us, True) if corrected is None else (corrected, False)

    def covered_until(self, node: str, time_us: int | None) -> int | None:
        """Return until when the node's own log continues from `time_us`; None if no log is known to cover that time."""
        if time_us is None:
            return None
        spans = self._spans.get(node, [])
        index = bisect_right(spans, time_us, key=lambda span: span[0])
        return spans[index - 1][1] if index and time_us <= spans[index - 1][1] else None

    def spans_of(self, node: str) -> list[tuple[int, int]]:
        """Return in order the times that the node's own log covers."""
        return self._spans.get(node, [])

    @property
    def has_any_log(self) -> bool:
        """Whether any log has lines of a controller."""
        return bool(self._spans)

    def has_log(self, node: str) -> bool:
        """Say whether any log has lines of the node's controller."""
        return node in self._spans

    def covers(self, node: str, time_us: int | None) -> bool:
        """Say whether the node's own log would show an operation at that time."""
        return self.covered_until(node, time_us) is not None


def _log_spans_by_node(data: ClusterData) -> dict[str, list[tuple[int, int]]]:
    """Return the times of the logs in which each node's controller writes, in order; logs that touch are joined."""
    files = {file.path: file for file in data.inputs}
    spans: dict[tuple[str, str], tuple[int, int]] = {}
    for event in events_of(data, *CONTROLLER_EVENTS):
        if event.writer and event.time_us is not None:
            key = event.writer, event.file
            first_us = spans[key][0] if key in spans else event.time_us
            spans[key] = first_us, event.time_us
    by_node: dict[str, list[tuple[int, int]]] = defaultdict(list)
    for (node, path), (first, last) in spans.items():
        file = files.get(path)
        begin = file.first_time_us if file is not None and file.node == node else None  # a central log has no node
        by_node[node].append((min(first, begin or first), max(last, (file and file.last_time_us) or last)))
    return {node: merge_spans(node_spans, LINES_OUT_OF_ORDER) for node, node_spans in by_node.items()}


@per_cluster
def collected_since_us(data: ClusterData) -> int | None:
    """Return when the logs begin.  The tails of services' logs and of earlier boots may be older, and do not count.

    Nor does a log that is given beside a bundle and has nothing about the cluster.
    """
    logs = [entry for entry in data.inputs if entry.is_log and not entry.path.endswith(_TAILS)]
    beside = {entry.path for entry in logs if entry.path not in data.collected}
    if 0 < len(beside) < len(logs):
        unrelated = beside - _logs_about_cluster(data, beside)
        logs = [entry for entry in logs if entry.path not in unrelated]
    return first_of(*(entry.first_time_us for entry in logs))


@per_cluster
def known_since_us(data: ClusterData) -> int | None:
    """Return the first time in the files, apart from logs that belong to no bundle and have nothing about the cluster."""
    loose = {entry.path for entry in data.inputs if entry.is_log and entry.path not in data.collected}
    unrelated = loose - _logs_about_cluster(data, loose)
    if not unrelated:
        return data.window_us[0]
    return first_of(*(entry.first_time_us for entry in data.inputs if entry.path not in unrelated))


def _logs_about_cluster(data: ClusterData, paths: set[str]) -> set[str]:
    events = (event for event in data.event_rows if event.file in paths)
    return {event.file for event in events if not is_about_other_unit(data, event.program, event.text)}


@per_cluster
def has_older_events(data: ClusterData) -> bool:
    """Say whether a tail with events is older than the logs, which were therefore cut where they begin."""
    tails = (entry for entry in data.inputs if entry.events and entry.path.endswith(_TAILS))
    return any(is_later(collected_since_us(data), entry.first_time_us or END_OF_TIME) for entry in tails)


def merge_spans(spans: Iterable[tuple[int, int]], slack_us: int = 0) -> list[tuple[int, int]]:
    """Return the spans in order, merging those that overlap or are at most `slack_us` apart."""
    merged: list[tuple[int, int]] = []
    for begin, end in sorted(spans):
        if merged and begin <= merged[-1][1] + slack_us:
            merged[-1] = merged[-1][0], max(merged[-1][1], end)
        else:
            merged.append((begin, end))
    return merged


def _corrections(data: ClusterData) -> Iterator[tuple[tuple[str, int], int]]:
    """Yield file and line of each event that was logged with a wrong clock, and an estimate of its time."""
    if not events_of(data, _STACK_START):
        return
    for departure in departures(data):
        yield from (
            ((event.file, event.line), time_us) for event, time_us in _corrections_before_rejoin(data, departure)
        )
    kinds = (*CONTROLLER_EVENTS, _STACK_START, "stack-stopped", "action-confirmed")
    for events in grouped(
        timed_between(events_of(data, *kinds), START_OF_TIME, END_OF_TIME), attrgetter("file", "writer")
    ).values():
        if any(earlier.line > later.line for earlier, later in pairwise(events)):
            in_order = sorted(distinct_events(events), key=lambda event: event.line)
            yield from (((event.file, event.line), time_us) for event, time_us in _corrections_in_log(data, in_order))


def _corrections_before_rejoin(data: ClusterData, departure: Departure) -> Iterator[tuple[TimedEvent, int]]:
    """Yield what a node logged before the others saw it again, if its clock was some seconds behind theirs.

    The offset comes from a membership that both sides logged.  This needs a restart of the node, as the sides of a
    split number their memberships independently.
    """
    node, back_us = departure.node, departure.back_us
    if back_us is None or not logged_by(data, node, departure.time_us, back_us, _STACK_START):
        return
    peer_memberships = logged_by(
        data, departure.reports[0].writer, back_us - ROUNDING, back_us + ROUNDING, "membership"
    )
    rings: dict[str | None, int] = {
        event.value: event.time_us for event in peer_memberships if event.value and "Members[" not in event.text
    }
    node_memberships = logged_by(
        data, node, max(departure.time_us, back_us - LINES_OUT_OF_ORDER), back_us - ONE_MOMENT, "membership"
    )
    if join := next((event for event in node_memberships if event.value in rings), None):
        offset_us = rings[join.value] - join.time_us
        if join.time_us % SECOND == 0:
            offset_us += SECOND  # rounded up, so that results follow their requests
        later = logged_by(data, node, back_us, back_us + offset_us, *CONTROLLER_EVENTS)
        for event in logged_by(data, node, join.time_us, back_us - 1, *CONTROLLER_EVENTS):
            yield event, min([event.time_us + offset_us, *(first.time_us for first in later[:1])])


def _corrections_in_log(data: ClusterData, events: Sequence[TimedEvent]) -> Iterator[tuple[TimedEvent, int]]:
    """Yield the events of one log that have a wrong time; `events` are in the order of their lines."""
    boot: int | None = None
    for number, event in enumerate(events):
        before = events[number - 1] if number else event
        step_us = before.time_us - event.time_us
        if step_us > LINES_OUT_OF_ORDER and event.kind == _STACK_START:
            yield from _corrections_for_slow_clock(data, before, events[number:])
        elif step_us > LINES_OUT_OF_ORDER and boot is not None and _is_same_process(events[boot:number], event):
            earliest = events[boot - 1].time_us if boot else START_OF_TIME
            yield from ((early, max(early.time_us - step_us - 1, earliest)) for early in events[boot:number])
            boot = None
        if event.kind == _STACK_START and (boot is None or before.kind != _STACK_START):
            boot = number


def _is_same_process(since_boot: Sequence[TimedEvent], event: TimedEvent) -> bool:
    """Say whether the controller that logs `event` also ran before it: otherwise two logs were joined in the wrong order."""
    return any(earlier.pid == event.pid and earlier.kind in CONTROLLER_EVENTS for earlier in since_boot)


def _corrections_for_slow_clock(
    data: ClusterData, before: TimedEvent, events: Sequence[TimedEvent]
) -> Iterator[tuple[TimedEvent, int]]:
    """Yield the events after a boot with a slow clock, shifted to when the other nodes saw the node again."""
    return_times = (departure.back_us for departure in departures(data) if departure.node == before.writer)
    back_us = next((time_us for time_us in return_times if time_us is not None and time_us > before.time_us), None)
    end = next((number for number, event in enumerate(events) if event.time_us >= before.time_us), None)
    if back_us is None and end is None:
        return  # an older log was appended
    offset_us = (back_us or before.time_us) - events[0].time_us
    for event in events[:end]:
        time_us = event.time_us + offset_us
        if end is not None:
            time_us = min(time_us, events[end].time_us)
        yield event, time_us
