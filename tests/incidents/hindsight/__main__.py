"""The command line: `python -m tests.incidents.hindsight --help`, from the root of the checkout."""

import sys
from collections import Counter

import click

from tests.incidents.hindsight.views import LAWS, SERIES, later_views, longest_bundle, partial_views


@click.command()
@click.argument("names", nargs=-1, type=click.Choice(list(SERIES)))
@click.option("--law", "laws", multiple=True, type=click.Choice(LAWS), default=LAWS, help="[default: all]")
@click.option("--cuts", type=click.IntRange(1), default=3, show_default=True, help="Outages to cut at, and to share.")
@click.option("--causes/--no-causes", default=True, help="Compare the causes, too, which takes most of the time.")
def main(names, laws, cuts, causes):
    """Check that the incidents of each series are told alike, whenever and from however much they are looked at."""
    total, failed, vaguer = 0, 0, Counter()
    for name in names or [name for name, series in SERIES.items() if series.exists()]:
        views = [*later_views(SERIES[name], with_causes=causes)] if "later" in laws else []
        for view in (*views, *partial_views(longest_bundle(SERIES[name]), laws, cuts, with_causes=causes)):
            total += 1
            failed += bool(view.faults)
            vaguer.update(view.vaguer)
            for row, fault in view.faults:
                click.echo(f"{name} | {view.name} | {fault.aspect} | {row}: {fault.reason}")
    counts = ", ".join(f"{aspect} {count}" for aspect, count in vaguer.most_common())
    click.echo(f"{failed} of {total} views fail. Vaguer: {counts or 'nothing'}.")
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main(prog_name="python -m tests.incidents.hindsight")
