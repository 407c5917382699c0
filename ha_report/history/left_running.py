"""Finds the shutdowns of a node's cluster that did not stop its resources."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import logged_by
from ha_report.cluster.time_tolerances import CLOCK_SKEW, NEW_MEMBERSHIP
from ha_report.history.mode_switches import was_in_maintenance
from ha_report.history.model import NodePeriod
from ha_report.history.nodes.daemon_deaths import corosync_stops_under_pacemaker


def left_resources_running(data: ClusterData, shutdown: NodePeriod) -> bool:
    """Say whether Pacemaker exited without stopping resources, as it does in maintenance mode or without corosync."""
    time_us = shutdown.begin_us
    if time_us is None:
        return False
    around = time_us - NEW_MEMBERSHIP, time_us + CLOCK_SKEW
    if logged_by(data, shutdown.node, *around, "left-running") or was_in_maintenance(data, time_us):
        return True
    stops = logged_by(data, shutdown.node, *around, "stack-stopping")
    return any(stop in corosync_stops_under_pacemaker(data) for stop in stops)
