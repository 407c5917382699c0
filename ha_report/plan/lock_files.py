"""Treats the lock file of a former PostgreSQL primary as an obstacle, which the scheduler knows nothing of."""

from collections.abc import Hashable, Iterable, Iterator
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.translation import Phrase
from ha_report.copies.lock_files import is_locked, lock_file
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.sources import source_for
from ha_report.copies.states import latest_primary
from ha_report.diagnosis.advice.nodes import node_command
from ha_report.diagnosis.advice.recipe_values import is_in_standby
from ha_report.diagnosis.advice.repair_by_hand import UNLOCK_PRIMARY, keep_lock, unlock_last_primary
from ha_report.history.last_state import cluster_nodes
from ha_report.knowledge.actions import Action, Verb
from ha_report.plan.before_starts import before_first_start
from ha_report.results.step import LOCK_NOTICE, Step, Steps


def with_primaries_unlocked(data: ClusterData, steps: Steps) -> Steps:
    """Unlock the last primary before the first step that would start it, unless a standby is to replace it."""
    for resource, node in _locked_copies(data):
        if node == latest_primary(data, resource) and not any(_unlocks(data, step, resource, node) for step in steps):
            told = {step.key for step in steps}
            new = (step for step in unlock_last_primary(data, resource, node) if step.key not in told)
            steps = before_first_start(data, steps, resource, node, new)
    return steps


def locked_standby_nodes(data: ClusterData) -> dict[str, str]:
    """Map each node in standby whose lock file will stop its return to that resource."""
    locked = _locked_copies(data)
    return {
        node: resource for resource, node in locked if is_in_standby(data, node) and source_for(data, resource, node)
    }


def steps_to_end_locked_standbys(data: ClusterData, steps: Iterable[Step]) -> Iterator[Step]:
    """Yield the end of each such standby that a plan leaves, which makes it add the recipe for that copy.

    Whoever ended the standby by themselves would otherwise learn of the lock from a failed start.
    """
    actions = {action for step in steps for action in step.actions}
    for node in locked_standby_nodes(data):
        sentence = Phrase("Take {node} out of standby when it is ready:", node=node)
        ending = Step.run(sentence, *node_command(data, "unstandby", node))
        if actions.isdisjoint(ending.actions):
            yield ending


def with_locks_announced(data: ClusterData, steps: Steps) -> Steps:
    """Warn of the lock before a finding's step ends such a standby.  A plan has the whole recipe instead."""
    for node, resource in locked_standby_nodes(data).items() if steps else ():
        if not any(_unlocks(data, step, resource, node) for step in steps):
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


def with_locks_kept(data: ClusterData, steps: Steps) -> Steps:
    """Take back the unlocking of a last primary if, in the rehearsal, the plan promotes another copy."""
    transitions = (each for step in steps if step.outcome for each in step.outcome.transitions)
    promoted = {each.resource: each.nodes[0] for each in transitions if each.kind == "promote"}
    cautions: dict[Hashable, Step] = {
        (UNLOCK_PRIMARY, resource, node): keep_lock(data, resource, node, promoted[resource])
        for resource, node in _locked_copies(data)
        if promoted.get(resource, node) != node
    }
    return tuple(cautions[step.key].in_place_of(step) if step.key in cautions else step for step in steps)


def without_locked_starts(data: ClusterData, steps: Iterable[Step]) -> Iterator[Step]:
    """Drop each prediction that includes a start on a node that is still locked."""
    locked = _locked_copies(data)
    for step in steps:
        locked = [copy for copy in locked if not _unlocks(data, step, *copy)]
        transitions = step.outcome.transitions if step.outcome else ()
        starts = {(each.resource, node) for each in transitions if each.kind == "start" for node in each.nodes}
        yield step if starts.isdisjoint(locked) else replace(step, outcome=None)


def _locked_copies(data: ClusterData) -> list[tuple[str, str]]:
    copies = ((resource, node) for resource in replicated_resources(data) for node in cluster_nodes(data))
    return [copy for copy in copies if is_locked(data, *copy)]


def _unlocks(data: ClusterData, step: Step, resource: str, node: str) -> bool:
    return any(
        node in command.nodes and any(action.name == lock_file(data, resource) for action in command.actions)
        for command in step.commands
    )
