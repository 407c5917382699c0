"""Reads the commands of pcs 0.9 to 0.12 that change a setting.  Source: pcs/usage.py."""

from collections.abc import Iterable, Sequence
from itertools import takewhile

from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.cluster_tools import requests
from ha_report.knowledge.cluster_tools.requests import Actions

_OPTIONS_WITH_VALUE = ("--node", "--request-timeout")
_SWITCHES = {  # the meta attribute and value that each subcommand sets
    "disable": ("target-role", "Stopped"),
    "safe-disable": ("target-role", "Stopped"),
    "enable": ("target-role", None),
    "unmanage": ("is-managed", "false"),
    "manage": ("is-managed", None),
}


def actions_of(arguments: Sequence[str]) -> Actions | None:
    """Return what pcs does with `arguments`; None if this reader does not know the command."""
    words, options = _words_and_options(arguments)
    match words:
        case ["node" | "cluster", "standby" | "unstandby" | "maintenance" | "unmaintenance" as verb, *nodes]:
            return requests.node_attribute(nodes, verb.removeprefix("un"), None if verb.startswith("un") else "on")
        case ["node", "attribute", node, *pairs] if pairs:
            settings = requests.pairs_in(pairs).items()
            return [*requests.node_attribute([node], name, value) for name, value in settings]
        case ["resource" | "stonith", "update", resource, *rest]:
            return _update_actions(resource, rest) or None
        case ["resource" | "stonith", subcommand, *rest]:
            return _resource_actions(subcommand, rest, options)
        case ["property", "set", *pairs]:
            return requests.properties(pairs)
        case ["property", "unset", *names]:
            return requests.properties(f"{name}=" for name in names)
        case ["constraint", *rest]:
            return _constraint_actions(rest)
    return None


def _words_and_options(arguments: Sequence[str]) -> tuple[list[str], dict[str, str]]:
    words, options = [], {}
    remaining = iter(arguments)
    for argument in remaining:
        if argument in _OPTIONS_WITH_VALUE:
            options[argument] = next(remaining, "")
        elif argument.startswith("-") and argument != "-INFINITY":
            name, _, value = argument.partition("=")
            options[name] = value
        else:
            words.append(argument)
    return words, options


def _resource_actions(subcommand: str, words: list[str], options: dict[str, str]) -> Actions | None:
    names, pairs = [word for word in words if "=" not in word], requests.pairs_in(words)
    is_for_role = "--promoted" in options or "--master" in options
    node = pairs.get("node") or options.get("--node") or next(iter(names[1:]), None)
    match subcommand, names:
        case switch, [_, *_] if switch in _SWITCHES:
            return requests.meta_attribute(names, *_SWITCHES[switch])
        case "ban", [resource, *_]:
            return requests.ban(resource, node, pairs.get("lifetime"), is_for_promoted_role=is_for_role)
        case "move" | "move-with-constraint", [resource, *_]:
            return requests.move(resource, node, pairs.get("lifetime"), is_for_promoted_role=is_for_role)
        case "clear", [resource, *_]:
            return [Action(Verb.CLEAR_BANS, resource, node, value="expired" if "--expired" in options else None)]
        case "restart", [resource, *_]:
            return [Action(Verb.RESTART, resource, node)]
        case "cleanup" | "refresh", _:
            is_strict = "--strict" in options  # unlike that of crm_resource, its --force does not spare the group
            verb = Verb.CLEAR_FAILURES if subcommand == "cleanup" else Verb.REPROBE
            return requests.clearing(verb, next(iter(names), None), node, pairs, is_alone=is_strict)
        case "failcount", ["reset", *rest]:
            return _resource_actions("cleanup", [*rest, *(word for word in words if "=" in word)], options)
        case "delete" | "remove", [_, *_]:
            return [Action(Verb.DELETE_RESOURCE, name) for name in names]
        case "meta", [resource, *_]:
            return _meta_actions(resource, words[words.index(names[-1]) :])
    return None


def _update_actions(resource: str, words: list[str]) -> Actions:
    """Return the actions for the parameters at the beginning of `words`, and for the pairs after "meta"."""
    actions = requests.parameters(resource, requests.pairs_in(takewhile(_is_pair, words)))
    if "meta" in words:
        actions += _meta_actions(resource, takewhile(_is_pair, words[words.index("meta") + 1 :]))
    return actions


def _is_pair(word: str) -> bool:
    return "=" in word


def _meta_actions(resource: str, words: Iterable[str]) -> Actions:
    pairs = requests.pairs_in(words).items()
    return [*requests.meta_attribute([resource], name, value) for name, value in pairs]


def _constraint_actions(words: list[str]) -> Actions | None:
    match words:
        case ["remove" | "delete", *names] | ["location", "remove" | "delete", *names]:
            return [Action(Verb.REMOVE_CONSTRAINT, name=name) for name in names]
        case ["location", resource, "avoids", *places]:
            nodes = (place.removesuffix("=INFINITY") for place in places)
            return [
                Action(Verb.ADD_BAN_CONSTRAINT, resource, node, f"location-{resource}-{node}--INFINITY")
                for node in nodes
                if "=" not in node  # a finite score is a mere preference
            ]
        case ["location", "add", name, resource, node, "-INFINITY" | "score=-INFINITY"]:
            return [Action(Verb.ADD_BAN_CONSTRAINT, resource, node, name)]
    return None
