"""Reports unreadable input at the end of a command, and sets the exit status."""

import sys
from collections.abc import Iterable

import click

from ha_report.errors import PARTIAL


def print_problems(problems: Iterable[str]) -> None:
    """Print each problem on standard error."""
    for problem in problems:
        click.echo(f"ha-report: {problem}", err=True)


def exit_with_problems(problems: list[str], status: int | None = None) -> None:
    """Print `problems` and exit with `status`, or PARTIAL by default; return if there are no problems and no status."""
    print_problems(problems)
    if problems or status is not None:
        sys.exit(PARTIAL if status is None else status)
