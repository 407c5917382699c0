"""Counts the lines of a plain log before given instants, for the report's strip of bars.

A small log is read again.  In a big one, bisection finds the places, and the lines before them follow from those that
the scan counted (ha_report.incident.lines.quotes.LineOffsets).
"""

from collections.abc import Callable, Iterator, Sequence
from itertools import accumulate, islice
from pathlib import Path
from typing import BinaryIO, NamedTuple

from ha_report.interpolation import before_each, between
from parsers.logs.clock import FileClock, LineTime
from parsers.logs.line_headers import LineReader
from parsers.logs.time_probes import PlaceSearch, Prober
from parsers.text.plain_text import plain

SMALL = 1 << 18  # bytes of a log that is read as a whole
_PROBES = 64  # made in order at first, so that New Years are counted as in reading
_SEARCHED = 180  # instants that are searched one by one; those between are interpolated
_PRECISION = 4096  # a place is exact to this part of the range: less than a pixel of any strip


class LineCounter(NamedTuple):
    """Counts the lines of a plain log, as long as the file exists."""

    path: Path
    passed: Sequence[tuple[int, int]]  # bytes, and the lines before them; the last is where reading ended
    instant: Callable[[LineTime], int]  # returns microseconds since 1970 for the time of a line

    def lines_before(self, times_us: Sequence[int]) -> list[int]:
        """Return how many lines stand before each of the instants, which are in order; nothing if the log is gone."""
        begin, end = self.passed[0][0], self.passed[-1][0]
        try:
            with self.path.open("rb") as file:
                if end - begin > SMALL:
                    return self._lines_at(self._places(Prober(file.fileno()), times_us))
                file.seek(begin)
                line_times = list(accumulate(self._times(file), max))
        except OSError:
            return []
        first = self.passed[0][1]
        return [first + lines for lines in before_each(times_us, line_times)]

    def _times(self, file: BinaryIO) -> Iterator[int]:
        """Yield the time of each line, to the second; a line without a time has that of the line before it."""
        reader, clock = LineReader(), FileClock()
        time_us, same_second = 0, b""
        for raw in islice(file, self.passed[-1][1] - self.passed[0][1]):
            if same_second and raw.startswith(same_second):
                yield time_us
                continue
            header, second, fraction, _ = reader.split(plain(raw.decode("utf-8", "replace")))
            moment = clock.read_text(second, fraction, header.offset_s)
            time_us = self.instant(moment) if moment is not None else time_us
            same_second = b"".join(raw.partition(second.encode())[:2]) if second else b""
            yield time_us

    def _places(self, prober: Prober, times_us: Sequence[int]) -> list[float]:
        """Return about where the first line stands that is not before each of the instants."""
        begin, end = self.passed[0][0], self.passed[-1][0]
        search = PlaceSearch(prober, list(prober.probes_every((end - begin) // _PROBES, begin, end)), end, self.instant)
        if not times_us or not search.times:
            return [end] * len(times_us)
        first, last = ((search.around(edge, 1) or (begin, begin))[1] for edge in (times_us[0], times_us[-1]))
        for time_us in times_us[:: max(len(times_us) // _SEARCHED, 1)]:
            search.around(time_us, max((last - first) // _PRECISION, 1))
        return between(times_us, search.times, search.places, (begin, end))

    def _lines_at(self, places: Sequence[float]) -> list[int]:
        """Return about how many lines stand before the places, from the mean line length between known places."""
        begins, lines = [begin for begin, _ in self.passed], [before for _, before in self.passed]
        return [round(line) for line in between(places, begins, lines)]
