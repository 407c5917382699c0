"""Fetches lines of the input files by their numbers, to quote them.  Searching a log is left to `logs.reader`."""

from array import array
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import Path
from typing import BinaryIO

from ha_report.cluster.model.core import Evidence, Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.compression import DECOMPRESSION_ERRORS, open_decompressed
from ha_report.files.kept_lines import KeptLines

MAX_QUOTE_LENGTH = 2000  # characters of a line that are quoted
CONTEXT_LINES = 3  # lines before and after a proof that are quoted with it
NEARBY_LINES = 120  # lines before and after a failure in which its cause is searched
_BLOCK_SIZE, _SMALL_BLOCK_SIZE = 1 << 16, 1 << 12  # bytes per read: in general, and if the line's offset is known
_QUOTED_BYTES = 4 * MAX_QUOTE_LENGTH  # enough for that many characters of UTF-8
# crm_mon up to 2.0 breaks the line of a failure before its time (print_failed_action and print_stonith_action of crm_mon).
_WRAPPED_LINE = lazy_compile(r".* (?:status|origin)=.*,")
_CONTINUATION = lazy_compile(r"\s+(?:last-rc-change|last-failed|last-successful|completed)=")
_MAX_LINES_BACKWARDS = 300  # up to this distance, reading backwards from a known offset is faster


@dataclass(repr=False)
class LineOffsets:
    """Where lines of a file begin, so that a quote need not read the file from its beginning."""

    # Sorted checkpoints: a byte offset, and the number of lines before it.  Empty for a compressed file.
    checkpoints: list[tuple[int, int]] = field(default_factory=list)
    # The line numbers of events, in order, and their byte offsets; only if `checkpoints` is not empty.
    lines: array[int] = field(default_factory=lambda: array("q"))
    begins: array[int] = field(default_factory=lambda: array("q"))
    # Of a compressed file, the lines of events and some around them: it can be read only from its beginning.
    kept: KeptLines = field(default_factory=KeptLines)
    total: int = 0  # lines of the file

    def cached_lines(self, first: int, last: int) -> list[bytes] | None:
        """Return the lines from `first` to `last`, as far as the file goes; None unless all of them are kept."""
        return self.kept.lines(first, min(last, self.total)) if self.kept else None

    def before(self, line: int) -> tuple[int, int]:
        """Return the last known line start at or before `line`, as the numbers of bytes and lines before it."""
        checkpoint, event = (
            bisect_right(self.checkpoints, line - 1, key=lambda offset: offset[1]),
            bisect_right(self.lines, line),
        )
        position = self.checkpoints[checkpoint - 1] if checkpoint else (0, 0)
        if event:
            return max(position, (self.begins[event - 1], self.lines[event - 1] - 1))
        return position

    def after(self, line: int) -> tuple[int, int] | None:
        """Like `before`, for the first known line start at or after `line`; None if there is none."""
        event = bisect_left(self.lines, line)
        if event < len(self.lines):
            return self.begins[event], self.lines[event] - 1
        return None


class Quotes:
    """The lines of the input files, by the names of the files in the report."""

    def __init__(self, paths: Mapping[str, Path], offsets: Mapping[str, LineOffsets] | None = None) -> None:
        self._paths = paths
        self._offsets = defaultdict(LineOffsets, offsets or {})
        self._checkpoints: dict[str, list[tuple[int, int]]] = {}  # for files without known offsets
        self._prefetched: dict[tuple[str, int, int], tuple[str, ...]] = {}
        self._lines = lru_cache(maxsize=4096)(self._read)

    def evidence(self, source: Source) -> Evidence:
        """Return the line at `source` as proof; with an empty text if it can no longer be read."""
        text = "".join(self._lines(source.file, source.line, source.line))
        if text.endswith(",") and _WRAPPED_LINE.fullmatch(text):
            text += self._continuation(source)
        return Evidence(source.file, source.line, text)

    def _continuation(self, source: Source) -> str:
        """Return the next line if it is the rest of the line at `source`, with one blank before it."""
        following = "".join(self._lines(source.file, source.line + 1, source.line + 1))
        return f" {following.strip()}" if _CONTINUATION.match(following) else ""

    def line_range(self, file: str, first: int, last: int) -> list[Evidence]:
        """Return all lines from `first` to `last`."""
        return [Evidence(file, number, text) for number, text in enumerate(self._lines(file, first, last), first)]

    def path_of(self, file: str) -> Path | None:
        """Return where the text of an input is."""
        return self._paths.get(file)

    def offsets_of(self, file: str) -> LineOffsets:
        """Return where lines of an input begin."""
        return self._offsets[file]

    def line_count(self, file: str) -> int:
        """Return how many lines a log has; 0 for any other file."""
        return self._offsets[file].total

    def distance(self, file: str, line: int) -> int:
        """Return how many lines must be read to get to `line`."""
        return line - 1 - self._offsets[file].before(line)[1]

    def is_cached(self, file: str, first: int, last: int) -> bool:
        """Say whether the lines from `first` to `last` are known without reading the file."""
        return (file, first, last) in self._prefetched or self._offsets[file].cached_lines(first, last) is not None

    def ranges_needing_full_read(self, file: str, ranges: Iterable[tuple[int, int]]) -> list[tuple[int, int]]:
        """Return the ranges of lines that can be reached only by reading the file from its beginning."""
        if not self.is_compressed(file):
            return []
        return [line_range for line_range in ranges if not self.is_cached(file, *line_range)]

    def is_compressed(self, file: str) -> bool:
        """Say whether a file has no known line offsets, so that it must be read from its beginning."""
        return not self._offsets[file].checkpoints

    def read_ahead(self, file: str, wanted: Iterable[tuple[int, int]]) -> None:
        """Prefetch the `wanted` ranges of a compressed file in one pass.

        Ranges that can no longer be read are empty.
        """
        ranges = sorted(self.ranges_needing_full_read(file, wanted))
        self._prefetched |= {(file, first, last): () for first, last in ranges}
        path = self._paths.get(file)
        if path is None or not ranges:
            return
        with suppress(*DECOMPRESSION_ERRORS), open_decompressed(path) as stream:
            lines = _LineReader(stream, 1, _BLOCK_SIZE)
            for first, last in ranges:
                self._prefetched[file, first, last] = lines.line_range(first, last)

    def _read(self, file: str, first: int, last: int) -> tuple[str, ...]:
        """Return the lines from `first` to `last`."""
        if (file, first, last) in self._prefetched:
            return self._prefetched[file, first, last]
        path, offsets = self._paths.get(file), self._offsets[file]
        kept = offsets.cached_lines(first, last)
        if kept is not None:
            return _decoded(kept)
        if path is None:
            return ()
        try:
            # A file with known offsets is not compressed, so that need not be checked.
            with path.open("rb", buffering=0) if offsets.checkpoints else open_decompressed(path) as stream:
                checkpoints = self._checkpoints.setdefault(file, [(0, 0)])
                begin, before = max(offsets.before(first), _checkpoint_before(checkpoints, first))
                after = offsets.after(first)
                if after is not None and after[1] + 1 - first < min(first - 1 - before, _MAX_LINES_BACKWARDS):
                    begin, before = _offset_lines_back(stream, after[0], after[1] + 1 - first), first - 1
                stream.seek(begin)
                block = _SMALL_BLOCK_SIZE if before + 1 == first else _BLOCK_SIZE
                lines = _LineReader(stream, before + 1, block, begin)
                texts = lines.line_range(first, last)
                checkpoints.extend(offset for offset in lines.checkpoints if offset > checkpoints[-1])
                return texts
        except DECOMPRESSION_ERRORS:
            return ()


def _checkpoint_before(checkpoints: list[tuple[int, int]], line: int) -> tuple[int, int]:
    return checkpoints[bisect_right(checkpoints, line - 1, key=lambda offset: offset[1]) - 1]


def _offset_lines_back(stream: BinaryIO, begin: int, lines: int) -> int:
    """Return the byte at which the line begins that is `lines` lines before the line at `begin`."""
    size = _SMALL_BLOCK_SIZE
    while True:
        start = max(begin - size, 0)
        stream.seek(start)
        block = stream.read(begin - start)
        if block.count(b"\n") > lines:
            return start + len(block.rsplit(b"\n", lines + 1)[0]) + 1
        if not start:
            return 0
        size *= 4


class _LineReader:
    """Reads the lines of a stream in blocks: a log can have a gigabyte, and a single line forty megabytes."""

    def __init__(self, stream: BinaryIO, number: int, block_size: int, begin: int = 0) -> None:
        self._stream, self._block_size = stream, block_size
        self._offset = begin  # bytes of the file before what is read next
        self._last_line_offset = begin  # bytes before the last line that was begun
        self._last_line_size = 0  # bytes of that line in the block
        self.checkpoints: list[tuple[int, int]] = []  # where blocks began: bytes and lines of the file before them
        self._first_line = number  # of the first line in the block
        self._block, self._newlines = b"", 0  # what was read, without the rest of very long lines

    def line_range(self, first: int, last: int) -> tuple[str, ...]:
        """Return the lines from `first` to `last`; `first` must not decrease from one call to the next."""
        while self._newlines < first - self._first_line:
            self._drop_whole_lines()
            if not self._read():
                break
        while self._newlines <= last - self._first_line and self._read():
            pass
        begin, end = first - self._first_line, last - self._first_line + 1
        return _decoded(self._block.split(b"\n", end)[begin:end])

    def _drop_whole_lines(self) -> None:
        if self._newlines:
            self._first_line += self._newlines
            self._block, self._newlines = self._block[self._block.rfind(b"\n") + 1 :], 0
            self.checkpoints.append((self._last_line_offset, self._first_line - 1))

    def _read(self) -> bool:
        """Append the next block, truncating very long lines; return False at the end of the file."""
        chunk = self._stream.read(self._block_size)
        newline = chunk.rfind(b"\n")
        kept = chunk if self._last_line_size <= _QUOTED_BYTES else _from_newline(chunk)
        if newline >= 0:
            self._last_line_offset, self._last_line_size = self._offset + newline + 1, 0
        self._last_line_size += len(chunk) - newline - 1
        self._offset += len(chunk)
        self._block += kept
        self._newlines += kept.count(b"\n")
        return bool(chunk)


def _from_newline(block: bytes) -> bytes:
    """Return a block from its first newline on; nothing if it has none."""
    _, newline, rest = block.partition(b"\n")
    return newline + rest


def _decoded(lines: Iterable[bytes]) -> tuple[str, ...]:
    return tuple([line.decode("utf-8", "replace").rstrip("\r")[:MAX_QUOTE_LENGTH] for line in lines])
