"""Advises on the nodes where a resource has not started again since it was repaired on another."""

from collections.abc import Collection

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import Change
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.evidence.activities import changes_on_node
from ha_report.evidence.on_trouble import evidence_on_failure
from ha_report.evidence.validity.changes import can_repair
from ha_report.history.operations.model import Failure
from ha_report.history.remaining_effects import was_reconfigured
from ha_report.history.run_intervals import run_intervals_of
from ha_report.results.step import Step, Steps

UNTESTED_REPAIR = "untested repair"  # the name of the step


def untested_repair_steps(
    data: ClusterData, failure: Failure, restarted: Collection[str], untried: Collection[str]
) -> Steps:
    """Return the step for the `untried` nodes: to repeat the repair or, if the logs show it there, to test it.

    A corrected parameter holds on all nodes, and needs none.
    """
    if was_reconfigured(data, failure):
        return ()
    words = {"resource": failure.resource, "nodes": listed(sorted(restarted)), "others": listed(sorted(untried))}
    repairs = _changes_before_restart(data, failure, restarted)
    if repairs and all(_were_repeated(data, failure, repairs, node) for node in untried):
        sentence = Phrase(
            "{resource} has since started on {nodes}. Plan a test on {others}, which got the same repair ({change}).",
            change=repairs[-1].what,
            **words,
        )
    else:
        sentence = Phrase(
            "{resource} has since started on {nodes}, but not on {others}. Check that the same repair was made there.",
            **words,
        )
    return (Step(sentence).named(UNTESTED_REPAIR, failure.resource, *sorted(untried)),)


def _changes_before_restart(data: ClusterData, failure: Failure, restarted: Collection[str]) -> list[Change]:
    """Return the repairs between a failure and the resource's next run, on the node of that run."""
    if failure.time_us is None:
        return []
    for run in run_intervals_of(data, failure.resource):
        if run.node and run.node in restarted and run.begin_us > failure.time_us:
            changes = changes_on_node(data, run.node)
            between = (change for change in changes if failure.time_us < change.time_us <= run.begin_us)
            said = [message.text for message in evidence_on_failure(data, failure).said]
            return [change for change in between if can_repair(data, change, failure, said)]
    return []


def _were_repeated(data: ClusterData, failure: Failure, repairs: list[Change], node: str) -> bool:
    if failure.time_us is None:
        return False
    later = (change for change in changes_on_node(data, node) if change.time_us > failure.time_us)
    return {change.what for change in repairs} <= {change.what for change in later}
