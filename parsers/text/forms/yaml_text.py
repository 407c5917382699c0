"""Extracts logs from YAML, which `gcloud logging read` prints by default, and the clients of AWS and Azure on request."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress

lazy import yaml

from ha_report.common.safe_regex import lazy_compile
from parsers.text.forms.export import DamagedExportError, Entry, Export
from parsers.text.forms.json_text import entries_of_document
from parsers.text.forms.known_text import has_known_format
from parsers.text.forms.model import Lines, NumberedLine, joined, numbered

_BEGIN = lazy_compile(r"---\r?\n|(?:- )?[\w@']{1,40}:\s")
_MESSAGE = lazy_compile(
    r"^[ -]{0,40}(?:field: '@message'|'?(?:@?message|textPayload|SyslogMessage|_raw)'?: )", re.MULTILINE | re.IGNORECASE
)
_MAX_DEPTH = 100  # lists and mappings inside one another; the parser's time grows with the square of it
_UNPRINTABLE = lazy_compile("[^\t\n\r -~\xa0-\u2027\u202a-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")  # YAML 1.1, 5.1


def _as_json(lines: Lines) -> Iterator[NumberedLine]:
    """Yield the same document as JSON, a piece for each value.  Aliases, which can multiply a text, are left out."""
    raw = list(lines)
    open_collections: list[list[int]] = []  # of each open collection: whether it is a mapping, and its items so far
    line_number = raw[0][0] if raw else 0
    try:
        for event in yaml.parse(_UNPRINTABLE.sub(" ", joined(raw)), getattr(yaml, "CBaseLoader", yaml.BaseLoader)):
            line_number = raw[min(event.start_mark.line, len(raw) - 1)][0]
            if isinstance(event, yaml.CollectionEndEvent):
                closing = "}" if open_collections.pop()[0] else "]"
                yield line_number, closing
            elif isinstance(event, yaml.CollectionStartEvent):
                is_mapping = isinstance(event, yaml.MappingStartEvent)
                opening = "{" if is_mapping else "["
                yield line_number, _separator(open_collections) + opening
                open_collections.append([is_mapping, 0])
            elif isinstance(event, yaml.NodeEvent):
                yield line_number, _separator(open_collections) + json.dumps(getattr(event, "value", ""))
            if len(open_collections) > _MAX_DEPTH:
                break
        else:
            return
    except yaml.YAMLError:
        pass
    raise DamagedExportError(f"the YAML is damaged after line {line_number}")


def _separator(open_collections: list[list[int]]) -> str:
    """Return the JSON separator for the next item of the innermost collection, and count the item."""
    if not open_collections:
        return ""
    is_mapping, items = open_collections[-1]
    open_collections[-1][1] += 1
    if is_mapping and items % 2:
        return ":"
    return "," if items else ""


def _entries(lines: Lines) -> Iterator[Entry]:
    pieces: list[NumberedLine] = []
    try:
        for piece in _as_json(lines):
            pieces.append(piece)  # noqa: PERF402 - what precedes damage is kept
    except DamagedExportError:
        yield from entries_of_document(pieces, only_entries=True)
        raise
    yield from entries_of_document(pieces, only_entries=True)


def _is_export(head: str) -> bool:
    if not (_BEGIN.match(head) and _MESSAGE.search(head)) or has_known_format(head):
        return False
    with suppress(DamagedExportError):  # the head may end in mid-document
        return any(entry.time for entry in _entries(numbered(head)))
    return False


YAML = Export("YAML of a log viewer", _is_export, _entries)
