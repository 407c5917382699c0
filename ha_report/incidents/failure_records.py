"""One record for each failed operation: what has become of it by the end of the files, as plain data.

Whether a failure is *current* is decided here, and nowhere else.  `diagnosis/claims/current.py` concludes from that
whether a finding is.
"""

from bisect import bisect_right
from collections.abc import Iterable
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.facts.model import Fact
from ha_report.facts.of_failures import failed_facts, failures_by_fact
from ha_report.history.final_status import last_status
from ha_report.history.operations.folded_failures import failures as all_failures
from ha_report.history.operations.folded_failures import failures_at, failures_of_resource
from ha_report.history.operations.model import Failure
from ha_report.history.operations.repeats import is_repeat
from ha_report.history.remaining_effects import end_of_failures, is_cleaned_up, is_unattended
from ha_report.history.run_intervals import next_start, run_intervals_of
from ha_report.history.unobserved_runs import unobserved_times
from ha_report.incidents.all_incidents import are_of_one_incident, incidents_of
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.present_state import present_state
from ha_report.results.finding import Finding


class FailureRecord(NamedTuple):
    """A failed operation at the end of the files."""

    fact: Fact  # has the resource, node, operation and times
    is_fatal: bool  # the agent found the configuration wrong, which bans the resource from all nodes
    is_on_record: bool  # the cluster still lists it, so a clean-up would remove it
    is_unattended: bool  # it is on record, or its record vanished only because the node left
    is_current: bool  # it explains something that holds now
    was_restarted: bool  # the resource has since started on that node
    ran_again_us: int | None  # when it next began to run, on any node
    later_nodes: frozenset[str]  # on which it has begun to run since


def failure_record(data: ClusterData, fact_id: str) -> FailureRecord | None:
    """Return the record of the failure with this fact; None for any other fact."""
    failure = failures_by_fact(data).get(fact_id)
    return _record_of(data, failure) if failure else None


def failure_records(data: ClusterData, resource: str, node: str | None = None) -> list[FailureRecord]:
    """Return the records of `resource` on `node`, or on all nodes, in order of time."""
    return _records_of(data, failures_at(data, resource, node) if node else failures_of_resource(data, resource))


def explained_records(data: ClusterData, finding: Finding) -> list[FailureRecord]:
    """Return the records of the failures that `finding` explains, in order of time."""
    return _records_of(data, explained_failures(data, finding))


def failures_in_last_status(data: ClusterData) -> set[tuple[str, str | None]] | None:
    """Return the resource and node of each failure that is still on record; None if no status shows that."""
    if last_status(data) is None:
        return None
    return {(failure.resource, failure.node) for failure in all_failures(data) if not is_cleaned_up(data, failure)}


def _records_of(data: ClusterData, failures: Iterable[Failure]) -> list[FailureRecord]:
    return [_record_of(data, failure) for failure in failures]


@per_cluster
def _record_of(data: ClusterData, failure: Failure) -> FailureRecord:
    fact, unattended = failed_facts(data)[failure], is_unattended(data, failure)
    was_restarted = next_start(data, failure.resource, failure.node, fact.span[1]) is not None
    is_current = not (was_restarted and _has_successor(data, failure)) if unattended else _may_recur(data, failure)
    run_begins_us = _run_begins_us(data, failure.resource)
    later = bisect_right(run_begins_us, fact.span[1])
    last_runs = _last_run_begins_us(data, failure.resource)
    return FailureRecord(
        fact=fact,
        is_fatal=failure.rc == OcfRc.NOT_CONFIGURED,
        is_on_record=not is_cleaned_up(data, failure),
        is_unattended=unattended,
        is_current=is_current,
        was_restarted=was_restarted,
        ran_again_us=run_begins_us[later] if later < len(run_begins_us) else None,
        later_nodes=frozenset(node for node, begin_us in last_runs.items() if begin_us > fact.span[1]),
    )


@per_cluster
def _run_begins_us(data: ClusterData, resource: str) -> list[int]:
    return sorted(run.begin_us for run in run_intervals_of(data, resource))


@per_cluster
def _last_run_begins_us(data: ClusterData, resource: str) -> dict[str, int]:
    runs = sorted(run_intervals_of(data, resource), key=lambda run: run.begin_us)
    return {run.node: run.begin_us for run in runs}


def _has_successor(data: ClusterData, failure: Failure) -> bool:
    """Say whether the resource has failed on that node in a later incident, too, which is on record as well.

    The earlier failure still adds to the fail count, but the later ones are what there is to explain.
    """
    latest = failures_at(data, failure.resource, failure.node)[-1]
    return not are_of_one_incident(data, failure, latest) and is_unattended(data, latest)


def _may_recur(data: ClusterData, failure: Failure) -> bool:
    """Say whether `failure`, which was cleaned up, may still be why the resource does not run on that node."""
    if not _is_missed(data, failure):
        return False
    if end_of_failures(data, [failure]) or not trouble_of_failure(data, failure).lasts:  # it has worked again
        return False
    if failure.operation == "start":  # a later attempt that was no mere repeat shows what is wrong now
        latest = failures_at(data, failure.resource, failure.node)[-1]
        is_replaced = latest is not failure and latest.operation == "start"
        return not is_replaced or is_repeat(data, failure.operations[-1], latest.first)
    return not (failure.operation == "stop" and _may_have_run_unseen(data, failure))


def _is_missed(data: ClusterData, failure: Failure) -> bool:
    """Say whether the resource may still be missing because of the incident of `failure`.

    Once that incident is over, a clean-up counts as the repair, even if the resource has not been tried on that node
    again.  But a clone is meant to run on each node, and a resource may be down although no incident of it lasts.
    """
    name, fact, present = failure.resource, failed_facts(data)[failure], present_state(data)
    if name in multi_node_resources(data) or fact.id in _open_troubles(data):
        return True
    has_run = max(_run_begins_us(data, name), default=0) > fact.span[1]
    has_other_reason = has_run or name in _resources_of_lasting_incidents(data)
    return name in present.impaired and not has_other_reason


@per_cluster
def _resources_of_lasting_incidents(data: ClusterData) -> set[str | None]:
    """Return the resources of the lasting incidents that a trouble or a request began."""
    lasting = (incident for incident in incidents_of(data) if incident.lasts)
    return {fact.resource for incident in lasting if incident.troubles or incident.request for fact in incident.facts}


@per_cluster
def _open_troubles(data: ClusterData) -> set[str]:
    """Return the ids of the troubles of the incidents that are open."""
    return {fact.id for incident in incidents_of(data) if incident.is_open for fact in incident.troubles}


def _may_have_run_unseen(data: ClusterData, failure: Failure) -> bool:
    """Say whether no log would show a later run on the node of `failure`."""
    if failure.node is None or failure.time_us is None:
        return False
    end_us = data.window_us[1] or failure.time_us
    unobserved = unobserved_times(data, failure.resource, failure.node, failure.time_us, end_us)
    return any(last_us - first_us > SETTLED for first_us, last_us in unobserved)
