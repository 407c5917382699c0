"""Puts the commands of a step into the page's boxes, each of which has one label and one button to copy it."""

from collections.abc import Sequence
from itertools import groupby
from typing import NamedTuple, get_args

from ha_report.common.translation import Phrase
from ha_report.knowledge.actions import Effect
from reports.findings.remedy_steps import StepCommand
from reports.findings.step_layout import shell_label

_MILDEST_FIRST = get_args(Effect)
_DRASTIC = ("destroys", "powers off")


class CommandBox(NamedTuple):
    """Commands that are pasted together."""

    commands: tuple[StepCommand, ...]
    shell_label: str = ""  # "or with pcs", for where the forms of both shells are shown

    @property
    def whole(self) -> StepCommand:
        """All of them as one command, with the worst of their effects."""
        worst = max(self.commands, key=lambda command: _MILDEST_FIRST.index(command.effect))
        blanks = dict.fromkeys(blank for command in self.commands for blank in command.blanks)
        interruptions = dict.fromkeys(filter(None, (command.interruption for command in self.commands)))
        return worst._replace(
            text="\n".join(command.text for command in self.commands),
            blanks=tuple(blanks),
            interruption=Phrase.joined(interruptions, ", ") or None,
        )


def command_boxes(commands: Sequence[StepCommand]) -> list[CommandBox]:
    """Join the commands that follow each other on one machine.  A drastic one is never copied along with a milder one."""
    first_shell = next((command.shell for command in commands if command.shell), None)
    runs = (tuple(run) for _, run in groupby(commands, _box_key))
    return [CommandBox(run, shell_label(run[0].shell, first_shell)) for run in runs]


def _box_key(command: StepCommand) -> tuple[str | None, ...]:
    return command.machine, command.shell, command.effect if command.effect in _DRASTIC else None
