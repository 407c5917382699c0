"""The events of a report as a table, and one of them as a row."""

from collections.abc import Collection, Iterable
from datetime import datetime
from operator import add
from typing import Any, NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.common.times import microseconds, utc


class EventRow(NamedTuple):
    """One event."""

    time: datetime | None
    node: str | None
    kind: str
    severity: str  # "error", "warning", "notice"
    text: str  # the message as it was logged
    resource: str | None
    operation: str | None
    source: Source
    weight: int  # how much it matters to a reader: 0 routine, 3 a failure


class EventTable(NamedTuple):
    """Events by column, as there may be a million: outputs and the mask then handle each distinct value once."""

    time_us: tuple[int | None, ...] = ()
    node: tuple[str | None, ...] = ()
    kind: tuple[str, ...] = ()
    severity: tuple[str, ...] = ()
    text: tuple[str, ...] = ()
    resource: tuple[str | None, ...] = ()
    operation: tuple[str | None, ...] = ()
    file: tuple[str, ...] = ()
    line: tuple[int, ...] = ()
    weight: tuple[int, ...] = ()

    @property
    def size(self) -> int:
        """The number of events."""
        return len(self.line)

    def row(self, number: int) -> EventRow:
        """Return one event."""
        values: list[Any] = [column[number] for column in self]
        time_us, node, kind, severity, text, resource, operation, file, line, weight = values
        return EventRow(utc(time_us), node, kind, severity, text, resource, operation, Source(file, line), weight)

    def numbers_at(self, sources: Collection[Source | None]) -> list[int]:
        """Return the row numbers of the events that were logged at `sources`."""
        lines, files = {source.line for source in sources if source}, self.file
        return [number for number, line in enumerate(self.line) if line in lines and (files[number], line) in sources]

    def most_severe_row(self, numbers: Iterable[int]) -> int:
        """Return the number of the first row with the highest weight among `numbers`."""
        return max(sorted(numbers), key=self.weight.__getitem__)

    def with_rows(self, rows: Iterable[EventRow]) -> EventTable:
        """Return the table with more rows at its end."""
        flat = [(row.time and microseconds(row.time), *row[1:7], *row.source, row.weight) for row in rows]
        return EventTable(*map(add, self, zip(*flat, strict=True), strict=False)) if flat else self
