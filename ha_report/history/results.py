"""Turns operation results into observations of resource state: from the node's log, the DC's log and failure records.

Source: `pcmk__execute_graph()` of lib/pacemaker/pcmk_graph_consumer.c: a transition ends when no requested action is pending.

An *observation* is what one line shows of a resource on a node. A *report* is the DC's line about a result, and a
*record* is a `FailedOperation`, which may come from a status or a CIB. `Coverage` tells which times each node's logs
cover.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cached_property

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.configured_tolerances import longest_stop_us
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    START_OF_TIME,
    any_between,
    distinct_events,
    events_of,
    time_or_end,
    timed_between,
    written_by,
)
from ha_report.cluster.model.core import CANCELLED, PENDING, Event, FailedOperation, OcfRc, Source, base_name
from ha_report.cluster.model.return_codes import NO_RESULT_YET
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LARGE_CLOCK_SKEW, MAX_ZONE_OFFSET, ROUND_TRIP, ROUNDING
from ha_report.common.time_bounds import is_later
from ha_report.common.times import microseconds
from ha_report.history.coverage.sources import CONTROLLER_EVENTS, Coverage
from ha_report.history.log_times import corrected_time
from ha_report.history.model import Observation, State
from ha_report.history.nodes.ended_units import unit_exits_found_by_monitors
from ha_report.history.operations.haresources_results import script_observations
from ha_report.history.operations.old_records import is_only_remembered, may_be_recovered
from ha_report.history.operations.reported_failures import raises_fail_count
from ha_report.history.unanswered_stops import stops_seen_by_systemd

STATE_AFTER_SUCCESS: dict[str, tuple[State, str | None]] = {
    "start": (State.RUNNING, "Started"),
    "migrate_from": (State.RUNNING, "Started"),
    "promote": (State.PROMOTED, "Promoted"),
    "demote": (State.RUNNING, "Unpromoted"),
    "stop": (State.STOPPED, None),
    "migrate_to": (State.POSSIBLY_RUNNING, None),  # a separate stop follows
    "monitor": (State.RUNNING, None),
}
_STATE_BY_MONITOR_RC: dict[int | None, tuple[State, str | None]] = {
    OcfRc.NOT_RUNNING: (State.STOPPED, None),
    OcfRc.NOT_INSTALLED: (State.STOPPED, None),
    OcfRc.RUNNING_PROMOTED: (State.PROMOTED, "Promoted"),
    OcfRc.DEGRADED: (State.RUNNING, None),
    OcfRc.DEGRADED_PROMOTED: (State.PROMOTED, "Promoted"),
}
# By operation, the requests that the DC would send next for the same resource and node only if it had succeeded.
_REQUESTS_PROVING_SUCCESS: dict[str | None, tuple[str, ...]] = {
    "start": ("monitor", "promote"),
    "promote": ("monitor",),
    "migrate_from": ("monitor",),
    "stop": ("start",),
}
_STATE_OPERATIONS = frozenset({*STATE_AFTER_SUCCESS, "asyncmon"})
_STOPPING_OPERATIONS = ("stop", "demote", "migrate_to")
_WAIT_ENDING_KINDS = ("transition-ended", "action-failed", "action-lost", "fail-count", "node-state")
_NODE_LOST = "node lost"  # the status of a request whose node was lost before it answered
_FINISHED_TRANSITION = ("Complete", "Stopped")  # how a transition ends in which every requested action has a result


def result_observations(data: ClusterData, coverage: Coverage) -> list[Observation]:
    """Return the resource states that operation results show.

    A node's own log comes first; other reports only fill its gaps.
    """
    node_results = [event for event in distinct_events(events_of(data, "operation-result")) if _is_result(event)]
    found_running = filter(_is_probe_that_found_run, distinct_events(events_of(data, "action-failed")))
    reports = [*found_running, *_results_from_dc_log(data)]
    logged = _LoggedResults(node_results, reports)
    confirmed = [event for event in reports if _fills_gap(data, event, coverage, logged)]
    lost_roles = _monitors_that_found_demotion(data, node_results)
    dated_by_log = set(lost_roles.values())
    failures = (
        each for each in data.failed_operations if each not in dated_by_log and _adds_information(data, each, logged)
    )
    recorded = [_observation_of_record(data, failed) for failed in failures if not is_only_remembered(data, failed)]
    stops = {(event.base_resource, event.node, event.time_us) for event in confirmed if event.operation == "stop"}

    def led_to_stop(failure: Observation) -> bool:
        """Say whether the DC answered a failed monitor with a stop, for which a log in whole seconds has the same time."""
        is_dated_monitor = failure.operation == "monitor" and failure.time_us is not None
        return is_dated_monitor and (failure.resource, failure.node, failure.time_us) in stops

    def observation_of(event: Event) -> Observation:
        observation = _observation_of_event(event, *corrected_time(data, event))
        return observation._replace(cause=PeriodCause.FAILURE) if observation.source in lost_roles else observation

    return [
        # Observations with the same time keep this order, so a failure must precede the stop that it caused.
        *filter(led_to_stop, recorded),
        *map(observation_of, (*node_results, *confirmed)),
        *(_observation_of_unit_end(data, *ended) for ended in unit_exits_found_by_monitors(data, node_results)),
        *stops_seen_by_systemd(data),
        *script_observations(data),
        *(failure for failure in recorded if not led_to_stop(failure)),
    ]


def _monitors_that_found_demotion(data: ClusterData, results: Sequence[Event]) -> dict[Source, FailedOperation]:
    """Map the lines in which a promoted instance's monitor returns "ok" to the records that show this to be a failure."""
    records: dict[tuple[object, ...], list[tuple[int, FailedOperation]]] = defaultdict(list)
    for failed in data.failed_operations:
        if failed.operation == "monitor" and failed.interval_ms and failed.rc == OcfRc.OK and failed.time:
            records[base_name(failed.resource), failed.node, failed.call].append((microseconds(failed.time), failed))
    return {
        Source(event.file, event.line): failed
        for event in results
        if records and event.operation == "monitor" and event.rc == OcfRc.OK and event.call and event.time_us
        for failed_us, failed in records.get((event.base_resource, event.node, event.call), ())
        if abs(event.time_us - failed_us) <= CLOCK_SKEW
    }


def _fills_gap(data: ClusterData, event: Event, coverage: Coverage, logged: _LoggedResults) -> bool:
    """Say whether the DC's line `event` shows a result that the executing node's own log lacks.

    - A request whose node was lost counts unless that node logged an answer.
    - A report does not count if the node's log covers that time, since that log is the better source.
    - Any other report of a finished operation counts, unless the node's log has the same result.
    """
    if event.status == _NODE_LOST:
        return not logged.has_answer(event)
    if event.node is None:
        return False
    if coverage.is_logged(event.node, event.time_us) and not _precedes_first_start(data, event):
        return False
    return _is_result(event) and not logged.has_result(event)


def _precedes_first_start(data: ClusterData, result: Event) -> bool:
    """Say whether `result` predates the cluster start that begins the node's log, so that lines are missing."""
    first = next(iter(written_by(data, result.node, ("stack-started", *CONTROLLER_EVENTS))), None)
    if first is None or first.kind != "stack-started" or result.time_us is None:
        return False
    return is_later(first.time_us, result.time_us + LARGE_CLOCK_SKEW)


def _is_result(result: Event | FailedOperation) -> bool:
    """Say whether `result` is of a finished operation that shows the resource's state, unlike a notification."""
    has_ended = result.rc not in NO_RESULT_YET and result.status not in (CANCELLED, PENDING)
    return bool(result.resource and result.node) and has_ended and result.operation in _STATE_OPERATIONS


def _state_after(operation: str | None, rc: int | None) -> tuple[State, str | None, PeriodCause | None]:
    """Return state, role and cause after a result."""
    if operation == "monitor" and rc in _STATE_BY_MONITOR_RC:
        return *_STATE_BY_MONITOR_RC[rc], None
    if rc == OcfRc.OK and operation in STATE_AFTER_SUCCESS:
        return *STATE_AFTER_SUCCESS[operation], None
    return State.POSSIBLY_RUNNING, None, PeriodCause.FAILURE


def _observation_of_event(event: Event, time_us: int | None, is_exact: bool) -> Observation:
    """Return the state that the result or unanswered request `event` shows, dated at `time_us`."""
    if event.kind == "action-requested" and event.rc is None:  # it has no answer
        operation = None
        state, cause = State.POSSIBLY_RUNNING, None
        role = "Started" if event.operation == "stop" else None
    else:
        operation = event.operation
        state, role, cause = _state_after(operation, event.rc)
    name, source = event.base_resource, Source(event.file, event.line)
    return Observation(
        time_us=time_us,
        resource=name,
        node=event.node or "",
        state=state,
        source=source,
        operation=operation,
        role=role,
        cause=cause,
        is_exact=is_exact,
        is_logged=True,
    )


def _observation_of_unit_end(data: ClusterData, monitor: Event, end: Event, end_us: int) -> Observation:
    """Return the observation of the failed `monitor`, dated back to `end_us`, when systemd logged the unit's `end`."""
    earlier = monitor._replace(time_us=end_us)
    observation = _observation_of_event(earlier, *corrected_time(data, earlier))
    return observation._replace(source=Source(end.file, end.line), cause=PeriodCause.FAILURE)


def _observation_of_record(data: ClusterData, failed: FailedOperation) -> Observation:
    state, role, _ = _state_after(failed.operation, failed.rc)
    if may_be_recovered(data, failed):
        state = State.POSSIBLY_RUNNING
    return Observation(
        time_us=None if failed.time is None else microseconds(failed.time),
        resource=base_name(failed.resource),
        node=failed.node or "",
        state=state,
        source=next(iter(failed.sources), None),
        operation=failed.operation,
        role=role,
        cause=PeriodCause.FAILURE,
    )


class _LoggedResults:
    """The results in the nodes' own logs, to compare with the DC's reports and with records."""

    def __init__(self, results: Sequence[Event], reports: Sequence[Event]) -> None:
        self._results = results
        self._reports = reports
        self.sources = {(event.file, event.line) for event in results}
        self._failures: dict[tuple[object, ...], list[int]] = defaultdict(list)
        for event in results:
            if event.rc != OcfRc.OK and event.time_us:
                self._failures[event.base_resource, event.node, event.operation].append(event.time_us)

    @cached_property
    def first_results(self) -> dict[tuple[str, str | None], Event]:
        """The first result of each resource on each node."""
        return {(event.base_resource, event.node): event for event in reversed(self._results)}

    @cached_property
    def _times(self) -> dict[tuple[object, ...], list[int]]:
        """The known times of the results, by `_key` with and without the call number.  Every result has its keys."""
        times: dict[tuple[object, ...], list[int]] = {}
        for event in self._results:
            for call in {None, event.call}:
                known = times.setdefault(self._key(event, call), [])
                if event.time_us is not None:
                    known.append(event.time_us)
        return times

    @cached_property
    def _reported(self) -> dict[tuple[object, ...], list[int]]:
        """When the DC reported results, so that one line of a node is not taken for several operations."""
        times: dict[tuple[object, ...], list[int]] = defaultdict(list)
        for report in timed_between(sorted(self._reports, key=time_or_end), START_OF_TIME, END_OF_TIME):
            times[self._key(report, None)].append(report.time_us)
        return times

    def has_result(self, event: Event) -> bool:
        """Say whether the node's own log has the result that the DC's line `event` reports.

        With the same call number, the times may be a time zone apart. Without one, they must be close.
        """
        if event.call is not None and self._is_near(event, event.call, MAX_ZONE_OFFSET):
            return True
        return self._is_near(event, None, LARGE_CLOCK_SKEW) and not self._follows_last_result(event)

    def _follows_last_result(self, report: Event) -> bool:
        """Say whether the DC had already reported the node's last result of an operation, and now reports another."""
        key = self._key(report, None)
        if report.time_us is None or not self._times.get(key):
            return False
        last_us = self._times[key][-1]
        is_reported = any_between(self._reported[key], last_us - CLOCK_SKEW, last_us + CLOCK_SKEW)
        return is_reported and report.time_us > last_us + CLOCK_SKEW

    def has_answer(self, request: Event) -> bool:
        """Say whether the node's own log has a result soon after a request."""
        return self._has_within(request, None, before_us=CLOCK_SKEW, after_us=LARGE_CLOCK_SKEW)

    def has_failure_in_same_second(self, failed: FailedOperation) -> bool:
        """Say whether the node's own log has a failure of that operation in the second that a record gives."""
        times = self._failures.get((base_name(failed.resource), failed.node, failed.operation), [])
        time_us = failed.time and microseconds(failed.time)
        return bool(time_us and any_between(times, time_us, time_us + ROUNDING - 1))

    def _is_near(self, event: Event, call: int | None, tolerance_us: int) -> bool:
        return self._has_within(event, call, before_us=tolerance_us, after_us=tolerance_us)

    def _has_within(self, event: Event, call: int | None, *, before_us: int, after_us: int) -> bool:
        """Say whether a result was logged around an event; an event without a time may be about any such result."""
        key, time_us = self._key(event, call), event.time_us
        if time_us is None:
            return key in self._times
        return any_between(self._times.get(key, []), time_us - before_us, time_us + after_us)

    @staticmethod
    def _key(event: Event, call: int | None) -> tuple[object, ...]:
        return event.base_resource, event.node, event.operation, call


def _adds_information(data: ClusterData, failed: FailedOperation, logged: _LoggedResults) -> bool:
    """Say whether the record `failed` shows a failure that the `logged` results of the node lack.

    It does not if it stems from one of those lines, or if the node logged that failure in the same second. Otherwise, a
    record with both a time and a call number counts. One that lacks either may be old. It counts only if the node
    logged no result for the resource, or if the first such result is the stop that followed this failed start.
    """
    if not _is_result(failed) or not logged.sources.isdisjoint(failed.sources):
        return False
    if logged.has_failure_in_same_second(failed):  # the log's time is more precise
        return False
    is_dated = failed.time is not None and failed.call is not None
    first = logged.first_results.get((base_name(failed.resource), failed.node))
    return is_dated or first is None or _is_stop_after_failed_start(data, first, failed)


def _is_stop_after_failed_start(data: ClusterData, result: Event, failed: FailedOperation) -> bool:
    """Say whether `result` is of the stop with which the cluster answered the start `failed`."""
    if (failed.operation, result.operation) != ("start", "stop") or failed.time is None or result.time_us is None:
        return False
    return 0 <= result.time_us - microseconds(failed.time) <= longest_stop_us(data, result.base_resource)


def _results_from_dc_log(data: ClusterData) -> Iterator[Event]:
    """Yield the results that the DC logged, and the results implied by the DC's requests; syslog has only requests.

    A request counts as successful if the DC goes on to the next operation, or the transition ends normally. A start
    whose node was lost is yielded without a result, as is a request that is still open and leaves the state in doubt.
    """
    pending: dict[tuple[str | None, str, str | None], Event] = {}
    for event in distinct_events(events_of(data, "action-requested", "action-confirmed", *_WAIT_ENDING_KINDS)):
        action = event.writer, event.base_resource, event.node
        if event.kind == "action-requested":
            before = None if event.operation == "notify" else pending.pop(action, None)
            if before is not None and event.operation in _REQUESTS_PROVING_SUCCESS.get(before.operation, ()):
                yield _as_success(before, event)
            if event.operation in STATE_AFTER_SUCCESS and event.operation != "monitor":
                pending[action] = event
        elif event.kind == "action-confirmed":
            if action in pending and pending[action].operation == event.operation:
                del pending[action]
            yield event
        elif event.kind != "node-state" or event.value in ("lost", "dead"):
            ended = [pending.pop(key) for key in list(pending) if _ends_wait_for(event, key)]
            if event.kind == "transition-ended" and event.status in _FINISHED_TRANSITION:
                yield from (_as_success(request, event) for request in ended)
            elif event.kind == "node-state":  # it may have been carried out before the node was lost
                starts = (request for request in ended if request.operation == "start" and _is_result(request))
                yield from (request._replace(status=_NODE_LOST) for request in starts)
    # A request without a result may still be under way.
    yield from (request for request in pending.values() if _leaves_state_open(data, request))


def _leaves_state_open(data: ClusterData, request: Event) -> bool:
    """Say whether the resource's state is unknown after `request`, which has no answer at the end of the files.

    - After a start, a promotion or a migration to the node, it is: the operation may have succeeded.
    - After a stop, it is only if the files go on for more than `ROUND_TRIP`, so that the stop may be over, and the
      resource is no clone.
    - After a demotion or a migration from the node, the earlier state is kept.
    """
    if request.operation not in _STOPPING_OPERATIONS:
        return True
    is_overdue = is_later(data.window_us[1], time_or_end(request) + ROUND_TRIP)
    return request.operation == "stop" and is_overdue and request.base_resource not in multi_node_resources(data)


def _is_probe_that_found_run(event: Event) -> bool:
    """Say whether `event` is the DC's report that a probe found a resource running unexpectedly."""
    is_probe = event.kind == "action-failed" and event.operation == "monitor" and not event.interval_ms
    return is_probe and event.rc in (OcfRc.OK, OcfRc.RUNNING_PROMOTED)


def _ends_wait_for(event: Event, action: tuple[str | None, str, str | None]) -> bool:
    """Say whether the DC no longer waits for `action`, a tuple of DC, resource and node, after `event`."""
    writer, resource, node = action
    if event.kind == "transition-ended":
        return writer == event.writer
    if event.kind == "fail-count" and not raises_fail_count(event):
        return False  # the cluster clears old failures while it tries again
    return event.node in (node, None) and base_name(event.resource or resource) == resource


def _as_success(request: Event, proof: Event) -> Event:
    """Return `request` as a successful result, given the later line `proof` that implies the success.

    The operation ended at some time between the two lines. It is dated so as not to overstate how long the resource
    served: a stop, a demotion or a migration from the node gets the time of `request`, and any other operation the time
    of `proof`.
    """
    time_us = request.time_us if request.operation in _STOPPING_OPERATIONS else proof.time_us
    return request._replace(rc=OcfRc.OK.value, time_us=time_us)
