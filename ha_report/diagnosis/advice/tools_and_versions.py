"""Detects a cluster's shells, distribution and stack, which determine the syntax of commands."""

import re
from typing import Literal

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.configuration import MachineFacts, VersionFacts
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.software_versions import (
    has_pacemaker,
    last_daemon,
    last_version_by_wording,
    logging_programs,
    pacemaker_version,
    package_version,
    parse_version,
)
from ha_report.common.safe_regex import lazy_compile

Shell = Literal["crm", "pcs"]
# Red Hat's family dropped crmsh with release 6.4, and its packages end in ".el7" and the like.
_RED_HAT = lazy_compile(r"\.(?:el[7-9]|el\d\d|fc\d)|Red Hat|CentOS|AlmaLinux|Rocky|Fedora|Oracle Linux", re.IGNORECASE)
_SUSE = lazy_compile(r"SUSE|SLES", re.IGNORECASE)
_SLES_11 = lazy_compile(r"(?:SUSE Linux Enterprise|SLES)\D*11\b")
_DEBIAN = lazy_compile(r"Debian|Ubuntu|[+~]deb\d", re.IGNORECASE)
# Releases before Red Hat's 7, SUSE's 12, Debian 8 and Ubuntu 15.04.
_BEFORE_SYSTEMD = lazy_compile(
    r"\.el[56]|(?:Red Hat|CentOS|Oracle Linux|Scientific)\D*[56]\b|(?:SUSE Linux Enterprise|SLES)\D*1[01]\b"
    r"|Debian\D*[5-7]\b|Ubuntu 1[0-4]\."
)
_NON_PACEMAKER_PROGRAMS = ("corosync", "kernel", "systemd", "pmxcfs")
_TEXT_STATUS_FORMAT = "crm_mon-text"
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
    """Say whether the nodes run systemd; True unless systemctl or the logs deny it, or the software is older than that."""
    if any(isinstance(file.facts, MachineFacts) and file.facts.without_systemd for file in data.facts):
        return False
    corosync = parse_version(data.cluster.versions.get("corosync", "")) or package_version(data, "corosync")
    stack = (data.cluster.stack or "").lower()
    return not (
        is_heartbeat(data)
        or not has_pacemaker(data, 1, 1, 8)
        or _is_old_by_wording_alone(data)
        or _is_started_by_init_script(data)
        or corosync[:1] == (1,)
        or "cman" in stack
        or "openais" in stack
        or _BEFORE_SYSTEMD.search(_distribution_hints(data))
    )


def init_script_of_stack(data: ClusterData) -> str | None:
    """Return the script that starts and stops the whole stack, if one does: Heartbeat, or corosync with Pacemaker's plugin."""
    if is_heartbeat(data):
        return "heartbeat"
    has_plugin = "openais" in (data.cluster.stack or "").lower()
    if _SLES_11.search(_distribution_hints(data)) or (has_plugin and is_suse(data)):
        return "openais"
    if is_pacemaker_1_0(data):
        return "corosync" if data.cluster.stack else "heartbeat"
    return None


def _is_started_by_init_script(data: ClusterData) -> bool:
    """Say whether Pacemaker's init script logged a start in `data`, and systemd logged nothing."""
    has_script = any(event.program == "pacemaker" for event in events_of(data, "daemon-started"))
    return has_script and "systemd" not in logging_programs(data)


def _is_old_by_wording_alone(data: ClusterData) -> bool:
    """Say whether only its wording dates Pacemaker.  Few such clusters have systemd, and those have syslog, too."""
    return (
        not pacemaker_version(data) and bool(last_version_by_wording(data)) and "systemd" not in logging_programs(data)
    )


@per_cluster
def runs_pacemaker(data: ClusterData) -> bool | None:
    """Say whether the cluster runs Pacemaker.

    Return None if the files show only corosync, which other stacks also use.
    """
    if pacemaker_version(data) or data.snapshots or data.failed_operations or any(configurations(data)):
        return True
    if not last_daemon(data) and events_of(data, *_KINDS_OF_HARESOURCES):
        return False
    programs = logging_programs(data)
    if not all(program and program.startswith(_NON_PACEMAKER_PROGRAMS) for program in programs):
        return True
    # Pacemaker is not installed, or this is Proxmox VE.
    if package_version(data, "corosync") or "pmxcfs" in programs:
        return False
    if any(program and program.startswith("corosync") for program in programs):
        return None
    return True


@per_cluster
def may_be_pacemaker_1(data: ClusterData) -> bool:
    """Say whether only a failed action tells of the version, in the wording that crm_mon had from 1.1 to 2.1."""
    if pacemaker_version(data) or last_daemon(data):
        return False
    return any(failed.call is not None for failed in data.failed_operations)


def is_pacemaker_1_0(data: ClusterData) -> bool:
    """Say whether this is Pacemaker 1.0."""
    return pacemaker_version(data)[:2] == (1, 0)


def is_heartbeat(data: ClusterData) -> bool:
    """Say whether the cluster stack is Heartbeat."""
    stack = data.cluster.stack
    return stack is not None and stack.lower() == "heartbeat"
