"""Finds the candidate lines of a log: those that contain an anchor, a literal part of a known message.

Raw bytes are searched in blocks that fit the CPU cache.  Only lines with a hit are extracted; the others are just
counted, so memory does not grow with the file.  parsers.logs.anchor_search finds the anchors, and parsers.logs.newlines
the line ends.
"""

from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator
from operator import attrgetter

from parsers.logs.anchor_search import Finder, deferred_finder
from parsers.logs.newlines import MAX_LINE_BYTES, Buffer, CandidateLine, count_newlines, lines_with_hits

BLOCK = 1 << 19  # bytes read at a time
_CHECKPOINT_BYTES = 1 << 18  # bytes between line number checkpoints
_NEWLINE = ord("\n")
_BY_OFFSET = attrgetter("begin")


class Scanner:
    """Scans files for `anchors`; a candidate names its anchors by their index in that list."""

    def __init__(self, anchors: list[bytes], find: Finder | None = None) -> None:
        self._find = find or deferred_finder(anchors)
        self.lines = 0  # in the blocks that were scanned
        self.checkpoints: list[tuple[int, int]] = []  # checkpoints: byte offset, and the lines before it

    def candidates(self, blocks: Iterable[Buffer], first: int = 0) -> Iterator[list[CandidateLine]]:
        """Yield the candidate lines of each block, in order; each block ends with a whole line.

        `first` is the byte of the file at which the blocks begin.
        """
        self.lines, self.checkpoints, block_offset = 0, [(0, 0)], 0
        for block in map(bytes, blocks):  # a view cannot count or find
            candidates = lines_with_hits(block, self._find(block), self.lines + 1, block_offset)
            self._count_lines(block, candidates, block_offset, first)
            self.lines += len(block) > 0 and block[-1] != _NEWLINE
            yield candidates
            block_offset += len(block)

    def _count_lines(self, block: bytes, candidates: list[CandidateLine], block_offset: int, first: int) -> None:
        """Count the lines of a block, and remember the number of the first line after every _CHECKPOINT_BYTES.

        Checkpoints are at fixed file offsets, so the result does not depend on how the file was split.  Counting starts
        from the nearest candidate, whose line number is known.
        """
        begin, counted_to, lines = first + block_offset, 0, self.lines
        marks = range((begin // _CHECKPOINT_BYTES + 1) * _CHECKPOINT_BYTES - begin - 1, len(block), _CHECKPOINT_BYTES)
        for end in (*filter(None, (block.find(b"\n", mark) + 1 for mark in marks)), len(block)):
            before = bisect_right(candidates, block_offset + end, key=_BY_OFFSET)
            if before and candidates[before - 1].begin - block_offset > counted_to:
                counted_to, lines = candidates[before - 1].begin - block_offset, candidates[before - 1].number - 1
            lines += count_newlines(block[counted_to:end])
            counted_to = end
            self.checkpoints.append((block_offset + end, lines))
        self.checkpoints.pop()  # the end of the block
        self.lines = lines


def blocks_of(readinto: Callable[[memoryview], int | None], limit: int | None = None) -> Iterator[memoryview]:
    """Yield at most `limit` bytes of a stream, in blocks that end with a whole line (except the last one).

    All blocks share one buffer, so a block is valid only until the next is requested.  Lines are truncated to
    MAX_LINE_BYTES but keep their newline, so line numbers stay correct.
    """
    buffer = bytearray(MAX_LINE_BYTES + BLOCK if limit is None else min(MAX_LINE_BYTES + BLOCK, limit))
    view, carried_bytes, skipping, bytes_left = memoryview(buffer), 0, False, limit
    while bytes_left != 0 and (
        bytes_read := readinto(
            view[carried_bytes : carried_bytes + (BLOCK if bytes_left is None else min(BLOCK, bytes_left))]
        )
    ):
        end = carried_bytes + bytes_read
        bytes_left = None if bytes_left is None else bytes_left - bytes_read
        if skipping:
            newline = buffer.find(b"\n", carried_bytes, end)
            if newline < 0:
                continue
            view[carried_bytes : carried_bytes + end - newline] = bytes(view[newline:end])
            end, skipping = carried_bytes + end - newline, False
        lines_end = buffer.rfind(b"\n", carried_bytes, end) + 1
        if lines_end:
            yield view[:lines_end]
            view[: end - lines_end] = bytes(view[lines_end:end])
        carried_bytes = end - lines_end
        if carried_bytes > MAX_LINE_BYTES - 1:
            carried_bytes, skipping = min(carried_bytes, MAX_LINE_BYTES), True
    if carried_bytes:
        yield view[:carried_bytes]
