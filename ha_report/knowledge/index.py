"""Writes `index.json`, the part of `data/` that is needed at start-up.  Run it with `make knowledge`.

Parsing all TOML files takes about 100 times as long as reading the index.  It has one line per row, for diffs.
"""

import json
from collections.abc import Iterable

from ha_report.knowledge.model import INDEXED_KEYS
from ha_report.knowledge.toml_files import (
    DATA,
    INDEX,
    Table,
    built_in_rows,
    read_data_file,
    with_class_texts,
    with_parts,
)


def symptom_files() -> list[str]:
    """Return the files of `data/` with symptoms, in the order in which their rows are tried."""
    paths = (*sorted(DATA.glob("agents/*.toml")), *sorted(DATA.glob("daemons/*.toml")), DATA / "lone_reports.toml")
    return [path.relative_to(DATA).as_posix() for path in paths]


def event_files() -> list[str]:
    """Return the files of `data/` with the patterns of events, in the order in which their rows are tried."""
    return [path.relative_to(DATA).as_posix() for path in sorted(DATA.glob("events/*.toml"))]


def events_in(name: str) -> list[Table]:
    """Return the rows of an event file, with the {PART} placeholders of their regexes expanded."""
    content = read_data_file(name)
    parts = read_data_file("event_parts.toml") | content.get("parts", {})
    return [{**row, "regex": with_parts(row["regex"], parts)} for row in content["event"]]


def typed_commands() -> list[Table]:
    """Return the rows on typed commands without their examples, with the {PART} placeholders expanded."""
    content = read_data_file("typed_commands.toml")
    rows: list[Table] = []
    for row in content["command"]:
        regexes = {key: with_parts(row[key], content["parts"]) for key in ("words", "options") if key in row}
        rows.append({key: value for key, value in row.items() if key != "examples"} | regexes)
    return rows


def index_text() -> str:
    """Return the index for the current TOML files."""
    commands = {}
    for path in sorted(DATA.glob("commands/*.toml")):
        for name, row in read_data_file(f"commands/{path.name}").items():
            commands[f"{path.stem}.{name}"] = row
    events: list[object] = []
    for name in event_files():
        events += events_in(name)
    symptoms = []
    for name in symptom_files():
        for row in built_in_rows(name).values():
            indexed = {key: value for key, value in with_class_texts(row).items() if key in INDEXED_KEYS}
            symptoms.append({"file": name, **indexed})
    parts = {
        "events": events,
        "symptoms": symptoms,
        "commands": commands.items(),
        "needs_service": (name for name, row in commands.items() if row.get("needs_service")),
        "links": read_data_file("links.toml")["link"],
        "decisive": read_data_file("decisive.toml")["words"],
        "harmless": read_data_file("harmless.toml")["regexes"],
        "refusals": read_data_file("refusals.toml")["refusal"],
        "typed_commands": typed_commands(),
        "known_issues": read_data_file("known_issues.toml")["issue"],
    }
    sections = [f'"{name}": [\n{_json_lines(rows)}\n]' for name, rows in parts.items()]
    return "{\n" + ",\n".join(sections) + "\n}\n"


def _json_lines(rows: Iterable[object]) -> str:
    return ",\n".join(map(json.dumps, rows))


if __name__ == "__main__":
    INDEX.write_text(index_text())
