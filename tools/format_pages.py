"""Writes the pages of docs/reference on the fleet's tables and on the keys of symptoms: `make docs`."""
# ruff: noqa: INP001 - a script, no package

import json
import typing
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path

from ha_report.fleet.index_layout import column_types
from ha_report.fleet.tables import TABLES, SourceRow

ROOT = Path(__file__).resolve().parents[1]
TYPES = {
    str: "text",
    bool: "boolean",
    int: "integer",
    float: "number",
    datetime: "time",
    tuple[str, ...]: "list of texts",
}


def fleet_tables() -> Iterator[str]:
    """Yield the lines of the page on the tables of an index."""
    yield "# Tables of a fleet index\n"
    yield "These are the tables that [`ha-report fleet index`](../fleet.md) writes. This page is generated from `ha_report/fleet/tables.py`."
    for name, row_type in {**TABLES, "sources": SourceRow}.items():
        yield f"\n## {name}\n\n{(row_type.__doc__ or '').strip()}\n\n| column | type | meaning |\n|---|---|---|"
        hints, types = typing.get_type_hints(row_type, include_extras=True), column_types(row_type)
        yield from (f"| `{field}` | {TYPES[types[field]]} | {hint.__metadata__[0]} |" for field, hint in hints.items())


def symptom_keys() -> Iterator[str]:
    """Yield the lines of the page on the keys of a file of symptoms."""
    definitions = json.loads((ROOT / "ha_report/knowledge/schema.json").read_text())["definitions"]
    yield "# Keys of a symptom\n"
    yield "These are the keys that you can use in [your own symptoms](../knowledge.md). `ha-report rules --schema` prints them as a JSON schema, from which this page is generated."
    for table in ("symptom", "candidate", "step"):
        definition = definitions[table]
        yield f"\n## {table}\n"
        yield from [f"{definition['description']}\n"] if "description" in definition else []
        yield "| key | meaning | values |\n|---|---|---|"
        for key, about in definition["properties"].items():
            meaning = (about.get("description") or definitions[key]["description"]).replace("|", "\\|")
            required = " Required." if key in definition.get("required", ()) else ""
            yield f"| `{key}` | {meaning}{required} | {', '.join(f'`{value}`' for value in about.get('enum', ()))} |"


def pages() -> dict[Path, str]:
    """Return the text of each page."""
    writers = {"fleet-tables.md": fleet_tables, "symptom-keys.md": symptom_keys}
    return {ROOT / "docs/reference" / name: "\n".join(lines()) + "\n" for name, lines in writers.items()}


if __name__ == "__main__":
    for path, text in pages().items():
        path.write_text(text, encoding="utf-8")
