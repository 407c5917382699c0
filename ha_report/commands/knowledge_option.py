"""The option --knowledge, which loads site-specific symptom files."""

import sys
from collections.abc import Callable
from functools import wraps
from pathlib import Path
from typing import Any

import click

from ha_report.commands.incomplete_input import print_problems
from ha_report.errors import PARTIAL
from ha_report.knowledge.site import site_files, using_files


def with_knowledge(command: Callable[..., None]) -> Callable[..., None]:
    """Add --knowledge to a command, and run it with the site's symptoms.

    A broken file is reported and skipped, with exit status PARTIAL: a typo must not prevent a report during an outage.
    """

    @click.option("--knowledge", "folders", multiple=True, metavar="PATH",
                  type=click.Path(exists=True, readable=False, path_type=Path),
                  help="Also use the symptoms in this file, or in the *.toml files of this directory, besides those in /etc/ha-report/knowledge and ~/.config/ha-report/knowledge.")  # fmt: skip
    @wraps(command)
    def run(folders: tuple[Path, ...], **arguments: Any) -> None:
        files, problems = site_files(folders)
        print_problems(problems)
        with using_files(files):
            command(**arguments)
        if problems:
            sys.exit(PARTIAL)

    return run
