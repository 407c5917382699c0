"""Writes docs/reference/commands.md from the commands' own help: `make docs`."""
# ruff: noqa: INP001 - a script, no package

from collections.abc import Iterator
from pathlib import Path

import click

from ha_report.commands.main import main

PAGE = Path(__file__).resolve().parents[1] / "docs/reference/commands.md"
WIDTH = 100
HEAD = """# Commands

The output of `ha-report --help` and `ha-report COMMAND --help`. `make docs` writes this page: change the commands, not this page.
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
    parts = [HEAD]
    for context in contexts(main, "ha-report"):
        lines = (line.rstrip() for line in context.get_help().splitlines())
        parts.append(f"## {context.command_path}\n\n```text\n" + "\n".join(lines) + "\n```\n")
    return "\n".join(parts)


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
