"""The report's data inside the page, for its scripts: JSON, compressed where it is long.

Events are stored by column, and each column stores a repeated value once: a hundred thousand events take some
megabytes, and a filter compares small numbers.
"""

import base64
import gzip
import io
import json
from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from itertools import chain
from typing import Any, NamedTuple

from markupsafe import Markup

from ha_report.cluster.model.core import Source
from reports.content.report_data import Report
from reports.exports.report_json import as_json, encoded_fields, finding_entries, json_list, json_parts, timeline_parts
from reports.html.findable_findings import findable_findings
from reports.text.control_characters import encodable

MAX_UNCOMPRESSED_LENGTH = (
    60_000  # characters; shorter data stays readable and needs no DecompressionStream in the browser
)
GZIP_LEVEL = 3  # of gzip: 6 takes more than twice as long and saves a hundredth of a page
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
    return _json_block(name, [text])


def _json_block(name: str, parts: Iterable[str]) -> DataBlock:
    """Return the JSON that consists of `parts` as an element, compressed if it is long."""
    remaining, text = iter(parts), ""
    for part in remaining:
        text += part
        if len(text) > MAX_UNCOMPRESSED_LENGTH:
            return _compressed_block(name, chain([text], remaining))
    # Neither "</script" nor "<!--" may appear in a script (HTML, "Restrictions for contents of script elements").
    return DataBlock(name, JSON, Markup(text.replace("<", "\\u003c")))  # noqa: S704 -- JSON without "<"


def text_block(name: str, parts: Iterable[str]) -> DataBlock:
    """Return the text that consists of `parts` as an element of the page, in which it is one string of JSON."""
    without_quotes = (as_json(part)[1:-1] for part in parts)
    return _json_block(name, chain('"', without_quotes, '"'))


def _compressed_block(name: str, parts: Iterable[str]) -> DataBlock:
    """Return the JSON that consists of `parts` as an element.  They are not joined, as a file may have a million lines."""
    packed = io.BytesIO()
    packer = gzip.GzipFile(fileobj=packed, mode="wb", compresslevel=GZIP_LEVEL, mtime=0)
    with io.TextIOWrapper(packer, encoding="utf-8", newline="") as text:
        text.writelines(parts)
    letters = base64.b64encode(packed.getvalue()).decode()
    return DataBlock(name, COMPRESSED, Markup(letters))  # noqa: S704 -- letters, digits, "+", "/" and "="


def report_blocks(
    report: Report,
    json_fields: dict[str, str] | None = None,
    embedded: Mapping[str, Collection[int]] | None = None,
    json_timeline: Iterable[str] | None = None,
) -> list[DataBlock]:
    """Return the events for the scripts, and report.json for download, without the lines that the page lacks."""
    fields = json_fields or encoded_fields(report)
    findings = findable_findings(report, embedded or {})
    if findings != list(report.findings):
        entries = finding_entries(findings, report.plan_references)
        fields = fields | {"findings": "".join(json_list(map(as_json, entries)))}
    return [
        data_block("events-data", event_columns(report)),
        _json_block("report-data", json_parts(json_timeline or timeline_parts(report.events), fields)),
    ]


def event_columns(report: Report) -> dict[str, Any]:
    """Return the events by column, in the order of report.json, followed by the rows of quoted lines.

    Further keys: `whole` has the full log line of each quoted event, for the
    search; `representatives` maps a duplicate row to the row that represents it; `graver` has the severity of such a row if a
    duplicate has a higher one; `key` lists the most important rows.
    """
    events, copies = report.events.with_rows(report.quoted_rows), report.excerpt.copies
    representatives = {number: group[0] for group in copies for number in group[1:]}
    quoted = {Source(line.file, line.line): line.text for evidence in report.proofs for line in evidence}
    severities = [*map(SEVERITIES.index, events.severity)]
    highest_severity = {group[0]: severities[events.most_severe_row(group)] for group in copies}
    quoted_numbers = sorted(
        events.numbers_at(quoted), key=representatives.__contains__
    )  # of two quoted duplicates, the hidden one wins
    return {
        "whole": {representatives.get(number, number): quoted[events.row(number).source] for number in quoted_numbers},
        "time": time_deltas(events.time_us),
        "node": encode_column(events.node),
        "kind": encode_column(events.kind),
        "severity": severities,
        "text": encode_column(events.text),
        "resource": encode_column(events.resource),
        "file": encode_column(events.file),
        "line": events.line,
        "same": representatives,
        "graver": {number: severity for number, severity in highest_severity.items() if severity != severities[number]},
        "key": [event.numbers[0] for event in report.excerpt.key_events],
    }


def encode_column(values: Sequence[Hashable]) -> dict[str, list[Any]]:
    """Return the distinct values, and for each row the number of its value."""
    numbers = {value: number for number, value in enumerate(dict.fromkeys(values))}
    return {"values": list(numbers), "codes": [*map(numbers.__getitem__, values)]}


def time_deltas(times_us: Iterable[int | None]) -> list[int | None]:
    """Return microseconds since 1970, each as the difference to the time before; null for an unknown time."""
    previous, deltas = 0, list[int | None]()
    for now in times_us:
        deltas.append(None if now is None else now - previous)
        if now is not None:
            previous = now
    return deltas
