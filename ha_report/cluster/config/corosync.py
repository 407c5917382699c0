"""Look-ups in the configuration of corosync."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import stack_facts
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.node_system import Setting


@per_cluster
def corosync_files(data: ClusterData, field: str) -> dict[str | None, dict[str, Setting]]:
    """Return for each node the newest "settings" of corosync.conf, or those that corosync has "loaded"."""
    files = ((file.node, file.facts) for file in data.facts if isinstance(file.facts, StackFacts))
    return {node: {row.name: row for row in rows} for node, facts in files if (rows := getattr(facts, field))}


@per_cluster
def corosync_settings(data: ClusterData) -> dict[str, Setting]:
    """Return the settings that corosync runs with, else those of its file; empty if neither is known."""
    loaded = (rows for rows in corosync_files(data, "loaded").values() if "totem.version" in rows)
    return next(loaded, None) or max(corosync_files(data, "settings").values(), key=len, default={})


def has_quorum_device(data: ClusterData) -> bool:
    """Say whether any file shows a quorum device."""
    has_votes = any(facts.device_votes is not None for facts in stack_facts(data))
    return has_votes or "quorum.device.model" in corosync_settings(data)
