"""Finds the facts that Pacemaker's own record names as the reason for a stop."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.model.changes import CONFIGURATION_KINDS
from ha_report.cluster.time_tolerances import CLOCK_SKEW
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.history.transitions import StopDecision, decision_to_stop


def aborting_failure(data: ClusterData, stop: Fact) -> Fact | None:
    """Return the failure that made the scheduler plan a stop, unless the configuration changed at the same time."""
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    if decision is None or decision.change_times:
        return None
    for resource, time_us in decision.results:
        for failure in facts_during(data, (time_us - CLOCK_SKEW, time_us + CLOCK_SKEW), FactKind.FAILED):
            if failure.resource == resource and failure.time_us:
                return failure
    return None


def aborting_change(data: ClusterData, stop: Fact) -> Fact | None:
    """Return the change that made the scheduler plan a stop.  The cluster's own updates are not among the facts."""
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    if decision is None or not decision.change_times:
        return None
    time_us = decision.change_times[-1]
    changes = []
    for fact in facts_during(data, (time_us - CLOCK_SKEW, time_us + CLOCK_SKEW), FactKind.CHANGED):
        is_in_time = order_of(fact) <= time_us + CLOCK_SKEW
        if fact.change_kind in CONFIGURATION_KINDS and is_in_time:
            changes.append(fact)
    return min(changes, key=lambda fact: abs(order_of(fact) - time_us), default=None)


def was_planned_for_change(data: ClusterData, stop: Fact) -> bool:
    """Say whether a change of the configuration, and no failure, made the scheduler plan `stop`."""
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    return decision is not None and bool(decision.change_times) and not decision.results


def decision_to_strand(data: ClusterData, stop: Fact) -> StopDecision | None:
    """Return the scheduler's decision behind `stop`, if the reason was that no node could take the resource.

    Clones are left out, as their instances routinely stop for that reason.
    """
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    if decision is None or stop.resource in multi_node_resources(data):
        return None
    has_no_node = decision.plan.reason_text.startswith(("node availability", "no quorum"))
    return decision if decision.plan.operation == "Stop" and has_no_node else None


def lost_prerequisite(data: ClusterData, stop: Fact) -> bool:
    """Say whether the scheduler stopped a resource for good, because one that must start first could not run."""
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    if decision is None or stop.resource in multi_node_resources(data):
        return False
    return decision.plan.operation == "Stop" and decision.plan.reason_text.startswith("unrunnable")
