"""Finds how long monitors ran.  A slow one reports an outage later than its interval suggests."""

from ha_report.cluster.changes.earlier_settings import resource_at
from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.config.service_names import VENDOR_AGENTS
from ha_report.cluster.event_lookups import TimeIndex, events_about
from ha_report.cluster.model.core import TIMED_OUT, FailedOperation, OcfRc
from ha_report.cluster.operations.folded_failures import failures_of_resource
from ha_report.cluster.time_tolerances import LOG_LAG, LONGEST_OPERATION, MONITOR_RUN, VENDOR_MONITOR_RUN
from ha_report.times import MILLISECOND, microseconds


def monitor_delay_us(data: ClusterData, resource: str, node: str, good_us: int | None, failed_us: int) -> int:
    """Return the time to allow for a failed monitor, and for the good one before it.

    The monitor whose success was logged at `good_us` shows how long a run usually takes.
    """
    usual_us = _good_runs(data, resource).get((node, good_us), 0)
    if any(run.status == TIMED_OUT for run in _failed_at(data, resource, node, failed_us)):
        return max(MONITOR_RUN, usual_us) + _timeout_us(data, resource, failed_us)
    run_us = failed_run_us(data, resource, node, failed_us)
    least_us = MONITOR_RUN
    if _is_vendors(data, resource):
        least_us += VENDOR_MONITOR_RUN + run_us
    return max(least_us, usual_us + max(run_us, usual_us))


def failed_run_us(data: ClusterData, resource: str, node: str | None, failed_us: int) -> int:
    """Return how long a failed monitor ran; 0 if neither Pacemaker nor its agent recorded that."""
    if _is_vendors(data, resource):
        from ha_report.vendors.monitor_runs import monitor_run_us  # noqa: PLC0415 - only for SAP and databases

        if logged_us := monitor_run_us(data, resource, node, failed_us):
            return logged_us
    recorded = [run.exec_ms for run in _failed_at(data, resource, node, failed_us) if run.exec_ms]
    return min(max([0, *recorded]) * MILLISECOND, LONGEST_OPERATION)


def _is_vendors(data: ClusterData, resource: str) -> bool:
    return agent_type(agent_of(data, resource)) in VENDOR_AGENTS


def _timeout_us(data: ClusterData, resource: str, time_us: int) -> int:
    configured = resource_at(data, resource, time_us)
    if not configured:
        return LONGEST_OPERATION
    monitors = (operation for operation in configured.operations if operation.name == "monitor")
    limits_us = [monitor.timeout_ms * MILLISECOND for monitor in monitors if monitor.timeout_ms]
    return max(limits_us, default=LONGEST_OPERATION)


def _failed_at(data: ClusterData, resource: str, node: str | None, time_us: int) -> list[FailedOperation]:
    near = _failed_monitors(data, resource).overlapping(time_us - LOG_LAG, time_us + LOG_LAG)
    return [run for _, run in near if run.node == node]


@per_cluster
def _failed_monitors(data: ClusterData, resource: str) -> TimeIndex[tuple[int, FailedOperation]]:
    runs = (run for failure in failures_of_resource(data, resource) for run in failure.operations)
    timed = [(microseconds(run.time), run) for run in runs if run.time and run.operation == "monitor"]
    return TimeIndex(timed, lambda row: (row[0], row[0]))


@per_cluster
def _good_runs(data: ClusterData, resource: str) -> dict[tuple[str | None, int | None], int]:
    """Return the time from request to success of monitors, by their node and the time of the success."""
    requested: dict[str | None, int] = {}
    lengths: dict[tuple[str | None, int | None], int] = {}
    for event in events_about(data, [resource], "action-requested", "operation-requested", "operation-result"):
        if event.time_us is None:
            continue
        begin_us = requested.pop(event.node, None)
        if event.operation != "monitor":
            continue
        if event.kind != "operation-result":
            requested[event.node] = event.time_us
        elif begin_us and event.rc in (OcfRc.OK, OcfRc.RUNNING_PROMOTED):
            lengths[event.node, event.time_us] = event.time_us - begin_us
    return lengths
