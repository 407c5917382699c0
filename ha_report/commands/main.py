"""The program `ha-report`: its commands, each in a module of its own."""

from __future__ import annotations

from importlib import import_module

import click

from ha_report import __version__

# Each command and what it does: so --help lists them in a tenth of the time that it takes to load them all.
COMMANDS = {
    "analyze": "Write a report on an incident: from bundles, logs and snapshots.",
    "collect": "Gather a bundle from the nodes of a cluster, and report on it.",
    "demo": "Write a report on a sample incident that ships with the program.",
    "diff": "Show what changed between two bundles of one cluster.",
    "fleet": "Index the bundles of many clusters, and find what they have in common.",
    "redact": "Write a copy of a bundle or file without its secrets.",
    "rules": "List what ha-report can find, or explain one rule or symptom.",
    "show": "Print the report in the terminal, and write nothing.",
    "watch": "Let the nodes gather a bundle by themselves when something fails.",
    "why": "Say why a resource runs on a node, may run there, or may not.",
}

_EPILOG = """\b
Exit status:
  0  success
  1  failure; the message says what to do
  2  wrong command line
  3  partial result; the messages name what could not be read
  4  with --check only: there is a finding of severity error, or a mistake in a file of symptoms
"""


class _Commands(click.Group):
    """Loads a command when it is called, as click's documentation shows for large programs."""

    def list_commands(self, _context: click.Context) -> list[str]:
        return sorted(COMMANDS)

    def get_command(self, _context: click.Context, name: str) -> click.Command | None:
        if name not in COMMANDS:
            return None
        command: click.Command = getattr(import_module(f"ha_report.commands.{name}"), name)
        return command

    def format_commands(self, _context: click.Context, formatter: click.HelpFormatter) -> None:
        with formatter.section("Commands"):
            formatter.write_dl(list(COMMANDS.items()))


@click.group(
    cls=_Commands,
    context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100},
    epilog=_EPILOG,
)
@click.version_option(__version__, "-V", "--version", prog_name="ha-report")
def main() -> None:
    """Say what failed in a Pacemaker cluster, where, why, and what to do about it.

    Reads bundles of hb_report, crm report, crm_report, sos, supportconfig and ha-report collect, log
    files, and outputs of crm_mon, pcs status and crm status, from Heartbeat 2 to Pacemaker 3.
    """
