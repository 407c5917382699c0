"""A fact, and its kinds.  docs/reference/facts.md says which fields each kind has."""

from collections.abc import Iterable, Mapping
from enum import Enum
from typing import TYPE_CHECKING, NamedTuple

from ha_report.cluster.clocks.steps import STEADY, Stopwatch
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.model.state_causes import BanCause, Onset
from ha_report.common.time_bounds import Bounds
from ha_report.facts.specifics import (
    ChangeSummary,
    FailureMode,
    HoldCause,
    ModeCause,
    NodeBan,
    NodeExit,
    Operation,
    OperationFailure,
    Run,
    Specifics,
    StopCause,
    how_and_detail,
)

_INTENDED = (StopCause.DISABLED, StopCause.REMOVED, HoldCause.DISABLED, HoldCause.REMOVED)


class FactKind(Enum):
    """What a fact states."""

    __hash__ = object.__hash__  # that of Enum runs in Python, and facts are keys everywhere

    RAN = "ran"
    PROMOTED = "promoted"
    FAILED = "failed"
    DOWN = "down"
    UNSEEN = "unseen"  # the files do not show whether the resource ran
    NOT_PROMOTED = "not-promoted"
    UNREACHABLE = "unreachable"  # it runs, but no client can get through to it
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
    specifics: Specifics | None = None  # what only facts of its kind have
    reason: str | None = None  # in the words of the log
    occurrences: int = 1  # how often it happened between `begin` and `end`
    follows: str | None = None  # the id of the failure, absence or other fact that it belongs to
    sources: tuple[Source, ...] = ()
    stopwatch: Stopwatch = STEADY  # allows for steps of the clocks that date an outage or a move
    is_requested: bool = False  # of a standby or a ban: sudo logged the command, but nothing shows its result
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

    def specifics_as[Expected: Specifics](self, expected: type[Expected]) -> Expected:
        """Return the specifics of a fact whose kind the caller knows."""
        if not isinstance(self.specifics, expected):
            raise TypeError(f"a fact of the kind {self.kind.value} has no {expected.__name__}")
        return self.specifics

    # The following serve lists of mixed kinds.  Each is None or False for a fact of another kind.

    @property
    def was_started(self) -> bool:
        """Whether it is a run whose start or promotion is logged."""
        return isinstance(self.specifics, Run) and self.specifics.was_started

    @property
    def operation(self) -> Operation | None:
        """The operation that failed."""
        return self.specifics.operation if isinstance(self.specifics, OperationFailure) else None

    @property
    def failure_mode(self) -> FailureMode | None:
        """How an operation failed."""
        return self.specifics.mode if isinstance(self.specifics, OperationFailure) else None

    @property
    def stop_cause(self) -> StopCause | None:
        """Why an outage began."""
        return self.specifics if isinstance(self.specifics, StopCause) else None

    @property
    def hold_cause(self) -> HoldCause | None:
        """Why the cluster did not start or recover a resource."""
        return self.specifics if isinstance(self.specifics, HoldCause) else None

    @property
    def is_intended(self) -> bool:
        """Whether it is an outage or a hold of a resource that somebody disabled or deleted."""
        return self.specifics in _INTENDED

    @property
    def ban_cause(self) -> BanCause | None:
        """Why a resource was banned."""
        return self.specifics.cause if isinstance(self.specifics, NodeBan) else None

    @property
    def constraint(self) -> str | None:
        """The id of the constraint that banned a resource."""
        return self.specifics.constraint if isinstance(self.specifics, NodeBan) else None

    @property
    def onset(self) -> Onset | None:
        """How an absence began."""
        return self.specifics.onset if isinstance(self.specifics, NodeExit) else None

    @property
    def mode_cause(self) -> ModeCause | None:
        """What put a node in standby or maintenance mode."""
        return self.specifics if isinstance(self.specifics, ModeCause) else None

    @property
    def change_kind(self) -> str | None:
        """The `kind` of a change."""
        return self.specifics.kind if isinstance(self.specifics, ChangeSummary) else None

    @property
    def initial_specifics(self) -> Specifics | None:
        """The specifics without how it ended, which does not matter for whether two facts are alike."""
        return self.specifics._replace(is_back_alone=False) if isinstance(self.specifics, NodeExit) else self.specifics

    def with_onset(self, onset: Onset) -> Fact:
        """Return an absence as if it had begun in another way."""
        return self._replace(specifics=self.specifics_as(NodeExit)._replace(onset=onset))

    def exported_columns(self) -> dict[str, str | None]:
        """Return `how` and `detail`, as report.json and the table of facts have them."""
        how, detail = how_and_detail(self.specifics)
        return {"how": how, "detail": detail}

    if not TYPE_CHECKING:  # type: ignore[misc]  # for notebooks that read `fact_rows`; mypy keeps our own code off them
        how = property(lambda self: self.exported_columns()["how"])
        detail = property(lambda self: self.exported_columns()["detail"])


def sorted_with_ids(facts: Iterable[Fact]) -> list[Fact]:
    """Return the facts of one kind in order of time, those without a time last, each with its id."""
    ordered = sorted(facts, key=order_of)
    return [Fact(*fact[:-1], f"{fact.kind.value}-{number}") for number, fact in enumerate(ordered, 1)]


def with_ids_by_key[Key](facts: Mapping[Key, Fact]) -> dict[Key, Fact]:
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
