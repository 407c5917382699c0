"""Groups the lines in which nodes report the loss of another node, so that each group is one departure.

Several daemons on every other node log the same loss. Each such line is a *report*. A group of reports ends when the
node rejoins, or when a report must be about a later loss. departures.py then decides why the node left.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import longest_shutdown_us
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    between,
    distinct_events,
    events_of,
    has_time,
    logged_about,
    logged_by,
    time_or_end,
    timed_between,
    written_by,
)
from ha_report.cluster.model.core import Event, OcfRc
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.membership_changes import (
    LOST_STATES,
    MEMBER_STATES,
    corosync_only_changes,
    member_changes_in,
    node_names,
    second_losses,
)
from ha_report.cluster.nodes.remote_nodes import remote_nodes, states_of_remote
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LOSS_REPORTED, NEW_MEMBERSHIP, ONE_MOMENT, ROUNDING

_DAEMONS_WITH_PEER_CACHE = ("attrd", "cib", "stonith-ng", "pacemaker-attrd", "pacemaker-based", "pacemaker-fenced")


class DepartureReports(NamedTuple):
    """The reports of one departure, with the times of the node's previous and next join."""

    node: str
    reports: list[TimedEvent]
    since_us: int
    back_us: int | None


def departure_reports(data: ClusterData) -> Iterator[DepartureReports]:
    """Yield the reports of each departure, with the times of the node's previous and next join."""
    by_node: dict[str, list[TimedEvent]] = defaultdict(list, {node: [] for node in sorted(remote_nodes(data))})
    reported = _node_state_events(data)
    for event in sorted([*reported, *corosync_only_changes(data, reported)], key=time_or_end):
        if event.node and event.node != event.writer and has_time(event) and "remote_cache" not in event.text:
            by_node[event.node].append(event)
    for node, events in by_node.items():
        states = states_of_remote(data, node, events) if node in remote_nodes(data) else events
        yield from _group_reports(data, node, states)


def _group_reports(data: ClusterData, node: str, states: list[TimedEvent]) -> Iterator[DepartureReports]:
    """Yield the departures of `node` from `states`, the lines that call the node lost or a member, in order of time."""
    reports: list[TimedEvent] = []
    # `since_us` is the node's last join.  While `is_away` holds, the next line that calls it a member is a join.
    since_us, is_away = 0, True
    for event in states:
        time_us = event.time_us
        if event.value in LOST_STATES and "previous=unknown" in event.text:
            is_away = True  # it was fenced before it had joined
        elif event.value in LOST_STATES and not _is_single_daemon_restart(data, event, states):
            if reports and _is_new_departure(data, node, reports, event):
                yield DepartureReports(node, reports, since_us, None)
                reports, since_us = [], reports[-1].time_us + 1
            reports.append(event)
        elif event.value in MEMBER_STATES and reports and _has_rejoined(data, reports, event):
            yield DepartureReports(node, reports, since_us, time_us)
            reports, since_us, is_away = [], time_us, False
        elif event.value in MEMBER_STATES and is_away and not reports:
            since_us, is_away = time_us, False
    if reports:
        yield DepartureReports(node, reports, since_us, None)


def _has_rejoined(data: ClusterData, reports: list[TimedEvent], event: TimedEvent) -> bool:
    """Say whether `event`, which calls the node a member, shows that the node rejoined after the loss in `reports`.

    It does if it comes more than a second after the last report; a full second is enough for a daemon with a peer
    cache. Any sooner, the order of the lines is uncertain. Then corosync must show the node leaving and joining in one
    membership change, as a node does that restarted before it was missed, and no further node may report the loss in
    the next second.
    """
    time_us = event.time_us
    has_peer_cache = event.program in _DAEMONS_WITH_PEER_CACHE  # it names a peer only when that has started
    min_delay_us = ROUNDING if has_peer_cache else ROUNDING + 1
    if time_us - reports[-1].time_us >= min_delay_us:
        return True
    ids = {node_id for node_id, name in node_names(data).items() if name == event.node}
    changes = [
        {state for node_id, state in member_changes_in(other) if node_id in ids}
        for other in logged_by(data, event.writer, time_us - CLOCK_SKEW, time_us, "membership")
    ]
    later = between(_node_state_events(data), time_us, time_us + ROUNDING)
    is_after_all_losses = not any(
        other.node == event.node
        and other.value in LOST_STATES
        and all(other.writer != report.writer for report in reports)
        for other in later
    )
    has_left_and_joined = {"member", "lost"} in changes  # in one and the same membership change
    return has_left_and_joined and is_after_all_losses


@per_cluster
def _node_state_events(data: ClusterData) -> list[Event]:
    events = events_of(data, "node-state")
    return sorted(dict.fromkeys([*distinct_events(events), *distinct_events(second_losses(events))]), key=time_or_end)


def _is_single_daemon_restart(data: ClusterData, report: TimedEvent, states: list[TimedEvent]) -> bool:
    """Say whether `report` of a lost node only means that one daemon restarted there.

    The same daemon on the other nodes then reports the node as lost.
    """
    if report.program not in _DAEMONS_WITH_PEER_CACHE:
        return False
    time_us = report.time_us
    if between(events_of(data, "membership"), time_us - NEW_MEMBERSHIP, time_us + ROUNDING):
        return False
    near = between(states, time_us - NEW_MEMBERSHIP, time_us + LOSS_REPORTED)
    is_only_reporter = all(event.program == report.program for event in near if event.value in LOST_STATES)
    later = (event for event in between(near, time_us, END_OF_TIME) if event.value in MEMBER_STATES)
    return is_only_reporter and any((event.writer, event.program) == (report.writer, report.program) for event in later)


def _is_new_departure(data: ClusterData, node: str, reports: list[TimedEvent], event: TimedEvent) -> bool:
    """Say whether `event` reports a later departure of `node` than `reports`, although no return was logged.

    It never does within `NEW_MEMBERSHIP` of the last report. After that, it does in any of these cases:

    - The node has started again in between, and more than `LOSS_REPORTED` has passed.
    - The writer of `event` had not reported the loss, and `node` itself had logged the loss of the earlier reporters.
      So the node had kept running on the other side of a split.
    - More time has passed since the first report than the longest shutdown takes.
    """
    time_us, last_us = event.time_us, reports[-1].time_us
    if time_us - last_us <= NEW_MEMBERSHIP:
        return False
    until_us = time_us - NEW_MEMBERSHIP
    starts = between(written_by(data, node, ("stack-started",)), last_us, until_us)
    has_restarted = bool(starts or confirmed_start(data, node, reports, until_us)) and time_us - last_us > LOSS_REPORTED
    is_new_reporter = all(report.writer != event.writer for report in reports)
    has_kept_running = is_new_reporter and peer_losses(
        data, node, {other.writer for other in reports}, last_us, last_us
    )
    return has_restarted or bool(has_kept_running) or time_us - reports[0].time_us > longest_shutdown_us(data)


def confirmed_start(data: ClusterData, node: str, reports: Sequence[TimedEvent], until_us: int) -> TimedEvent | None:
    """Return the line, up to `until_us`, in which a writer of the loss `reports` confirms a start on `node`.

    Such a start proves that the node is back.
    """
    reporters = {report.writer for report in reports}
    results = logged_about(data, node, reports[-1].time_us + NEW_MEMBERSHIP, until_us, "action-confirmed")
    starts = (result for result in results if result.operation == "start" and result.rc == OcfRc.OK)
    return next((start for start in starts if start.writer in reporters), None)


def peer_losses(data: ClusterData, node: str, others: set[str | None], time_us: int, end_us: int) -> list[TimedEvent]:
    """Return the lines in which `node` reports the loss of one of `others`, around `time_us` and up to `end_us`.

    A loss is dropped if `node` saw one of `others` again, or restarted, before `time_us`.
    """
    kinds = ("node-state", "membership", "node-left-unclean", "stack-started")
    names = node_names(data)
    losses: list[TimedEvent] = []
    for event in timed_between(
        written_by(data, node, kinds), time_us - LOSS_REPORTED, max(end_us, time_us + ONE_MOMENT)
    ):
        changes = [(event.node, event.value)] if event.kind == "node-state" else []
        changes += [(names.get(node_id), state) for node_id, state in member_changes_in(event)]
        states = {
            state for name, state in changes if name != node and (name is None or not others.isdisjoint({name, None}))
        }
        is_before_loss = event.time_us < time_us - ROUNDING
        if event.kind == "stack-started" and not is_before_loss:
            break
        if is_before_loss and (event.kind == "stack-started" or not states.isdisjoint(MEMBER_STATES)):
            losses = []
        elif not states.isdisjoint(LOST_STATES):
            losses.append(event)
    return losses
