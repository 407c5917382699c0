"""Finds the processes that keep a directory or device busy, in the outputs of lsof, fuser and our collector."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configured_resources, machine_facts
from ha_report.cluster.model.configuration import OpenFile
from ha_report.cluster.model.core import Source
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.history.final_resources import final_resources
from ha_report.history.nodes.node_views import may_be_same_node
from ha_report.history.nodes.pending_waits import mount_users

_MAX_NAMED_PROCESSES = 3
# LVM's name for /dev/VOLUME_GROUP/VOLUME; a hyphen in either of them is doubled (build_dm_name() of LVM's libdm).
_MAPPER_PATH = lazy_compile(r"/dev/mapper/(?P<group>(?:[^-]|--)+)-(?P<volume>(?:[^-]|--)+)")


def path_users(data: ClusterData, resource: str | None, node: str | None, path: str) -> list[OpenFile]:
    """Return for each process that uses `path`, or a path below it, a file that it has open; none if no output shows it.

    Returns nothing if the resource still runs on the node, as its clients then use the path legitimately.
    """
    if len(path) < 2 or not path.startswith("/"):  # noqa: PLR2004 - all processes use "/"
        return []
    running = final_resources(data).location(resource).running if resource else ()
    if running and node in (None, *running):
        return []
    paths = [_normalised(path), *_mount_points_of(data, _normalised(path))]
    by_process: dict[tuple[str, int | None], OpenFile] = {}
    for owner, facts in machine_facts(data):
        for open_file in facts.open_files:
            if may_be_same_node(data, open_file.host or owner, node) and any(
                _is_at_or_below(open_file.path, directory) for directory in paths
            ):
                by_process.setdefault((open_file.process, open_file.pid), open_file)
    for user in mount_users(data, resource, node) if resource and node else ():
        source = Source(user.line.file, user.line.line)
        by_process.setdefault((user.program, user.pid), OpenFile(user.path, user.program, user.pid, node, source))
    return list(by_process.values())


def describe_processes(users: list[OpenFile]) -> str:
    """Return the processes as a list: "bash (pid 6127) and java (pid 812)"."""
    names = [
        Phrase("{process} (pid {pid})", process=user.process, pid=user.pid) if user.pid else user.process
        for user in users
    ]
    if len(names) <= _MAX_NAMED_PROCESSES:
        return listed(names)
    return Phrase(
        "{items} and {count} more",
        items=", ".join(names[:_MAX_NAMED_PROCESSES]),
        count=len(names) - _MAX_NAMED_PROCESSES,
    )


def _is_at_or_below(open_path: str, path: str) -> bool:
    return f"{_normalised(open_path)}/".startswith(f"{path}/")


def _normalised(path: str) -> str:
    """Return a path without its trailing slash; /dev/mapper/VG-LV becomes /dev/VG/LV."""
    mapped = _MAPPER_PATH.fullmatch(path)
    if mapped is None:
        return path.rstrip("/")
    return f"/dev/{mapped['group']}/{mapped['volume']}".replace("--", "-")


def _mount_points_of(data: ClusterData, device: str) -> Iterator[str]:
    """Yield where the cluster mounts a device, or the volumes of a volume group."""
    if not device.startswith("/dev/"):
        return
    for resource in configured_resources(data):
        source, directory = resource.parameters.get("device"), resource.parameters.get("directory")
        if source and directory and _is_at_or_below(source, device):
            yield directory.rstrip("/")
