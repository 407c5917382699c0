"""How commands end that could not read everything."""

import sys
from collections.abc import Iterable

import click

from ha_report.errors import PARTIAL


def print_problems(problems: Iterable[str]) -> None:
    """Name what could not be read, a line each, on standard error."""
    for problem in problems:
        click.echo(f"ha-report: {problem}", err=True)


def exit_with_problems(problems: list[str]) -> None:
    """Name what could not be read, and exit with the status for a partial result; go on if there is nothing."""
    print_problems(problems)
    if problems:
        sys.exit(PARTIAL)
