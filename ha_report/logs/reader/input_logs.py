"""Finds the logs among the inputs, and opens each when it is first needed, with the offsets that the scanner has noted."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator
from datetime import datetime, timezone
from functools import cache, partial
from itertools import pairwise, takewhile
from pathlib import Path
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.model.core import PARTLY_READ, Event, InputFile
from ha_report.cluster.time_tolerances import AROUND_WINDOW
from ha_report.files.compression import is_compressed
from ha_report.files.safe_regex import lazy_compile
from ha_report.files.vendor_traces import is_vendor_trace, may_hold_traces
from ha_report.logs.lines.quotes import LineOffsets
from ha_report.logs.reader.line_times import LineTimes, overlaps
from ha_report.logs.reader.text_file import (
    TextFile,
    TextPage,
    bytes_of_file,
    page_in_memory,
    pages_of,
    unpacked_pages,
)
from ha_report.times import microseconds

MAX_UNPACKED_BYTES = 32 << 20  # of a compressed log that a report unpacks a second time
_NAME_OF_A_LOG = lazy_compile(r"/(?:logs?|trace)/|(?:log|\.out|\.err|\.trc)(?:[.-]\d+)*(?:\.\w{2,3})?$")


class InputLog(NamedTuple):
    """A log that may not be open yet."""

    name: str
    open: Callable[[], LineTimes]
    writers: frozenset[str | None] = frozenset()  # empty: any node may have written to it
    span: tuple[int, int] | None = None  # None: it may have lines of any time
    is_partial: bool = False  # only the lines around its events are at hand

    @classmethod
    def of(cls, times: LineTimes) -> "InputLog":
        """Return a log that is open already."""
        return cls(times.file.name, lambda: times)

    def covers(self, period: Window, nodes: Collection[str]) -> bool:
        """Say whether it may have lines of a period and of one of `nodes`; none means any."""
        if nodes and self.writers and self.writers.isdisjoint(nodes):
            return False
        return self.span is None or overlaps(self.span, period)


def input_logs(data: ClusterData, *, unpacks_all: bool) -> list[InputLog]:
    """Return the inputs that are logs, also those of programs that ha-report does not know."""
    logs = []
    for entry in data.inputs:
        path = data.quotes.path_of(entry.path)
        is_readable = entry.skipped is None or entry.skipped.startswith(PARTLY_READ)
        if path is None or not is_readable or not (is_known_log(entry) or _NAME_OF_A_LOG.search(entry.path)):
            continue
        is_packed = data.quotes.is_compressed(entry.path)
        is_partial = is_packed and entry.bytes > MAX_UNPACKED_BYTES and not unpacks_all
        writers = {event.writer for event in _events_by_file(data)[entry.path]}
        log = InputLog(
            name=entry.path,
            open=cache(partial(_open, data, entry, path, is_partial=is_partial)),
            writers=frozenset(filter(None, (entry.node, *writers))),
            span=_span_of(entry) if is_packed else None,
            is_partial=is_partial,
        )
        if is_vendor_trace(entry.path):
            log = log._replace(writers=frozenset())  # its storage may be shared
        if is_known_log(entry) or log.open().has_dated_lines:
            logs.append(log)
    return logs


def is_known_log(entry: InputFile) -> bool:
    """Say whether the parsers have dated a file's lines, or the collector has put logs into it."""
    return (entry.is_log and entry.first_time_us is not None) or may_hold_traces(entry.path)


def line_times_of(data: ClusterData, file: TextFile, name: str) -> LineTimes:
    """Return the times of the lines in a text of the input `name`."""
    events = [(event.line, event.time_us) for event in _events_by_file(data)[name] if event.time_us is not None]
    times = LineTimes(file, sorted(events), data.zone, end_of_logs(data))
    times.writer_of_trace = partial(_writer_of_trace, data, file.node)
    return times


def _writer_of_trace(data: ClusterData, holder: str | None, path: str, time_us: int) -> str | None:
    from ha_report.logs.reader.trace_writers import writer_of  # noqa: PLC0415

    return writer_of(data, holder, path, time_us)


def end_of_logs(data: ClusterData) -> int:
    """Return the last time in the files; the present if they have none."""
    return data.window_us[1] or microseconds(datetime.now(timezone.utc))


@per_cluster
def _events_by_file(data: ClusterData) -> defaultdict[str, list[Event]]:
    events = defaultdict(list)
    for event in data.event_rows:
        events[event.file].append(event)
    return events


def _span_of(entry: InputFile) -> tuple[int, int] | None:
    if entry.first_time_us is None or entry.last_time_us is None:
        return None
    return entry.first_time_us - AROUND_WINDOW, entry.last_time_us + AROUND_WINDOW


def _open(data: ClusterData, entry: InputFile, path: Path, *, is_partial: bool) -> LineTimes:
    offsets = data.quotes.offsets_of(entry.path)
    file = TextFile(entry.path, entry.node, entry.format, line_map=data.line_maps.get(entry.path))
    try:
        if is_partial:
            file.pages = [page_in_memory(first, text) for first, text in offsets.kept.chunks()]
        elif offsets.checkpoints:
            file.pages = list(_pages_between_checkpoints(path, offsets))
            file.offsets = offsets
        else:
            file.pages = unpacked_pages(path) if is_compressed(path) else list(pages_of(path))
    except OSError as error:
        file.remarks.append(f"cannot be read again: {error.strerror}")
    return line_times_of(data, file, entry.path)


def _pages_between_checkpoints(path: Path, offsets: LineOffsets) -> Iterator[TextPage]:
    read = bytes_of_file(path)
    for (begin, before), (end, last) in pairwise(offsets.checkpoints):
        if last > before:
            yield TextPage(read, begin, end - begin, before + 1, last - before)
    begin, before = offsets.checkpoints[-1]
    yield from takewhile(lambda page: page.first <= offsets.total, pages_of(path, begin, before + 1))
