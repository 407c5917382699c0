"""Reads the commands of pcs 0.9 to 0.12 that change a setting.  Sources: pcs/usage.py and pcs/constraint.py."""

from collections.abc import Iterable, Sequence
from itertools import takewhile

from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.actions import READ, Action, Verb
from ha_report.knowledge.cluster_tools import requests
from ha_report.knowledge.cluster_tools.requests import Actions

_OPTIONS_WITH_VALUE = ("--node", "--name", "--request-timeout", "--group", "--before", "--after")
# Those that the readers below heed, or that change nothing in the result.
_KNOWN_OPTIONS = frozenset(
    "--node --name --request-timeout --all --promoted --master --expired --strict --no-strict --safe --brief --monitor --full"
    " --wait --force --yes --debug --quiet --no-stop --autodelete --agent-validation --future --".split()
)
_NEGATIVE_SCORE = lazy_compile(r"(?i)-(?:infinity|\d+)")
_META_SETTINGS = ("target-role", "is-managed", "maintenance")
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
        case ["resource", "create", resource, _, *rest]:
            return _create_actions(resource, rest, options)
        case _ if not _KNOWN_OPTIONS.issuperset(options):
            return None
        case ["node" | "cluster", subcommand, *rest]:
            return _node_actions(subcommand, rest)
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
        elif argument.startswith("-") and not _NEGATIVE_SCORE.fullmatch(argument):
            name, _, value = argument.partition("=")
            options[name] = value
        else:
            words.append(argument)
    return words, options


def _node_actions(subcommand: str, words: list[str]) -> Actions | None:
    match subcommand, words:
        case "standby" | "unstandby" | "maintenance" | "unmaintenance", nodes:
            value = None if subcommand.startswith("un") else "on"
            return requests.node_attribute(nodes, subcommand.removeprefix("un"), value)
        case "attribute", [node, *pairs] if any(map(_is_pair, pairs)):
            return [*requests.node_attribute([node], name, value) for name, value in requests.pairs_in(pairs).items()]
        case "attribute", _:
            return [READ]
    return None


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


def _create_actions(resource: str, words: list[str], options: dict[str, str]) -> Actions | None:
    """Return the actions for a resource that is created with a setting; None if it has none, or is cloned."""
    if {"clone", "promotable", "master", "--clone", "--master"} & {*words, *options}:
        return None
    pairs = [*takewhile(_is_pair, words[words.index("meta") + 1 :])] if "meta" in words else []
    if "--disabled" in options:
        pairs.append("target-role=Stopped")
    settings = [action for action in _meta_actions(resource, pairs) if action.name in _META_SETTINGS]
    return [Action(Verb.CHANGE_CLUSTER, resource), *settings] if settings else None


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
        case ["location", resource, "prefers" | "avoids" as verb, *places]:
            return [*_preference_actions(resource, verb, place) for place in places]
        case ["location", "add", name, resource, node, score, *_]:
            return _location_actions(name, resource, node, score.removeprefix("score="))
    return None


def _preference_actions(resource: str, verb: str, place: str) -> Actions:
    """Return the actions for a `place` of the form NODE[=SCORE].  "avoids" reverses the score's sign."""
    node, _, score = place.partition("=")
    score = score or "INFINITY"
    if verb == "avoids":
        score = score.removeprefix("-") if score.startswith("-") else f"-{score}"
    return _location_actions(f"location-{resource.removeprefix('resource%')}-{node}-{score}", resource, node, score)


def _location_actions(name: str, resource: str, node: str, score: str) -> Actions:
    resource = resource.removeprefix("resource%")
    if "%" in resource:  # a regex, for any number of resources
        return [Action(Verb.UNKNOWN)]
    replacement = Action(Verb.REPLACE_LOCATION, resource, node)
    if requests.is_minus_infinity(score):
        return [replacement, Action(Verb.ADD_BAN_CONSTRAINT, resource, node, name)]
    return [replacement]
