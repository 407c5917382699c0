"""A segment of the history of a resource or service, and the arithmetic on segments."""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable, Iterator, Sequence
from enum import Enum
from heapq import heappop, heappush
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.clocks.steps import Stopwatch, joint_stopwatch
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.grouping import in_runs
from ha_report.common.time_spans import SpanUs
from ha_report.facts.lapse import Lapse
from ha_report.facts.model import Fact
from ha_report.facts.specifics import StopCause


class Served(Enum):
    """Whether clients were served."""

    YES = "yes"
    NO = "no"
    UNKNOWN = "unknown"


class Wanted(Enum):
    """Whether the configuration asked for the resource to run."""

    YES = "yes"
    DISABLED = "disabled"
    NOT_CONFIGURED = "not configured"


class Why(Enum):
    """What gives a segment its values.  If the parts of a service differ, the earlier reason counts."""

    OUTAGE = "outage"  # that the cluster saw, planned or not
    LAPSE = "lapse"  # an outage that it did not notice
    OUT_OF_SIGHT = "out of sight"  # an outage may have begun or ended in this long gap of the logs
    FROZEN = "frozen"  # its node stood still
    UNMONITORED = "unmonitored"  # in maintenance mode or unmanaged, and not seen to be well afterwards
    UNLOGGED = "unlogged"  # no log would show a stop
    MAINTENANCE = "maintenance"  # not monitored either, but well afterwards, or up to a logged stop
    NOT_STARTED = "not started"  # it waited for its first start
    RUNNING = "running"
    RESTING = "resting"  # not in use, which interrupts no service
    MISSING = "missing"  # before it was created, or after it was deleted

    __hash__ = object.__hash__  # that of Enum runs in Python, and each segment is looked up


class Segment(NamedTuple):
    """A time in which nothing changed.  A *candidate* segment is what one source of evidence says, and may overlap others."""

    begin_us: int
    end_us: int
    served: Served
    why: Why
    resource: str | None  # for a service, the part that decides; None if it may be any
    wanted: Wanted = Wanted.YES
    fact: Fact | None = None  # the evidence, with the node
    lapse: Lapse | None = None  # the evidence, if the cluster noticed nothing
    may_be_planned: bool = False  # a request that no file has may explain this part of an outage

    @property
    def span(self) -> SpanUs:
        """The beginning and the end of this segment."""
        return self.begin_us, self.end_us

    @property
    def node(self) -> str | None:
        """Where the resource ran, or had last run; for a clone, one such node."""
        evidence = self.fact or self.lapse
        return evidence.node if evidence else None

    def during(self, begin_us: int, end_us: int) -> Segment:
        """Return a copy of this segment for the time from `begin_us` to `end_us`."""
        if begin_us == self.begin_us and end_us == self.end_us:
            return self
        return Segment(begin_us, end_us, *self[2:])


_WANTED: dict[StopCause | None, Wanted] = {
    StopCause.DISABLED: Wanted.DISABLED,
    StopCause.REMOVED: Wanted.NOT_CONFIGURED,
}


def wanted_in(outage: Fact) -> Wanted:
    """Return whether a resource was meant to run during an outage."""
    return _WANTED.get(outage.stop_cause, Wanted.YES)


def certain_span(evidence: Fact | Lapse) -> SpanUs | None:
    """Return the period in which `evidence` surely held; None if the bounds leave no such period."""
    begin_us = evidence.begin.latest_us
    end_us = evidence.end.earliest_us if evidence.end else END_OF_TIME
    if begin_us is None or end_us is None:
        return None
    return (begin_us, end_us) if begin_us < end_us else None


def overlay(candidates: Iterable[Segment]) -> list[Segment]:
    """Return `candidates` cut into ordered segments without overlaps.  In an overlap, the earlier candidate wins."""
    ranked = [segment for segment in candidates if segment.begin_us < segment.end_us]
    if len(ranked) <= 1:
        return ranked
    begins_us = [segment.begin_us for segment in ranked]
    ends_us = [segment.end_us for segment in ranked]
    # Sweep through time.  `waiting` has the positions of the candidates that have not begun, the next one last.
    # `active` is a heap of those that have, with the winner on top.  `holder` has been winning since `since_us`.
    waiting = sorted(range(len(ranked)), key=begins_us.__getitem__, reverse=True)
    active: list[int] = []
    segments = []
    holder, since_us = None, START_OF_TIME
    for time_us in sorted(begins_us + ends_us):  # mostly in order already, which a set would undo
        while waiting and begins_us[waiting[-1]] <= time_us:
            heappush(active, waiting.pop())
        while active and ends_us[active[0]] <= time_us:
            heappop(active)
        first = active[0] if active else None
        if first != holder:
            if holder is not None:
                segments.append(ranked[holder].during(since_us, time_us))
            holder, since_us = first, time_us
    return segments


def clipped(segments: Sequence[Segment], period: SpanUs = (START_OF_TIME, END_OF_TIME)) -> list[Segment]:
    """Return the parts of `segments` that lie in a period.  The segments must be in order, and must not overlap."""
    if not segments or period[0] >= period[1]:
        return []
    if period[0] <= segments[0].begin_us < segments[-1].end_us <= period[1]:
        return list(segments)
    first = bisect_right(segments, period[0], key=attrgetter("end_us"))
    parts = list(segments[first : bisect_left(segments, period[1], key=attrgetter("begin_us"))])
    if parts:
        parts[0] = parts[0]._replace(begin_us=max(parts[0].begin_us, period[0]))
        parts[-1] = parts[-1]._replace(end_us=min(parts[-1].end_us, period[1]))
    return parts


def downtime_of(segments: Sequence[Segment]) -> tuple[int, int]:
    """Return the certain downtime, and the downtime including unknown time.  Both allow for steps of the clock."""
    down = [segment for segment in segments if segment.served is Served.NO]
    possibly_down = [segment for segment in segments if segment.served is not Served.YES]
    if any(segment.fact and segment.fact.stopwatch.steps for segment in possibly_down):
        return sum(_lengths_us(down, Stopwatch.least_us)), sum(_lengths_us(possibly_down, Stopwatch.most_us))
    return _total_us(down), _total_us(possibly_down)


def _total_us(segments: Iterable[Segment]) -> int:
    return sum(segment.end_us - segment.begin_us for segment in segments)


def _lengths_us(segments: Sequence[Segment], measure: Callable[[Stopwatch, int, int], int]) -> Iterator[int]:
    """Yield the length of each run of adjoining `segments`, as `measure` gives it with any steps of the clock."""
    for run in in_runs(segments, lambda run, segment: run[-1].end_us == segment.begin_us):
        stopwatch = joint_stopwatch(segment.fact.stopwatch for segment in run if segment.fact)
        yield measure(stopwatch, run[0].begin_us, run[-1].end_us)
