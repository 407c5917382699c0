"""A fact, and its kinds.  docs/reference/facts.md says which fields each kind has."""

from collections.abc import Iterable, Mapping
from enum import Enum
from typing import NamedTuple, TypeVar

from ha_report.cluster.clocks.steps import STEADY, Stopwatch
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.model.core import Event, Source
from ha_report.history.time_bounds import Bounds

_Key = TypeVar("_Key")


class FactKind(Enum):
    """What a fact states."""

    __hash__ = object.__hash__  # that of Enum runs in Python, and facts are keys everywhere

    RAN = "ran"
    PROMOTED = "promoted"
    FAILED = "failed"
    DOWN = "down"
    UNSEEN = "unseen"  # the files do not show whether the resource ran
    NOT_PROMOTED = "not-promoted"
    MOVED = "moved"
    RESTARTED = "restarted"
    RAN_TWICE = "ran-twice"
    BANNED = "banned"
    HELD = "held"  # disabled, unmanaged or blocked, so the cluster did not start it

    MEMBER = "member"
    ABSENT = "absent"
    STANDBY = "standby"
    MAINTENANCE = "maintenance"
    BOOTED = "booted"
    DC = "dc"
    STALLED = "stalled"
    HUNG = "hung"
    DAEMON_DIED = "daemon-died"
    PING_LOST = "ping-lost"

    LINK_DOWN = "link-down"
    SPLIT = "split"
    NO_QUORUM = "no-quorum"
    FENCING_REQUESTED = "fencing-requested"
    DEVICE_TRIED = "device-tried"
    FENCED = "fenced"
    FENCING_FAILED = "fencing-failed"
    FENCING_CONFIRMED = "fencing-confirmed"
    FENCING_NOTIFIED = "fencing-notified"
    TICKET = "ticket"

    CHANGED = "changed"
    CLEANED_UP = "cleaned-up"
    JOB = "job"


class Fact(NamedTuple):
    """An event or a state.  It was certainly true from the upper bound of `begin` to the lower bound of `end`."""

    kind: FactKind
    begin: Bounds
    end: Bounds | None  # equal to `begin` for an instant; None: still true at the end of the files
    resource: str | None = None
    node: str | None = None
    others: tuple[str, ...] = ()  # nodes: where it moved from, who fenced or lost the node, who had no quorum
    sides: tuple[tuple[str, ...], ...] = ()  # of a split
    how: str | None = None  # one of a few words for each kind
    detail: str | None = None  # the operation, device, link, constraint, ticket or job
    reason: str | None = None  # in the words of the log
    occurrences: int = 1  # how often it happened between `begin` and `end`
    follows: str | None = None  # the id of the failure, absence or other fact that it belongs to
    sources: tuple[Source, ...] = ()
    stopwatch: Stopwatch = STEADY  # allows for steps of the clocks that date an outage or a move
    id: str = ""  # "down-3": the third of its kind

    @property
    def time_us(self) -> int | None:
        """A single time for lists: the upper bound of `begin` if it is known, else the lower one."""
        if self.begin.latest_us is None:
            return self.begin.earliest_us
        return self.begin.latest_us

    @property
    def lasts(self) -> bool:
        """Whether it holds at the end of the files."""
        return self.end is None

    @property
    def span(self) -> tuple[int, int]:
        """The longest period in which it may have been true."""
        return self.begin.earliest_us or START_OF_TIME, (self.end and self.end.latest_us) or END_OF_TIME

    @property
    def length(self) -> Bounds:
        """Its minimum and maximum duration in microseconds; a bound is None if it is unknown or the fact is ongoing."""
        if self.end is None:
            return Bounds()
        (first_begin, last_begin), (first_end, last_end) = self.begin, self.end
        watch = self.stopwatch
        shortest_us = None if last_begin is None or first_end is None else watch.least_us(last_begin, first_end)
        longest_us = None if first_begin is None or last_end is None else watch.most_us(first_begin, last_end)
        return Bounds(shortest_us, longest_us)


def sorted_with_ids(facts: Iterable[Fact]) -> list[Fact]:
    """Return the facts of one kind in order of time, those without a time last, each with its id."""
    ordered = sorted(facts, key=order_of)
    return [Fact(*fact[:-1], f"{fact.kind.value}-{number}") for number, fact in enumerate(ordered, 1)]


def with_ids_by_key(facts: Mapping[_Key, Fact]) -> dict[_Key, Fact]:
    """Give facts their ids as `sorted_with_ids` does, and keep each under its key."""
    keys = sorted(facts, key=lambda key: order_of(facts[key]))
    return dict(zip(keys, sorted_with_ids(facts[key] for key in keys), strict=True))


def order_of(fact: Fact) -> int:
    """Return the sort key for facts."""
    return fact.begin.latest_us or fact.begin.earliest_us or END_OF_TIME


def distinct_sources(*lines: Source | Event | None) -> tuple[Source, ...]:
    """Return the sources of the given lines and events, without duplicates."""
    return tuple({Source(line.file, line.line): None for line in lines if line is not None})


def ids_of(*facts: Fact | None) -> tuple[str, ...]:
    """Return the distinct ids of the facts. A fact about a node that is known only by its number has no id."""
    return tuple(dict.fromkeys(fact.id for fact in facts if fact and fact.id))
