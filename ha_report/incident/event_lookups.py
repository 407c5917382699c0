"""Finds events and lines of an incident: by kind, node, resource and time, and without repeats."""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator
from functools import lru_cache
from itertools import accumulate, chain
from operator import attrgetter
from typing import Generic, TypeVar

from ha_report.files.rotation import file_order
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model import Event, Evidence, Source, base_name
from ha_report.times import SECOND

LONGEST = 4096  # characters of a text that rules look at: some expressions take a time that grows with its square
OF_MACHINE = ("kernel", "systemd")
END_OF_TIME = 1 << 62
# If several files have the same message, the detail log has most of it.
_BEST_FILES = ("pacemaker.log", "corosync.log", "ha-log", "messages", "syslog")
_COMMON_KINDS = (
    "operation-result", "node-state", "controller-state", "transition-ended", "membership", "dc-set", "attribute-changed",
)  # fmt: skip
_OF_RESOURCES = (
    "operation-result",
    "action-planned",
    "resource-cleaned",
    "fail-count",
    "restart-prevented",
    "banned-by-failures",
    "cannot-run",
)
Row = TypeVar("Row")


class _EventsByKind(dict[tuple[str, ...], list[Event]]):
    """The events of some kinds, in order of time, those without a time last; collected on first use."""

    def __init__(self, incident: Incident) -> None:
        super().__init__()
        self._places: dict[str, list[int]] = defaultdict(list)
        for place, event in enumerate(incident.event_rows):
            self._places[event.kind].append(place)
        self._all = [event if len(event.text) <= LONGEST else _short(event) for event in incident.event_rows]

    def __missing__(self, kinds: tuple[str, ...]) -> list[Event]:
        places = sorted(chain.from_iterable(self._places.get(kind, ()) for kind in set(kinds)))
        self[kinds] = [*map(self._all.__getitem__, places)]
        return self[kinds]


def _short(event: Event) -> Event:
    """Return an event with its texts cut to LONGEST characters."""
    reason, value = event.reason and event.reason[:LONGEST], event.value and event.value[:LONGEST]
    return event._replace(text=event.text[:LONGEST], reason=reason, value=value)


@per_incident
def _by_kind(incident: Incident) -> _EventsByKind:
    return _EventsByKind(incident)


def events_of(incident: Incident, *kinds: str) -> list[Event]:
    """Return the events of `kinds` in order of time, those without a time last."""
    return _by_kind(incident)[kinds]


@per_incident
def written_by(incident: Incident, node: str, kinds: tuple[str, ...] = _COMMON_KINDS) -> list[Event]:
    """Return the events of `kinds`, by default a few common ones, in the node's own logs, in order of time."""
    return [event for event in events_of(incident, *kinds) if event.writer == node]


@per_incident
def cluster_events(incident: Incident) -> list[Event]:
    """Return the events without those of systemd and the kernel, which every machine logs."""
    return [event for event in incident.event_rows if event.program not in OF_MACHINE]


def events_at(incident: Incident, sources: Collection[Source | None]) -> dict[Source, Event]:
    """Return the events that stand on some lines, by their lines."""
    lines = {source.line for source in sources if source}
    found = ((Source(event.file, event.line), event) for event in incident.event_rows if event.line in lines)
    return {source: event for source, event in found if source in sources}


def results_of(incident: Incident, resource: str) -> list[Event]:
    """Return the results of the operations of `resource`, a name without an instance number, in order of time."""
    return _of_resources(incident).get((resource, "operation-result"), [])


def events_about(incident: Incident, resources: Iterable[str], *kinds: str) -> list[Event]:
    """Return the events of `kinds` about `resources`, names without an instance number, in order of time."""
    return _events_about(incident, frozenset(resources), kinds)


@per_incident
def _events_about(incident: Incident, resources: frozenset[str], kinds: tuple[str, ...]) -> list[Event]:
    by_resource = _of_resources(incident)
    found = [event for name in resources for kind in kinds for event in by_resource.get((name, kind), ())]
    return sorted(found, key=lambda event: (_when(event), file_order(event.file), event.line))


@per_incident
def _of_resources(incident: Incident) -> dict[tuple[str, str], list[Event]]:
    found: dict[tuple[str, str], list[Event]] = defaultdict(list)
    for event in events_of(incident, *_OF_RESOURCES):
        if event.resource is not None:
            found[base_name(event.resource), event.kind].append(event)
    return dict(found)


def first_about(
    incident: Incident, resources: Iterable[str], kinds: tuple[str, ...], since_us: int | None, place: str | None = None
) -> Event | None:
    """Return the first event of `kinds` about `resources` from `since_us` on, in the most detailed log that has one.

    `place` is the node or the value that it must have.
    """
    for events in _by_log(incident, frozenset(resources), kinds, place):
        first = 0 if since_us is None else bisect_left(events, since_us - SECOND, key=_when)
        if first < len(events):
            return events[first]
    return None


@per_incident
def _by_log(
    incident: Incident, resources: frozenset[str], kinds: tuple[str, ...], place: str | None
) -> list[list[Event]]:
    by_rank: dict[int, list[Event]] = defaultdict(list)
    for event in _events_about(incident, resources, kinds):
        if place in (None, event.node, event.value):
            by_rank[file_rank(event.file)].append(event)
    return [by_rank[rank] for rank in sorted(by_rank)]


def _when(event: Event) -> int:
    return END_OF_TIME if event.time_us is None else event.time_us


def between(events: list[Event], begin_us: int, end_us: int) -> list[Event]:
    """Return those of `events`, which are in order of time, from `begin_us` to `end_us`."""
    return events[bisect_left(events, begin_us, key=_when) : bisect_right(events, end_us, key=_when)]


def logged_by(incident: Incident, node: str | None, begin_us: int, end_us: int, *kinds: str) -> list[Event]:
    """Return the events of `kinds` that a node itself logged from `begin_us` to `end_us`."""
    return [event for event in between(events_of(incident, *kinds), begin_us, end_us) if event.writer == node]


def logged_about(incident: Incident, node: str | None, begin_us: int, end_us: int, *kinds: str) -> list[Event]:
    """Return the events of `kinds` that any node logged about a node from `begin_us` to `end_us`."""
    return [event for event in between(events_of(incident, *kinds), begin_us, end_us) if event.node == node]


def any_between(times: list[int], first: int, last: int) -> bool:
    """Say whether any of `times`, which are in order, is from `first` to `last`."""
    place = bisect_left(times, first)
    return place < len(times) and times[place] <= last


def quote(incident: Incident, source: Source | Event) -> Evidence:
    """Return the line at `source` as proof."""
    return incident.quotes.evidence(Source(source.file, source.line))


def quotes(incident: Incident, sources: Iterable[Source | Event | None]) -> tuple[Evidence, ...]:
    """Return the lines at `sources` as proof: each once, and none that cannot be read."""
    found: dict[Source, Evidence] = {}
    for source in sources:
        if source is not None:
            place = Source(source.file, source.line)
            found.setdefault(place, incident.quotes.evidence(place))
    return tuple(evidence for evidence in found.values() if evidence.text)


@lru_cache(maxsize=1024)
def file_rank(name: str) -> int:
    """Return the rank of a log by its name: the detail log before what syslog got of it."""
    base = name.rsplit("/", 1)[-1]
    return next((rank for rank, known in enumerate(_BEST_FILES) if known in base), len(_BEST_FILES))


def distinct_events(events: Iterable[Event]) -> list[Event]:
    """Return the events without those that repeat the same message of another file, in order of time."""
    found: list[Event] = []
    # Message -> second -> calls of the executor: a second start soon after the first has another call.
    known: dict[tuple[object, ...], dict[int | None, set[int | None]]] = defaultdict(dict)
    for event in _best_first(events):
        seconds, call = known[_message_key(event)], event.call
        second = None if event.time_us is None else round(event.time_us / SECOND)
        for near in (None,) if second is None else (second, second - 1, second + 1):
            if near in seconds and _is_same_call(call, seconds[near]):
                break
        else:
            seconds.setdefault(second, set()).add(call)
            found.append(event)
    return sorted(found, key=_when)


def _is_same_call(call: int | None, known: set[int | None]) -> bool:
    """Say whether a call is among those `known`; a line without a number can be of any call."""
    return call is None or None in known or call in known


def _best_first(events: Iterable[Event]) -> Iterator[Event]:
    """Yield the events file by file, those of the most detailed log first."""
    by_file: dict[str, list[Event]] = defaultdict(list)
    for event in events:
        by_file[event.file].append(event)
    for file in sorted(by_file, key=lambda name: (file_rank(name), file_order(name))):
        yield from sorted(by_file[file], key=attrgetter("line"))


def _message_key(event: Event) -> tuple[object, ...]:
    """Return a key that is equal for the same message in several files; `reason` has the name of an attribute."""
    key = event.writer, event.kind, event.node, event.resource, event.operation, event.value, event.rc
    return (*key, event.reason) if event.kind == "attribute-changed" else key


class TimeIndex(Generic[Row]):
    """Rows that each have a span of time, with both ends included."""

    def __init__(self, rows: Iterable[Row], span_of: Callable[[Row], tuple[int, int]]) -> None:
        self._rows = list(rows)
        self._spans = sorted((*span_of(row), number) for number, row in enumerate(self._rows))
        self._begins = [begin_us for begin_us, _, _ in self._spans]
        self._latest_ends = list(accumulate((end_us for _, end_us, _ in self._spans), max))

    def touching(self, begin_us: int, end_us: int) -> list[Row]:
        """Return the rows that have an instant in common with a time, in the order in which they were given."""
        spans = self._spans[bisect_left(self._latest_ends, begin_us) : bisect_right(self._begins, end_us)]
        return [self._rows[number] for number in sorted(number for _, end, number in spans if end >= begin_us)]

    def touches(self, begin_us: int, end_us: int) -> bool:
        """Say whether `touching` finds any row; this takes no longer if it would find many."""
        return bisect_left(self._latest_ends, begin_us) < bisect_right(self._begins, end_us)
