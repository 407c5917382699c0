"""Finds the fencing of a node that followed from a failed operation: of a stop, or of another one with on-fail=fence.

Source: lib/pengine/unpack.c of Pacemaker, which gives pe_fence_node() the reason.
"""

from bisect import bisect_right
from operator import itemgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, base_name
from ha_report.common.times import SECOND, microseconds
from ha_report.history.operations.folded_failures import events_since, failures, failures_at
from ha_report.history.operations.model import Failure

_FAILED_THERE = " failed there"
_ANY_RESOURCE = "resource failure"  # the reason in Pacemaker before 1.1.17, which names no resource


def decision_to_fence(data: ClusterData, failure: Failure) -> Event | None:
    """Return the scheduler's line that the node will be fenced because of `failure`."""
    if failure.node is None or failure.time_us is None:
        return None
    return next(iter(events_since(_decisions_by_failure(data).get(failure, []), failure.time_us)), None)


@per_cluster
def _decisions_by_failure(data: ClusterData) -> dict[Failure | None, list[Event]]:
    """Return the decisions to fence by the failure that each names, in order of time."""
    return grouped(
        events_of(data, "fencing-scheduled", "fencing-planned"), lambda decision: blamed_failure(data, decision)
    )


@per_cluster
def _failed_runs(data: ClusterData, node: str | None, resource: str | None) -> list[tuple[int, Failure]]:
    """Return each time that `resource` (None: any resource) failed on a node.

    Among simultaneous failures, the one to blame sorts last: a stop, or else the failure that began first.
    """
    candidates = failures(data) if resource is None else failures_at(data, resource, node)
    timed = (failure for failure in reversed(candidates) if failure.node == node and failure.time_us is not None)
    runs = ((microseconds(run.time), failure) for failure in timed for run in failure.operations if run.time)
    return sorted(runs, key=lambda run: (run[0], run[1].operation == "stop"))


def blamed_failure(data: ClusterData, decision: Event) -> Failure | None:
    """Return the failure that a decision to fence names.

    The last matching failure before the decision counts, as a failed monitor may be followed by a failed stop.
    """
    reason, time_us = decision.reason_text, decision.time_us
    if time_us is None or not (reason.endswith(_FAILED_THERE) or reason.startswith(_ANY_RESOURCE)):
        return None
    name = base_name(reason.removesuffix(_FAILED_THERE)) if reason.endswith(_FAILED_THERE) else None
    candidates = _failed_runs(data, decision.node, name)
    index = bisect_right(candidates, time_us + SECOND, key=itemgetter(0))
    # Each candidate is (time of a failed run, failure).
    return candidates[index - 1][1] if index else None
