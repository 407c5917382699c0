"""Has a copy saved before any step lets it rejoin, if it may have writes that the primary lacks.

A server that joins its primary takes over that primary's data: Redis by a full resynchronization, Galera by a state
transfer, HANA by AUTOMATED_REGISTER, and DRBD by its policies for a split brain.
"""

import shlex
from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import linked_resources, name_and_parent_names
from ha_report.cluster.config.lookups import configured_resources
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import GALERA, REDIS
from ha_report.copies.directories import data_directory
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.setbacks import endangered_copies
from ha_report.diagnosis.advice.command_type import Command
from ha_report.diagnosis.advice.database_clients import client_values
from ha_report.diagnosis.advice.fixed_commands import databases
from ha_report.diagnosis.advice.nodes import node_command
from ha_report.history.last_state import (
    cluster_nodes,
    current_away_periods,
    is_node_up,
    promoted_nodes,
    resource_location,
)

# Besides those that resume: each can end with the cluster starting an instance that it has held back.
_RELEASES = lazy_compile(
    r"crm configure delete |pcs constraint remove |attrd_updater --delete |crm_resource --restart "
    r"|stonith_admin .*--(?:reboot|fence)\b|booth grant |crm_ticket .*--grant"
    r"|(?:crm|pcs) .*(?:clone-max|maintenance|symmetric-cluster|target-role)[= ]"
)


@per_cluster
def protecting_steps(data: ClusterData) -> tuple[str, ...]:
    """Return the steps that save all endangered copies.  No other step may come before them."""
    return tuple(step for copy in endangered_copies(data) for step in _steps_to_save(data, *copy))


def with_copies_saved(data: ClusterData, steps: Iterable[str]) -> tuple[str, ...]:
    """Put the saving of copies first if a step endangers one, and label each command that lets such a copy rejoin."""
    lines, copies = tuple(steps), endangered_copies(data)
    commands = [line for line in lines if isinstance(line, Command)]
    if not any(_endangers(data, command, *copy) for command in commands for copy in copies):
        return lines
    saving = protecting_steps(data)
    others = [line for line in lines if line not in saving]
    others += _steps_to_end_standby(data, others)
    return *saving, *(_labelled(data, line) if isinstance(line, Command) else line for line in others)


def _steps_to_save(data: ClusterData, resource: str, node: str) -> Iterator[str]:
    table, words = replicated_resources(data)[resource], {"resource": resource, "node": node}
    if _rejoins_at_boot(data, node):
        yield Phrase(
            "Put {node} in standby, so that {resource} does not start when it is back. Then switch it on if it is off:",
            **words,
        )
        yield from (Command(command.text, "changes") for command in node_command(data, "standby", node))
    if table is REDIS and node in resource_location(data, resource).running:
        yield Phrase(
            "Have {resource} on {node} write its data to disk, with its password, if any, in REDISCLI_AUTH:", **words
        )
        yield databases.REDIS_SAVE.fill(**client_values(data, resource)).on(node)
    reason = Phrase("{resource} on {node} may have changes that the primary lacks.", **words)
    if directory := data_directory(data, resource, node):
        yield Phrase.joined([reason, Phrase("On {node}, save a copy of its data directory:", node=node)])
        yield databases.SAVE_DIRECTORY.fill(directory=directory).on(node)
    elif table is REDIS or table.default_directory:
        step = Phrase("On {node}, look up its data directory in its configuration, and save a copy:", node=node)
        yield Phrase.joined([reason, step])
        yield databases.SAVE_UNKNOWN_DIRECTORY.on(node)
    else:
        yield Phrase.joined([reason, Phrase("Back up its data before it rejoins.")])
    if table is GALERA and promoted_nodes(data, resource):
        # Once the others have passed its position, it would get only the later commits, and differ from them unnoticed.
        yield Phrase(
            "If that copy is complete, set Galera's state file aside. {node} then gets a full state transfer, and cannot"
            " rejoin with rows that the other members lack:",
            node=node,
        )
        yield databases.SET_GALERA_STATE_ASIDE.fill(directory=directory).on(node)


def _rejoins_at_boot(data: ClusterData, node: str) -> bool:
    is_in_standby = any(row.name == node and "standby" in (row.state or "") for row in data.nodes)
    is_up = is_node_up(data, node)
    is_away = is_up is False or (is_up is None and bool(current_away_periods(data, node)))
    return is_away and not is_in_standby


def _steps_to_end_standby(data: ClusterData, steps: Sequence[str]) -> list[str]:
    """Return the steps that end the standby that was set for saving, on the nodes that `steps` bring back."""
    started = {step.node for step in steps if isinstance(step, Command) and step.starts_node}
    ending: list[str] = []
    for node in dict.fromkeys(node for _, node in endangered_copies(data)):
        commands = node_command(data, "unstandby", node)
        if node in started and _rejoins_at_boot(data, node) and commands[0] not in steps:
            ending += Phrase("Take {node} out of standby when it is ready:", node=node), *commands
    return ending


def _labelled(data: ClusterData, command: Command) -> Command:
    nodes = sorted({node for resource, node in endangered_copies(data) if _lets_rejoin(data, command, resource, node)})
    if not nodes or command.effect == "powers off":
        return command
    warning: str = Phrase(
        "Go on only if the data on {nodes} is saved: it can be overwritten with that of the primary.",
        nodes=listed(nodes),
    )
    if command.warning:
        warning = command.warning if warning in command.warning else Phrase.joined([warning, command.warning])
    return Command(command.text, "destroys", command.node, warning)


def _endangers(data: ClusterData, command: Command, resource: str, node: str) -> bool:
    changes_its_node = command.node == node and command.effect not in ("reads", "side effects")
    return changes_its_node or _lets_rejoin(data, command, resource, node)


def _lets_rejoin(data: ClusterData, command: Command, resource: str, node: str) -> bool:
    """Say whether a command can start a resource on a node.  One that names no node or resource applies to all."""
    if not (command.resumes or _RELEASES.match(command.text)):
        return False
    if command.starts_node:
        return command.node == node or command.node not in cluster_nodes(data)
    words = set(shlex.split(command.text))
    nodes = words.intersection(cluster_nodes(data))
    resources = words.intersection(row.id for row in configured_resources(data))
    return (not nodes or node in nodes) and (not resources or not resources.isdisjoint(_needed_by(data, resource)))


def _needed_by(data: ClusterData, resource: str) -> set[str]:
    """Return the names of a resource, and of all that must start before it."""
    needed = (resource, *linked_resources(data, "order", resource))
    return {name for each in needed for name in name_and_parent_names(data, each)}
