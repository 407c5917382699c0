"""Finds where the content of a file departs from `schema.json`.

It knows the few keywords that this schema has.  The package jsonschema, with which the tests compare it, would add compiled
code to every installation.
"""

import json
import re
from collections.abc import Iterator
from difflib import get_close_matches
from functools import cache
from pathlib import Path
from typing import Any

from ha_report.knowledge.toml_files import Table

SCHEMA = Path(__file__).with_name("schema.json")
Place = tuple[str | int, ...]  # the keys and positions that lead to a value
_TYPES = {
    "string": (str, "a text in quotes"),
    "integer": (int, "a whole number"),
    "boolean": (bool, "true or false"),
    "array": (list, "a list in [ ]"),
    "object": (dict, "a table"),
}


@cache
def _schema() -> Table:
    schema: Table = json.loads(SCHEMA.read_bytes())
    return schema


def departures(content: Table) -> Iterator[tuple[Place, str]]:
    """Yield the place of each value that the schema does not allow, and what is wrong with it."""
    return _departures(content, _schema(), ())


def _departures(value: Any, schema: Table, place: Place) -> Iterator[tuple[Place, str]]:
    schema = _schema()["definitions"][schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema
    if (wanted := _wanted(value, schema)) is not None:
        key = next(part for part in reversed(place) if isinstance(part, str))
        yield place, f"{key if key == place[-1] else f'each item of {key}'} must be {wanted}"
    elif isinstance(value, list):
        for number, item in enumerate(value):
            yield from _departures(item, schema["items"], (*place, number))
    elif isinstance(value, dict):
        yield from _in_table(value, schema, place)


def _wanted(value: Any, schema: Table) -> str | None:
    """Return what a value should be; None if it is that."""
    if "enum" in schema:
        return None if value in schema["enum"] else f"one of {', '.join(map(json.dumps, schema['enum']))}"
    types = dict(_TYPES[name] for name in ([schema["type"]] if isinstance(schema["type"], str) else schema["type"]))
    if type(value) not in types:
        return " or ".join(types.values())
    if isinstance(value, str | list) and len(value) < (least := schema.get("minLength", schema.get("minItems", 0))):
        return "filled in" if least == 1 else f"at least {least} characters long"
    if "pattern" in schema and not re.search(schema["pattern"], value):
        return f'of the form "{schema["examples"][0]}"'
    return f"at least {schema['minimum']}" if "minimum" in schema and value < schema["minimum"] else None


def _in_table(table: Table, schema: Table, place: Place) -> Iterator[tuple[Place, str]]:
    for key, value in table.items():
        if key in schema["properties"]:
            yield from _departures(value, schema["properties"][key], (*place, key))
        else:
            yield (*place, key), f"{key!r} is not a known key{suggestion(key, [*schema['properties']])}"
    for key in schema.get("required", ()):
        if key not in table:
            yield place, f"{key} is missing"
    for key, others in schema.get("dependencies", {}).items():
        if key in table:
            yield from (((*place, key), f"{key} needs {other} beside it") for other in others if other not in table)


def suggestion(name: str, known: list[str]) -> str:
    """Return the end of a message that names the most similar of `known`; empty if none is similar."""
    return "".join(f" (is {similar!r} meant?)" for similar in get_close_matches(name, known, 1))
