"""A row of `downtime` in the JSON and in the tables."""

from datetime import datetime
from typing import NamedTuple

from ha_report.common.times import utc


class DowntimeRow(NamedTuple):
    """A period in which a resource ran nowhere.  Its times lie within the bounds of an outage fact."""

    resource: str
    begin_us: int
    end_us: int | None  # None: it is still down at the end of the files
    seconds: float | None = None  # its length, which allows for steps of the clock

    @property
    def begin(self) -> datetime | None:
        """When it stopped running."""
        return utc(self.begin_us)

    @property
    def end(self) -> datetime | None:
        """When the period ended; None if it lasts."""
        return utc(self.end_us)
