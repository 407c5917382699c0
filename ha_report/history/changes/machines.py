"""What changed on the nodes themselves: packages, files, commands by sudo, reboots and kernels."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import BOOT, CHANGED, FILE, KERNEL, PACKAGE, Change
from ha_report.cluster.model.node_system import PathStatus, SystemFacts
from ha_report.cluster.nodes.node_paths import cluster_mounts, is_database_file, provider_of, status_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.time_tolerances import QUICK_COMMAND
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.history.changes.sudo_commands import sudo_commands
from ha_report.history.nodes.boots import boots_by_node
from ha_report.history.run_intervals import run_intervals_of

# Paths that running programs write to.
_RUNTIME_DATA = lazy_compile(
    r"/(?:var/(?!www/)|run/|dev/|proc/|sys/|tmp/)|.*(?:\.(?:pid|log|lock|state|sock)$|/logs?/)"
)
_VOLATILE_PATH = lazy_compile(r"/(?:(?:var/)?run|dev|proc|sys)/|.*\.(?:pid|lock|state|sock)$")
# Directories of the system; with their usual owner and mode, a new ctime means nothing.
_SYSTEM_DIRECTORY = lazy_compile(
    r"(?:/(?:etc|usr|var|opt|srv|lib|lib64|s?bin|libexec|local|share|log|spool|cache|systemd|system))+"
)


def node_changes(data: ClusterData) -> Iterator[Change]:
    """Yield the changes of all nodes."""
    nodes = dict.fromkeys(file.node for file in data.facts if file.node and isinstance(file.facts, SystemFacts))
    commands = grouped(sudo_commands(data), lambda command: command.node)
    for node in nodes:
        facts = system_of(data, node)
        listed = (*_earlier_file_changes(data, node), *_file_changes(facts))
        files = (change for change in listed if not _is_of_bound_directory(data, node, change))
        changes = (*_package_changes(facts), *files)
        # Several logs can have one entry, with and without fractions of a second.
        distinct = {change._replace(time_us=change.time_us // SECOND, sources=()): change for change in changes}
        yield from (change._replace(node=node) for change in distinct.values())
        yield from commands.get(node, ())
    yield from _boot_changes(data)


def _package_changes(facts: SystemFacts) -> Iterator[Change]:
    for time_us, action, package, before, after, source, user in facts.package_changes:
        if time_us is not None:
            yield Change(time_us, PACKAGE, action, package, before=before, after=after, user=user, sources=(source,))


def _earlier_file_changes(data: ClusterData, node: str) -> Iterator[Change]:
    """Yield the changes that earlier bundles show, the oldest bundle's last.  A repair overwrites a file's times."""
    for file in sorted(data.series.outdated_facts, key=lambda file: file.time_us or 0, reverse=True):
        if file.node == node and isinstance(file.facts, SystemFacts):
            yield from _file_changes(file.facts)


def _file_changes(facts: SystemFacts) -> Iterator[Change]:
    """Yield the last change of each path.

    The modification times of directories and of runtime data are ignored, as they change all the time.
    """
    for status in facts.paths:
        modified_us, changed_us = status.modified_us, status.changed_us
        if modified_us is None or status.kind not in ("file", "directory") or _VOLATILE_PATH.match(status.path):
            continue
        if status.kind == "file" and not (_RUNTIME_DATA.match(status.path) or is_database_file(status.path)):
            yield Change(modified_us, FILE, "modified", status.path, sources=(status.source,))
        is_as_shipped = _owner_and_mode(status) == "root:root 0755" and _SYSTEM_DIRECTORY.fullmatch(status.path)
        is_usual = is_as_shipped or _is_as_database_writes_it(status)
        if changed_us is not None and changed_us > modified_us + QUICK_COMMAND and not is_usual:
            yield Change(
                changed_us, FILE, CHANGED, status.path, after=_owner_and_mode(status), sources=(status.source,)
            )


def _is_as_database_writes_it(status: PathStatus) -> bool:
    """Say whether a file is a database's own, with an owner and a mode that the server may have given it."""
    return is_database_file(status.path) and status.owner != "root" and status.mode in (0o600, 0o640)


def _is_of_bound_directory(data: ClusterData, node: str, change: Change) -> bool:
    """Say whether `change` of a mount point is really that of another directory, bind-mounted there only later."""
    mount = provider_of(data, change.subject, None) if change.subject in cluster_mounts(data) else None
    if mount is None:
        return False
    bound = status_of(data, node, mount.parameters.get("device", ""))
    if bound is None or bound.kind != "directory" or bound.changed_us != change.time_us:
        return False
    runs = [run for run in run_intervals_of(data, mount.id) if run.begin_us < change.time_us + SECOND]
    return bool(runs) and all(run.end_us is not None and run.end_us < change.time_us for run in runs)


def _owner_and_mode(status: PathStatus) -> str:
    mode = "" if status.mode is None else f" {status.mode:04o}"
    return f"{status.owner or '?'}:{status.group or '?'}{mode}"


def _boot_changes(data: ClusterData) -> Iterator[Change]:
    for node, boots in boots_by_node(data).items():
        for before, boot in zip([None, *boots], boots, strict=False):
            change = Change(boot.time_us, BOOT, "booted", node, after=boot.kernel, node=node, sources=(boot.source,))
            is_new_kernel = before and before.kernel and boot.kernel and before.kernel != boot.kernel
            if before and is_new_kernel:
                change = change._replace(kind=KERNEL, effect=CHANGED, before=before.kernel)
            yield change
