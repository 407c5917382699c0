"""The command that compares two bundles from the same cluster."""

from datetime import tzinfo
from functools import partial
from pathlib import Path

import click

from ha_report import __version__
from ha_report.commands import options
from ha_report.commands.incomplete_input import exit_with_problems, print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.progress import progress_bar
from ha_report.commands.screen import print_paged
from ha_report.diagnosis.engine import findings_per_resource
from ha_report.errors import DestinationExists
from ha_report.files.destination import refuse_links, refuse_sources, write_page
from ha_report.files.reservation import reserved
from ha_report.masking.mask import Mask
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.compare import compare
from reports.difference import outputs
from reports.difference.changes import ClusterDiff
from reports.text.control_characters import one_line
from reports.text.language import language_of


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("before", type=options.SOURCE_PATH)
@click.argument("after", type=options.SOURCE_PATH)
@click.option("--format", "form", type=click.Choice(["text", "markdown", "json"]), default="text", show_default=True,
              help="Output format.")  # fmt: skip
@click.option("-o", "--output", "dest", type=click.Path(path_type=Path), metavar="DEST",
              help="Write an HTML page instead. If DEST has no extension, .html is added. If DEST is a directory, the page is DEST/diff.html.")  # fmt: skip
@options.timezone(options.FROM_FILES)
@options.language
@options.pager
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
    language: str,
    pager: bool,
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
    ha-report diff monday.tar.xz tuesday.tar.xz -o changes.html
    """  # noqa: D301 - click needs a literal backspace
    page = _page_path(dest) if dest else None
    if page:
        refuse_links(dest, page)
        click.get_current_context().with_resource(reserved(page))
        refuse_sources([page], (before, after))
        if page.exists() and not force:
            raise DestinationExists(
                f"{page} already exists.\nChoose another name with -o, or replace it with -Z/--force."
            )
    difference, problems = _compare_sources(before, after, zone, encoding, secrets, redact=redact)
    if page:
        say = language_of(language)
        write_page(page, outputs.render(difference, say))
        click.echo(f"Wrote {page}: {one_line(say.text(difference.headline))}")
    else:
        _print_difference(difference, form, language, pager=pager)
    exit_with_problems(problems)


def _compare_sources(
    before: str, after: str, zone: tzinfo | None, encoding: str | None, secrets: tuple[str, ...], *, redact: bool
) -> tuple[ClusterDiff, list[str]]:
    """Return what differs, and what could not be read."""
    read = partial(read_cluster_data, skips_idle_inputs=True, encoding=encoding)
    with (
        progress_bar() as progress,
        read([before], zone, progress.opening, on_read=progress.reading) as (first, first_problems),
        read([after], zone, progress.opening, on_read=progress.reading) as (second, second_problems),
    ):
        sides = (first, findings_per_resource(first)), (second, findings_per_resource(second))
        mask = Mask(first, second, secrets=redact, patterns=secrets)
        # The proofs of the findings can name a secret that a title repeats.
        difference, *_ = mask((compare(*sides, version=__version__), sides[0][1], sides[1][1]))
    print_problems(dict.fromkeys([*mask([*first.encoding_doubts, *second.encoding_doubts]), *mask.warnings]))
    return difference, [*first_problems, *second_problems]


def _print_difference(difference: ClusterDiff, form: str, language: str, *, pager: bool) -> None:
    if form == "markdown":
        click.echo(outputs.markdown(difference, language_of(language)), nl=False)
    elif form == "json":
        click.echo(outputs.as_json(difference), nl=False)
    else:
        print_paged("\n".join(outputs.lines(difference, options.terminal(language))), pager=pager)


def _page_path(dest: Path) -> Path:
    """Return the path to write: diff.html in a folder, else `dest`, with .html if it has no suffix."""
    if dest.is_dir():
        return dest / "diff.html"
    return dest if dest.suffix else dest.with_suffix(".html")
