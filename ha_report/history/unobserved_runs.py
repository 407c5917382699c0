"""Finds when a resource may have run unobserved, because the relevant logs are missing.

Say that web stops on node01 and starts there an hour later. It may have run on node02 in between, if that is a *blind
span* of node02: a time for which neither its own log nor the DC's is given. A span is a pair (begin_us, end_us). A
*period* of the history is a time in which a resource was in one state on one node.
"""

from bisect import bisect_right
from collections.abc import Iterator
from operator import itemgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    START_OF_TIME,
    TimeIndex,
    between,
    events_about,
    events_of,
    results_of,
    timed_between,
    written_by,
)
from ha_report.cluster.model.core import Event, OcfRc
from ha_report.cluster.time_tolerances import (
    NEW_MEMBERSHIP,
    ONE_COLLECTION,
    ROUND_TRIP,
    ROUNDING,
    SETTLED,
)
from ha_report.common.time_bounds import last_of
from ha_report.common.time_spans import SpanUs, merge_spans, subtract_spans
from ha_report.history.earlier_runs import ends_earlier_run
from ha_report.history.last_state import cluster_nodes
from ha_report.history.model import (
    INACTIVE_STATES,
    POSSIBLY_ACTIVE_STATES,
    ResourcePeriod,
    State,
    TimedResourcePeriod,
    has_begin,
    has_exact_begin,
)
from ha_report.history.nodes.absences import absence_at
from ha_report.history.periods import history_of
from ha_report.history.statuses import ClusterStatus, recorded_operation_time, statuses
from ha_report.history.unlogged_operations import (
    absence_spans,
    blind_spans,
    cut_off_without_log,
    long_gaps,
    nodes_with_blind_spans,
)

_REQUEST_KINDS = ("operation-requested", "operation-started")
_OPERATION_KINDS = (*_REQUEST_KINDS, "operation-result")


def is_observed(data: ClusterData, resource: str, begin_us: int, end_us: int) -> bool:
    """Say whether the files would show any start of a resource in a period."""
    return unobserved_until(data, resource, begin_us, end_us) is None


def unobserved_until(data: ClusterData, resource: str, begin_us: int, end_us: int) -> int | None:
    """Return the latest time from `begin_us` to `end_us` at which `resource` may have started unobserved, or None.

    None means that the files would show any start in that time. There are two kinds of evidence for an unobserved run
    on a node, and the latest time from either is returned:
    - The CIB records a stop on that node, within one of its blind spans. That proves a run, however short.
    - The node has a blind span before its last recorded stop, if any, that is long enough for a move there and back
      (`ROUND_TRIP`). `ROUNDING` is enough if the span ends with the loss of the node, or after an idle pause (see
      `_is_idle_pause`).

    Without an idle pause, the second kind is ignored if a node ran one operation after another from `begin_us` up to
    the known start. The cluster was then busy with one recovery, and did not run the resource elsewhere meanwhile.
    """
    blind_nodes = nodes_with_blind_spans(data)
    if not blind_nodes:
        return None
    ends = []
    recorded_stops = []  # these prove a visit to a node, however short the period
    is_idle = _is_idle_pause(data, resource, begin_us, end_us)
    for node in blind_nodes:
        idle_us = _idle_since(data, resource, node, begin_us)
        limit_us = min(end_us, idle_us)
        if begin_us < idle_us - ROUNDING <= end_us and blind_spans(data, node).touches(limit_us, limit_us):
            recorded_stops.append(limit_us)
        for first_us, last_us in blind_spans(data, node).overlapping(begin_us, limit_us):
            # If the node was lost, the resource needed no time to move back.
            is_lost = last_us < limit_us and absence_spans(data, node).touches(last_us, last_us)
            needed_us = ROUNDING if is_lost or is_idle else ROUND_TRIP
            if min(last_us, limit_us) - max(first_us, begin_us) > needed_us:
                absence = absence_at(data, node, last_us) if is_lost else None
                halted_us = absence.halt.latest_us if absence else None
                ends.append(min(last_of(last_us, halted_us), limit_us))
    if not ends or (not is_idle and _is_continuous_recovery(data, resource, begin_us, end_us)):
        return last_of(*recorded_stops)
    return max([*ends, *recorded_stops])


def unobserved_times(data: ClusterData, resource: str, node: str, begin_us: int, end_us: int) -> list[SpanUs]:
    """Return the parts of a period in which a resource on a node may have been restarted unobserved."""
    splits = cut_off_without_log(data, node).overlapping(begin_us, end_us)
    cut_off = [(first_us, last_us + NEW_MEMBERSHIP) for first_us, last_us in splits]  # both DCs act until one resigns
    if not cut_off and node not in nodes_with_blind_spans(data):
        return []
    cib = _last_cib(data)
    action = cib.snapshot.last_actions.get((resource, node)) if cib else None
    # The CIB shows that the resource has not been restarted since this operation.
    if action and action.operation != "stop":
        end_us = min(end_us, recorded_operation_time(data, action.source).latest_us or end_us)
    gaps = merge_spans([*blind_spans(data, node).overlapping(begin_us, end_us), *cut_off])
    times = ((max(first_us, begin_us), min(last_us, end_us)) for first_us, last_us in gaps)
    return [span for span in times if span[1] - span[0] > ROUND_TRIP]


def long_gaps_of(data: ClusterData, resource: str, begin_us: int, end_us: int) -> list[SpanUs]:
    """Return the long blind spans from `begin_us` to `end_us`, less the time of logged operations of `resource`."""
    gaps = long_gaps(data, begin_us, end_us)
    if not gaps or resource in multi_node_resources(data):
        return gaps
    busy = _own_operations(data, resource).overlapping(begin_us, end_us)
    return [gap for gap in subtract_spans(gaps, busy) if gap[1] - gap[0] > SETTLED]


@per_cluster
def _own_operations(data: ClusterData, resource: str) -> TimeIndex[SpanUs]:
    return TimeIndex(_operation_times(events_about(data, [resource], *_OPERATION_KINDS)), lambda span: span)


def may_have_run_until(data: ClusterData, resource: str, begin_us: int, end_us: int) -> int | None:
    """Return until when `resource` may have run between the known runs at `begin_us` and `end_us`; None if not at all.

    It may have run if it could have been started unseen, if a start got no answer, or if it is a clone and the state of
    an instance is unknown.
    """
    ends = [unobserved_until(data, resource, begin_us, end_us)]
    if ends[0] is not None:  # what was started unseen runs until it is stopped
        ends += (stop.begin_us for stop in _stops_without_start(data, resource).overlapping(ends[0], end_us))
    ends += (period.end_us or end_us for period in _unanswered_starts(data, resource).overlapping(begin_us, end_us))
    if resource in multi_node_resources(data):
        ends += (_unknown_until(data, resource, node, begin_us, end_us) for node in cluster_nodes(data))
    return max((min(limit_us, end_us) for limit_us in ends if limit_us is not None), default=None)


@per_cluster
def _stops_without_start(data: ClusterData, resource: str) -> TimeIndex[TimedResourcePeriod]:
    """Return the periods that began with a stop or a failed monitor on a node where the resource was not known to run."""
    stops = (
        period
        for node_periods in history_of(data).periods.get(resource, {}).values()
        for before, period in zip([None, *node_periods], node_periods, strict=False)
        if (period.operation == "stop" or _is_failed_monitor(data, period))
        and (before is None or before.state not in POSSIBLY_ACTIVE_STATES)
    )
    return TimeIndex(filter(has_begin, stops), lambda period: (period.begin_us, period.begin_us))


def _is_failed_monitor(data: ClusterData, period: ResourcePeriod) -> bool:
    """Say whether a period began with the failure of a recurring monitor, which checks only what was running."""
    return period.operation == "monitor" and ends_earlier_run(data, [period])


@per_cluster
def _unanswered_starts(data: ClusterData, resource: str) -> TimeIndex[TimedResourcePeriod]:
    """Return the periods that began with a start of which no result is known."""
    periods = (
        period for node_periods in history_of(data).periods.get(resource, {}).values() for period in node_periods
    )
    unanswered = (
        period
        for period in periods
        if period.state == State.POSSIBLY_RUNNING and has_exact_begin(period) and not (period.cause or period.operation)
    )
    return TimeIndex(unanswered, lambda period: (period.begin_us, period.begin_us))


def _unknown_until(data: ClusterData, resource: str, node: str, begin_us: int, end_us: int) -> int | None:
    """Return until when the instance of the clone `resource` on `node` may have run, if unknown at `begin_us`.

    The result is None if its state at `begin_us` is known, or the node was away. Otherwise, the next known state of the
    instance decides:
    - There is none: `end_us`.
    - It is "possibly running": the end of that state.
    - It shows that the instance was not running (a start, or a probe that found nothing), and the logs would show a
      stop in between: None, as the instance was stopped all along.
    - Anything else: the beginning of that state.

    `end_us` also stands in for a missing time.
    """
    history = history_of(data)
    periods = history.periods.get(resource, {}).get(node, ())
    index = bisect_right(periods, begin_us, key=lambda period: period.begin_us or END_OF_TIME)
    if (index and periods[index - 1].state != State.UNKNOWN) or absence_spans(data, node).touches(begin_us, begin_us):
        return None
    next_known = next(
        (periods[candidate] for candidate in range(index, len(periods)) if periods[candidate].state != State.UNKNOWN),
        None,
    )
    if next_known is None:
        return end_us
    would_show_stop = not blind_spans(data, node).touches(begin_us, next_known.begin_us or end_us)
    # Unlike a probe, a recurring monitor checks only what was running.
    ends_run = next_known.operation == "stop" or _is_failed_monitor(data, next_known)
    was_stopped = next_known.operation == "start" or (next_known.state in INACTIVE_STATES and not ends_run)
    if next_known.state == State.POSSIBLY_RUNNING:
        return next_known.end_us or end_us
    if was_stopped and would_show_stop:
        return None
    return next_known.begin_us or end_us


def _idle_since(data: ClusterData, resource: str, node: str, begin_us: int) -> int:
    """Return the time after which, by the last CIB, `resource` cannot have run on `node`.

    - If the last recorded action there is a stop: the time of that stop, rounded up.
    - If only probes are recorded: START_OF_TIME, as the resource never ran there. This holds only if no clean-up,
      change of the fail count or absence of the node can have erased a record since `begin_us`.
    - Otherwise: END_OF_TIME, as the CIB rules nothing out.
    """
    cib = _last_cib(data)
    if cib is None or (resource, node) not in cib.snapshot.last_actions:
        return END_OF_TIME
    if action := cib.snapshot.last_actions[resource, node]:
        return action.time_us + ROUNDING if action.operation == "stop" else END_OF_TIME
    later = between(events_about(data, [resource], "resource-cleaned", "fail-count"), begin_us, END_OF_TIME)
    was_cleaned = any(event.kind == "resource-cleaned" or event.node == node for event in later)
    if was_cleaned or absence_spans(data, node).touches(begin_us, END_OF_TIME):
        return END_OF_TIME
    return START_OF_TIME


@per_cluster
def _last_cib(data: ClusterData) -> ClusterStatus | None:
    """Return the last CIB; None if that is a scheduler input older than a status or a logged result.

    An input that was written while the files were being collected is as good as the CIB that was collected before it.
    """
    all_statuses = statuses(data)
    cib = next((status for status in reversed(all_statuses) if status.is_cib), None)
    collected = (status for status in all_statuses if status.is_cib and status.snapshot.input_name is None)
    if cib is None or any(cib.order_us - status.order_us <= ONE_COLLECTION for status in collected):
        return cib
    later = between(events_of(data, "operation-result", "stack-started"), cib.order_us + ROUND_TRIP, END_OF_TIME)
    if not later and all_statuses[-1].order_us - cib.order_us <= ROUND_TRIP:
        return cib
    return None


def _is_idle_pause(data: ClusterData, resource: str, begin_us: int, end_us: int) -> bool:
    """Say whether a node paused briefly between `begin_us` and the next request to start `resource`.

    The request must come by `end_us`, more than `ROUNDING` but at most `ROUND_TRIP` after `begin_us`, and the node must
    have logged no operation in between. In a plain restart, the request follows the stop at once. So a pause suggests
    that the cluster tried the resource on another node first, even though the time is short.
    """
    requests = events_about(data, [resource], *_REQUEST_KINDS)
    for request in timed_between(requests, begin_us + ROUNDING + 1, min(end_us, begin_us + ROUND_TRIP)):
        if request.operation == "start":
            return not between(written_by(data, request.writer, _OPERATION_KINDS), begin_us + 1, request.time_us - 1)
    return False


def _is_continuous_recovery(data: ClusterData, resource: str, begin_us: int, end_us: int) -> bool:
    """Say whether a node ran one operation after the other throughout a time, up to the start of the resource."""
    busy = _busy_times(data, resource).overlapping(begin_us, end_us)
    return any(first_us - ROUND_TRIP <= begin_us and end_us <= last_us for first_us, last_us in busy)


@per_cluster
def _busy_times(data: ClusterData, resource: str) -> TimeIndex[SpanUs]:
    """Return, for each start or promotion of `resource`, the preceding span of back-to-back operations."""
    spans: list[SpanUs] = []
    for result in results_of(data, resource):
        if result.operation in ("start", "promote") and result.writer and (time_us := result.time_us):
            undone = _undone_starts(data, result.writer)
            _, undone_us = undone[bisect_right(undone, time_us, key=itemgetter(0)) - 1]
            spans += (
                (min(max(first_us, undone_us + ROUND_TRIP), time_us), time_us)
                for first_us, _ in _operation_spans(data, result.writer).overlapping(time_us, time_us)
            )
    return TimeIndex(spans, lambda span: span)


@per_cluster
def _undone_starts(data: ClusterData, node: str) -> list[tuple[int, int]]:
    """Return a pair of times for each stop on `node` of a resource that had started there, in order.

    The first is the time of the stop. The second is the time of the latest successful start that this stop or an
    earlier one has undone. A single recovery never stops what it has just started, so `_busy_times` does not let one
    recovery reach back past that start. The first pair is a placeholder, which precedes all times.
    """
    started: dict[str, int] = {}
    undone = [(START_OF_TIME, START_OF_TIME)]
    for event in timed_between(written_by(data, node, _OPERATION_KINDS), START_OF_TIME, END_OF_TIME - 1):
        if event.operation == "start" and event.rc == OcfRc.OK:
            started[event.base_resource] = event.time_us
        elif event.operation == "stop" and event.base_resource in started:
            undone.append((event.time_us, max(undone[-1][1], started.pop(event.base_resource))))
    return undone


@per_cluster
def _operation_spans(data: ClusterData, node: str) -> TimeIndex[SpanUs]:
    return TimeIndex(
        merge_spans(_operation_times(written_by(data, node, _OPERATION_KINDS)), ROUND_TRIP), lambda span: span
    )


def _operation_times(events: list[Event]) -> Iterator[SpanUs]:
    """Yield the time from the request to the result of each start, stop, promotion and demotion."""
    requested: dict[tuple[str | None, ...], int] = {}
    for event in timed_between(events, START_OF_TIME, END_OF_TIME - 1):
        key, time_us = (event.writer, event.base_resource, event.operation), event.time_us
        if event.operation in ("monitor", "probe"):
            continue
        if event.kind == "operation-result":
            yield requested.pop(key, time_us), time_us
        else:
            requested[key] = time_us
