"""Looks lines up by their position in a file, as pastes and a program's bare output have no times.

The lines of logins and cron are left out and do not count, so a busy machine does not push a line out of reach.
"""

from collections.abc import Iterator
from functools import lru_cache
from itertools import dropwhile, islice

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.logs.reader.input_texts import text_of
from ha_report.logs.reader.sessions import is_session_line
from ha_report.logs.reader.text_file import TextFile

_BATCH_LINES = 32
_MAX_SKIPPED_LINES = 10_000


def lines_upwards(data: ClusterData, source: Source, count: int) -> Iterator[Evidence]:
    """Yield up to `count` lines before `source`, the nearest first.  They are read as they are asked for."""
    file = text_of(data, source.file)
    batches = _batches_of(file, source.line - count - _MAX_SKIPPED_LINES, source.line - 1)
    lines = (*reversed(_batch(file, index)) for index in reversed(batches))
    return islice(dropwhile(lambda line: line.line >= source.line, lines), count)


def lines_from(data: ClusterData, source: Source, count: int) -> Iterator[Evidence]:
    """Yield the line at `source`, and up to `count` lines after it.  They are read as they are asked for."""
    lines = _lines_until(text_of(data, source.file), source.line, source.line + count + _MAX_SKIPPED_LINES)
    return islice(lines, count + 1)


def first_lines(data: ClusterData, name: str, count: int) -> list[Evidence]:
    """Return up to `count` lines from the beginning of an input."""
    file = text_of(data, name)
    return list(islice(_lines_until(file, 1, file.length), count))


def last_lines(data: ClusterData, name: str, count: int) -> list[Evidence]:
    """Return up to `count` lines from the end of an input."""
    return list(lines_upwards(data, Source(name, text_of(data, name).length + 1), count))[::-1]


def _lines_until(file: TextFile, first: int, last: int) -> Iterator[Evidence]:
    """Yield the lines from `first` to the end of the batch that has `last`."""
    lines = (*_batch(file, index) for index in _batches_of(file, first, last))
    return dropwhile(lambda line: line.line < first, lines)


def _batches_of(file: TextFile, first: int, last: int) -> range:
    return range(max(first - 1, 0) // _BATCH_LINES, (min(last, file.length) - 1) // _BATCH_LINES + 1)


@lru_cache(maxsize=512)  # neighbouring troubles share their lines
def _batch(file: TextFile, index: int) -> list[Evidence]:
    numbers = range(index * _BATCH_LINES + 1, min((index + 1) * _BATCH_LINES, file.length) + 1)
    return [
        Evidence(file.name, number, text[:MAX_QUOTE_LENGTH].rstrip("\r"))
        for number, text in zip(numbers, file.lines(numbers), strict=True)
        if not is_session_line(text)
    ]
