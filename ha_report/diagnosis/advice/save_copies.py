"""Has a copy saved before any step lets it rejoin, if it may have writes that the primary lacks.

A server that joins its primary takes over that primary's data: Redis by a full resynchronization, Galera by a state
transfer, HANA by AUTOMATED_REGISTER, and DRBD by its policies for a split brain.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import linked_resources, name_and_parent_names
from ha_report.cluster.config.lookups import configured_resources
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import GALERA, REDIS
from ha_report.copies.directories import data_directory
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.setbacks import endangered_copies
from ha_report.diagnosis.advice.command_template import plain
from ha_report.diagnosis.advice.database_clients import client_values
from ha_report.diagnosis.advice.fixed_commands import databases
from ha_report.diagnosis.advice.nodes import end_standby_step, node_command
from ha_report.history.last_state import cluster_nodes, current_away_periods, is_node_up
from ha_report.history.settings.folds import nodes_in_standby
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Action, Place, Verb
from ha_report.results.command import Command
from ha_report.results.step import Purpose, Step, Steps, commands_in, without_void


@per_cluster
def protecting_steps(data: ClusterData) -> Steps:
    """Return the steps that save all endangered copies.  No other step may come before them."""
    steps = (step for copy in endangered_copies(data) for step in _steps_to_save(data, *copy))
    return tuple(step.with_commands(plain).with_purpose(Purpose.PROTECT) for step in steps)


def with_copies_saved(data: ClusterData, steps: Steps) -> Steps:
    """Put the saving of copies first if a step endangers one, and label each command that lets such a copy rejoin."""
    copies = endangered_copies(data)
    if not any(_endangers(data, command, *copy) for command in commands_in(steps) for copy in copies):
        return steps
    saving = protecting_steps(data)
    done = set(commands_in(saving))
    others = [step for step in steps if step not in saving]
    others.extend(_steps_to_end_standby(data, steps))
    labelled = (
        step.with_commands(lambda command: None if command in done else _labelled(data, command)) for step in others
    )
    return *saving, *without_void(labelled)


def _steps_to_save(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    table, words = replicated_resources(data)[resource], {"resource": resource, "node": node}
    if _rejoins_at_boot(data, node):
        yield Step.run(
            Phrase(
                "Put {node} in standby, so that {resource} does not start when it is back. Then switch it on if it is off:",
                **words,
            ),
            *(command.with_effect("changes") for command in node_command(data, "standby", node)),
        )
    present = present_state(data)
    if table is REDIS and node in present.location(resource).running:
        yield Step.run(
            Phrase(
                "Have {resource} on {node} write its data to disk, with its password, if any, in REDISCLI_AUTH:",
                **words,
            ),
            databases.REDIS_SAVE.fill(**client_values(data, resource)).on(node),
        )
    reason = Phrase("{resource} on {node} may have changes that the primary lacks.", **words)
    if directory := data_directory(data, resource, node):
        yield Step.run(
            Phrase.joined([reason, Phrase("On {node}, save a copy of its data directory:", node=node)]),
            databases.SAVE_DIRECTORY.fill(directory=directory).on(node),
        )
    elif table is REDIS or table.default_directory:
        step = Phrase("On {node}, look up its data directory in its configuration, and save a copy:", node=node)
        yield Step.run(Phrase.joined([reason, step]), databases.SAVE_UNKNOWN_DIRECTORY.on(node))
    else:
        yield Step(Phrase.joined([reason, Phrase("Back up its data before it rejoins.")]))
    if table is GALERA and present.promoted_nodes(resource):
        # Once the others have passed its position, it would get only the later commits, and differ from them unnoticed.
        yield Step.run(
            Phrase(
                "If that copy is complete, set Galera's state file aside. {node} then gets a full state transfer, and cannot"
                " rejoin with rows that the other members lack:",
                node=node,
            ),
            databases.SET_GALERA_STATE_ASIDE.fill(directory=directory).on(node),
        )


def _rejoins_at_boot(data: ClusterData, node: str) -> bool:
    is_up = is_node_up(data, node)
    is_away = is_up is False or (is_up is None and bool(current_away_periods(data, node)))
    return is_away and node not in nodes_in_standby(data)


def _steps_to_end_standby(data: ClusterData, steps: Steps) -> Iterator[Step]:
    """Yield the steps that end the standby that was set for saving, on the nodes that `steps` bring back."""
    actions = {*command.actions for command in commands_in(steps)}
    may_start_any = any(action.verb is Verb.SITE_COMMAND for action in actions)
    for node in dict.fromkeys(node for _, node in endangered_copies(data)):
        ending = end_standby_step(data, node)
        is_started = Action(Verb.START_NODE, node=node) in actions or may_start_any
        if is_started and _rejoins_at_boot(data, node) and actions.isdisjoint(ending.actions):
            yield ending


def _labelled(data: ClusterData, command: Command) -> Command:
    nodes = sorted({node for resource, node in endangered_copies(data) if lets_rejoin(data, command, resource, node)})
    if not nodes or command.effect == "powers off":
        return command
    warning = Phrase(
        "Go on only if the data on {nodes} is saved: it can be overwritten with that of the primary.",
        nodes=listed(nodes),
    )
    return command.with_effect("destroys").with_warning(warning)


def _endangers(data: ClusterData, command: Command, resource: str, node: str) -> bool:
    changes_its_node = (node in command.nodes or command.place is Place.EACH_NODE) and not command.action.only_reads
    return changes_its_node or lets_rejoin(data, command, resource, node)


def lets_rejoin(data: ClusterData, command: Command, resource: str, node: str) -> bool:
    """Say whether a command can start a resource on a node.  One that names no node or resource applies to all."""
    actions = [action for action in command.actions if action.releases]
    if not actions:
        return False
    other_nodes = set(cluster_nodes(data)) - {node}
    unrelated = {row.id for row in configured_resources(data)} - _needed_by(data, resource)
    return any(action.node not in other_nodes and action.resource not in unrelated for action in actions)


def _needed_by(data: ClusterData, resource: str) -> set[str]:
    """Return the names of a resource, and of all that must start before it."""
    needed = (resource, *linked_resources(data, "order", resource))
    return {*name_and_parent_names(data, each) for each in needed}
