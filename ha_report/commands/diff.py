"""The command that compares two bundles from the same cluster."""

import os
from contextlib import suppress
from datetime import tzinfo
from pathlib import Path

import click

from ha_report import __version__
from ha_report.commands import options
from ha_report.commands.incomplete_input import exit_with_problems, print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.progress import progress_bar
from ha_report.commands.screen import wants_colour
from ha_report.diagnosis.engine import findings_of
from ha_report.errors import DestinationExists
from ha_report.files.destination import refuse_links, refuse_sources, write_page
from ha_report.files.reservation import reserved
from ha_report.masking.mask import Mask
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.compare import compare
from reports.difference import outputs
from reports.difference.changes import ClusterDiff

DUPLICATE_MARKER = "<!-- This page was written under two names. -->\n"


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("before", type=options.SOURCE_PATH)
@click.argument("after", type=options.SOURCE_PATH)
@click.option("--format", "form", type=click.Choice(["text", "markdown", "json"]), default="text", show_default=True,
              help="Output format.")  # fmt: skip
@click.option("-o", "--output", "dest", type=click.Path(path_type=Path), metavar="DEST",
              help="Write an HTML page instead. A name without an extension is also written with .html; in a directory, the page is diff.html.")  # fmt: skip
@options.timezone(options.FROM_FILES)
@options.encoding
@options.masking
@click.option("-Z", "--force", is_flag=True, help="Replace an existing page.")
@with_knowledge
def diff(
    before: str,
    after: str,
    form: str,
    dest: Path | None,
    zone: tzinfo | None,
    encoding: str | None,
    secrets: tuple[str, ...],
    redact: bool,
    force: bool,
) -> None:
    """Show what changed between two bundles from the same cluster.

    Compares findings, failed operations, versions, configuration, nodes, resources and where they run.
    BEFORE and AFTER can be anything that analyze reads.

    \b
    ha-report diff monday.tar.xz tuesday.tar.xz
    ha-report diff monday.tar.xz tuesday.tar.xz --format markdown
    ha-report diff monday.tar.xz tuesday.tar.xz -o changes          writes changes and changes.html
    """  # noqa: D301 - click needs a literal backspace
    names = _page_paths(dest) if dest else []
    refuse_links(dest, *names)
    click.get_current_context().with_resource(reserved(*names))
    refuse_sources(names, (before, after))
    pages = names if force else _unused_paths(names)
    difference, problems = _compare_sources(before, after, zone, encoding, secrets, redact=redact)
    if pages:
        text = outputs.render(difference)
        if len(names) > 1:
            text += DUPLICATE_MARKER
        for page in pages:
            write_page(page, text)
        click.echo(f"Wrote {' and '.join(map(str, pages))}: {difference.headline}")
    else:
        click.echo(_format_difference(difference, form), nl=False)
    for kept in set(names) - set(pages):
        click.echo(f"ha-report: {kept} is still the earlier page; use -Z/--force to replace it.", err=True)
    exit_with_problems(problems)


def _compare_sources(
    before: str, after: str, zone: tzinfo | None, encoding: str | None, secrets: tuple[str, ...], *, redact: bool
) -> tuple[ClusterDiff, list[str]]:
    """Return what differs, and what could not be read."""
    with (
        progress_bar() as progress,
        read_cluster_data([before], zone, progress.opening, on_read=progress.reading, encoding=encoding) as (first, first_problems),
        read_cluster_data([after], zone, progress.opening, on_read=progress.reading, encoding=encoding) as (second, second_problems),
    ):  # fmt: skip
        sides = (first, findings_of(first)), (second, findings_of(second))
        mask = Mask(first, second, secrets=redact, patterns=secrets)
        # The proofs of the findings can name a secret that a title repeats.
        difference, *_ = mask((compare(*sides, version=__version__), sides[0][1], sides[1][1]))
    print_problems(dict.fromkeys([*mask([*first.encoding_doubts, *second.encoding_doubts]), *mask.warnings]))
    return difference, [*first_problems, *second_problems]


def _format_difference(difference: ClusterDiff, form: str) -> str:
    if form == "markdown":
        return outputs.markdown(difference)
    if form == "json":
        return outputs.as_json(difference)
    return "".join(f"{line}\n" for line in outputs.lines(difference, colour=wants_colour()))


def _page_paths(dest: Path) -> list[Path]:
    """Return the paths to write: diff.html in a folder, else `dest`, plus `dest`.html if it has no suffix."""
    if dest.is_dir():
        return [dest / "diff.html"]
    return [dest] if dest.suffix else [dest, dest.with_suffix(".html")]


def _unused_paths(names: list[Path]) -> list[Path]:
    """Return those of `names` that do not exist; raise DestinationExists if an unrelated file is in the way.

    A leftover second copy of an earlier page is tolerated, since a script may have moved only the name that it knows.
    """
    unused = [name for name in names if not name.exists()]
    for name in names:
        if name not in unused and not (unused and _has_duplicate_marker(name)):
            raise DestinationExists(
                f"{name} already exists.\nChoose another name with -o, or replace it with -Z/--force."
            )
    return unused


def _has_duplicate_marker(page: Path) -> bool:
    with suppress(OSError):
        if page.is_file():
            with page.open("rb") as file:
                file.seek(-len(DUPLICATE_MARKER), os.SEEK_END)
                return file.read() == DUPLICATE_MARKER.encode()
    return False
