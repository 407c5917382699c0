"""The report with its times in the cluster's zone, as the quoted lines have them; report.json stays in UTC."""

from collections.abc import Mapping
from dataclasses import fields, is_dataclass, replace
from datetime import datetime, timezone
from typing import Any, TypeVar

from ha_report.times import TimeWord
from ha_report.translation import with_words
from reports.event_table import EventTable
from reports.report_data import Excerpt, Summary

_Summary = TypeVar("_Summary", bound="Summary")


def in_local_time(report: _Summary) -> _Summary:
    """Return the report as people read it: each time, also those in sentences, in the zone of the cluster's logs."""
    if report.zone is timezone.utc:
        return report
    localised: _Summary = _Localiser(report.zone).value(report)
    return localised


class _Localiser:
    """Moves times to a zone; a row that occurs several times stays one object, as pages refer to it by identity."""

    def __init__(self, zone: timezone) -> None:
        self._zone = zone
        self._rows: dict[int, tuple[Any, Any]] = {}  # by the identity of the original, which is kept alive

    def value(self, value: Any) -> Any:
        if isinstance(value, str):
            return with_words(value, self._word)
        if isinstance(value, datetime):
            return value.astimezone(self._zone)
        if isinstance(value, tuple):
            if id(value) not in self._rows:
                self._rows[id(value)] = value, self._row(value)
            return self._rows[id(value)][1]
        if isinstance(value, Mapping):
            return {self.value(key): self.value(item) for key, item in value.items()}
        if is_dataclass(value) and not isinstance(value, type):
            names = [field.name for field in fields(value) if field.init]
            return replace(value, **{name: self.value(getattr(value, name)) for name in names})
        return value

    def _word(self, word: str) -> str:
        return word.in_zone(self._zone) if isinstance(word, TimeWord) else word

    def _row(self, row: tuple[Any, ...]) -> tuple[Any, ...]:
        if isinstance(row, EventTable):  # outputs for people print only the events of the excerpt
            return row
        if isinstance(row, Excerpt):
            return row._replace(key=self.value(row.key), shown=self.value(row.shown))
        moved = map(self.value, row)
        return type(row)(*moved) if hasattr(row, "_fields") else tuple(moved)
