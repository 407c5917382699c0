"""Keeps a plan's other steps from lifting a hold: the ban or standby that keeps a replica stopped for its repair."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import constraints
from ha_report.diagnosis.advice.resources import clear_bans, remove_constraint
from ha_report.incidents.node_records import node_records
from ha_report.knowledge.actions import Action, Verb
from ha_report.results.command import Command
from ha_report.results.step import Step, Steps, without_void


def ban_removal(resource: str | None, node: str | None) -> Action:
    """Return the action that removes the constraint which `crm_resource --ban` creates for `resource` on `node`."""
    return Action(Verb.REMOVE_CONSTRAINT, name=f"cli-ban-{resource}-on-{node}")


def sparing_hold(data: ClusterData, steps: Iterable[Step], hold: Action) -> Steps:
    """Return `steps` with each command that would end `hold` narrowed or dropped.

    Even a moment without the hold can start the replica.
    """

    def spared(step: Step) -> Step:
        commands = tuple(each for command in step.commands for each in _narrowed(data, command, hold))
        return replace(step, commands=commands, alternatives=tuple(map(spared, step.alternatives)))

    return without_void(map(spared, steps))


def _narrowed(data: ClusterData, command: Command, hold: Action) -> Iterator[Command]:
    """Yield what is left of `command` once the part that would end `hold` is taken out.

    The end of the held standby or ban is dropped. A command that clears all bans of the resource is replaced by
    commands that clear only the other ones. Any other command is yielded unchanged.
    """
    if hold.verb is not Verb.BAN:
        if command.action != hold._replace(value=None):  # a standby is ended by deleting the attribute's value
            yield command
    elif command.action == Action(Verb.CLEAR_BANS, hold.resource):
        yield from _clearing_of_others(data, str(hold.resource), hold.node)
    elif command.action not in (hold._replace(verb=Verb.CLEAR_BANS), ban_removal(hold.resource, hold.node)):
        yield command


def _clearing_of_others(data: ClusterData, resource: str, held_node: str | None) -> Iterator[Command]:
    """Yield the commands that clear the moves and bans of `resource`, except the ban from `held_node`.

    If no location constraint is known, every other node is cleared.
    """
    known = {each.id for each in constraints(data, "location") if resource in each.resources}
    for node in node_records(data):
        may_be_banned = not known or ban_removal(resource, node).name in known
        if may_be_banned and node != held_node:
            yield clear_bans(data, resource, node)
    for name in (f"cli-prefer-{resource}", f"cli-standby-{resource}"):
        if name in known:
            yield from remove_constraint(data, name)
