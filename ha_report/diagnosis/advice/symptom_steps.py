"""Expands the steps of a symptom's remedy into sentences and commands for this cluster."""

from collections.abc import Iterable, Iterator, Mapping

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.translation import Phrase
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.command_type import Command, concrete_values, fill_template, is_command
from ha_report.diagnosis.advice.preconditions import PRECONDITIONS
from ha_report.knowledge.base import commands
from ha_report.knowledge.model import Advice, CommandStep, Shell, Step

_QUORUM_SERVER = Phrase("the quorum server")
# The commands that do not belong on the node of the symptom.
_OTHER_MACHINES = {
    "cluster_daemons.qnetd_certificates": _QUORUM_SERVER,
    "cluster_daemons.qnetd_clients": _QUORUM_SERVER,
    "cluster_daemons.qnetd_port": _QUORUM_SERVER,
    "cluster_daemons.qnetd_service": _QUORUM_SERVER,
    "fence_devices.virtual_fence_key": Phrase("the host and each guest"),
}


def expand_steps(data: ClusterData, steps: Iterable[Step], names: Mapping[str, str]) -> Iterator[str]:
    """Yield a symptom's steps with their placeholders filled in.

    A command is omitted if a value is missing or its precondition is not met, and so is a sentence that introduces
    only such commands.
    """
    introduction: tuple[str, ...] = ()
    for step in steps:
        lines = tuple(_expand_step(data, step, names))
        if isinstance(step, str) and not isinstance(step, Command):
            introduction = lines if step.endswith(":") else ()
            if not introduction:
                yield from lines
        elif lines:
            if is_command(lines[0]):
                yield from introduction
            yield from lines
            introduction = ()


def command_of(step: CommandStep | Shell) -> Command:
    """Return the command of a step, with its placeholders unfilled."""
    if isinstance(step, Shell):
        return Command(*step)
    return Command(*commands()[step.name], node=_OTHER_MACHINES.get(step.name))


def _expand_step(data: ClusterData, step: Step, names: Mapping[str, str]) -> Iterable[str]:
    if isinstance(step, Advice):
        return _call_advice(data, step, names)
    if isinstance(step, CommandStep) and step.name in PRECONDITIONS and not PRECONDITIONS[step.name](data, names):
        return ()
    if isinstance(step, CommandStep | Shell):
        return command_of(step).for_each_disk(names)
    if isinstance(step, Command):
        return step.for_each_disk(names)
    return (Phrase(step, **{name: value for name, value in names.items() if value}),)


def _call_advice(data: ClusterData, step: Advice, names: Mapping[str, str]) -> Iterable[str]:
    """Call the advice function that a step names. The result is empty if an argument has a missing value."""
    values = [fill_template(argument, concrete_values(names)) for argument in step.arguments]
    lines = None if None in values else getattr(advice, step.function)(data, *values)
    return (lines,) if isinstance(lines, str) else lines or ()
