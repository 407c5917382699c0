"""The option --knowledge, with which a command also knows the site's own symptoms."""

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
    """Return a command that runs with the site's symptoms.

    A broken file is named and left out, and the result is partial: a typing mistake must not cost the report on an outage.
    """

    @click.option("--knowledge", "folders", multiple=True, metavar="PATH",
                  type=click.Path(exists=True, readable=False, path_type=Path),
                  help="Also use the symptoms in this file, or in the *.toml files of this directory, besides those in /etc/ha-report/knowledge and ~/.config/ha-report/knowledge.")  # fmt: skip
    @wraps(command)
    def run(folders: tuple[Path, ...], **given: Any) -> None:
        files, problems = site_files(folders)
        print_problems(problems)
        with using_files(files):
            command(**given)
        if problems:
            sys.exit(PARTIAL)

    return run
