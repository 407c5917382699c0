"""Finds the lines in which a quotation stands: a message may span several, and a status may be wrapped."""

from collections.abc import Iterable, Sequence
from itertools import pairwise

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.common.safe_regex import lazy_compile

_NEARBY_LINES = 20
_MAX_SOURCES = 20
_MAX_STATEMENT_LINES = 4
_JOINT = lazy_compile(r"…|[;:,.] ")  # where a quotation may leave something out, or go on in another line
_LAYOUT = lazy_compile(r"&#?\w{2,4};|#0\d\d|\\+[nrt]|\x1b\[[\d;]*m|[\W_]")


def cite(data: ClusterData, words: str, sources: Iterable[Source]) -> tuple[str, tuple[Evidence, ...]]:
    """Return a quotation with its lines, which are at or near one of `sources`.

    Words that are not there, as they were inferred from a status, give way to those of the only source.
    """
    pieces = [*filter(None, map(_letters, _JOINT.split(words)))]
    candidates = [data.quotes.evidence(source) for source in sorted(sources)[:_MAX_SOURCES]]
    for line in candidates:
        if all(piece in _letters(line.text) for piece in pieces):
            return words, (line,)
    for line in candidates:
        if lines := _lines_with(data, pieces, line):
            return words, lines
    if (
        len(candidates) == 1 and 0 < len(candidates[0].text) < MAX_QUOTE_LENGTH
    ):  # else the words may be in its unread rest
        return data.fields_of(candidates[0].text).message.strip(), (candidates[0],)
    return words, tuple(line for line in candidates[:1] if len(line.text) >= MAX_QUOTE_LENGTH)


def _lines_with(data: ClusterData, pieces: Sequence[str], first: Evidence) -> tuple[Evidence, ...]:
    """Return the lines nearest to `first` that have the pieces; none if a piece is missing."""
    nearby = data.quotes.line_range(first.file, max(first.line - _NEARBY_LINES, 1), first.line + _NEARBY_LINES)
    runs: list[tuple[Evidence, ...]] = [*zip(nearby, strict=True), *pairwise(nearby)]
    runs.sort(key=lambda run: (len(run), abs(run[0].line - first.line), run[0].line < first.line))
    letters = {run: "".join(_letters(line.text) for line in run) for run in runs}
    cited: dict[int, Evidence] = {}
    for piece in pieces:
        run = next((run for run in runs if piece in letters[run]), None) or _statement_with(data, piece, first, nearby)
        if run is None:
            return ()
        for line in run:
            cited.setdefault(line.line, line)
    return tuple(cited.values())


def _statement_with(
    data: ClusterData, piece: str, first: Evidence, nearby: Sequence[Evidence]
) -> tuple[Evidence, ...] | None:
    """Return the fewest lines around `first` whose messages have a piece, as if they had no headers."""
    around = [line for line in nearby if abs(line.line - first.line) < _MAX_STATEMENT_LINES]
    messages = [_letters(data.fields_of(line.text).message) for line in around]
    for count in range(2, _MAX_STATEMENT_LINES + 1):
        for start in range(len(around) - count + 1):
            if piece in "".join(messages[start : start + count]):
                return tuple(around[start : start + count])
    return None


def _letters(text: str) -> str:
    return _LAYOUT.sub("", text)
