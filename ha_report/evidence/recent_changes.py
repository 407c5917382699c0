"""The net changes to the cluster and its nodes that can have led to a trouble."""

from bisect import bisect_right
from collections.abc import Sequence
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.model.changes import COMMAND, FILE, KERNEL, Change
from ha_report.cluster.model.core import base_name
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, RECENT_PAST
from ha_report.common.times import end_of_moment
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.changes.net_changes import net_changes
from ha_report.history.failure_onset import onset_of
from ha_report.history.operations.failed_and_healthy_periods import last_good_start

_MAX_EXAMINED = 2000


class RecentChanges(NamedTuple):
    """The changes before a trouble, in order."""

    changes: Sequence[Change]
    onset_us: int  # when the trouble began; END_OF_TIME if that is not known


def recent_changes_before(data: ClusterData, trouble: Trouble) -> RecentChanges:
    """Return the changes before a trouble: for a resource, those since its last good start."""
    if not changes_of(data):
        return RecentChanges((), trouble.time_us or END_OF_TIME)
    begin_us, end_us = _period(data, trouble)
    return RecentChanges(_changes_between(changes_of(data), begin_us, end_of_moment(end_us)), end_us)


def _period(data: ClusterData, trouble: Trouble) -> tuple[int, int]:
    end_us, resource = trouble.time_us, base_name(trouble.resource)
    if end_us is None:
        return START_OF_TIME, END_OF_TIME
    if not resource and trouble.node in remote_nodes(data):
        resource = trouble.node  # its connection
    if not resource:
        return end_us - RECENT_PAST, end_us
    if trouble.kind not in (TroubleKind.REFUSED_START, TroubleKind.FENCING):
        end_us = onset_of(data, resource, end_us)
    return last_good_start(data, resource, None, end_us) or START_OF_TIME, end_us


def _changes_between(changes: Sequence[Change], begin_us: int, end_us: int) -> list[Change]:
    """Return the net changes of a period, including new kernels whose reboot was requested in it."""
    first, last = (bisect_right(changes, time_us, key=attrgetter("time_us")) for time_us in (begin_us, end_us))
    recent = net_changes(changes[max(first, last - _MAX_EXAMINED) : last])
    later = changes[last : bisect_right(changes, end_us + CAUSE_TO_EFFECT, key=attrgetter("time_us"))]
    recent += [change for change in later if change.kind == KERNEL and change.since_us and change.since_us <= end_us]
    edits = {change.command for change in recent if change.kind == FILE}  # these name their command
    return [change for change in recent if not (change.kind == COMMAND and change.command in edits)]
