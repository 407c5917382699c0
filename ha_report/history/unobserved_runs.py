"""Finds when a resource may have run unobserved, because the logs that would show it are missing.

A start is logged on its node and on the DC, so either log is enough.  An absent node starts nothing.
"""

from bisect import bisect_right
from collections.abc import Iterator
from itertools import pairwise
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
    time_or_end,
    timed_between,
    written_by,
)
from ha_report.cluster.model.core import Event, OcfRc
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.time_tolerances import (
    LONGEST_COLLECTION,
    NEW_MEMBERSHIP,
    ONE_COLLECTION,
    ROUND_TRIP,
    ROUNDING,
    SETTLED,
)
from ha_report.history.last_state import cluster_nodes, has_stopped_cluster
from ha_report.history.log_times import collected_since_us, has_older_events, merge_spans
from ha_report.history.model import (
    INACTIVE_STATES,
    POSSIBLY_ACTIVE_STATES,
    Membership,
    State,
    TimedResourcePeriod,
    has_begin,
    has_exact_begin,
)
from ha_report.history.nodes.absences import absence_at, absences_of, is_view_of_minority
from ha_report.history.periods import history_of
from ha_report.history.statuses import ClusterStatus, recorded_operation_times, statuses
from ha_report.history.time_bounds import last_of

SpanUs = tuple[int, int]

_DC_ONLY_KINDS = ("dc-takeover", "transition-calculated", "transition-ended", "action-requested")
# In these states of the controller its node is the DC, or none is.
_DC_OR_ELECTION_STATES = (
    "S_ELECTION",
    "S_INTEGRATION",
    "S_FINALIZE_JOIN",
    "S_POLICY_ENGINE",
    "S_TRANSITION_ENGINE",
    "S_IDLE",
)
_OPERATION_KINDS = ("operation-requested", "operation-started", "operation-result")


def is_observed(data: ClusterData, resource: str, begin_us: int, end_us: int) -> bool:
    """Say whether the files would show any start of a resource in a period."""
    return unobserved_until(data, resource, begin_us, end_us) is None


def unobserved_until(data: ClusterData, resource: str, begin_us: int, end_us: int) -> int | None:
    """Return the latest time in a period at which a resource may have started unobserved; None if there is none."""
    ends = []
    recorded_stops = []  # these prove a visit to a node, however short the period
    for node in _nodes_with_log_gaps(data):
        idle_us = _idle_since(data, resource, node, begin_us)
        limit_us = min(end_us, idle_us)
        if begin_us < idle_us - ROUNDING <= end_us and _log_gaps(data, node).touches(limit_us, limit_us):
            recorded_stops.append(limit_us)
        for first_us, last_us in _log_gaps(data, node).overlapping(begin_us, limit_us):
            # If the node was lost, the resource needed no time to move back.
            is_lost = last_us < limit_us and _absence_spans(data, node).touches(last_us, last_us)
            needed_us = ROUNDING if is_lost else ROUND_TRIP
            if min(last_us, limit_us) - max(first_us, begin_us) > needed_us:
                absence = absence_at(data, node, last_us) if is_lost else None
                halted_us = absence.halt.latest_us if absence else None
                ends.append(min(last_of(last_us, halted_us), limit_us))
    if not ends or _is_continuous_recovery(data, resource, begin_us, end_us):
        return last_of(*recorded_stops)
    return max([*ends, *recorded_stops])


def unobserved_times(data: ClusterData, resource: str, node: str, begin_us: int, end_us: int) -> list[SpanUs]:
    """Return the parts of a period in which a resource on a node may have been restarted unobserved."""
    splits = _cut_off_without_log(data, node).overlapping(begin_us, end_us)
    cut_off = [(first_us, last_us + NEW_MEMBERSHIP) for first_us, last_us in splits]  # both DCs act until one resigns
    if not cut_off and node not in _nodes_with_log_gaps(data):
        return []
    cib = _last_cib(data)
    action = cib.snapshot.last_actions.get((resource, node)) if cib else None
    if action and action.operation != "stop":
        end_us = min(end_us, recorded_operation_times(data)[action.source].latest_us or end_us)
    gaps = merge_spans([*_log_gaps(data, node).overlapping(begin_us, end_us), *cut_off])
    times = ((max(first_us, begin_us), min(last_us, end_us)) for first_us, last_us in gaps)
    return [span for span in times if span[1] - span[0] > ROUND_TRIP]


def unlogged_spans(data: ClusterData, begin_us: int, end_us: int) -> list[SpanUs]:
    """Return the times around a period in which no log would show the operations of some node."""
    nodes = _nodes_with_log_gaps(data)
    gaps = merge_spans(span for node in nodes for span in _log_gaps(data, node).overlapping(begin_us, end_us))
    return [span for span in gaps if span[1] - span[0] > ROUND_TRIP]


def are_unlogged_nodes_stopped(data: ClusterData) -> bool:
    """Say whether some nodes have no log for the end of the files, and a collector found the cluster stopped on each."""
    end_us = data.window_us[1] or END_OF_TIME
    unlogged = [node for node in _nodes_with_log_gaps(data) if _log_gaps(data, node).touches(end_us, end_us)]
    return bool(unlogged) and all(has_stopped_cluster(data, node) for node in unlogged)


def may_have_run_until(data: ClusterData, resource: str, begin_us: int, end_us: int) -> int | None:
    """Return until when a resource may have run between two known runs; None if it certainly did not.

    It was started unseen, a start got no answer, or it is a clone of which an instance ran before the logs begin.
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
    """Return the periods that began with a stop on a node where the resource was not known to run."""
    stops = (
        period
        for node_periods in history_of(data).periods.get(resource, {}).values()
        for before, period in zip([None, *node_periods], node_periods, strict=False)
        if period.operation == "stop" and (before is None or before.state not in POSSIBLY_ACTIVE_STATES)
    )
    return TimeIndex(filter(has_begin, stops), lambda period: (period.begin_us, period.begin_us))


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
    """Return until when nothing shows the state of a clone's instance on a node, if that is so at `begin_us`."""
    history = history_of(data)
    periods = history.periods.get(resource, {}).get(node, ())
    index = bisect_right(periods, begin_us, key=lambda period: period.begin_us or END_OF_TIME)
    if (index and periods[index - 1].state != State.UNKNOWN) or _absence_spans(data, node).touches(begin_us, begin_us):
        return None
    settled = next(
        (periods[candidate] for candidate in range(index, len(periods)) if periods[candidate].state != State.UNKNOWN),
        None,
    )
    if settled is None:
        return end_us
    would_show_stop = not _log_gaps(data, node).touches(begin_us, settled.begin_us or end_us)
    was_stopped = settled.operation == "start" or (settled.state in INACTIVE_STATES and settled.operation != "stop")
    if settled.state == State.POSSIBLY_RUNNING:
        return settled.end_us or end_us
    if was_stopped and would_show_stop:
        return None
    return settled.begin_us or end_us


def _idle_since(data: ClusterData, resource: str, node: str, begin_us: int) -> int:
    """Return when a resource last stopped on a node by the last CIB, unless its history was erased after `begin_us`."""
    cib = _last_cib(data)
    if cib is None or (resource, node) not in cib.snapshot.last_actions:
        return END_OF_TIME
    if action := cib.snapshot.last_actions[resource, node]:
        return action.time_us + ROUNDING if action.operation == "stop" else END_OF_TIME
    later = between(events_about(data, [resource], "resource-cleaned", "fail-count"), begin_us, END_OF_TIME)
    was_cleaned = any(event.kind == "resource-cleaned" or event.node == node for event in later)
    if was_cleaned or _absence_spans(data, node).touches(begin_us, END_OF_TIME):
        return END_OF_TIME
    return START_OF_TIME


@per_cluster
def _last_cib(data: ClusterData) -> ClusterStatus | None:
    """Return the last CIB, unless it is a scheduler input that is older than a status or a logged result.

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


def _is_continuous_recovery(data: ClusterData, resource: str, begin_us: int, end_us: int) -> bool:
    """Say whether a node ran one operation after the other throughout a time, up to the start of the resource."""
    busy = _busy_times(data, resource).overlapping(begin_us, end_us)
    return any(first_us - ROUND_TRIP <= begin_us and end_us <= last_us for first_us, last_us in busy)


@per_cluster
def _busy_times(data: ClusterData, resource: str) -> TimeIndex[SpanUs]:
    """Return, for each start or promotion of a resource, the span of back-to-back operations that led up to it."""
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
    """Return the time of each stop on a node, with that of the latest successful start that had been undone by then.

    One recovery does not stop what it has started, so the cluster has placed its resources anew in between.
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
    return TimeIndex(merge_spans(_operation_times(data, node), ROUND_TRIP), lambda span: span)


def _operation_times(data: ClusterData, node: str) -> Iterator[SpanUs]:
    """Yield when a node started, stopped, promoted or demoted something."""
    requested: dict[tuple[str | None, str | None], int] = {}
    for event in timed_between(written_by(data, node, _OPERATION_KINDS), START_OF_TIME, END_OF_TIME - 1):
        key, time_us = (event.base_resource, event.operation), event.time_us
        if event.operation in ("monitor", "probe"):
            continue
        if event.kind == "operation-result":
            yield requested.pop(key, time_us), time_us
        else:
            requested[key] = time_us


@per_cluster
def _nodes_with_log_gaps(data: ClusterData) -> list[str]:
    """Return the nodes that the logs do not cover all the time."""
    begin_us, end_us = data.window_us
    end_us = max([end_us or END_OF_TIME, *(status.order_us for status in statuses(data)[-1:])])
    return [node for node in cluster_nodes(data) if _log_gaps(data, node).touches(begin_us or START_OF_TIME, end_us)]


@per_cluster
def _full_nodes(data: ClusterData) -> list[str]:
    """Return the nodes that run a controller, which also logs the operations of remote nodes."""
    return [node for node in cluster_nodes(data) if node not in remote_nodes(data)]


@per_cluster
def _log_gaps(data: ClusterData, node: str) -> TimeIndex[SpanUs]:
    """Return the times in which no log would show a start on a node."""
    if node in remote_nodes(data):  # any node can hold its connection
        hosts = (
            span for host in _full_nodes(data) for span in _log_gaps(data, host).overlapping(START_OF_TIME, END_OF_TIME)
        )
        return TimeIndex(merge_spans(hosts), lambda span: span)
    away = _absence_spans(data, node).overlapping(START_OF_TIME, END_OF_TIME)
    observed = merge_spans(
        [
            (START_OF_TIME, START_OF_TIME),
            *_logged_spans(data, node),
            *_spans_with_logged_dc(data),
            *away,
            (END_OF_TIME, END_OF_TIME),
        ]
    )
    cut_off = (
        (absence.noticed_us or START_OF_TIME, (absence.end and absence.end.latest_us) or END_OF_TIME)
        for absence in absences_of(data, node)
        if is_view_of_minority(data, absence)
    )
    gaps = [*((before[1], after[0]) for before, after in pairwise(observed)), *cut_off]
    splits = _cut_off_without_log(data, node).overlapping(START_OF_TIME, END_OF_TIME)
    # In a split with equal sides, the node is cut off but not absent.
    gaps += (span for span in splits if not _absence_spans(data, node).touches(span[0], span[0]))
    return TimeIndex(merge_spans(gaps), lambda span: span)


@per_cluster
def _cut_off_without_log(data: ClusterData, node: str) -> TimeIndex[SpanUs]:
    """Return when a node whose log is missing was cut off, and so followed a DC of its own."""
    history = history_of(data)
    times = (
        (period.begin_us, period.end_us or END_OF_TIME)
        for period in history.nodes.get(node, ())
        if period.state == Membership.CUT_OFF and period.begin_us and not history.times.covers(node, period.begin_us)
    )
    return TimeIndex(times, lambda span: span)


@per_cluster
def _absence_spans(data: ClusterData, node: str) -> TimeIndex[SpanUs]:
    spans = []
    for absence in absences_of(data, node):
        begin_us = absence.begin.latest_us or END_OF_TIME
        end_us = absence.end.earliest_us if absence.end else END_OF_TIME
        if end_us is not None and begin_us <= end_us and not is_view_of_minority(data, absence):
            spans.append((begin_us, end_us))
    return TimeIndex(spans, lambda span: span)


@per_cluster
def _logged_spans(data: ClusterData, node: str) -> list[SpanUs]:
    """Return the spans of a node's log.  An idle node logs nothing, so a log collected with a status is open-ended."""
    spans = history_of(data).times.spans_of(node)
    times = [(first_us - LONGEST_COLLECTION, last_us + LONGEST_COLLECTION) for first_us, last_us in spans]
    if times and (collected_us := collected_since_us(data)) and spans[0][0] >= collected_us and has_older_events(data):
        times[0] = max(times[0][0], collected_us - SETTLED), times[0][1]  # it was cut there, and not idle
    status_files = {snapshot.file for snapshot in data.snapshots}
    if times and any(file.node == node and file.path in status_files for file in data.inputs):
        times[-1] = times[-1][0], END_OF_TIME
    return merge_spans(times)


@per_cluster
def _spans_with_logged_dc(data: ClusterData) -> list[SpanUs]:
    """Return the times in which the DC was a node whose log is available."""
    spans: list[SpanUs] = []
    for node in _full_nodes(data):
        logged = TimeIndex(_logged_spans(data, node), lambda span: span)
        for begin_us, end_us in _dc_or_election_times(data, node):
            spans += ((max(begin_us, first), min(end_us, last)) for first, last in logged.overlapping(begin_us, end_us))
    return merge_spans(spans, ROUND_TRIP)


def _dc_or_election_times(data: ClusterData, node: str) -> Iterator[SpanUs]:
    """Yield when a node was the DC by its own log, or took part in an election."""
    events = between(
        written_by(data, node, ("controller-state", "dc-set", *_DC_ONLY_KINDS)), START_OF_TIME, END_OF_TIME - 1
    )
    changes = [(time_or_end(event), _shows_dc_or_election(event)) for event in events]
    for absence in absences_of(data, node):
        left_us = absence.noticed_us if absence.observers else absence.begin.earliest_us
        changes.append((left_us or END_OF_TIME, False))
    was_dc_at_start = events and events[0].kind != "dc-takeover" and events[0].value != "S_ELECTION" and changes[0][1]
    since_us = START_OF_TIME if was_dc_at_start else None
    for time_us, is_in_charge in sorted(changes, key=itemgetter(0)):
        if is_in_charge and since_us is None:
            since_us = time_us
        elif not is_in_charge and since_us is not None:
            yield since_us, time_us
            since_us = None
    if since_us is not None:
        yield (since_us, END_OF_TIME)


def _shows_dc_or_election(event: Event) -> bool:
    if event.kind == "dc-set":
        return event.node == event.writer
    return event.kind != "controller-state" or event.value in _DC_OR_ELECTION_STATES
