"""Repeats the user's arguments in the command that an output suggests next."""

from collections.abc import Sequence
from pathlib import Path

import click

from ha_report.commands import options
from ha_report.commands.source_path import as_typed
from ha_report.reading.open_sources import STDIN


def source_arguments(sources: Sequence[str], cluster: str | None) -> list[str]:
    """Return the arguments with which another command reads the same files; none if they came through a pipe."""
    paths = [Path(source) for source in sources]
    if not sources or STDIN in sources or not all(path.is_file() or path.is_dir() for path in paths):
        return []
    arguments = [f"./{source}" if source.startswith("-") else as_typed(source) for source in sources]
    if zone_name := click.get_current_context().meta.get(options.ZONE_NAME):
        arguments.append(f"--timezone={zone_name}")
    if encoding := click.get_current_context().params.get("encoding"):
        arguments.append(f"--encoding={encoding}")
    for pattern in click.get_current_context().params.get("secrets", ()):
        arguments += ["-p", pattern]
    if cluster:
        arguments.append(f"--cluster={cluster}")
    return arguments
