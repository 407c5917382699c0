"""The changes of the configuration, indexed by setting."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import events_of, timed_events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import SETTING, Change
from ha_report.cluster.model.core import TRUE
from ha_report.cluster.nodes.membership_changes import label_for_node_id, node_names
from ha_report.cluster.time_tolerances import CLOCK_SKEW
from ha_report.history.changes.revisions import saved_configurations
lazy from ha_report.history.changes.configuration import configuration_history


@per_cluster
def configuration_changes(data: ClusterData) -> tuple[list[Change], int | None]:
    """Return the changes of the configuration, and when a new cluster's first resources were added."""
    if not events_of(data, "cib-diff") and len(saved_configurations(data)) <= 1:
        return [], None
    return configuration_history(data)


@per_cluster
def changes_of_setting(data: ClusterData, *names: str) -> dict[str, list[Change]]:
    """Return the changes of the settings `names`, spelled as in the crm shell, by node or resource."""
    changes = (change for change in configuration_changes(data)[0] if change.kind == SETTING and change.name in names)
    return grouped(changes, lambda change: change.subject)


@per_cluster
def node_with_id(data: ClusterData, node_id: str) -> str:
    """Return the name of the node with `node_id`; a label made from the id if nothing shows the name."""
    if name := node_names(data).get(node_id):
        return name
    changes = changes_of_setting(data, "attributes standby").get(node_id, ())
    switched_us = next((change.time_us for change in changes if (change.after or "").lower() in TRUE), None)
    names = _newly_in_standby(data, switched_us) - set(node_names(data).values()) if switched_us else set()
    return names.pop() if len(names) == 1 else label_for_node_id(node_id)


def _newly_in_standby(data: ClusterData, time_us: int) -> set[str]:
    """Return the nodes that the scheduler first shows in standby right after a time."""
    lines = [event for event in timed_events_of(data, "online-status") if event.value == "standby"]
    earlier = {line.node for line in lines if line.time_us < time_us - CLOCK_SKEW}
    prompt = (line.node for line in lines if abs(line.time_us - time_us) <= CLOCK_SKEW)
    return {node for node in prompt if node and node not in earlier}
