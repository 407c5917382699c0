"""The entry point of `ha-report`; each command is loaded from its module on demand."""

import os
from importlib import import_module
from itertools import pairwise
from typing import Any
lazy from difflib import get_close_matches
lazy from pathlib import Path

import click
lazy from click.shell_completion import CompletionItem

from ha_report import __version__, demo
from ha_report.commands.screen import has_piped_input
lazy from ha_report.commands.help_groups import write_groups
lazy from ha_report.commands.source_path import sample_completions
lazy from reports.exports.nagios_and_prometheus import PluginStatus, plugin_line, unknown_status_metrics

# The summaries are repeated here because importing all commands would make --help ten times slower.
COMMAND_GROUPS = {
    "Start here": {
        "status": "Say what is wrong with this cluster now, why, and what to do.",
        "collect": "Collect a bundle from the nodes of a cluster, and report on it.",
        "show": "Print the report in the terminal, without writing files.",
    },
    "Look closer": {
        "why": "Explain why a resource can or cannot run on a node.",
        "list": "List incidents, planned work and service availability.",
        "lines": "Print the logs of all nodes, merged in chronological order.",
        "diff": "Show what changed between two bundles from the same cluster.",
    },
    "Write and share a report": {
        "share": "Write an anonymised archive and text for a public bug report.",
        "analyze": "Write an incident report from bundles, logs and status output.",
        "redact": "Copy a bundle or file, masking its secrets.",
    },
    "Prepare for the next failure": {
        "audit": "Check whether the next failover will work.",
        "watch": "Have the nodes collect a bundle automatically when something fails.",
    },
    "More": {
        "demo": "Write a report on one of the built-in sample incidents.",
        "rules": "List, search or explain the known rules and symptoms.",
        "fleet": "Index bundles from many clusters and find what they have in common.",
        "mcp": "Let an AI assistant read and search bundles, with their secrets masked.",
    },
}
COMMANDS = {name: summary for group in COMMAND_GROUPS.values() for name, summary in group.items()}

_EPILOG = """\b
Exit status:
  0  success
  1  failure; the message says what to do
  2  invalid command line
  3  partial result; the messages name what could not be read
  4  with --check, an error was found or a failover will fail; with --validate, a file is invalid
With --format nagios: 0 OK, 1 warning, 2 critical, 3 unknown.
"""


_GLOBAL_OPTIONS = ("-h", "--help", "-V", "--version")
# A bare `ha-report list` showed a path of that name before there was such a command, and still does.
_YIELD_TO_PATHS = frozenset({"lines", "list", "share", "status"})
_HINTS = {
    "help": " For help, run 'ha-report --help' or 'ha-report COMMAND --help'.",
    "logs": " 'ha-report lines' prints the logs of a bundle, and 'ha-report collect' collects them.",
}


def _means_show(arguments: list[str]) -> bool:
    """Return whether a command line names no command, but files or piped input."""
    if not arguments:
        return has_piped_input()
    first = arguments[0]
    if first in _GLOBAL_OPTIONS or not (COMMANDS.keys() - _YIELD_TO_PATHS).isdisjoint(arguments):
        return False
    if first in _YIELD_TO_PATHS:
        return len(arguments) == 1 and _has_content(Path(first)) and not has_piped_input()
    if first.startswith("-"):
        return "-" in arguments or any(map(_is_source, arguments)) or has_piped_input()
    return _is_source(first)


def _is_source(argument: str) -> bool:
    return argument.startswith(demo.PREFIX) or os.path.lexists(argument)


def _has_content(path: Path) -> bool:
    """Return whether a path is more than the empty file that `ha-report status >status` begins with."""
    return path.is_dir() or (path.is_file() and path.stat().st_size > 0)


class _Commands(click.Group):
    """Loads a command when it is called, as click's documentation shows for large programs; `show` is the default."""

    def parse_args(self, context: click.Context, arguments: list[str]) -> list[str]:
        if context.resilient_parsing:  # the shell asks for completions
            has_path = arguments and arguments[0] not in COMMANDS and _is_source(arguments[0])
            return super().parse_args(context, ["show", *arguments] if has_path else arguments)
        is_show = _means_show(arguments)
        if is_show and arguments and arguments[0] in _YIELD_TO_PATHS:
            name = arguments[0]
            click.echo(f"Showing the path {name!r}. To use the command {name}, run it in another directory.", err=True)
        for form in ("nagios", "prometheus"):
            context.meta[form] = f"--format={form}" in arguments or ("--format", form) in pairwise(arguments)
        if is_show:
            arguments = ["show", *arguments]
        return super().parse_args(context, arguments)

    def invoke(self, context: click.Context) -> Any:
        try:
            return super().invoke(context)
        except click.ClickException as error:
            if context.meta.get("prometheus"):
                click.echo(unknown_status_metrics(context.invoked_subcommand))
            if not context.meta.get("nagios"):
                raise
            # Monitoring would take the usual statuses 1 and 2 for the state of the cluster.
            click.echo(plugin_line(PluginStatus.UNKNOWN, error.format_message().splitlines()[:1]))
            context.exit(PluginStatus.UNKNOWN.value)

    def resolve_command(
        self, context: click.Context, arguments: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        if arguments[0] not in COMMANDS and not context.resilient_parsing:
            hint = "".join(f" Did you mean {name!r}?" for name in get_close_matches(arguments[0], COMMANDS, 1))
            context.fail(f"No such command or file {arguments[0]!r}.{_HINTS.get(arguments[0], hint)}")
        return super().resolve_command(context, arguments)

    def shell_complete(self, context: click.Context, incomplete: str) -> list[CompletionItem]:
        if incomplete.startswith("-"):
            return super().shell_complete(context, incomplete)
        commands = [
            CompletionItem(name, help=text) for name, text in sorted(COMMANDS.items()) if name.startswith(incomplete)
        ]
        return commands or sample_completions(incomplete) or [CompletionItem(incomplete, type="file")]

    def list_commands(self, _context: click.Context) -> list[str]:
        return sorted(COMMANDS)

    def get_command(self, _context: click.Context, name: str) -> click.Command | None:
        if name not in COMMANDS:
            return None
        command: click.Command = getattr(import_module(f"ha_report.commands.{name}"), name)
        return command

    def format_commands(self, _context: click.Context, formatter: click.HelpFormatter) -> None:
        width = max(map(len, COMMANDS))  # aligns the groups with each other
        groups = {
            heading: [(name.ljust(width), summary) for name, summary in commands.items()]
            for heading, commands in COMMAND_GROUPS.items()
        }
        write_groups(formatter, "Commands", groups)


@click.group(
    cls=_Commands,
    context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100},
    epilog=_EPILOG,
)
@click.version_option(__version__, "-V", "--version", prog_name="ha-report")
def main() -> None:
    """Explain what failed in a Pacemaker cluster, why, and how to fix it.

    Reads bundles from hb_report, crm report, crm_report, sos, supportconfig and ha-report collect, log
    files, and the output of crm_mon, pcs status and crm status, from Heartbeat 2 to Pacemaker 3.

    Given a path or piped input instead of a command, it runs show.
    """
