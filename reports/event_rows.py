"""Events as rows for readers: how severe and how important each is, and which rows are copies of one message."""

from __future__ import annotations

from datetime import datetime, timezone
from functools import cache
from typing import TYPE_CHECKING

from ha_report.incident.model import Source
from ha_report.times import utc
from reports.formatting import message_text
from reports.report_data import EventRow, MergedEvent

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

    from ha_report.incident.changes.change import Change
    from ha_report.incident.model import Event, Evidence, FailedOperation
    from reports.report_data import LineContext

ERROR_LEVELS = frozenset({"emerg", "alert", "crit", "critical", "fatal", "error", "err"})
WARNING_LEVELS = frozenset({"warning", "warn"})
ROUTINE_LEVELS = frozenset({"info", "debug", "trace"})
# Parts of the names of kinds, so that a new kind seldom needs an entry here.
WARNING_KINDS = (
    "fencing-", "lost", "unclean", "died", "paused", "twice", "second-dc", "banned", "cannot-run", "restarted", "given-up",
)  # fmt: skip
IMPORTANT_KINDS = (
    "operation-result", "action-planned", "failed", "fail-count", "timeout", "quorum", "membership", "dc-", "node-", "stack-",
)  # fmt: skip
ROUTINE_KINDS = (
    "setup-",
    "fencer-answer",
    "cib-unsigned",
    "cib-empty",
    "action-confirmed",
)  # logged at every start or transition, whatever happened
RESULT_KINDS = ("operation-", "action-")  # kinds that report a result; a fail count or an agent only mentions one

QUOTED, CHANGE = "quoted", "change"  # the kinds of rows that are no events
NEVER = datetime.max.replace(tzinfo=timezone.utc)  # sorts events without a time last


def event_rows(events: Iterable[Event], failures: Iterable[FailedOperation] = ()) -> tuple[EventRow, ...]:
    """Return every event as a row, in the order of `events`; results of the operations in `failures` are errors."""
    failure_lines = {source for failure in failures for source in failure.sources}
    return tuple(event_row(event, failure_lines) for event in events)


def change_rows(changes: Iterable[Change]) -> Iterator[EventRow]:
    """Yield a row for each change, so that the search of the page finds it."""
    for change in changes:
        resource = next(iter(change.resources), None)
        for source in change.sources[:1]:
            yield EventRow(
                utc(change.time_us), change.node, CHANGE, "notice", change.sentence, resource, None, source, 1
            )


def quoted_rows(
    quoted: Iterable[Evidence], contexts: Mapping[Evidence, LineContext], events: Iterable[EventRow]
) -> tuple[EventRow, ...]:
    """Return a row for each quoted line that is no event, so that the search of the page finds it."""
    lines = {Source(line.file, line.line): line for line in quoted}
    for source in [row.source for row in events if row.source in lines]:
        lines.pop(source, None)
    places = {source: contexts.get(line, (None, None))[:2] for source, line in lines.items()}
    return tuple(
        EventRow(*places[source], QUOTED, "notice", line.text.strip(), None, None, source, 1)
        for source, line in lines.items()
    )


def event_row(event: Event, failure_lines: Collection[Source]) -> EventRow:
    """Return one event as a row, with its severity and weight."""
    kind, operation, source = event.kind, event.operation, Source(event.file, event.line)
    is_probe = operation == "monitor" and event.interval_ms == 0
    failed = source in failure_lines and kind.startswith(RESULT_KINDS)
    severity, weight = severity_and_weight(kind, event.level, failed, is_probe)
    time, node = utc(event.time_us), event.node or event.writer
    # Positional arguments take half the time of keywords, and there may be a million events.
    return EventRow(time, node, kind, severity, event.text, event.resource, operation, source, weight)


@cache  # there are a million events, but few combinations
def severity_and_weight(kind: str, level: str | None, failed: bool, is_probe: bool) -> tuple[str, int]:
    """Return severity and weight of an event."""
    severity = severity_of(kind, level, failed=failed)
    return severity, 3 if severity == "error" else weight_of(kind, level, severity, is_probe=is_probe)


@cache
def contains_any(kind: str, parts: tuple[str, ...]) -> bool:
    """Return whether the name of a kind contains one of `parts`."""
    return any(part in kind for part in parts)


def severity_of(kind: str, level: str | None, *, failed: bool) -> str:
    """Return "error", "warning" or "notice"."""
    if contains_any(kind, ROUTINE_KINDS):
        return "notice"
    if failed or level in ERROR_LEVELS:
        return "error"
    return "warning" if level in WARNING_LEVELS or contains_any(kind, WARNING_KINDS) else "notice"


def weight_of(kind: str, level: str | None, severity: str, *, is_probe: bool) -> int:
    """Return how much an event that is no error matters to a reader: 2 much, 1 little, 0 routine."""
    if contains_any(kind, ROUTINE_KINDS):
        return 0
    if severity == "warning" or (not is_probe and contains_any(kind, IMPORTANT_KINDS)):
        return 2
    return 0 if level in ROUTINE_LEVELS else 1


def merge_copies(rows: Sequence[EventRow]) -> list[MergedEvent]:
    """Return the rows in order of time, with copies of one message in the same second merged.

    Pacemaker writes most messages both to its own log and to syslog; those in syslog lack the text after "|" and the
    fraction of the second.
    """
    groups: dict[tuple[object, ...], list[int]] = {}
    for number, row in enumerate(rows):
        message = message_text(row.text) if "|" in row.text else row.text.strip()
        second = row.time.timestamp() // 1 if row.time else f"row {number}"  # without a time there are no copies
        groups.setdefault((second, row.node, row.kind, row.resource, row.operation, message), []).append(number)
    merged = [
        MergedEvent(rows[group[0]], (rows[group[0]].source,), (group[0],)) if len(group) == 1 else merge(group, rows)
        for group in groups.values()
    ]
    return sorted(merged, key=lambda event: event.row.time or NEVER)


def merge(copies: list[int], rows: Sequence[EventRow]) -> MergedEvent:
    """Return the rows with the numbers `copies` as one event: the text of the most precise, the highest severity."""
    best = max(copies, key=lambda number: precision(rows[number]))
    numbers = tuple(dict.fromkeys([best, *copies]))
    severest = max((rows[number] for number in copies), key=lambda row: row.weight)
    row = rows[best]._replace(severity=severest.severity, weight=severest.weight)
    return MergedEvent(row, tuple(dict.fromkeys(rows[number].source for number in numbers)), numbers)


def precision(row: EventRow) -> tuple[bool, int]:
    """Return a sort key: rows with a fraction of the second are more precise, then longer ones."""
    return row.time is not None and row.time.microsecond > 0, len(row.text)
