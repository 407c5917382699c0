"""Looks up in `data/typed_commands.toml` what a command in a pasted session does."""

import re
from collections import defaultdict
from functools import cache, lru_cache
from itertools import pairwise
from typing import NamedTuple

from ha_report.common.command_effects import INTERRUPTIONS, Effect
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.base import typed_command_rows

MAX_COMMAND_LENGTH = 1000  # characters of a command that are matched against the table
_INIT_SCRIPT = lazy_compile(r"(?:/etc/(?:rc\.d/)?init\.d/|rc(?=openais|heartbeat|corosync|pacemaker))(?P<name>[\w.-]+)")
_WITHOUT_EFFECT = ("--help", "--simulate", "--dry-run")
# With these a command changes a copy of the configuration, cancels, warns, or only writes a record.
_OWN_OPTIONS_WITHOUT_EFFECT = {
    "pcs": ("-f",),
    "crm": ("-c",),
    "shutdown": ("-c", "-k", "--show"),
    **dict.fromkeys(("reboot", "poweroff", "halt"), ("-w", "--wtmp-only")),
}
_WITH_SHORT_HELP = ("pcs", "crm", "systemctl", "service", "pkill")  # for shutdown, -h means "halt"
_OPTIONS_WITH_VALUE = {"pcs": ("--request-timeout",), "systemctl": ("-H", "--host", "-s", "--signal")}
_REMOTE_HOST = lazy_compile(r"(?:^| )(?:-H ?|--host[ =])(?:\S+@)?(?P<host>\S+)")  # of systemctl


class Meaning(NamedTuple):
    """What a command does, and to what."""

    effect: Effect
    nodes: tuple[str, ...] = ()  # as it names them
    resource: str | None = None
    is_local: bool = False  # it acts on the host that runs it
    is_for_all_nodes: bool = False
    other_resources: tuple[str, ...] = ()
    interrupts: bool = False  # a service may be down afterwards
    may_enable: bool = False  # it may replace the target-role of its resources, or of any if it names none


class _Row(NamedTuple):
    action: str
    programs: list[str]
    words: str | None = None
    options: str | None = None
    is_local: bool = False
    interrupts: bool | None = None
    may_enable: bool = False


@cache
def _rows_by_program() -> dict[str, list[_Row]]:
    by_program = defaultdict(list)
    for fields in typed_command_rows():
        row = _Row(**fields)
        for program in row.programs:
            by_program[program].append(row)
    return dict(by_program)


def may_be_known_program(path: str) -> bool:
    """Say quickly whether the table may have a command that begins with this word."""
    return path.rpartition("/")[2] in _rows_by_program() or path.startswith(("/etc/", "rc"))


@lru_cache(maxsize=256)  # people repeat their commands
def meaning_of(command: str) -> Meaning | None:
    """Return what one command does; None if it is not in the table, or only rehearses something."""
    path, *arguments = command[:MAX_COMMAND_LENGTH].split() or [""]
    program = path.rpartition("/")[2]
    if script := _INIT_SCRIPT.fullmatch(path):
        program, arguments = "service", [script["name"], *arguments]
    rows = _rows_by_program().get(program)
    if not rows or _has_no_effect(program, arguments):
        return None
    remote = _REMOTE_HOST.search(" ".join(arguments)) if program == "systemctl" else None
    words = _words(program, arguments)
    for row in rows:
        if row.options is None:
            match = re.fullmatch(row.words or "", words)
        else:
            match = re.match(row.options, " ".join(arguments))
        if match:
            named = match.groupdict()
            if remote:
                named["nodes"] = remote["host"]
            return _meaning(row, named, has_all="--all" in arguments)
    return None


def _has_no_effect(program: str, arguments: list[str]) -> bool:
    if program in _WITH_SHORT_HELP and "-h" in arguments:
        return True
    return any(option in arguments for option in (*_WITHOUT_EFFECT, *_OWN_OPTIONS_WITHOUT_EFFECT.get(program, ())))


def _words(program: str, arguments: list[str]) -> str:
    """Return the arguments that are neither options nor their values."""
    with_value = _OPTIONS_WITH_VALUE.get(program, ())
    pairs = pairwise(["", *arguments])
    return " ".join(word for before, word in pairs if not word.startswith("-") and before not in with_value)


def _meaning(row: _Row, named: dict[str, str], *, has_all: bool) -> Meaning:
    effect = Effect(row.action)
    nodes = tuple((named.get("nodes") or "").split())
    is_for_all = row.is_local and has_all
    interrupts = row.interrupts
    if interrupts is None:
        interrupts = effect in INTERRUPTIONS
    return Meaning(
        effect,
        nodes,
        named.get("resource"),
        is_local=row.is_local and not (nodes or is_for_all),
        is_for_all_nodes=is_for_all,
        other_resources=tuple((named.get("others") or "").split()),
        interrupts=interrupts,
        may_enable=row.may_enable or effect is Effect.ENABLE,
    )
