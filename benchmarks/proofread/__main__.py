"""The command that proofreads the reports on the labs' bundles."""

import os
import sys
import time
from collections import Counter
from pathlib import Path

import click

from benchmarks.field.cases import all_cases, input_of
from benchmarks.proofread.flaws import flaws_of
from ha_report import __version__
from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.build_report import build_report

SCREENS_PER_FLAW = 20


def _proofread(case: Path) -> dict[str, str]:
    with input_of(case) as folder, read_cluster_data([str(folder)], None, lambda _line: None) as (data, _problems):
        return flaws_of(data, build_report(data, findings_of(data), version=__version__))


@click.command()
@click.argument("parts", nargs=-1)
def main(parts: tuple[str, ...]) -> None:
    """Proofread the bundles whose names contain one of PARTS, such as live/ or var-full; by default, all.

    The exit status is 1 if more than one report in twenty has a flaw.  flaws.py lists the kinds.
    """
    bundles = {name: case for name, case in all_cases().items() if any(case.glob("in/bundle.tar.*"))}
    chosen = [name for name in bundles if not parts or any(part in name for part in parts)]
    if not chosen:
        raise click.UsageError("no bundle has such a name")
    kinds, flawed = Counter[str](), 0
    for name in chosen:
        flaws = _proofread(bundles[name])
        kinds.update(flaws.keys())
        flawed += bool(flaws)
        for kind, example in flaws.items():
            print(f"{name} {kind}: {example}", flush=True)
    counts = (f"{kind} {count}" for kind, count in kinds.most_common())
    print(f"{flawed} of {len(chosen)} reports have a flaw", *counts, sep="; ")
    sys.exit(int(flawed * SCREENS_PER_FLAW > len(chosen)))


if __name__ == "__main__":
    os.environ.update(TZ="UTC", HA_REPORT_NO_SITE_KNOWLEDGE="1")
    time.tzset()
    main()
