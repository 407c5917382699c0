"""The command that compares two bundles of one cluster."""

from __future__ import annotations

import sys
from datetime import tzinfo
from pathlib import Path

import click

from ha_report import __version__
from ha_report.commands import options
from ha_report.commands.problems import exit_with_problems
from ha_report.diagnosis.engine import findings_of
from ha_report.errors import DestinationInTheWay, UserError
from ha_report.files.destination import refuse_links, write_whole
from ha_report.masking.mask import Mask
from ha_report.reading import read_incident
from reports.difference import text as difference_text
from reports.difference.compare import Difference, compare
from reports.difference.html import render


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("before")
@click.argument("after")
@click.option("--format", "form", type=click.Choice(["text", "markdown", "json"]), default="text", show_default=True,
              help="Format of the output.")  # fmt: skip
@click.option("-o", "--output", "dest", type=click.Path(path_type=Path), metavar="DEST",
              help="Write an HTML page instead.  A name without an ending gets .html; in a folder the page is diff.html.")  # fmt: skip
@options.timezone("as the files say, else yours")
@options.redact
@click.option("-Z", "--force", is_flag=True, help="Replace a page that is already there.")
def diff(before: str, after: str, form: str, dest: Path | None, zone: tzinfo | None, redact: bool, force: bool) -> None:
    """Show what changed between two bundles of one cluster.

    Compares findings, failed operations, versions, configuration, nodes, resources and where they run.
    BEFORE and AFTER can be anything that analyze reads.

    \b
    ha-report diff monday.tar.xz tuesday.tar.xz
    ha-report diff monday.tar.xz tuesday.tar.xz --format markdown
    ha-report diff monday.tar.xz tuesday.tar.xz -o changes          writes changes.html
    """  # noqa: D301 - click wants the backspace itself
    page = _page_at(dest) if dest else None
    refuse_links(dest, page)
    _refuse_what_is_in_the_way(page, force)
    difference, problems = _compared(before, after, zone, redact=redact)
    if page is None:
        click.echo(_told(difference, form), nl=False)
    else:
        _write(page, difference)
        click.echo(f"Wrote {page}: {difference.headline}")
    exit_with_problems(problems)


def _compared(before: str, after: str, zone: tzinfo | None, *, redact: bool) -> tuple[Difference, list[str]]:
    """Return what differs, and what could not be read."""
    with (
        read_incident([before], zone, lambda _line: None) as (first, first_problems),
        read_incident([after], zone, lambda _line: None) as (second, second_problems),
    ):
        found = (first, findings_of(first)), (second, findings_of(second))
        # The proofs of the findings can name a secret that a title repeats.
        difference, *_ = Mask(first, second, secrets=redact)(
            (compare(*found, version=__version__), found[0][1], found[1][1])
        )
        return difference, [*first_problems, *second_problems]


def _told(difference: Difference, form: str) -> str:

    if form == "markdown":
        return difference_text.markdown(difference)
    if form == "json":
        return difference_text.as_json(difference)
    return "".join(f"{line}\n" for line in difference_text.lines(difference, colour=sys.stdout.isatty()))


def _page_at(dest: Path) -> Path:
    """Return the file of the page: diff.html in a folder, else DEST, with an ending that browsers know."""
    if dest.is_dir():
        return dest / "diff.html"
    return dest if dest.is_file() or dest.suffix else dest.with_suffix(".html")


def _refuse_what_is_in_the_way(page: Path | None, force: bool) -> None:
    if page is not None and page.exists() and not force:
        raise DestinationInTheWay(
            f"{page} already exists.\nChoose another name with -o, or replace it with -Z/--force."
        )


def _write(page: Path, difference: Difference) -> None:

    text = render(difference)
    try:
        page.parent.mkdir(parents=True, exist_ok=True)
        write_whole(page, text)
    except OSError as error:
        raise UserError(f"{page} could not be written: {error.strerror}.\nChoose another name with -o.") from error
