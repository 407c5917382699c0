"""Finds the steps of the nodes' clocks, and measures durations across them."""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from operator import itemgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import TimeIndex, events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.time_order import known_times, untimed_first
from ha_report.cluster.time_tolerances import NOTABLE_CLOCK_SKEW, ONE_MOMENT, ROUNDING
from ha_report.common.times import MINUTE, SECOND

_STEP_KINDS = ("clock-stepped", "clock-set")  # with the size of the step, and without
_LOGGED_BEFORE_STEP = "clock_step"
_SHORTEST_SILENCE = MINUTE  # that may hide a step; some hypervisors set the clock every few seconds
_CLUSTER_DOWN = frozenset({"booted", "stack-stopped"})
_CLUSTER_UP = frozenset({"operation-result", "controller-state", "membership"})


class ClockStep(NamedTuple):
    """A jump of a node's clock."""

    time_us: int  # what the clock showed afterwards
    node: str
    size_us: int  # negative: it went back
    is_measured: bool = True  # False: its size is the jump between two lines, in which some real time passed, too

    @property
    def span(self) -> tuple[int, int]:
        """The times that the clock skipped, or showed twice."""
        before_us = self.time_us - self.size_us
        return min(before_us, self.time_us), max(before_us, self.time_us)

    def correction(self, begin_us: int, end_us: int) -> tuple[int, int]:
        """Return the least and the most that must be added to the length of a period."""
        first_us, last_us = self.span
        if end_us < first_us or last_us < begin_us:
            return 0, 0
        if self.size_us > 0 and not self.is_measured:
            return max(begin_us, first_us) - min(end_us, last_us), 0
        if self.size_us > 0:
            skipped_us = min(end_us, last_us) - first_us if begin_us <= first_us + ROUNDING else 0
            return -skipped_us, -skipped_us
        is_inside = begin_us < first_us and last_us < end_us  # a time that was shown twice may lie on either side
        return -self.size_us if is_inside else 0, -self.size_us


class Stopwatch(NamedTuple):
    """Measures the time between two timestamps, which any of some nodes may have written."""

    nodes: tuple[str, ...] = ()
    steps: tuple[ClockStep, ...] = ()

    def least_us(self, begin_us: int, end_us: int) -> int:
        """Return how much time certainly passed."""
        if not self.steps:
            return max(end_us - begin_us, 0)
        return max(end_us - begin_us + min(self._corrections(begin_us, end_us)), 0)

    def most_us(self, begin_us: int, end_us: int) -> int:
        """Return how much time may have passed."""
        if not self.steps:
            return max(end_us - begin_us, 0)
        return max(end_us - begin_us + max(self._corrections(begin_us, end_us)), 0)

    def _corrections(self, begin_us: int, end_us: int) -> list[int]:
        totals = []
        for node in self.nodes:
            corrections = [step.correction(begin_us, end_us) for step in self.steps if step.node == node]
            totals += [sum(least for least, _ in corrections), sum(most for _, most in corrections)]
        return totals or [0]


STEADY = Stopwatch()


def stopwatch_for(data: ClusterData, span: tuple[int, int], lines: Iterable[Source]) -> Stopwatch:
    """Return the stopwatch for a period that some lines date.  If their writers are not known, any node counts."""
    steps = _step_index(data).overlapping(*span)
    if not steps:
        return STEADY
    writers = _writers(data)
    nodes = {writers[line] for line in lines if line in writers} or {node.name for node in data.nodes}
    return Stopwatch(tuple(sorted(nodes)), tuple(steps))


def joint_stopwatch(watches: Iterable[Stopwatch]) -> Stopwatch:
    """Return the stopwatch for a period that consists of several."""
    nodes: set[str] = set()
    steps: set[ClockStep] = set()
    for watch in watches:
        nodes.update(watch.nodes)
        steps.update(watch.steps)
    return Stopwatch(tuple(sorted(nodes)), tuple(sorted(steps)))


@per_cluster
def clock_steps(data: ClusterData) -> list[ClockStep]:
    """Return the steps that distort durations."""
    return list(steps_in_running_cluster(data.event_rows)) if events_of(data, *_STEP_KINDS) else []


@per_cluster
def _step_index(data: ClusterData) -> TimeIndex[ClockStep]:
    return TimeIndex(clock_steps(data), lambda step: step.span)


@per_cluster
def _writers(data: ClusterData) -> dict[Source, str]:
    return {Source(event.file, event.line): event.writer for event in data.event_rows if event.writer}


def steps_in_running_cluster(events: Sequence[Event]) -> Iterator[ClockStep]:
    """Yield each large step, except the usual one between a boot and the cluster's start."""
    nodes = {event.writer for event in events if event.kind in _STEP_KINDS}
    if not nodes:
        return
    timed = sorted((event for event in events if event.writer in nodes and event.time_us), key=untimed_first)
    for node, own in grouped(timed, lambda event: event.writer).items():
        if node:
            yield from _measured_steps(node, own)
            yield from _unmeasured_steps(node, own)


def _while_running(events: Iterable[Event], kind: str) -> Iterator[tuple[int, Event]]:
    """Yield the events of a `kind` that a node logged while it ran the cluster, with their times."""
    is_running = False
    for event in events:
        if event.kind in _CLUSTER_UP or event.kind in _CLUSTER_DOWN:
            is_running = event.kind in _CLUSTER_UP
        elif event.kind == kind and is_running and event.time_us is not None:
            yield event.time_us, event


def _measured_steps(node: str, events: Sequence[Event]) -> Iterator[ClockStep]:
    """Yield the steps whose size a node logged.  Several lines or logs may report the same one."""
    previous_us = None
    for logged_us, event in _while_running(events, "clock-stepped"):
        time_us, size_us = _step_in(event, logged_us)
        if size_us != previous_us and abs(size_us) >= NOTABLE_CLOCK_SKEW:
            yield ClockStep(time_us, node, size_us)
        previous_us = size_us


def _unmeasured_steps(node: str, events: Sequence[Event]) -> Iterator[ClockStep]:
    """Yield the jumps in a node's times before the lines which say only that its clock was set."""
    in_files = sorted(events, key=lambda event: (event.file, event.line))
    # After a step back, only the order of the lines shows that the cluster was running.
    notices = sorted({*_while_running(events, "clock-set"), *_while_running(in_files, "clock-set")}, key=itemgetter(0))
    times_us = list(known_times(events))
    explained_us = sorted(_times_after_steps(events))
    above_us = {
        (event.file, event.line): above.time_us for above, event in pairwise(in_files) if above.file == event.file
    }
    last_us = None
    for time_us, notice in notices:
        nearest = bisect_left(explained_us, time_us - ONE_MOMENT)
        is_explained = nearest < len(explained_us) and explained_us[nearest] <= time_us + ONE_MOMENT
        if is_explained or (last_us is not None and time_us - last_us <= ONE_MOMENT):
            continue
        back_us = time_us - (above_us.get((notice.file, notice.line)) or time_us)
        silence_us = time_us - times_us[max(bisect_left(times_us, time_us - ROUNDING) - 1, 0)]
        if back_us <= -NOTABLE_CLOCK_SKEW or silence_us >= _SHORTEST_SILENCE:
            last_us = time_us
            yield ClockStep(time_us, node, back_us if back_us <= -NOTABLE_CLOCK_SKEW else silence_us, is_measured=False)


def _times_after_steps(events: Iterable[Event]) -> Iterator[int]:
    """Yield what the clock showed after each step of a known size, however small."""
    for event in events:
        if event.kind == "clock-stepped" and event.time_us is not None:
            yield _step_in(event, event.time_us)[0]


def _step_in(event: Event, logged_us: int) -> tuple[int, int]:
    """Return what the clock showed after the step that a line reports, and the size of the step."""
    size_us = round(float(event.value_text) * SECOND)
    return logged_us + size_us if event.reason == _LOGGED_BEFORE_STEP else logged_us, size_us
