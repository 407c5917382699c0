"""The part of an outage that the logs saw.  Only that ties it to other facts; the rest merely widens its bounds.

In a long gap of the logs, the cluster may have recovered and failed again.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.time_bounds import Bounds
from ha_report.common.time_spans import SpanUs
from ha_report.facts.all_facts import fact_with_id, facts_of, facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_failures import failures_by_fact
from ha_report.facts.specifics import StopCause
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.final_resources import final_resources
from ha_report.history.operations.model import Failure
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.history.unlogged_operations import long_gaps, nodes_with_blind_spans
from ha_report.history.unobserved_runs import long_gaps_of
from ha_report.history.waiting_resources import blocking_roots


def seen_span(data: ClusterData, outage: Fact) -> SpanUs:
    """Return the span of an outage without the long gaps in which it may have begun or ended."""
    until_us = seen_until_us(data, outage)
    # What follows so soon belongs to the same incident, whether or not the resource ran in between.
    return seen_from_us(data, outage) or outage.span[0], until_us + SETTLED if until_us else outage.span[1]


def seen_from_us(data: ClusterData, outage: Fact) -> int | None:
    """Return the end of the last long gap in which an outage may have begun; None if there is none."""
    first_us, last_us = outage.span[0], outage.begin.latest_us
    if last_us is None or last_us - first_us <= SETTLED:
        return None
    if outage.lasts and not _is_present_apart(data, outage.resource):
        stop = _doubt_before_present(data, outage.resource)
        return seen_from_us(data, stop) if stop and not stop.lasts else None
    if outage.lasts and (failed_us := _failure_after_gap_us(data, outage.resource)):
        return failed_us  # its record bridges the rest of the gap
    if outage.node and outage.stop_cause is not StopCause.LOST_NODE:
        # Only the node itself logs its good monitors.
        is_unlogged = coverage_of(data).has_any_log and not coverage_of(data).covers(outage.node, first_us, last_us)
        failure = fact_with_id(data, outage.follows) if outage.follows else outage
        return min(last_us, order_of(failure)) if is_unlogged and outage.begin.earliest_us else None
    gaps = long_gaps(data, first_us, last_us)
    return gaps[-1][1] if gaps else None


def seen_until_us(data: ClusterData, outage: Fact) -> int | None:
    """Return the beginning of the first long gap in which an outage may have ended; None if there is none."""
    if outage.end is None or not nodes_with_blind_spans(data):
        return None
    certain_us = None if outage.kind is FactKind.UNSEEN else outage.end.earliest_us
    started_us = outage.end.earliest_us if (outage.resource, outage.end) in _starts(data) else None
    gaps = long_gaps_of(data, str(outage.resource), certain_us or order_of(outage), started_us or outage.span[1])
    if not gaps or (_leads_to_present(data, outage) and not _is_present_apart(data, outage.resource)):
        return None
    return gaps[0][0]


@per_cluster
def _starts(data: ClusterData) -> set[tuple[str | None, Bounds]]:
    return {(run.resource, run.begin) for run in facts_of(data, FactKind.RAN, FactKind.PROMOTED) if run.was_started}


def _leads_to_present(data: ClusterData, outage: Fact) -> bool:
    """Say whether no known run separates an outage from one that lasts."""
    last = facts_of_resource(data, str(outage.resource), FactKind.DOWN)[-1:]
    return any(fact.lasts and fact.span[0] <= order_of(outage) for fact in last)


def _doubt_before_present(data: ClusterData, resource: str | None) -> Fact | None:
    """Return the time out of sight that began with the last known stop of a resource that is down now."""
    doubts = facts_of_resource(data, str(resource), FactKind.UNSEEN)
    return doubts[-1] if doubts and _leads_to_present(data, doubts[-1]) else None


@per_cluster
def _is_present_apart(data: ClusterData, resource: str | None) -> bool:
    """Say whether a resource that is down now may be so for another reason than the one for which it last stopped.

    The record of a failure bridges a gap.  Without a failure, the logs of the other nodes do.  The loss of a node does
    so only until that node is back.  What only waits for a resource that has failed goes by that failure.
    """
    stop = _doubt_before_present(data, resource)
    if stop is None:
        return False
    if failure := _failure_behind(data, stop):
        return is_cleaned_up(data, failure)
    awaited = _doubt_before_present(data, _awaited_resources(data).get(resource))
    failure = _failure_behind(data, awaited) if awaited else None
    if failure and is_cleaned_up(data, failure):
        return True
    return coverage_of(data).has_long_gap(order_of(stop), stop.span[1]) or _is_unseen_after_return(data, stop)


def _failure_behind(data: ClusterData, doubt: Fact) -> Failure | None:
    return failures_by_fact(data).get(doubt.follows or _failure_before_gap(data, doubt))


@per_cluster
def _awaited_resources(data: ClusterData) -> dict[str | None, str]:
    """Return the resource for which each one that is stopped at the end waits, if it waits for any."""
    roots = blocking_roots(data, list(final_resources(data).stopped))
    return {edge.dependent: root for root, edges in roots.items() for edge in edges}


def _is_unseen_after_return(data: ClusterData, doubt: Fact) -> bool:
    """Say whether `doubt` began with the loss of a node, and has a long gap in the logs after that node's return."""
    if doubt.stop_cause is not StopCause.LOST_NODE or doubt.follows is None:
        return False
    back_us = fact_with_id(data, doubt.follows).span[1]
    return back_us < doubt.span[1] and bool(long_gaps_of(data, str(doubt.resource), back_us, doubt.span[1]))


def _failure_before_gap(data: ClusterData, doubt: Fact) -> str:
    """Return the id of the first failure during `doubt`; empty if there is none before a long gap in all logs."""
    first = _first_failure_during(data, doubt)
    if first is None or coverage_of(data).has_long_gap(order_of(doubt), order_of(first)):
        return ""
    return first.id


def _failure_after_gap_us(data: ClusterData, resource: str | None) -> int | None:
    """Return when `resource`, which is down now, first failed while out of sight, if that is still on record."""
    doubt = _doubt_before_present(data, resource)
    first = _first_failure_during(data, doubt) if doubt else None
    failure = failures_by_fact(data).get(first.id) if first else None
    return failure.time_us if failure and not is_cleaned_up(data, failure) else None


def _first_failure_during(data: ClusterData, doubt: Fact) -> Fact | None:
    """Return the first failure of the resource of `doubt` in that time."""
    failures = facts_of_resource(data, str(doubt.resource), FactKind.FAILED)
    return next((fact for fact in failures if order_of(doubt) <= order_of(fact) <= doubt.span[1]), None)
