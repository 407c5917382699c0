"""Caches event lines and their context while a compressed log is read.

Otherwise, quoting them would decompress the file again from its beginning.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.cluster.quotes import CONTEXT_LINES
from ha_report.files.kept_lines import MAX_KEPT_LINE_BYTES, KeptLines
from parsers.logs.newlines import Buffer

_TAIL_BYTES = 1 << 15  # bytes before the current block that are available for the lines before an event
_ESTIMATED_LINE_BYTES = 160  # initial estimate of the bytes per line
_GROWTH_FACTOR = 8  # growth factor when the estimate is too small


class _Event(NamedTuple):
    line: int
    begin: int  # byte offset of the line
    context_lines: int  # lines to keep before it and after it


class ContextRecorder:
    """Observes the blocks of a log as they are scanned, and caches the lines around events."""

    def __init__(self, kept: KeptLines, max_bytes: int) -> None:
        self._kept = kept
        self._bytes_left = max_bytes
        self._low_water_mark = max_bytes // 3  # with fewer bytes left, only the lines that a quote needs are kept
        self._events: list[_Event] = []  # of the current block
        self._tail = b""  # the last lines before the current block
        self._block_offset = 0  # bytes of all blocks before the current one
        self._end_line = 1  # the line after the last one to keep; it may appear in the next block
        # The latest range of kept lines: its first line, the line after it, and the bytes before that line.
        self._first_line, self._next_line, self._next_offset = 1, 1, 0

    def note(self, line: int, begin: int, context_lines: int = CONTEXT_LINES) -> None:
        """Note an event in the current block by its line number and byte offset."""
        if self._bytes_left <= self._low_water_mark:
            context_lines = min(context_lines, CONTEXT_LINES)
        if self._bytes_left > 0:
            self._events.append(_Event(line, begin, context_lines))

    def watch(self, blocks: Iterable[Buffer]) -> Iterator[Buffer]:
        """Yield the blocks unchanged; keep the lines around the events that were noted in each."""
        for block in blocks:
            yield block
            self._cache_context(block)

    def _cache_context(self, block: Buffer) -> None:
        if self._events or self._end_line > self._next_line:
            self._cache_pending(block, self._block_offset)
            for event, first, end in _merged_ranges(self._events):
                self._add_range(block, event, first, end)
            self._events.clear()
        self._block_offset += len(block)
        tail = bytes(block[-_TAIL_BYTES:]) if len(block) >= _TAIL_BYTES else self._tail + bytes(block)
        if max(len(tail), len(block)) > _TAIL_BYTES:
            tail = tail[-_TAIL_BYTES:].partition(b"\n")[2]  # the beginning of the first line may be missing
        self._tail = tail

    def _add_range(self, block: Buffer, event: _Event, first: int, end: int) -> None:
        """Keep the lines from `first` until before `end` that are not kept yet; `event` is the first event in them."""
        if not (self._first_line <= first <= self._next_line and self._next_offset >= self._block_offset):
            begin, line = _find_earlier_line(block, event.begin - self._block_offset, event.line, first)
            if line > first:
                begin, line = _find_earlier_line(self._tail, len(self._tail), line, first)
                begin -= len(self._tail)
            if not self._first_line <= line <= self._next_line:
                self._bytes_left += self._kept.cut(line)  # the latest range has gaps, or ends before this line
                end = max(end, self._next_line)
                self._first_line = self._next_line = line
                self._next_offset = self._block_offset + begin
        self._end_line = max(self._end_line, end)
        if self._next_offset < self._block_offset:
            self._cache_pending(self._tail, self._block_offset - len(self._tail))
        self._cache_pending(block, self._block_offset)

    def _cache_pending(self, data: Buffer, data_offset: int) -> None:
        """Cache the pending lines that are in `data`, which starts at byte offset `data_offset`."""
        begin, line_count = max(self._next_offset - data_offset, 0), self._end_line - self._next_line
        if line_count > 0 and begin < len(data):
            text, count, longest = _slice_lines(data, begin, line_count)
            self._bytes_left -= self._kept.add(self._next_line, text, overlong=longest > MAX_KEPT_LINE_BYTES)
            self._next_line, self._next_offset = self._next_line + count, data_offset + begin + len(text)


def _find_earlier_line(data: Buffer, offset: int, line: int, first: int) -> tuple[int, int]:
    """Return where the line `first` begins, and its number, searching back from `line`, which begins at `offset`.

    If the data begins later than that, return its first line.
    """
    line_count = line - first
    if line_count <= 0:
        return offset, line
    width = line_count * _ESTIMATED_LINE_BYTES
    while True:
        begin = max(offset - width, 0)
        lines = bytes(data[begin:offset]).rsplit(b"\n", line_count + 1)  # the last one is empty
        if len(lines) == line_count + 2:
            return begin + len(lines[0]) + 1, first
        if not begin:
            return 0, line - len(lines) + 1
        width *= _GROWTH_FACTOR


def _slice_lines(data: Buffer, begin: int, line_count: int) -> tuple[bytes, int, int]:
    """Return up to `line_count` lines from the byte `begin` on, their number, and the length of the longest."""
    width = line_count * _ESTIMATED_LINE_BYTES
    while True:
        text = bytes(data[begin : begin + width])
        lines = text.split(b"\n", line_count)
        if len(lines) > line_count or begin + width >= len(data):
            break
        width *= _GROWTH_FACTOR
    rest = lines.pop() if len(lines) > line_count or not lines[-1] else b""
    return text[: len(text) - len(rest)], len(lines), max(map(len, lines))


def _merged_ranges(events: list[_Event]) -> Iterator[tuple[_Event, int, int]]:
    """Yield the ranges of lines around `events`: the first event of each, its first line, and the line after it."""
    ranges: list[tuple[_Event, int, int]] = []
    for event in events:
        first, end = max(event.line - event.context_lines, 1), event.line + event.context_lines + 1
        first_event = event
        while ranges and ranges[-1][2] >= first:
            first_event, earlier_first, earlier_end = ranges.pop()
            first, end = min(first, earlier_first), max(end, earlier_end)
        ranges.append((first_event, first, end))
    yield from ranges
