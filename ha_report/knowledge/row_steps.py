"""The steps of a symptom as its row has them.  The row's flat list is grouped when it is loaded."""

import re
from collections.abc import Iterable
from typing import Literal, NamedTuple

from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.actions import READ, Action, Effect, Place, Verb
from ha_report.knowledge.toml_files import Table

Role = Literal["task", "or", "search", "caution", "prevent"]
Machine = Place | str | None  # a `str` is the name of a value, such as "peer"

SENTENCE_KEYS: tuple[Role, ...] = ("or", "search", "caution", "prevent")
COMMAND_KEYS = ("command", "run", "advice")

_EACH_NODE = r"(?:each|every|both|all)(?: the)? nodes?\b"
# How a sentence's template can name its machine, the clearest first.  Without a place, the group names a value.
_MACHINES_IN_SENTENCES = (
    (lazy_compile(r"\bon \{(nodes?|writer|peer|target|host)[|}]", re.IGNORECASE), None),
    (lazy_compile(rf"\b(?:on|from) {_EACH_NODE}", re.IGNORECASE), Place.EACH_NODE),
    (lazy_compile(r"\b(?:on|from) another node\b", re.IGNORECASE), Place.ANOTHER_NODE),
    (lazy_compile(r"\{(nodes?|writer)[|}]"), None),
    (lazy_compile(rf"\b{_EACH_NODE}", re.IGNORECASE), Place.EACH_NODE),
    (
        lazy_compile(
            r"\bon (?:an?|the|that|this|another) (?:\w+ )?(?:node|machine|side)s?\b|\bon the primary\b"
            r"|\bfrom another\b|\bwhich node|^where\b",
            re.IGNORECASE,
        ),
        Place.UNKNOWN,
    ),
)
# A clause of a template that begins with one of these verbs asks for a change.
_CHANGING_CLAUSE = lazy_compile(
    r"(?:^|[.;:,] |\b(?:and|or|then) )"
    r"(?:activate|add|allow|assign|attach|bring|change|choose|connect|copy|correct|create|deactivate|delete|disable|enable|end"
    r"|exclude|fix|free|give(?! it time)|grant|have the (?:cluster|firewall)|import|install|keep only|kill|let|load"
    r"|lower|make(?! sure)|mount|move|open|power|put|raise|reboot|rebuild|reconnect|register|reinstall|remove|rename|renew|repair"
    r"|replace|restart|restore|save|set|start|stop|switch(?! port)|turn|undo|unmount|update|upgrade) ",
    re.IGNORECASE,
)


class CommandStep(NamedTuple):
    """A command of `data/commands/`."""

    name: str  # such as "system.disks"
    on: Machine = None


class Shell(NamedTuple):
    """A command.  It can have names in braces, and so can the fields of its action."""

    command: str
    effect: Effect = "reads"
    action: Action = READ
    on: Machine = None
    side_effect: str | None = None  # its kind, such as "module"


class Advice(NamedTuple):
    """Commands or whole steps that depend on the cluster: a function of `ha_report.diagnosis.advice`."""

    function: str
    arguments: tuple[str, ...] = ()  # after the cluster data; they can have names in braces
    on: Machine = None


RowCommand = CommandStep | Shell | Advice


class RowStep(NamedTuple):
    """The template of a sentence, with the commands that follow it."""

    sentence: str
    commands: tuple[RowCommand, ...] = ()
    role: Role = "task"
    needs_commands: bool = True  # the sentence only introduces them
    on: Machine = None  # the machine that the sentence names

    @property
    def asks_for_change(self) -> bool:
        """Whether the sentence tells the reader to change something, as "Stop the process" does."""
        return self.role != "search" and _CHANGING_CLAUSE.search(self.sentence) is not None


def parse_steps(entries: Iterable[str | Table], default_role: Role = "task") -> tuple[RowStep, ...]:
    """Group a row's list into steps: each sentence begins one."""
    steps: list[RowStep] = []
    for entry in entries:
        if isinstance(entry, str):
            steps.append(_parse_sentence(entry, default_role))
        elif role := next((key for key in SENTENCE_KEYS if key in entry), None):
            steps.append(_parse_sentence(entry[role], role))
        else:
            step = steps.pop() if steps else RowStep("", role=default_role)
            steps.append(step._replace(commands=(*step.commands, _parse_command(entry))))
    return tuple(steps)


def parse_built_in_command(entry: Table) -> Shell:
    """Return an entry of `data/commands/`.  One that does more than read must declare its action."""
    action = READ
    if entry["effect"] != "reads":
        action = Action(**{**entry["action"], "verb": Verb(entry["action"]["verb"])})
    return Shell(entry["command"], entry["effect"], action, _parse_machine(entry), entry.get("side_effect"))


def _parse_sentence(template: str, role: Role) -> RowStep:
    machines = (place or match[1] for pattern, place in _MACHINES_IN_SENTENCES if (match := pattern.search(template)))
    return RowStep(template, role=role, needs_commands=template.endswith(":"), on=next(machines, None))


def _parse_command(entry: Table) -> RowCommand:
    machine = _parse_machine(entry)
    if "run" in entry:
        return CommandStep(entry["run"], machine)
    if "advice" in entry:
        return Advice(entry["advice"], tuple(entry.get("arguments", ())), machine)
    action = READ if entry["effect"] == "reads" else Action(Verb.SITE_COMMAND)
    return Shell(entry["command"], entry["effect"], action, machine)


def _parse_machine(entry: Table) -> Machine:
    machine: str | None = entry.get("on")
    if machine is None:
        return None
    return machine.strip("{}") if machine.startswith("{") else Place(machine)
