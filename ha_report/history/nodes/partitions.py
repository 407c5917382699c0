"""Finds the periods in which the cluster was partitioned, and whether quorum is lacking at the end of the files.

A partition is made from the departures of the kind "cut off" that happened at about the same time. Its *sides* are the
groups of nodes that still saw each other. Each side reports the other as lost, so this module also decides which of
these departures count: those of the side that was *cut off*, which is the smaller one or the one without quorum.
"""

from bisect import bisect_left, bisect_right
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import properties_of
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    START_OF_TIME,
    TimeIndex,
    between,
    distinct_events,
    events_of,
    logged_by,
    timed_events_of,
)
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import ACTIVE_NODE_STATES, Event
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES, node_names
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.time_order import is_after
from ha_report.cluster.time_tolerances import (
    CAUSE_TO_SPLIT,
    CLOCK_SKEW,
    LOSS_REPORTED,
    NEW_MEMBERSHIP,
    ONE_MOMENT,
    PROPAGATION_DELAY,
    ROUNDING,
)
from ha_report.common.numerals import natural_sort_key
from ha_report.common.time_bounds import is_later
from ha_report.history.coverage.lone_views import alone_until_us
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.nodes.boots import boots_by_node
from ha_report.history.nodes.departures import Departure, departures
from ha_report.history.nodes.fencing import fencings_while_away
from ha_report.history.nodes.own_views import has_unjoined_view
from ha_report.history.nodes.signs_of_life import last_event_logged_by
from ha_report.history.statuses import ClusterStatus, statuses


class Partition(NamedTuple):
    """A period in which the cluster was split."""

    departures: tuple[Departure, ...]
    sides: tuple[tuple[str, ...], ...]  # nodes that saw each other, the largest side first
    begin_us: int
    end_us: int | None
    without_quorum: tuple[str, ...]  # nodes that lost quorum
    active_twice_events: tuple[Event, ...]  # the scheduler's reports that a resource is active twice
    lacks_nodes: bool = False  # others had left before, so all sides may have lost quorum

    @property
    def cut_off(self) -> tuple[str, ...]:
        """Return the nodes of the smaller side, or of the side that lost quorum; none if the sides are equal."""
        for side in self.sides[1:]:
            if len(side) < len(self.sides[0]):
                return side
        losers = [side for side in self.sides if set(side) & set(self.without_quorum)]
        return losers[0] if len(losers) == 1 and not self.lacks_nodes else ()


def is_reported_only_by_cut_off_nodes(data: ClusterData, departure: Departure) -> bool:
    """Say whether every node that reports `departure` was cut off, so that the loss is only that side's view."""
    return bool(_partitions_of_reporters(data, departure))


def _partitions_of_reporters(data: ClusterData, departure: Departure) -> list[Partition]:
    """Return the partitions around the time of `departure` in which all reporting nodes were cut off."""
    writers = {event.writer for event in departure.reports}
    all_partitions, begin = partitions(data), attrgetter("begin_us")
    first = bisect_left(all_partitions, departure.time_us - LOSS_REPORTED, key=begin)
    near = all_partitions[first : bisect_right(all_partitions, departure.time_us + LOSS_REPORTED, key=begin)]
    return [partition for partition in near if writers <= set(partition.cut_off)]


def departures_from_cluster(data: ClusterData) -> list[Departure]:
    """Return all departures, except those that the losing side of a partition reported of the other side.

    The losing side is the one that was cut off or, failing that, fenced. If node3 is cut off from node1 and node2, all
    three are reported as gone, and only the departure of node3 is kept. If no side lost, all are kept.
    """
    stayed: set[int] = set()
    for partition in partitions(data):
        losing_side = partition.cut_off or _fenced_side(data, partition)
        if losing_side:
            stayed.update(id(departure) for departure in partition.departures if departure.node not in losing_side)
    return [departure for departure in departures(data) if id(departure) not in stayed]


@per_cluster
def departures_of_absent(data: ClusterData) -> list[Departure]:
    """Return the departures of the nodes that were really absent, in order of time.

    This is `departures_from_cluster` with two corrections. Departures of the kind "lost" that only cut-off nodes saw
    are dropped (`_is_lost_by_cut_off`). And a cut-off node that nobody reported as gone, as when only its own log is
    available, gets a departure, copied from the partition's first one.
    """
    absent = [departure for departure in departures_from_cluster(data) if not _is_lost_by_cut_off(data, departure)]
    for partition in partitions(data):
        unreported = set(partition.cut_off) - {departure.node for departure in partition.departures}
        absent += (partition.departures[0]._replace(node=node) for node in sorted(unreported))
    return sorted(absent, key=attrgetter("time_us"))


def _is_lost_by_cut_off(data: ClusterData, departure: Departure) -> bool:
    """Say whether `departure` is a loss only in the eyes of nodes that were cut off.

    The lost node must also have been seen again, or the other side must have reported the cut-off nodes as gone.
    """
    if departure.kind != "lost":
        return False
    for partition in _partitions_of_reporters(data, departure):
        was_seen_again = departure.back_us is not None
        if was_seen_again or any(other.node in partition.cut_off for other in partition.departures):
            return True
    return False


def _fenced_side(data: ClusterData, partition: Partition) -> tuple[str, ...]:
    """Return the side of `partition` on which a node was fenced right after the split; empty unless just one was."""
    fencings = fencings_while_away(data, partition.begin_us, partition.end_us)
    fenced = {
        fencing.node
        for fencing in fencings
        if fencing.succeeded and fencing.end_us - partition.begin_us <= LOSS_REPORTED
    }
    sides = [side for side in partition.sides if fenced & set(side)]
    return sides[0] if len(sides) == 1 else ()


@per_cluster
def partitions(data: ClusterData) -> tuple[Partition, ...]:
    """Return the partitions in order of time."""
    cut_off = (departure for departure in departures(data) if departure.kind == "cut off")
    groups = in_runs(cut_off, _is_same_partition)
    return tuple(_build_partition(data, tuple(group)) for group in groups)


def _is_same_partition(group: list[Departure], departure: Departure) -> bool:
    """Say whether `departure` belongs to the split in `group`: soon after the start, and before all nodes were back."""
    has_ended = all(earlier.back_us and earlier.back_us + CLOCK_SKEW < departure.time_us for earlier in group)
    return not has_ended and departure.time_us - group[0].time_us <= LOSS_REPORTED


def _build_partition(data: ClusterData, group: tuple[Departure, ...]) -> Partition:
    """Return the partition made of the departures in `group`, which lasts until the last reported return."""
    begin = min(departure.time_us for departure in group)
    return_times = [departure.back_us for departure in group if departure.back_us is not None]
    end = max(return_times) if return_times else None
    if end is None:
        quorum_until = active_twice_until = begin + LOSS_REPORTED
    else:
        quorum_until = end
        active_twice_until = end + LOSS_REPORTED
    quorum = between(events_of(data, "quorum"), begin - LOSS_REPORTED, quorum_until)
    lost = tuple(dict.fromkeys(event.writer for event in quorum if event.value in NO_QUORUM_VALUES and event.writer))
    return Partition(
        departures=group,
        sides=_sides(group, _nodes_on_reporters_side(data, group)),
        begin_us=begin,
        end_us=end,
        without_quorum=tuple(name for name in lost if not _regained_quorum_at_once(data, name, begin)),
        active_twice_events=tuple(distinct_events(between(events_of(data, "active-twice"), begin, active_twice_until))),
        lacks_nodes=_away_times(data).touches(begin, begin),
    )


@per_cluster
def _away_times(data: ClusterData) -> TimeIndex[Departure]:
    """Return the departures of voting nodes, other than by a partition, each until the node was back."""
    away = (each for each in departures(data) if each.kind != "cut off" and each.node not in remote_nodes(data))
    return TimeIndex(away, lambda each: (each.time_us + NEW_MEMBERSHIP, each.back_us or END_OF_TIME))


def _regained_quorum_at_once(data: ClusterData, node: str, begin_us: int) -> bool:
    """Say whether `node` lost quorum at `begin_us` only until the new membership was complete, as with Heartbeat."""
    last = logged_by(data, node, begin_us - LOSS_REPORTED, begin_us + PROPAGATION_DELAY, "quorum")[-1:]
    return any(event.value in ("(re)attained", "acquired", "primary") for event in last)


def _nodes_on_reporters_side(data: ClusterData, group: tuple[Departure, ...]) -> dict[str, str]:
    """Map each node that corosync lists in the same membership as the reporter of a loss to that reporter."""
    names = node_names(data)
    reporter_by_node: dict[str, str] = {}
    loss_time_by_writer = {report.writer: departure.time_us for departure in group for report in departure.reports}
    for writer, time_us in loss_time_by_writer.items():
        near = logged_by(data, writer, time_us - ONE_MOMENT, time_us + ROUNDING, "membership")
        lists = [event.value_text for event in near if "Members[" in event.text]
        if writer and lists:
            reporter_by_node |= {names[node_id]: writer for node_id in lists[-1].split() if node_id in names}
    return reporter_by_node


def _sides(group: tuple[Departure, ...], companions: dict[str, str]) -> tuple[tuple[str, ...], ...]:
    """Return the sides of the partition `group`, largest first: sets of nodes that did not lose each other.

    `companions` maps a node to a reporter in the same membership. It places the nodes that no report mentions.
    """
    lost_pairs = {
        frozenset((departure.node, event.writer)) for departure in group for event in departure.reports if event.writer
    }
    writers = {event.writer for departure in group for event in departure.reports}
    # Nodes with a log come first: only they show who is on which side.
    names = sorted({*pair for pair in lost_pairs}, key=lambda name: (name not in writers, natural_sort_key(name)))
    sides: list[list[str]] = []
    for name in names:
        side = next((side for side in sides if all(frozenset((name, other)) not in lost_pairs for other in side)), None)
        if side is None:
            sides.append([name])
        else:
            side.append(name)
    for side in sides:
        side += [node for node, writer in companions.items() if writer in side and node not in names]
    ordered = (tuple(sorted(side, key=natural_sort_key)) for side in sides)
    return tuple(sorted(ordered, key=lambda side: (-len(side), natural_sort_key(side[0]))))


def stops_without_quorum(data: ClusterData) -> bool:
    """Say whether a partition without quorum stops managing resources normally: any no-quorum-policy but "ignore"."""
    return properties_of(data).get("no-quorum-policy", "stop") != "ignore"


def links_lost(data: ClusterData, time_us: int) -> list[Event]:
    """Return the links that went down just before `time_us`."""
    near = between(events_of(data, "link-state", "nic-link"), time_us - CAUSE_TO_SPLIT, time_us + ROUNDING)
    return [
        event
        for event in distinct_events(near)
        if event.value_text.lower() in ("down", "dead", "faulty", "lost", "unavailable")
    ]


def is_blocked_by_lost_quorum(data: ClusterData) -> bool:
    """Say whether the files end with a partition that starts nothing for lack of quorum."""
    if _has_quorum(data) is not False or ignores_quorum(data):
        return False
    inquorate = [status for status in statuses(data) if status.snapshot.cluster.quorum is False]
    is_regained = bool(inquorate) and quorum_regained_us(data, inquorate[-1]) is not None
    return not is_regained and not _has_partition_healed(data)


def quorum_regained_us(data: ClusterData, status: ClusterStatus) -> int | None:
    """Return when a member of the inquorate `status` regained quorum; None if none is known to have.

    The member's last report must be that it has quorum. If another member's last report is a loss of quorum, the first
    one's log must also go on beyond that loss. Otherwise its log may just end too early to show the same loss.
    """
    if status.time_us is None:
        return None
    since_us = status.order_us + ROUNDING
    members = [node for node, state in status.node_states.items() if state.startswith(ACTIVE_NODE_STATES)]
    by_node = {node: logged_by(data, node, since_us, END_OF_TIME - 1, "quorum") for node in members}
    last_reports = {node: reports[-1] for node, reports in by_node.items() if reports}
    losses = {node: report.time_us for node, report in last_reports.items() if report.value in NO_QUORUM_VALUES}
    lost_us = max(losses.values(), default=START_OF_TIME)
    for node in last_reports:
        last_line = last_event_logged_by(data, node, END_OF_TIME - 1)
        has_outlived_losses = not losses or (
            last_line is not None and is_later(last_line.time_us, lost_us + CLOCK_SKEW)
        )
        if node not in losses and has_outlived_losses:
            return next(report.time_us for report in by_node[node] if report.value not in NO_QUORUM_VALUES)
    return None


def is_quorum_known(data: ClusterData) -> bool:
    """Say whether a status output of the cluster or of corosync shows whether there is quorum."""
    return _has_quorum(data) is not None


def _has_quorum(data: ClusterData) -> bool | None:
    """Say whether the cluster has quorum at the end of the files; None if that is unknown.

    1. corosync's own status decides if nothing else tells, or if it was pasted below the last log line on quorum. One
       quorate node is enough.
    2. If no status output shows quorum either way: False if the node started without quorum and is still blocked, and
       None if the node that last reported a lack of quorum has booted since.
    3. Otherwise `data.cluster.quorum` holds.
    """
    quorate_values = {file.facts.quorate for file in data.facts if isinstance(file.facts, StackFacts)} - {None}
    if quorate_values and (data.cluster.quorum is None or _is_pasted_below_logs(data)):
        return True in quorate_values
    if all(snapshot.cluster.quorum is None for snapshot in data.snapshots):
        if _has_started_without_quorum(data) or node_awaiting_stopped_peers(data):
            return False
        if data.cluster.quorum is False and _has_booted_since_quorum_report(data):
            return None
    return data.cluster.quorum


def _has_booted_since_quorum_report(data: ClusterData) -> bool:
    """Say whether the last node to report on quorum has booted since, so that the report no longer holds."""
    reports = timed_events_of(data, "quorum", "no-quorum")
    if not reports:
        return False
    last = reports[-1]
    return any(boot.time_us > last.time_us for boot in boots_by_node(data).get(str(last.writer), ()))


@per_cluster
def _has_started_without_quorum(data: ClusterData) -> bool:
    """Say whether the only node with a log is still blocked for lack of quorum.

    A node that starts without quorum logs no loss of quorum.
    """
    blocked = [event for event in timed_events_of(data, "no-quorum") if "disabled" in event.value_text]
    if not blocked or coverage_of(data).nodes != [blocked[-1].writer]:
        return False
    [node], time_us = coverage_of(data).nodes, blocked[-1].time_us
    has_stopped = logged_by(data, node, time_us, END_OF_TIME, "stack-stopped", "stack-started")
    return alone_until_us(data, node, time_us) == END_OF_TIME and not has_stopped


@per_cluster
def node_awaiting_stopped_peers(data: ClusterData) -> str | None:
    """Return the node that has no DC yet and waits for all members, while the cluster is stopped on all other nodes.

    Until a DC is elected, a status says nothing about quorum.
    """
    waits = timed_events_of(data, "quorum-waiting")
    if not waits or not has_unjoined_view(data):
        return None
    node, time_us = str(waits[-1].writer), waits[-1].time_us
    listed = {row.name for snapshot in data.snapshots for row in snapshot.unjoined_nodes}
    stopped = {file.node for file in data.current_inputs if file.marks_stopped_cluster}
    is_waiting = alone_until_us(data, node, time_us) == END_OF_TIME
    return node if is_waiting and listed - stopped == {node} else None


def _is_pasted_below_logs(data: ClusterData) -> bool:
    """Say whether a paste has corosync's status below the last log line on quorum, and no other status shows quorum."""
    reports = events_of(data, "quorum")
    if not reports or any(snapshot.cluster.quorum is not None for snapshot in data.snapshots):
        return False
    last = reports[-1]
    outputs = (file.facts for file in data.facts if isinstance(file.facts, StackFacts) and file.file == last.file)
    lines = [output.sources["quorate"].line for output in outputs if "quorate" in output.sources]
    return last.file not in data.collected and any(line > last.line for line in lines)


@per_cluster
def ignores_quorum(data: ClusterData) -> bool:
    """Say whether a partition without quorum goes on, by the configuration or else by what the scheduler logs."""
    if policy := properties_of(data).get("no-quorum-policy"):
        return policy == "ignore"
    events = events_of(data, "setup-policy", "no-quorum")
    logged = [event for event in events if "uorum: " in event.text or "management disabled" in event.text]
    return bool(logged) and logged[-1].value_text.lower().startswith("ignore")


def _has_partition_healed(data: ClusterData) -> bool:
    """Say whether the last quorum event is from the cut-off side of a partition that has since ended."""
    if any(snapshot.cluster.quorum is not None for snapshot in data.snapshots):
        return False
    reports = events_of(data, "quorum")
    if not reports:
        return False
    last = reports[-1]
    return any(
        partition.end_us is not None and last.writer in partition.cut_off and not is_after(last, partition.end_us)
        for partition in partitions(data)
    )
