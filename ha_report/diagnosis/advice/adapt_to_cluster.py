"""Adapts steps to the programs that a cluster has, and protects its data.

Symptoms and rules are written for Pacemaker on corosync under systemd.
"""

from collections.abc import Iterable
from dataclasses import replace
from functools import partial

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.software_versions import has_pacemaker
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.advice.bundles import redirect_to_bundle
from ha_report.diagnosis.advice.command_template import CommandTemplate, plain
from ha_report.diagnosis.advice.log_files import HA_LOG, MESSAGES, SYSLOG, cluster_logs, system_log
from ha_report.diagnosis.advice.nodes import HEARTBEAT_FORMS, HEARTBEAT_STATUS, QUORUM
from ha_report.diagnosis.advice.save_copies import with_copies_saved
from ha_report.diagnosis.advice.tools_and_versions import (
    has_systemd,
    init_script_of_stack,
    is_debian,
    is_heartbeat,
    runs_pacemaker,
)
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import CLUSTER_TOOLS, Verb
from ha_report.knowledge.command_forms import (
    form_without_systemd,
    forms_of,
    script_of_unit,
    with_older_folders,
    with_older_options,
)
from ha_report.results.command import Blank, Command
from ha_report.results.step import Step, Steps, without_void

_PLAIN_PATH = lazy_compile(r"[\w./-]+")  # needs no quotes, and has no placeholder


def for_this_cluster(data: ClusterData, steps: Iterable[Step]) -> Steps:
    """Adapt the steps to this cluster; a second call changes nothing.

    Unavailable commands are dropped, with a sentence that only introduces them.
    """
    if is_heartbeat(data) and runs_pacemaker(data) is False:
        steps = [*_for_haresources(data, step) for step in steps]
    adapted = without_void(step.with_commands(partial(_adapt_command, data)) for step in steps)
    if replicated_resources(data):
        return with_copies_saved(data, adapted)
    return adapted


def heartbeat_restart_steps(data: ClusterData, resource: str | None, node: str | None) -> Steps:
    """Return the step that has Heartbeat retry a resource, unless that runs again: it hands a failed group to its peer."""
    if resource and present_state(data).is_down(resource) is False:
        return ()
    sentence = Phrase(
        "Then have heartbeat start the resources again: restart it on {node}. This interrupts what runs there.",
        node=node or Phrase("this node"),
    )
    return (Step(sentence),)


def _for_haresources(data: ClusterData, step: Step) -> Steps:
    """Replace a clean-up: without Pacemaker, there are no failures to clear."""
    for command in step.commands:
        if command.action.verb is Verb.CLEAR_FAILURES:
            return heartbeat_restart_steps(data, command.action.resource, command.action.node)
    return (step,)


def _adapt_command(data: ClusterData, command: Command) -> Command | None:
    command = _for_heartbeat(data, redirect_to_bundle(data, command))
    adapted = command if runs_pacemaker(data) else _without_pacemaker(data, command)
    if not isinstance(adapted, CommandTemplate):
        return adapted
    if has_systemd(data):
        return _with_syslog_form(data, _with_own_log(data, adapted))
    if forms_of(adapted.template).needs_systemd:
        return _without_systemd(data, adapted)
    return plain(_with_own_log(data, _for_old_system(data, adapted)))


def _with_syslog_form(data: ClusterData, command: CommandTemplate) -> Command:
    """Return `command`; if it reads this boot's journal, together with the same search of syslog's file."""
    reads_journal = command.template.startswith("journalctl ") and " -b " not in command.template
    in_file = _without_systemd(data, command) if reads_journal else None
    return replace(plain(command), syslog_text=in_file.text) if in_file else plain(command)


def _without_systemd(data: ClusterData, command: CommandTemplate) -> Command | None:
    script = init_script_of_stack(data)
    template = form_without_systemd(command.template, system_log(data), script, is_debian=is_debian(data))
    if template is None:
        return None
    scripts = {name: script_of_unit(value) for name, value in command.values.items() if not isinstance(value, Blank)}
    return plain(replace(command, values={**command.values, **scripts}).respelt(template))


def _for_old_system(data: ClusterData, command: CommandTemplate) -> CommandTemplate:
    template = with_older_options(command.template)
    if not has_pacemaker(data, 1, 1, 8):
        template = with_older_folders(template)
    return command if template == command.template else command.respelt(template)


def _for_heartbeat(data: ClusterData, command: Command) -> Command:
    if is_heartbeat(data) and isinstance(command, CommandTemplate) and command.template in HEARTBEAT_FORMS:
        return command.respelt(HEARTBEAT_FORMS[command.template])
    return command


def _with_own_log(data: ClusterData, command: CommandTemplate) -> CommandTemplate:
    """Replace the usual path of syslog's or Heartbeat's file by the one that this cluster has."""
    words = command.template.split(" ")
    if SYSLOG in words or (HA_LOG not in words and MESSAGES not in words):
        return command
    paths = {MESSAGES: system_log(data), HA_LOG: cluster_logs(data)[0] if is_heartbeat(data) else HA_LOG}
    own = (paths[word] if word in paths and _PLAIN_PATH.fullmatch(paths[word]) else word for word in words)
    return command.respelt(" ".join(own))


def _without_pacemaker(data: ClusterData, command: Command) -> Command | None:
    """Return the corosync equivalent of a command.

    If there is none, keep it with a warning, or drop it if Pacemaker is absent.
    """
    is_absent = runs_pacemaker(data) is False
    lists_members, needs_pacemaker = command.action.verb is Verb.SHOW_STATUS, command.tool in CLUSTER_TOOLS
    if isinstance(command, CommandTemplate):
        forms = forms_of(command.template)
        if forms.for_corosync_alone and is_absent:
            return command.respelt(forms.for_corosync_alone)
        if forms.for_corosync_alone:
            return command.with_warning(Phrase("Without Pacemaker, specify only corosync in the next command."))
        lists_members |= forms.lists_members
        needs_pacemaker |= forms.needs_pacemaker
    if command.action.verb is Verb.SHOW_STATUS and is_absent and is_heartbeat(data):
        return HEARTBEAT_STATUS.on(command.nodes or command.place)
    if lists_members:
        return _for_heartbeat(data, QUORUM).on(command.nodes or command.place)
    if not needs_pacemaker:
        return command
    return None if is_absent else command.with_warning(Phrase("Without Pacemaker, skip its tools in this step."))
