"""Finds the copies that the lock file of a former PostgreSQL primary keeps from starting, and warns of them."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.translation import Phrase
from ha_report.copies.lock_files import is_locked, lock_file
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.sources import source_for
from ha_report.history.last_state import cluster_nodes
from ha_report.history.settings.folds import nodes_in_standby
from ha_report.knowledge.actions import Action, Verb
from ha_report.results.step import LOCK_NOTICE, Step, Steps


def locked_standby_nodes(data: ClusterData) -> dict[str, str]:
    """Map each node in standby whose lock file will stop its return to that resource."""
    locked = locked_copies(data)
    return {
        node: resource
        for resource, node in locked
        if node in nodes_in_standby(data) and source_for(data, resource, node)
    }


def with_locks_announced(data: ClusterData, steps: Steps) -> Steps:
    """Warn of the lock before a finding's step ends such a standby.  A plan has the whole recipe instead."""
    for node, resource in locked_standby_nodes(data).items() if steps else ():
        if not any(unlocks(data, step, resource, node) for step in steps):
            sentence = Phrase(
                "{node} was the primary of {resource}, and {lock} will fail its next start. It needs the present"
                " primary's data before its standby ends.",
                node=node,
                resource=resource,
                lock=lock_file(data, resource),
            )
            caution = Step.caution(sentence).named(LOCK_NOTICE, resource, node)
            ending = Action(Verb.SET_NODE_ATTRIBUTE, node=node, name="standby")
            index = next((index for index, step in enumerate(steps) if ending in step.actions), None)
            if index is not None and all(step.key != caution.key for step in steps):
                steps = *steps[:index], caution.in_place_of(steps[index]), *steps[index:]
    return steps


def locked_copies(data: ClusterData) -> list[tuple[str, str]]:
    """Return the resource and the node of each copy that has a lock file."""
    copies = ((resource, node) for resource in replicated_resources(data) for node in cluster_nodes(data))
    return [copy for copy in copies if is_locked(data, *copy)]


def unlocks(data: ClusterData, step: Step, resource: str, node: str) -> bool:
    """Say whether `step` removes the lock file of `resource` on `node`."""
    return any(
        node in command.nodes and any(action.name == lock_file(data, resource) for action in command.actions)
        for command in step.commands
    )
