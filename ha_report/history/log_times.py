"""Corrects times that were logged with a wrong clock after a boot.

A machine can boot with a clock that is hours off, until NTP steps it.  The order of the lines is still right.
"""

from collections.abc import Iterator, Sequence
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
from ha_report.history.coverage.sources import CONTROLLER_EVENTS
from ha_report.history.nodes.departures import Departure, departures

_STACK_START = "stack-started"


def corrected_time(data: ClusterData, event: Event) -> tuple[int | None, bool]:
    """Return when an event happened, and whether that is exact: the time of a wrong clock is only estimated."""
    corrected = _corrected_times(data).get((event.file, event.line))
    return (event.time_us, True) if corrected is None else (corrected, False)


@per_cluster
def _corrected_times(data: ClusterData) -> dict[tuple[str, int], int]:
    return dict(_corrections(data))


def _corrections(data: ClusterData) -> Iterator[tuple[tuple[str, int], int]]:
    """Yield ((file, line), estimated true time) for each event that was logged with a wrong clock."""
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
    """Yield corrected times for the events that the node of `departure` logged on rejoining with a slow clock.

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
    """Yield each of `events` that has a wrong time, with the corrected time.  `events` are one log's, in line order.

    Time jumps back in two cases. If it does so at a start of the cluster, the clock is slow after the boot, and the
    following events are moved forward. If it does so later, the clock was fast, and the events since the start are
    moved back.
    """
    boot: int | None = None  # the index of the last start of the cluster, until the events after it are corrected
    for number, event in enumerate(events):
        before = events[number - 1] if number else event
        jump_back_us = before.time_us - event.time_us
        if jump_back_us > LINES_OUT_OF_ORDER and event.kind == _STACK_START:
            yield from _corrections_for_slow_clock(data, before, events[number:])
        elif jump_back_us > LINES_OUT_OF_ORDER and boot is not None and _is_same_process(events[boot:number], event):
            earliest = events[boot - 1].time_us if boot else START_OF_TIME
            yield from ((early, max(early.time_us - jump_back_us - 1, earliest)) for early in events[boot:number])
            boot = None
        if event.kind == _STACK_START and (boot is None or before.kind != _STACK_START):
            boot = number


def _is_same_process(since_boot: Sequence[TimedEvent], event: TimedEvent) -> bool:
    """Say whether the controller that logs `event` also wrote in `since_boot`.

    If not, time goes backwards because two logs were joined in the wrong order.
    """
    return any(earlier.pid == event.pid and earlier.kind in CONTROLLER_EVENTS for earlier in since_boot)


def _corrections_for_slow_clock(
    data: ClusterData, before: TimedEvent, events: Sequence[TimedEvent]
) -> Iterator[tuple[TimedEvent, int]]:
    """Yield the `events` after a boot with a slow clock, shifted to when the other nodes saw the node again.

    `before` is the last event before the boot. The shift ends with the first event that is not older than `before`.
    """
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
