"""Finds events and lines in the cluster data: by kind, node, resource and time, and without repeats."""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator
from functools import lru_cache
from itertools import accumulate, chain
from operator import attrgetter
from typing import TypeGuard, cast

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, Evidence, FailedOperation, Source, base_name
from ha_report.cluster.model.timed_event import NodeEvent, TimedEvent, WriterEvent
from ha_report.cluster.time_order import MaybeTimed
from ha_report.common.times import SECOND
from ha_report.files.rotation import file_order

MAX_TEXT_LENGTH = 4096  # rules see no more characters, as some regexes take quadratic time
SYSTEM_PROGRAMS = (
    "kernel", "systemd", "chronyd", "ntpd", "ntpdate", "systemd-timesyncd", "systemd-resolved", "systemd-journald",
)  # fmt: skip
# The open bounds of a period.  They are for searching and sorting, never for printing or measuring.
START_OF_TIME = 0
END_OF_TIME = 1 << 62
# If several files have the same message, prefer the more detailed log.
_LOGS_BY_DETAIL = ("pacemaker.log", "corosync.log", "ha-log", "messages", "syslog")
_COMMON_KINDS = (
    "operation-result", "node-state", "controller-state", "transition-ended", "membership", "dc-set", "attribute-changed",
)  # fmt: skip
_MESSAGE_KEY = attrgetter("writer", "kind", "node", "resource", "operation", "value", "rc")  # equal in all files

_CallsBySecond = dict[int | None, set[int | None]]  # the executor's call ids with which one message was seen


@per_cluster
def events_of(data: ClusterData, *kinds: str) -> list[Event]:
    """Return the events of `kinds` in order of time, those without a time last."""
    return _merged_events(data, (_indexes_by_kind(data).get(kind, ()) for kind in set(kinds)))


def _merged_events(data: ClusterData, index_lists: Iterable[Iterable[int]]) -> list[Event]:
    """Return the events at all indexes in `index_lists`, in the order of `data.event_rows`, which is that of time."""
    return list(map(_truncated_events(data).__getitem__, sorted(chain.from_iterable(index_lists))))


@per_cluster
def timed_events_of(data: ClusterData, *kinds: str) -> list[TimedEvent]:
    """Return the events of `kinds` that have a time, in order of time."""
    return timed_between(events_of(data, *kinds), -END_OF_TIME, END_OF_TIME)


@per_cluster
def _truncated_events(data: ClusterData) -> list[Event]:
    return [event if len(event.text) <= MAX_TEXT_LENGTH else _truncated(event) for event in data.event_rows]


@per_cluster
def _indexes_by_kind(data: ClusterData) -> dict[str, list[int]]:
    kinds = [event.kind for event in data.event_rows]
    return grouped(range(len(kinds)), kinds.__getitem__)


def _truncated(event: Event) -> Event:
    """Return an event with its texts cut to MAX_TEXT_LENGTH characters."""
    reason = event.reason and event.reason[:MAX_TEXT_LENGTH]
    value = event.value and event.value[:MAX_TEXT_LENGTH]
    return event._replace(text=event.text[:MAX_TEXT_LENGTH], reason=reason, value=value)


@per_cluster
def written_by(data: ClusterData, node: str | None, kinds: tuple[str, ...] = _COMMON_KINDS) -> list[Event]:
    """Return the events of `kinds`, by default a few common ones, in the node's own logs, in order of time."""
    return _events_by_writer(data, kinds).get(node, []) if node else []


@per_cluster
def _events_by_writer(data: ClusterData, kinds: tuple[str, ...]) -> dict[str | None, list[Event]]:
    return grouped(events_of(data, *kinds), attrgetter("writer"))


@per_cluster
def cluster_events(data: ClusterData) -> list[Event]:
    """Return the events without those of systemd and the kernel, which every machine logs."""
    return [event for event in data.event_rows if event.program not in SYSTEM_PROGRAMS]


def events_at(data: ClusterData, sources: Collection[Source | None]) -> dict[Source, Event]:
    """Return the events at `sources`, keyed by source."""
    lines = {source.line for source in sources if source}
    candidates = ((Source(event.file, event.line), event) for event in data.event_rows if event.line in lines)
    return {source: event for source, event in candidates if source in sources}


@per_cluster
def results_of(data: ClusterData, resource: str) -> list[Event]:
    """Return the results of the operations of `resource`, a name without an instance number, in order of time."""
    return events_about(data, [resource], "operation-result")


def events_about(data: ClusterData, resources: Iterable[str], *kinds: str) -> list[Event]:
    """Return the events of `kinds` about `resources`, names without an instance number, in order of time."""
    return _events_about(data, frozenset(resources), kinds)


@per_cluster
def _events_about(data: ClusterData, resources: frozenset[str], kinds: tuple[str, ...]) -> list[Event]:
    return _merged_events(
        data, (_indexes_by_resource(data, kind).get(name, ()) for name in resources for kind in kinds)
    )


@per_cluster
def _indexes_by_resource(data: ClusterData, kind: str) -> dict[str, list[int]]:
    indexes = defaultdict(list)
    for index in _indexes_by_kind(data).get(kind, ()):
        if resource := data.event_rows[index].resource:
            indexes[base_name(resource)].append(index)
    return dict(indexes)


@per_cluster
def failed_by_resource(data: ClusterData) -> dict[str, list[FailedOperation]]:
    """Return the failed operations of each resource, by its name without an instance number."""
    return grouped(data.failed_operations, lambda failed: base_name(failed.resource))


def time_or_end(row: MaybeTimed) -> int:
    """Return the sort key of an event or another row: its time, or the end of time if it has none."""
    return END_OF_TIME if row.time_us is None else row.time_us


def has_time(event: Event) -> TypeGuard[TimedEvent]:
    """Say whether the line of an event has a time."""
    return event.time_us is not None


def has_time_and_node(event: Event) -> TypeGuard[NodeEvent]:
    """Say whether an event has a time, and the node that it is about is known."""
    return event.time_us is not None and bool(event.node)


def has_time_and_writer(event: Event) -> TypeGuard[WriterEvent]:
    """Say whether an event has a time, and the node that logged it is known."""
    return event.time_us is not None and bool(event.writer)


def between[AnyEvent: Event](events: list[AnyEvent], begin_us: int, end_us: int) -> list[AnyEvent]:
    """Return the events from `begin_us` to `end_us`; `events` must be sorted by time."""
    return events[bisect_left(events, begin_us, key=time_or_end) : bisect_right(events, end_us, key=time_or_end)]


def timed_between[AnyEvent: Event](events: list[AnyEvent], begin_us: int, end_us: int) -> list[TimedEvent]:
    """Like `between`, but never with the events without a time, which are sorted at END_OF_TIME."""
    return cast("list[TimedEvent]", between(events, begin_us, min(end_us, END_OF_TIME - 1)))


def logged_by(data: ClusterData, node: str | None, begin_us: int, end_us: int, *kinds: str) -> list[TimedEvent]:
    """Return the events of `kinds` that a node itself logged from `begin_us` to `end_us`."""
    return [event for event in timed_between(events_of(data, *kinds), begin_us, end_us) if event.writer == node]


def logged_during(data: ClusterData, node: str | None, span: tuple[int, int] | None, *kinds: str) -> list[Event]:
    """Return the events of `kinds` that a node logged in the span of a fact, an episode or a trouble."""
    if not span:
        return []
    return [event for event in between(events_of(data, *kinds), *span) if event.writer == node]


def logged_about(data: ClusterData, node: str | None, begin_us: int, end_us: int, *kinds: str) -> list[TimedEvent]:
    """Return the events of `kinds` that any node logged about a node from `begin_us` to `end_us`."""
    return [event for event in timed_between(events_of(data, *kinds), begin_us, end_us) if event.node == node]


def any_between(times: list[int], first: int, last: int) -> bool:
    """Say whether any of `times`, which are in order, is from `first` to `last`."""
    index = bisect_left(times, first)
    return index < len(times) and times[index] <= last


def quotes(data: ClusterData, sources: Iterable[Source | Event | None]) -> tuple[Evidence, ...]:
    """Return the lines at `sources` as evidence, without duplicates and unreadable lines."""
    distinct_sources = dict.fromkeys(Source(source.file, source.line) for source in sources if source is not None)
    return tuple(evidence for evidence in map(data.quotes.evidence, distinct_sources) if evidence.text)


@lru_cache(maxsize=1024)
def file_rank(name: str) -> int:
    """Return the rank of a log by its file name: the detail log ranks before syslog."""
    base = name.rsplit("/", 1)[-1]
    return next((rank for rank, log_name in enumerate(_LOGS_BY_DETAIL) if log_name in base), len(_LOGS_BY_DETAIL))


def distinct_events[AnyEvent: Event](events: Iterable[AnyEvent]) -> list[AnyEvent]:
    """Return the events without those that repeat the same message of another file, in order of time.

    A repeat comes within a second, and has the same call id: a second start soon after the first has another.
    Where results lack a call id, the operations between them tell two runs apart.
    """
    distinct: list[AnyEvent] = []
    calls_by_message: dict[object, _CallsBySecond] = defaultdict(dict)
    # The last three results without a call id, by file, node and resource.
    recent_results: dict[tuple[str, str | None, str | None], list[Event]] = {}
    for event in _most_detailed_first(events):
        recent: list[Event] = []
        if event.kind == "operation-result" and event.call is None:
            recent = recent_results.setdefault((event.file, event.node, event.resource), [])
        attribute = event.reason if event.kind == "attribute-changed" else None
        calls_by_second = calls_by_message[_MESSAGE_KEY(event), attribute]
        second = None if event.time_us is None else round(event.time_us / SECOND)
        if not _was_seen(event.call, second, calls_by_second) or (recent and _is_run_again(event, recent)):
            calls_by_second.setdefault(second, set()).add(event.call)
            distinct.append(event)
            recent.append(event)
            del recent[:-3]
    return sorted(distinct, key=time_or_end)


def _was_seen(call: int | None, second: int | None, calls_by_second: _CallsBySecond) -> bool:
    """Say whether a message was seen with this call id in the same or an adjacent second.  A missing id matches any."""
    near_seconds = (None,) if second is None else (second, second - 1, second + 1)
    for near in near_seconds:
        if near in calls_by_second:
            calls = calls_by_second[near]
            if call is None or None in calls or call in calls:
                return True
    return False


def _is_run_again(result: Event, recent: list[Event]) -> bool:
    """Say whether a log has another operation between two equal results, as a failed start between two stops."""
    if result.time_us is None:
        return False
    *earlier, last = recent
    if last.operation == result.operation or time_or_end(last) > result.time_us:
        return False
    return any(_MESSAGE_KEY(each) == _MESSAGE_KEY(result) and time_or_end(each) < result.time_us for each in earlier)


def _most_detailed_first[AnyEvent: Event](events: Iterable[AnyEvent]) -> Iterator[AnyEvent]:
    """Return the events file by file, those of the most detailed log first."""
    by_file = grouped(events, attrgetter("file"))
    files = sorted(by_file, key=lambda name: (file_rank(name), file_order(name)))
    return (*sorted(by_file[file], key=attrgetter("line")) for file in files)


class TimeIndex[Row]:
    """An interval index: finds the rows whose time span, ends included, overlaps a given span."""

    def __init__(self, rows: Iterable[Row], span_of: Callable[[Row], tuple[int, int]]) -> None:
        self._rows = list(rows)
        self._spans = sorted((*span_of(row), number) for number, row in enumerate(self._rows))
        self._begins = [begin_us for begin_us, _, _ in self._spans]
        # The latest end up to each span.  Unlike the ends themselves, these are sorted, and so can be bisected.
        self._latest_ends = list(accumulate((end_us for _, end_us, _ in self._spans), max))

    def overlapping(self, begin_us: int, end_us: int) -> list[Row]:
        """Return the rows that overlap the span, in their original order."""
        spans = self._spans[bisect_left(self._latest_ends, begin_us) : bisect_right(self._begins, end_us)]
        if not spans:
            return []
        numbers = sorted(number for _, end, number in spans if end >= begin_us)
        return [self._rows[number] for number in numbers]

    def touches(self, begin_us: int, end_us: int) -> bool:
        """Say whether any row overlaps the span, in logarithmic time."""
        return bisect_left(self._latest_ends, begin_us) < bisect_right(self._begins, end_us)
