"""The command line: `python -m tests.lab.truth --help`, from the root of the checkout."""

import sys
import time
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from multiprocessing import get_context
from pathlib import Path

import click

from tests.lab.truth.forms import BUNDLE, Form
from tests.lab.truth.judge import Grade
from tests.lab.truth.lab import LabBroke
from tests.lab.truth.record import record
from tests.lab.truth.seeds import seeds_in
from tests.lab.truth.store import store
lazy from tests.lab.truth.trial import all_verdicts, verdicts_on_status

RUNS = click.argument("runs", nargs=-1, required=True, type=click.Path(exists=True, file_okay=False, path_type=Path))
ATTEMPTS = 2


@click.group()
def main() -> None:
    """Record random events on a real cluster, and compare the facts of ha-report with the recording."""


def recorded(seed: int, out: Path) -> Path | None:
    for _ in range(ATTEMPTS):
        began = time.monotonic()
        try:
            run = record(seed, out)
        except LabBroke as problem:
            click.echo(f"{seed}: discarded, as the lab broke: {problem}")
        else:
            click.echo(f"{seed}: recorded in {time.monotonic() - began:.0f} s")
            return run
    return None


@main.command("record")
@click.argument("out", type=click.Path(file_okay=False, resolve_path=True, path_type=Path))
@click.argument("seeds", nargs=-1, required=True)
@click.option("--jobs", type=click.IntRange(1), default=4, show_default=True, help="Labs side by side.")
@click.option("--judge", "judges", is_flag=True, help="Then judge the runs.")
def record_command(out: Path, seeds: tuple[str, ...], jobs: int, *, judges: bool) -> None:
    """Record SEEDS, such as 1-20, each into a folder in OUT.  Needs root."""
    with ProcessPoolExecutor(jobs, get_context("fork")) as pool:
        runs = list(pool.map(partial(recorded, out=out), seeds_in(seeds)))
    is_true = not judges or report_on([run for run in runs if run], list(Form))
    if not all(runs):
        raise click.ClickException(f"{runs.count(None)} of {len(runs)} seeds could not be recorded.")
    sys.exit(0 if is_true else 1)


def report_on(runs: list[Path], forms: list[Form], *, verbose: bool = False, status_only: bool = False) -> bool:
    """Print what is wrong with the facts of some runs, and a count.  Return whether none is false or missing."""
    counts, failed = Counter[Grade](), set()
    for run in runs:
        for form, verdict in verdicts_on_status(run) if status_only else all_verdicts(run, forms):
            counts[verdict.grade] += 1
            failed |= {run} if verdict.is_failure else set()
            if verbose or verdict.is_failure or verdict.grade is Grade.WIDE:
                click.echo(f"{run.name} {form}: {verdict}")
    summary = ", ".join(f"{counts[grade]} {grade.value.lower()}" for grade in Grade)
    click.echo(f"{len(failed)} of {len(runs)} runs fail. Facts and links: {summary}.")
    return not failed


@main.command("judge")
@RUNS
@click.option("--form", "forms", multiple=True, type=click.Choice([form.value for form in Form]), help="[default: all]")
@click.option("--verbose", is_flag=True, help="Print the true and the undecided facts, too.")
@click.option("--status-only", is_flag=True, help="Judge only the answers of `status` in a history.")
def judge_command(runs: tuple[Path, ...], forms: tuple[str, ...], *, verbose: bool, status_only: bool) -> None:
    """Print each false, missing or wide fact of RUNS, with what the recording says.  Times are UTC."""
    for run in runs:
        if not (run / BUNDLE).is_file():
            raise click.UsageError(f"{run} is no run: it has no {BUNDLE}.")
    chosen = [*map(Form, forms)] or list(Form)
    sys.exit(0 if report_on(list(runs), chosen, verbose=verbose, status_only=status_only) else 1)


@main.command("store")
@RUNS
def store_command(runs: tuple[Path, ...]) -> None:
    """Trim RUNS, and keep them in tests/data/recorded."""
    for run in runs:
        click.echo(store(run))


if __name__ == "__main__":
    main(prog_name="python -m tests.lab.truth")
