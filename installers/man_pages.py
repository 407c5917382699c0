"""Manual pages from the commands' own help; man-pages(7), groff_man(7)."""

import runpy
from pathlib import Path

import click

from ha_report import __version__
from ha_report.commands.help_groups import HelpRow, option_groups
from ha_report.commands.main import COMMAND_GROUPS, main

HELP = runpy.run_path(str(Path(__file__).resolve().parents[1] / "tools/commands_page.py"))


def man_pages() -> dict[str, str]:
    """Return a page for the program and for each of its commands: name -> text."""
    contexts = list(HELP["contexts"](main, "ha-report"))
    names = [name_of(context) for context in contexts]
    return {name: _page(name, context, names) for name, context in zip(names, contexts, strict=True)}


def name_of(context: click.Context) -> str:
    """Return the name of a command's page."""
    return context.command_path.replace(" ", "-")


def _page(name: str, context: click.Context, names: list[str]) -> str:
    command = context.command
    summary, _, description = (command.help or "").partition("\n\n")
    usage = " ".join([context.command_path, *command.collect_usage_pieces(context)])
    lines = [
        f'.TH "{escaped(name.upper())}" 1 "" "ha-report {__version__}" "User Commands"',
        ".SH NAME", f"{escaped(name)} \\- {escaped(' '.join(summary.split()).rstrip('.:'))}",
        ".SH SYNOPSIS", escaped(usage),
    ]  # fmt: skip
    if description:
        lines += [".SH DESCRIPTION", *_paragraphs(description)]
    if command is main:
        lines += [".SH COMMANDS", *_groups({heading: [*rows.items()] for heading, rows in COMMAND_GROUPS.items()})]
    elif isinstance(command, click.Group):
        below = [(found, command.get_command(context, found)) for found in command.list_commands(context)]
        lines += [
            ".SH COMMANDS",
            *_list([(found, child.get_short_help_str(200)) for found, child in below if child and not child.hidden]),
        ]
    lines += [".SH OPTIONS", *_groups(option_groups(command.get_params(context), context))]
    if command.epilog:
        lines += [".SH EXIT STATUS", *_paragraphs(command.epilog.replace("Exit status:\n", ""))]
    others = [f".BR {escaped(other)} (1)" for other in names if other != name]
    return "\n".join([*lines, ".SH SEE ALSO", " ,\n".join(others), ""])


def _paragraphs(text: str) -> list[str]:
    """Return the lines of paragraphs; click's mark for one that is to be left as it is becomes .nf."""
    lines: list[str] = []
    for paragraph in text.strip("\n").split("\n\n"):
        kept = paragraph.lstrip().startswith("\b")
        inside = paragraph.replace("\b", "").strip("\n").splitlines()
        lines.append(".PP")
        if kept:
            lines += [".nf", *map(escaped, inside), ".fi"]
        else:
            lines += [escaped(line.strip()) for line in inside]
    return lines


def _groups(groups: dict[str, list[HelpRow]]) -> list[str]:
    lines = []
    for heading, rows in groups.items():
        if heading:
            lines.append(f'.SS "{escaped(heading)}"')
        lines += _list(rows)
    return lines


def _list(rows: list[tuple[str, str]]) -> list[str]:
    return [line for term, text in rows for line in (".TP", f".B {escaped(term)}", escaped(text))]


def escaped(text: str) -> str:
    """Return text in which nothing is a command of the formatter."""
    plain = text.replace("\\", "\\e").replace("-", "\\-").replace('"', "\\(dq")
    return f"\\&{plain}" if plain.startswith((".", "'")) else plain
