"""Recognises what an agent logged in the operations around a failure, which is no trouble of its own."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Event
from ha_report.cluster.time_tolerances import ONE_MOMENT, PROCESS_REACTION
from ha_report.history.operations.folded_failures import failures_between


def is_beside_failure(data: ClusterData, event: Event) -> bool:
    """Say whether an agent logged `event` in the probe before a failure of its resource, or in the stop after that."""
    if event.time_us is None or not event.kind.startswith("agent-"):
        return False
    near = failures_between(data, event.time_us - PROCESS_REACTION, event.time_us + ONE_MOMENT)
    return any((failure.resource, failure.node) == (event.base_resource, event.writer) for failure in near)
