"""Converts times in system files to UTC; they often lack the zone, and sometimes the year."""

from datetime import tzinfo

from ha_report.common.times import SECOND
from parsers.logs.formats import LogTimestamp
from parsers.logs.timestamps_and_year_rollover import CachedZone, FileClock, add_years, years_to_add


class NodeTime:
    """The zone of a node, and when its files were collected by its own clock."""

    def __init__(self, zone: tzinfo, collected_us: int) -> None:
        self.zone = zone
        self.collected_us = collected_us  # naive
        self._cached_zone = CachedZone(zone)

    def instant(self, stamp: LogTimestamp | None) -> int | None:
        """Return the instant of a time; without a year, it is the latest one before the files were collected."""
        if stamp is None:
            return None
        if stamp.offset_s is not None and stamp.year:
            return FileClock().read(stamp).time_us
        naive_us = self._naive(stamp, self.collected_us)
        if stamp.offset_s is None:
            return self._cached_zone.to_utc(naive_us)
        return naive_us - stamp.offset_s * SECOND

    def instants(self, stamps: list[LogTimestamp | None]) -> list[int | None]:
        """Return the instants of times without zone and year that are in order, and may span years."""
        latest_us, times_us = self.collected_us, []
        for stamp in reversed(stamps):
            if stamp:
                latest_us = self._naive(stamp, latest_us)
            utc_us = self._cached_zone.to_utc(latest_us) if stamp else None
            times_us.append(utc_us)
        return times_us[::-1]

    @staticmethod
    def _naive(stamp: LogTimestamp, latest_us: int) -> int:
        naive_us = FileClock().read(stamp._replace(offset_s=None)).time_us
        if stamp.year:
            return naive_us
        return add_years(naive_us, years_to_add(naive_us, max(latest_us, 0)))
