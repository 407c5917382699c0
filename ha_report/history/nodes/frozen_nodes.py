"""Finds when the services stopped on a node that froze and was then fenced."""

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.event_lookups import logged_by
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LONGEST_BLIP, SETTLED
from ha_report.common.time_bounds import Bounds, first_of, within
from ha_report.common.times import MILLISECOND
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.nodes.departures import departures
from ha_report.history.nodes.signs_of_life import pause_ms, silent_since
from ha_report.logs.reader.merged_logs import log_reader


def frozen_since(data: ClusterData, node: str, lost: Bounds, halt: Bounds) -> Bounds:
    """Return when `node` froze, if the node woke up only to be fenced; else `halt`, the time of going down.

    `lost` is when the node's absence began. corosync logs the length of a pause when it wakes up. If anything on the
    node logged during the pause, only corosync stood still, and the services ran on. If no other node has a log of that
    time, the services may have ended with the pause or with the machine.
    """
    if lost.latest_us is None or halt.latest_us is None:
        return halt
    for report in logged_by(data, node, halt.latest_us - SETTLED, halt.latest_us, "process-paused"):
        if report.time_us is None:
            continue
        paused_us, woke_us = report.time_us - round(pause_ms(report) * MILLISECOND), report.time_us - CLOCK_SKEW
        missed_us = lost.latest_us if lost.latest_us < woke_us else _missed_us(data, node, paused_us, woke_us)
        if missed_us and paused_us <= missed_us and _is_silent(data, node, Window(missed_us, woke_us)):
            return within(first_of(paused_us, halt.earliest_us), missed_us)
        if missed_us is None and _is_unwitnessed_freeze(data, node, paused_us, woke_us):
            return within(first_of(paused_us, halt.earliest_us), halt.latest_us)
    return halt


def _missed_us(data: ClusterData, node: str, paused_us: int, woke_us: int) -> int | None:
    """Return since when `node` was silent, if the others lost the node between `paused_us` and `woke_us`.

    This is for a node that rejoined before it was fenced.
    """
    losses = (loss for loss in departures(data) if loss.node == node and paused_us <= loss.time_us < woke_us)
    return next((silent_since(data, loss) for loss in losses), None)


def _is_unwitnessed_freeze(data: ClusterData, node: str, paused_us: int, woke_us: int) -> bool:
    """Say whether `node` stood still for more than a blip, and no other node has a log that would show the loss."""
    coverage = coverage_of(data)
    has_witness = any(other != node and coverage.is_logged(other, woke_us) for other in coverage.nodes)
    return not has_witness and woke_us - paused_us > LONGEST_BLIP


def _is_silent(data: ClusterData, node: str, period: Window) -> bool:
    return next(log_reader(data).messages(period, [node]), None) is None
