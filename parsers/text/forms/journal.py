"""Turns journalctl's output formats that are not syslog lines into such lines.

Each line gets the line number of its entry's MESSAGE field.  Sources: systemd's docs/JOURNAL_EXPORT_FORMATS.md, and
src/shared/logs-show.c (output_verbose, output_json, output_short).
"""

import json
import re
from collections.abc import Iterable, Iterator
from typing import Any

from ha_report.common.safe_regex import lazy_compile
from parsers.text.forms.log_line import iso_time, journal_line
from parsers.text.forms.model import Form, Lines, NumberedLine, per_line

_JSON = lazy_compile(r'^(?:\x1e|data: )?\{(?:[^\n]*|\n\s*)"(?:__REALTIME_TIMESTAMP|__CURSOR)"', re.MULTILINE)
_EXPORT = lazy_compile(r"^__REALTIME_TIMESTAMP=\d+\r?$", re.MULTILINE)
_FIELD = lazy_compile(r"([A-Z_][A-Z0-9_]*)(?:=(.*))?", re.DOTALL)
_VERBOSE = lazy_compile(r"[^\W\d_]{1,4}\.? \d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ \S+ \[s=[^\]]*;t=([0-9a-f]+);[^\]]*\]")
_UNIX = lazy_compile(r"(\d{10})\.(\d{6})(?= \S+ \S)")
_LENGTH_BYTES = 8  # of the little-endian number before a binary value
_MAX_LINES = 10_000  # of one entry


def _from_json(lines: Lines) -> Iterator[NumberedLine]:
    """Yield the entries of -o json, json-pretty, json-seq and json-sse; other lines stay as they are."""
    entry: list[NumberedLine] = []  # the lines of an entry that is not complete
    for number, raw in lines:
        text = raw.removeprefix("\x1e").removeprefix("data: ")
        if not entry and not text.startswith("{"):
            yield number, raw
            continue
        entry.append((number, text))
        if (len(entry) == 1 and len(text) > 1) or text.startswith("}") or len(entry) > _MAX_LINES:
            yield from _json_entry(entry)
            entry = []
    yield from entry


def _json_entry(entry: list[NumberedLine]) -> Iterable[NumberedLine]:
    try:
        fields = json.loads("\n".join(text for _, text in entry))
        texts = {name: value_text(value) for name, value in fields.items()}
    except ValueError, RecursionError:  # torn by a crash
        return entry
    line_number = next((number for number, text in entry if text.lstrip().startswith('"MESSAGE"')), entry[0][0])
    return [(line_number, journal_line(texts))]


def value_text(value: Any) -> str:
    """Return a field's value as text; journalctl writes a value that is not UTF-8 as a list of bytes."""
    if isinstance(value, list):
        if value and all(isinstance(number, int) and 0 <= number < 256 for number in value):  # noqa: PLR2004 - a byte
            return bytes(value).decode("utf-8", "replace")
        return value_text(value[-1]) if value else ""  # a field that occurs several times
    return "" if value is None else str(value)


def _from_export(lines: Lines) -> Iterator[NumberedLine]:
    """Yield the entries of -o export; an empty line ends each."""
    fields: dict[str, str] = {}
    line_number, last, numbered = 0, 0, iter(lines)
    for number, raw in numbered:
        last, text = number, raw.removesuffix("\r")
        match = _FIELD.fullmatch(text)
        if match is not None:
            value = match[2] if match[2] is not None else _binary_value(numbered)
            if match[1] == "MESSAGE" or not fields:
                line_number = number
            fields[match[1]] = value
        elif fields:
            yield line_number, journal_line(fields)
            fields = {}
    if fields:
        yield line_number or last, journal_line(fields)


def _binary_value(lines: Iterator[NumberedLine]) -> str:
    """Return a value that is written with its length before it, as it contains control characters."""
    data = b""
    for _, text in lines:
        data += text.encode("utf-8", "surrogateescape") + b"\n"
        size = int.from_bytes(data[:_LENGTH_BYTES], "little")
        if len(data) > _LENGTH_BYTES + size:
            break
    return data[_LENGTH_BYTES:-1].decode("utf-8", "replace")


def _from_verbose(lines: Lines) -> Iterator[NumberedLine]:
    """Yield the entries of -o verbose: a line with the time, then the fields, indented by four columns."""
    fields: dict[str, str] = {}
    line_number, name = 0, ""
    for number, text in lines:
        begin = _VERBOSE.match(text)
        match = _FIELD.fullmatch(text[4:]) if text.startswith("    ") else None
        if begin or not text.startswith("    "):
            if fields:
                yield line_number, journal_line(fields)
            fields, line_number = ({"__REALTIME_TIMESTAMP": str(int(begin[1], 16))}, number) if begin else ({}, number)
            if not begin and text:
                yield number, text
        elif match and match[2] is not None:
            name = match[1]
            fields[name] = match[2]
            if name == "MESSAGE":
                line_number = number
        elif name in fields:
            fields[name] += "\n" + text.strip()
    if fields:
        yield line_number, journal_line(fields)


def _with_iso_time(text: str) -> str:
    match = _UNIX.match(text)
    return f"{iso_time(match[1] + match[2])}{text[match.end() :]}" if match else text


def _is_json(head: str) -> bool:
    return '_TIMESTAMP"' in head and _JSON.search(head) is not None


def _is_export(head: str) -> bool:
    return "__CURSOR=" in head and _EXPORT.search(head) is not None


def _is_verbose(head: str) -> bool:
    return " [s=" in head and any(map(_VERBOSE.match, head.split("\n")))


def _is_unix(head: str) -> bool:
    return _UNIX.match(head.partition("\n")[2] or head) is not None


JOURNAL_FORMS = (
    Form("journal-json", _is_json, _from_json, applies_to_large_files=True),
    Form("journal-export", _is_export, _from_export, applies_to_large_files=True),
    Form("journal-verbose", _is_verbose, _from_verbose, applies_to_large_files=True),
    Form("journal-short-unix", _is_unix, per_line(_with_iso_time), applies_to_large_files=True),
)
