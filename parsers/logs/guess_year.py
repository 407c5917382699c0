"""Finds the year of a log whose lines have none: in dates that its messages quote, or by when it was collected."""

import calendar
from collections.abc import Iterator
from itertools import chain
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, instant
from parsers.logs.parsed_log import ParsedLog
from parsers.logs.timestamps_and_year_rollover import (
    DAY,
    add_years,
    counted_year,
    in_nearest_year,
    timed_lines,
    years_to_add,
)
from parsers.text.dates import latest_date

_MAX_DATE_DISTANCE = 7 * DAY
_YEAR = 366 * DAY
LOG_OVERHANG = 30 * DAY  # how far a log may lie from a date in another file and still take its year from it
_AUDIT = lazy_compile(r"audit\((1\d{9})\.")  # the kernel's audit records begin with the seconds since 1970


class QuotedYear(NamedTuple):
    """The year of a log, as the dates in its messages show it."""

    years: int  # to add to its times
    is_exact: bool  # true if a line quotes its own date; otherwise this is only a lower bound


def quoted_year(log: ParsedLog) -> QuotedYear | None:
    """Return the earliest year in which no line precedes the failure that it reports; None without such lines."""
    failures = [(index, record.time_us) for index, record, time_in_message in log.records if time_in_message]
    epochs = [(index, epoch * SECOND) for index, epoch in log.epochs]
    candidates = [*_implied_years(log, failures), *(year for year in _implied_years(log, epochs) if year.is_exact)]
    return max(candidates, default=None)


def _implied_years(log: ParsedLog, dates: list[tuple[int, int | None]] | list[tuple[int, int]]) -> Iterator[QuotedYear]:
    """Yield the year that each (event index, quoted date) pair implies."""
    days = {
        (time_us // DAY, date_us // DAY)
        for index, date_us in dates
        if date_us is not None and date_us > DAY and (time_us := log.times[index]) is not None and not log.dated[index]
    }
    return (_implied_year(line * DAY, date * DAY) for line, date in days)


def _implied_year(line_us: int, date_us: int) -> QuotedYear:
    years = years_to_add(line_us, date_us)
    is_exact = abs(add_years(line_us, years) - date_us) <= DAY
    return QuotedYear(years + (not is_exact), is_exact)


def year_in_first_lines(head: str) -> QuotedYear | None:
    """Infer the year from a message that repeats the date of its line, as web servers and the audit log do."""
    for _, _, moment, message in timed_lines(head.split("\n")):
        if moment.dated:
            continue
        date_us = _quoted_date(message)
        if date_us and abs(in_nearest_year(moment.time_us, date_us) - date_us) <= DAY:
            return _implied_year(moment.time_us, date_us)
    return None


def year_from_nearby_date(log: ParsedLog, head: str) -> QuotedYear | None:
    """Infer the year from another date in the text, such as `date` output, within a week of the last line."""
    latest_us = latest_yearless_time(log)
    if latest_us is None or log.input.bytes > len(head.encode()):  # only short texts can be pastes
        return None
    date_us = latest_date(head)
    if date_us is None or abs(in_nearest_year(latest_us, date_us) - date_us) > _MAX_DATE_DISTANCE:
        return None
    return QuotedYear(years_to_add(latest_us, date_us + _MAX_DATE_DISTANCE), is_exact=True)


def latest_yearless_time(log: ParsedLog) -> int | None:
    """Return the latest of the times without a year; None if all have one."""
    undated = [
        time_us for time_us, dated in zip(log.times, log.dated, strict=True) if not dated and time_us is not None
    ]
    if log.last is not None and not log.last.dated:
        undated.append(log.last.time_us)
    if not undated:  # Heartbeat's own lines lack the year that its scripts write to the same log
        undated = [moment.time_us for moment in (log.first, *log.samples) if moment and not moment.dated]
    return max(undated, default=None)


def year_shift_of(log: ParsedLog, quoted: QuotedYear | None, collected_us: int) -> int:
    """Return how many years to add to the times without a year."""
    if quoted is not None and quoted.is_exact:
        return quoted.years
    latest_us = latest_yearless_time(log)
    if latest_us is None:
        return 0
    years = years_to_add(latest_us, collected_us)
    if (leap_day_us := _leap_day(log)) is not None:
        while not calendar.isleap(counted_year(leap_day_us) + years):
            years -= 1
    return years


def year_shift_near(log: ParsedLog, date_us: int, modified_us: int) -> int:
    """Return the years to add to `log` so that it lies nearest to `date_us`, a date that need not be its end.

    The log may go on after that date, but not after `modified_us`, when its file was last written.
    """
    before = year_shift_of(log, None, date_us)
    distance_us = distance_from(log, before, date_us)
    if distance_us <= LOG_OVERHANG:
        return before
    after = year_shift_of(log, None, min(modified_us, date_us + _YEAR))
    return after if distance_from(log, after, date_us) < distance_us else before


def distance_from(log: ParsedLog, years: int, date_us: int) -> int:
    """Return how far `date_us` lies outside the times of `log` that lack a year, once `years` are added to these."""
    latest_us = latest_yearless_time(log)
    if latest_us is None:
        return 0
    first_us = log.first.time_us if log.first and not log.first.dated else latest_us
    return max(add_years(first_us, years) - date_us, date_us - add_years(latest_us, years), 0)


def _leap_day(log: ParsedLog) -> int | None:
    """Return the provisional time of a 29 February on which `log` has a line without a year."""
    events = zip(log.times, log.dated, strict=True)
    others = ((each.time_us, each.dated) for each in (log.first, *log.samples, log.last) if each)
    days = {time_us // DAY * DAY for time_us, dated in chain(others, events) if time_us and not dated}
    return max((day_us for day_us in days if (instant(day_us).month, instant(day_us).day) == (2, 29)), default=None)


def _quoted_date(message: str) -> int | None:
    if audit := _AUDIT.search(message):
        return int(audit[1]) * SECOND
    return latest_date(message) if message.count(":") > 1 else None
