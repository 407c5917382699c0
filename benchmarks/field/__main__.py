"""The command that scores the labelled cases."""

import os
import shlex
import sys
import time
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from functools import partial

import click

from benchmarks.field import causes, forms, texts
from benchmarks.field.cases import OUTSIDE, Program, all_cases
from benchmarks.field.verdict import RIGHT, Verdict

RESULTS = ("right", "missed", "wrong")
WITHOUT_OUTSIDE_DATA = f"""\
Only the project's own cases are scored, as {OUTSIDE} is missing (see HA_REPORT_TEST_DATA).
That leaves out all incidents of other people's clusters, the saved forms of files, and most bundles of the labs' series.
The totals cannot be compared with those of the manual."""


def _scorers(program: Program) -> Iterator[tuple[str, Callable[[], Verdict]]]:
    for name, case in all_cases().items():
        if (case / "expect.json").exists():
            yield name, partial(causes.score, program, case)
        if (case / "expect.txt").exists():
            yield f"text:{name}", partial(texts.score, program, case)
    for path, expected in forms.forms_in(OUTSIDE / "forms").items():
        yield f"forms/{path.name}", partial(forms.score, program, path, expected)


def _print_totals(totals: dict[str, Counter[str]]) -> None:
    row = "{:16}{:>7}{:>7}{:>7}{:>7}".format
    print(row("folder", "cases", *RESULTS))
    for folder, counts in [*sorted(totals.items()), ("all", sum(totals.values(), Counter[str]()))]:
        print(row(folder, counts.total(), *(counts[result] for result in RESULTS)))


@click.command()
@click.argument("parts", nargs=-1)
@click.option("--command", default="", help="The ha-report to run. [default: that of this checkout]")
def main(parts: tuple[str, ...], command: str) -> None:
    """Score the cases whose names contain one of PARTS, such as live/ or var-full; by default, all.

    Prints the cases that are not right, and the totals of each folder.
    """
    if not OUTSIDE.is_dir():
        print(WITHOUT_OUTSIDE_DATA, file=sys.stderr)
    totals: dict[str, Counter[str]] = defaultdict(Counter)
    for name, score in _scorers(Program(shlex.split(command))):
        if parts and not any(part in name for part in parts):
            continue
        verdict = score()
        totals[name.partition("/")[0]][verdict.result] += 1
        if verdict != RIGHT:
            print(f"{name} {verdict.result}: {verdict.reason}", flush=True)
    if not totals:
        raise click.UsageError("no case has such a name")
    _print_totals(totals)


if __name__ == "__main__":
    os.environ.update(TZ="UTC", HA_REPORT_LANG="en", HA_REPORT_NO_SITE_KNOWLEDGE="1")
    time.tzset()
    main()
