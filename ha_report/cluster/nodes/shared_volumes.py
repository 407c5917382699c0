"""Tells where the file systems that the cluster moves between the nodes were mounted when the files were collected."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.nodes.node_paths import cluster_mounts, is_below
from ha_report.cluster.nodes.node_system import system_of


def shared_volume_of(data: ClusterData, path: str) -> str | None:
    """Return the directory of the cluster's innermost file system that holds a path."""
    holding = (directory for directory in cluster_mounts(data) if directory and is_below(path, directory))
    return max(holding, key=len, default=None)


@per_cluster
def mounted_by_node(data: ClusterData, directory: str) -> dict[str, bool]:
    """Say whether a directory is a mount point, for each node whose mounts are known."""
    tables = {node: system_of(data, node).mounts for node in known_nodes(data)}
    is_mounted = {}
    for node, mounts in tables.items():
        if mounts:
            is_mounted[node] = any(mount.directory == directory for mount in mounts)
    return is_mounted
