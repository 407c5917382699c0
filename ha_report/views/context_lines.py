"""Collects the context of each quoted line: its neighbours, and what other nodes logged at the same time.

This happens while the inputs are still open, because the page must be self-contained.

Only events have a parsed time.  Any other line is dated from the nearest event of its file, by the difference between
their printed timestamps.  This also corrects it for the node's time zone and clock offset.
"""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import cache
from heapq import merge
from itertools import count, groupby, islice, takewhile
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import has_time
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.quotes import CONTEXT_LINES
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import instant, microseconds
from ha_report.evidence.routine import baseline
from ha_report.files.vendor_traces import is_vendor_trace
from ha_report.logs.lines.message_form import is_complaint
from ha_report.logs.reader.merged_logs import log_reader
from reports.content.report_data import ContextLine, LineContext, Report

MAX_LINES_OF_OTHER_NODE = 3
LONGEST_NEIGHBOUR = 300  # characters; the diff of a CIB may have thousands
MAX_SCANNED_BYTES = 2 << 30  # bytes of logs that are read again for all proofs of a report
DAY_US = 86_400_000_000
TIME_OF_DAY = lazy_compile(r"(?<!\d)(\d\d):(\d\d):(\d\d)(?:[.,](\d{1,6}))?(?!\d)")
TIMESTAMP_SEARCH_LENGTH = 80  # characters in which a line has its time
# Limits that keep the page small.
MAX_QUOTED_LINES = 80
MAX_OTHER_NODES = 2


class LineRange(NamedTuple):
    """Neighbouring lines of a file."""

    file: str
    first: int
    last: int


class TimedLine(NamedTuple):
    """A line with its time and node."""

    time_us: int
    node: str
    context: ContextLine


class ContextReader:
    """Reads lines of the inputs again, with their times, until MAX_SCANNED_BYTES are read."""

    def __init__(self, data: ClusterData) -> None:
        self._quotes = data.quotes
        self._inputs = {entry.path: entry for entry in data.inputs}
        self._bytes_left = MAX_SCANNED_BYTES
        self._events: dict[str, list[TimedEvent]] = defaultdict(list)  # those with a time, by file
        for event in data.event_rows:
            if has_time(event):
                self._events[event.file].append(event)
        # The events of a file: in file order, by line number, and in order of time.
        self.events_in_file = cache(lambda file: sorted(self._events.get(file, ()), key=attrgetter("line")))
        self._events_by_line = cache(lambda file: {event.line: event for event in self.events_in_file(file)})
        self._events_by_time = cache(lambda file: sorted(self.events_in_file(file), key=attrgetter("time_us")))

    def timed_lines(self, line_range: LineRange, quoted: int | None = None) -> list[TimedLine]:
        """Return a range of log lines with their times; [] if the file is not a log.  `quoted` is a line number."""
        if not self.events_in_file(line_range.file):
            return []
        return list(self._with_times(self._read(line_range), quoted))

    def ranges_on_other_nodes(self, neighbours: list[TimedLine]) -> Iterator[LineRange]:
        """Yield the line ranges that other nodes logged at the time of the quoted line, from their longest logs."""
        for moment in (line.time_us for line in neighbours if line.context.quoted):
            covered = {line.node for line in neighbours if abs(line.time_us - moment) <= ROUNDING}
            for node, file in self._longest_logs().items():
                numbers = sorted({line.line for line in nearest_by_time(self._events_by_time(file), moment)})
                if numbers and node not in covered:
                    following = takewhile(numbers.__contains__, count(numbers[0]))
                    yield LineRange(file, numbers[0], max(following))

    def _longest_logs(self) -> dict[str, str]:
        """Return for each node the log with the most events."""
        longest: dict[str, str] = {}
        for file, _ in sorted(self._events.items(), key=lambda item: len(item[1])):
            entry = self._inputs.get(file)
            if entry and entry.node:
                longest[entry.node] = file
        return longest

    def read_ahead(self, wanted: Iterable[LineRange]) -> None:
        """Prefetch line ranges of compressed logs in one pass per file, since seeking back decompresses it again."""
        for file, line_ranges in groupby(sorted(set(wanted)), key=lambda line_range: line_range.file):
            numbers = ((first, last) for _, first, last in line_ranges)
            missing = self._quotes.ranges_needing_full_read(file, numbers)
            if missing and self._try_spend_budget(LineRange(file, 1, max(last for _, last in missing))):
                self._quotes.read_ahead(file, missing)

    def lines_in_document(self, quoted: Evidence) -> tuple[ContextLine, ...]:
        """Return a quoted line of a file that is not a log, with its neighbours."""
        lines = self._read(range_around(quoted))
        return tuple(context_line(line, quoted=line.line == quoted.line) for line in lines if line.text.strip())

    def _read(self, line_range: LineRange) -> list[Evidence]:
        """Return the lines of a range, or [] if reading them would exceed the budget."""
        file, first, last = line_range
        if not (self._quotes.is_cached(file, first, last) or self._try_spend_budget(line_range)):
            return []
        return self._quotes.line_range(file, first, last)

    def _try_spend_budget(self, line_range: LineRange) -> bool:
        """Subtract the bytes needed to read a range from the budget. Return False if too few are left."""
        file, first, last = line_range
        entry = self._inputs.get(file)
        if not entry:
            return True
        lines = min(last, entry.lines) - (first - 1) + self._quotes.distance(file, first)
        cost = entry.bytes * lines // max(entry.lines, 1)
        if cost > self._bytes_left:
            return False
        self._bytes_left -= cost
        return True

    def _with_times(self, lines: list[Evidence], quoted: int | None) -> Iterator[TimedLine]:
        """Yield neighbouring lines with their times; a line without a clock time has that of the line before it."""
        if not lines:
            return
        events_in_file, by_number = self.events_in_file(lines[0].file), self._events_by_line(lines[0].file)
        anchor = next(
            (by_number[line.line] for line in lines if line.line in by_number),
            nearest_by_line(events_in_file, lines[0].line),
        )
        anchor_clock = next((clock_time(line.text) for line in lines if line.line == anchor.line), None)
        entry = self._inputs.get(lines[0].file)
        previous, node = anchor.time_us, (entry and entry.node) or anchor.writer or "?"
        for line in lines:
            event, clock = by_number.get(line.line), clock_time(line.text)
            time_us = previous
            if event:
                time_us, node, anchor, anchor_clock = event.time_us, event.writer or node, event, clock
            elif clock is not None and anchor_clock is not None:
                time_us = anchor.time_us + clock_difference(clock, anchor_clock)
            previous = monotonic_time(time_us, previous)
            if line.line == quoted or line.text.strip():
                yield TimedLine(previous, node, context_line(line, quoted=line.line == quoted))


def context_line(line: Evidence, *, quoted: bool) -> ContextLine:
    """Return a context line; a long neighbour is cut between words, as masking would not recognise half a secret."""
    if quoted or len(line.text) <= LONGEST_NEIGHBOUR:
        return ContextLine(line, quoted)
    beginning = line.text[: LONGEST_NEIGHBOUR + 1].rsplit(" ", 1)[0][:LONGEST_NEIGHBOUR]
    return ContextLine(Evidence(line.file, line.line, f"{beginning} …"), quoted)


def range_around(line: Evidence) -> LineRange:
    """Return the range of a line and its neighbours."""
    return LineRange(line.file, max(line.line - CONTEXT_LINES, 1), line.line + CONTEXT_LINES)


def nearest_by_line(events: list[TimedEvent], line: int) -> TimedEvent:
    """Return the event closest to line number `line`; `events` are in file order."""
    after = bisect_left(events, line, key=lambda candidate: candidate.line)
    return min(events[max(after - 1, 0) : after + 1], key=lambda candidate: abs(candidate.line - line))


def nearest_by_time(events: list[TimedEvent], moment: int) -> list[TimedEvent]:
    """Return a few events at about the time `moment`, the closest first."""
    begin, end = (
        bisect_left(events, moment + offset, key=attrgetter("time_us")) for offset in (-ROUNDING, ROUNDING + 1)
    )
    return sorted(events[begin:end], key=lambda line: abs(line.time_us - moment))[:MAX_LINES_OF_OTHER_NODE]


def monotonic_time(time_us: int, previous: int) -> int:
    """Return `time_us`, raised to `previous` if both are in the same second, since agents log no fractions."""
    if time_us < previous and time_us // 1_000_000 == previous // 1_000_000:
        return previous
    return time_us


def clock_time(text: str) -> int | None:
    """Return the clock time with which a line begins, in microseconds of its day."""
    match = TIME_OF_DAY.search(text, 0, TIMESTAMP_SEARCH_LENGTH)
    if not match:
        return None
    hours, minutes, seconds, fraction = match.groups()
    return (int(hours) * 3600 + int(minutes) * 60 + int(seconds)) * 1_000_000 + int((fraction or "0").ljust(6, "0"))


def clock_difference(clock: int, other: int) -> int:
    """Return how long a clock time is after another, which may be on the other side of midnight."""
    return (clock - other + DAY_US // 2) % DAY_US - DAY_US // 2


def line_contexts(data: ClusterData, quoted: Iterable[Evidence]) -> dict[Evidence, LineContext]:
    """Return the context of each of the first quoted lines."""
    first_quoted, reader = list(dict.fromkeys(quoted))[:MAX_QUOTED_LINES], ContextReader(data)
    first_quoted = [line for line in first_quoted if not _is_in_trace(data, line)]
    reader.read_ahead(range_around(line) for line in first_quoted if reader.events_in_file(line.file))
    neighbours = {line: reader.timed_lines(range_around(line), line.line) for line in first_quoted}
    other_ranges = {
        line: list(islice(reader.ranges_on_other_nodes(lines), MAX_OTHER_NODES)) for line, lines in neighbours.items()
    }
    reader.read_ahead(line_range for line_ranges in other_ranges.values() for line_range in line_ranges)
    contexts = {}
    for line in first_quoted:
        if neighbours[line]:
            contexts[line] = _merged_log_context(reader, neighbours[line], other_ranges[line])
        else:
            contexts[line] = LineContext(None, None, reader.lines_in_document(line))
    return {line: context for line, context in contexts.items() if context.lines}


def _is_in_trace(data: ClusterData, line: Evidence) -> bool:
    """Say whether a line is from a vendor's trace, whose other lines may hold business data."""
    if is_vendor_trace(line.file):
        return True
    log = log_reader(data).logs.get(line.file) if line.file.endswith(".txt") else None  # only these have sections
    return log is not None and is_vendor_trace(log.open().section_at(line.line).origin)


def _merged_log_context(
    reader: ContextReader, neighbours: list[TimedLine], other_ranges: Iterable[LineRange]
) -> LineContext:
    """Merge the neighbours of a quoted line with the lines of other nodes, in order of time."""
    others = sorted(
        (line for line_range in other_ranges for line in reader.timed_lines(line_range)), key=attrgetter("time_us")
    )
    quoted = next((line for line in neighbours if line.context.quoted), neighbours[0])
    lines = tuple(
        line.context._replace(node=line.node) for line in merge(neighbours, others, key=attrgetter("time_us"))
    )
    return LineContext(instant(quoted.time_us), quoted.node, lines)


def with_routine_marked(data: ClusterData, report: Report) -> dict[Evidence, LineContext]:
    """Mark the cluster's routine messages around the proofs of the headlines.  A line that shows a fact is never routine."""
    proof = {*report.headline.evidence, *(line for tab in report.tabs for line in tab.answer.headline.evidence)}
    cited = {line[:2] for line in proof}.union(source for fact, _ in report.facts for source in fact.sources)
    contexts = dict(report.contexts)
    for line, context in report.contexts.items():
        if line not in proof or context.time is None or line.file not in log_reader(data).logs:
            continue
        entries = list(context.lines)
        for index, entry in enumerate(entries):
            if entry.line.file == line.file and entry.line[:2] not in cited:
                entries[index] = entry._replace(is_routine=_is_routine(data, entry.line, microseconds(context.time)))
        contexts[line] = context._replace(lines=tuple(entries))
    return contexts


def _is_routine(data: ClusterData, line: Evidence, time_us: int) -> bool:
    """Ask the baseline, except for a complaint: old versions log an agent's errors at the level info."""
    message = log_reader(data).message_of([line], time_us)
    return message.is_from_cluster and not is_complaint(message.text) and baseline(data).is_routine(message)
