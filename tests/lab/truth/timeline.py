"""When something surely held and when it possibly did, with the logic of such statements."""

import math
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import combinations

from tests.lab.truth.spans import Moment, Span, clock
from tests.lab.truth.tolerances import VAGUE_S

Intervals = tuple[Moment, ...]  # in order, and apart


def joined(intervals: Iterable[Moment]) -> Intervals:
    found: list[Moment] = []
    for each in sorted(each for each in intervals if each.earliest < each.latest):
        if found and each.earliest <= found[-1].latest:
            found[-1] = Moment(found[-1].earliest, max(found[-1].latest, each.latest))
        else:
            found.append(each)
    return tuple(found)


def rest(intervals: Intervals) -> Intervals:
    edges = [-math.inf, *(edge for each in intervals for edge in (each.earliest, each.latest)), math.inf]
    return joined(map(Moment, edges[::2], edges[1::2], strict=False))


@dataclass(frozen=True)
class Timeline:
    surely: Intervals = ()
    possibly: Intervals = ()

    @classmethod
    def of(cls, spans: Iterable[Span]) -> Timeline:
        spans = list(spans)
        return cls(joined(Moment(s.begin.latest, s.end.earliest) for s in spans), joined(s.widest for s in spans))

    @classmethod
    def perhaps(cls, intervals: Iterable[Moment]) -> Timeline:
        return cls((), joined(intervals))

    def __or__(self, other: Timeline) -> Timeline:
        return Timeline(joined(self.surely + other.surely), joined(self.possibly + other.possibly))

    def __invert__(self) -> Timeline:
        return Timeline(rest(self.possibly), rest(self.surely))

    def __and__(self, other: Timeline) -> Timeline:
        return ~(~self | ~other)

    def doubted(self, before_s: float = 0, after_s: float = 0) -> Timeline:
        """Return what may be so while this is, and for some time around, but need not."""
        return Timeline.perhaps(each.widened(before_s, after_s) for each in self.possibly)

    def may_hold(self, moment: Moment) -> bool:
        return any(each.meets(moment) for each in self.possibly)

    def readings(self) -> Iterator[Span]:
        """Yield each period that can be the truth: it begins and ends where nothing is sure."""
        for hull in self.possibly:
            cores = [core for core in self.surely if hull.meets(core)]
            edges = [hull.earliest, *(edge for core in cores for edge in (core.earliest, core.latest)), hull.latest]
            gaps = list(map(Moment, edges[::2], edges[1::2], strict=False))
            yield from (Span(begin, end) for begin, end in combinations(gaps, 2))
            yield from (Span(gap, gap) for gap in gaps if not cores or gap.latest - gap.earliest > VAGUE_S)

    def near(self, moment: Moment) -> str:
        """Tell the periods that touch a time, or else the nearest."""

        def distance(each: Moment) -> float:
            return 0 if each.meets(moment) else max(each.earliest - moment.latest, moment.earliest - each.latest)

        least = min(map(distance, self.possibly), default=0)
        nearest = [each for each in self.possibly if distance(each) == least]
        return " and ".join(map(self.text_of, nearest)) or "never"

    def text_of(self, hull: Moment) -> str:
        cores = [core for core in self.surely if hull.meets(core)]
        if not cores:
            return f"at most from {clock(hull.earliest)} to {clock(hull.latest)}"
        return str(Span(Moment(hull.earliest, cores[0].earliest), Moment(cores[-1].latest, hull.latest)))


def any_of(timelines: Iterable[Timeline]) -> Timeline:
    found = Timeline()
    for each in timelines:
        found |= each
    return found


def all_of(timelines: Iterable[Timeline]) -> Timeline:
    return ~any_of(~each for each in timelines)


UNKNOWN = Timeline.perhaps([Moment(-math.inf, math.inf)])
