"""Collects *sightings*: what one log line or status shows of the state of one node at one moment.

"node02 is now lost" in the log of node01 is a sighting of node02 as LOST. Sightings can contradict each other, so each
has a `basis`, the kind of evidence. node_periods.py weighs them and joins them into periods.
"""

from bisect import bisect_right
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.configured_tolerances import longest_detection_us
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    START_OF_TIME,
    between,
    events_of,
    logged_about,
    logged_by,
    time_or_end,
    timed_events_of,
    written_by,
)
from ha_report.cluster.model.core import ACTIVE_NODE_STATES, Event, OcfRc, Source
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.membership_changes import LOST_STATES
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.time_tolerances import (
    CLOCK_SKEW,
    FENCING_PENDING,
    LOSS_REPORTED,
    NEW_MEMBERSHIP,
    ONE_COLLECTION,
    ROUNDING,
    STACK_START_OR_STOP,
)
from ha_report.history.coverage.sources import CONTROLLER_EVENTS, Coverage
from ha_report.history.log_times import corrected_time
from ha_report.history.model import AWAY_STATES, Membership
from ha_report.history.nodes.boots import Boot, boots_by_node, without_pacemaker_since
from ha_report.history.nodes.daemon_deaths import corosync_deaths
from ha_report.history.nodes.departure_reports import confirmed_start
from ha_report.history.nodes.departures import Departure, departures, is_exit_with_error
from ha_report.history.nodes.fencing import Fencing, fencings, fencings_while_away
from ha_report.history.nodes.lone_starts import is_alone
from ha_report.history.nodes.node_views import last_views, separate_memberships
from ha_report.history.nodes.partitions import departures_of_absent, is_reported_only_by_cut_off_nodes, partitions
from ha_report.history.statuses import ClusterStatus, statuses
from ha_report.history.transcripts import was_shut_down

# The words with which other nodes and the scheduler describe a member.
_ONLINE_WORDS = (
    "member",
    "active",
    "up",
    "online",
    "standby",
    "maintenance",
)
_STATE_AFTER_DEPARTURE = {
    "shutdown": Membership.SHUT_DOWN,
    "cut off": Membership.CUT_OFF,
    "fenced": Membership.FENCED,
    "lost": Membership.LOST,
    "left": Membership.LEFT,
}
_NODE_DAEMONS = ("crmd", "pacemaker-controld", "pacemakerd", "corosync", "openais", "heartbeat", "ccm")
# The kinds of evidence for a node's state (`basis`), in the order in which simultaneous ones are applied.
#   LOGGED       a line reports the change itself, such as a start, a loss or a fencing
#   REJOINED     the node came back from a departure
#   JOINED       another node logged that the node is now a member
#   MEMBER       a line implies that the node is a member, such as its election as DC
#   WRITES_LOG   the node is active, which does not prove that it has joined
#   IN_STATUS    a status, or the collector, shows the state
#   MEMBER_LIST  a list of members shows the state, or work that only a member can do
LOGGED, REJOINED, JOINED, MEMBER, WRITES_LOG, IN_STATUS, MEMBER_LIST = range(7)
_STATE_OF_WRITER = {
    "stack-started": (Membership.STARTING, LOGGED),
    "stack-stopped": (Membership.SHUT_DOWN, LOGGED),
    "fencing-of-itself": (Membership.FENCED, LOGGED),
    "dc-takeover": (Membership.ONLINE, MEMBER),
    "dc-set": (Membership.ONLINE, MEMBER),
}


class Sighting(NamedTuple):
    """An observation of a node's state at one moment.

    `order_us` is the position in the order of time. Unlike `time_us`, it is set even if the source has no time.
    """

    order_us: int
    basis: int
    time_us: int | None
    node: str
    state: Membership
    source: Source | Event | None
    boot: Boot | None = None


def node_sightings(data: ClusterData, coverage: Coverage) -> list[Sighting]:
    """Return all observations of the cluster's nodes, except unnamed ones."""
    sightings = [*_from_own_logs(data), *_from_peer_logs(data), *_from_statuses(data, coverage)]
    sightings = [sighting for sighting in sightings if not _is_unseen_by_others(data, coverage, sighting)]
    sightings += _from_corosync_deaths(data)
    sightings += _from_any_line(data, {sighting.node for sighting in sightings})
    sightings += _from_larger_sides(data, {sighting.node for sighting in sightings})
    known_names = {sighting.node for sighting in sightings}
    for configuration in configurations(data):
        known_names.update(configuration.nodes)
    for sighting in (*_from_fencing(data, coverage), *_from_fencers(data), *_from_boots(data)):
        if sighting.node in known_names:  # a fencing target need not be a cluster node
            sightings.append(sighting)
    # A node that is known only by its id has a label such as "node 2".
    named_members = {node for node in known_names.difference(data.strangers) if " " not in node}
    return _without_corosync_only_members(data, sightings, named_members)


def _without_corosync_only_members(data: ClusterData, sightings: list[Sighting], nodes: set[str]) -> list[Sighting]:
    """Return the `sightings` of `nodes`, except any that show a node as present while only corosync ran there.

    The others call a node a member as soon as its corosync has joined.
    """
    corosync_only_since_us = {node: without_pacemaker_since(data, node) for node in nodes}
    kept = []
    for sighting in sightings:
        if sighting.node not in nodes:
            continue
        if sighting.order_us < corosync_only_since_us[sighting.node] or sighting.state in AWAY_STATES:
            kept.append(sighting)
    return kept


def _from_boots(data: ClusterData) -> Iterator[Sighting]:
    for node, boots in boots_by_node(data).items():
        for boot in boots:
            yield Sighting(boot.time_us, LOGGED, boot.time_us, node, Membership.BOOTED, source=boot.source, boot=boot)


def _is_unseen_by_others(data: ClusterData, coverage: Coverage, sighting: Sighting) -> bool:
    """Say whether `sighting` shows a node as online that the others have not seen yet, and so has not rejoined."""
    return sighting.state is Membership.ONLINE and is_alone(data, coverage, sighting.node, sighting.order_us)


def _sighting_from(event: Event, node: str, state: Membership, basis: int, time_us: int | None) -> Sighting:
    return Sighting(
        order_us=time_us or START_OF_TIME, basis=basis, time_us=time_us, node=node, state=state, source=event
    )


def _from_own_logs(data: ClusterData) -> Iterator[Sighting]:
    """Yield the states that each node's own log shows; lines without a time count as the oldest."""
    for event in events_of(data, *_STATE_OF_WRITER, *CONTROLLER_EVENTS):
        if event.writer:
            state, basis = _state_of_writer(data, event)
            yield _sighting_from(event, event.writer, state, basis, corrected_time(data, event)[0])
    latest = {event.writer: event for event in events_of(data, "membership", "stack-started")}
    for node, event in latest.items():
        if node and event.kind == "membership":  # where there is only corosync's log
            yield _sighting_from(event, node, Membership.ONLINE, MEMBER, event.time_us)
    for file in data.inputs:
        # A remote node never runs the cluster stack.
        if file.node and file.marks_stopped_cluster and file.node not in remote_nodes(data):
            yield Sighting(
                END_OF_TIME,
                IN_STATUS,
                time_us=None,
                node=file.node,
                state=Membership.OFFLINE,
                source=Source(file.path, 1),
            )
    for view in separate_memberships(data) or ():
        yield Sighting(
            END_OF_TIME, MEMBER_LIST, time_us=None, node=view.node, state=Membership.CUT_OFF, source=view.seen.source
        )


def _state_of_writer(data: ClusterData, event: Event) -> tuple[Membership, int]:
    """Return the state of the node that logged `event`, and the kind of evidence."""
    if is_exit_with_error(event):
        return Membership.OFFLINE, LOGGED
    is_idle_dc = event.kind == "controller-state" and "-> S_IDLE" in event.text  # only the DC gets there
    if is_idle_dc or _is_probe_after_start(data, event):
        return Membership.ONLINE, MEMBER
    return _STATE_OF_WRITER.get(event.kind, (Membership.ONLINE, WRITES_LOG))


def _is_probe_after_start(data: ClusterData, event: Event) -> bool:
    """Say whether `event` is a probe on a node whose cluster has just started.  Only a node that has joined is probed."""
    is_probe = (event.kind, event.operation, event.interval_ms) == ("operation-result", "monitor", 0)
    if not is_probe or event.time_us is None:
        return False
    return bool(logged_by(data, event.writer, event.time_us - STACK_START_OR_STOP, event.time_us, "stack-started"))


def _from_corosync_deaths(data: ClusterData) -> Iterator[Sighting]:
    """Yield an offline sighting for each death of corosync that no other node reports as a loss."""
    for death in corosync_deaths(data):
        time_us = death.time_us
        states = logged_about(
            data, death.writer, time_us - LOSS_REPORTED, time_us + longest_detection_us(data), "node-state"
        )
        if death.writer and not any(event.value in LOST_STATES for event in states):
            yield _sighting_from(death, death.writer, Membership.OFFLINE, LOGGED, time_us)


def _from_peer_logs(data: ClusterData) -> Iterator[Sighting]:
    """Yield the joins, departures and returns of nodes, as the other nodes and the scheduler logged them."""
    all_departures = departures_of_absent(data)
    # The joins after which a node left again within the same second.
    gone_again = {
        (departure.node, departure.time_us) for departure in all_departures if departure.since_us == departure.time_us
    }
    for event in events_of(data, "node-state", "online-status"):
        if event.node and event.value in _ONLINE_WORDS and (event.node, event.time_us) not in gone_again:
            has_joined = event.kind == "node-state" and event.writer not in (None, event.node)
            basis = JOINED if has_joined else MEMBER
            yield _sighting_from(event, event.node, Membership.ONLINE, basis, event.time_us)
        elif event.node and event.time_us is None and event.value in ("lost", "dead"):
            yield _sighting_from(event, event.node, Membership.LOST, LOGGED, None)
    for departure in all_departures:
        yield _sighting_from(
            departure.reports[0], departure.node, _STATE_AFTER_DEPARTURE[departure.kind], LOGGED, departure.time_us
        )
        if departure.back_us is not None and (departure.node, departure.back_us) not in gone_again:
            yield Sighting(
                departure.back_us, REJOINED, departure.back_us, departure.node, state=Membership.ONLINE, source=None
            )
        elif result := _result_after_loss(data, departure):
            yield _sighting_from(result, departure.node, Membership.ONLINE, MEMBER_LIST, result.time_us)


def _result_after_loss(data: ClusterData, departure: Departure) -> Event | None:
    """Return a successful operation on the node of `departure` after the loss, if no line reports the node's return.

    One side of a split can lose a remote node while the other keeps it.
    """
    if departure.back_us is not None:
        return None
    if departure.node not in remote_nodes(data):
        return confirmed_start(data, departure.node, departure.reports, END_OF_TIME - 1)
    if departure.kind != "lost":
        return None
    reporters = {report.writer for report in departure.reports}
    results = logged_about(data, departure.node, departure.time_us + CLOCK_SKEW, END_OF_TIME - 1, "operation-result")
    return next((result for result in results if result.rc == OcfRc.OK and result.writer not in reporters), None)


def _from_fencing(data: ClusterData, coverage: Coverage) -> Iterator[Sighting]:
    """Yield a sighting for each time that the scheduler declared a node unclean, and for each successful fencing."""
    for event in timed_events_of(data, "node-unclean"):
        if not event.node or _is_from_former_dc(data, event):
            continue
        writer_never_saw_node = _has_not_seen_peer(data, event)
        is_partial_view = writer_never_saw_node or _writer_lacks_quorum(data, event)
        if is_partial_view and coverage.is_logged(event.node, event.time_us):
            continue  # the node's own log knows better than a partition without quorum, or a node that has just started
        if writer_never_saw_node and _was_just_seen_online(data, event.node, event.time_us):
            continue  # the files of that node were only collected a little earlier
        yield _sighting_from(event, event.node, Membership.UNCLEAN, LOGGED, event.time_us)
    for fencing in fencings(data):
        since_us = fencing.end_us - FENCING_PENDING  # a status dates it by its result, which can follow the boot
        is_back = fencing.is_from_status_only and logged_by(
            data, fencing.node, since_us, fencing.end_us, "stack-started"
        )
        if fencing.succeeded and not (is_back or _is_result_after_restart(data, fencing)):
            yield _sighting_from(fencing.results[0], fencing.node, Membership.FENCED, LOGGED, fencing.end_us)


def _writer_lacks_quorum(data: ClusterData, event: TimedEvent) -> bool:
    """Say whether the node that wrote `event` reported a lack of quorum at the same moment."""
    reports = between(events_of(data, "no-quorum"), event.time_us - ROUNDING, event.time_us + ROUNDING)
    return any(report.writer == event.writer for report in reports)


def _from_fencers(data: ClusterData) -> Iterator[Sighting]:
    """Yield an online sighting for a fenced node that later fences another node.

    The fencing history in a status does not list a node's return.
    """
    fenced_us: dict[str | None, int] = {}
    for fencing in (each for each in fencings(data) if each.succeeded and each.is_from_status_only):
        fenced_us[fencing.node] = fencing.end_us
        was_fenced_before = fencing.end_us - fenced_us.get(fencing.fenced_by, END_OF_TIME) > FENCING_PENDING
        if fencing.fenced_by and was_fenced_before:
            yield _sighting_from(fencing.results[0], fencing.fenced_by, Membership.ONLINE, MEMBER_LIST, fencing.end_us)


def _is_from_former_dc(data: ClusterData, event: TimedEvent) -> bool:
    """Say whether the scheduler logged `event` on a node that had just accepted another DC.

    Nobody acts on the result of such a run.
    """
    since_us = event.time_us - NEW_MEMBERSHIP
    changes = logged_by(data, event.writer, since_us, event.time_us, "dc-set", "dc-unset", "dc-takeover")
    if not changes or changes[-1].kind != "dc-set":
        return False
    is_before = changes[-1].time_us < event.time_us or (
        changes[-1].file == event.file and changes[-1].line < event.line
    )
    return is_before and event.writer is not None and changes[-1].node != event.writer


def _has_not_seen_peer(data: ClusterData, event: TimedEvent) -> bool:
    """Say whether the writer of `event` has not seen `event.node` since the writer's cluster started."""
    writer_events = written_by(data, event.writer, ("node-state", "stack-started"))
    end = bisect_right(writer_events, event.time_us, key=time_or_end)
    for index in reversed(range(end)):
        earlier = writer_events[index]
        if earlier.kind == "stack-started":
            return True
        if earlier.node == event.node:
            return False
    return False


def _was_just_seen_online(data: ClusterData, node: str, time_us: int) -> bool:
    """Say whether the own status of `node`, collected at about `time_us` or later, shows a member with quorum."""
    views = (view for view in last_views(data) if view.node == node and view.snapshot.cluster.quorum)
    return any(view.shows_itself_as_member and view.is_after(time_us - ONE_COLLECTION) for view in views)


def _is_result_after_restart(data: ClusterData, fencing: Fencing) -> bool:
    """Say whether the target of `fencing` had already started again, and logged the result of that very fencing."""
    node, end_us = fencing.node, fencing.end_us
    is_logged = any(result.writer == node and result.time_us == end_us for result in fencing.results)
    return is_logged and bool(logged_by(data, node, end_us - NEW_MEMBERSHIP, end_us, "stack-started"))


def _from_statuses(data: ClusterData, coverage: Coverage) -> Iterator[Sighting]:
    """Yield a sighting for each node in each status, except where the status may predate the node's join."""
    for status in statuses(data):
        members = {node for node, text in status.node_states.items() if text.startswith(ACTIVE_NODE_STATES)}
        cut_off = _cut_off_among(data, members, status.order_us)
        for node, text in status.node_states.items():
            if node in members and node in remote_nodes(data) and _is_connecting(status, node):
                continue
            state = Membership.CUT_OFF if node in cut_off else _membership_of(text)
            if state is Membership.OFFLINE and was_shut_down(data, status.snapshot, node):
                state = Membership.SHUT_DOWN
            if state is None:
                continue
            is_scheduler_input = bool(status.snapshot.input_name)
            is_before_first_election = state == Membership.UNCLEAN and not members
            may_be_joining = state != Membership.ONLINE and (is_scheduler_input or is_before_first_election)
            if may_be_joining and coverage.is_logged(node, status.order_us):
                continue  # the node's own log shows its state better
            yield Sighting(status.order_us, IN_STATUS, status.time_us, node=node, state=state, source=status.source)


def _is_connecting(status: ClusterStatus, node: str) -> bool:
    """Say whether `status` shows the remote `node` as online although the connection resource has not started yet."""
    return any(row.id == node and row.role in ("Starting", "Stopped") for row in status.snapshot.resources)


def _cut_off_among(data: ClusterData, members: set[str], time_us: int) -> set[str]:
    """Return which of `members`, the online nodes of a status taken at `time_us`, are in fact cut off.

    A status from the losing side of a partition still shows that side as online. The losing nodes are the partition's
    `cut_off`; failing that, the lost nodes that were fenced; failing that, all lost nodes. The result is empty if there
    is no partition at that time, or unless `members` are on exactly one side.
    """
    for partition in reversed(partitions(data)):
        if partition.begin_us <= time_us <= (partition.end_us or END_OF_TIME):
            is_one_side = sum(not members.isdisjoint(side) for side in partition.sides) == 1
            lost = {departure.node for departure in partition.departures}
            fenced = {
                attempt.node for attempt in fencings_while_away(data, partition.begin_us, time_us) if attempt.succeeded
            }
            lost_and_fenced = lost & fenced
            cut_off = set(partition.cut_off) or lost_and_fenced or lost
            return members & cut_off if is_one_side else set()
    return set()


def _membership_of(text: str) -> Membership | None:
    """Return the membership state for `text`, a node's state from a status, in lower case."""
    if text.startswith(ACTIVE_NODE_STATES):
        return Membership.ONLINE
    for state in (Membership.UNCLEAN, Membership.OFFLINE, Membership.PENDING):
        if state.value in text:
            return state
    return None


def _from_any_line(data: ClusterData, seen: set[str]) -> Iterator[Sighting]:
    """Yield an online sighting for each node not in `seen` whose daemons logged anything, or that ran an operation."""
    for event in data.event_rows:
        if event.writer in seen and event.node in seen:
            continue
        active = []
        if event.program in _NODE_DAEMONS:
            active.append(event.writer)
        if event.kind in ("operation-result", "action-confirmed"):
            active.append(event.node)
        for node in active:
            if node and node not in seen:
                seen.add(node)
                yield _sighting_from(event, node, Membership.ONLINE, WRITES_LOG, None)


def _from_larger_sides(data: ClusterData, seen: set[str]) -> Iterator[Sighting]:
    """Yield an online sighting for each node not in `seen` that stayed in the cluster when another was cut off."""
    for departure in departures(data):
        if departure.node not in seen and is_reported_only_by_cut_off_nodes(data, departure):
            yield _sighting_from(departure.reports[0], departure.node, Membership.ONLINE, WRITES_LOG, None)
