"""Times, lengths and places as the JSON formats write them."""

from datetime import datetime
from functools import lru_cache
from typing import Any

from ha_report.cluster.model.core import Source
from ha_report.common.time_bounds import Bounds
from ha_report.common.times import SECOND, utc
from reports.text.formatting import iso_time


def iso_or_none(time: datetime | None) -> str | None:
    """Return a time in ISO 8601 with offset."""
    return None if time is None else iso_time(time)


def source_entry(source: Source | None) -> dict[str, Any] | None:
    """Return the file and number of a line."""
    return {"file": source.file, "line": source.line} if source else None


def bounds_entry(time: Bounds) -> dict[str, str | None]:
    """Return the times between which something happened."""
    return {"earliest": _iso_bound(time.earliest_us), "latest": _iso_bound(time.latest_us)}


@lru_cache(maxsize=4096)  # the bounds of a time are mostly equal, and one fact begins where another ends
def _iso_bound(time_us: int | None) -> str | None:
    return iso_or_none(utc(time_us))


def seconds_entry(length: Bounds) -> dict[str, float | None]:
    """Return the least and the most that something took."""
    least, most = (None if bound_us is None else bound_us / SECOND for bound_us in length)
    return {"least": least, "most": most}
