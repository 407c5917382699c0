"""Caches event lines and their context while a compressed log is read.

Otherwise, quoting them would decompress the file again from its beginning.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.files.kept_lines import MAX_KEPT_LINE_BYTES, KeptLines
from ha_report.incident.lines.quotes import CONTEXT_LINES
from parsers.logs.newlines import Buffer

_TAIL = 1 << 15  # bytes before the current block that are available for the lines before an event
_USUAL_LENGTH = 160  # initial estimate of the bytes per line
_WIDEN = 8  # growth factor when the estimate is too small


class _Event(NamedTuple):
    line: int
    begin: int  # byte offset of the line
    reach: int  # lines to keep before it and after it


class ContextRecorder:
    """Observes the blocks of a log as they are scanned, and caches the lines around events."""

    def __init__(self, kept: KeptLines, most_bytes: int) -> None:
        self._kept = kept
        self._bytes_left = most_bytes
        self._low_water_mark = most_bytes // 3  # with fewer bytes left, only the lines that a quote needs are kept
        self._events: list[_Event] = []  # of the current block
        self._tail = b""  # the last lines before the current block
        self._size = 0  # bytes of all blocks before the current one
        self._until = 1  # the line after the last one to keep; it may appear in the next block
        # The latest range of kept lines: its first line, the line after it, and the bytes before that line.
        self._first, self._next, self._next_begin = 1, 1, 0

    def note(self, line: int, begin: int, reach: int = CONTEXT_LINES) -> None:
        """Note an event in the current block by its line number and byte offset."""
        if self._bytes_left > 0:
            self._events.append(
                _Event(line, begin, reach if self._bytes_left > self._low_water_mark else min(reach, CONTEXT_LINES))
            )

    def watch(self, blocks: Iterable[Buffer]) -> Iterator[Buffer]:
        """Yield the blocks unchanged; keep the lines around the events that were noted in each."""
        for block in blocks:
            yield block
            self._keep(block)

    def _keep(self, block: Buffer) -> None:
        if self._events or self._until > self._next:
            self._add(block, self._size)
            for event, first, end in _merged_ranges(self._events):
                self._add_range(block, event, first, end)
            self._events.clear()
        self._size += len(block)
        tail = bytes(block[-_TAIL:]) if len(block) >= _TAIL else self._tail + bytes(block)
        # The first line of a shortened tail is left out, as its beginning may be missing.
        self._tail = tail if len(tail) <= _TAIL and len(block) <= _TAIL else tail[-_TAIL:].partition(b"\n")[2]

    def _add_range(self, block: Buffer, event: _Event, first: int, end: int) -> None:
        """Keep the lines from `first` until before `end` that are not kept yet; `event` is the first event in them."""
        if not (self._first <= first <= self._next and self._next_begin >= self._size):
            begin, line = _find_back(block, event.begin - self._size, event.line, first)
            if line > first:
                begin, line = _find_back(self._tail, len(self._tail), line, first)
                begin -= len(self._tail)
            if not self._first <= line <= self._next:
                self._bytes_left += self._kept.cut(line)  # the latest range has gaps, or ends before this line
                end = max(end, self._next)
                self._first = self._next = line
                self._next_begin = self._size + begin
        self._until = max(self._until, end)
        if self._next_begin < self._size:
            self._add(self._tail, self._size - len(self._tail))
        self._add(block, self._size)

    def _add(self, data: Buffer, before: int) -> None:
        """Cache the pending lines that are in `data`, which starts at byte offset `before`."""
        begin, wanted = max(self._next_begin - before, 0), self._until - self._next
        if wanted > 0 and begin < len(data):
            text, count, longest = _slice_lines(data, begin, wanted)
            self._bytes_left -= self._kept.add(self._next, text, overlong=longest > MAX_KEPT_LINE_BYTES)
            self._next, self._next_begin = self._next + count, before + begin + len(text)


def _find_back(data: Buffer, offset: int, line: int, first: int) -> tuple[int, int]:
    """Return where the line `first` begins, and its number, searching back from `line`, which begins at `offset`.

    If the data begins later than that, return its first line.
    """
    wanted = line - first
    if wanted <= 0:
        return offset, line
    width = wanted * _USUAL_LENGTH
    while True:
        begin = max(offset - width, 0)
        lines = bytes(data[begin:offset]).rsplit(b"\n", wanted + 1)  # the last one is empty
        if len(lines) == wanted + 2:
            return begin + len(lines[0]) + 1, first
        if not begin:
            return 0, line - len(lines) + 1
        width *= _WIDEN


def _slice_lines(data: Buffer, begin: int, wanted: int) -> tuple[bytes, int, int]:
    """Return up to `wanted` lines from the byte `begin` on, their number, and the length of the longest."""
    width = wanted * _USUAL_LENGTH
    while True:
        text = bytes(data[begin : begin + width])
        lines = text.split(b"\n", wanted)
        if len(lines) > wanted or begin + width >= len(data):
            break
        width *= _WIDEN
    rest = lines.pop() if len(lines) > wanted or not lines[-1] else b""
    return text[: len(text) - len(rest)], len(lines), max(map(len, lines))


def _merged_ranges(events: list[_Event]) -> Iterator[tuple[_Event, int, int]]:
    """Yield the ranges of lines around `events`: the first event of each, its first line, and the line after it."""
    ranges: list[tuple[_Event, int, int]] = []
    for event in events:
        first, end = max(event.line - event.reach, 1), event.line + event.reach + 1
        first_event = event
        while ranges and ranges[-1][2] >= first:
            first_event, earlier_first, earlier_end = ranges.pop()
            first, end = min(first, earlier_first), max(end, earlier_end)
        ranges.append((first_event, first, end))
    yield from ranges
