"""Reads the text that sar prints, from sysstat 7 on.

A report begins with a banner, which has the only date.  Tables follow, each below its header.  A row covers the time
since the row above it, or since the time in the header.  No time has a zone.

Sources: sar(1), and the expected outputs in sysstat's tests.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from datetime import UTC, datetime, tzinfo
from functools import lru_cache, partial
from itertools import pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import SamplesIn, Window
from ha_report.cluster.model.metrics import Metric
from ha_report.common.times import HOUR, MONTHS, SECOND, microseconds
from parsers.logs.timestamps_and_year_rollover import DAY, CachedZone

_SAR_DAY = 25 * HOUR  # a daily report ends with the first sample of the next day
_BANNER = re.compile(r"Linux \S{1,99} \((\S{1,255})\)\s+(\d{1,4})([-/.年])(\d\d)[-/.月](\d{2,4})")
_CLOCK = re.compile(r"([0-2]\d)[:.時时]([0-5]\d)[:.分]([0-5]\d)秒?(?: ([AP])M)?")
_CLOCK_LENGTH = len("12:00:01 AM")
# Unlike a row, it has no figure after its time.  Nor has a comment.
_HEADER = re.compile(r"^\d\d[:.時时]\S+(?:[ \t]+(?!COM )[^\d\s]\S*)+[ \t]*$", re.MULTILINE)
_COLOUR = re.compile(r"\x1b\[[\d;]*m")
_FACTORS = {"%": 1, "B": 1 / 1024, "k": 1, "M": 1 << 10, "G": 1 << 20, "T": 1 << 30}  # of --human; sizes are in kB
_MAX_VALUE = 1e12  # more comes from a counter that wrapped around


def _total(*values: float) -> float:
    return sum(values)


class _Formula(NamedTuple):
    """How a measure follows from the columns of a table."""

    measure: str
    columns: tuple[str, ...]
    compute: Callable[..., float] = _total


# Of those for one measure, the last that fits a table is used.
_FORMULAS = (
    _Formula("cpu_busy", ("%idle", "%iowait", "%steal"), lambda *unused: max(100 - sum(unused), 0)),
    _Formula("iowait", ("%iowait",)),
    _Formula("steal", ("%steal",)),
    _Formula("cpu_pressure", ("%scpu",)),
    _Formula("io_pressure", ("%sio",)),
    _Formula("memory_pressure", ("%smem",)),
    _Formula("load", ("ldavg-1",)),
    _Formula("blocked", ("blocked",)),
    # Older versions count the caches as used.
    _Formula(
        "memory_used",
        ("%memused", "kbmemused", "kbbuffers", "kbcached"),
        lambda share, used, buffers, cached: share * (used - buffers - cached) / used,
    ),
    _Formula("memory_used", ("%memused", "kbmemused", "kbavail"), lambda share, used, free: 100 - share * free / used),
    _Formula("swap_in", ("pswpin/s",)),
    _Formula("swap_out", ("pswpout/s",)),
    _Formula("disk_wait", ("await",)),
    _Formula("disk_busy", ("%util",)),
    _Formula("link_errors", ("rxerr/s", "txerr/s")),
    _Formula("link_drops", ("rxdrop/s", "txdrop/s")),
    _Formula("link_traffic", ("rxbyt/s", "txbyt/s"), lambda *rates: sum(rates) / 1024),
    _Formula("link_traffic", ("rxkB/s", "txkB/s")),
)


class _Row(NamedTuple):
    begin_us: int
    end_us: int
    line: int
    cells: dict[str, str]


def read_samples(text: str, file: str, zone: tzinfo, _node: str | None) -> SamplesIn:
    """Return the look-up of a text's samples.  It parses the rows of each period anew, as a file has only one day."""
    return partial(metrics, text, file, zone)


def metrics(text: str, file: str, zone: tzinfo, window: Window) -> Iterator[Metric]:
    """Yield the samples that meet `window`, of all reports in a text."""
    text = _COLOUR.sub("", text).replace("\r", "")
    banners = list(_BANNER.finditer(text))
    ends = [*(banner.start() for banner in banners[1:]), len(text)]
    line, counted_to = 1, 0
    for banner, end in zip(banners, ends, strict=False):
        line += text.count("\n", counted_to, banner.start())
        counted_to = banner.start()
        if (midnight_us := _midnight_us(banner, file)) is not None:
            report = _Report(banner[1], file, midnight_us, zone, window)
            yield from report.metrics(text[banner.start() : end], line)


def period_of_daily_file(head: str, file: str, zone: tzinfo) -> Window:
    """Return the period that a file such as sar23 can cover; any other may have several reports, and has no bounds."""
    banner = _BANNER.search(head)
    if banner and _day_in_name(file) and (midnight_us := _midnight_us(banner, file)):
        to_utc = CachedZone(zone).to_utc
        return Window(to_utc(midnight_us), to_utc(midnight_us + _SAR_DAY))
    return Window()


def _day_in_name(file: str) -> int | None:
    match = re.search(r"\bsar(?:\d{6})?(\d\d)(?:\.(?:gz|bz2|xz|zst))?$", file)
    return int(match[1]) if match else None


def _midnight_us(banner: re.Match[str], file: str) -> int | None:
    """Return the naive time at which the banner's day begins.  With slashes the month is first, as in the C locale."""
    first, second, third = map(int, banner.group(2, 4, 5))
    if len(banner[2]) == len("2026"):
        year, month, day = first, second, third
    elif banner[3] != "/" or first > MONTHS or first == _day_in_name(file):
        day, month, year = first, second, third
    else:
        month, day, year = first, second, third
    try:
        return microseconds(datetime(2000 + year % 100, month, day, tzinfo=UTC))
    except ValueError:
        return None


class _Report:
    """Reads the tables below one banner."""

    def __init__(self, host: str, file: str, midnight_us: int, zone: tzinfo, window: Window) -> None:
        self._host, self._file, self._window = host, file, window
        self._midnight_us, self._zone = midnight_us, CachedZone(zone)
        self._day_us, self._clock_us, self._time_us = midnight_us, 0, 0  # of the last line

    def metrics(self, text: str, line: int) -> Iterator[Metric]:
        """Yield the samples of a text that begins on `line`."""
        last_columns: tuple[str, ...] = ()
        starts = [header.start() for header in _HEADER.finditer(text)]
        line += text.count("\n", 0, starts[0]) if starts else 0
        for start, end in pairwise([*starts, len(text)]):
            header, _, body = text[start:end].partition("\n")
            if clock := _clock_of(header[:_CLOCK_LENGTH]):
                columns = tuple(header[clock.length :].split())
                if columns != last_columns:  # otherwise the header is repeated within a table
                    self._day_us, self._clock_us, self._time_us = self._midnight_us, 0, 0
                last_columns = columns
                if formulas := _formulas_for(columns):
                    self._advance(clock.time_us)
                    for row in self._rows(columns, body, line + 1):
                        yield from self._samples(row, formulas)
            line += text.count("\n", start, end)

    def _advance(self, clock_us: int) -> None:
        """Move on to a time of day, past midnight or into the hour that repeats in autumn."""
        if clock_us < self._clock_us - DAY // 2:
            self._day_us += DAY
        time_us = self._zone.to_utc(self._day_us + clock_us)
        if time_us < self._time_us:
            time_us += self._zone.repeated_after(time_us)
        self._clock_us, self._time_us = clock_us, time_us

    def _rows(self, columns: Sequence[str], body: str, first_line: int) -> Iterator[_Row]:
        """Yield the rows in the window, without averages, comments and those of single processors."""
        begin_us, is_wanted = self._time_us, False
        required = " all " if "CPU" in columns else ""
        for number, line in enumerate(body.split("\n"), first_line):
            if required not in line or " COM " in line or not (clock := _clock_of(line[:_CLOCK_LENGTH])):
                continue
            if clock.time_us != self._clock_us:
                begin_us = self._time_us
                self._advance(clock.time_us)
                is_wanted = begin_us < self._time_us and self._window.meets(begin_us, self._time_us)
            if is_wanted and len(cells := line[clock.length :].split()) == len(columns):
                yield _Row(begin_us, self._time_us, number, dict(zip(columns, cells, strict=True)))

    def _samples(self, row: _Row, formulas: Sequence[_Formula]) -> Iterator[Metric]:
        device = row.cells.get("DEV") or row.cells.get("IFACE")
        if device == "lo":
            return
        for measure, columns, compute in formulas:
            try:
                value = round(compute(*[_number(row.cells[column]) for column in columns]), 2)
            except ValueError, ZeroDivisionError:
                continue
            if 0 <= value < _MAX_VALUE:
                yield Metric(self._host, measure, device, row.begin_us, row.end_us, value, self._file, row.line)


class _Clock(NamedTuple):
    time_us: int  # since midnight
    length: int  # in characters


@lru_cache(maxsize=2048)
def _clock_of(text: str) -> _Clock | None:
    match = _CLOCK.match(text)
    if match is None:
        return None
    hour, minute, second = map(int, match.group(1, 2, 3))
    if match[4]:
        hour = hour % 12 + (12 if match[4] == "P" else 0)
    return _Clock((hour * 3600 + minute * 60 + second) * SECOND, match.end())


@lru_cache(maxsize=64)
def _formulas_for(columns: tuple[str, ...]) -> list[_Formula]:
    present = set(columns)
    return list({formula.measure: formula for formula in _FORMULAS if present.issuperset(formula.columns)}.values())


def _number(cell: str) -> float:
    cell = cell.replace(",", ".")
    if factor := _FACTORS.get(cell[-1]):
        return float(cell[:-1]) * factor
    return float(cell)
