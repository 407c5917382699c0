"""Gives a command one effect, in whichever problems of an audit it stands."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ha_report.audit.planned_fixes import MAX_PLANS
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.plan.outcomes import with_outcomes
from ha_report.results.audit import Problem
from ha_report.results.command import MAY_INTERRUPT, Command, Interruption
from ha_report.results.step import Step

_Interruptions = dict[str, list[Interruption]]  # by the text of the command


def with_one_effect(data: ClusterData, problems: Sequence[Problem]) -> list[Problem]:
    """Return `problems`, in which a command that interrupts a service anywhere says so everywhere."""
    interrupting = (command for command in _rehearsed_commands(data, problems) if command.effect == "interrupts")
    interruptions = {
        text: [command.interruption for command in same if command.interruption]
        for text, same in grouped(interrupting, lambda command: command.text).items()
    }
    return [
        problem._replace(fix=tuple(_with_interruptions(step, interruptions) for step in problem.fix))
        for problem in problems
    ]


def _rehearsed_commands(data: ClusterData, problems: Sequence[Problem]) -> Iterator[Command]:
    """Yield the commands of `problems`.  Those that reopen a node, and are from no plan, are rehearsed like a plan's."""
    reopening = [
        problem.fix
        for problem in problems
        if not problem.findings and any(action.resumes for step in problem.fix for action in step.actions)
    ]
    rehearsed = (with_outcomes(data, fix) for fix in reopening[:MAX_PLANS])
    for steps in (*(problem.fix for problem in problems), *rehearsed):
        yield from (command for step in steps for command in step.all_commands)


def _with_interruptions(step: Step, interruptions: _Interruptions) -> Step:
    changed = step.with_commands(lambda command: _with_interruption(command, interruptions))
    return step if changed == step else replace(changed, outcome=None)  # it may have promised no interruption


def _with_interruption(command: Command, interruptions: _Interruptions) -> Command:
    if command.effect not in ("changes", "interrupts") or command.text not in interruptions:
        return command
    found = interruptions[command.text]
    if not found:
        return command.with_effect("interrupts")
    own = command.interruption or found[0]
    if len({each.label for each in found}) > 1:  # what it interrupts depends on the steps before it
        is_certain = any(each.is_certain for each in found)
        own = Interruption(own.warning, None if is_certain else MAY_INTERRUPT, is_certain)
    return command.with_interruption(own)
