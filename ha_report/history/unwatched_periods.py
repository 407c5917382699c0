"""When the logs show a resource in maintenance or unmanaged, wherever that was set.

The history is built from this, so nothing here may ask for the last state.
"""

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, logged_by
from ha_report.cluster.time_tolerances import CLOCK_SKEW, NEW_MEMBERSHIP
from ha_report.common.time_spans import merge_spans
from ha_report.history.model import NodePeriod
from ha_report.history.settings.folds import cluster_maintenance, fold_of, periods_of, was_in_maintenance
from ha_report.history.settings.model import Kind, Origin, SettingKey


def has_unwatched_periods(data: ClusterData) -> bool:
    """Say whether any resource may have been in maintenance mode or unmanaged."""
    return any(any(fold_of(data, kind).periods.values()) for kind in (Kind.MAINTENANCE, Kind.UNMANAGED))


def unwatched_periods(data: ClusterData, resource: str, node: str) -> list[Window]:
    """Return when `resource` was in maintenance mode or unmanaged on `node`, in order and without overlaps."""
    unmanaged = periods_of(data, SettingKey(Kind.UNMANAGED, resource))
    switched = [*cluster_maintenance(data), *(period for period in unmanaged if period.first.origin is Origin.LOG)]
    begins = [(period.begin.earliest_us or START_OF_TIME, period) for period in switched]
    begins += [
        (each.begin.latest_us or END_OF_TIME, each)
        for each in periods_of(data, SettingKey(Kind.MAINTENANCE, node=node))
    ]
    spans = ((begin_us, (period.end and period.end.latest_us) or END_OF_TIME) for begin_us, period in begins)
    joined = merge_spans(span for span in spans if span[0] < END_OF_TIME)
    return [Window(begin_us or None, None if end_us == END_OF_TIME else end_us) for begin_us, end_us in joined]


def left_resources_running(data: ClusterData, shutdown: NodePeriod) -> bool:
    """Say whether the cluster ended at `shutdown` without stopping the node's resources, as in maintenance mode."""
    time_us = shutdown.begin_us
    if time_us is None:
        return False
    reports = logged_by(data, shutdown.node, time_us - NEW_MEMBERSHIP, time_us + CLOCK_SKEW, "left-running")
    return bool(reports) or was_in_maintenance(data, time_us)
