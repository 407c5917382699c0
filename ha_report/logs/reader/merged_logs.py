"""Merges the logs of all nodes in order of time, and reads only the lines of the period that is asked for.

One heap holds runs of messages, and ranges of lines, under the earliest time that they can contain.  A range that comes
to the top is halved, or read if it is short.  So a period is found by bisection, also in a log whose clock was set back.
"""

from collections import deque
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from functools import lru_cache
from heapq import heappop, heappush
from itertools import count
from math import inf
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Window, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.model.core import Evidence, LineFields, Source
from ha_report.cluster.time_tolerances import LINES_OUT_OF_ORDER, ONE_MOMENT
from ha_report.logs.reader.input_logs import InputLog, input_logs
from ha_report.logs.reader.line_times import LineTimes, overlaps
from ha_report.logs.reader.log_text import LineFilter, MessageParser, may_have_words, short_host
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.stray_lines import WholeSpans
from ha_report.logs.reader.twins import without_twins

_SHORT_RANGE = 64  # lines that are read rather than halved
_PAGE_RANGE = 1024  # the same, where all lines of a page have to be dated anyway
_FIRST_RANGES = 16  # into which a log is cut before its order is relied on


class _Range(NamedTuple):
    log: LineTimes
    numbers: range


_Run = deque[LogMessage]  # of one range, in the order of the search
_Heap = list[tuple[float, int, _Range | _Run]]  # with the earliest time, and a rank among equal times


class _Search(NamedTuple):
    period: Window
    wanted: LineFilter | None
    also_wanted: LineFilter | None
    words: Sequence[str]
    direction: int


class UndatedPart(NamedTuple):
    """A log without times, in a file that holds several logs."""

    file: str
    numbers: range  # from its heading on
    origin: str

    @property
    def label(self) -> str:
        """Where it begins, and its path on the node."""
        return f"{self.file}:{self.numbers.start} ({self.origin})"


class LogReader:
    """The messages of some logs."""

    def __init__(
        self,
        logs: Sequence[InputLog],
        fields_of: Callable[[str], LineFields],
        nodes: Iterable[str],
        disorder_us: int | None = LINES_OUT_OF_ORDER,
        other_hosts: Iterable[str] = (),
    ) -> None:
        """A line is found even if it is `disorder_us` earlier or later than those around it; with None, always."""
        self.partly_searched: set[str] = set()  # the logs in which a search has ended at its limit
        self.logs = {log.name: log for log in logs}
        by_short_name, pasted = {short_host(node): node for node in nodes}, {log.name for log in logs if log.is_pasted}
        self._parser = MessageParser(fields_of, by_short_name, frozenset(other_hosts), pasted)
        self._opened: dict[str, LineTimes] = {}
        self._disorder_us = disorder_us
        self._whole_spans = WholeSpans()
        self._dated_parts = lru_cache(maxsize=1 << 14)(self._cut)  # the failures of each resource pass the whole log

    def messages(
        self,
        period: Window = ALL_TIMES,
        nodes: Collection[str] = (),
        *,
        files: Collection[str] | None = None,
        wanted: LineFilter | None = None,
        own_logs: Callable[[str], bool] = bool,
        near_words: Sequence[str] = (),
        backwards: bool = False,
        most_lines: float = inf,
        most_messages: float = inf,
        also_wanted: LineFilter | None = None,
        skipped: set[str] | None = None,
    ) -> Iterator[LogMessage]:
        """Yield the messages of a period in order of time, each once.  Lines are read as they are asked for.

        `wanted` sees the first line of a message before it is parsed, which makes it cheaper than a later filter.
        It is not asked about the lines of a service's own log, which do not name their program; `own_logs` chooses
        such logs by their paths.  `also_wanted` is asked next, about the lines of any log.
        With `near_words`, which are in lower case, stretches of a log that have none of them are passed over.
        Reading ends after about `most_lines`, wanted or not, or after `most_messages`.  If something is left then, the
        names of its logs are added to `skipped`, by default to `partly_searched`, which the report tells.
        """
        logs = [log for log in self.logs.values() if (files is None or log.name in files) and log.covers(period, nodes)]
        self._opened |= {log.name: log.open() for log in logs}
        sections = (
            _Range(times, numbers)
            for times in (log.open() for log in logs)
            for numbers, origin in (times.sections if self._disorder_us is None else times.sections_in(period))
            if not times.is_of_one_service(numbers.start) or own_logs(origin or times.file.name)
        )
        skipped = self.partly_searched if skipped is None else skipped
        search = _Search(period, wanted, also_wanted, near_words, -1 if backwards else 1)
        messages = self._in_order(sections, search, most_lines, skipped)
        if nodes:
            messages = (message for message in messages if message.node in nodes)
        messages = without_twins(messages, backwards=backwards)
        return messages if most_messages == inf else _first_messages(messages, most_messages, skipped)

    def time_of(self, source: Source) -> int | None:
        """Return the time of a line; None if it is in no log, or has no time."""
        log = self.logs.get(source.file)
        if log is None or not 1 <= source.line <= log.open().file.length:
            return None
        return log.open().time_of_line(source.line)

    def message_of(self, lines: Sequence[Evidence], time_us: int) -> LogMessage:
        """Return the message in some lines of a log.  Their text may have been masked since they were read."""
        return self._parser.message_of(self.logs[lines[0].file].open(), time_us, lines)

    def problems(self) -> list[str]:
        """Return what went wrong with the logs that were read."""
        return [f"{name}: {remark}" for name, log in self._opened.items() for remark in log.file.remarks]

    def undated_parts(self) -> list[UndatedPart]:
        """Return each service's own log that was passed over, as it has no times."""
        return [
            UndatedPart(name, numbers, origin)
            for name, log in self._opened.items()
            for numbers, origin in log.sections
            if origin
            and origin[0] == "/"
            and any(log.file.lines(numbers)[1:])
            and not any(map(log.written_time, numbers))
        ]

    def _in_order(
        self, sections: Iterable[_Range], search: _Search, lines_left: float, skipped: set[str]
    ) -> Iterator[LogMessage]:
        period, wanted, also_wanted, words, direction = search
        heap: _Heap = []
        serial = count()
        longest = _PAGE_RANGE if self._disorder_us is None and not words else _SHORT_RANGE

        def add(log: LineTimes, numbers: range, parts: int) -> None:
            for part, span in self._parts_in(period, log, numbers, parts, words):
                earliest = min(direction * span[0], direction * span[1])
                heappush(heap, (earliest, -next(serial), _Range(log, part)))

        for section in sections:
            add(section.log, section.numbers, _FIRST_RANGES)
        while heap:
            _, rank, entry = heappop(heap)
            if isinstance(entry, deque):
                yield from _first_of_run(entry, heap[0][0] if heap else inf, direction)
                _push_run(heap, entry, rank, direction)
            elif lines_left <= 0:
                skipped.add(entry.log.file.name)
            elif len(entry.numbers) > longest:
                add(entry.log, entry.numbers, 2)
            else:
                lines_left -= len(entry.numbers)
                messages = self._parser.messages_in(entry.log, entry.numbers, period, direction, wanted, also_wanted)
                messages.sort(key=attrgetter("time_us"), reverse=direction < 0)
                _push_run(heap, deque(messages), next(serial), direction)

    def _parts_in(
        self, period: Window, log: LineTimes, numbers: range, parts: int, words: Sequence[str]
    ) -> Iterator[tuple[range, tuple[float, float]]]:
        """Cut a range into `parts`, and yield those that may have lines of a period, each with the bounds of its times."""
        for part, span in self._dated_parts(log, numbers, parts):
            if (span is None or overlaps(span, period)) and may_have_words(log, part, words):
                yield part, span or (-inf, inf)

    def _cut(self, log: LineTimes, numbers: range, parts: int) -> list[tuple[range, tuple[int, int] | None]]:
        size = max(len(numbers) // parts + 1, _SHORT_RANGE // 2)
        if self._disorder_us is None:
            return [(part, self._whole_spans.span_of(log, part)) for part in log.file.cut(numbers, size)]
        return [(part, log.span_of(part, self._disorder_us)) for part in log.file.cut(numbers, size)]


def _push_run(heap: _Heap, run: _Run, rank: int, direction: int) -> None:
    if run:
        heappush(heap, (direction * run[0].time_us, rank, run))


def _first_of_run(run: _Run, next_entry_at: float, direction: int) -> list[LogMessage]:
    """Take the first message from `run`, and all others that come before the next entry of the heap."""
    messages = [run.popleft()]
    while run and direction * run[0].time_us < next_entry_at:
        messages.append(run.popleft())
    return messages


def _first_messages(messages: Iterable[LogMessage], most: float, skipped: set[str]) -> Iterator[LogMessage]:
    for number, message in enumerate(messages):
        if number >= most:
            skipped.add(message.source.file)
            return
        yield message


@per_cluster
def log_reader(data: ClusterData) -> LogReader:
    """Return the reader for reports."""
    return LogReader(input_logs(data), data.fields_of, nodes_of(data), ONE_MOMENT, data.other_hosts)


@per_cluster
def thorough_log_reader(data: ClusterData) -> LogReader:
    """Return the reader that also finds lines that are up to a minute out of order."""
    return LogReader(input_logs(data), data.fields_of, nodes_of(data), other_hosts=data.other_hosts)


@per_cluster
def complete_log_reader(data: ClusterData) -> LogReader:
    """Return the reader that finds a line wherever it stands; for that, it skims all of each log in `data` once."""
    logs = [log._replace(span=None) for log in input_logs(data)]  # the ends of a log do not bound its stray lines
    return LogReader(logs, data.fields_of, nodes_of(data), None, data.other_hosts)


def nodes_of(data: ClusterData) -> list[str]:
    """Return the nodes of the cluster, and other hosts whose files were given."""
    return sorted({*known_nodes(data), *(entry.node for entry in data.inputs if entry.node)})
