"""How commands end that could not read everything."""

import sys
from collections.abc import Iterable

import click

from ha_report.errors import PARTIAL


def print_problems(problems: Iterable[str]) -> None:
    """Name what could not be read, a line each, on standard error."""
    for problem in problems:
        click.echo(f"ha-report: {problem}", err=True)


def exit_with_problems(problems: list[str], status: int | None = None) -> None:
    """Name what could not be read, and exit with `status`, or else with that of a partial result; go on without either."""
    print_problems(problems)
    if problems or status is not None:
        sys.exit(PARTIAL if status is None else status)
