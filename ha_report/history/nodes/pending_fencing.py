"""Tells whether the cluster is fencing a node at the end of the files."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.fence_devices import failed_devices
from ha_report.history.last_state import current_away_periods
from ha_report.history.nodes.fencing import fencings


def fencing_under_way(data: ClusterData, node: str) -> Source | None:
    """Return the line of the latest status that lists the fencing of `node` as pending, if success is to be expected.

    The cluster repeats a failed fencing, so the status then lists one as pending, too.
    """
    statuses = [snapshot for snapshot in data.snapshots if snapshot.format != "cib" and snapshot.nodes]
    if not statuses:
        return None
    taken_us = statuses[-1].time_us
    latest = [status for status in statuses if status.time_us == taken_us and node in status.pending_fencings]
    if not latest or failed_devices(data) or data.cluster.quorum is False or _has_failed(data, node):
        return None
    return latest[-1].pending_fencings[node]


def _has_failed(data: ClusterData, node: str) -> bool:
    """Say whether an attempt to fence `node` has failed that is not known to be from an earlier absence."""
    for snapshot in data.snapshots:
        for event in snapshot.fencings:
            if event.node == node and event.status == "failed" and event.time_us is None:
                return True
    attempts = [fencing for fencing in fencings(data) if fencing.node == node]
    if not attempts or attempts[-1].succeeded:
        return False
    away = current_away_periods(data, node)
    left_us = away[0].begin_us if away and away[0].is_exact else None
    return left_us is None or attempts[-1].end_us >= left_us
