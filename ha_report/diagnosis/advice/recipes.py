"""Turns a recipe into the steps that bring back one copy of replicated data."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import clone_of, parents_of
from ha_report.cluster.software_versions import accepts
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import TABLES
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.sources import awaited_primary, has_server, is_following, source_for
from ha_report.diagnosis.advice.command_template import plain, template_of
from ha_report.diagnosis.advice.nodes import node_command, start_cluster
from ha_report.diagnosis.advice.recipe_values import recipe_values
from ha_report.diagnosis.advice.shell_syntax import cluster_command
from ha_report.history.last_state import is_node_up
from ha_report.history.settings.folds import nodes_in_standby
from ha_report.knowledge.actions import READ, Action, Means, Place, Verb
from ha_report.knowledge.recipe_scripts import script_text
from ha_report.knowledge.recipes import RECIPE_FILES, Recipe, RecipeScript, RecipeStep, recipe_for
from ha_report.knowledge.templates import fill_template
from ha_report.knowledge.tool_versions import Form
from ha_report.results.command import Blank, Command
from ha_report.results.step import Rejoin, Step, Steps, without_void

_NAME = lazy_compile(r"\{(\w+)\}")
_UNKNOWN_DIRECTORY = Blank("DIRECTORY")


def bundle_around(data: ClusterData, resource: str) -> str | None:
    """Return the bundle in whose containers a resource runs."""
    return next((parent.id for parent in parents_of(data, resource) if parent.kind == "bundle"), None)


def recipe_agent(data: ClusterData, resource: str) -> str | None:
    """Return the agent of a replicated resource, if there is a recipe for it."""
    if bundle_around(data, resource):  # its paths are those of a container
        return None
    table = replicated_resources(data).get(resource)
    return next((agent for agent in RECIPE_FILES if TABLES[agent] is table), None)


def steps_to_rejoin(data: ClusterData, rejoin: Rejoin) -> Steps:
    """Return the steps for a copy; none if it is not known whom it must follow, or if it needs no new data."""
    resource, node = rejoin.resource, rejoin.node
    find_primary = awaited_primary if rejoin.means is Means.LATE_START else source_for
    agent, primary = recipe_agent(data, resource), find_primary(data, resource, node)
    if agent is None or primary is None:
        return ()
    if rejoin.means.replaces_data and is_following(data, resource, node):
        return ()
    steps = filled_recipe(data, recipe_for(agent), rejoin.means, recipe_values(data, rejoin, agent, primary))
    return tuple(replace(step, rejoin=rejoin, subject=resource) for step in steps)


def filled_recipe(data: ClusterData, recipe: Recipe, means: Means, values: Mapping[str, str]) -> Steps:
    """Return those steps of a recipe that apply."""
    return without_void(_step(data, row, values) for row in recipe.steps.get(means, ()) if row.applies(values))


def _step(data: ClusterData, row: RecipeStep, values: Mapping[str, str]) -> Step:
    words = {name: values.get(name) or Blank(name.upper()) for name in _NAME.findall(row.text)}
    needs_commands = bool(row.cluster or row.commands or row.script)
    step = Step(Phrase(row.text, **words), tuple(_commands(data, row, values)), needs_commands=needs_commands)
    return replace(step, is_outline=row.is_outline).named(row.name, values.get("resource", ""), values["node"])


def _commands(data: ClusterData, row: RecipeStep, values: Mapping[str, str]) -> Iterator[Command]:
    node = values["node"]
    if row.cluster:
        yield from _CLUSTER_COMMANDS[row.cluster](data, values["resource"], node)
    if row.script:
        yield _script(data, row.script, values)
    is_only_described = isinstance(node, Phrase)
    for entry in row.commands:
        yield plain(template_of(entry).fill(**values)).on(Place.UNKNOWN if is_only_described else node)


def _script(data: ClusterData, script: RecipeScript, values: Mapping[str, str]) -> Command:
    resource, node = values["resource"], values["node"]
    known = {"directory": _UNKNOWN_DIRECTORY, **values}
    text = script_text(script.file, known, holds_by_standby=not _can_ban(data, resource))
    actions = [Action(Verb.CHANGE_MACHINE, name=fill_template(script.changes, values))] if script.changes else []
    actions += [READ] if script.effect == "reads" else _releasing_actions(data, resource, node)
    return Command(
        text=f"(\n{text})",
        tool="system",
        action=actions[0],
        further_actions=tuple(actions[1:]),
        effect=script.effect,
        blanks=(_UNKNOWN_DIRECTORY,) if f"={_UNKNOWN_DIRECTORY}\n" in text else (),
        script=f"{script.file.partition('-')[0]}-{resource}-{node}",
    ).on(values[script.on])


def _releasing_actions(data: ClusterData, resource: str, node: str) -> list[Action]:
    """Return what `rejoin` in functions/common.sh does; the end of the hold comes first."""
    if _can_ban(data, resource):
        release = Action(Verb.CLEAR_BANS, clone_of(data, resource), node)
    else:
        release = Action(Verb.SET_NODE_ATTRIBUTE, node=node, name="standby")
    return [release, Action(Verb.CLEAR_FAILURES, resource, node)]


def _can_ban(data: ClusterData, resource: str) -> bool:
    """A ban must name the clone."""
    return accepts(data, Form.BAN) and clone_of(data, resource) != resource


def _hold(data: ClusterData, resource: str, node: str) -> Iterator[Command]:
    if not _can_ban(data, resource):
        warning = Phrase("This interrupts what runs on {node}, if anything does.", node=node)
        yield from (command.with_warning(warning) for command in node_command(data, "standby", node))
        return
    clone = clone_of(data, resource)
    text = f"crm_resource --resource {quote(clone)} --ban --node {quote(node)}"
    ban = cluster_command(text, Action(Verb.BAN, clone, node))
    if has_server(data, resource, node):
        ban = ban.with_effect("interrupts").with_warning(Phrase("This interrupts any readers on {node}.", node=node))
    yield ban


def _wake(data: ClusterData, _resource: str, node: str) -> Iterator[Command]:
    if is_node_up(data, node) is False:
        yield start_cluster(data).on(node)


def _end_standby(data: ClusterData, resource: str, node: str) -> Iterator[Command]:
    """If the script has failed, its ban still holds.  A standby that replaces the ban is ended only by the script."""
    if node in nodes_in_standby(data) and _can_ban(data, resource):
        yield from node_command(data, "unstandby", node)


_CLUSTER_COMMANDS: dict[str, Callable[[ClusterData, str, str], Iterator[Command]]] = {
    "hold": _hold,
    "wake": _wake,
    "end-standby": _end_standby,
}
