"""Reads the time at any byte of a plain log, to find where a time stands, and where the log is silent for long."""

import os
from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from itertools import accumulate, islice
from typing import NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.incident.tolerances import LONG_SILENCE
from parsers.logs.clock import FileClock, LineTime
from parsers.logs.line_headers import LineReader
from parsers.text.plain_text import plain

_FIRST_READ = 1 << 12  # bytes read for a probe, at first
_LONGEST_READ = 1 << 21  # and at most: a line may be that long, or many may have no time
_MOST_TRIED = 16  # lines with a time of day; a service's log may have it in an unknown format on all of them
_CLOCK = when_used(rb":\d\d:\d\d")
# Microseconds.  The scheduler alone writes every quarter of an hour (cluster-recheck-interval).
_TAIL = 1 << 15  # bytes in which the last time is searched
_NEAR = 1 << 11  # bytes; between lines that are nearer to each other nothing is probed
_MOST_PROBES = 1 << 15  # of one file: a log of many years is silent for long in many places


class Probe(NamedTuple):
    """The time of a line."""

    place: int  # byte at which the line begins
    moment: LineTime  # in the year that fits those of the earlier probes


class Prober:
    """Reads times of one log, in years that fit together."""

    def __init__(self, descriptor: int) -> None:
        self.programs: set[str] = set()  # that wrote the lines
        self._descriptor = descriptor
        self._lines = LineReader()
        self._clock = FileClock()
        self._left = _MOST_PROBES

    def probe_after(self, place: int) -> Probe | None:
        """Return the first line with a time that begins after the byte `place`; None if there is none near."""
        for begin, raw in islice(self._lines_with_clock(place), _MOST_TRIED):
            if (moment := self._time_in(raw)) is not None:
                return Probe(begin, moment)
        return None

    def _lines_with_clock(self, place: int) -> Iterator[tuple[int, bytes]]:
        """Yield the lines after a byte that may have a time, each with its place: not those of a stack trace."""
        size, end = _FIRST_READ, 0
        while size <= _LONGEST_READ:
            piece = os.pread(self._descriptor, size, place)
            end = end or (place and piece.find(b"\n") + 1)
            while (clock := _CLOCK.search(piece, end)) and (newline := piece.find(b"\n", clock.end())) >= 0:
                begin, end = piece.rfind(b"\n", 0, clock.end()) + 1, newline + 1
                yield place + begin, piece[begin:newline]
            size *= 2

    def last_before(self, end: int) -> LineTime | None:
        """Return the last time shortly before the byte `end`."""
        begin = max(end - _TAIL, 0)
        lines = os.pread(self._descriptor, end - begin, begin).split(b"\n")
        return next(filter(None, map(self._time_in, reversed(lines))), None)

    def _time_in(self, raw: bytes) -> LineTime | None:
        header, second, fraction, _ = self._lines.split(plain(raw.decode("utf-8", "replace")))
        if header.program:
            self.programs.add(header.program)
        return self._clock.read_text(second, fraction, header.offset_s)

    def probes_every(self, step: int, begin: int, end: int) -> Iterator[Probe]:
        """Yield probes between two places, `step` bytes apart."""
        for place in range(begin, end, step):
            found = self.probe_after(place)
            if found is not None and found.place < end:
                yield found

    def probes_between(self, low: Probe, high: Probe) -> Iterator[Probe]:
        """Yield probes between two others, in order: as many as it takes to see where the log is silent for long."""
        silence_us = abs(high.moment.time_us - low.moment.time_us)
        if silence_us < LONG_SILENCE or high.place - low.place < _NEAR or self._left <= 0:
            return
        self._left -= 1
        middle = self.probe_after((low.place + high.place) // 2)
        if middle is None or not low.place < middle.place < high.place:
            return  # from the middle on there is one long line, or no time
        yield from self.probes_between(low, middle)
        yield middle
        yield from self.probes_between(middle, high)


class PlaceSearch:
    """Finds where in a log times begin, by bisection; each probe narrows the next searches."""

    def __init__(self, prober: Prober, probes: Sequence[Probe], end: int, instant: Callable[[LineTime], int]) -> None:
        self._prober, self._end, self._instant = prober, end, instant
        self.places = [probe.place for probe in probes]
        self.times = list(accumulate((instant(probe.moment) for probe in probes), max))

    def around(self, time_us: int, precision: int) -> tuple[int, int] | None:
        """Return the beginnings of an older line and of one that is not older; None if the first probe is not older.

        Between them stand at most `precision` bytes and a line.  The second is the end if all lines are older.
        """
        after = bisect_left(self.times, time_us)
        if after == 0:
            return None
        older, found = self.places[after - 1], self.places[after] if after < len(self.places) else self._end
        low, high = older - 1, found - 1
        while high - low > precision:
            middle = (low + high) // 2
            probe = self._prober.probe_after(middle)
            if probe is None or probe.place >= found:
                high = middle
            elif self._add_probe(probe.place, self._instant(probe.moment)) < time_us:
                older, low = probe.place, max(probe.place - 1, middle)
            else:
                high, found = middle, probe.place
        return older, found

    def _add_probe(self, place: int, time_us: int) -> int:
        """Add the time of a line; return it, limited to the times around it, as lines may be slightly out of order."""
        after = bisect_left(self.places, place)
        if after < len(self.places) and self.places[after] == place:
            return self.times[after]
        limited = max(time_us, self.times[after - 1]) if after else time_us
        limited = min(limited, self.times[after]) if after < len(self.times) else limited
        self.places.insert(after, place)
        self.times.insert(after, limited)
        return limited
