"""Finds failures that are too recent for the last status to show the outcome."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_type, is_user_service, multi_node_resources
from ha_report.cluster.event_lookups import failed_by_resource
from ha_report.cluster.grouping import grouped
from ha_report.cluster.ip_addresses import ADDRESS_AGENTS
from ha_report.cluster.model.core import FailCount, FailedOperation, OcfRc
from ha_report.cluster.model.service_state import InDoubt
from ha_report.cluster.time_tolerances import DEFAULT_TIMEOUT, QUICK_RECOVERY, ROUNDING
from ha_report.common.command_effects import Effect
from ha_report.common.time_bounds import is_later
from ha_report.common.times import microseconds
from ha_report.history.final_resources import final_resources
from ha_report.history.final_status import last_status
from ha_report.history.operations.monitor_durations import monitor_delay_us, monitor_interval_us
from ha_report.history.statuses import ClusterStatus, statuses
from ha_report.history.typed_interference import typed_interference


def services_in_doubt(data: ClusterData, now_us: int | None) -> tuple[InDoubt, ...]:
    """Return the running services that may have failed again unnoticed; none if the time of the status is unknown.

    A service that hangs again right after its restart looks healthy for the interval and the timeout of its monitor.
    """
    if now_us is None:
        return ()
    in_doubt = []
    for name, failures in sorted(failed_by_resource(data).items()):
        is_running_service = is_user_service(data, name) and final_resources(data).location(name).runs
        if not is_running_service:
            continue
        monitors = _timed_monitors(data, name, failures)
        if not monitors:
            continue
        failed_us, node, interval_us = monitors[-1]
        delay_us = monitor_delay_us(data, name, node, None, failed_us, unknown_timeout_us=DEFAULT_TIMEOUT)
        if now_us - failed_us <= interval_us + delay_us:
            in_doubt.append(InDoubt(name, node, failed_us))
    return tuple(in_doubt)


def age_of_unanswered_failure_us(data: ClusterData) -> int | None:
    """Return the age of the latest failure at the last status, if the recovery may still have been under way.

    A CIB or a later log line shows what the cluster did next, so only a status by itself leaves this open.
    """
    status = last_status(data)
    if status is None or status.time_us is None or any(each.is_cib for each in statuses(data)):
        return None
    if is_later(data.window_us[1], status.order_us):
        return None
    bans = (count for count in status.snapshot.fail_counts if count.reaches_threshold)
    at_threshold = grouped(bans, lambda count: count.resource)
    ages_us = []
    for name in final_resources(data).impaired:
        failures = failed_by_resource(data).get(name, [])
        times_us = [microseconds(failure.time) for failure in failures if failure.time]
        if times_us and _can_recover(status, failures, at_threshold.get(name, [])):
            ages_us.append(status.time_us - max(times_us))
    return min((age_us for age_us in ages_us if -ROUNDING <= age_us <= QUICK_RECOVERY), default=None)


def _can_recover(status: ClusterStatus, failures: list[FailedOperation], at_threshold: list[FailCount]) -> bool:
    """Say whether `failures` leave their resource a node in `status`; a failed stop or fatal error leaves none."""
    if any(failure.operation == "stop" or failure.rc == OcfRc.NOT_CONFIGURED for failure in failures):
        return False
    closed = {failure.node for failure in failures if failure.operation == "start"}
    closed.update(count.node for count in at_threshold)
    return any(state == "online" and node not in closed for node, state in status.node_states.items())


def _timed_monitors(data: ClusterData, name: str, failures: list[FailedOperation]) -> list[tuple[int, str, int]]:
    """Return (time, node, interval) for the failed monitors among the `failures` of the resource `name`, in order.

    Left out are probes, failures that a typed command provoked, and those of a clone on a node where it is not promoted
    now.
    """
    is_clone = name in multi_node_resources(data)
    monitors = []
    for failure in failures:
        if failure.operation != "monitor" or not failure.time or not failure.node:
            continue
        if _was_provoked(data, failure):
            continue
        if is_clone and failure.node not in final_resources(data).promoted_nodes(name):
            continue
        if interval_us := monitor_interval_us(data, name, failure):  # a probe has none
            monitors.append((microseconds(failure.time), failure.node, interval_us))
    return sorted(monitors)


def _was_provoked(data: ClusterData, failure: FailedOperation) -> bool:
    """Say whether a typed command killed the service or removed the address just before `failure`.

    Such a failure has no reason to recur.
    """
    effect = Effect.NETWORK if agent_type(failure.agent) in ADDRESS_AGENTS else Effect.KILL
    return typed_interference(data, failure, effect) is not None
