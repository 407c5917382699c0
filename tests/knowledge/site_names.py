"""All that a site's file of symptoms can name, except what `ha-report rules` lists, with a line for each.

At a release, `python -m tests.knowledge.site_names` adds the new ones to tests/data/released_names.txt.
"""

import json
import re

from ha_report.commands import validate_symptom_file
from ha_report.knowledge import model, schema, symptom_file
from ha_report.knowledge.base import built_in_symptoms, commands
from ha_report.knowledge.toml_files import shared_candidates
from parsers.logs.message_matching import pattern_table
from tests.support.paths import ROOT

RELEASED = ROOT / "tests/data/released_names.txt"
HEAD = "# What a site's file could name in a release; see tests/knowledge/site_names.py.  No line is ever removed.\n"


def released():
    return {line for line in RELEASED.read_text().splitlines() if line[0] != "#"}


def current():
    return {*_in_steps(), *_in_texts(), *_in_schema(), *_in_values()}


def _in_steps():
    """A command is listed with the names without which it is left out, as the site's expression has to fill them."""
    for name, row in commands().items():
        required = re.findall(r"\{(\w+)\}", re.sub(r"\{\w+\|(?:[^{}]|\{[^{}]*\})*\}", "", row.command))
        yield " ".join(("run", name, *sorted(set(required))))
    yield from (
        " ".join(("advice", name, *arguments)) for name, arguments in symptom_file.SITE_ADVICE_FUNCTIONS.items()
    )


def _in_texts():
    of_rows = {
        "agents": validate_symptom_file.AGENT_PLACEHOLDERS,
        "programs": validate_symptom_file.DAEMON_PLACEHOLDERS,
        "event": validate_symptom_file.EVENT_PLACEHOLDERS,
    }
    yield from (f"{kind} fills {name}" for kind, names in of_rows.items() for name in names)
    yield from (f"test {test} fills {name}" for test, row in validate_symptom_file.TESTS.items() for name in row.names)


def _in_schema():
    whole = json.loads(schema.SCHEMA.read_text())
    for table, definition in {"file": whole, **whole["definitions"]}.items():
        for key, row in definition.get("properties", {}).items():
            yield f"key {table}.{key}"
            yield from (f"key {table}.{key} = {value}" for value in row.get("items", row).get("enum", ()))
    yield from (f"{kind} has {key}" for kind, keys in symptom_file._KEYS_BY_KIND.items() for key in keys)  # noqa: SLF001


def _in_values():
    yield from (f"symptom {row.id}" for row in built_in_symptoms() if row.event)
    yield from (f"candidates {name}" for name in shared_candidates())
    yield from (f"group {name}" for name in model._ALIASES)  # noqa: SLF001
    yield from (f"event {row.kind}" for rows in pattern_table()[1] for row in rows if row.kind)


if __name__ == "__main__":
    RELEASED.write_text(HEAD + "".join(f"{line}\n" for line in sorted(released() | current())))
