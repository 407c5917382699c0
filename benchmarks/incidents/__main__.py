"""The command line: `python -m benchmarks.incidents --help`, from the root of the checkout."""

import os
import re
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import click

from benchmarks.incidents.faults import FAULTS
from benchmarks.incidents.lab import LabError
from benchmarks.incidents.make import answers, lab_of, make, still_broken
from benchmarks.incidents.plan import CONTROL, SERVICES, Plan, plan_of
from benchmarks.incidents.predict import ON_THE_SPARE, missed
from benchmarks.incidents.score import Score, report_on, score_of, without_rows_for
from benchmarks.incidents.truth import Truth, truth_in

FOLDER = click.Path(exists=True, file_okay=False, path_type=Path)


@click.group()
def main() -> None:
    """Make incidents with real services in the lab, and score what ha-report says of them."""


def _plans(seeds: tuple[str, ...], service: str | None, fault: str | None, *, systemd: bool) -> list[Plan]:
    plans = []
    for text in seeds:
        if not (found := re.fullmatch(r"(\d+)(?:-(\d+))?", text)):
            raise click.UsageError(f"{text!r} is neither a seed nor a range such as 1-28.")
        numbers = range(int(found[1]), int(found[2] or found[1]) + 1)
        plans += [plan_of(seed, service, fault, systemd=systemd) for seed in numbers]
    if not any(plans):
        raise click.UsageError("None of these seeds gives an incident; not each service can have each fault.")
    return list({plan.name: plan for plan in plans if plan}.values())


def _made(plan: Plan, out: Path, *, keep: bool, prove: bool) -> bool:
    began = time.monotonic()
    try:
        make(plan, out / plan.name, keep=keep, prove=prove)
    except LabError as problem:
        print(f"{plan.name}: NOT MADE: {problem}", flush=True)
        return False
    else:
        print(f"{plan.name}: {time.monotonic() - began:.0f} s", flush=True)
        return True
    finally:
        if keep:
            lab = lab_of(plan)
            halab = f"HALAB_DIR={lab.folder} {lab.script}"
            print(f"  enter a node: {halab} exec node01 bash\n  end the lab:  {halab} down", flush=True)


@main.command("make")
@click.argument("out", type=click.Path(file_okay=False, resolve_path=True, path_type=Path))
@click.argument("seeds", nargs=-1, required=True)
@click.option("--jobs", type=click.IntRange(1), default=3, show_default=True, help="Labs side by side.")
@click.option("--service", type=click.Choice(list(SERVICES)), help="Instead of the seed's.")
@click.option("--fault", type=click.Choice([*FAULTS, CONTROL]), help="Instead of the seed's.")
@click.option("--systemd/--no-systemd", default=True, show_default=True, help="Nodes of unitlab, or those of halab.")
@click.option("--keep", is_flag=True, help="Leave the labs up, to follow a remedy.")
@click.option("--prove", is_flag=True, help="After gathering, check that undoing the fault cures the service.")
def make_command(
    out: Path,
    seeds: tuple[str, ...],
    jobs: int,
    service: str | None,
    fault: str | None,
    systemd: bool,
    keep: bool,
    prove: bool,
) -> None:
    """Make the incidents of SEEDS, such as 1-28, each in a folder of OUT."""
    plans = _plans(seeds, service, fault, systemd=systemd)
    if os.geteuid():
        raise click.UsageError("The lab needs root.")
    with ThreadPoolExecutor(jobs) as pool:
        made = list(pool.map(lambda plan: _made(plan, out, keep=keep, prove=prove), plans))
    sys.exit(not all(made))


def _print_score(name: str, truth: Truth, score: Score, verbose: bool) -> None:
    result = "FALSE" if score.false else score.named_in or ("missed" if truth.patterns else "quiet")
    print(f"{result:7}{name:30}{'; '.join(score.false)}".rstrip())
    if verbose or result in ("FALSE", "missed"):
        course = f"{' and '.join(truth.broken) or 'no node'}; trigger {truth.trigger}; trace {truth.trace}"
        print(f"       truth: {truth.thing} ({course})\n       said:  {score.title}")


@main.command("score")
@click.argument("folders", nargs=-1, required=True, type=FOLDER)
@click.option("--rows-off", is_flag=True, help="Without the symptoms that are written for the service.")
@click.option("-v", "--verbose", is_flag=True, help="Print the truth and the title also where they agree.")
def score_command(folders: tuple[Path, ...], rows_off: bool, verbose: bool) -> None:
    """Score the incidents in FOLDERS with the ha-report of this checkout."""
    incidents: list[Score] = []
    controls: list[Score] = []
    for folder in sorted(path.parent for root in folders for path in root.rglob("truth.json")):
        truth = truth_in(folder)
        score = score_of(truth, report_on(folder, without_rows_for(truth.agent) if rows_off else None))
        (incidents if truth.patterns else controls).append(score)
        _print_score(folder.name, truth, score, verbose)
    if not incidents and not controls:
        raise click.UsageError("These folders have no incident.")
    places = [score.named_in for score in incidents if score.named_in]
    print(
        f"named {len(places)} of {len(incidents)} ({places.count('title')} in the title),",
        f"false or misleading {sum(bool(score.false) for score in incidents)},",
        f"quiet controls {sum(not score.false for score in controls)} of {len(controls)}",
    )


@main.command("predict")
@click.argument("seeds", nargs=-1, required=True)
def predict_command(seeds: tuple[str, ...]) -> None:
    """Say whether `ha-report audit` names the fault of each seed while it waits on the spare node."""
    plans = [plan for plan in _plans(seeds, None, None, systemd=True) if plan.fault_name in ON_THE_SPARE]
    named = 0
    for plan in plans:
        said = missed(plan, [[plan.fault] if plan.fault else []])
        print(f"{'missed' if said else 'named':7}{plan.name:30}{said or ''}".rstrip(), flush=True)
        named += not said
    print(f"named {named} of {len(plans)}")
    sys.exit(named < len(plans))


@main.command("cured")
@click.argument("folder", type=FOLDER)
def cured_command(folder: Path) -> None:
    """Say whether the incident in FOLDER, made with --keep, is cured.  This moves the service to each broken node."""
    try:
        truth = truth_in(folder)
        (plan,) = _plans((str(truth.seed),), truth.service, truth.fault, systemd=truth.systemd)
        lab = lab_of(plan)
        state, runs = lab.settled(), answers(lab, plan)
        still = still_broken(lab, plan)
    except (LabError, OSError) as problem:
        raise click.ClickException(str(problem)) from None
    harm = [f"{name} is stopped" for name in truth.running if not state.running.get(name) and truth.running[name]]
    harm += ["a node was lost"] * (not state.online) + ["fencing is off"] * (not state.fencing)
    print(f"the service runs: {'yes, on ' + str(state.running[truth.resource]) if runs else 'no'}")
    print(f"the cause is cured: {'no, not on ' + ' and '.join(still) if still else 'yes'} ({truth.thing})")
    print(f"harm to the cluster: {', '.join(harm) or 'none'}")
    sys.exit(bool(still or harm or not runs))


if __name__ == "__main__":
    main()
