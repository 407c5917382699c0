"""Formats uncertain times and durations: "at", "about", "between", "at least"."""

import math
from collections.abc import Callable
from functools import lru_cache

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import cluster_events
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, CLOCK_SKEW, WIDEST_RANGE
from ha_report.common.phrases import duration_text
from ha_report.common.time_bounds import Bounds
from ha_report.common.times import SECOND, TimeWord, instant
from ha_report.common.translation import Phrase

TimeFormatter = Callable[[int], str]  # formats a time, with its date if the reader needs it


@per_cluster
def time_formatter(data: ClusterData) -> TimeFormatter:
    """Return a formatter that adds the date, unless the time and all cluster events are on the same day."""
    first_us = next((event.time_us for event in cluster_events(data) if event.time_us), None)
    begin_us, end_us = data.window_us
    times_us = first_us and begin_us and max(first_us, begin_us), end_us  # a status can list older events
    days = {instant(time_us).astimezone(data.zone).date() for time_us in times_us if time_us}
    return lambda time_us: TimeWord(time_us, dated=bool(days - {instant(time_us).astimezone(data.zone).date()}))


def when_phrase(time: Bounds, clock: TimeFormatter, *, may_round: bool = True) -> str:
    """Return "at 12:00:05", "at about 12:00:05", "between 12:00:00 and 12:00:35"; nothing for an unknown time."""
    earliest_us, latest_us = time
    if latest_us is None:
        if earliest_us is None:
            return ""
        return Phrase("after {time}", time=clock(earliest_us))
    if earliest_us is None:
        return Phrase("at or before {time}", time=clock(latest_us))
    if latest_us - earliest_us <= CLOCK_SKEW:
        return Phrase("at {clock}", clock=clock(latest_us))
    if may_round and latest_us - earliest_us <= APPROXIMATE_TIME:
        return Phrase("at about {time}", time=clock(latest_us))
    return Phrase("between {earliest} and {latest}", earliest=clock(earliest_us), latest=clock(latest_us))


def is_vague(time: Bounds) -> bool:
    """Say whether a time is too uncertain to be given as a single one."""
    return time.width_us is None or time.width_us > APPROXIMATE_TIME


def since_phrase(time: Bounds, clock: TimeFormatter, *, may_round: bool = True) -> str:
    """Return "since 12:00:05", "since about 12:00:05", "since 12:00:35 or earlier"; nothing if the start is unknown."""
    earliest_us, latest_us = time
    if earliest_us is None or latest_us is None:
        return ""
    if latest_us - earliest_us <= CLOCK_SKEW:
        return Phrase("since {time}", time=clock(latest_us))
    if may_round and latest_us - earliest_us <= APPROXIMATE_TIME:
        return Phrase("since about {time}", time=clock(latest_us))
    if earliest_us and latest_us - earliest_us > WIDEST_RANGE:
        return Phrase(
            "since some time between {earliest} and {latest}", earliest=clock(earliest_us), latest=clock(latest_us)
        )
    return Phrase("since {time} or earlier", time=clock(latest_us))


def are_apart(times: list[Bounds]) -> bool:
    """Say whether several times differ by more than clock skew, so that no single one represents them all."""
    if len(times) == 1:
        return False
    latest_times = [time.latest_us for time in times if time.latest_us is not None]
    return len(latest_times) > 1 and max(latest_times) - min(latest_times) > CLOCK_SKEW


def common_when_phrase(times: list[Bounds], clock: TimeFormatter) -> str:
    """Return the words of `when_phrase` that hold for each of several times."""
    return when_phrase(enclosing_bounds(times), clock, may_round=not are_apart(times))


def common_since_phrase(times: list[Bounds], clock: TimeFormatter) -> str:
    """Return the words of `since_phrase` that hold for each of several times."""
    return since_phrase(enclosing_bounds(times), clock, may_round=not are_apart(times))


def enclosing_bounds(times: list[Bounds]) -> Bounds:
    """Return the smallest bounds that contain all of `times`."""
    if len(times) == 1:
        return times[0]
    earliest, latest = ([limit for limit in limits if limit is not None] for limits in zip(*times, strict=True))
    earliest_us = min(earliest) if len(earliest) == len(times) else None
    latest_us = max(latest) if len(latest) == len(times) else None
    return Bounds(earliest_us, latest_us)


def length_text(length: Bounds) -> str:
    """Return "34 s", "7 s to 37 s", "at least 7 s", "at most 9 s" or "not known"."""
    least_s = (length.earliest_us or 0) / SECOND
    least = duration_text(least_s, math.floor)
    if length.latest_us is None:
        if least_s >= 1:
            return Phrase("at least {length}", length=least)
        return Phrase("not known")
    most_s = length.latest_us / SECOND
    if most_s - least_s <= 1 or duration_text(least_s) == duration_text(most_s):
        return duration_text((least_s + most_s) / 2)
    most = duration_text(most_s, math.ceil)
    if least_s < 1:
        return Phrase("at most {length}", length=most)
    return Phrase("{least} to {most}", least=least, most=most)


@lru_cache(maxsize=1024)
def for_how_long(length: Bounds) -> str:
    """Return "for 34 s" and the like; nothing for an unknown length."""
    if length.latest_us is None and (length.earliest_us is None or length.earliest_us < SECOND):
        return ""
    if length.latest_us is not None and length.latest_us < SECOND:
        return Phrase("for less than 1 s")
    return Phrase("for {length}", length=length_text(length))
