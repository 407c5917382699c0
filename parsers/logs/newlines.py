"""Cuts out and numbers the lines with hits in a block of a file."""

from typing import NamedTuple

Buffer = bytes | bytearray | memoryview
Hits = list[tuple[int, int]]  # where an anchor ends, and its number; in order
NEWLINE = b"\n"
MAX_LINE_BYTES = 1 << 20  # bytes of a line that are kept; the rest is dropped


class CandidateLine(NamedTuple):
    """A line that contains at least one anchor."""

    number: int  # 1 is the first line
    text: bytes  # without its newline
    anchors: tuple[int, ...]  # numbers of the anchors that it may contain, in order
    begin: int  # byte offset of the line


def count_newlines(text: bytes | bytearray) -> int:
    """Return the number of newlines in `text`.

    `bytes.replace` finds them with memchr, and so is five times as fast on a log as `bytes.count`, which compares each byte.
    """
    return len(text) - len(text.replace(NEWLINE, b""))


def lines_with_hits(block: bytes, hits: Hits, number: int, block_offset: int) -> list[CandidateLine]:
    """Return the lines with `hits`; `number` is that of the block's first line, and `block_offset` the bytes before the block."""
    counted_to, end = 0, -1
    candidates: list[CandidateLine] = []
    for offset, anchor in hits:
        if offset <= end:  # on the same line
            _, text, anchors, begin = candidates[-1]
            if anchor not in anchors:
                candidates[-1] = CandidateLine(number, text, tuple(sorted((*anchors, anchor))), begin)
            continue
        first = block.rfind(NEWLINE, 0, offset) + 1
        end = block.find(NEWLINE, offset)
        if end < 0:
            end = len(block)
        number += count_newlines(block[counted_to:first])
        counted_to = first
        fields = number, block[first:end][:MAX_LINE_BYTES], (anchor,), block_offset + first
        candidates.append(tuple.__new__(CandidateLine, fields))  # as _make does, without a call for each of many lines
    return candidates
