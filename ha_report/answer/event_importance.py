"""Builds the table of all events, rated by severity and importance, and the rows for changes and quoted lines.

The severity of an event is "error", "warning" or "notice". Its weight says how much it matters to a reader: 3 for an
error, 2 for a warning or an important kind of event, 1 for an ordinary event, and 0 for routine.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import chain
from operator import itemgetter
from typing import Any

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.core import Event, Evidence, FailedOperation, Source
from ha_report.common.times import utc
from reports.content.event_table import EventRow, EventTable
from reports.content.report_data import LineContext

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
# Logged at every start or transition, whatever happened.
ROUTINE_KINDS = ("setup-", "fencer-answer", "cib-unsigned", "cib-empty", "action-confirmed")
RESULT_KINDS = ("operation-", "action-")  # kinds that report a result; a fail count or an agent only mentions one

QUOTED, CHANGE = "quoted", "change"  # the kinds of rows that are not events


def event_table(columns: Any, failures: Iterable[FailedOperation] = ()) -> EventTable:
    """Return the events of `by_column` with severity and weight; results of the operations in `failures` are errors."""
    failure_lines = {*failure.sources for failure in failures}
    # There may be a million events, so `map` works on whole columns.
    failure_flags = map(failure_lines.__contains__, zip(columns.file, columns.line, strict=True))
    ratings = [
        *map(
            _severity_and_weight,
            columns.kind,
            columns.level,
            columns.operation,
            columns.interval_ms,
            failure_flags,
            strict=False,
        )
    ]
    return EventTable(
        time_us=columns.time_us,
        node=tuple(node or writer for node, writer in zip(columns.node, columns.writer, strict=True)),
        kind=columns.kind,
        severity=tuple(map(itemgetter(0), ratings)),
        text=columns.text,
        resource=columns.resource,
        operation=columns.operation,
        file=columns.file,
        line=columns.line,
        weight=tuple(map(itemgetter(1), ratings)),
    )


@per_window
def event_table_of(data: ClusterData) -> EventTable:
    """Return all events as a table."""
    return event_table(event_columns_of(data), data.failed_operations)


@per_window
def event_columns_of(data: ClusterData) -> Any:
    """Return all events by column."""
    return by_column(data.event_rows)


def by_column(events: Sequence[Event]) -> Any:
    """Transpose `events`: each field of the returned Event holds a whole column."""
    cells = tuple(chain.from_iterable(events))  # row after row
    width = len(Event._fields)
    return Event._make(cells[column::width] for column in range(width))


def change_rows(changes: Iterable[Change]) -> Iterator[EventRow]:
    """Yield a row for each of `changes` that has a source, so that the page's search finds the change."""
    for change in changes:
        if not change.sources:
            continue
        yield EventRow(
            time=utc(change.time_us),
            node=change.node,
            kind=CHANGE,
            severity="notice",
            text=change.sentence,
            resource=next(iter(change.resources), None),
            operation=None,
            source=change.sources[0],
            weight=1,
        )


def quoted_rows(
    quoted: Iterable[Evidence], contexts: Mapping[Evidence, LineContext], events: EventTable
) -> tuple[EventRow, ...]:
    """Return a row for each `quoted` line that is not among `events`, so that the page's search finds the line."""
    lines = {Source(line.file, line.line): line for line in quoted}
    for number in events.numbers_at(lines):
        lines.pop(events.row(number).source, None)
    rows = []
    for source, line in lines.items():
        time, node = contexts.get(line, (None, None))[:2]
        rows.append(
            EventRow(
                time,
                node,
                kind=QUOTED,
                severity="notice",
                text=line.text.strip(),
                resource=None,
                operation=None,
                source=source,
                weight=1,
            )
        )
    return tuple(rows)


@lru_cache(maxsize=4096)  # there are a million events, but few combinations
def _severity_and_weight(
    kind: str, level: str | None, operation: str | None, interval_ms: int | None, is_failure_line: bool
) -> tuple[str, int]:
    """Return the severity and weight of an event.  `is_failure_line`: a failed operation cites the event's line."""
    severity = severity_of(kind, level, failed=is_failure_line and kind.startswith(RESULT_KINDS))
    is_probe = operation == "monitor" and interval_ms == 0
    if severity == "error":
        return severity, 3
    return severity, weight_of(kind, level, severity, is_probe=is_probe)


def _contains_any(kind: str, parts: tuple[str, ...]) -> bool:
    return any(part in kind for part in parts)


def severity_of(kind: str, level: str | None, *, failed: bool) -> str:
    """Return "error", "warning" or "notice"."""
    if _contains_any(kind, ROUTINE_KINDS):
        return "notice"
    if failed or level in ERROR_LEVELS:
        return "error"
    if level in WARNING_LEVELS or _contains_any(kind, WARNING_KINDS):
        return "warning"
    return "notice"


def weight_of(kind: str, level: str | None, severity: str, *, is_probe: bool) -> int:
    """Return how much an event that is not an error matters to a reader: 2 much, 1 little, 0 routine."""
    if _contains_any(kind, ROUTINE_KINDS):
        return 0
    # Probes are routine: every node probes every resource when it starts.
    is_important = not is_probe and _contains_any(kind, IMPORTANT_KINDS)
    if severity == "warning" or is_important:
        return 2
    return 0 if level in ROUTINE_LEVELS else 1
