"""When the logs show a resource in maintenance or unmanaged, wherever that was set.

The history is built from this, so nothing here may ask for the last state.
"""

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.config.lookups import parents_of
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.model.core import FALSE, TRUE
from ha_report.history.coverage.spans import merge_spans
from ha_report.history.mode_switches import (
    changes_of_setting,
    cluster_maintenance,
    switched_on_periods,
    switches_in_changes,
)
from ha_report.history.model import Span
from ha_report.history.nodes.dc_and_modes import node_mode_spans

_SETTINGS = {"meta maintenance": TRUE, "meta is-managed": FALSE}


def has_unwatched_periods(data: ClusterData) -> bool:
    """Say whether any resource may have such a period."""
    return bool(cluster_maintenance(data) or _of_nodes(data) or changes_of_setting(data, *_SETTINGS))


def unwatched_periods(data: ClusterData, resource: str, node: str) -> list[Window]:
    """Return the periods of a resource on a node, in order of time and without overlaps."""
    switched = list(cluster_maintenance(data))
    for setting, values in _SETTINGS.items():
        for name in (resource, *(parent.id for parent in parents_of(data, resource))):
            switched += switched_on_periods(
                switches_in_changes(changes_of_setting(data, setting).get(name, ()), values)
            )
    spans = [
        (period.begin.earliest_us or START_OF_TIME, (period.end and period.end.latest_us) or END_OF_TIME)
        for period in switched
    ]
    spans += [(span.begin_us, span.end_us) for span in _of_nodes(data).get(node, ())]
    joined = merge_spans(span for span in spans if span[0] < END_OF_TIME)
    return [Window(begin_us or None, None if end_us == END_OF_TIME else end_us) for begin_us, end_us in joined]


@per_cluster
def _of_nodes(data: ClusterData) -> dict[str, list[Span]]:
    return {
        node: own
        for node, spans in node_mode_spans(data).items()
        if (own := [span for span in spans if span.what == "maintenance"])
    }
