"""Finds the file systems that had no space or no inodes left at the last look, and the services that write there."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import machine_facts
from ha_report.cluster.model.configuration import FileSystem
from ha_report.cluster.nodes.node_lookups import mount_of
from ha_report.cluster.nodes.node_paths import is_below
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_needs import needs_by_resource
from ha_report.history.nodes.last_look import is_current

_LOCAL_TYPES = frozenset("ext2 ext3 ext4 xfs btrfs zfs reiserfs jfs f2fs tmpfs overlay".split())  # as in local_space.sh


@per_cluster
def full_file_systems(data: ClusterData) -> dict[str, dict[str, FileSystem]]:
    """Return by node and mount point the full file systems that are local and writable, or that a service writes to."""
    full: dict[str, dict[str, FileSystem]] = {}
    for node, facts in machine_facts(data):
        for disk in facts.file_systems:
            is_full = disk.is_exhausted and is_current(data, disk.source.file)
            if node and is_full and (disk.mount in writable_devices(data, node) or writers_to(data, node, disk.mount)):
                full.setdefault(node, {}).setdefault(disk.mount, disk)
    return full


def writers_to(data: ClusterData, node: str, mount_point: str) -> list[str]:
    """Return the resources whose processes on `node` had a file on that file system open for writing."""
    return [
        resource
        for resource, needs in needs_by_resource(data, node).items()
        if any(mount_point_of(data, node, need.path) == mount_point for need in needs.paths("writes"))
    ]


def mount_point_of(data: ClusterData, node: str, path: str) -> str | None:
    """Return the mount point of the file system that holds `path`, by the table of mounts or else by df."""
    if mount := mount_of(data, node, path):
        return mount.directory
    disks = (disk for owner, facts in machine_facts(data) if owner == node for disk in facts.file_systems)
    return max((disk.mount for disk in disks if is_below(path, disk.mount)), key=len, default=None)


@per_cluster
def writable_devices(data: ClusterData, node: str) -> dict[str, str]:
    """Return the device of each local, writable mount point of `node`; the mount point if there is no device."""
    visible = {mount.directory: mount for mount in system_of(data, node).mounts}
    return {
        directory: mount.device if mount.device.startswith("/") else directory
        for directory, mount in visible.items()
        if mount.type in _LOCAL_TYPES and "rw" in mount.options and (mount.type != "overlay" or directory == "/")
    }
