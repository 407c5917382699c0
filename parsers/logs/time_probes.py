"""Reads the time at any byte offset of an uncompressed log, to locate times and long gaps."""

import os
from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from itertools import accumulate, islice
from typing import NamedTuple

from ha_report.cluster.time_tolerances import LONG_SILENCE
from ha_report.common.safe_regex import lazy_compile
from parsers.logs.line_headers import LineReader
from parsers.logs.timestamps_and_year_rollover import FileClock, LineTime
from parsers.text.plain_text import without_terminal_codes

_FIRST_READ_BYTES = 1 << 12  # bytes read for a probe, at first
_MAX_READ_BYTES = 1 << 21  # and at most, for very long lines or many lines without a time
_MAX_LINES_PER_PROBE = 16  # lines tried per probe; a service's log may use an unknown time format throughout
_TIME_OF_DAY = lazy_compile(rb":\d\d:\d\d")
_TAIL_BYTES = 1 << 15  # bytes in which the last time is searched
_MIN_RANGE_BYTES = 1 << 11  # bytes; shorter ranges are not subdivided
_MAX_PROBES = 1 << 15  # per file; a log of many years has many long gaps


class Probe(NamedTuple):
    """The time of a line."""

    offset: int  # byte at which the line begins
    moment: LineTime  # in the year that fits those of the earlier probes


class Prober:
    """Reads times at byte offsets of one log, keeping track of year rollovers."""

    def __init__(self, descriptor: int) -> None:
        self.programs: set[str] = set()  # that wrote the lines
        self._descriptor = descriptor
        self._line_reader = LineReader()
        self._clock = FileClock()
        self._probes_left = _MAX_PROBES
        self._timeless_from: int | None = None  # no line after this offset has a time

    def probe_after(self, offset: int) -> Probe | None:
        """Return the first line with a time that begins after the byte `offset`; None if there is none near."""
        for begin, raw in islice(self._lines_with_time(offset), _MAX_LINES_PER_PROBE):
            if (moment := self._time_in(raw)) is not None:
                return Probe(begin, moment)
        return None

    def _lines_with_time(self, offset: int) -> Iterator[tuple[int, bytes]]:
        """Yield the offset and text of each following line that contains a time of day."""
        if self._timeless_from is not None and offset >= self._timeless_from:
            return
        size, end = _FIRST_READ_BYTES, 0
        while size <= _MAX_READ_BYTES:
            piece = self._read(offset, size)
            end = end or (offset and piece.find(b"\n") + 1)
            while (clock := _TIME_OF_DAY.search(piece, end)) and (newline := piece.find(b"\n", clock.end())) >= 0:
                begin, end = piece.rfind(b"\n", 0, clock.end()) + 1, newline + 1
                yield offset + begin, piece[begin:newline]
            if len(piece) < size:
                self._timeless_from = offset + end
                return
            size *= 2

    def last_before(self, end: int) -> LineTime | None:
        """Return the last time shortly before the byte `end`."""
        begin = max(end - _TAIL_BYTES, 0)
        lines = self._read(begin, end - begin).split(b"\n")
        return next(filter(None, map(self._time_in, reversed(lines))), None)

    def _read(self, offset: int, size: int) -> bytes:
        os.lseek(self._descriptor, offset, os.SEEK_SET)  # only POSIX has os.pread
        return os.read(self._descriptor, size)

    def _time_in(self, raw: bytes) -> LineTime | None:
        header, second, fraction, _ = self._line_reader.split(without_terminal_codes(raw.decode("utf-8", "replace")))
        if header.program:
            self.programs.add(header.program)
        return self._clock.read_text(second, fraction, header.offset_s)

    def probes_every(self, step: int, begin: int, end: int) -> Iterator[Probe]:
        """Yield probes between two offsets, `step` bytes apart."""
        for offset in range(begin, end, step):
            probe = self.probe_after(offset)
            if probe is not None and probe.offset < end:
                yield probe

    def probes_between(self, low: Probe, high: Probe) -> Iterator[Probe]:
        """Bisect between two probes to locate long gaps in the log; yield the new probes in file order."""
        silence_us = abs(high.moment.time_us - low.moment.time_us)
        if silence_us < LONG_SILENCE or high.offset - low.offset < _MIN_RANGE_BYTES or self._probes_left <= 0:
            return
        self._probes_left -= 1
        middle = self.probe_after((low.offset + high.offset) // 2)
        if middle is None or not low.offset < middle.offset < high.offset:
            return  # from the middle on there is one long line, or no time
        yield from self.probes_between(low, middle)
        yield middle
        yield from self.probes_between(middle, high)


class OffsetSearch:
    """Finds the byte offset at which a log reaches a time, by bisection; each probe narrows the next searches."""

    def __init__(self, prober: Prober, probes: Sequence[Probe], end: int, instant: Callable[[LineTime], int]) -> None:
        self._prober, self._end, self._instant = prober, end, instant
        self.offsets = [probe.offset for probe in probes]
        self.times = list(accumulate((instant(probe.moment) for probe in probes), max))

    def around(self, time_us: int, precision: int) -> tuple[int, int] | None:
        """Return the offsets of a line before `time_us` and of one at or after it; None if no probe is earlier.

        They are at most `precision` bytes plus one line apart.  The second is the end of the log if all lines are
        earlier.
        """
        after = bisect_left(self.times, time_us)
        if after == 0:
            return None
        offset_before, offset_after = (
            self.offsets[after - 1],
            self.offsets[after] if after < len(self.offsets) else self._end,
        )
        low, high = offset_before - 1, offset_after - 1
        while high - low > precision:
            middle = (low + high) // 2
            probe = self._prober.probe_after(middle)
            if probe is None or probe.offset >= offset_after:
                high = middle
            elif self._add_probe(probe.offset, self._instant(probe.moment)) < time_us:
                offset_before, low = probe.offset, max(probe.offset - 1, middle)
            else:
                high, offset_after = middle, probe.offset
        return offset_before, offset_after

    def _add_probe(self, offset: int, time_us: int) -> int:
        """Record and return a line's time, clamped to its neighbours' times, since lines may be slightly out of order."""
        after = bisect_left(self.offsets, offset)
        if after < len(self.offsets) and self.offsets[after] == offset:
            return self.times[after]
        clamped = max(time_us, self.times[after - 1]) if after else time_us
        if after < len(self.times):
            clamped = min(clamped, self.times[after])
        self.offsets.insert(after, offset)
        self.times.insert(after, clamped)
        return clamped
