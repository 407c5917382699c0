"""Moments that are known within bounds, and the periods between them.  All times are seconds since 1970."""

import math
import time
from collections.abc import Iterable
from dataclasses import dataclass


def clock(moment: float) -> str:
    if math.isinf(moment):
        return "the end" if moment > 0 else "the beginning"
    return time.strftime("%H:%M:%S", time.gmtime(moment)) + f".{int(moment % 1 * 10)}"


@dataclass(frozen=True, order=True)
class Moment:
    earliest: float
    latest: float

    def __str__(self) -> str:
        first, last = clock(self.earliest), clock(self.latest)
        return first if first == last else f"{first}..{last}"

    def meets(self, other: Moment, slack_s: float = 0) -> bool:
        return self.earliest - slack_s <= other.latest and other.earliest - slack_s <= self.latest

    def widened(self, before_s: float = 0, after_s: float = 0) -> Moment:
        return Moment(self.earliest - before_s, self.latest + after_s)


ALWAYS = Moment(-math.inf, -math.inf)  # the beginning of what held when the recording began
NEVER = Moment(math.inf, math.inf)  # the end of what held when it ended


@dataclass(frozen=True, order=True)
class Span:
    begin: Moment
    end: Moment

    def __str__(self) -> str:
        return f"from {self.begin} to {self.end}"

    @property
    def widest(self) -> Moment:
        """The time in which it may have held."""
        return Moment(self.begin.earliest, self.end.latest)

    @property
    def shortest_s(self) -> float:
        return max(0, self.end.earliest - self.begin.latest)


def spans_of(states: Iterable[tuple[Moment, bool]]) -> list[Span]:
    """Return the periods in which something held, given from when it did or did not."""
    spans, begin = [], None
    for moment, holds in states:
        if holds and begin is None:
            begin = moment
        elif not holds and begin is not None:
            spans.append(Span(begin, moment))
            begin = None
    return spans if begin is None else [*spans, Span(begin, NEVER)]
