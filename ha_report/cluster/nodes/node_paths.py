"""Looks up and classifies paths on a node, ignoring those on shared storage that is not mounted there."""

from functools import lru_cache
from pathlib import PurePosixPath

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type, configurations, configured_resources, resource_of
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.node_system import PathStatus
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.safe_regex import lazy_compile

_VOLATILE_SUFFIXES = (".pid", ".sock", ".socket", ".lock", ".state")
_VOLATILE_FOLDERS = ("/run", "/var/run", "/var/lock", "/tmp", "/dev", "/proc", "/sys")  # noqa: S108 - not opened
_DATA_FOLDERS = ("/var", "/srv")
# PostgreSQL's tables, WAL segments and timeline histories, which can be in any folder.
_DATABASE_FILE = lazy_compile(
    r"/(?:(?:base/\d+|global)/\d+(?:_fsm|_vm|\.\d+)?|[0-9A-F]{24}(?:\.partial)?|[0-9A-F]{8}\.history)$"
)
_SYSTEM_DIRECTORY = lazy_compile(
    r"(?!/(?:etc|opt|srv|mnt|home|var/lib|var/log)/(?:cache|spool|log|lock))"  # a service may have such a name
    r"(?:/(?:etc|usr|var|run|tmp|opt|srv|mnt|home|lib|lib64|s?bin|local|share|log|lock|spool|cache|ssl|private))+"
)


def status_of(data: ClusterData, node: str, path: str) -> PathStatus | None:
    """Return the status of a path; None if it was not collected, or lies on storage that the cluster had not mounted there."""
    return statuses_of(data, node).get(path.rstrip("/") or "/")


@per_cluster
def statuses_of(data: ClusterData, node: str) -> dict[str, PathStatus]:
    """Return the status of each known path on a node."""
    system = system_of(data, node)
    unmounted = cluster_mounts(data) - {mount.directory for mount in system.mounts}
    return {
        status.path: status
        for status in system.paths
        if not any(is_below(status.path, directory) for directory in unmounted)
    }


def cluster_mounts(data: ClusterData) -> frozenset[str]:
    """Return the directories on which the cluster mounts file systems."""
    return _paths_created_by(data, "Filesystem", "directory")


def cluster_links(data: ClusterData) -> frozenset[str]:
    """Return the symbolic links that the cluster creates."""
    return _paths_created_by(data, "symlink", "link")


@per_cluster
def _paths_created_by(data: ClusterData, agent: str, parameter: str) -> frozenset[str]:
    return frozenset(
        path.rstrip("/")
        for resource in configured_resources(data)
        if agent_type(resource.agent) == agent and (path := resource.parameters.get(parameter))
    )


def provider_of(data: ClusterData, path: str, consumer: str | None) -> ConfiguredResource | None:
    """Return the resource, other than `consumer`, that mounts the file system or activates the volume group of a path."""
    configured = next(configurations(data), None)
    excluded = resource_of(data, consumer) if consumer else None
    if not configured:
        return None
    providers = [
        (length, resource)
        for resource in configured.resources
        if (excluded is None or resource.id != excluded.id) and (length := _provided_length(resource, path))
    ]
    return max(providers, key=lambda pair: pair[0])[1] if providers else None


def _provided_length(resource: ConfiguredResource, path: str) -> int:
    """Return the length of the part of a path that a resource provides; 0 if none."""
    kind, values = agent_type(resource.agent), resource.parameters
    if kind == "Filesystem" and (directory := values.get("directory", "").rstrip("/")):
        return len(directory) if PurePosixPath(path).is_relative_to(directory) else 0
    if kind in ("LVM", "LVM-activate") and (group := values.get("vgname") or values.get("volgrpname")):
        volume, mapped = values.get("lvname", ""), f"/dev/mapper/{group.replace('-', '--')}-"
        device_prefixes = (f"/dev/{group}/{volume}", mapped + volume.replace("-", "--"))
        is_on_device = path in device_prefixes if volume else path.startswith(device_prefixes)
        if is_on_device:
            return len(path)
        return 0
    return 0


def path_ancestors(path: str) -> list[str]:
    """Return the ancestors of a path from the top down, without "/", and then the path itself."""
    return list(_ancestors(path))


@lru_cache(maxsize=1024)  # each probe walks the same paths
def _ancestors(path: str) -> tuple[str, ...]:
    full_path = PurePosixPath(path)
    return tuple(map(str, (*reversed(full_path.parents), full_path)))[1:]


def is_below(path: str, *directories: str) -> bool:
    """Say whether a path is one of `directories`, or lies in one."""
    return f"{path}/".startswith(_prefixes(directories))


@lru_cache(maxsize=1024)
def _prefixes(directories: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(f"{directory.rstrip('/')}/" for directory in directories)


def is_volatile(path: str) -> bool:
    """Say whether a path may exist only while a service runs."""
    return path.endswith(_VOLATILE_SUFFIXES) or is_below(path, *_VOLATILE_FOLDERS)


def is_log_path(path: str) -> bool:
    """Say whether a path is a log or a folder of logs, by its name."""
    return is_below(path, "/var/log") or path.endswith((".log", ".err", ".out", "_log"))


def is_database_file(path: str) -> bool:
    """Say whether a database writes a file in normal operation, by its name."""
    return _DATABASE_FILE.search(path) is not None


def is_program_path(path: str) -> bool:
    """Say whether a path is a program, by its folder."""
    return path.startswith("/") and PurePosixPath(path).parent.name in ("bin", "sbin", "libexec")


def has_fixed_content(path: str) -> bool:
    """Say whether a file should be the same on all nodes, as no service writes to it."""
    return not (is_volatile(path) or is_log_path(path) or is_database_file(path) or is_below(path, *_DATA_FOLDERS))


def owner_and_mode_of(status: PathStatus) -> str | None:
    """Return owner, group and mode, such as "root:adm 640"."""
    if status.owner is None or status.mode is None:
        return None
    return f"{status.owner}:{status.group or '?'} {status.mode:03o}"


def is_system_directory(path: str) -> bool:
    """Say whether the whole system shares a directory."""
    return path == "/" or _SYSTEM_DIRECTORY.fullmatch(path) is not None
