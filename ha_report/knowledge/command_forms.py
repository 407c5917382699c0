"""Reads the template of a command, ours or a site's, once: for its tool, and its forms for other clusters.

Templates are written for Pacemaker on corosync under systemd.
"""

from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.actions import Tool

JOURNAL_KERNEL_FILTER = "_TRANSPORT=kernel"  # for journalctl; its --dmesg shows nothing from before the last boot
_WORD = lazy_compile(r"""(?:'[^']*'|"[^"]*"|\S)+""")
_SYSTEMD_PROGRAMS = ("systemctl", "journalctl", "coredumpctl")
_FILTER_OPTIONS = ("-u", "--unit", "-t", "-e")  # options of journalctl, and of a grep after it
_UNIT_VERBS = ("status", "start", "stop", "restart")
_UNITS_OF_STACK = ("corosync", "pacemaker")
# What the programs of RHEL 6 and SLES 11 lack, and the form that they have.
_OLDER_OPTIONS = {
    "fuser -vmM {directory}": "mountpoint -q {directory} && fuser -vm {directory}",  # psmisc before 22.9
    "pgrep -af ": "pgrep -lf ",  # procps 3.2
    "pgrep -a ": "pgrep -lf ",
    "ip -brief ": "ip -o ",  # iproute before 4.3
    "dmesg -T": "dmesg",  # util-linux before 2.20
}
# Where Pacemaker kept its files up to 1.1.7; the longer path first.
_OLDER_FOLDERS = {"/var/lib/pacemaker/cib": "/var/lib/heartbeat/crm", "/var/lib/pacemaker": "/var/lib/heartbeat"}


class CommandForms(NamedTuple):
    """What a template shows about its command."""

    tool: Tool
    needs_systemd: bool
    needs_pacemaker: bool  # although it may not be one of the cluster's tools
    lists_members: bool
    for_corosync_alone: str | None  # the template without Pacemaker's unit


@lru_cache(maxsize=1024)
def forms_of(template: str) -> CommandForms:
    """Read a template."""
    words = _WORD.findall(template) or [""]
    programs = [word for before, word in pairwise(["&&", *words]) if before == "&&"]
    other_units = set(words[2:]) - {"corosync", "corosync-qdevice"}
    controls_pacemaker = words[0] == "systemctl" and other_units == {"pacemaker"} and words[1] in _UNIT_VERBS
    corosync = "corosync corosync-qdevice" if "corosync-qdevice" in words else "corosync"
    return CommandForms(
        tool=_tool_of(words[0]),
        needs_systemd=any(program in _SYSTEMD_PROGRAMS for program in programs),
        needs_pacemaker=template.startswith(("pacemakerd ", "journalctl -u pacemaker ")),
        lists_members=template.startswith(("crm_mon ", "crm_node -l")),
        for_corosync_alone=f"systemctl {words[1]} {corosync}" if controls_pacemaker else None,
    )


def _tool_of(program: str) -> Tool:
    if program in ("crm", "pcs"):
        return "crm" if program == "crm" else "pcs"
    if program.startswith("crm_") or program in ("stonith_admin", "attrd_updater", "cibadmin"):
        return "pacemaker"
    if program.startswith("fence_"):
        return "fence agent"
    return "systemd" if program in _SYSTEMD_PROGRAMS else "system"


def with_older_options(template: str) -> str:
    """Return the template that does the same with the programs of a system from before systemd."""
    for option, older in _OLDER_OPTIONS.items():
        template = template.replace(option, older)
    return template


def with_older_folders(template: str) -> str:
    """Return the template for the folders of Pacemaker up to 1.1.7."""
    for folder, older in _OLDER_FOLDERS.items():
        template = template.replace(folder, older)
    return template


def script_of_unit(unit: str) -> str:
    """Return the name of the init script that stands for `unit`."""
    return unit.removesuffix(".service")


@lru_cache(maxsize=256)
def form_without_systemd(template: str, system_log: str, stack_script: str | None, *, is_debian: bool) -> str | None:
    """Return the template that does the same with syslog and init scripts; None if there is none.

    `stack_script` is the one script for both corosync and Pacemaker, if the cluster has such.
    """
    program, *arguments = _WORD.findall(template)
    if program == "journalctl":
        return _search_of_syslog(arguments, system_log)
    if program != "systemctl" or not arguments[1:]:
        return None
    verb, *units = arguments
    if any(unit.startswith(("systemd", "-", "&", "|")) or "*" in unit for unit in units):
        return None
    scripts = (stack_script if stack_script and unit in _UNITS_OF_STACK else script_of_unit(unit) for unit in units)
    units = list(dict.fromkeys(scripts))
    if verb in _UNIT_VERBS:
        separator = "; " if verb == "status" else " && "
        return separator.join(f"service {unit} {verb}" for unit in units)
    if verb == "disable":
        return " && ".join(f"update-rc.d {unit} disable" if is_debian else f"chkconfig {unit} off" for unit in units)
    return None


def _search_of_syslog(arguments: list[str], system_log: str) -> str | None:
    searched = [word for option, word in pairwise(arguments) if option in _FILTER_OPTIONS]
    if not searched and JOURNAL_KERNEL_FILTER in arguments:
        searched = ["kernel:"]
    if any(word.startswith("systemd") for word in searched):
        return None
    patterns = "".join(f" -e {word}" for word in searched)
    return f"grep -i{patterns} {system_log} | less" if searched else f"less {system_log}"
