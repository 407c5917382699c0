"""Finds the labelled cases, and runs ha-report on them."""

import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import NamedTuple

from click.testing import CliRunner

from ha_report.commands.main import main

ROOT = Path(__file__).resolve().parents[2]
INCLUDED = ROOT / "tests/data/field"
OUTSIDE = Path(os.environ.get("HA_REPORT_TEST_DATA") or ROOT.parent / "shared").resolve() / "field"
END_OF_2026 = datetime(2026, 12, 31, 12, tzinfo=UTC).timestamp()


def cases_in(root: Path) -> dict[str, Path]:
    """Return the folders of cases by their names, such as live/var-full."""
    return {path.parent.relative_to(root).as_posix(): path.parent for path in sorted(root.glob("*/*/in"))}


def all_cases() -> dict[str, Path]:
    """Return the project's cases, and the outside ones that have other names."""
    return dict(sorted((cases_in(OUTSIDE) | cases_in(INCLUDED)).items()))


def set_date(folder: Path) -> None:
    """Date all files 2026: a log without a year is from the last one that its file allows, and a checkout is new."""
    for path in folder.rglob("*"):
        os.utime(path, (END_OF_2026, END_OF_2026))


@contextmanager
def input_of(case: Path) -> Iterator[Path]:
    """Give a copy of the files of a case, away from its labels and its telling name."""
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch, "incident")
        shutil.copytree(case / "in", folder)
        set_date(folder)
        yield folder


class Output(NamedTuple):
    """What a command printed, and its exit status."""

    text: str
    errors: str
    status: int


class Program(NamedTuple):
    """An ha-report.  Without a command, that of this checkout runs in this process, which is many times faster."""

    command: Sequence[str] = ()

    def run(self, arguments: Sequence[str]) -> Output:
        """Return the output of one call."""
        if self.command:
            done = subprocess.run([*self.command, *arguments], capture_output=True, text=True, check=False)
            return Output(done.stdout, done.stderr, done.returncode)
        result = CliRunner().invoke(main, arguments, catch_exceptions=False)
        return Output(result.stdout, result.stderr, result.exit_code)

    def analyze(self, source: Path, file: str, options: Sequence[str] = ()) -> Output:
        """Return one file of the report as the text; it is empty if no report was written."""
        with tempfile.TemporaryDirectory() as scratch:
            path = Path(scratch, "report", file)
            output = self.run(["analyze", str(source), "-o", str(path.parent), *options])
            return output._replace(text=path.read_text(encoding="utf-8") if path.exists() else "")
