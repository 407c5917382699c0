"""Treats the lock file of a former PostgreSQL primary as an obstacle, which the scheduler knows nothing of.

The pgsql agent creates PGSQL.lock when it promotes a node, and removes it only if the primary stops while no standby is
running. It refuses to start where the file remains. That node's data is a "locked copy". A "recipe" is the steps that
make a copy follow the primary again.
"""

from collections.abc import Hashable, Iterable, Iterator
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.copies.states import latest_primary
from ha_report.diagnosis.advice.locked_copies import locked_copies, locked_standby_nodes, unlocks
from ha_report.diagnosis.advice.nodes import end_standby_step
from ha_report.diagnosis.advice.repair_by_hand import UNLOCK_PRIMARY, keep_lock, unlock_last_primary
from ha_report.plan.before_starts import before_first_start
from ha_report.results.step import Step, Steps


def with_primaries_unlocked(data: ClusterData, steps: Steps) -> Steps:
    """Return `steps` with the last primary unlocked before the first start there, unless a standby takes over.

    The last primary is the node that took the last writes.
    """
    for resource, node in locked_copies(data):
        if node == latest_primary(data, resource) and not any(unlocks(data, step, resource, node) for step in steps):
            told = {step.key for step in steps}
            new = (step for step in unlock_last_primary(data, resource, node) if step.key not in told)
            steps = before_first_start(data, steps, resource, node, new)
    return steps


def steps_to_end_locked_standbys(data: ClusterData, steps: Iterable[Step]) -> Iterator[Step]:
    """Yield a step to end the standby of each node with a locked copy, unless `steps` already do so.

    A later pass then adds the recipe for that copy.  Otherwise, whoever ended the standby would learn of the lock only
    from a failed start.
    """
    actions = {*step.actions for step in steps}
    for node in locked_standby_nodes(data):
        ending = end_standby_step(data, node)
        if actions.isdisjoint(ending.actions):
            yield ending


def with_locks_kept(data: ClusterData, steps: Steps) -> Steps:
    """Return `steps` with a caution instead of unlocking the last primary, if the rehearsal promotes another node."""
    transitions = (each for step in steps if step.outcome for each in step.outcome.transitions)
    promoted = {each.resource: each.nodes[0] for each in transitions if each.kind == "promote"}
    cautions: dict[Hashable, Step] = {
        (UNLOCK_PRIMARY, resource, node): keep_lock(data, resource, node, promoted[resource])
        for resource, node in locked_copies(data)
        if promoted.get(resource, node) != node
    }
    return tuple(cautions[step.key].in_place_of(step) if step.key in cautions else step for step in steps)


def without_locked_starts(data: ClusterData, steps: Iterable[Step]) -> Iterator[Step]:
    """Yield `steps`, without any predicted outcome that includes a start on a node that is still locked."""
    locked = locked_copies(data)
    for step in steps:
        locked = [copy for copy in locked if not unlocks(data, step, *copy)]
        transitions = step.outcome.transitions if step.outcome else ()
        starts = {(each.resource, node) for each in transitions if each.kind == "start" for node in each.nodes}
        yield step if starts.isdisjoint(locked) else replace(step, outcome=None)
