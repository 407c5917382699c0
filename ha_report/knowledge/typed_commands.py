"""Says what a command in a pasted session does: by the reader of its tool, or else by `data/typed_commands.toml`."""

import re
from collections import defaultdict
from collections.abc import Sequence
from functools import cache, lru_cache
from itertools import pairwise
from typing import NamedTuple

from ha_report.common.command_effects import INTERRUPTIONS, Effect
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.base import typed_command_rows
from ha_report.knowledge.cluster_tools import crmsh, pacemaker, pcs

MAX_COMMAND_LENGTH = 1000  # characters of a command that are matched against the table
_INIT_SCRIPT = lazy_compile(r"(?:/etc/(?:rc\.d/)?init\.d/|rc(?=openais|heartbeat|corosync|pacemaker))(?P<name>[\w.-]+)")
_WITHOUT_EFFECT = ("--help", "--simulate", "--dry-run")
# With these a command changes a copy of the configuration, cancels, warns, or only writes a record.
_OWN_OPTIONS_WITHOUT_EFFECT = {
    "pcs": ("-f",),
    "crm": ("-c", "--cib"),
    "shutdown": ("-c", "-k", "--show"),
    **dict.fromkeys(("reboot", "poweroff", "halt"), ("-w", "--wtmp-only")),
}
_WITH_SHORT_HELP = ("pcs", "crm", "systemctl", "service", "pkill")  # for shutdown, -h means "halt"
_OPTIONS_WITH_VALUE = {"pcs": ("--request-timeout",), "systemctl": ("-H", "--host", "-s", "--signal")}
_REMOTE_HOST = lazy_compile(r"(?:^| )(?:-H ?|--host[ =])(?:\S+@)?(?P<host>\S+)")  # of systemctl
_SCRIPT = lazy_compile(r"(?:(?:ba)?sh )?(?:\./\S+|\S+\.sh)(?: .*)?")  # a site's own, which may do anything
_NAME = lazy_compile(r"\w[\w.:-]*")  # of a node or resource; not what the shell expands, nor a placeholder
# The words with which an edit may switch a setting.
_SETTING = lazy_compile(
    r"(?i)\b(?:target[-_]role|is[-_]managed|maintenance)=|\blocation .*(?:-inf|-\d{7}| avoids )|--disabled"
)
_EFFECTS_OF_VERBS = {
    Verb.BAN: Effect.BAN,
    Verb.ADD_BAN_CONSTRAINT: Effect.BAN,
    Verb.PREFER: Effect.MOVE,
    Verb.RESTART: Effect.MOVE,
    Verb.CLEAR_BANS: Effect.MOVE,
    Verb.CLEAR_FAILURES: Effect.CLEAN_UP,
    Verb.REPROBE: Effect.CLEAN_UP,
}
_NODE_VERBS = (Verb.SET_NODE_ATTRIBUTE, Verb.SET_TRANSIENT_ATTRIBUTE, Verb.DELETE_TRANSIENT_ATTRIBUTE)
_ON, _OFF = ("true", "on", "yes", "y", "1"), ("false", "off", "no", "n", "0")
_ANYTHING = (Action(Verb.UNKNOWN),)


class Meaning(NamedTuple):
    """What a command does, and to what."""

    effect: Effect
    nodes: tuple[str, ...] = ()  # as it names them
    resource: str | None = None
    is_local: bool = False  # it acts on the host that runs it
    is_for_all_nodes: bool = False
    other_resources: tuple[str, ...] = ()
    interrupts: bool = False  # a service may be down afterwards
    actions: tuple[Action, ...] = ()  # on the cluster's settings
    side_effects: tuple[Action, ...] = ()  # what the tool does to other settings

    @property
    def all_actions(self) -> tuple[Action, ...]:
        """The actions and side effects, in an order in which they give the tool's result."""
        before = (each for each in self.side_effects if each.verb is not Verb.END_STANDBY)
        after = (each for each in self.side_effects if each.verb is Verb.END_STANDBY)
        return (*before, *self.actions, *after)


_NOT_UNDERSTOOD = Meaning(Effect.UNKNOWN, interrupts=True, actions=_ANYTHING)


class _Row(NamedTuple):
    action: str
    programs: list[str]
    words: str | None = None
    options: str | None = None
    is_local: bool = False
    interrupts: bool | None = None
    replaces_settings: bool = False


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
def meaning_of(*words: str) -> Meaning | None:
    """Return what the command with these `words` does; None if it leaves the cluster alone, or only rehearses."""
    path, *arguments = words or [""]
    program = path.rpartition("/")[2]
    if script := _INIT_SCRIPT.fullmatch(path):
        program, arguments = "service", [script["name"], *arguments]
    if _has_no_effect(program, arguments):
        return None
    if program not in _rows_by_program():
        return _NOT_UNDERSTOOD if _SCRIPT.fullmatch(" ".join(words[:2])) else None
    if program == "crm":
        arguments = crmsh.spelt_out(arguments)
    found = _actions_of(program, arguments)
    if found is None:
        return _meaning_of_unmodelled(program, arguments)
    actions = [action for action in found if not action.is_side_effect]
    if any(action.verb is Verb.UNKNOWN for action in actions):
        return _NOT_UNDERSTOOD
    if actions and not actions[0].only_reads:
        meaning: Meaning | None = _meaning_of_actions(program, actions, has_all="--all" in arguments)
    else:
        meaning = _meaning_in_table(program, arguments)
        if actions and meaning and meaning.effect.is_change:
            return None
    return meaning and meaning._replace(side_effects=tuple(action for action in found if action.is_side_effect))


def _meaning_of_unmodelled(program: str, arguments: list[str]) -> Meaning | None:
    """Return what the table says of a command that no reader knows.  If it edits a setting, that is then unknown."""
    meaning = _meaning_in_table(program, arguments)
    if meaning and meaning.effect is Effect.CONFIGURE and _SETTING.search(" ".join(arguments)[:MAX_COMMAND_LENGTH]):
        return meaning._replace(actions=_ANYTHING, interrupts=True)
    return meaning


def _actions_of(program: str, arguments: list[str]) -> list[Action] | None:
    if program in pacemaker.TOOLS:
        return pacemaker.actions_of(program, arguments)
    reader = {"pcs": pcs.actions_of, "crm": crmsh.actions_of}.get(program)
    return reader(arguments) if reader else None


def _meaning_of_actions(program: str, actions: Sequence[Action], *, has_all: bool) -> Meaning:
    resources = list(dict.fromkeys(action.resource for action in actions if action.resource))
    nodes = tuple(dict.fromkeys(action.node for action in actions if action.node))
    if not all(map(_NAME.fullmatch, (*resources, *nodes))):
        return _NOT_UNDERSTOOD
    effects = set(map(_effect_of, actions))
    effect = Effect.CONFIGURE if Effect.CONFIGURE in effects else _effect_of(actions[0])
    verbs = {action.verb for action in actions}
    only_lifts = verbs <= {Verb.CLEAR_BANS, Verb.REMOVE_CONSTRAINT}
    # Once the cluster manages a resource again, it carries out any stop that is due.
    ends_maintenance = Effect.MAINTAIN in effects and not all(map(_begins_maintenance, actions))
    lacks_node = (actions[0].verb in _NODE_VERBS or program == "crm_failcount") and not nodes
    return Meaning(
        effect,
        nodes,
        next(iter(resources), None),
        is_local=lacks_node and not has_all,
        is_for_all_nodes=lacks_node and has_all,
        other_resources=tuple(resources[1:]),
        interrupts=ends_maintenance
        or Verb.DELETE_RESOURCE in verbs
        or not (only_lifts or effects.isdisjoint(INTERRUPTIONS)),
        actions=tuple(actions),
    )


def _begins_maintenance(action: Action) -> bool:
    return (action.value or "").lower() in (_OFF if action.name == "is-managed" else _ON)


def _effect_of(action: Action) -> Effect:
    value = (action.value or "").lower()
    if action.verb in _EFFECTS_OF_VERBS:
        return _EFFECTS_OF_VERBS[action.verb]
    if action.verb in _NODE_VERBS and action.name == "standby":
        return Effect.STANDBY if value in _ON else Effect.UNSTANDBY
    if action.verb in (Verb.SET_META, Verb.SET_META_OF_MEMBERS) and action.name == "target-role":
        return {"stopped": Effect.DISABLE, "started": Effect.ENABLE, "": Effect.ENABLE}.get(value, Effect.MOVE)
    if action.verb is Verb.REMOVE_CONSTRAINT and str(action.name).startswith("cli-"):
        return Effect.MOVE
    is_switch = action.name in ("maintenance", "maintenance-mode", "is-managed")
    return Effect.MAINTAIN if is_switch and action.verb is not Verb.SET_PARAMETER else Effect.CONFIGURE


def _meaning_in_table(program: str, arguments: list[str]) -> Meaning | None:
    remote = _REMOTE_HOST.search(" ".join(arguments)) if program == "systemctl" else None
    words = _words(program, arguments)[:MAX_COMMAND_LENGTH]
    for row in _rows_by_program()[program]:
        if row.options is None:
            match = re.fullmatch(row.words or "", words)
        else:
            match = re.match(row.options, " ".join(arguments)[:MAX_COMMAND_LENGTH])
        if match:
            named = match.groupdict()
            if remote:
                named["nodes"] = remote["host"]
            return _meaning(row, named, has_all="--all" in arguments)
    return None


def _has_no_effect(program: str, arguments: list[str]) -> bool:
    if program in _WITH_SHORT_HELP and "-h" in arguments:
        return True
    names = {argument.partition("=")[0] for argument in arguments}
    return not names.isdisjoint((*_WITHOUT_EFFECT, *_OWN_OPTIONS_WITHOUT_EFFECT.get(program, ())))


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
        interrupts=interrupts,
        actions=_ANYTHING if row.replaces_settings or effect is Effect.UNKNOWN else (),
    )
