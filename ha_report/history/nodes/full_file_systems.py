"""Finds the local, writable file systems that had no space or no inodes left at the last look."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import machine_facts
from ha_report.cluster.model.configuration import FileSystem
from ha_report.cluster.nodes.node_system import system_of
from ha_report.history.nodes.last_look import is_current

_LOCAL_TYPES = frozenset("ext2 ext3 ext4 xfs btrfs zfs reiserfs jfs f2fs tmpfs overlay".split())  # as in local_space.sh


@per_cluster
def full_file_systems(data: ClusterData) -> dict[str, dict[str, FileSystem]]:
    """Return the full file systems by node and mount point."""
    full: dict[str, dict[str, FileSystem]] = {}
    for node, facts in machine_facts(data):
        for disk in facts.file_systems:
            is_full = disk.is_exhausted and is_current(data, disk.source.file)
            if node and is_full and disk.mount in writable_devices(data, node):
                full.setdefault(node, {}).setdefault(disk.mount, disk)
    return full


@per_cluster
def writable_devices(data: ClusterData, node: str) -> dict[str, str]:
    """Return the device of each local, writable mount point of `node`; the mount point if there is no device."""
    visible = {mount.directory: mount for mount in system_of(data, node).mounts}
    return {
        directory: mount.device if mount.device.startswith("/") else directory
        for directory, mount in visible.items()
        if mount.type in _LOCAL_TYPES and "rw" in mount.options and (mount.type != "overlay" or directory == "/")
    }
