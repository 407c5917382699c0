"""Dates the end of the services on a node that froze, and was fenced for it."""

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.event_lookups import logged_by
from ha_report.cluster.nodes.signs_of_life import pause_ms
from ha_report.cluster.time_tolerances import CLOCK_SKEW, SETTLED
from ha_report.history.time_bounds import Bounds, first_of, within
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.times import MILLISECOND


def frozen_since(data: ClusterData, node: str, lost: Bounds, halt: Bounds) -> Bounds:
    """Return when a node froze, if it woke up only to be fenced; else `halt`, the time at which it went down.

    If anything on the node logged during the pause, only corosync stood still, and the services ran on.
    """
    if lost.latest_us is None or halt.latest_us is None:
        return halt
    for report in logged_by(data, node, halt.latest_us - SETTLED, halt.latest_us, "process-paused"):
        if report.time_us is None:
            continue
        paused_us, woke_us = report.time_us - round(pause_ms(report) * MILLISECOND), report.time_us - CLOCK_SKEW
        if paused_us <= lost.latest_us < woke_us and _is_silent(data, node, Window(lost.latest_us, woke_us)):
            return within(first_of(paused_us, halt.earliest_us), lost.latest_us)
    return halt


def _is_silent(data: ClusterData, node: str, period: Window) -> bool:
    return next(log_reader(data).messages(period, [node]), None) is None
