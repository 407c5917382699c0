"""Turns --from and --to into a time window.

A time without a date means today, or the last day of the logs if they do not include today.
"""

from datetime import datetime, timedelta, timezone, tzinfo
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.common.times import TimeWord, instant, is_time_of_day, local_zone, microseconds, parse_time
from ha_report.common.translation import Phrase

_DAY = timedelta(days=1)


class AskedWindow(NamedTuple):
    """The values of --from and --to as the user typed them; None means unbounded."""

    begin: str | None = None
    end: str | None = None
    zone: tzinfo | None = None  # for times without a zone; None: the user gave no zone

    @property
    def depends_on_logs(self) -> bool:
        """Whether one of the times has no date."""
        return any(text is not None and is_time_of_day(text) for text in (self.begin, self.end))

    def today(self) -> Window:
        """Return the window for logs that include today.  Raises ValueError with a message for the user."""
        zone = self.zone or local_zone()
        now = datetime.now(zone)
        return Window(
            *(None if text is None else microseconds(parse_time(text, now, zone)) for text in (self.begin, self.end))
        )

    def for_logs(self, period_us: tuple[int | None, int | None], logs_zone: tzinfo) -> Window:
        """Return the window for logs that cover `period_us`.  For older logs, times of day default to `logs_zone`."""
        window, zone = self.today(), self.zone or logs_zone
        if period_us[0] is None or period_us[1] is None:
            return window
        first, last = instant(period_us[0]).astimezone(zone), instant(period_us[1]).astimezone(zone)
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


def _on_day_of(last: datetime, text: str | None) -> datetime | None:
    """Return the time of day in `text` on the date of `last`; None if `text` is not a bare time of day."""
    if text is None or not is_time_of_day(text):
        return None
    end_of_day = last.replace(hour=23, minute=59, second=59, microsecond=999_999)
    return parse_time(text, end_of_day, last.tzinfo or timezone.utc)


def empty_window_caveats(data: ClusterData, window: Window) -> list[str]:
    """Return a warning that names the period of the logs, if the window contains no event."""
    first_us, last_us = data.window_us
    has_events = any(event.time_us is not None for event in data.event_rows) or data.failed_operations
    if has_events or window == Window() or first_us is None or last_us is None:
        return []
    times = {"begin": window.begin_us, "end": window.end_us, "first": first_us, "last": last_us}
    arguments = {name: TimeWord(time_us, dated=True) for name, time_us in times.items() if time_us is not None}
    if window.end_us is None:
        return [Phrase("no events after {begin}; the logs cover {first} to {last}", **arguments)]
    if window.begin_us is None:
        return [Phrase("no events before {end}; the logs cover {first} to {last}", **arguments)]
    return [Phrase("no events from {begin} to {end}; the logs cover {first} to {last}", **arguments)]
