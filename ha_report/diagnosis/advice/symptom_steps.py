"""Makes sentences and commands of the steps in a symptom's remedy, for the cluster at hand."""

from collections.abc import Iterable, Iterator, Mapping

from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.command_type import Command, filled_in, is_command, real
from ha_report.incident.incident import Incident
from ha_report.knowledge.base import commands
from ha_report.knowledge.model import Advice, CommandStep, Shell, Step
from ha_report.translation import Phrase


def lines_of(incident: Incident, steps: Iterable[Step], names: Mapping[str, str]) -> Iterator[str]:
    """Yield the steps of a row with their names filled in.

    Commands with an unknown name are left out, and so are sentences that only lead to such commands.
    """
    introduction: tuple[str, ...] = ()
    for step in steps:
        lines = tuple(_lines(incident, step, names))
        if isinstance(step, str) and not isinstance(step, Command):
            introduction = lines if step.endswith(":") else ()
            yield from () if introduction else lines
        elif lines:
            yield from (*introduction, *lines) if is_command(lines[0]) else lines
            introduction = ()


def command_of(step: CommandStep | Shell) -> Command:
    """Return the command of a step, with its names in braces."""
    return Command(*(commands()[step.name] if isinstance(step, CommandStep) else step))


def _lines(incident: Incident, step: Step, names: Mapping[str, str]) -> Iterable[str]:
    if isinstance(step, Advice):
        return _advised(incident, step, names)
    if isinstance(step, CommandStep | Shell):
        return command_of(step).for_each_disk(names)
    if isinstance(step, Command):
        return step.for_each_disk(names)
    return (Phrase(step, **{name: value for name, value in names.items() if value}),)


def _advised(incident: Incident, step: Advice, names: Mapping[str, str]) -> Iterable[str]:
    """Return what a function of this package advises; nothing if a name in its arguments is not known."""
    values = [filled_in(argument, real(names)) for argument in step.arguments]
    lines = None if None in values else getattr(advice, step.function)(incident, *values)
    return (lines,) if isinstance(lines, str) else lines or ()
