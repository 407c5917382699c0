"""Recognises the troubles after which a service ran again.  They did not end its last run, but may still ban a node."""

from collections.abc import Collection

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_promotable, multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.facts.all_facts import fact_with_id, facts_of_resource
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import Operation
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding


def have_run_since(data: ClusterData, resources: Collection[str], finding: Finding) -> bool:
    """Say whether each resource was started, or promoted, after the last failure or loss that a finding is about."""
    if not resources or finding.claim.topic not in (Topic.FAULT, Topic.LOST_NODE):
        return False
    trouble_us = _last_trouble_us(data, finding)
    if trouble_us is None:
        return False
    for name in resources:
        last_run_us = max(_last_start_us(data, name), _last_monitor_elsewhere_us(data, name, finding))
        if last_run_us <= trouble_us:
            return False
    return True


def _last_trouble_us(data: ClusterData, finding: Finding) -> int | None:
    """Return the time of the last failure or absence in `finding`; None if there is none, or any is undated."""
    times_us = []
    for fact_id in (*finding.claim.failures, *finding.claim.facts):
        fact = fact_with_id(data, fact_id)
        if fact.kind not in (FactKind.FAILED, FactKind.ABSENT):
            continue
        time_us = fact.span[1] if fact.kind is FactKind.FAILED else fact.time_us
        if time_us is None or time_us == END_OF_TIME:
            return None
        times_us.append(time_us)
    return max(times_us, default=None)


def _last_start_us(data: ClusterData, resource: str) -> int:
    """Return the time of the last start or promotion of `resource`; 0 if none is logged.

    It is also 0 for a plain clone, where the start of one instance proves nothing.
    """
    kind = FactKind.RAN
    if resource in multi_node_resources(data):
        if not is_promotable(data, resource):
            return 0
        kind = FactKind.PROMOTED
    for run in reversed(facts_of_resource(data, resource, kind)):
        if run.was_started and run.time_us is not None:
            return run.time_us
    return 0


def _last_monitor_elsewhere_us(data: ClusterData, resource: str, finding: Finding) -> int:
    """Return when a monitor of `resource` last failed on a node where `finding` has no failure; 0 if none did.

    A monitor runs only after a start.  So this time shows that the resource had been started on another node, even if
    that node's log is missing.  It proves nothing for a clone, which runs on several nodes anyway.
    """
    if resource in multi_node_resources(data) or not finding.claim.failures:
        return 0
    own_nodes = {fact_with_id(data, fact_id).node for fact_id in finding.claim.failures}
    for failure in reversed(facts_of_resource(data, resource, FactKind.FAILED)):
        is_check_elsewhere = failure.operation is Operation.MONITOR and failure.node not in (None, *own_nodes)
        if is_check_elsewhere and failure.time_us is not None:
            return failure.time_us
    return 0
