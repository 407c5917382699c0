"""Finds the candidate lines of a log: those that contain an anchor, a literal part of a known message.

Raw bytes are searched in blocks that fit the CPU cache.  Only lines with a hit are extracted; the others are just
counted, so memory does not grow with the file.  parsers.logs.anchor_search finds the anchors, and parsers.logs.newlines
the line ends.
"""

from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator
from operator import attrgetter

from parsers.logs.anchor_search import Finder, finder
from parsers.logs.newlines import MAX_LINE_BYTES, Buffer, CandidateLine, lines_with, newlines, next_line

BLOCK = 1 << 19  # bytes read at a time
_STEP = 1 << 18  # bytes between line number checkpoints
_NEWLINE = ord("\n")
_BEGIN = attrgetter("begin")


class Scanner:
    """Scans files for `anchors`; a candidate names its anchors by their index in that list."""

    def __init__(self, anchors: list[bytes], find: Finder | None = None) -> None:
        self._find = find or finder(anchors)
        self.lines = 0  # in the blocks that were scanned
        self.checkpoints: list[tuple[int, int]] = []  # checkpoints: byte offset, and the lines before it

    def candidates(self, blocks: Iterable[Buffer], first: int = 0) -> Iterator[list[CandidateLine]]:
        """Yield the candidate lines of each block, in order; each block ends with a whole line.

        `first` is the byte of the file at which the blocks begin.
        """
        self.lines, self.checkpoints, size = 0, [(0, 0)], 0
        for block in blocks:
            candidates = lines_with(block, self._find(block), self.lines + 1, size)
            self._count_lines(block, candidates, size, first)
            self.lines += len(block) > 0 and block[-1] != _NEWLINE
            yield candidates
            size += len(block)

    def _count_lines(self, block: Buffer, candidates: list[CandidateLine], size: int, first: int) -> None:
        """Count the lines of a block, and remember the number of the first line after each _STEP bytes of the file.

        Checkpoints are at fixed file offsets, so the result does not depend on how the file was split.  Counting starts
        from the nearest candidate, whose line number is known.
        """
        begin, counted, lines = first + size, 0, self.lines
        marks = range((begin // _STEP + 1) * _STEP - begin - 1, len(block), _STEP)
        for end in (*filter(None, (next_line(block, mark) for mark in marks)), len(block)):
            before = bisect_right(candidates, size + end, key=_BEGIN)
            if before and candidates[before - 1].begin - size > counted:
                counted, lines = candidates[before - 1].begin - size, candidates[before - 1].number - 1
            lines += newlines(block, counted, end)
            counted = end
            self.checkpoints.append((size + end, lines))
        self.checkpoints.pop()  # the end of the block
        self.lines = lines


def blocks_of(readinto: Callable[[memoryview], int | None], limit: int | None = None) -> Iterator[memoryview]:
    """Yield at most `limit` bytes of a stream, in blocks that end with a whole line (except the last one).

    All blocks share one buffer, so a block is valid only until the next is requested.  Lines are truncated to
    MAX_LINE_BYTES but keep their newline, so line numbers stay correct.
    """
    buffer = bytearray(MAX_LINE_BYTES + BLOCK)
    view, kept, skipping, left = memoryview(buffer), 0, False, limit
    while left != 0 and (got := readinto(view[kept : kept + (BLOCK if left is None else min(BLOCK, left))])):
        end = kept + got
        left = None if left is None else left - got
        if skipping:
            newline = buffer.find(b"\n", kept, end)
            if newline < 0:
                continue
            view[kept : kept + end - newline] = bytes(view[newline:end])
            end, skipping = kept + end - newline, False
        cut = buffer.rfind(b"\n", kept, end) + 1
        if cut:
            yield view[:cut]
            view[: end - cut] = bytes(view[cut:end])
        kept = end - cut
        if kept > MAX_LINE_BYTES - 1:
            kept, skipping = min(kept, MAX_LINE_BYTES), True
    if kept:
        yield view[:kept]
