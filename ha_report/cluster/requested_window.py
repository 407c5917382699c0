"""Turns --from and --to into a time window.

A time without a date means today, or the last day of the logs if they do not include today.  A date without a year is the
one nearest to the logs, or else the latest in the past.
"""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta, tzinfo
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.common.times import (
    TimeWord,
    instant,
    is_time_of_day,
    lacks_year,
    local_zone,
    microseconds,
    parse_time,
    yearly_times,
)
from ha_report.common.translation import Phrase

_DAY = timedelta(days=1)


class AskedWindow(NamedTuple):
    """The values of --from and --to as the user typed them; None means unbounded."""

    begin: str | None = None
    end: str | None = None
    zone: tzinfo | None = None  # for times without a zone; None: the user gave no zone

    @property
    def depends_on_logs(self) -> bool:
        """Whether one of the times has no date, or no year."""
        return any(text is not None and (is_time_of_day(text) or lacks_year(text)) for text in (self.begin, self.end))

    def today(self) -> Window:
        """Return the window for logs that include today.  Raises ValueError with a message for the user."""
        return _window(*self.moments(datetime.now(UTC)))

    def moments(
        self, now: datetime, logs: tuple[datetime, datetime] | None = None
    ) -> tuple[datetime | None, datetime | None]:
        """Return both ends, given the first and the last time of the logs.  A time of day is the latest up to `now`."""
        zone, (first, last) = self.zone or local_zone(), logs or (now, now)

        def nearest(moments: Iterable[datetime]) -> datetime:
            return min(sorted(moments, reverse=True), key=lambda each: max(first - each, each - last, timedelta(0)))

        begin, end = (None if text is None else parse_time(text, now, zone) for text in (self.begin, self.end))
        if begin and self.begin and lacks_year(self.begin):
            latest = max(begin, last)
            begin = nearest(each for each in yearly_times(self.begin, zone, first.year, latest.year) if each <= latest)
        if end and self.end and lacks_year(self.end):
            ends = yearly_times(self.end, zone, first.year, last.year, (begin or last).year)
            if begin and self.begin and lacks_year(self.begin):  # the period is shorter than a year
                year = begin.year + (end.month < begin.month)
                return begin, min(ends, key=lambda each: abs(each.year - year))
            end = nearest(each for each in ends if begin is None or each >= begin)
        return begin, end

    def for_logs(self, period_us: tuple[int | None, int | None], logs_zone: tzinfo) -> Window:
        """Return the window for logs that cover `period_us`.  For older logs, times of day default to `logs_zone`."""
        if period_us[0] is None or period_us[1] is None:
            return self.today()
        zone = self.zone or logs_zone
        first, last = instant(period_us[0]).astimezone(zone), instant(period_us[1]).astimezone(zone)
        window = _window(*self.moments(datetime.now(UTC), (first, last)))
        if first.date() <= datetime.now(zone).date() <= last.date():
            return window
        begin, end = _on_day_of(last, self.begin), _on_day_of(last, self.end)
        # If the logs end at 00:20, "23:13" means the day before.
        if begin and begin > last and begin - _DAY >= first.replace(hour=0, minute=0, second=0, microsecond=0):
            begin -= _DAY
            if end and end - _DAY >= begin:
                end = end - _DAY
        begin_us = microseconds(begin) if begin else window.begin_us
        end_us = microseconds(end) if end else window.end_us
        return Window(begin_us, end_us)

    def zone_caveats(self, data: ClusterData) -> list[str]:
        """Return a hint at the zone in which a date was taken, if the logs have another one and the window misses them."""
        if self.zone or not (misses_files(data) and data.has_zone):
            return []
        now = datetime.now(UTC)
        for text in (self.begin, self.end):
            if text is None or is_time_of_day(text):
                continue
            taken, meant = (parse_time(text, now, zone) for zone in (local_zone(), data.zone))
            if taken != meant:
                sentence = Phrase(
                    '"{text}" was taken in your time zone ({zone}), but the logs are in {logs_zone};'
                    " add an offset or --timezone",
                    text=text,
                    zone=taken.tzname(),
                    logs_zone=meant.tzname(),
                )
                return [sentence]
        return []


def _window(begin: datetime | None, end: datetime | None) -> Window:
    return Window(*(None if moment is None else microseconds(moment) for moment in (begin, end)))


def misses_files(data: ClusterData) -> bool:
    """Say whether the window lies before or after all that the files cover, so that they tell nothing about it."""
    first_us, last_us = data.window_us
    if first_us is None or last_us is None or data.asked.meets(first_us, last_us):
        return False
    collected = ((microseconds(each.begin), microseconds(each.end)) for each in data.manifests.values())
    return not any(data.asked.meets(*period) for period in collected)  # a log can be quiet at either end


def _on_day_of(last: datetime, text: str | None) -> datetime | None:
    """Return the time of day in `text` on the date of `last`; None if `text` is not a bare time of day."""
    if text is None or not is_time_of_day(text):
        return None
    end_of_day = last.replace(hour=23, minute=59, second=59, microsecond=999_999)
    return parse_time(text, end_of_day, last.tzinfo or UTC)


def empty_window_caveats(data: ClusterData, window: Window) -> list[str]:
    """Return a warning that names the period of the logs, if the window contains no event."""
    first_us, last_us = data.window_us
    has_events = any(event.time_us is not None for event in data.event_rows) or data.failed_operations
    if (has_events and not misses_files(data)) or window == Window() or first_us is None or last_us is None:
        return []
    times = {"begin": window.begin_us, "end": window.end_us, "first": first_us, "last": last_us}
    arguments = {name: TimeWord(time_us, dated=True) for name, time_us in times.items() if time_us is not None}
    if window.end_us is None:
        return [Phrase("no events after {begin}; the logs cover {first} to {last}", **arguments)]
    if window.begin_us is None:
        return [Phrase("no events before {end}; the logs cover {first} to {last}", **arguments)]
    return [Phrase("no events from {begin} to {end}; the logs cover {first} to {last}", **arguments)]
