"""Lists commands and options under headings in --help."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

import click

lazy from ha_report.commands.options import Decorator

HelpRow = tuple[str, str]  # a term and its explanation
_OTHER = "Other"
_HEADING_WIDTH = 72  # columns


def in_group(heading: str, *options: Decorator) -> Decorator:
    """Combine option decorators into one; --help lists them in the given order under `heading`."""

    def decorate(command: Callable[..., Any]) -> Callable[..., Any]:
        for option in reversed(options):
            command = option(command)
            added = vars(command)["__click_params__"][-1]  # where click's decorators put an option
            added.help_heading = heading
        return command

    return decorate


class GroupedCommand(click.Command):
    """A command that has grouped options."""

    def format_options(self, context: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the options under their headings."""
        write_groups(formatter, "Options", option_groups(self.get_params(context), context))


def option_groups(parameters: Iterable[click.Parameter], context: click.Context) -> dict[str, list[HelpRow]]:
    """Return the help of the options by heading.  Those without a group have no heading if they come first."""
    groups: dict[str, list[HelpRow]] = {}
    for parameter in parameters:
        if isinstance(parameter, click.Option) and (row := parameter.get_help_record(context)):
            ungrouped = _OTHER if groups and "" not in groups else ""
            groups.setdefault(getattr(parameter, "help_heading", ungrouped), []).append(row)
    return groups


def write_groups(formatter: click.HelpFormatter, title: str, groups: Mapping[str, Sequence[HelpRow]]) -> None:
    """Write a section with subheadings.  It has no empty lines, at which programs that read the help would end it."""
    with formatter.section(title):
        for heading, rows in groups.items():
            if heading:
                formatter.write_text(f"{heading} ".ljust(min(_HEADING_WIDTH, formatter.width - 2), "-"))
            formatter.write_dl(rows)
