"""Reads the TOML files of symptoms into plain tables."""

import re
import unicodedata
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any
lazy import tomllib

from ha_report.common.safe_regex import lazy_compile

DATA = Path(__file__).with_name("data")
INDEX = DATA.with_name("index.json")
Table = Mapping[str, Any]
_FILE_WIDE_KEYS = ("agents", "programs")  # keys that a file can have once, at its top
_CLASS_FILES = tuple(f"agents/classes_of_{name}.toml" for name in ("files", "connections", "capacity"))
_INHERITED_KEYS = ("title", "cause", "remedy", "verify", "candidates", "subject", "test", "waits", "time_helps")
_POSITION = lazy_compile(r" \(at line (\d+), column (\d+)\)$")


def parse_toml(text: str) -> dict[str, Any]:
    """Parse a TOML text.  Raises ValueError if it is invalid."""
    try:
        content: dict[str, Any] = tomllib.loads(text)
    except ValueError as problem:
        raise ValueError(
            _POSITION.sub(lambda at: _non_ascii_hint(text, int(at[1]), int(at[2])) + at[0], str(problem))
        ) from problem
    return content


def _non_ascii_hint(text: str, line: int, column: int) -> str:
    """Describe the character at a position if it is not ASCII: web pages and word processors insert invisible ones."""
    character = text.split("\n")[line - 1][column - 1 : column]
    if character.isascii():
        return ""
    return f": U+{ord(character):04X} {unicodedata.name(character, '')}".rstrip()


def rows_in(content: Table) -> list[Table]:
    """Return the symptoms of a file; each inherits the file's `agents` or `programs` unless it sets its own."""
    shared = {key: content[key] for key in _FILE_WIDE_KEYS if key in content}
    rows = content.get("symptom", ())
    return [row if row.keys() & {*_FILE_WIDE_KEYS, "event"} else {**shared, **row} for row in rows]


def read_data_file(name: str) -> dict[str, Any]:
    """Return the content of a file of `data/`."""
    return parse_toml((DATA / name).read_text("utf-8"))


def with_parts(text: str, parts: Table) -> str:
    """Replace each {NAME} in a regex by the part of that name, which may use further parts."""
    return re.sub(r"\{([A-Z_]+)\}", lambda match: with_parts(parts[match[1]], parts), text)


@cache
def built_in_rows(name: str) -> dict[str, Table]:
    """Return the symptoms of a file of `data/`, by id."""
    return {row["id"]: row for row in rows_in(read_data_file(name))}


@cache
def shared_candidates() -> dict[str, list[Table]]:
    """Return the lists of candidates that several rows have, by name."""
    return read_data_file("candidates.toml")


@cache
def rule_texts() -> dict[str, Table]:
    """Return what each rule concludes and looks at, and an example, by the rule's id."""
    return read_data_file("rules.toml")


def with_class_texts(row: Table) -> Table:
    """Return a row completed with the texts and tests of the class that its `explained_by` names."""
    if "explained_by" not in row:
        return row
    classes = (built_in_rows(name).get(row["explained_by"]) for name in _CLASS_FILES)
    class_row = next(filter(None, classes))
    inherited = {key: class_row[key] for key in _INHERITED_KEYS if key in class_row}
    return {**inherited, "defect": class_row["error_class"], **row}
