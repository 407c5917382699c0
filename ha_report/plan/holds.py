"""Keeps the other steps of a plan from lifting the ban or the standby by which a recipe holds a copy back."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import constraints
from ha_report.diagnosis.advice.resources import clear_bans, remove_constraint
from ha_report.history.last_state import cluster_nodes
from ha_report.knowledge.actions import Action, Verb
from ha_report.results.command import Command
from ha_report.results.step import Step, Steps, without_void


def ban_removal(resource: str | None, node: str | None) -> Action:
    """Return the action that removes a ban by the name that crm_resource gives it."""
    return Action(Verb.REMOVE_CONSTRAINT, name=f"cli-ban-{resource}-on-{node}")


def sparing_hold(data: ClusterData, steps: Iterable[Step], hold: Action) -> Steps:
    """Narrow or drop each command that would end a hold.  Even a moment without it can start the copy."""

    def spared(step: Step) -> Step:
        commands = tuple(each for command in step.commands for each in _narrowed(data, command, hold))
        return replace(step, commands=commands, alternatives=tuple(map(spared, step.alternatives)))

    return without_void(map(spared, steps))


def _narrowed(data: ClusterData, command: Command, hold: Action) -> Iterator[Command]:
    if hold.verb is not Verb.BAN:
        if command.action != hold._replace(value=None):
            yield command
    elif command.action == Action(Verb.CLEAR_BANS, hold.resource):
        yield from _clearing_of_others(data, str(hold.resource), hold.node)
    elif command.action not in (hold._replace(verb=Verb.CLEAR_BANS), ban_removal(hold.resource, hold.node)):
        yield command


def _clearing_of_others(data: ClusterData, resource: str, held_node: str | None) -> Iterator[Command]:
    """Yield the commands for the other constraints that moves and bans have left; if none is known, for all nodes."""
    known = {each.id for each in constraints(data, "location") if resource in each.resources}
    for node in cluster_nodes(data):
        may_be_banned = not known or ban_removal(resource, node).name in known
        if may_be_banned and node != held_node:
            yield clear_bans(data, resource, node)
    for name in (f"cli-prefer-{resource}", f"cli-standby-{resource}"):
        if name in known:
            yield from remove_constraint(data, name)
