"""Adapts a remedy to the programs that a cluster has, inserts the commands' warnings, and protects its data.

Symptoms and rules are written for Pacemaker on corosync under systemd.
"""

import shlex
from collections.abc import Iterable
from itertools import groupby, pairwise

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.advice.bundles import redirect_to_bundle
from ha_report.diagnosis.advice.command_type import Command
from ha_report.diagnosis.advice.logs_and_checks import JOURNAL_KERNEL_FILTER, system_log
from ha_report.diagnosis.advice.nodes import LINKS, QUORUM, show_links
from ha_report.diagnosis.advice.tools_and_versions import has_systemd, is_debian, is_heartbeat, runs_pacemaker

_HEARTBEAT_NODES = Command("cl_status nodestatus NODE")
_SYSTEMD_COMMAND = lazy_compile(r"(?:^|&& )(?:systemctl|journalctl|coredumpctl)")
_FILTER_OPTIONS = ("-u", "--unit", "-t", "-e")  # options of journalctl, and of a grep after it
_MEMBERSHIP_COMMANDS = ("crm_mon ", "crm_node -l")
_PACEMAKERS_UNIT = lazy_compile(r"systemctl (?:start|stop|status) (?:pacemaker|pacemaker corosync|corosync pacemaker)")
_PACEMAKERS_PROGRAMS = ("pacemakerd ", "journalctl -u pacemaker ")


def for_this_cluster(data: ClusterData, steps: Iterable[str]) -> tuple[str, ...]:
    """Adapt the steps to this cluster. Unavailable commands are dropped, with the sentence that introduces them."""
    if replicated_resources(data):
        from ha_report.diagnosis.advice.save_copies import with_copies_saved  # noqa: PLC0415 - only with replication

        steps = with_copies_saved(data, steps)
    lines: list[str] = []
    for are_commands, run in groupby(steps, key=lambda step: isinstance(step, Command)):
        if not are_commands:
            lines += run
            continue
        adapted = (_adapt_command(data, step) for step in run if isinstance(step, Command))
        commands = list({(command, command.node): command for command in adapted if command}.values())
        introduction = [lines.pop()] if lines and lines[-1].endswith(":") else []
        distinct = dict.fromkeys(command.warning for command in commands)
        warnings = [warning for warning in distinct if warning and warning not in "".join(introduction)]
        if commands:
            if warnings:
                lines.append(Phrase.joined([*warnings, *introduction]))
            else:
                lines += introduction
            lines += commands
    return tuple(lines)


def _adapt_command(data: ClusterData, command: Command) -> Command | None:
    command = redirect_to_bundle(data, command)
    if is_heartbeat(data):
        command = {LINKS: show_links(data), QUORUM: _HEARTBEAT_NODES}.get(command, command)
    adapted = command if runs_pacemaker(data) else _without_pacemaker(data, command)
    if adapted and _SYSTEMD_COMMAND.search(adapted.text) and not has_systemd(data):
        text = _SYSTEMD_COMMAND.match(adapted.text) and _without_systemd(data, shlex.split(adapted.text))
        return adapted.with_text(text) if text else None
    if adapted and "&& systemctl " in adapted.text and not has_systemd(data):
        return None
    return adapted


def _without_pacemaker(data: ClusterData, command: Command) -> Command | None:
    """Return the corosync equivalent of a command.

    If there is none, keep it with a warning, or drop it if Pacemaker is absent.
    """
    is_absent = runs_pacemaker(data) is False
    if command.text.startswith(_MEMBERSHIP_COMMANDS):
        return QUORUM.on(command.node)
    if _PACEMAKERS_UNIT.fullmatch(command.text):
        if is_absent:
            return command.with_text(" ".join([*command.text.split()[:2], "corosync"]))
        return command.with_warning(Phrase("Without Pacemaker, specify only corosync in the next command."))
    if command.tool in ("pacemaker", "crm", "pcs") or command.text.startswith(_PACEMAKERS_PROGRAMS):
        if is_absent:
            return None
        return command.with_warning(Phrase("Without Pacemaker, skip its tools in this step."))
    return command


def _without_systemd(data: ClusterData, words: list[str]) -> str | None:
    """Return the command that does the same with syslog and init scripts; None if there is none."""
    program, verb, *units = words
    if program == "journalctl":
        searched = [word for option, word in pairwise(words) if option in _FILTER_OPTIONS]
        if not searched and JOURNAL_KERNEL_FILTER in words:
            searched = ["kernel:"]
        if not any(word.startswith("systemd") for word in searched):
            patterns = "".join(f" -e {shlex.quote(word)}" for word in searched)
            if searched:
                return f"grep -i{patterns} {system_log(data)} | less"
            return f"less {system_log(data)}"
    elif verb in ("status", "start", "stop", "restart") and not any(
        unit.startswith("systemd") or "*" in unit for unit in units
    ):
        separator = "; " if verb == "status" else " && "
        return separator.join(f"service {shlex.quote(unit)} {verb}" for unit in units)
    elif verb == "disable":
        unit = shlex.join(units)
        if is_debian(data):
            return f"update-rc.d {unit} disable"
        return f"chkconfig {unit} off"
    return None
