"""Finds when no log would show the operations of a node.

An operation is logged on its node and on the DC of the time, so either log is enough.  An absent node runs none.
"""

from collections.abc import Iterator
from itertools import pairwise
from operator import itemgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    START_OF_TIME,
    TimeIndex,
    between,
    time_or_end,
    written_by,
)
from ha_report.cluster.model.core import Event
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.time_tolerances import (
    ROUND_TRIP,
    SETTLED,
)
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.coverage.spans import SpanUs, merge_spans
from ha_report.history.last_state import cluster_nodes, has_stopped_cluster
from ha_report.history.model import (
    Membership,
)
from ha_report.history.nodes.absences import absences_of, is_view_of_minority
from ha_report.history.periods import history_of
from ha_report.history.statuses import statuses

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


@per_cluster
def blind_spans(data: ClusterData, node: str) -> TimeIndex[SpanUs]:
    """Return the times in which no log would show a start on a node."""
    if node in remote_nodes(data):  # any node can hold its connection
        hosts = (
            span
            for host in nodes_with_controller(data)
            for span in blind_spans(data, host).overlapping(START_OF_TIME, END_OF_TIME)
        )
        return TimeIndex(merge_spans(hosts), lambda span: span)
    away = absence_spans(data, node).overlapping(START_OF_TIME, END_OF_TIME)
    observed = merge_spans(
        [
            (START_OF_TIME, START_OF_TIME),
            *coverage_of(data).covered_spans(node),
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
    splits = cut_off_without_log(data, node).overlapping(START_OF_TIME, END_OF_TIME)
    # In a split with equal sides, the node is cut off but not absent.
    gaps += (span for span in splits if not absence_spans(data, node).touches(span[0], span[0]))
    return TimeIndex(merge_spans(gaps), lambda span: span)


def unlogged_spans(data: ClusterData, begin_us: int, end_us: int) -> list[SpanUs]:
    """Return the times around a period in which no log would show the operations of some node."""
    nodes = nodes_with_blind_spans(data)
    gaps = merge_spans(span for node in nodes for span in blind_spans(data, node).overlapping(begin_us, end_us))
    return [span for span in gaps if span[1] - span[0] > ROUND_TRIP]


def long_gaps(data: ClusterData, begin_us: int, end_us: int) -> list[SpanUs]:
    """Return the parts of a period in which the cluster may have settled unseen.  The time before all logs is no gap."""
    begin_us = max(begin_us, coverage_of(data).begin_us)
    if end_us - begin_us <= SETTLED:
        return []
    gaps = (
        (max(first_us, begin_us), min(last_us, end_us)) for first_us, last_us in unlogged_spans(data, begin_us, end_us)
    )
    return [gap for gap in gaps if gap[1] - gap[0] > SETTLED]


def are_unlogged_nodes_stopped(data: ClusterData) -> bool:
    """Say whether some nodes have no log for the end of the files, and a collector found the cluster stopped on each."""
    end_us = data.window_us[1] or END_OF_TIME
    unlogged = [node for node in nodes_with_blind_spans(data) if blind_spans(data, node).touches(end_us, end_us)]
    return bool(unlogged) and all(has_stopped_cluster(data, node) for node in unlogged)


@per_cluster
def nodes_with_blind_spans(data: ClusterData) -> list[str]:
    """Return the nodes that the logs do not cover all the time."""
    begin_us, end_us = data.window_us
    end_us = max([end_us or END_OF_TIME, *(status.order_us for status in statuses(data)[-1:])])
    return [node for node in cluster_nodes(data) if blind_spans(data, node).touches(begin_us or START_OF_TIME, end_us)]


@per_cluster
def nodes_with_controller(data: ClusterData) -> list[str]:
    """Return the nodes that run a controller, which also logs the operations of remote nodes."""
    return [node for node in cluster_nodes(data) if node not in remote_nodes(data)]


@per_cluster
def cut_off_without_log(data: ClusterData, node: str) -> TimeIndex[SpanUs]:
    """Return when a node whose log is missing was cut off, and so followed a DC of its own."""
    history = history_of(data)
    times = (
        (period.begin_us, period.end_us or END_OF_TIME)
        for period in history.nodes.get(node, ())
        if period.state == Membership.CUT_OFF
        and period.begin_us
        and not coverage_of(data).is_logged(node, period.begin_us)
    )
    return TimeIndex(times, lambda span: span)


@per_cluster
def absence_spans(data: ClusterData, node: str) -> TimeIndex[SpanUs]:
    """Return when a node was certainly away."""
    spans = []
    for absence in absences_of(data, node):
        begin_us = absence.begin.latest_us or END_OF_TIME
        end_us = absence.end.earliest_us if absence.end else END_OF_TIME
        if end_us is not None and begin_us <= end_us and not is_view_of_minority(data, absence):
            spans.append((begin_us, end_us))
    return TimeIndex(spans, lambda span: span)


@per_cluster
def _spans_with_logged_dc(data: ClusterData) -> list[SpanUs]:
    """Return the times in which the DC was a node whose log is available."""
    spans: list[SpanUs] = []
    for node in nodes_with_controller(data):
        logged = TimeIndex(coverage_of(data).covered_spans(node), lambda span: span)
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
