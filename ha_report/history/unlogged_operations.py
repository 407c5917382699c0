"""Finds the times for which the files would not show what a node did.

An operation is logged on its node and on the DC of the time, so either log is a *witness* of it. A node that is away
runs no operations, and needs none. Any other time without a witness is a *blind span* of the node: a resource may have
started or stopped there unseen. A span is a pair (begin_us, end_us).

A node without quorum witnesses only itself: it is no DC of the others, and the nodes that it misses need not be away.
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
    events_of,
    logged_by,
    time_or_end,
    written_by,
)
from ha_report.cluster.model.core import ACTIVE_NODE_STATES, Event
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.time_tolerances import (
    ROUND_TRIP,
    SETTLED,
)
from ha_report.common.time_bounds import is_same_or_later, last_of
from ha_report.common.time_spans import SpanUs, merge_spans, subtract_spans
from ha_report.history.coverage.lone_views import alone_until_us, lone_spans
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.last_state import (
    cluster_nodes,
    current_away_periods,
    has_node_list,
    has_stopped_cluster,
    is_node_up,
)
from ha_report.history.model import (
    ANY_NODE,
    Membership,
)
from ha_report.history.nodes.absences import Absence, absences_of, is_view_of_minority
from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum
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
    """Return the times in which no log would show a start on `node`.

    These are the times with neither the node's log nor the DC's, unless the node was certainly away. They also include
    the times in which it may have followed another DC, on the other side of a split. A remote node is blind whenever
    any node with a controller is.
    """
    if node in remote_nodes(data):  # any node can hold its connection
        hosts = (
            span
            for host in nodes_with_controller(data)
            for span in blind_spans(data, host).overlapping(START_OF_TIME, END_OF_TIME)
        )
        return TimeIndex(merge_spans(hosts), lambda span: span)
    away = absence_spans(data, node).overlapping(START_OF_TIME, END_OF_TIME)
    # The two empty spans make the times before the first witness and after the last come out as gaps, too.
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
        if _lacks_witness(data, absence)
    )
    gaps = [*((before[1], after[0]) for before, after in pairwise(observed)), *cut_off]
    splits = cut_off_without_log(data, node).overlapping(START_OF_TIME, END_OF_TIME)
    # In a split with equal sides, the node is cut off but not absent.
    gaps += (span for span in splits if not absence_spans(data, node).touches(span[0], span[0]))
    return TimeIndex(merge_spans(gaps), lambda span: span)


def unlogged_spans(data: ClusterData, begin_us: int, end_us: int) -> list[SpanUs]:
    """Return the blind spans of any node that overlap `begin_us` to `end_us`, merged, without the very short ones."""
    nodes = nodes_with_blind_spans(data)
    gaps = merge_spans(span for node in nodes for span in blind_spans(data, node).overlapping(begin_us, end_us))
    return [span for span in gaps if span[1] - span[0] > ROUND_TRIP]


def long_gaps(data: ClusterData, begin_us: int, end_us: int) -> list[SpanUs]:
    """Return the blind spans between `begin_us` and `end_us` that are long enough for the cluster to settle unseen.

    The time before all logs is no gap.
    """
    begin_us = max(begin_us, coverage_of(data).begin_us)
    if end_us - begin_us <= SETTLED:
        return []
    gaps = (
        (max(first_us, begin_us), min(last_us, end_us)) for first_us, last_us in unlogged_spans(data, begin_us, end_us)
    )
    return [gap for gap in gaps if gap[1] - gap[0] > SETTLED]


def _are_unlogged_nodes_stopped(data: ClusterData) -> bool:
    """Say whether some nodes have no log for the end of the files, and a collector found the cluster stopped on each."""
    end_us = data.window_us[1] or END_OF_TIME
    unlogged = [node for node in nodes_with_blind_spans(data) if blind_spans(data, node).touches(end_us, end_us)]
    return bool(unlogged) and all(has_stopped_cluster(data, node) for node in unlogged)


@per_cluster
def nodes_with_blind_spans(data: ClusterData) -> list[str]:
    """Return the nodes that the logs do not cover all the time."""
    begin_us, end_us = data.window_us
    end_us = max([end_us or END_OF_TIME, *(status.order_us for status in statuses(data)[-1:])])
    # The log of a node that is not the DC may name its peers only in their fail counts.
    peers = [] if has_node_list(data) else [event.node for event in events_of(data, "fail-count") if event.node]
    if not peers and _has_unnamed_dc(data):
        peers = [ANY_NODE]
    nodes = dict.fromkeys([*cluster_nodes(data), *peers])
    return [node for node in nodes if blind_spans(data, node).touches(begin_us or START_OF_TIME, end_us)]


def _has_unnamed_dc(data: ClusterData) -> bool:
    """Say whether the only known node ran operations that it never initiated, so that another node was the DC."""
    if has_node_list(data) or events_of(data, *_DC_ONLY_KINDS, "action-planned"):
        return False
    return any(event.program == "pacemaker-controld" for event in events_of(data, "operation-requested"))


@per_cluster
def nodes_with_controller(data: ClusterData) -> list[str]:
    """Return the nodes that run a controller, which also logs the operations of remote nodes."""
    return [node for node in cluster_nodes(data) if node not in remote_nodes(data)]


@per_cluster
def cut_off_without_log(data: ClusterData, node: str) -> TimeIndex[SpanUs]:
    """Return when `node` was cut off, and so followed a separate DC, while the node's log is missing."""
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
        if end_us is not None and begin_us <= end_us and not _lacks_witness(data, absence):
            spans.append((begin_us, end_us))
    return TimeIndex(spans, lambda span: span)


def _lacks_witness(data: ClusterData, absence: Absence) -> bool:
    """Say whether the node of `absence` may in fact have run resources, on the other side of a split.

    That is so if only a minority of the nodes saw it as absent. It is also so if the node is merely shown as unclean by
    a side without quorum, and at least half of all nodes are: together, these may have quorum. It is never so for a
    node whose own files show it in another cluster.
    """
    if absence.node in data.stray_nodes:
        return False
    if is_view_of_minority(data, absence):
        return True
    if not (_is_merely_unseen(absence) and is_blocked_by_lost_quorum(data)):
        return False
    voters = nodes_with_controller(data)
    unseen = [node for node in voters if any(map(_is_merely_unseen, absences_of(data, node)[-1:]))]
    return 2 * len(unseen) >= len(voters)  # half is enough with two_node, or with a quorum device


def _is_merely_unseen(absence: Absence) -> bool:
    """Say whether `absence` is only an unclean state at the end of the files, with no departure observed."""
    is_only_unclean = all(period.state is Membership.UNCLEAN for period in absence.periods)
    return is_only_unclean and absence.onset is Onset.UNKNOWN and absence.end is None


def lone_starter_missing(data: ClusterData, node: str) -> str | None:
    """Return the node that started without quorum and has not seen `node` since, if nothing else shows `node` away.

    If there is such a node, `node` may well be up, in a part of the cluster that the other cannot see.
    """
    if not (any(map(_is_merely_unseen, absences_of(data, node)[-1:])) and is_blocked_by_lost_quorum(data)):
        return None
    for viewer in coverage_of(data).nodes:
        starts = logged_by(data, viewer, START_OF_TIME, END_OF_TIME, "stack-started", "quorum-waiting")
        if viewer != node and starts and alone_until_us(data, viewer, starts[-1].time_us + SETTLED) == END_OF_TIME:
            return viewer
    return None


def is_away_at_end(data: ClusterData, node: str) -> bool:
    """Say whether a witness shows that `node` is no member at the end of the files, and nothing shows `node` up."""
    if not current_away_periods(data, node) or is_node_up(data, node):
        return False
    return not may_be_on_other_side(data, node)


def may_be_on_other_side(data: ClusterData, node: str) -> bool:
    """Say whether the last absence of `node` is only the view of nodes that may themselves be cut off."""
    return any(_lacks_witness(data, absence) for absence in absences_of(data, node)[-1:])


def is_witnessed_since(data: ClusterData, time_us: int | None) -> bool:
    """Say whether the files would show a start, on any node, between `time_us` and the end of the files.

    Callers ask this before they say that a resource which stopped at `time_us` is still down. In order:
    1. No, if the last node with a log has left the cluster while others went on.
    2. Yes, if `time_us` is None, or the last status is from that time or later.
    3. Yes, if the files have no end time or no node's log. Any lines are then the scheduler's, and cover all nodes.
    4. No, if a node is in a blind span at the end, and more than `ROUND_TRIP` of that span lies after `time_us`. The
       exception is that a collector found the cluster stopped on every such node.
    5. Otherwise, yes.
    """
    if last_witness_left_us(data):
        return False
    if time_us is None or any(is_same_or_later(status.order_us, time_us) for status in statuses(data)[-1:]):
        return True
    end_us = data.window_us[1]
    if end_us is None or not coverage_of(data).has_any_log:
        return True
    is_unlogged = any(
        max(begin_us, time_us) < end_us - ROUND_TRIP
        for node in nodes_with_blind_spans(data)
        for begin_us, _ in blind_spans(data, node).overlapping(end_us + 1, end_us + 1)
    )
    return not is_unlogged or _are_unlogged_nodes_stopped(data)


@per_cluster
def last_witness_left_us(data: ClusterData) -> int | None:
    """Return when the last node with a log left for good, if other nodes went on and no later status shows a member."""
    history = history_of(data)
    logged_nodes = [node for node in history.nodes if coverage_of(data).has_log(node)]
    last_absences = [*absences_of(data, node)[-1:] for node in logged_nodes]
    final_absences = [
        absence for absence in last_absences if absence.end is None and absence.onset is not Onset.CUT_OFF
    ]
    if len(final_absences) < len(logged_nodes) or not any(
        periods[-1].state == Membership.ONLINE for periods in history.nodes.values()
    ):
        return None
    left_us = last_of(*(absence.begin.earliest_us for absence in final_absences))
    noticed_us = last_of(*(absence.noticed_us for absence in final_absences))
    later_statuses = (status for status in statuses(data) if noticed_us is None or status.order_us > noticed_us)
    if any(state.startswith(ACTIVE_NODE_STATES) for status in later_statuses for state in status.node_states.values()):
        return None
    return left_us


@per_cluster
def _spans_with_logged_dc(data: ClusterData) -> list[SpanUs]:
    """Return the times in which the DC was a node with quorum whose log is available."""
    spans: list[SpanUs] = []
    for node in nodes_with_controller(data):
        alone = lone_spans(data, node).overlapping(START_OF_TIME, END_OF_TIME)
        logged = TimeIndex(subtract_spans(coverage_of(data).covered_spans(node), alone), lambda span: span)
        for begin_us, end_us in _dc_or_election_times(data, node):
            spans += ((max(begin_us, first), min(end_us, last)) for first, last in logged.overlapping(begin_us, end_us))
    return merge_spans(spans, ROUND_TRIP)


def _dc_or_election_times(data: ClusterData, node: str) -> Iterator[SpanUs]:
    """Yield when `node` was the DC or took part in an election, according to the node's own log."""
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
