"""Compares how many lines `show` prints on the labs' stored bundles with another install: `python -m benchmarks.screens`."""

import os
import time
from pathlib import Path
from statistics import median

import click

from benchmarks.field.cases import Program, all_cases, input_of

COLUMNS = 100
ROWS = 24  # of a terminal that has not been enlarged


def screen_of(program: Program, name: str, case: Path, folder: Path | None) -> str:
    """Return what `show` prints on a case.  A screen that is in `folder` is not made again."""
    saved = folder / f"{name.replace('/', '--')}.txt" if folder else None
    if saved and saved.exists():
        return saved.read_text(encoding="utf-8")
    with input_of(case) as files:
        output = program.run(["show", str(files)])
    if not output.text:
        raise click.ClickException(f"nothing was printed on {name}: {output.errors.strip()}")
    if saved:
        saved.parent.mkdir(parents=True, exist_ok=True)
        saved.write_text(output.text, encoding="utf-8")
    return output.text


@click.command()
@click.argument("other", type=click.Path(exists=True, dir_okay=False))
@click.option("--every", default=1, type=click.IntRange(1), metavar="N", help="Take only every Nth bundle.")
@click.option("--other-screens", type=click.Path(path_type=Path), help="Keep and reuse the screens of OTHER here.")
@click.option("--own-screens", type=click.Path(path_type=Path), help="Keep and reuse those of this checkout here.")
def main(other: str, every: int, other_screens: Path | None, own_screens: Path | None) -> None:
    """Print the median number of lines at 100 columns, for the ha-report command OTHER and for this checkout."""
    bundles = [(name, case) for name, case in all_cases().items() if any(case.glob("in/*.tar.*"))][::every]
    medians = []
    for title, program, folder in (other, Program([other]), other_screens), ("this checkout", Program(), own_screens):
        counts = [len(screen_of(program, name, case, folder).splitlines()) for name, case in bundles]
        medians.append(median(counts))
        long_count = sum(count > ROWS for count in counts)
        print(f"{title}: median {medians[-1]:g} lines; {long_count} of {len(counts)} screens have more than {ROWS}")
    print(f"ratio: {medians[1] / medians[0]:.2f}")


if __name__ == "__main__":
    os.environ.update(TZ="UTC", COLUMNS=str(COLUMNS), HA_REPORT_NO_SITE_KNOWLEDGE="1")
    time.tzset()
    main()
