"""Writes the files of small SAP, HANA, Oracle and Db2 clusters.  Times are in seconds from midnight."""

from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.timed_logs import CONTROLLER, line, write

NODES = "node 1: node01\nnode 2: node02"


def result(second, operation, resource, node="node01", outcome="ok"):
    return line(second, f"{CONTROLLER} Result of {operation} operation for {resource} on {node}: {outcome}", node)


def sudo(second, account, command):
    return line(second, f"sudo[7]:      kim : TTY=pts/0 ; PWD=/home/kim ; USER={account} ; COMMAND={command}")


def report(folder, files, *options):
    """Return the whole report in one line."""
    shown = CliRunner().invoke(main, ["show", "--all", "--timezone", "UTC", *options, str(write(folder, files))])
    assert shown.exit_code == 0, shown.output
    return " ".join(shown.output.split())
