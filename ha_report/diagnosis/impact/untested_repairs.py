"""Advises on the nodes where a resource has not started again since it was repaired on another."""

from bisect import bisect_left, bisect_right
from collections.abc import Collection, Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, time_or_end
from ha_report.cluster.model.changes import Change
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.evidence.activities import changes_on_node
from ha_report.evidence.on_trouble import evidence_on_failure
from ha_report.evidence.validity.changes import can_repair
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.operations.model import Failure
from ha_report.history.remaining_effects import is_cleaned_up, was_reconfigured
from ha_report.history.run_intervals import run_intervals_of
from ha_report.incidents.present_state import present_state
from ha_report.results.step import Step, Steps
from ha_report.results.untested_repair import TEST_ONLY, UNTESTED_REPAIR

_BEGIN = attrgetter("begin_us")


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
    restarted = {node for node in running if _start_failed_in_same_outage(data, first, node)}
    if not (untried and restarted) or untried & restarted:
        return ()
    test = _test_step(data, first, restarted, untried)
    return (test,) if test else ()


def _start_failed_in_same_outage(data: ClusterData, failure: Failure, node: str) -> bool:
    """Say whether a start also failed on `node`, without the resource starting anywhere between that and `failure`."""
    if failure.time_us is None:
        return False
    runs = run_intervals_of(data, failure.resource)
    earlier, later = bisect_left(runs, failure.time_us, key=_BEGIN), bisect_right(runs, failure.time_us, key=_BEGIN)
    begin_us = runs[earlier - 1].begin_us if earlier else START_OF_TIME
    end_us = runs[later].begin_us if later < len(runs) else END_OF_TIME - 1  # not the failures without a time
    on_node = failures_at(data, failure.resource, node)
    first, end = bisect_left(on_node, begin_us, key=time_or_end), bisect_right(on_node, end_us, key=time_or_end)
    return any(other.operation == "start" for other in on_node[first:end])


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
    runs = run_intervals_of(data, failure.resource)
    for run in runs[bisect_right(runs, failure.time_us, key=_BEGIN) :]:
        if run.node and run.node in restarted:
            changes = changes_on_node(data, run.node)
            first = bisect_right(changes, failure.time_us, key=time_or_end)
            end = bisect_right(changes, run.begin_us, key=time_or_end)
            said = [message.text for message in evidence_on_failure(data, failure).said]
            return [change for change in changes[first:end] if can_repair(data, change, failure, said)]
    return []


def _were_repeated(data: ClusterData, failure: Failure, repairs: list[Change], node: str) -> bool:
    if failure.time_us is None:
        return False
    last_times_us = _last_times_us(data, node)
    return all(last_times_us.get(repair.what, START_OF_TIME) > failure.time_us for repair in repairs)


@per_cluster
def _last_times_us(data: ClusterData, node: str) -> dict[str, int]:
    """Return when each change was last made on `node`, by its description."""
    return {change.what: change.time_us for change in changes_on_node(data, node)}
