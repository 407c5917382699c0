"""Checks of the nodes' operating systems: names, free space, what starts at boot, and versions."""

from collections import defaultdict
from collections.abc import Iterator
from pathlib import PurePosixPath

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_type, corosync_node_list, machine_facts
from ha_report.cluster.model.configuration import ConfiguredResource, FileSystem, Version, VersionFacts
from ha_report.cluster.model.node_system import HostEntry, UnitFile
from ha_report.cluster.nodes.feature_release import feature_release
from ha_report.cluster.nodes.node_lookups import unit_of
from ha_report.cluster.nodes.node_network import ip_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.phrases import listed
from ha_report.diagnosis.advice import cluster_daemons, system
from ha_report.diagnosis.checks.cluster import (
    clone_of,
    format_values_by_node,
    full_nodes,
    needs_configuration,
    primitives,
    resources_with_agent,
    system_facts_by_name,
)
from ha_report.diagnosis.checks.verdicts import PASSED, MissingInput, Verdict, Verdicts, Violation, check
from ha_report.knowledge.actions import Place
from ha_report.knowledge.checks import check_texts
from ha_report.results.check_result import CheckLevel

_FULL_PERCENT = 90
_STACK_PACKAGES = (
    "pacemaker",
    "corosync",
    "heartbeat",
    "resource-agents",
    "fence-agents",
    "cluster-glue",
    "sbd",
    "drbd",
)
_CLUSTER_FOLDERS = ("/", "/var/lib/pacemaker", "/var/log", "/run", "/dev/shm", "/tmp")  # noqa: S108 - only names


@check("hosts-file")
def _check_hosts_file(data: ClusterData) -> Verdicts:
    nodes = full_nodes(data)
    files = {node: hosts for node in nodes if (hosts := system_of(data, node).hosts)}
    if nodes and len(files) == len(nodes):
        yield PASSED
    else:
        yield MissingInput("hosts")
    links = [*member.addresses for member in corosync_node_list(data)]
    names = [link for link in links if ip_of(link) is None]
    for name in dict.fromkeys([*nodes, *names]):
        entries = {node: _entries(hosts, name) for node, hosts in files.items()}
        if lacking := [node for node, node_entries in entries.items() if not node_entries]:
            level = CheckLevel.AT_RISK if name in names else CheckLevel.ADVICE
            sources = [files[node][0].source for node in lacking]
            steps = [cluster_daemons.HOSTS_FILE.on(node) for node in lacking]
            yield Violation("missing", sources, steps, at_most=level, node=name, nodes=listed(lacking))
        yield from _conflicting_addresses(name, entries)


def _entries(entries: tuple[HostEntry, ...], name: str) -> list[HostEntry]:
    return [entry for entry in entries if name.lower() in map(str.lower, entry.names)]


def _conflicting_addresses(name: str, entries: dict[str, list[HostEntry]]) -> Verdicts:
    """Yield a violation if the nodes resolve a name differently.

    Loopback addresses, such as Debian's 127.0.1.1, are ignored.
    """
    non_loopback = {
        node: [entry for entry in node_entries if not entry.address.startswith(("127.", "::1"))]
        for node, node_entries in entries.items()
    }
    known = {node: node_entries for node, node_entries in non_loopback.items() if node_entries}
    if known and not set.intersection(*({entry.address for entry in node_entries} for node_entries in known.values())):
        values = format_values_by_node({node: node_entries[0].address for node, node_entries in known.items()})
        sources = [node_entries[0].source for node_entries in known.values()]
        yield Violation("differs", sources, [cluster_daemons.HOSTS_FILE.on(Place.EACH_NODE)], node=name, values=values)


@check("free-space")
def _check_free_space(data: ClusterData) -> Verdicts:
    disks: dict[str | None, dict[tuple[str, bool], FileSystem]] = defaultdict(dict)
    for node, facts in machine_facts(data):
        for disk in facts.file_systems:
            disks[node][disk.mount, disk.of_inodes] = disk
    is_truncated = any(file.is_cut_off and file.path.endswith("disks.txt") for file in data.inputs)
    if disks and not is_truncated and disks.keys() >= set(full_nodes(data)):
        yield PASSED
    else:
        yield MissingInput("disks.txt")
    managed = {
        resource.parameters.get("directory", "").rstrip("/") for resource in resources_with_agent(data, "Filesystem")
    }
    for node, node_disks in disks.items():
        used = managed | {_mount_of(folder, {mount for mount, _ in node_disks}) for folder in _CLUSTER_FOLDERS}
        for disk in node_disks.values():
            if disk.used_percent > _FULL_PERCENT and disk.mount in used:
                command = system.FREE_INODES if disk.of_inodes else system.FREE_SPACE
                steps = [command.on(node)]
                kind = "inodes" if disk.of_inodes else "blocks"
                yield Violation(kind, [disk.source], steps, node=node, mount=disk.mount, percent=disk.used_percent)


def _mount_of(folder: str, mounts: set[str]) -> str | None:
    path = PurePosixPath(folder)
    return next((str(outer) for outer in (path, *path.parents) if str(outer) in mounts), None)


@check("started-at-boot", needs_configuration)
def _check_started_at_boot(data: ClusterData) -> Verdicts:
    usual_units = check_texts("machines")["started-at-boot"].values
    for resource in primitives(data):
        agent = agent_type(resource.agent)
        if resource.has_agent_of("systemd", "service", "lsb"):
            yield from _enabled_unit_verdicts(data, resource, [])
        elif agent and resource.has_agent_of("ocf") and (names := usual_units.get(agent)):
            yield from _enabled_unit_verdicts(data, resource, names)


def _enabled_unit_verdicts(data: ClusterData, resource: ConfiguredResource, usual_units: list[str]) -> Verdicts:
    nodes = full_nodes(data)
    if nodes and all(system_of(data, node).unit_files for node in nodes):
        yield PASSED
    else:
        yield MissingInput("unit_files.txt")
    enabled: dict[str, dict[str, UnitFile]] = defaultdict(dict)
    for node in nodes:
        units = [system_facts_by_name(data, node, "unit_files").get(f"{name}.service") for name in usual_units]
        for unit in filter(None, [*units, unit_of(data, node, resource.agent)]):
            if unit.state == "enabled":
                enabled[unit.name][node] = unit
    for name, by_node in enabled.items():
        kind = "usual" if usual_units else "enabled"
        yield Violation(
            kind,
            [row.source for row in by_node.values()],
            [system.NOT_AT_BOOT.fill(unit=name).on(node) for node in by_node],
            at_most=CheckLevel.ADVICE if clone_of(data, resource.id) else CheckLevel.AT_RISK,
            resource=resource.id,
            unit=name,
            nodes=listed(by_node),
        )


@check("mounted-at-boot", needs_configuration)
def _check_mounted_at_boot(data: ClusterData) -> Verdicts:
    nodes = full_nodes(data)
    for resource in resources_with_agent(data, "Filesystem"):
        if clone_of(data, resource.id) is None:
            if nodes:
                yield from (_fstab_verdict(data, node, resource) for node in nodes)
            else:
                yield MissingInput("fstab")


def _fstab_verdict(data: ClusterData, node: str, resource: ConfiguredResource) -> Verdict:
    fstab = system_of(data, node).fstab
    directory, device = resource.parameters.get("directory", "").rstrip("/"), resource.parameters.get("device", "")
    for mount in fstab:
        is_same = mount.directory.rstrip("/") == directory != "" or (
            device.startswith("/dev/") and mount.device == device
        )
        if is_same and "noauto" not in mount.options:
            steps = [system.MOUNTS_AT_BOOT.fill(directory=mount.directory).on(node)]
            return Violation(
                "listed", [mount.source], steps, resource=resource.id, node=node, directory=mount.directory
            )
    return PASSED if fstab else MissingInput("fstab")


@check("same-versions")
def _check_same_versions(data: ClusterData) -> Verdicts:
    compared = list(_versions(data))
    yield PASSED if compared else MissingInput("versions.txt")
    different = {
        package: by_node
        for package, by_node in compared
        if len({installed.version for installed in by_node.values()}) > 1
    }
    for package, by_node in different.items():
        is_same_feature_release = len({feature_release(installed.version) for installed in by_node.values()}) == 1
        if is_same_feature_release and not package.startswith(_STACK_PACKAGES):
            continue
        values = format_values_by_node({node: installed.version for node, installed in by_node.items()})
        yield Violation("differ", [installed.source for installed in by_node.values()], package=package, values=values)


def _versions(data: ClusterData) -> Iterator[tuple[str, dict[str, Version]]]:
    """Yield each package's versions by node. Only files of the same name are compared, since version formats differ."""
    versions: dict[tuple[str, str], dict[str, Version]] = defaultdict(dict)
    for file in data.facts:
        if file.node and isinstance(file.facts, VersionFacts):
            for package, version in file.facts.packages.items():
                versions[package, PurePosixPath(file.file).name][file.node] = version
    yield from ((package, by_node) for (package, _), by_node in versions.items() if len(by_node) > 1)
