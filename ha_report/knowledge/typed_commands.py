"""Looks up in `data/typed_commands.toml` what a command in a pasted session does."""

import re
from collections import defaultdict
from functools import cache, lru_cache
from typing import NamedTuple

from ha_report.common.command_effects import Effect
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.base import typed_command_rows

MAX_COMMAND_LENGTH = 1000  # characters of a command that are matched against the table
_INIT_SCRIPT = lazy_compile(r"(?:/etc/(?:rc\.d/)?init\.d/|rc(?=openais|heartbeat|corosync|pacemaker))(?P<name>[\w.-]+)")
_WITHOUT_EFFECT = ("--help", "--simulate", "--dry-run")
_FILE_OPTIONS = {"pcs": "-f", "crm": "-c"}  # the command then changes a copy of the configuration


class Meaning(NamedTuple):
    """What a command does, and to what."""

    effect: Effect
    nodes: tuple[str, ...] = ()  # as it names them
    resource: str | None = None
    is_local: bool = False  # it acts on the host that runs it
    is_for_all_nodes: bool = False


class _Row(NamedTuple):
    action: str
    programs: list[str]
    words: str | None = None
    options: str | None = None
    is_local: bool = False


@cache
def _rows_by_program() -> dict[str, list[_Row]]:
    by_program = defaultdict(list)
    for fields in typed_command_rows():
        row = _Row(**fields)
        for program in row.programs:
            by_program[program].append(row)
    return dict(by_program)


@lru_cache(maxsize=256)  # people repeat their commands
def meaning_of(command: str) -> Meaning | None:
    """Return what one command does; None if it is not in the table, or only rehearses something."""
    path, *arguments = command[:MAX_COMMAND_LENGTH].split() or [""]
    program = path.rpartition("/")[2]
    if script := _INIT_SCRIPT.fullmatch(path):
        program, arguments = "service", [script["name"], *arguments]
    rows = _rows_by_program().get(program)
    if not rows or any(word in arguments for word in (*_WITHOUT_EFFECT, _FILE_OPTIONS.get(program))):
        return None
    for row in rows:
        if match := _match(row, arguments):
            named = match.groupdict()
            nodes = tuple((named.get("nodes") or "").split())
            is_for_all = row.is_local and "--all" in arguments
            is_local = row.is_local and not (nodes or is_for_all)
            return Meaning(Effect(row.action), nodes, named.get("resource"), is_local, is_for_all)
    return None


def _match(row: _Row, arguments: list[str]) -> re.Match[str] | None:
    if row.options is not None:
        return re.match(row.options, " ".join(arguments))
    return re.fullmatch(row.words or "", " ".join(word for word in arguments if not word.startswith("-")))
