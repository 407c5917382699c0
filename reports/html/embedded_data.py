"""The report's data inside the page, for its scripts: JSON, compressed where it is long.

Events are stored by column, and each column stores a repeated value once: a hundred thousand events take some
megabytes, and a filter compares small numbers.
"""

from __future__ import annotations

import base64
import gzip
import json
from datetime import datetime
from typing import TYPE_CHECKING, Any, NamedTuple

from markupsafe import Markup

from ha_report.times import microseconds
from reports.control_characters import encodable
from reports.json_report import without_events

if TYPE_CHECKING:
    from collections.abc import Hashable, Iterable, Sequence

    from reports.report_data import Report

LONG = 60_000  # characters; shorter data stays readable and needs no DecompressionStream in the browser
LEVEL = 3  # of gzip: 6 takes more than twice as long and saves a hundredth of a page
JSON, COMPRESSED = "application/json", "application/gzip+base64"
SEVERITIES = ("notice", "warning", "error")


class DataBlock(NamedTuple):
    """A `<script>` element that holds data; browsers run only elements whose type is a script type."""

    id: str
    type: str
    text: Markup


def data_block(name: str, value: object) -> DataBlock:
    """Return data as an element of the page."""
    text = encodable(json.dumps(value, ensure_ascii=False, separators=(",", ":"), allow_nan=False))
    if len(text) <= LONG:
        # Neither "</script" nor "<!--" may stand in a script (HTML, "Restrictions for contents of script elements").
        return DataBlock(name, JSON, Markup(text.replace("<", "\\u003c")))  # noqa: S704 -- JSON without "<"
    compressed = base64.b64encode(gzip.compress(text.encode(), LEVEL, mtime=0)).decode()
    return DataBlock(name, COMPRESSED, Markup(compressed))  # noqa: S704 -- letters, digits, "+", "/" and "="


def report_blocks(report: Report) -> list[DataBlock]:
    """Return what the scripts read: the events, and the rest of report.json."""
    return [
        data_block("events-data", event_columns(report)),
        data_block("report-data", without_events(report)),
    ]


def event_columns(report: Report) -> dict[str, Any]:
    """Return the events by column; rows are in the order of report.json, and after the first `events` come quoted lines.

    `whole` has the whole line of each event that a finding quotes, as the search finds that, too.
    `same` leads from a row to the one that is shown in its place, `graver` gives the severity of a shown row where
    another log has a higher one, and `key` lists the rows that matter most.
    """
    rows, merged = (*report.event_rows, *report.quoted_rows), report.excerpt.events
    quoted = {(line.file, line.line): line.text for evidence in report.proofs for line in evidence}
    return {
        "events": len(report.event_rows),
        "whole": {event.numbers[0]: quoted[source] for event in merged for source in event.sources if source in quoted},
        "time": time_steps([row.time for row in rows]),
        "node": column([row.node for row in rows]),
        "kind": column([row.kind for row in rows]),
        "severity": [SEVERITIES.index(row.severity) for row in rows],
        "text": column([row.text for row in rows]),
        "resource": column([row.resource for row in rows]),
        "operation": column([row.operation for row in rows]),
        "file": column([row.source.file for row in rows]),
        "line": [row.source.line for row in rows],
        "same": {number: event.numbers[0] for event in merged for number in event.numbers[1:]},
        "graver": {
            event.numbers[0]: SEVERITIES.index(event.row.severity)
            for event in merged
            if event.row.severity != rows[event.numbers[0]].severity
        },
        "key": [event.numbers[0] for event in report.excerpt.key],
    }


def column(values: Sequence[Hashable]) -> dict[str, list[Any]]:
    """Return the distinct values, and for each row the number of its value."""
    numbers = {value: number for number, value in enumerate(dict.fromkeys(values))}
    return {"values": list(numbers), "codes": [numbers[value] for value in values]}


def time_steps(times: Iterable[datetime | None]) -> list[int | None]:
    """Return microseconds since 1970, each as the difference to the time before; null for an unknown time."""
    previous, steps = 0, list[int | None]()
    for time in times:
        now = None if time is None else microseconds(time)
        steps.append(None if now is None else now - previous)
        previous = previous if now is None else now
    return steps
