"""Extracts logs and outputs from JSON: lines and answers of log servers, results of Ansible, recordings of asciinema.

An entry is an object, or a list.  The names of a list's items appear in `columns` before it (Azure Monitor's query API)
or beside each value (GetQueryResults of CloudWatch Logs); Loki's query_range gives a time and a line after the labels
of their `stream`.  `fields` of Elasticsearch has each value in a list.
"""

import json
from bisect import bisect_right
from collections.abc import Iterator, Mapping
from itertools import accumulate, islice
from typing import Any

from ha_report.common.safe_regex import lazy_compile
from parsers.text.forms.export import Entry, Export, ExportFacts, log_lines
from parsers.text.forms.journal import value_text
from parsers.text.forms.known_text import has_known_format
from parsers.text.forms.log_columns import columns_by_name, is_complete_log_line, row_entry
from parsers.text.forms.log_line import journal_line
from parsers.text.forms.model import Form, Lines, NumberedLine, joined, lines_in

_DOCUMENT_START = lazy_compile(
    r"\s*(?:[^\s{\[\"][^{\[\"\n]{0,200}(?:=>|:)\s*)?[{\[\"]"
)  # Ansible prints `ok: [node02] => {`
_ANSIBLE = lazy_compile(r"(?:TASK .*\n+)?\s*\w+: \[[^\]\n]*\] => \{")
_VALUE_START = lazy_compile(
    r'[{"]|\[(?=\s{0,200}(?:["\d]|null|\{\s{0,200}"(?:field|value)"))'
)  # an object, a string or a row
_COLON = lazy_compile(r"\s{0,200}:\s{0,200}")
_HEADING_KEYS = ("columns", "fields", "stream")  # keys whose values describe the rows that follow
_ENTRY_LENGTHS = (1 << 12, 1 << 18)  # typical and maximum length of an entry; anything longer is a container
_MAX_MISSES = 20_000  # consecutive values without log text, after which the search ends
_MIN_OUTPUT_SHARE = 0.5  # of a document must be command output
_MIN_LINES = 3  # lines of a log; a program may quote one
_SAMPLE_LINES = 50  # lines of a document that show whether it contains a log
_RECORDING = lazy_compile(r'\{"version": ?[123], .*"(?:width|term)":')
_DECODER = json.JSONDecoder(strict=False)


def _decode_at(text: str, begin: int = 0) -> tuple[Any, int] | None:
    """Decode the JSON value at `begin`; return it with its end offset, or None if it is damaged."""
    try:
        return _DECODER.raw_decode(text, begin)
    except ValueError, RecursionError:
        return None


def _decode_if_short(text: str, begin: int) -> tuple[Any, int]:
    """Decode the object or list at `begin` and return it with its end; the value is None if it is too long."""
    for size in _ENTRY_LENGTHS:
        if decoded := _decode_at(text[begin : begin + size]):
            return decoded[0], begin + decoded[1]
    return None, begin + 1


def _entry(line_number: int, value: Any) -> Entry | None:
    """Convert a JSON object to a log entry; None if it is not one."""
    if not isinstance(value, dict):
        return None
    try:
        if "MESSAGE" in value and "__REALTIME_TIMESTAMP" in value:
            return Entry(line_number, journal_line({name: value_text(item) for name, item in value.items()}))
        fields = _flatten(value.get("_source") or value.get("result") or value)
    except RecursionError:
        return None
    columns, cells = columns_by_name(fields), list(fields.values())
    message = cells[columns.message] if columns else None
    if columns is None or not isinstance(message, str):
        return None
    has_source = columns.host is not None or columns.program is not None or is_complete_log_line(message)
    if not has_source:
        return None
    return row_entry(line_number, ["" if cell is None else str(cell) for cell in cells], columns)


def _flatten(entry: Any, name: str = "") -> dict[str, Any]:
    """Flatten nested objects into dotted names such as "host.name"."""
    if not isinstance(entry, Mapping):
        return {name: entry[0] if isinstance(entry, list) and len(entry) == 1 else entry}
    prefix = f"{name}." if name else ""
    return {inner: value for key, item in entry.items() for inner, value in _flatten(item, f"{prefix}{key}").items()}


def _row_as_object(row: Any, heading: Any) -> Any:
    """Return a list as an object, if it or the latest `heading` names its items."""
    if not isinstance(row, list):
        return row
    if all(isinstance(item, dict) for item in row):
        return {str(item.get("field")): item.get("value") for item in row}
    if isinstance(heading, list) and len(heading) == len(row):
        names = (column.get("name") if isinstance(column, dict) else column for column in heading)
        return dict(zip(map(str, names), row, strict=True))
    is_stream = isinstance(heading, dict) and len(row) > 1 and str(row[0]).isdecimal()
    if not is_stream:
        return None
    return {"stream": heading, "timestamp": row[0], "message": row[1]}


def _json_entry(line_number: int, text: str) -> Entry | None:
    decoded = _decode_at(text.lstrip()) if text.lstrip().startswith("{") else None
    return decoded and _entry(line_number, decoded[0])


def _scan_entries(text: str) -> Iterator[tuple[Entry, bool]]:
    """Yield (entry, is_log_entry) for the texts in a possibly truncated document; `line_number` holds a character offset."""
    offset, misses, heading, seen_lines = 0, 0, None, set[str]()
    while (match := _VALUE_START.search(text, offset)) and misses < _MAX_MISSES:
        offset, misses = match.start(), misses + 1
        if match[0] != '"':
            value, end = _decode_if_short(text, offset)
            if entry := _entry(offset, _row_as_object(value, heading)):
                yield entry, True
                misses = 0
            offset = end if entry else offset + 1
            continue
        value, end = _decode_at(text, offset) or (None, offset + 1)
        if value is None:  # cut off within the string
            value, end = (_decode_at(text[offset:].rstrip("\\") + '"') or ("", 0))[0], len(text)
        lines = value.split("\n")
        if colon := _COLON.match(text, end):
            if value in _HEADING_KEYS:
                heading, after = _decode_if_short(text, colon.end())
                if isinstance(heading, list):
                    end = after
        elif len(lines) > 1 or (_is_list_item(text, offset) and value not in seen_lines and not value.isdigit()):
            seen_lines.update(lines)  # Ansible repeats them as stdout_lines
            yield from ((Entry(offset, line), False) for line in lines)
            misses = 0
        offset = end


def _is_list_item(text: str, offset: int) -> bool:
    """Return whether a string is an item of a list, not the value of a key."""
    return (
        text[max(offset - 200, 0) : offset].rstrip()[-1:] in ("[", ",") and "{" not in text[max(offset - 2, 0) : offset]
    )


def _is_document(head: str) -> bool:
    if not (_DOCUMENT_START.match(head) or _ANSIBLE.match(head)) or has_known_format(head):
        return False
    texts = list(islice(_scan_entries(head), _SAMPLE_LINES))
    entries = [entry for entry, is_entry in texts if is_entry]
    sample = entries or [entry for entry, _ in texts]
    if len(sample) < _MIN_LINES:
        return False
    lines = joined(log_lines(sample, ExportFacts()))
    # A program may quote some lines of a log among values of its own.
    return (
        bool(entries) or len(lines) > min(sample[-1].line_number + len(lines), len(head)) * _MIN_OUTPUT_SHARE
    ) and has_known_format(lines)


def entries_of_document(lines: Lines, *, only_entries: bool = False) -> Iterator[Entry]:
    """Yield the entries in a JSON document, and unless `only_entries` the lines that a command printed."""
    raw = list(lines)
    begins = [0, *accumulate(len(text) + 1 for _, text in raw)]
    for entry, is_entry in _scan_entries(joined(raw)):
        if is_entry or not only_entries:
            yield entry._replace(line_number=raw[min(bisect_right(begins, entry.line_number), len(raw)) - 1][0])


def _from_recording(lines: Lines) -> Iterator[NumberedLine]:
    """Yield what a terminal showed: each line of the file has a time, "o" and some output."""
    events = ((number, (_decode_at(text) or ("", 0))[0]) for number, text in lines if text.startswith("["))
    return lines_in(((number, event[-1]) for number, event in events if _is_output(event)), "\n")


def _is_output(event: Any) -> bool:
    return isinstance(event, list) and event[1:2] == ["o"] and isinstance(event[-1], str)


JSON_FORMS = (
    Form(
        "a recording of a terminal",
        lambda head: _RECORDING.match(head) is not None,
        _from_recording,
        applies_to_large_files=True,
    ),
    Export(
        "JSON of a log viewer",
        lambda head: head.lstrip().startswith("{") and _json_entry(1, head.lstrip().partition("\n")[0]) is not None,
        lambda lines: (_json_entry(*line) or Entry(*line) for line in lines),
    ),
    Export("a JSON document", _is_document, entries_of_document),
)
