"""Arithmetic on sets of periods."""

from collections.abc import Iterable, Iterator

SpanUs = tuple[int, int]


def merge_spans(spans: Iterable[SpanUs], slack_us: int = 0) -> list[SpanUs]:
    """Return `spans` in order, merged where two overlap or are at most `slack_us` apart."""
    merged: list[SpanUs] = []
    for begin, end in sorted(spans):
        if merged and begin <= merged[-1][1] + slack_us:
            merged[-1] = merged[-1][0], max(merged[-1][1], end)
        else:
            merged.append((begin, end))
    return merged


def subtract_spans(spans: Iterable[SpanUs], removed: Iterable[SpanUs]) -> Iterator[SpanUs]:
    """Yield the parts of `spans` that none of `removed` covers."""
    # The holes are reversed, so that the earliest is `holes[-1]` and can be popped.  Each is (begin, end).
    holes = merge_spans(removed)[::-1]
    for first_us, end_us in merge_spans(spans):
        begin_us = first_us
        while holes and holes[-1][0] < end_us:
            if holes[-1][0] > begin_us:
                yield begin_us, holes[-1][0]
            begin_us = max(begin_us, holes[-1][1])
            if begin_us >= end_us:
                break
            holes.pop()
        if begin_us < end_us:
            yield begin_us, end_us
