"""Reads the commands of crmsh that change a setting.

Sources: ui_resource.py, ui_node.py, ui_maintenance.py and ui_configure.py of crmsh 4.4; `fuzzy_get` in its command.py.
"""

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
_OPTIONS_WITH_VALUE = ("-D", "--display", "-o", "--opt", "-H", "--history")
_LIFETIME = lazy_compile(r"P[\dT]\w*")  # a duration of ISO 8601


def spelt_out(arguments: Sequence[str]) -> list[str]:
    """Return `arguments` without crmsh's own options, and with the full names of an abbreviated level and command."""
    words = list(arguments)
    while words and words[0].startswith("-"):
        del words[: 2 if words[0] in _OPTIONS_WITH_VALUE else 1]
    if words:
        words[0] = _full_name(words[0], _LEVELS)
    if len(words) > 1:
        words[1] = _full_name(words[1], _COMMANDS.get(words[0], ""))
    return words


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
    match [word for word in arguments if not word.startswith("--")]:
        case ["node", command, *rest]:
            return _node_actions(command, rest)
        case ["resource", "param", resource, "set" | "delete", name, *rest]:
            return requests.parameters(resource, {name: next(iter(rest), None)})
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
        case ["configure", "location", name, resource, "-inf:" | "-INFINITY:", node]:
            return [Action(Verb.ADD_BAN_CONSTRAINT, resource, node, name)]
    return None


def _node_actions(command: str, words: list[str]) -> Actions | None:
    nodes = [word for word in words if word not in ("reboot", "forever")]
    match command, words:
        case "standby", _:
            return requests.node_attribute(nodes, "standby", "on", words[-1] if words else None)
        case "online", _:
            return requests.node_attribute(nodes, "standby", "off")
        case "maintenance" | "ready", _:
            return requests.node_attribute(nodes, "maintenance", "on" if command == "maintenance" else "off")
        case "attribute" | "status-attr", [node, "set" | "delete", name, *value]:
            lifetime = "reboot" if command == "status-attr" else None
            return requests.node_attribute([node], name, next(iter(value), None), lifetime)
    return None


def _resource_actions(command: str, words: list[str]) -> Actions | None:
    lifetime = next((word for word in words[1:] if _LIFETIME.fullmatch(word)), None)
    names = [word for word in words if word not in (lifetime, "force")]
    node = next(iter(names[1:]), None)
    match command, names:
        case switch, [_, *_] if switch in _SWITCHES:
            return requests.deep_meta_attribute(words, *_SWITCHES[switch])
        case "ban", [resource, *_]:
            return requests.ban(resource, node, lifetime, is_for_promoted_role=False)
        case "move" | "migrate", [resource, *_]:
            departure = requests.ban(resource, None, lifetime, is_for_promoted_role=False)
            arrival = requests.move(resource, node, lifetime, is_for_promoted_role=False)
            return departure + arrival if node and "force" in words else arrival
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
