"""Advises on the nodes where a resource has not started again since it was repaired on another."""

from collections.abc import Collection, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import Change
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.evidence.activities import changes_on_node
from ha_report.evidence.on_trouble import evidence_on_failure
from ha_report.evidence.validity.changes import can_repair
from ha_report.history.operations.folded_failures import failures_of_resource
from ha_report.history.operations.model import Failure
from ha_report.history.remaining_effects import is_cleaned_up, was_reconfigured
from ha_report.history.run_intervals import run_intervals_of
from ha_report.incidents.present_state import present_state
from ha_report.results.step import Step, Steps
from ha_report.results.untested_repair import TEST_ONLY, UNTESTED_REPAIR


def untested_repair_steps(
    data: ClusterData, failure: Failure, restarted: Collection[str], untried: Collection[str]
) -> Steps:
    """Return the step for the `untried` nodes: to repeat the repair or, if the logs show it there, to test it.

    A corrected parameter holds on all nodes, and needs none.
    """
    if was_reconfigured(data, failure):
        return ()
    if test := _test_step(data, failure, restarted, untried):
        return (test,)
    sentence = Phrase(
        "{resource} has since started on {nodes}, but not on {others}. Check that the same repair was made there.",
        resource=failure.resource,
        nodes=listed(sorted(restarted)),
        others=listed(sorted(untried)),
    )
    return (Step(sentence).named(UNTESTED_REPAIR, failure.resource, *sorted(untried)),)


def steps_after_shared_repair(data: ClusterData, failures: Sequence[Failure]) -> Steps:
    """Return the test for the nodes of `failures`, if each got the repair that cured a failed start on another node."""
    first = failures[0]
    untried = {failure.node for failure in failures if failure.node}
    if first.operation != "start" or not all(is_cleaned_up(data, failure) for failure in failures):
        return ()
    running = present_state(data).location(first.resource).running
    restarted = {
        other.node
        for other in failures_of_resource(data, first.resource)
        if other.operation == "start" and other.node and other.node in running and _is_same_outage(data, other, first)
    }
    if not (untried and restarted) or untried & restarted:
        return ()
    test = _test_step(data, first, restarted, untried)
    return (test,) if test else ()


def _is_same_outage(data: ClusterData, one: Failure, other: Failure) -> bool:
    """Say whether the resource did not start anywhere between the failures `one` and `other`."""
    if one.time_us is None or other.time_us is None:
        return False
    first_us, last_us = sorted((one.time_us, other.time_us))
    return not any(first_us < run.begin_us < last_us for run in run_intervals_of(data, one.resource))


def _test_step(
    data: ClusterData, failure: Failure, restarted: Collection[str], untried: Collection[str]
) -> Step | None:
    """Return the step that tests the `untried` nodes, if the logs show the repair of the `restarted` ones there."""
    repairs = _changes_before_restart(data, failure, restarted)
    if not (repairs and all(_were_repeated(data, failure, repairs, node) for node in untried)):
        return None
    sentence = Phrase(
        "{resource} has since started on {nodes}. Plan a test on {others}, which got the same repair ({change}).",
        resource=failure.resource,
        nodes=listed(sorted(restarted)),
        others=listed(sorted(untried)),
        change=repairs[-1].what,
    )
    return Step(sentence).named(UNTESTED_REPAIR, TEST_ONLY, failure.resource, *sorted(untried))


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
