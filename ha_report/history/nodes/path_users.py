"""Finds the processes that keep a directory or device busy, in the outputs of lsof, fuser and our collector."""

import posixpath
from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configured_resources, machine_facts
from ha_report.cluster.event_lookups import between, events_about
from ha_report.cluster.model.configuration import OpenFile
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.history.final_resources import final_resources
from ha_report.history.nodes.node_views import may_be_same_node
from ha_report.history.nodes.pending_waits import mount_users
from ha_report.history.nodes.process_names import process_name

_MAX_NAMED_PROCESSES = 3
# The row of `ps -f` that Filesystem logs: the command follows the processor time, unless the middle has been cut out.
_SIGNALLED = lazy_compile(
    r" to:? (?:[^\s\d]\S* +)?\d{1,9} +(?:\d.{0,80}?\s[\d:-]{1,12}:\d\d +(?!\?|pts/|tty))?-?(?P<program>[^\s\d]\S*)"
)
# LVM's name for /dev/VOLUME_GROUP/VOLUME; a hyphen in either of them is doubled (build_dm_name() of LVM's libdm).
_MAPPER_PATH = lazy_compile(r"/dev/mapper/(?P<group>(?:[^-]|--)+)-(?P<volume>(?:[^-]|--)+)")


def path_users(data: ClusterData, resource: str | None, node: str | None, path: str) -> list[OpenFile]:
    """Return one open file for each process on `node` that uses `path` or a path below; none if no output shows any.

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
            is_on_node = may_be_same_node(data, open_file.host or owner, node)
            if is_on_node and any(_is_at_or_below(open_file.path, directory) for directory in paths):
                by_process.setdefault((open_file.process, open_file.pid), open_file)
    if resource and node:
        for user in mount_users(data, resource, node):
            source = Source(user.line.file, user.line.line)
            by_process.setdefault((user.program, user.pid), OpenFile(user.path, user.program, user.pid, node, source))
    return list(by_process.values())


def signalled_processes(data: ClusterData, errors: Sequence[Event]) -> list[OpenFile]:
    """Return the processes that an agent reported signalling, in the run that logged `errors`."""
    if not errors or not errors[0].base_resource:
        return []
    first, last = errors[0], errors[-1]
    signals = events_about(data, [first.base_resource], "process-signalled")
    if first.time_us and last.time_us:
        signals = between(signals, first.time_us - ROUNDING, last.time_us + ROUNDING)
    by_pid = {}
    for event in signals:
        if event.writer != first.writer:
            continue
        program = signalled_program(event)
        if program and event.value_text.isdecimal():
            pid = int(event.value_text)
            by_pid[pid] = OpenFile("", program, pid, first.writer, Source(event.file, event.line))
    return list(by_pid.values())


def signalled_program(signal: Event) -> str | None:
    """Return the program that received an agent's signal, if the line `signal` names the program."""
    row = _SIGNALLED.search(signal.text)
    return posixpath.basename(row["program"]).rstrip(":") if row else None


def describe_processes(data: ClusterData, node: str | None, users: list[OpenFile]) -> str:
    """Return the processes of `node` as a list: "bash (pid 6127, user mara) and java (pid 812)"."""
    names = [process_name(data, node, user.process, user.pid) for user in users]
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
    """Return `path` without a trailing slash; /dev/mapper/VG-LV becomes /dev/VG/LV."""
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
