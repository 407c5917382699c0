"""Finds the anchors of all messages in a block of a log.

Hyperscan (Vectorscan) finds all of them in one pass, whatever their number.  Without it ha_report.literal_search is used:
ahocorasick_rs takes five times as long, as it is fast only up to 64 literals.  The standard library would take 200 times
as long, so it searches only lines of a new shape.  All give the same candidate lines.
"""

from collections import defaultdict
from collections.abc import Callable
from itertools import accumulate
from typing import Any

from ha_report import literal_search
from parsers.logs.newlines import Buffer, Hits

try:
    import hyperscan
except ImportError:  # it is in the extra `fast`, and has no wheel for every machine
    hyperscan = None  # type: ignore[assignment]  # checked in `finder`

LITERALS = 64  # that are searched together
_DIGITS = b"0123456789"
_MOST_SHAPES, _LONGEST_SHAPE = 50_000, 500  # that are remembered, and the bytes of one
Finder = Callable[[Buffer], Hits]


def finder(anchors: list[bytes]) -> Finder:
    """Return the fastest available function that finds `anchors`; it names them by their index."""
    if hyperscan is not None:
        return in_one_pass(anchors)
    return in_groups(anchors) if literal_search.is_fast() else by_shape(anchors)


def in_one_pass(anchors: list[bytes]) -> Finder:
    """Return a finder that uses Hyperscan.

    It compares the last eight bytes of each literal first, so a literal with a common ending makes it slower.  The shortest
    literal sets its step: with one of three bytes it checks every second place.  With none below five it checks every
    fourth place, which gives so many false matches that it takes twice as long.
    """
    database: Any = hyperscan.Database(mode=hyperscan.HS_MODE_BLOCK)
    database.compile(expressions=anchors, ids=list(range(len(anchors))), elements=len(anchors), literal=True)

    def find(block: Buffer) -> Hits:
        hits: Hits = []

        def note(anchor: int, _begin: int, end: int, _flags: int, _nothing: None) -> None:
            hits.append((end, anchor))

        database.scan(block, match_event_handler=note)
        hits.sort()
        return hits

    return find


def in_groups(anchors: list[bytes], size: int = LITERALS) -> Finder:
    """Return a finder that searches groups of anchors; with each anchor it also names those that the hit may hide."""
    hidden = overlaps(anchors)
    searches = [
        (start, literal_search.literal_finder(anchors[start : start + size])) for start in range(0, len(anchors), size)
    ]

    def find(block: Buffer) -> Hits:
        return sorted(
            (end, other)
            for start, search in searches
            for anchor, _, end in search(block)
            for other in hidden[start + anchor]
        )

    return find


def by_shape(anchors: list[bytes]) -> Finder:
    """Return a finder that remembers which anchors a line can have by its shape: its text without digits.

    Most lines of a log differ from an earlier one only in their numbers.
    """
    shapes_of_anchors = [anchor.translate(None, _DIGITS) for anchor in anchors]
    if not all(shapes_of_anchors):  # a site's own anchor may be a number
        return in_groups(anchors, len(anchors))
    numbers: dict[bytes, list[int]] = defaultdict(list)
    for number, shape in enumerate(shapes_of_anchors):
        numbers[shape].append(number)
    distinct = [*numbers]
    search = in_groups(distinct, len(distinct))
    known: dict[bytes, tuple[int, ...]] = {}

    def possible_in(shape: bytes) -> tuple[int, ...]:
        hinted = {distinct[found] for _, found in search(shape)}
        possible = tuple(sorted(number for part in hinted if part in shape for number in numbers[part]))
        if len(known) >= _MOST_SHAPES:
            known.clear()
        if len(shape) <= _LONGEST_SHAPE:
            known[shape] = possible
        return possible

    def find(block: Buffer) -> Hits:
        text, hits = bytes(block), Hits()
        lines, shapes = text.split(b"\n"), text.translate(None, _DIGITS).split(b"\n")
        ends = accumulate(map(len, lines))  # without the newlines
        for count, (line, shape, end) in enumerate(zip(lines, shapes, ends, strict=True)):
            if possible := known[shape] if shape in known else possible_in(shape):
                hits += [(end + count, number) for number in possible if anchors[number] in line]
        return hits

    return find


def overlaps(anchors: list[bytes]) -> list[frozenset[int]]:
    """Return for each anchor those that a hit of it may hide, including itself: a search reports no overlapping hits."""
    beginning: dict[bytes, set[int]] = defaultdict(set)  # prefix -> the anchors that begin with it
    for number, anchor in enumerate(anchors):
        for size in range(1, len(anchor) + 1):
            beginning[anchor[:size]].add(number)
    whole = {anchor: number for number, anchor in enumerate(anchors)}
    found: list[set[int]] = [{number} for number in range(len(anchors))]
    for number, anchor in enumerate(anchors):
        others = {other for place in range(len(anchor)) for other in beginning.get(anchor[place:], ())}
        others |= {
            whole[inside]
            for place in range(len(anchor))
            for end in range(place + 1, len(anchor) + 1)
            if (inside := anchor[place:end]) in whole
        }
        for other in others:
            found[number].add(other)
            found[other].add(number)
    return [frozenset(numbers) for numbers in found]
