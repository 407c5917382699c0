"""Finds the pattern row of `ha_report/knowledge/data/events/` that matches a message, and the event that follows from it.

A message is the text of a line after its header.  The anchors that the scan found on the line say which rows to try;
the first row that matches, in order, is used.  Equal messages are matched once.
"""

from typing import NamedTuple

from ha_report.cluster.model.core import OperationRecord
from ha_report.knowledge.base import active_site, cached_by_site, patterns
from ha_report.knowledge.model import Pattern
from parsers.logs import output_anchors, unknown_errors
from parsers.logs.operation_records import REPORTED_BY, has_plausible_numbers, operation_of, rc_of, record_of
from parsers.logs.scan import Scanner

# Characters of a message that are searched: libqb writes 4,096 at most, heartbeat's cl_log 5,120, rsyslog 8,192.
MAX_MESSAGE_LENGTH = 8192
_MAX_CACHED = 20_000  # messages


class EventFields(NamedTuple):
    """The fields of an event that come from its message; see model.Event."""

    kind: str
    node: str | None = None
    resource: str | None = None
    operation: str | None = None
    interval_ms: int | None = None
    call: int | None = None
    rc: int | None = None
    status: str | None = None
    reason: str | None = None
    value: str | None = None
    text: str = ""


class MatchedMessage(NamedTuple):
    """A message that a pattern row matched."""

    event: EventFields
    groups: dict[str, str] | None  # the captured groups, if needed for an operation record or an epoch
    # The failed operation that it reports, without node, time and source, by the return code that was expected.
    records: dict[int | None, OperationRecord | None]

    def record(self, expected_rc: int | None) -> OperationRecord | None:
        """Return the failed operation that it reports if `expected_rc` was expected (None: unknown)."""
        if expected_rc not in self.records and self.groups is not None:
            self.records[expected_rc] = record_of(self.event.kind, self.groups, expected_rc)
        return self.records.get(expected_rc)


@cached_by_site()
def pattern_table() -> tuple[tuple[bytes, ...], tuple[tuple[Pattern, ...], ...]]:
    """Return all anchors, and for each the rows that need it.  The anchors of outputs come first, and have no rows."""
    by_anchor: dict[bytes, list[Pattern]] = {anchor: [] for anchor in unknown_errors.ANCHORS}
    for row in patterns():
        by_anchor.setdefault(row.anchor.encode(), []).append(row)
    for symptom in active_site().symptoms:
        for anchor in symptom.anchors:
            by_anchor.setdefault(anchor.encode(), [])
    table = [*((anchor, []) for anchor in output_anchors.ANCHORS), *by_anchor.items()]
    return tuple(anchor for anchor, _ in table), tuple(tuple(rows) for _, rows in table)


@cached_by_site(256)
def anchors_of(kind: str) -> tuple[int, ...]:
    """Return the numbers of the anchors whose rows make events of that kind."""
    return tuple(number for number, rows in enumerate(pattern_table()[1]) if any(row.kind == kind for row in rows))


@cached_by_site()
def scanner() -> Scanner:
    """Return the scanner of all anchors."""
    return Scanner(list(pattern_table()[0]))


@cached_by_site()
def message_matcher() -> MessageMatcher:
    """Return the matcher whose cache serves all logs."""
    return MessageMatcher()


class MessageMatcher:
    """Finds the pattern row that matches a message; caches results."""

    def __init__(self) -> None:
        self._patterns_by_anchors: dict[tuple[int, ...], tuple[Pattern, ...]] = {
            (number,): rows for number, rows in enumerate(pattern_table()[1])
        }
        self._cache: dict[str, MatchedMessage | None] = {}

    def match(self, text: str, anchors: tuple[int, ...]) -> MatchedMessage | None:
        """Return the event of the first matching pattern; only the patterns of `anchors` are tried."""
        cached = self._cache
        if text in cached:
            return cached[text]
        if len(cached) >= _MAX_CACHED:
            cached.clear()
        message = cached[text] = self._first_match(text, anchors)
        return message

    def _first_match(self, text: str, anchors: tuple[int, ...]) -> MatchedMessage | None:
        # The space lets anchors that begin with one match at the start, too.  rsyslog writes a tab as #011.
        as_logged = f" {text[:MAX_MESSAGE_LENGTH]}"
        with_tabs = as_logged.replace("#011", "\t")
        for row in self._patterns_by_anchors.get(anchors) or self._combine_patterns(anchors):
            groups = row.match(as_logged if "#011" in row.anchor else with_tabs)
            if groups is not None and has_plausible_numbers(groups):
                return matched_message(row.kind, groups, text)
        return None

    def _combine_patterns(self, anchors: tuple[int, ...]) -> tuple[Pattern, ...]:
        self._patterns_by_anchors[anchors] = rows = tuple(
            row for anchor in anchors for row in self._patterns_by_anchors[anchor,]
        )
        return rows


def matched_message(kind: str, groups: dict[str, str], text: str) -> MatchedMessage:
    """Return the event that follows from the groups that a row captured."""
    get = groups.get
    call = int(groups["call"]) if "call" in groups else None
    operation, interval_ms = operation_of(groups)
    event = EventFields(
        kind,
        node=get("node"),
        resource=get("resource"),
        operation=operation,
        interval_ms=interval_ms,
        call=call,
        rc=rc_of(groups),
        status=get("status"),
        reason=get("reason"),
        value=get("value"),
        text=text,
    )
    needs_groups = kind in REPORTED_BY or kind == "operation-requested" or "epoch" in groups
    return MatchedMessage(event, groups if needs_groups else None, {})
