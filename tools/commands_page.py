"""Writes docs/reference/commands.md from the commands' own help: `make docs`."""
# ruff: noqa: INP001 - a script, no package

import re
import textwrap
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import click

from ha_report.commands.main import main

PAGE = Path(__file__).resolve().parents[1] / "docs/reference/commands.md"
WIDTH = 100
COMMON_FROM = 3  # an option of this many commands is described only once
HEAD = """# Commands

What `ha-report --help` and `ha-report COMMAND --help` say, with the [common options](#common-options) described once.
`make docs` writes this page: change the commands, not this page.
"""


def contexts(command: click.Command, name: str, parent: click.Context | None = None) -> Iterator[click.Context]:
    """Yield a context for `command`, then for each of its commands, in order of name."""
    settings = {"terminal_width": WIDTH, **command.context_settings}
    context = click.Context(command, parent, info_name=name, **settings)
    yield context
    if isinstance(command, click.Group):
        for below in command.list_commands(context):
            if (found := command.get_command(context, below)) is not None and not found.hidden:
                yield from contexts(found, below, context)


def page() -> str:
    """Return the text of docs/reference/commands.md."""
    every = list(contexts(main, "ha-report"))
    common = common_options(every)
    sections = {context.command_path: help_without(common, context) for context in every}
    formatter = every[0].make_formatter()
    formatter.write_dl(common)
    sections["Common options"] = formatter.getvalue()
    parts = [HEAD]
    for heading, text in sections.items():
        lines = (line.rstrip() for line in text.splitlines())
        parts.append(f"## {heading}\n\n```text\n" + "\n".join(lines) + "\n```\n")
    return "\n".join(parts)


def options_of(context: click.Context) -> list[tuple[str, str]]:
    """Return the names and the help of each option of the command of `context`, except --help."""
    records = (
        parameter.get_help_record(context)
        for parameter in context.command.params
        if isinstance(parameter, click.Option)
    )
    return [record for record in records if record is not None]


def common_options(every: list[click.Context]) -> list[tuple[str, str]]:
    """Return the options that several of the commands in `every` have with the same help, one for each name."""
    counts = Counter(option for context in every for option in options_of(context))
    common: dict[str, str] = {}
    for (names, text), count in counts.most_common():
        if count >= COMMON_FROM:
            common.setdefault(names, text)
    return sorted(common.items(), key=lambda option: option[0].lstrip("-").lower())


def help_without(common: list[tuple[str, str]], context: click.Context) -> str:
    """Return the help of the command of `context`, in which the options in `common` are only named."""
    command = context.command
    if isinstance(command, click.Group):
        return context.get_help()
    formatter = context.make_formatter()
    command.format_usage(context, formatter)
    command.format_help_text(context, formatter)
    options = options_of(context)
    if own := [option for option in options if option not in common]:
        with formatter.section("Options"):
            formatter.write_dl(own)
    if shared := [re.findall(r"--[\w-]+", names)[0] for names, text in options if (names, text) in common]:
        with formatter.section("Common options"):
            formatter.write(
                textwrap.indent(textwrap.fill(", ".join(shared), WIDTH, break_on_hyphens=False), "  ") + "\n"
            )
    command.format_epilog(context, formatter)
    return formatter.getvalue()


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
