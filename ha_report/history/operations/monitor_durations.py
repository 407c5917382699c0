"""Finds the intervals and run times of monitors, which tell how long a fault can have gone unnoticed.

`good_us`, `failed_us` and `time_us` are points in time. All other values that end in `_us` are durations.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.event_lookups import TimeIndex, events_about, failed_by_resource
from ha_report.cluster.model.configuration import ConfiguredOperation
from ha_report.cluster.model.core import TIMED_OUT, FailedOperation, OcfRc
from ha_report.cluster.service_names import VENDOR_AGENTS
from ha_report.cluster.time_tolerances import LOG_LAG, LONGEST_OPERATION, MONITOR_RUN, SLOW_COMMAND
from ha_report.common.times import MILLISECOND, microseconds
from ha_report.history.changes.earlier_settings import resource_at
from ha_report.history.operations.failed_and_healthy_periods import timeout_ms_in
from ha_report.history.operations.folded_failures import failures_of_resource, result_lines
from ha_report.history.operations.vendor_monitor_runs import monitor_run_us

_KINDS_WITH_INTERVAL = ("action-requested", "action-failed", "operation-result", "fail-count")


def monitor_delay_us(
    data: ClusterData,
    resource: str,
    node: str,
    good_us: int | None,
    failed_us: int,
    unknown_timeout_us: int = LONGEST_OPERATION,
) -> int:
    """Return by how much more than the monitor's interval a fault of `resource` on `node` can precede `failed_us`.

    A service can break just after a monitor has checked it. That monitor still finishes, the interval passes, and the
    next monitor runs until its failure is logged at `failed_us`. The result is the time allowed for these two runs. So
    with an interval of 10 s and a result of 1 s, a caller dates the outage to at most 11 s before `failed_us`.

    `good_us` is when the last successful monitor was logged, or None. The *usual* run time is that monitor's, or 0 if
    the logs do not show it. There are three cases:

    1. The monitor timed out: the usual run time, but at least `MONITOR_RUN`, plus the timeout. A timeout of 20 s gives
       21 s for a quick monitor.
    2. It failed otherwise: the usual run time plus that of the failed run, which is taken to be no shorter. Runs of 2 s
       and 5 s give 7 s. The minimum is `MONITOR_RUN`.
    3. As 2, but the agent is one of `VENDOR_AGENTS`, which wait for SAP or a database: the minimum grows by
       `SLOW_COMMAND` and by the failed run's time or, if that is unknown, the timeout.

    `unknown_timeout_us` stands in for a timeout that the files do not give.
    """
    usual_us = _good_run_lengths(data, resource).get((node, good_us), 0)
    if timed_out := [run for run in _failed_at(data, resource, node, failed_us) if run.status == TIMED_OUT]:
        timeout_us = (
            _timeout_us(data, resource, failed_us) or _waited_us(data, resource, timed_out) or unknown_timeout_us
        )
        return max(MONITOR_RUN, usual_us) + timeout_us
    run_us = failed_run_us(data, resource, node, failed_us)
    minimum_us = MONITOR_RUN
    if _has_vendor_agent(data, resource):
        minimum_us += SLOW_COMMAND + (run_us or _timeout_us(data, resource, failed_us) or unknown_timeout_us)
    return max(minimum_us, usual_us + max(run_us, usual_us))


def failed_run_us(data: ClusterData, resource: str, node: str | None, failed_us: int) -> int:
    """Return how long the monitor that failed at `failed_us` ran; 0 if Pacemaker and the agent do not say."""
    if _has_vendor_agent(data, resource) and (logged_us := monitor_run_us(data, resource, node, failed_us)):
        return logged_us
    recorded = [run.exec_ms for run in _failed_at(data, resource, node, failed_us) if run.exec_ms]
    return min(max([0, *recorded]) * MILLISECOND, LONGEST_OPERATION)


def _has_vendor_agent(data: ClusterData, resource: str) -> bool:
    return agent_type(agent_of(data, resource)) in VENDOR_AGENTS


def monitor_interval_us(data: ClusterData, resource: str, failure: FailedOperation) -> int:
    """Return the interval of the monitor `failure`, 0 for a probe.

    Syslog omits the interval; the longest one configured for `resource` is then used.
    """
    if failure.interval_ms is not None:
        return failure.interval_ms * MILLISECOND
    monitors = _monitors(data, resource, microseconds(failure.time) if failure.time else None)
    return max((monitor.interval_ms or 0 for monitor in monitors), default=0) * MILLISECOND


@per_cluster
def longest_logged_interval_us(data: ClusterData, resource: str) -> int | None:
    """Return the longest interval of a resource's monitors that a log line or a failed action names: vip_monitor_5000."""
    lines = events_about(data, [resource], *_KINDS_WITH_INTERVAL)
    longest_ms = 0
    for record in (*lines, *failed_by_resource(data).get(resource, ())):
        if record.operation == "monitor" and record.interval_ms:
            longest_ms = max(longest_ms, record.interval_ms)
    return longest_ms * MILLISECOND or None


def _monitors(data: ClusterData, resource: str, time_us: int | None) -> list[ConfiguredOperation]:
    configured = resource_at(data, resource, time_us)
    return [operation for operation in configured.operations if operation.name == "monitor"] if configured else []


def _timeout_us(data: ClusterData, resource: str, time_us: int) -> int:
    """Return the longest monitor timeout configured for `resource` at `time_us`; 0 if there is none."""
    return max((monitor.timeout_ms or 0 for monitor in _monitors(data, resource, time_us)), default=0) * MILLISECOND


def _waited_us(data: ClusterData, resource: str, timed_out: list[FailedOperation]) -> int:
    """Return how long the `timed_out` monitors ran, by run time, exit reason or result line; 0 if unknown."""
    waited_ms = max(
        run.exec_ms or timeout_ms_in(run.exit_reason or "") or 0 for run in timed_out
    ) or _logged_timeouts_ms(data, resource).get(timed_out[0].node)
    return min((waited_ms or 0) * MILLISECOND, LONGEST_OPERATION)


@per_cluster
def _logged_timeouts_ms(data: ClusterData, resource: str) -> dict[str | None, int]:
    """Return by node the longest timeout that the result lines of a resource's monitors name."""
    longest_ms: dict[str | None, int] = {}
    for failure in failures_of_resource(data, resource):
        if failure.operation == "monitor" and failure.timed_out:
            for line in result_lines(data, failure):
                timeout_ms = timeout_ms_in(line.text) or 0
                longest_ms[failure.node] = max(longest_ms.get(failure.node, 0), timeout_ms)
    return longest_ms


def _failed_at(data: ClusterData, resource: str, node: str | None, time_us: int) -> list[FailedOperation]:
    """Return the monitors of `resource` that failed on `node` at about `time_us`."""
    near = _failed_monitors(data, resource).overlapping(time_us - LOG_LAG, time_us + LOG_LAG)
    return [run for _, run in near if run.node == node]


@per_cluster
def _failed_monitors(data: ClusterData, resource: str) -> TimeIndex[tuple[int, FailedOperation]]:
    runs = (run for failure in failures_of_resource(data, resource) for run in failure.operations)
    timed = [(microseconds(run.time), run) for run in runs if run.time and run.operation == "monitor"]
    return TimeIndex(timed, lambda row: (row[0], row[0]))


@per_cluster
def _good_run_lengths(data: ClusterData, resource: str) -> dict[tuple[str | None, int | None], int]:
    """Return how long each successful monitor of `resource` took from request to result, by node and time of result."""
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
