"""The actions that several tools have in common."""

from collections.abc import Iterable, Mapping, Sequence

from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.actions import Action, Verb

# The actions of a command.  A node of None is the tool's default: the local node, or all nodes for a clean-up.
Actions = list[Action]
_MINUS_INFINITY = lazy_compile(r"(?i)-(?:inf|infinity|0*[1-9]\d{6,})")  # from a million on, a score is infinite


def node_attribute(nodes: Iterable[str], name: str, value: str | None, lifetime: str | None = None) -> Actions:
    """Return the actions that set the attribute `name` of `nodes`; a `value` of None deletes it."""
    verb = Verb.SET_NODE_ATTRIBUTE
    if lifetime == "reboot":
        verb = Verb.DELETE_TRANSIENT_ATTRIBUTE if value is None else Verb.SET_TRANSIENT_ATTRIBUTE
    targets: list[str | None] = [*nodes] or [None]
    return [Action(verb, node=node, name=name, value=value) for node in targets]


def clearing(
    verb: Verb, resource: str | None, node: str | None, options: Mapping[str, str | None], *, is_alone: bool = False
) -> Actions:
    """Return the clean-up or refresh (`verb`) of `resource` on `node`.  Only a clean-up heeds an operation in `options`."""
    action = Action(verb, resource, node, value="alone" if is_alone else None)
    if verb is Verb.CLEAR_FAILURES:
        action = action._replace(name=options.get("operation"), interval=options.get("interval"))
    return [action]


def meta_attribute(resources: Iterable[str], name: str, value: str | None) -> Actions:
    """Return the actions that set the meta attribute `name` of `resources`; a `value` of None deletes it."""
    spelling = name.replace("_", "-")  # Heartbeat 2 wrote target_role
    return [Action(Verb.SET_META, resource, name=spelling, value=value) for resource in resources]


def deep_meta_attribute(resources: Sequence[str], name: str, value: str | None) -> Actions:
    """Like `meta_attribute`, for crm_resource and crmsh: they also change the members of `resources` that set `name`."""
    own = meta_attribute(resources, name, value)
    return own + [action._replace(verb=Verb.SET_META_OF_MEMBERS) for action in own]


def parameters(resource: str, values: Mapping[str, str | None]) -> Actions:
    """Return the actions that give the parameters of `resource` the `values`; None deletes one."""
    return [Action(Verb.SET_PARAMETER, resource, name=name, value=value) for name, value in values.items()]


def pairs_in(words: Iterable[str]) -> dict[str, str | None]:
    """Return the `words` of the form NAME=VALUE.  An empty value, which deletes a setting, is None."""
    pairs = (word.partition("=") for word in words if "=" in word)
    return {name: value or None for name, _, value in pairs}


def properties(words: Iterable[str]) -> Actions:
    """Return the actions that set the cluster properties in `words`."""
    return [Action(Verb.SET_PROPERTY, name=name, value=value) for name, value in pairs_in(words).items()]


def is_minus_infinity(score: str) -> bool:
    """Say whether a location constraint with `score` is a ban."""
    return _MINUS_INFINITY.fullmatch(score) is not None


def ban(resource: str, node: str | None, lifetime: str | None, *, is_for_promoted_role: bool) -> Actions:
    """Return the action that bans `resource` from `node`; without a node, from the one on which it runs."""
    return [Action(Verb.BAN, resource, node, "Promoted" if is_for_promoted_role else None, lifetime)]


def move(resource: str, node: str | None, lifetime: str | None, *, is_for_promoted_role: bool) -> Actions:
    """Return the actions of `crm_resource --move`: to `node` it is a preference, and without a node it is a ban."""
    if node is None:
        return ban(resource, None, lifetime, is_for_promoted_role=is_for_promoted_role)
    return [Action(Verb.PREFER, resource, node, "Promoted" if is_for_promoted_role else None, lifetime)]
