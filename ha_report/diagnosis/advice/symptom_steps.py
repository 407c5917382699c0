"""Steps in a symptom's remedy whose commands depend on the cluster: its tools, their versions, its nodes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice.command_type import Command, filled_in, is_command, real
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


@dataclass(eq=False)  # a row is equal to itself alone; frozen rows take several times as long to make at each start
class Wanted:
    """A function of this package with its arguments after the incident, which can have names in braces."""

    function: Callable[..., Iterable[str] | str | None]
    arguments: tuple[str, ...] = ()

    def lines(self, incident: Incident, names: Mapping[str, str]) -> Iterator[str]:
        """Yield sentences and commands; nothing if a name that they need is not known."""
        values = [filled_in(argument, real(names)) for argument in self.arguments]
        if None in values:
            return
        lines = self.function(incident, *values)
        yield from (lines,) if isinstance(lines, str) else lines or ()


def want(function: Callable[..., Iterable[str] | str | None], *arguments: str) -> Wanted:
    """Return the call of `function` for the failed resource, such as `want(set_parameter, "nic", "{nic}")`."""
    return Wanted(function, ("{resource}", *arguments))


def lines_of(incident: Incident, steps: Iterable[str | Wanted], names: Mapping[str, str]) -> Iterator[str]:
    """Yield the steps of a row with their names filled in.

    Commands with an unknown name are left out, and so are sentences that only lead to such commands.
    """
    introduction: tuple[str, ...] = ()
    for step in steps:
        lines = tuple(_lines(incident, step, names))
        if isinstance(step, str) and not is_command(step):
            introduction = lines if step.endswith(":") else ()
            yield from () if introduction else lines
        elif lines:
            yield from (*introduction, *lines) if is_command(lines[0]) else lines
            introduction = ()


def _lines(incident: Incident, step: str | Wanted, names: Mapping[str, str]) -> Iterator[str]:
    if isinstance(step, Wanted):
        yield from step.lines(incident, names)
    elif is_command(step):
        template = step if isinstance(step, Command) else Command(step.removeprefix("$ "))
        yield from template.for_each_disk(names)
    else:
        yield Phrase(step, **{name: value for name, value in names.items() if value})
