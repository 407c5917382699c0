"""Moves the times in plain data to the cluster's zone, as the quoted lines have them; report.json stays in UTC."""

from collections.abc import Mapping
from dataclasses import fields, is_dataclass, replace
from datetime import datetime, timezone
from typing import Any, TypeVar

from ha_report.times import TimeWord
from ha_report.translation import with_words

T = TypeVar("T")

_FOR_PROGRAMS = ("events", "copies", "placement", "downtime")  # long fields of which people are shown no time


def in_zone(data: T, zone: timezone) -> T:
    """Return rows of any shape with each time, also those in sentences, in a zone.

    A row that occurs several times stays one object, as pages refer to it by identity.
    """
    rows: dict[int, Any] = {}  # by the identity of the original, which `data` keeps alive

    def moved(value: Any, name: str = "") -> Any:
        if name in _FOR_PROGRAMS:
            return value
        if isinstance(value, str):
            return with_words(value, lambda word: word.in_zone(zone) if isinstance(word, TimeWord) else word)
        if isinstance(value, tuple):
            if id(value) not in rows:
                names = getattr(value, "_fields", None)
                rows[id(value)] = type(value)(*map(moved, value, names)) if names else tuple(map(moved, value))
            return rows[id(value)]
        if isinstance(value, Mapping):
            return {moved(key): moved(item) for key, item in value.items()}
        if is_dataclass(value) and not isinstance(value, type):
            names = [field.name for field in fields(value) if field.init]
            return replace(value, **{name: moved(getattr(value, name), name) for name in names})
        return value.astimezone(zone) if isinstance(value, datetime) else value

    return data if zone is timezone.utc else moved(data)
