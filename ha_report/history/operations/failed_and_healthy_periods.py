"""Finds when a failed operation ran, and healthy periods of the same resource, whose messages serve as a baseline.

A message that the resource also logs when all is well cannot explain a failure. The word *run* has two uses here: the
run of a failure is one execution of the operation, while a *good run* is a time that the resource spent on a node
without failing soon after its start.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.config.operation_timeouts import operation_with_timeout
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    any_between,
    between,
    events_of,
    failed_by_resource,
    results_of,
)
from ha_report.cluster.model.core import Event, OcfRc, base_name
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import (
    BASELINE_LOOK_BACK,
    DEFAULT_TIMEOUT,
    QUICK_COMMAND,
    ROUNDING,
    TROUBLE_ONSET,
    USUAL_TIMEOUT,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, microseconds
from ha_report.history.changes.earlier_settings import resource_at
from ha_report.history.nodes.ended_units import unmonitored_exit
from ha_report.history.operations.agent_log import begin_of_run
from ha_report.history.operations.folded_failures import (
    failures,
    failures_of_resource,
    is_real_error,
    lines_of_agent,
    result_lines,
)
from ha_report.history.operations.model import Failure
from ha_report.history.periods import history_of
from ha_report.history.run_intervals import RunInterval, run_intervals_of
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.logs.lines.collected_sections import collected_sections

# "timeout=20000ms", or as pcmk__readable_interval() writes it: "after 20s", "within 1m40s".
_TIMEOUT = lazy_compile(r"(?:timeout=|after |within )((?:\d{1,12}(?:\.\d{1,3})?(?:ms|[dhms])){1,4}|\d{1,12})\b")
_EARLY_TIMEOUT_MS = 5000
_AGENT_LEVEL = lazy_compile(r"^\s*(?:CRIT|ERROR|WARNING): ")
_AMOUNT = lazy_compile(r"([\d.]+)([a-z]*)")
_UNITS_MS = {"": 1000, "ms": 1, "s": 1000, "m": 60_000, "h": 3_600_000, "d": 86_400_000}


@per_cluster
def period_of(data: ClusterData, failure: Failure) -> TimeRange | None:
    """Return the period in which to look for the cause of the first run of `failure`; None if that has no time.

    The period ends with the failure. For a start, a stop, a probe and the like, it begins with the logged request.
    Without one, the operation is taken to have run for its timeout if it timed out, and else for `DEFAULT_TIMEOUT`.

    A recurring monitor finds a fault that arose earlier, so its interval is added, up to `TROUBLE_ONSET`. With an
    interval of 10 s, a failure at 10:00:30 has the period from 10:00:00. If monitors were paused, the period reaches
    back to the logged end of the service. It never begins before the last successful start began, or before the last
    promotion.
    """
    if (end_us := failure.time_us) is None:
        return None
    duration_us = _timeout_us(data, failure) if failure.timed_out else DEFAULT_TIMEOUT
    if failure.operation != "monitor" or failure.is_probe:
        return TimeRange(begin_of_run(data, failure.first, end_us) or end_us - duration_us, end_us)
    begin_us = end_us - duration_us
    if failure.first.interval_ms:
        begin_us -= min(failure.first.interval_ms * 1000, TROUBLE_ONSET)
    # If monitors were paused, the service may have ended long before.
    if unit_exit := unmonitored_exit(data, failure.resource, failure.node, end_us):
        begin_us = min(begin_us, unit_exit.time_us - ROUNDING)
    if stopped_us := _unwatched_stop_us(data, failure, end_us):
        begin_us = min(begin_us, stopped_us - QUICK_COMMAND)
    # Never reach back beyond the last successful start or promotion.
    starts = _start_times(data, failure.resource, failure.node)
    if index := bisect_right(starts, end_us):
        begin_us = max(begin_us, _start_period(data, failure, failure.node, starts[index - 1]).begin_us)
    for result in between(results_of(data, failure.resource), begin_us, end_us):
        if (result.operation, result.node, result.rc) == ("promote", failure.node, OcfRc.OK) and result.time_us:
            begin_us = max(begin_us, result.time_us - ROUNDING)
    return TimeRange(begin_us, end_us)


def _unwatched_stop_us(data: ClusterData, failure: Failure, failed_us: int) -> int | None:
    """Return when the server logged a stop that no monitor noticed before `failure`, which is at `failed_us`."""
    own = (
        stop
        for stop in history_of(data).unwatched_stops
        if (stop.resource, stop.node) == (failure.resource, failure.node)
    )
    found = (stop.stop for stop in own if stop.failed_us and abs(stop.failed_us - failed_us) <= ROUNDING)
    return next((stop.time_us for stop in found if stop.is_exact), None)


def timed_out_run(data: ClusterData, failure: Failure | None) -> TimeRange | None:
    """Return the period of the first run of `failure`, from start to timeout; None without a timeout or a time."""
    if failure is None or not failure.timed_out or (period := period_of(data, failure)) is None:
        return None
    return period._replace(begin_us=max(period.begin_us, period.end_us - _timeout_us(data, failure)))


def _timeout_us(data: ClusterData, failure: Failure) -> int:
    """Return the timeout of the operation of `failure`, from the configuration or the result line.

    Syslog does not show when an operation began.
    """
    resource = resource_at(data, failure.resource, failure.time_us)
    operation = operation_with_timeout(resource, failure.operation, failure.first.interval_ms)
    if operation and operation.timeout_ms:
        return operation.timeout_ms * 1000
    texts = (line.text for line in result_lines(data, failure))
    return 1000 * next(filter(None, map(timeout_ms_in, texts)), 0) or USUAL_TIMEOUT


def shorter_timeout_ms(failure: Failure, configured_ms: int | None) -> int | None:
    """Return the timeout that `failure` ran into, if that was clearly shorter than `configured_ms`; else None.

    If an operation timed out after 20 s and the configuration says 60 s, the timeout was raised later, and the result
    is 20000. A difference of up to 5 s does not count, as the executor gives up on a systemd unit a few seconds early.
    The result is also None without a run time, as when the controller made up the result.
    """
    ran_ms = (failure.first.exec_ms or 0) // 1000 * 1000
    if ran_ms and configured_ms and ran_ms + _EARLY_TIMEOUT_MS < configured_ms:
        return ran_ms
    return None


def timeout_ms_in(text: str) -> int | None:
    """Return the timeout that a message about an operation names."""
    match = _TIMEOUT.search(text)
    amounts = _AMOUNT.findall(match[1]) if match else ()
    return round(sum(float(number) * _UNITS_MS[unit] for number, unit in amounts)) or None


def good_periods(data: ClusterData, failure: Failure) -> list[tuple[str | None, TimeRange]]:
    """Return (node, period) for healthy periods to compare with `failure`.

    These are a good start of the resource on each node, and the minutes before the trouble on the failure's node.
    """
    if (period := period_of(data, failure)) is None:
        return []
    periods = [
        (node, _start_period(data, failure, node, started_us))
        for node, started_us in _good_starts(data, failure.resource)
    ]
    failure_times = _failure_times(data).get(failure.resource, [])
    if not any_between(failure_times, period.begin_us - BASELINE_LOOK_BACK, period.begin_us - 1):
        periods.append((failure.node, baseline_period(period.begin_us)))
    return periods


def between_failures(data: ClusterData, resource: str, period: TimeRange, well_us: int) -> TimeRange:
    """Return the part of `period` around `well_us`, when `resource` was healthy, that has no failure on any node."""
    times, attempts = _failure_times(data).get(resource, []), _dated_failures(data, resource)
    if earlier := bisect_left(times, well_us):
        period = period._replace(begin_us=max(period.begin_us, times[earlier - 1]))
    later = bisect_right(attempts, well_us, key=lambda failure: failure.time_us or 0)
    if later < len(attempts) and (attempt := period_of(data, attempts[later])):
        period = period._replace(end_us=min(period.end_us, max(well_us, attempt.begin_us - SECOND)))
    return period


@per_cluster
def _dated_failures(data: ClusterData, resource: str) -> list[Failure]:
    dated = (failure for failure in failures_of_resource(data, resource) if failure.time_us)
    return sorted(dated, key=lambda failure: failure.time_us or 0)


def new_lines_of_agent(data: ClusterData, failure: Failure) -> tuple[Event, ...]:
    """Return the agent's lines for `failure`, without the messages that a successful start logs too.

    If that leaves no error, return all lines.
    """
    lines = lines_of_agent(data, failure)
    if failure.operation != "start" or len(lines) <= 1:
        return lines
    usual = texts_of_good_starts(data, failure.resource)
    new = tuple(event for event in lines if agent_message(event) not in usual)
    return new if any(map(is_real_error, new)) else lines


@per_cluster
def texts_of_good_starts(data: ClusterData, resource: str) -> set[str]:
    """Return the messages that the agent of `resource` logged during successful starts.

    That includes starts from before the logs begin, which the collector adds.
    """
    texts = {
        _AGENT_LEVEL.sub("", data.fields_of(line.text).message)
        for node in known_nodes(data)
        for line in collected_sections(data, node, "last_starts.txt").get(resource, ())
    }
    for node, started_us in _good_starts(data, resource):
        begin_us = started_us - DEFAULT_TIMEOUT
        if any_between(_failed_result_times(data, resource, node), begin_us, started_us + SECOND):
            continue  # the lines of the two attempts cannot be told apart
        for event in between(events_of(data, "agent-error", "agent-warning", "agent-output"), begin_us, started_us):
            if event.writer == node and event.resource and base_name(event.resource) == resource:
                texts.add(agent_message(event))
    return texts


def _failed_result_times(data: ClusterData, resource: str, node: str | None) -> list[int]:
    runs = (run for run in failed_by_resource(data).get(resource, ()) if run.node == node)
    return sorted(microseconds(run.time) for run in runs if run.time)


def last_good_run(data: ClusterData, resource: str, node: str | None, before_us: int | None) -> RunInterval | None:
    """Return the last run of `resource` before `before_us` that did not soon fail; a `node` of None means any node."""
    intervals = _good_runs(data, resource, node)
    index = bisect_left(intervals, before_us or END_OF_TIME, key=lambda interval: interval.begin_us)
    return intervals[index - 1] if index else None


def last_good_start(data: ClusterData, resource: str, node: str | None, before_us: int | None) -> int | None:
    """Return when the run that `last_good_run` finds began; None if no line shows that start."""
    interval = last_good_run(data, resource, node, before_us)
    return interval.begin_us if interval and interval.first.is_exact else None


@per_cluster
def _good_runs(data: ClusterData, resource: str, node: str | None) -> list[RunInterval]:
    return [
        interval
        for interval in run_intervals_of(data, resource)
        if node in (None, interval.node) and not _failed_soon_after_start(interval)
    ]


def _failed_soon_after_start(interval: RunInterval) -> bool:
    is_short = (
        interval.first.is_exact and interval.end_us is not None and interval.end_us - interval.begin_us < TROUBLE_ONSET
    )
    return is_short and interval.after is not None and interval.after.cause is PeriodCause.FAILURE


def baseline_period(trouble_us: int) -> TimeRange:
    """Return the period that shows normal behaviour: the minutes before `trouble_us`, except the last two."""
    return TimeRange(trouble_us - BASELINE_LOOK_BACK, trouble_us - TROUBLE_ONSET)


def _start_period(data: ClusterData, failure: Failure, node: str | None, end_us: int) -> TimeRange:
    """Return the period of the start on `node` that ended at `end_us`.  `failure` only supplies the resource."""
    begin_us = begin_of_run(data, failure.first._replace(operation="start", node=node), end_us)
    return TimeRange(begin_us or end_us - DEFAULT_TIMEOUT, end_us)


@per_cluster
def _start_times(data: ClusterData, resource: str, node: str | None) -> list[int]:
    """Return the times of the successful starts on a node, in order."""
    starts = (event for event in results_of(data, resource) if event.operation == "start" and event.node == node)
    return [event.time_us for event in starts if event.rc == OcfRc.OK and event.time_us is not None]


@per_cluster
def _good_starts(data: ClusterData, resource: str) -> list[tuple[str | None, int]]:
    """Return for each node the first start after which the resource ran well."""
    intervals = reversed(_good_runs(data, resource, None))
    return [*{interval.node: interval.begin_us for interval in intervals if interval.first.is_exact}.items()]


@per_cluster
def _failure_times(data: ClusterData) -> dict[str, list[int]]:
    """Return when each resource failed, in order."""
    by_resource: dict[str, list[int]] = defaultdict(list)
    for failure in failures(data):
        by_resource[failure.resource] += [microseconds(run.time) for run in failure.operations if run.time is not None]
    return {resource: sorted(times) for resource, times in by_resource.items()}
