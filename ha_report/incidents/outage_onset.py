"""Decides since when readers are told that a trouble has lasted."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_order import known_times
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.time_bounds import Bounds, last_of
from ha_report.common.times import SECOND
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.futile_starts import outages_before_futile_starts
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.planned_stops import planned_stop_before
from ha_report.facts.specifics import StopCause
from ha_report.incidents.segments.counted_outages import since_failed_check


def with_forerunners(data: ClusterData, facts: Sequence[Fact]) -> list[Fact]:
    """Return `facts`, after the planned stops and the futile starts that they continue."""
    lasting = [fact for fact in facts if fact.lasts]
    planned_stops = filter(None, (planned_stop_before(data, fact) for fact in lasting))
    return [*planned_stops, *(*outages_before_futile_starts(data, fact) for fact in lasting), *facts]


def since_of(data: ClusterData, facts: Sequence[Fact]) -> Bounds | None:
    """Return the bounds for "down since" or the like, from the earliest of `facts`; None to give no time.

    No time is given if it is unknown, or if the trouble is first seen in a status at the end of the files. That status
    only shows when somebody looked, and "since" that time would suggest that the trouble has just begun.
    """
    outages = [since_failed_check(data, fact) for fact in facts if not _is_mere_gap(fact)]
    first = min(outages, key=order_of, default=None)
    if first is None or first.time_us is None:
        return None
    has_no_history = first.begin.earliest_us is None and first.follows is None
    if has_no_history and _is_time_of_last_status(data, first.time_us):
        return None
    begin = Bounds(first.span[0], first.time_us)  # an open lower bound is worded as "or earlier"
    is_last_sign_of_life = first.begin.latest_us is None and first.stop_cause is StopCause.LOST_NODE
    if is_last_sign_of_life and first.follows:  # the outage began between that sign and the loss of the node
        begin = begin._replace(latest_us=last_of(first.time_us, fact_with_id(data, first.follows).time_us))
    return begin


def _is_time_of_last_status(data: ClusterData, time_us: int) -> bool:
    status_times = known_times(snapshot for snapshot in data.snapshots if snapshot.format != "cib")
    end_us = data.window_us[1]
    is_at_end_of_files = end_us is None or end_us - time_us <= ONE_COLLECTION
    return is_at_end_of_files and any(abs(status_us - time_us) < SECOND for status_us in status_times)


def _is_mere_gap(fact: Fact) -> bool:
    """Say whether `fact` only means that the files lose sight of a resource, as on a node without a log."""
    has_no_reason = fact.follows is None and fact.stop_cause is None
    return fact.kind is FactKind.UNSEEN and has_no_reason
