"""Sends the reader to syslog's file where a reboot has emptied the journal, or will before the step is run."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.times import microseconds
from ha_report.diagnosis.advice.log_files import has_volatile_journal, may_lose_journal
from ha_report.incidents.node_records import node_record, node_records
from ha_report.knowledge.actions import Verb
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.step import Step, Steps, commands_in


def with_lasting_logs(data: ClusterData, steps: Steps, findings: Sequence[Finding]) -> Iterator[Step]:
    """Yield `steps`, each with a search of syslog's file if it reads a journal that may lack the time of `findings`.

    The search replaces the reading of a journal that is known to be volatile.
    """
    if not any(command.syslog_text for command in commands_in(steps)) or not may_lose_journal(data):
        yield from steps
        return
    rebooted = {name for name, node in node_records(data).items() if node.is_up is False}
    for finding in findings:
        if finding.node is None or finding.time is None:
            continue
        booted_us = node_record(data, finding.node).booted_us
        if booted_us is not None and booted_us > microseconds(finding.time):
            rebooted.add(finding.node)
    for step in steps:
        commands = [*_readings(data, command, rebooted) for command in step.commands]
        is_changed = commands != [*step.commands]
        yield replace(step, commands=tuple(dict.fromkeys(commands))) if is_changed else step
        rebooted.update(action.node for action in step.actions if action.verb is Verb.FENCE and action.node)


def _readings(data: ClusterData, command: Command, rebooted: set[str]) -> list[Command]:
    if not command.syslog_text or rebooted.isdisjoint(command.nodes):
        return [command]
    in_file = replace(command, text=command.syslog_text, tool="system", syslog_text=None)
    return [in_file] if has_volatile_journal(data) else [command, in_file]
