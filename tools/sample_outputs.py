"""Writes what the program prints into the examples of the manual; `make docs` runs it.

An example is a `console` block that begins with a command on a sample incident.  The rest of the block is its output.
"""
# ruff: noqa: INP001 - a script, no package

import os
import re
import shlex
import sys
import tempfile
from pathlib import Path

from click.testing import CliRunner

# Python looks for modules in the folder of a script, not in the checkout.
sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from ha_report.commands.main import main

ROOT = Path(__file__).resolve().parent.parent
PAGES = (*sorted(ROOT.glob("README*.md")), *sorted(ROOT.glob("docs/**/*.md")))
EXAMPLE = re.compile(
    r"^```console\n\$ ((?:\.venv/bin/)?ha-report) ([^\n]*sample:[^\n]*)\n.*?^```", re.MULTILINE | re.DOTALL
)


def output_of(arguments: str) -> str:
    """Return what a command prints, run in an empty directory."""
    before = Path.cwd()
    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        try:
            done = CliRunner().invoke(main, shlex.split(arguments), catch_exceptions=False)
        finally:
            os.chdir(before)
    if done.exit_code:
        raise RuntimeError(f"ha-report {arguments}: {done.output}")
    return done.stdout


def current(text: str) -> str:
    """Return a page with the present output in each example."""
    return EXAMPLE.sub(lambda found: f"```console\n$ {found[1]} {found[2]}\n{output_of(found[2])}```", text)


if __name__ == "__main__":
    for page in PAGES:
        page.write_text(current(page.read_text("utf-8")), "utf-8")
