"""Detects a cluster's tools and their versions, which determine the syntax of commands."""

import re
from typing import Literal

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.configuration import MachineFacts, VersionFacts
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.tool_versions import Form

Shell = Literal["crm", "pcs"]
# Red Hat's family dropped crmsh with release 6.4, and its packages end in ".el7" and the like.
_RED_HAT = lazy_compile(r"\.(?:el[7-9]|el\d\d|fc\d)|Red Hat|CentOS|AlmaLinux|Rocky|Fedora|Oracle Linux", re.IGNORECASE)
_SUSE = lazy_compile(r"SUSE|SLES", re.IGNORECASE)
_DEBIAN = lazy_compile(r"Debian|Ubuntu|[+~]deb\d", re.IGNORECASE)
# Releases before Red Hat's 7, SUSE's 12, Debian 8 and Ubuntu 15.04.
_BEFORE_SYSTEMD = lazy_compile(
    r"\.el[56]|(?:Red Hat|CentOS|Oracle Linux|Scientific)\D*[56]\b|(?:SUSE Linux Enterprise|SLES)\D*1[01]\b"
    r"|Debian\D*[5-7]\b|Ubuntu 1[0-4]\."
)
# Pacemaker 2.0 renamed its daemons.
_VERSION_1_DAEMONS = ("crmd", "pengine", "lrmd", "stonith-ng", "stonithd", "attrd", "cib")
_VERSION_2_DAEMON_PREFIX = "pacemaker-"
_NON_PACEMAKER_PROGRAMS = ("corosync", "kernel", "systemd", "pmxcfs")
_TEXT_STATUS_FORMAT = "crm_mon-text"
# The last version with a wording: of the executor from cluster-glue, the scheduler, the controller and crm_mon.
_LAST_VERSION_BY_WORDING = (
    (
        lazy_compile(r"\brsc:\S+(?::\d+:| [a-z_]+\[\d+\] \(pid)|Managed \S+:\w+ process|\w:[a-z_]+ process \(PID"),
        (1, 1, 7),
    ),
    (lazy_compile(r"Processing failed op \S+_\d+ on "), (1, 1, 7)),
    (lazy_compile(r"LRM operation \S+_\d+ \(|_\d+ \(node=\S+, call=\S+, rc="), (1, 1, 11)),
)
_KINDS_WITH_WORDING = ("operation-started", "operation-result", "operation-failed", "agent-exited", "agent-timeout")
# Heartbeat logs these only where it manages the resources itself.
_KINDS_OF_HARESOURCES = (
    "group-acquiring",
    "group-releasing",
    "group-takeover",
    "resource-script",
    "resources-given-up",
    "takeover-done",
    "dead-node-was-idle",
    "standby-asked",
)
_PACKAGES: tuple[tuple[str, Shell], ...] = (("crmsh", "crm"), ("pcs", "pcs"))


@per_cluster
def shells(data: ClusterData) -> tuple[Shell, ...]:
    """Return the shells that this cluster uses, "crm" or "pcs"; both if it is not known."""
    formats = {configuration.source_format for configuration in configurations(data)}
    detected_shells = {shell for _, shell in _PACKAGES if shell in formats}
    detected_shells |= {shell for package, shell in _PACKAGES if package_version(data, package)}
    # Of the programs that print a status, only "pcs status" has the line "Cluster name".
    detected_shells |= {
        "pcs" for snapshot in data.snapshots if snapshot.format == _TEXT_STATUS_FORMAT and snapshot.cluster.name
    }
    if is_pacemaker_1_0(data):
        return ("crm",)  # pcs came with 1.1
    if len(detected_shells) != 1:
        detected_shells = _shells_in_use(data) or detected_shells
    return tuple(shell for _, shell in _PACKAGES if shell in detected_shells) or _shells_of_distribution(data)


def _shells_in_use(data: ClusterData) -> set[Shell]:
    """Return the shells that administrators ran through sudo."""
    commands = (row.command for node in data.nodes for row in system_of(data, node.name).sudo_commands)
    programs = {command.partition(" ")[0].rpartition("/")[2] for command in commands}
    return {shell for _, shell in _PACKAGES if shell in programs}


def _shells_of_distribution(data: ClusterData) -> tuple[Shell, ...]:
    """Return the shell that the distribution uses, by its name or the version of a package."""
    text = _distribution_hints(data)
    if _RED_HAT.search(text):
        return ("pcs",)
    return ("crm",) if _SUSE.search(text) else ("crm", "pcs")


def _distribution_hints(data: ClusterData) -> str:
    """Return the texts that can name the distribution: its own name, and the versions of the cluster's packages."""
    files = [file.facts for file in data.facts if isinstance(file.facts, VersionFacts)]
    versions = [
        version
        for facts in files
        for version in (facts.distribution, facts.packages.get("pacemaker"), facts.packages.get("corosync"))
    ]
    return "; ".join(
        [*(version.version for version in versions if version), data.cluster.versions.get("pacemaker", "")]
    )


def is_debian(data: ClusterData) -> bool:
    """Say whether the nodes are known to run Debian or Ubuntu."""
    return _DEBIAN.search(_distribution_hints(data)) is not None


def is_suse(data: ClusterData) -> bool:
    """Say whether the nodes are known to run SUSE Linux."""
    return _SUSE.search(_distribution_hints(data)) is not None


def package_manager(data: ClusterData) -> str | None:
    """Return "apt", "yum" or "zypper"; None if the distribution is not known."""
    families = {"apt": _DEBIAN, "yum": _RED_HAT, "zypper": _SUSE}
    return next((name for name, family in families.items() if family.search(_distribution_hints(data))), None)


@per_cluster
def has_systemd(data: ClusterData) -> bool:
    """Say whether the nodes run systemd; True unless systemctl denies it, or the software is older than that."""
    if any(isinstance(file.facts, MachineFacts) and file.facts.without_systemd for file in data.facts):
        return False
    corosync = _parse_version(data.cluster.versions.get("corosync", "")) or package_version(data, "corosync")
    stack = (data.cluster.stack or "").lower()
    return not (
        is_heartbeat(data)
        or not has_pacemaker(data, 1, 1, 8)
        or _is_old_by_wording_alone(data)
        or corosync[:1] == (1,)
        or "cman" in stack
        or "openais" in stack
        or _BEFORE_SYSTEMD.search(_distribution_hints(data))
    )


def _is_old_by_wording_alone(data: ClusterData) -> bool:
    """Say whether only its wording dates Pacemaker.  Few such clusters have systemd, and those have syslog, too."""
    return not pacemaker_version(data) and bool(_last_version_by_wording(data)) and "systemd" not in _programs(data)


@per_cluster
def runs_pacemaker(data: ClusterData) -> bool | None:
    """Say whether the cluster runs Pacemaker.

    Return None if the files show only corosync, which other stacks also use.
    """
    if pacemaker_version(data) or data.snapshots or data.failed_operations or any(configurations(data)):
        return True
    if not _last_daemon(data) and events_of(data, *_KINDS_OF_HARESOURCES):
        return False
    programs = _programs(data)
    if not all(program and program.startswith(_NON_PACEMAKER_PROGRAMS) for program in programs):
        return True
    # Pacemaker is not installed, or this is Proxmox VE.
    if package_version(data, "corosync") or "pmxcfs" in programs:
        return False
    if any(program and program.startswith("corosync") for program in programs):
        return None
    return True


@per_cluster
def _programs(data: ClusterData) -> tuple[str | None, ...]:
    """Return the programs that logged events, the latest first."""
    return tuple(dict.fromkeys(event.program for event in reversed(data.event_rows)))


def package_version(data: ClusterData, package: str) -> tuple[int, ...]:
    """Return the version of a package as numbers, such as (0, 10, 8); empty if it is not known."""
    versions = (file.facts.packages.get(package) for file in data.facts if isinstance(file.facts, VersionFacts))
    return next((_parse_version(version.version) for version in versions if version is not None), ())


def pacemaker_version(data: ClusterData) -> tuple[int, ...]:
    """Return the version of Pacemaker as numbers, such as (2, 1, 5); empty if it is not known."""
    return _parse_version(data.cluster.versions.get("pacemaker", "")) or package_version(data, "pacemaker")


def has_pacemaker(data: ClusterData, *version: int) -> bool:
    """Say whether Pacemaker is at least `version`.

    If the version is unknown, assume the latest that fits the daemons' names and their wording.
    """
    if installed_version := pacemaker_version(data):
        return installed_version >= version
    if last_version := _last_version_by_wording(data):
        return last_version >= version
    return _last_daemon(data) not in _VERSION_1_DAEMONS or version < (2,)


def accepts(data: ClusterData, form: Form) -> bool:
    """Say whether the cluster's tools accept a form of a command."""
    since = form.value
    if since.package and (installed := package_version(data, since.package)):
        return installed >= since.release
    if since.backport and pacemaker_version(data)[:2] == since.backport[:2]:
        return pacemaker_version(data) >= since.backport
    return since.pacemaker is not None and has_pacemaker(data, *since.pacemaker)


@per_cluster
def may_be_pacemaker_1(data: ClusterData) -> bool:
    """Say whether only a failed action tells of the version, in the wording that crm_mon had from 1.1 to 2.1."""
    if pacemaker_version(data) or _last_daemon(data):
        return False
    return any(failed.call is not None for failed in data.failed_operations)


def _last_daemon(data: ClusterData) -> str | None:
    """Return the daemon of Pacemaker that logged last."""
    names = filter(None, _programs(data))
    return next(
        (name for name in names if name in _VERSION_1_DAEMONS or name.startswith(_VERSION_2_DAEMON_PREFIX)), None
    )


@per_cluster
def _last_version_by_wording(data: ClusterData) -> tuple[int, ...]:
    """Return the latest version that can have written the last report of an operation; empty if any can."""
    if _last_daemon(data) not in (None, *_VERSION_1_DAEMONS):
        return ()
    logged = [event.text for kind in _KINDS_WITH_WORDING for event in events_of(data, kind)[-1:]]
    listed = [record.source for snapshot in data.snapshots for record in snapshot.operations][-1:]
    texts = [*logged, *(line.text for line in quotes(data, listed))]
    return min((last for wording, last in _LAST_VERSION_BY_WORDING if any(map(wording.search, texts))), default=())


def is_pacemaker_1_0(data: ClusterData) -> bool:
    """Say whether this is Pacemaker 1.0."""
    return pacemaker_version(data)[:2] == (1, 0)


def is_heartbeat(data: ClusterData) -> bool:
    """Say whether the cluster stack is Heartbeat."""
    stack = data.cluster.stack
    return stack is not None and stack.lower() == "heartbeat"


def _parse_version(version: str) -> tuple[int, ...]:
    """Return the numbers of a version such as "1:1.1.23-1.el7", without the epoch and the package's release."""
    match = re.match(r"(?:\d+:)?(\d{1,6}(?:\.\d{1,6})*)", version)
    return tuple(int(number) for number in match[1].split(".")) if match else ()
