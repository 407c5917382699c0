"""Removes the location preference that a move has left, before a step opens its node and so sets off that move.

`pcs resource move web node01` can leave the constraint cli-prefer-web behind. While node01 is down or banned, that does
nothing. Once the plan has repaired node01, it would pull web back there and so interrupt the service.
"""

from collections.abc import Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import constraints_on
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.model.configuration import Constraint
from ha_report.common.translation import Phrase
from ha_report.diagnosis import advice
from ha_report.incidents.client_services import ClientService
from ha_report.incidents.holds.all_holds import bans_of
from ha_report.incidents.holds.model import HoldKind
from ha_report.knowledge.actions import Action, Verb
from ha_report.plan.spares import failure_bans, lifts
from ha_report.results.step import Purpose, Step


def with_preferences_removed(data: ClusterData, steps: Sequence[Step], services: Sequence[ClientService]) -> list[Step]:
    """Return `steps`, amended so that no leftover preference pulls one of `services` to a node just repaired."""
    plan = list(steps)
    for service in services:
        for preference in _preferences_of(data, service):
            index = _first_opening(data, plan, service, str(preference.node))
            if index is None:
                continue
            done = {*step.actions for step in plan[:index]}
            if not _is_removed(preference, done):
                plan.insert(index, _removal(data, preference, done).in_place_of(plan[index]))
    return plan


def _preferences_of(data: ClusterData, service: ClientService) -> list[Constraint]:
    """Return the cli-prefer constraints on the resources of `service`, except on clones."""
    preferences = {}
    for name in service.resources:
        if name in multi_node_resources(data):
            continue
        for constraint in constraints_on(data, name, "location"):
            if constraint.node and str(constraint.id).startswith("cli-prefer-"):
                preferences[constraint.id] = constraint
    return list(preferences.values())


def _first_opening(data: ClusterData, steps: Sequence[Step], service: ClientService, node: str) -> int | None:
    """Return the index of the first of `steps` that helps `node` rejoin, or lifts a ban of `service` there.

    The first step counts because a machine may rejoin as soon as it boots.
    """
    bans = [ban for ban in failure_bans(data, [service]) if ban.node == node]
    for index, step in enumerate(steps):
        if step.purpose is Purpose.REJOIN and node in step.spares:
            return index
        if step.purpose is Purpose.REPAIR and any(lifts(data, step.actions, ban.release) for ban in bans):
            return index
    return None


def _is_removed(preference: Constraint, done: set[Action]) -> bool:
    """Say whether the actions in `done` remove `preference`, by name or by clearing all moves of the resource."""
    removal = Action(Verb.REMOVE_CONSTRAINT, name=preference.id)
    return removal in done or Action(Verb.CLEAR_BANS, preference.resources[0]) in done


def _removal(data: ClusterData, preference: Constraint, done: set[Action]) -> Step:
    """Return the step that removes the location constraint `preference`, after the actions in `done`.

    `crm_resource --clear` also lifts all bans, so it is used only if none is left.
    """
    resource = preference.resources[0]
    commands = [advice.clear_bans(data, resource)]
    for ban in bans_of(data, resource):
        if ban.kind is HoldKind.MANUAL_BAN and ban.release not in done:
            commands = [*advice.remove_constraint(data, str(preference.id))]
    sentence = Phrase(
        "Remove {constraint}, which a move left behind, or it will pull {resource} to {node}:",
        constraint=preference.id,
        resource=resource,
        node=preference.node,
    )
    return replace(Step.run(sentence, *commands), only_tidies=True)
