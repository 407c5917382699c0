"""The inputs on which a fault was once reported, and what commands print for them."""

import shutil

from click.testing import CliRunner

from benchmarks.field.cases import INCLUDED, set_date
from ha_report.commands.main import main


def copy_of(name, folder):
    """Copy the files of a fault, such as `crlf-paths-ignored`, or of a case, such as `busy/01-vip-no-subnet`."""
    shutil.copytree(INCLUDED / (name if "/" in name else f"faults/{name}"), folder, dirs_exist_ok=True)
    set_date(folder)


def result_of(*arguments):
    """Run a command on a screen so wide that no line is wrapped."""
    return CliRunner(env={"COLUMNS": "1000"}).invoke(main, [*map(str, arguments)], catch_exceptions=False)


def output_of(*arguments):
    result = result_of(*arguments)
    assert result.stdout.strip(), result.output
    return result.stdout
