"""Reads the commands of crmsh that change a setting.

Sources: ui_resource.py, ui_node.py, ui_maintenance.py and ui_configure.py of crmsh 4.4 to 5.1 and its main branch;
`fuzzy_get` in its command.py; the options in its main.py.
"""

import getopt
from collections.abc import Sequence

from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.cluster_tools import requests
from ha_report.knowledge.cluster_tools.requests import Actions

_LEVELS = "cib cibstatus cluster configure corosync history maintenance node options ra report resource script site status verify"
_COMMANDS = {
    "resource": "status show list start stop restart promote scores locate demote manage unmanage move migrate ban clear"
    " unmove unban unmigrate cleanup operations constraints failcount param secret meta utilization refresh reprobe"
    " maintenance trace untrace",
    "node": "status show list standby online maintenance ready fence clearstate delete attribute utilization status-attr server",
    "configure": "show get-property filter set modgroup edit verify save load graph delete rm rename erase refresh simulate"
    " ptest commit upgrade schema node primitive bundle group clone ms master rsc_template location colocation order"
    " rsc_ticket property rsc_defaults op_defaults fencing_topology xml monitor user role tag alert",
    "cluster": "start stop restart enable disable init join remove rename health status run copy diff",
}
_SWITCHES = {  # the meta attribute and value that each command sets
    "stop": ("target-role", "Stopped"),
    "start": ("target-role", "Started"),
    "demote": ("target-role", "Unpromoted"),
    "promote": ("target-role", "Promoted"),
    "unmanage": ("is-managed", "false"),
    "manage": ("is-managed", "true"),
}
_SHORT_OPTIONS = "f:c:D:FnwH:dRX:o:"
_LONG_OPTIONS = "file= cib= display= force no wait history= debug regression-tests scriptdir= opt="
_FORCE = "--force"
# A duration of ISO 8601.  Pacemaker does not insist on the "T".
_LIFETIME = lazy_compile(r"P(?=T?\d)(?:\d+[YMWDHS])*(?:T(?:\d+[HMS])+)?")
_MAINTENANCE_SWITCHES = ("maintenance-mode", "maintenance", "is-managed")
_ON_OR_OFF = ("on", "off")
_OTHER_LIFETIME = {"forever": "reboot", "reboot": "forever"}


def spelt_out(arguments: Sequence[str]) -> list[str]:
    """Return `arguments` with the full names of an abbreviated level and command.

    Of crmsh's own options, only --force is kept, at the end.  With a file of commands, the result is just --file.
    """
    try:
        found, words = getopt.getopt(list(arguments), _SHORT_OPTIONS, _LONG_OPTIONS.split())
    except getopt.GetoptError:
        return list(arguments)
    options = {option for option, _ in found}
    if options & {"-f", "--file"}:
        return ["--file"]
    if words:
        words[0] = _full_name(words[0], _LEVELS)
    if len(words) > 1:
        words[1] = _full_name(words[1], _COMMANDS.get(words[0], ""))
    return [*words, _FORCE] if options & {"-F", _FORCE} else words


def _full_name(word: str, choices: str) -> str:
    """Return the only one of `choices` that begins with `word`, or else that has its letters in order."""
    names = choices.split()
    by_prefix = [name for name in names if name.startswith(word)]
    by_letters = [name for name in names if name[0] == word[:1] and _has_letters_in_order(name, word)]
    return next((found[0] for found in (by_prefix, by_letters) if len(found) == 1 and word not in names), word)


def _has_letters_in_order(name: str, letters: str) -> bool:
    remaining = iter(name)
    return all(letter in remaining for letter in letters)


def actions_of(arguments: Sequence[str]) -> Actions | None:
    """Return what crmsh does with `arguments`, which are `spelt_out`; None if this reader does not know the command."""
    if any(word.startswith("--") and word not in (_FORCE, "--all") for word in arguments):
        return None
    actions = _asked_actions(arguments)
    if actions and _FORCE in arguments:  # it answers yes for the user
        switches = dict.fromkeys((each.resource, each.name) for each in actions if each.name in _MAINTENANCE_SWITCHES)
        actions += (Action(Verb.DROP_CONFLICTS, resource, name=name) for resource, name in switches)
    return actions


def _asked_actions(arguments: Sequence[str]) -> Actions | None:
    match [word for word in arguments if not word.startswith("--")]:
        case ["node", command, *rest]:
            return _node_actions(command, rest)
        case ["resource", "param", resource, "set" | "delete", name, *rest]:
            return requests.parameters(resource, {name: next(iter(rest), None)})
        case ["resource", "move" | "migrate" | "ban" as command, resource, *rest]:
            return _move_actions(command, resource, rest, is_forced=_FORCE in arguments)
        case ["resource", command, *rest]:
            return _resource_actions(command, rest)
        case ["maintenance", "on" | "off" as switch, *resources]:
            value = "true" if switch == "on" else "false"
            own = requests.meta_attribute(resources, "maintenance", value)
            return own or requests.properties([f"maintenance-mode={value}"])
        case ["configure", "property", *pairs]:
            return requests.properties(pairs) or None
        case ["configure", "delete" | "rm", *names]:  # an id does not tell which of the two it names
            removals = [Action(Verb.REMOVE_CONSTRAINT, name=name) for name in names]
            return removals + [Action(Verb.DELETE_RESOURCE, name) for name in names if not name.startswith("cli-")]
        case ["configure", "location", name, resource, score, node] if score.endswith(":"):
            is_ban = requests.is_minus_infinity(score.removesuffix(":"))
            return [Action(Verb.ADD_BAN_CONSTRAINT, resource, node, name)] if is_ban else None
    return None


def _node_actions(command: str, words: list[str]) -> Actions | None:
    nodes = [word for word in words if word not in (*_OTHER_LIFETIME, *_ON_OR_OFF)]
    value = "off" if "off" in words or command in ("online", "ready") else "on"
    match command, words:
        case "standby" | "online", _:
            lifetime = "reboot" if "reboot" in words and value == "on" else "forever"
            actions = requests.node_attribute(nodes, "standby", value, lifetime)
            return actions + [
                Action(Verb.END_STANDBY, node=each.node, value=_OTHER_LIFETIME[lifetime]) for each in actions
            ]
        case "maintenance" | "ready", _:
            return requests.node_attribute(nodes, "maintenance", value)
        case "attribute" | "status-attr", [node, "set" | "delete", name, *rest]:
            lifetime = "reboot" if command == "status-attr" else "forever"
            return requests.node_attribute([node], name, next(iter(rest), None), lifetime)
    return None


def _move_actions(command: str, resource: str, words: list[str], *, is_forced: bool) -> Actions | None:
    """Return the actions for `words` of the form [NODE] [LIFETIME] [force]."""
    node: str | None
    lifetime: str | None
    match [word for word in words if word != "force"]:
        case []:
            node, lifetime = None, None
        case [word]:
            node, lifetime = (None, word) if _LIFETIME.fullmatch(word) else (word, None)
        case [node, lifetime] if _LIFETIME.fullmatch(lifetime):
            pass
        case _:
            return None
    if command == "ban":
        return requests.ban(resource, node, lifetime, is_for_promoted_role=False)
    departure = requests.ban(resource, None, lifetime, is_for_promoted_role=False)
    arrival = requests.move(resource, node, lifetime, is_for_promoted_role=False)
    return departure + arrival if node and (is_forced or "force" in words) else arrival


def _resource_actions(command: str, words: list[str]) -> Actions | None:
    names = [word for word in words if word != "force"]
    node = next(iter(names[1:]), None)
    match command, names:
        case switch, [_, *_] if switch in _SWITCHES:
            return requests.deep_meta_attribute(words, *_SWITCHES[switch])
        case "clear" | "unmove" | "unban" | "unmigrate", [resource, *_]:
            return [Action(Verb.CLEAR_BANS, resource)]
        case "restart", [_, *_]:
            return [Action(Verb.RESTART, name) for name in names]
        case "cleanup" | "refresh" | "reprobe", _:
            verb = Verb.CLEAR_FAILURES if command == "cleanup" else Verb.REPROBE
            return [Action(verb, next(iter(names), None), node, value="alone" if "force" in words else None)]
        case ("failcount", [resource, "delete", failed_on]) | ("failcount", [resource, "set", failed_on, "0"]):
            return [Action(Verb.CLEAR_FAILURES, resource, failed_on)]
        case "maintenance", [resource, *value]:
            return requests.meta_attribute([resource], "maintenance", next(iter(value), "true"))
        case "meta", [resource, "set" | "delete", name, *value]:
            return requests.meta_attribute([resource], name, next(iter(value), None))
    return None
