"""A fact of report.json, as the judge reads it, and the comparison of its period with a timeline."""

import math
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from tests.lab.truth.spans import NEVER, Moment, Span
from tests.lab.truth.timeline import Timeline
from tests.lab.truth.tolerances import LINE_S, ROUNDING_S


class Undecided(Exception):
    """The recording says nothing on this fact."""


def moment_of(bounds: dict[str, str | None]) -> Moment:
    earliest, latest = (bounds[side] and datetime.fromisoformat(bounds[side] or "") for side in ("earliest", "latest"))
    return Moment(
        earliest.timestamp() if earliest else -math.inf,
        latest.timestamp() + (0 if latest.microsecond else ROUNDING_S) if latest else math.inf,
    )


def name_of(node: str) -> str:
    """Return the lab's name for a node of which a fact knows only the id, as in "node 2"."""
    return node.replace("node ", "node0")


@dataclass(frozen=True)
class Claim:
    id: str
    kind: str
    span: Span  # it ends NEVER if it holds when the files end
    resource: str
    node: str
    others: tuple[str, ...]
    sides: tuple[tuple[str, ...], ...]
    how: str
    detail: str
    count: int

    @classmethod
    def of(cls, fact: dict[str, Any]) -> Claim:
        span = Span(moment_of(fact["begin"]), moment_of(fact["end"]) if fact["end"] else NEVER)
        words: dict[str, Any] = {
            name: fact.get(name) or "" for name in ("id", "kind", "resource", "node", "how", "detail")
        }
        lists: dict[str, Any] = {
            "others": tuple(map(name_of, fact.get("others", ()))),
            "sides": tuple(map(tuple, fact.get("sides", ()))),
        }
        return cls(span=span, count=fact.get("count", 1), **words, **lists)

    def __str__(self) -> str:
        sides = " | ".join(map(" ".join, self.sides))
        words = [self.id, self.resource, self.node, self.others and f"[{' '.join(self.others)}]", sides]
        words += [self.how and f"({self.how})", self.detail]
        when = f"at {self.span.begin}" if self.span.begin == self.span.end else str(self.span)
        return " ".join(str(word) for word in [*words, when] if word)

    @property
    def begin(self) -> Moment:
        return self.span.begin.widened(LINE_S, LINE_S)

    @property
    def end(self) -> Moment:
        return self.span.end.widened(LINE_S, LINE_S)

    @property
    def lasts(self) -> bool:
        return self.span.end == NEVER

    def fits(self, truth: Timeline, known_until: float) -> bool:
        """Say whether it can be one of the periods of a timeline.  The files cannot show an end after `known_until`."""
        end = Moment(known_until, math.inf) if self.lasts else self.end
        return any(self.begin.meets(true.begin) and end.meets(true.end) for true in truth.readings())

    def against(self, truth: Timeline, what: str, known_until: float) -> str | None:
        """Return what the recording says, if it contradicts."""
        return None if self.fits(truth, known_until) else f"{what} {truth.near(self.span.widest)}"


def none_at(moment: Moment, times: list[Moment], what: str) -> str | None:
    """Return what the recording says, if a moment is none of some times."""
    if any(moment.meets(time) for time in times):
        return None
    return f"{what} at {', '.join(map(str, times))}" if times else f"{what} at no time"
