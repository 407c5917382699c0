"""Converts the times in report data to the cluster's time zone, to match the quoted lines; report.json stays in UTC."""

from collections.abc import Mapping
from dataclasses import fields, is_dataclass, replace
from datetime import UTC, date, datetime, timedelta, timezone, tzinfo
from functools import cache, partial
from operator import is_
from typing import Any

from ha_report.common.times import TimeWord, instant
from ha_report.common.translation import with_words

# These fields of a report are large, and their times are not displayed.
_UNCONVERTED_FIELDS = ("events", "copies", "placement", "downtime")
_TYPES_WITHOUT_TIMES = frozenset({type(None), bool, int, float, str})  # not their subclasses, such as Phrase


def in_zone[T](data: T, zone: tzinfo, day: date | None = None) -> T:
    """Return nested data with every time converted to `zone`, including the times within sentences.

    With `day`, those on other days get their dates.
    A row that occurs several times stays one object, as pages refer to it by identity.  One without times is
    not copied.
    """
    rows: dict[int, Any] = {}  # by the identity of the original, which `data` keeps alive
    converted_word = partial(_word_in_zone, zone, day)

    def converted_row(value: Any) -> Any:
        if isinstance(value, str):
            return with_words(value, converted_word)
        old = (
            value if isinstance(value, tuple) else [getattr(value, name) for name in _converted_fields(value.__class__)]
        )
        new = [*map(converted, old)]
        return value if all(map(is_, old, new, strict=False)) else _rebuilt(value, new)

    def converted(value: Any) -> Any:
        if type(value) in _TYPES_WITHOUT_TIMES:
            return value
        if isinstance(value, datetime):
            return _with_own_offset(value, zone)
        if isinstance(value, (str, tuple)) or is_dataclass(type(value)):
            if id(value) not in rows:
                rows[id(value)] = converted_row(value)
            return rows[id(value)]
        if isinstance(value, Mapping):
            return {converted(key): converted(item) for key, item in value.items()}
        return value

    return data if zone is UTC and day is None else converted(data)


@cache
def _converted_fields(kind: type) -> list[str]:
    return [field.name for field in fields(kind) if field.init and field.name not in _UNCONVERTED_FIELDS]


def _rebuilt(row: Any, values: list[Any]) -> Any:
    """Return a copy of `row`, a tuple or a data class, with converted `values`."""
    if isinstance(row, tuple):
        return type(row)(*values) if hasattr(row, "_fields") else tuple(values)
    return replace(row, **dict(zip(_converted_fields(row.__class__), values, strict=True)))


def _word_in_zone(zone: tzinfo, day: date | None, word: str) -> str:
    return _dated(word, zone, day).in_zone(zone) if isinstance(word, TimeWord) else word


def lacks_date(word: str, zone: tzinfo, day: date | None) -> bool:
    """Say whether a word is a time of day that a reader would wrongly take to be on `day`."""
    return (
        isinstance(word, TimeWord)
        and not word.dated
        and day not in (None, instant(word.time_us).astimezone(zone).date())
    )


def _dated(word: TimeWord, zone: tzinfo, day: date | None) -> TimeWord:
    return TimeWord(word.time_us, dated=True) if lacks_date(word, zone, day) else word


def _with_own_offset(time: datetime, zone: tzinfo) -> datetime:
    local = time.astimezone(zone)
    return local if isinstance(zone, timezone) else local.replace(tzinfo=_OffsetOf(zone, local.utcoffset()), fold=0)


class _OffsetOf(tzinfo):
    """One of the offsets of a zone.  A time that is converted to it gets the offset which the zone had at that time.

    The zone itself will not do: Python subtracts two times of one zone by the wall clock, even if the offset changes.
    """

    def __init__(self, zone: tzinfo, offset: timedelta | None) -> None:
        self._zone, self._offset = zone, offset or timedelta(0)

    def utcoffset(self, _time: datetime | None) -> timedelta:
        return self._offset

    def dst(self, _time: datetime | None) -> None:
        return None

    def tzname(self, _time: datetime | None) -> str:
        return str(timezone(self._offset))

    def fromutc(self, time: datetime) -> datetime:
        return _with_own_offset(time.replace(tzinfo=UTC), self._zone)

    def __reduce__(self) -> tuple[Any, ...]:
        return _OffsetOf, (self._zone, self._offset)
