"""The command `analyze`: writes a report on an incident into a folder."""

from collections.abc import Sequence
from datetime import tzinfo
from pathlib import Path

import click

from collectors.archives.limits import UnpackLimits
from ha_report.answer.subject import Question
from ha_report.cluster.cluster_data import ALL_TIMES, Window
from ha_report.cluster.requested_window import AskedWindow
from ha_report.commands import kept_edits, options
from ha_report.commands.incomplete_input import exit_with_problems, print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.page_contents import page_contents_text
from ha_report.commands.progress import progress_bar
from ha_report.errors import DestinationExists
from ha_report.files.destination import REPORT_FILES, refuse_links, refuse_sources, write_atomically
from ha_report.files.reservation import reserved
from ha_report.history.operations.folded_failures import all_failed_operations
from ha_report.incidents.choice import chosen_incident
from ha_report.masking.mask import Mask
from ha_report.reading.read_sources import read_cluster_data, source_base_name
from ha_report.reporting.masked_report import report_on
from reports import write_report as reports
from reports.report_folder import check_destination
from reports.text.formatting import count_text
lazy from collectors.redaction.pseudonyms import Pseudonyms
lazy from reports.terminal.brief_view import state_and_headline

ARCHIVE_SUFFIXES = (".gz", ".bz2", ".xz", ".zst", ".tgz", ".tbz", ".txz", ".tar", ".zip")
_FILE_SUFFIXES = (
    ".html",
    ".htm",
    ".md",
    ".json",
    ".csv",
    ".txt",
    ".pdf",
    *ARCHIVE_SUFFIXES,
)  # not expected of a directory


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@options.sources
@click.option("-o", "--output", "dest", type=click.Path(path_type=Path), metavar="DEST",
              help="Directory to write the report to. [default: SOURCE-report in the current directory]")  # fmt: skip
@options.incident
@options.reading
@options.encoding
@options.masking
@click.option("--anonymize", is_flag=True,
              help="Replace hosts, users, IP and MAC addresses with pseudonyms, and list them in DEST.map.json.")  # fmt: skip
@options.logs
@options.force
@options.quiet
@with_knowledge
def analyze(
    sources: tuple[str, ...],
    dest: Path | None,
    choice: str | None,
    begin: str | None,
    end: str | None,
    zone: tzinfo | None,
    encoding: str | None,
    cluster: str | None,
    language: str,
    limits: UnpackLimits | None,
    jobs: int | None,
    secrets: tuple[str, ...],
    redact: bool,
    anonymize: bool,
    logs: str,
    force: bool,
    quiet: bool,
) -> None:
    """Write an incident report from bundles, logs and status output.

    A SOURCE is a bundle from hb_report, crm report or another collector (a directory or an archive), the
    directory of one node, a log, or the output of crm_mon, pcs status or crm status. Files are recognised
    by content, not by name. Use - for standard input.

    \b
    ha-report analyze hb_report-Mon-23-Nov-2026.tar.bz2
    ha-report analyze node01/ha-log node02/ha-log crm_mon.txt -o incident
    ha-report analyze --anonymize incident.tar.xz -o public
    """  # noqa: D301 - click needs a literal backspace
    if anonymize and not redact:
        raise click.UsageError("--anonymize also masks secrets: leave out --no-redact.")
    window = options.window_of(begin, end, zone)
    dest = dest or Path(default_name(sources[0]))
    write_report(
        sources, dest, zone, force, quiet, window, language, limits, jobs,
        redact=redact, secrets=secrets, anonymize=anonymize, cluster=cluster, encoding=encoding, choice=choice, logs=logs,
    )  # fmt: skip


def write_report(
    sources: Sequence[str],
    dest: Path,
    zone: tzinfo | None,
    force: bool,
    quiet: bool,
    window: Window | AskedWindow = ALL_TIMES,
    language: str = "en",
    limits: UnpackLimits | None = None,
    jobs: int | None = None,
    *,
    redact: bool = True,
    secrets: Sequence[str] = (),
    anonymize: bool = False,
    cluster: str | None = None,
    encoding: str | None = None,
    choice: str | None = None,
    logs: str = "incidents",
) -> None:
    """Read `sources`, write the report into `dest`, and print the state, the headline, and where it is."""
    click.get_current_context().with_resource(reserved(dest, _pseudonym_map_path(dest) if anonymize else None))
    check_destination(dest, force=force)
    refuse_sources([dest / name for name in REPORT_FILES], sources)
    pseudonyms = _pseudonyms_for(dest, force=force) if anonymize else None
    with (
        progress_bar(quiet=quiet, prints_steps=True) as progress,
        read_cluster_data(
            sources,
            zone,
            progress.opening,
            window,
            limits,
            jobs,
            cluster=cluster,
            on_read=progress.reading,
            encoding=encoding,
        ) as (data, problems),
    ):
        chosen = None if choice is None else chosen_incident(data, choice, zone)
        mask = Mask(data, secrets=redact, patterns=secrets, pseudonyms=pseudonyms)
        contents = report_on(data, mask, Question(chosen), logs=logs)
        progress.writing()
        if force:
            kept_edits.save_beside(dest)
        page = reports.write_report(contents, dest, force=force, language=language)
    if not quiet:
        click.echo("\n".join(state_and_headline(contents.report, options.terminal(language))))
        failures, nodes = len(all_failed_operations(data)), len(data.nodes)
        click.echo(page_contents_text(data, logs, is_masked=redact))
        click.echo(f"Wrote {page}: {count_text(failures, 'failed operation')}, {count_text(nodes, 'node')}.")
        if dest.suffix.lower() in _FILE_SUFFIXES:
            click.echo(f"{dest} is a directory, as a report has several files. The page is {page}.")
    print_problems(mask.warnings)
    if pseudonyms:
        problems += _write_map(pseudonyms, _pseudonym_map_path(dest), quiet=quiet)
    exit_with_problems(problems)


def _pseudonyms_for(dest: Path, *, force: bool) -> Pseudonyms:
    """Return an empty set of pseudonyms; raise DestinationExists if their map file may not be written."""
    path = _pseudonym_map_path(dest)
    refuse_links(path)
    if path.exists() and not (force and path.is_file()):
        raise DestinationExists(
            f"{path} already exists.\nChoose another directory with -o, or replace it with -Z/--force."
        )
    return Pseudonyms()


def _pseudonym_map_path(dest: Path) -> Path:
    """Return the path of the pseudonym map, which is outside the report so that it is not shared with it."""
    named = dest if dest.name not in ("", "..") else dest.resolve()
    return named.parent / f"{named.name}.map.json"


def _write_map(pseudonyms: Pseudonyms, path: Path, *, quiet: bool) -> list[str]:
    """Write the pseudonym map; a failure is returned as a problem, since the report is complete without it."""
    try:
        write_atomically(path, pseudonyms.as_json())
    except OSError as error:
        return [f"{path}, the list of pseudonyms, could not be written: {error.strerror or error}"]
    if not quiet:
        click.echo(f"Wrote {path}: the list of pseudonyms. Do not share it.")
    return []


def default_name(source: str) -> str:
    """Return the default report folder: the source's name without archive suffixes, plus "-report"."""
    name = source_base_name(source)
    for suffix in ARCHIVE_SUFFIXES:
        name = name.removesuffix(suffix)
    return f"{name or 'incident'}-report"
