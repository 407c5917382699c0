"""Counts the lines of an uncompressed log before given times, for the report's activity histogram.

A small log is read again.  In a large one, bisection finds the byte offsets, and line numbers are interpolated between
the checkpoints that the scan recorded.
"""

from collections.abc import Callable, Iterator, Sequence
from itertools import accumulate, islice
from pathlib import Path
from typing import BinaryIO, NamedTuple

from ha_report.common.interpolation import counts_before, interpolate
from parsers.logs.line_headers import LineReader
from parsers.logs.time_probes import OffsetSearch, Prober
from parsers.logs.timestamps_and_year_rollover import FileClock, LineTime
from parsers.text.plain_text import without_terminal_codes

SMALL_LOG_BYTES = 1 << 18  # bytes of a log that is read as a whole
_INITIAL_PROBES = 64  # initial probes, in file order so that year rollovers are counted correctly
_MAX_BISECTIONS = 180  # instants that are searched one by one; those between are interpolated
_PRECISION = 4096  # offsets are exact to 1/4096 of the range, which is less than a pixel


class LineCounter(NamedTuple):
    """Counts the lines of a plain log, as long as the file exists."""

    path: Path
    checkpoints: Sequence[tuple[int, int]]  # checkpoints (byte offset, line count); the last is where reading ended
    instant: Callable[[LineTime], int]  # returns microseconds since 1970 for the time of a line

    def lines_before(self, times_us: Sequence[int]) -> list[int]:
        """Return the number of lines before each of the sorted times; an empty list if the log is gone."""
        begin, end = self.checkpoints[0][0], self.checkpoints[-1][0]
        try:
            with self.path.open("rb") as file:
                if end - begin > SMALL_LOG_BYTES:
                    return self._lines_at(self._offsets(Prober(file.fileno()), times_us))
                file.seek(begin)
                line_times = list(accumulate(self._times(file), max))
        except OSError:
            return []
        first = self.checkpoints[0][1]
        return [first + lines for lines in counts_before(times_us, line_times)]

    def _times(self, file: BinaryIO) -> Iterator[int]:
        """Yield the time of each line, to the second; a line without a time has that of the line before it."""
        reader, clock = LineReader(), FileClock()
        time_us, previous_prefix = 0, b""
        for raw in islice(file, self.checkpoints[-1][1] - self.checkpoints[0][1]):
            if previous_prefix and raw.startswith(previous_prefix):
                yield time_us
                continue
            header, second, fraction, _ = reader.split(without_terminal_codes(raw.decode("utf-8", "replace")))
            moment = clock.read_text(second, fraction, header.offset_s)
            if moment is not None:
                time_us = self.instant(moment)
            previous_prefix = b"".join(raw.partition(second.encode())[:2]) if second else b""
            yield time_us

    def _offsets(self, prober: Prober, times_us: Sequence[int]) -> list[float]:
        """Return the approximate byte offset of the first line at or after each time."""
        begin, end = self.checkpoints[0][0], self.checkpoints[-1][0]
        search = OffsetSearch(
            prober, list(prober.probes_every((end - begin) // _INITIAL_PROBES, begin, end)), end, self.instant
        )
        if not times_us or not search.times:
            return [end] * len(times_us)
        first, last = ((search.around(edge, 1) or (begin, begin))[1] for edge in (times_us[0], times_us[-1]))
        for time_us in times_us[:: max(len(times_us) // _MAX_BISECTIONS, 1)]:
            search.around(time_us, max((last - first) // _PRECISION, 1))
        return interpolate(times_us, search.times, search.offsets, (begin, end))

    def _lines_at(self, offsets: Sequence[float]) -> list[int]:
        """Estimate the number of lines before each byte offset, by interpolating between checkpoints."""
        begins, lines = [begin for begin, _ in self.checkpoints], [before for _, before in self.checkpoints]
        return [round(line) for line in interpolate(offsets, begins, lines)]
