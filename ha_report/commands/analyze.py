"""The command `analyze`: writes a report on an incident into a folder."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import tzinfo
from pathlib import Path

import click

from collectors.archives.limits import Limits
from ha_report import __version__
from ha_report.commands import options
from ha_report.commands.problems import exit_with_problems
from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.node_answers import answers_of
from ha_report.incident.incident import ALL_TIMES, Window
from ha_report.masking.mask import Mask
from ha_report.reading import name_of, read_incident
from reports import write_report as reports
from reports.report_folder import check_destination

ARCHIVE_ENDINGS = (".gz", ".bz2", ".xz", ".zst", ".tgz", ".tbz", ".txz", ".tar", ".zip")


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@options.sources
@click.option("-o", "--output", "dest", type=click.Path(path_type=Path), metavar="DEST",
              help="Folder to write the report into. [default: SOURCE's name with -report, in the current folder]")  # fmt: skip
@options.reading
@options.redact
@options.force
@options.quiet
def analyze(
    sources: tuple[str, ...],
    dest: Path | None,
    begin: str | None,
    end: str | None,
    zone: tzinfo | None,
    language: str,
    limits: Limits | None,
    jobs: int | None,
    redact: bool,
    force: bool,
    quiet: bool,
) -> None:
    """Write a report on an incident: from bundles, logs and snapshots.

    A SOURCE is a bundle of hb_report, crm report or another collector (a folder or an archive), the
    folder of one node, a log, or an output of crm_mon, pcs status or crm status. Their content decides
    what they are, not their names. - reads one of them from standard input.

    \b
    ha-report analyze hb_report-Mon-23-Nov-2026.tar.bz2
    ha-report analyze node01/ha-log node02/ha-log crm_mon.txt -o incident
    """  # noqa: D301 - click wants the backspace itself
    window = options.window_of(begin, end, zone)
    dest = dest or Path(default_name(sources[0]))
    write_report(sources, dest, zone, force, quiet, window, language, limits, jobs, redact=redact)


def write_report(
    sources: Sequence[str],
    dest: Path,
    zone: tzinfo | None,
    force: bool,
    quiet: bool,
    window: Window = ALL_TIMES,
    language: str = "en",
    limits: Limits | None = None,
    jobs: int | None = None,
    *,
    redact: bool = True,
) -> None:
    """Read `sources`, write the report into `dest`, and print where it is."""
    check_destination(dest, force=force)
    with read_incident(sources, zone, _no_progress if quiet else print_progress, window, limits, jobs) as (
        incident,
        problems,
    ):
        mask = Mask(incident, secrets=redact)
        page = reports.write_report(
            incident,
            findings_of,
            dest,
            version=__version__,
            force=force,
            mask=mask,
            language=language,
            explain=answers_of,
        )
    if not quiet:
        failures, nodes = len(incident.failed_operations), len(incident.nodes)
        click.echo(f"Wrote {page}: {_count(failures, 'failed operation')}, {_count(nodes, 'node')}.")
    exit_with_problems(problems)


def print_progress(line: str) -> None:
    """Print what is being read, on standard error."""
    click.echo(line, err=True)


def _no_progress(_line: str) -> None:
    """Print nothing."""


def _count(number: int, noun: str) -> str:
    return f"{number} {noun}" + ("" if number == 1 else "s")


def default_name(source: str) -> str:
    """Return the name of a source, without an archive's endings, with -report."""
    name = name_of(source)
    for ending in ARCHIVE_ENDINGS:
        name = name.removesuffix(ending)
    return f"{name or 'incident'}-report"
