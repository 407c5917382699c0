"""Finds the parts of a node's history in which the node was not a member; each part becomes one absence.

The history has a period for each state of a node. In online, lost, fenced, booted, starting, online, the four in the
middle form one *run* (`AwayPeriods`). A long gap in the logs can split a run, as the node may have been back meanwhile.
"""

from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex, events_of, logged_about
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import NEW_MEMBERSHIP, ROUNDING, SETTLED
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.model import Membership, NodePeriod, begin_order
from ha_report.history.nodes.boots import boots_by_node
from ha_report.history.nodes.partitions import Partition, partitions
from ha_report.history.nodes.signs_of_life import last_event_logged_by
from ha_report.history.periods import history_of

_INCONCLUSIVE_STATES = (Membership.STARTING, Membership.PENDING, Membership.UNKNOWN, Membership.UNCLEAN)
_LAYER_START_MESSAGES = ("Corosync Cluster ", "Starting heartbeat")


class AwayPeriods(NamedTuple):
    """Consecutive periods in which a node was not a member, with the preceding and the following period."""

    before: NodePeriod | None
    periods: tuple[NodePeriod, ...]
    after: NodePeriod | None
    joined_us: int  # when it had last become a member; 0 if that is not known


def away_periods(data: ClusterData, node: str) -> Iterator[AwayPeriods]:
    """Yield each run of periods in which `node` was not a member, beginning at the first that proves an absence."""
    periods = history_of(data).nodes.get(node, ())
    indexes = range(len(periods))
    joined_us = START_OF_TIME
    for is_member, group in groupby(indexes, key=lambda index: _is_member(data, periods[index])):
        run = list(group)  # indexes into `periods`; below, gaps in the logs split a run into parts
        if is_member:
            if periods[run[0]].is_exact or _is_in_own_log(data, periods[run[0]]):
                joined_us = periods[run[0]].begin_us or joined_us
            continue
        for part in in_runs(run, lambda earlier, index: not _follows_gap(data, periods[earlier[-1]], periods[index])):
            first = next((index for index in part if _begins_absence(data, periods, index)), None)
            if first is None:
                continue
            away = tuple(periods[first : part[-1] + 1])
            after = periods[part[-1] + 1] if part[-1] + 1 < len(periods) else None
            before = periods[first - 1] if first else None
            if first == part[0] != run[0]:  # the preceding period lies before a gap in the logs
                before = None
            if part[-1] != run[-1]:  # nothing shows whether it came back
                unseen_us = begin_order(away[-1]) + SETTLED
                after = NodePeriod(node, Membership.UNKNOWN, unseen_us, None, is_exact=False, source=None)
            yield AwayPeriods(before, away, after, joined_us)


def _follows_gap(data: ClusterData, last: NodePeriod, period: NodePeriod) -> bool:
    """Say whether `period` is a new departure or boot after a gap in the logs since the period `last`.

    The absent node may have rejoined unseen during that gap.
    """
    if last.begin_us is None or period.begin_us is None or not period.is_exact:
        return False
    is_departure = period.state in (Membership.FENCED, Membership.LOST, Membership.SHUT_DOWN)
    is_new_boot = period.state is Membership.BOOTED and last.state not in (Membership.FENCED, Membership.SHUT_DOWN)
    if is_new_boot and _was_down_since(data, period, last.begin_us):
        return False
    return (is_departure or is_new_boot) and coverage_of(data).has_long_gap(last.begin_us, period.begin_us)


def _was_down_since(data: ClusterData, booted: NodePeriod, time_us: int) -> bool:
    """Say whether the boot before the period `booted` is known, and had ended by `time_us`."""
    boots = (boot for boot in boots_by_node(data).get(booted.node, ()) if boot.time_us == booted.begin_us)
    return any(boot.previous_us and boot.last_us and boot.last_us <= time_us for boot in boots)


def _is_in_own_log(data: ClusterData, period: NodePeriod) -> bool:
    """Say whether the node of `period` wrote a log line just as `period` began.

    The view of other nodes can be out of date.
    """
    if period.begin_us is None:
        return False
    line = last_event_logged_by(data, period.node, period.begin_us)
    return line is not None and line.time_us == period.begin_us


def _is_member(data: ClusterData, period: NodePeriod) -> bool:
    """Say whether a node was a member.  In a split with equal sides, the nodes of both sides count as members."""
    if period.state != Membership.CUT_OFF:
        return period.state == Membership.ONLINE
    splits = _partition_index(data).overlapping(period.begin_us or START_OF_TIME, period.end_us or END_OF_TIME)
    return not any(period.node in _absent_nodes(partition) for partition in splits)


def _absent_nodes(partition: Partition) -> tuple[str, ...]:
    """Return the nodes that `partition` cut off.

    A log without host names shows no sides, only the one node that was lost.
    """
    lost = {departure.node for departure in partition.departures}
    return tuple(lost) if len(lost) == 1 and not partition.sides else partition.cut_off


def _begins_absence(data: ClusterData, periods: Sequence[NodePeriod], index: int) -> bool:
    """Say whether `periods[index]` proves that the node was away.

    - Starting: only if the node was online just before, and corosync or Heartbeat starts. It then went down unnoticed.
    - Unclean: only as the last period, and unless the status says "UNCLEAN (online)". A member is unclean, too, while
      it waits to be fenced.
    - Booted, as the first period: only if the node is never online afterwards. Otherwise the logs just begin with a
      boot.
    - Pending and unknown never do, and all other states always do.
    """
    period = periods[index]
    if period.state == Membership.STARTING:
        return (
            index > 0 and periods[index - 1].state == Membership.ONLINE and period.source in _cluster_layer_starts(data)
        )
    if period.state == Membership.UNCLEAN:
        return index == len(periods) - 1 and not is_shown_online(data, period.node)
    if period.state == Membership.BOOTED and index == 0:
        return all(later.state != Membership.ONLINE for later in periods)
    return period.state not in _INCONCLUSIVE_STATES


def is_only_in_fencing_history(data: ClusterData, run: AwayPeriods) -> bool:
    """Say whether nothing shows the absence `run` but a fencing at a time that no log covers."""
    first, *later = run.periods
    history = history_of(data)
    if first.state != Membership.FENCED or any(
        coverage_of(data).is_logged(node, first.begin_us) for node in history.nodes
    ):
        return False
    return all(map(_is_merely_unseen, later))


def _is_merely_unseen(period: NodePeriod) -> bool:
    """Say whether `period` shows only that another node, which had just started, had not seen this one yet."""
    return period.state == Membership.UNKNOWN or (period.state == Membership.UNCLEAN and not period.is_exact)


def is_shown_online(data: ClusterData, node: str) -> bool:
    """Say whether the last status lists a node as "UNCLEAN (online)": a member that is to be fenced."""
    return any(row.name == node and "(online)" in row.lowercase_state for row in data.nodes)


@per_cluster
def _partition_index(data: ClusterData) -> TimeIndex[Partition]:
    return TimeIndex(partitions(data), lambda item: (item.begin_us, item.end_us or END_OF_TIME))


@per_cluster
def _cluster_layer_starts(data: ClusterData) -> set[Source]:
    """Return the lines that report a start of corosync or Heartbeat, as opposed to a start of Pacemaker."""
    starts = events_of(data, "stack-started")
    return {
        Source(event.file, event.line)
        for event in starts
        if any(words in event.text for words in _LAYER_START_MESSAGES)
    }


def absence_end_times(runs: Sequence[AwayPeriods]) -> Iterator[int]:
    """Yield when each of `runs` ended.  The end times divide a node's events among the absences."""
    for run in runs:
        end_us = run.after.begin_us if run.after else None
        yield end_us or END_OF_TIME


def split_by_absence[Row](ends_us: list[int], rows: Sequence[Row], time_of: Callable[[Row], int]) -> list[list[Row]]:
    """Return the rows of each absence, split at `ends_us`.  An extra list has the rows after the last absence."""
    buckets: list[list[Row]] = [[] for _ in range(len(ends_us) + 1)]
    for row in rows:
        buckets[bisect_left(ends_us, time_of(row))].append(row)
    return buckets


def just_before_rejoin_us(run: AwayPeriods) -> int | None:
    """Return the last time that surely precedes the node's return; None if that is not known."""
    return run.after.begin_us - ROUNDING if run.after and run.after.begin_us else None


def prompt_return_us(data: ClusterData, last: NodePeriod, after: NodePeriod) -> int | None:
    """Return when a node rejoined, if that was right after the fencing that began the period `last`.

    The node must have stayed a member until the period `after`, in which a status shows it.
    """
    if last.state != Membership.FENCED or last.begin_us is None or after.begin_us is None:
        return None
    states = logged_about(data, last.node, last.begin_us + 1, after.begin_us, "node-state")
    if states and states[-1].value == "member" and states[-1].time_us - last.begin_us <= NEW_MEMBERSHIP:
        return states[-1].time_us
    return None
