"""Finds the steps of the nodes' clocks, and measures durations across them."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import TimeIndex, events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.time_order import untimed_first
from ha_report.cluster.time_tolerances import NOTABLE_CLOCK_SKEW, ROUNDING
from ha_report.common.times import SECOND

_CLUSTER_DOWN = frozenset({"booted", "stack-stopped"})
_CLUSTER_UP = frozenset({"operation-result", "controller-state", "membership"})


class ClockStep(NamedTuple):
    """A jump of a node's clock."""

    time_us: int  # what the clock showed afterwards
    node: str
    size_us: int  # negative: it went back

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
    return list(steps_in_running_cluster(data.event_rows)) if events_of(data, "clock-stepped") else []


@per_cluster
def _step_index(data: ClusterData) -> TimeIndex[ClockStep]:
    return TimeIndex(clock_steps(data), lambda step: step.span)


@per_cluster
def _writers(data: ClusterData) -> dict[Source, str]:
    return {Source(event.file, event.line): event.writer for event in data.event_rows if event.writer}


def steps_in_running_cluster(events: Sequence[Event]) -> Iterator[ClockStep]:
    """Yield each large step, except the usual one between a boot and the cluster's start."""
    steps = [event for event in events if event.kind == "clock-stepped"]
    if not steps:
        return
    states = [event for event in events if event.kind in _CLUSTER_UP or event.kind in _CLUSTER_DOWN]
    for node, node_events in grouped(sorted([*states, *steps], key=untimed_first), lambda event: event.writer).items():
        is_running, previous = False, None
        for event in node_events:
            if event.kind != "clock-stepped":
                is_running = event.kind in _CLUSTER_UP
            elif is_running and node and event.time_us is not None and event.value != previous:
                previous, step_s = event.value, float(event.value_text)
                if abs(step_s) >= NOTABLE_CLOCK_SKEW // SECOND:
                    yield ClockStep(event.time_us, node, round(step_s * SECOND))
