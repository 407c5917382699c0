"""The command `share`: writes one anonymised archive and a plain text for a public bug report."""

import shlex
from collections.abc import Iterator
from datetime import tzinfo
from pathlib import Path
from typing import NamedTuple

import click

from collectors.archives.limits import UnpackLimits
from collectors.redaction.clean_bundle import EARLIER_REPORT, BundleCleaner
from ha_report.answer.subject import Question
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Window
from ha_report.commands import options
from ha_report.commands.incomplete_input import exit_with_problems, print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.progress import progress_bar
from ha_report.commands.share_destination import DEFAULT_NAME, check_destination, result_paths, write_shared_files
from ha_report.commands.share_summary import ArchiveContents, summary_lines
from ha_report.common.processes import cores
from ha_report.errors import UserError
from ha_report.files.bundle_format import first_names
from ha_report.files.destination import temporary_folder, write_private
from ha_report.files.vendor_traces import is_vendor_trace
from ha_report.history.operations.model import Failure
from ha_report.incidents.choice import chosen_incident
from ha_report.logs.reader.line_times import overlaps
from ha_report.reading.read_sources import read_cluster_data
from ha_report.reporting.masked_report import report_on
from ha_report.reporting.sharing.agent_failure import agent_failure, failure_of, is_configuration_mistake
from ha_report.reporting.sharing.anonymous_copy import (
    check_reports,
    learn_from_originals,
    names_that_stay,
    pseudonyms_for,
    redactor_for,
    write_anonymous_copy,
)
from ha_report.reporting.sharing.chosen_files import FileChoice, NamedRoots, chosen_files
from ha_report.reporting.sharing.configuration_excerpt import configuration_excerpt
from ha_report.reporting.sharing.deciding_input import replay_for
from ha_report.reporting.sharing.public_copy import SuspectOutcome, mask_suspects
from ha_report.reporting.sharing.published_digests import publish_digests
from ha_report.reporting.sharing.shortest_copy import (
    ReportSubject,
    cause_of,
    incident_in_copy,
    periods_to_try,
    shortest_copy,
    subject_of,
)
from ha_report.reporting.sharing.staying_values import values_that_stay
from reports.content.bug_details import BugDetails
from reports.content.report_data import Report
from reports.terminal import bug_report
from reports.terminal.brief_view import state_and_headline
from reports.text.control_characters import one_line
from reports.text.formatting import count_text
from reports.write_report import write_files

_MAX_STAYING_WORDS = 100
_PAGE, _MARKDOWN = "index.html", "report.md"  # the other files of a report are large, and `analyze` makes them again


class _Anonymised(NamedTuple):
    """What is known of the copy once it is written."""

    subject: ReportSubject
    suffixes: frozenset[str]  # of the files
    kept_names: list[str]
    suspects: SuspectOutcome
    is_shortened: bool
    unknown_digests: list[str]  # the resources of which an earlier masking hides whether they changed
    reordered: list[str]  # pseudonyms and names that are not in the order of the real names
    notes: list[str]
    problems: list[str]


class _Analysed(NamedTuple):
    """What the analysis of the copy has found."""

    report: Report
    incident: int | None  # its number, if it must be asked for
    details: BugDetails
    is_configuration_mistake: bool
    kept_values: list[str]


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@options.sources
@click.option("-o", "--output", type=click.Path(readable=False), metavar="NAME",
              help=f"Write NAME.tar.gz, NAME.txt and NAME.map.json; in a directory, the name is the default. [default: {DEFAULT_NAME}]")  # fmt: skip
@options.incident
@options.reading
@options.secrets
@options.hidden_words
@options.logs
@click.option("-Z", "--force", is_flag=True, help="Replace the three files if they exist.")
@options.quiet
@with_knowledge
def share(
    sources: tuple[str, ...],
    output: str | None,
    choice: str | None,
    begin: str | None,
    end: str | None,
    zone: tzinfo | None,
    cluster: str | None,
    language: str,
    limits: UnpackLimits | None,
    jobs: int | None,
    secrets: tuple[str, ...],
    hidden_words: tuple[str, ...],
    logs: str,
    force: bool,
    quiet: bool,
) -> None:
    """Write an anonymised archive and text for a public bug report.

    A SOURCE is anything that show reads. The archive has its files and the report; secrets are masked, and
    hosts, logins and addresses get pseudonyms. The names of resources and files stay, as does other text in
    logs, unless you --hide them. Nothing is sent anywhere. With --incident, --from or --to, the
    logs are cut to that time, plus as much as the diagnosis needs.

    \b
    ha-report share incident.tar.xz
    ha-report share last-week.tar.xz --incident 3
    ha-report share pacemaker.log cib.xml --from 14:00 -o failed-start
    """  # noqa: D301 - click needs a literal backspace
    asked = options.window_of(begin, end, zone)
    files = result_paths(output)
    check_destination(files, sources, force=force)
    roots: list[tuple[Path, str]] = []
    with progress_bar(quiet=quiet) as progress, temporary_folder() as scratch:
        bundle = scratch / "shared" / files.name
        with read_cluster_data(
            sources, zone, progress.opening, asked, limits, jobs,
            cluster=cluster, on_read=progress.reading, on_open=roots.extend,
        ) as (data, problems):  # fmt: skip
            progress.opening("Replacing names")
            window = asked.for_logs(data.window_us, data.zone)
            pseudonyms = pseudonyms_for(data, hidden_words)
            cleaner = BundleCleaner(redactor_for(data, secrets), pseudonyms, scratch, jobs=jobs or cores())
            copy = _anonymise(data, roots, window, choice, zone, cleaner, bundle)
        progress.writing()
        analysed = _add_report(bundle, copy, zone, language, logs, scratch)
        report, text = analysed.report, scratch / files.text.name
        command = _show_command(files.archive, analysed.incident)
        write_private(text, bug_report.render(report, analysed.details, language, files.archive.name, command))
        warnings = check_reports(cleaner, bundle / _PAGE, bundle / _MARKDOWN, text)
        write_shared_files(files, bundle, text.read_text("utf-8"), pseudonyms.as_json())
    if not quiet:
        terminal = options.terminal(language)
        summary = summary_lines(files, _contents(analysed, copy), options.terminal("en"))
        click.echo("\n".join([*state_and_headline(report, terminal), "", *summary]))
    print_problems(map(one_line, [*copy.notes, *warnings]))
    if cause_of(report.answer.main_finding) != copy.subject.verdict.cause:
        print_problems(["with names and secrets replaced, the diagnosis is different; compare it with that of show"])
    exit_with_problems([*problems, *copy.problems])


def _anonymise(
    data: ClusterData,
    roots: NamedRoots,
    window: Window,
    choice: str | None,
    zone: tzinfo | None,
    cleaner: BundleCleaner,
    bundle: Path,
) -> _Anonymised:
    """Write the anonymised copy of the open sources into the new directory `bundle`."""
    incident = None if choice is None else chosen_incident(data, choice, zone)
    if incident is None and window != ALL_TIMES and not _has_lines_in(data, window):
        raise UserError("The logs have no lines of that time.\n`ha-report list` shows which time they cover.")
    subject, files, scratch = subject_of(data, incident), chosen_files(data, roots), cleaner.scratch
    periods = list(periods_to_try(data, window, incident))
    try:
        copy = shortest_copy(data, files, periods, subject, zone, scratch / "copy")
        learn_from_originals(cleaner, files.files)
        reordered = write_anonymous_copy(data, cleaner, scratch / "copy", copy.shortened, bundle)
        suspects = mask_suspects(bundle, data, cleaner, zone)
        unknown_digests = publish_digests(scratch / "copy", bundle, cleaner.pseudonymised, cleaner.jobs)
    except OSError as error:
        raise UserError(
            f"The copy could not be written in {scratch.parent}: {error.strerror or error}.\nSet TMPDIR to another directory."
        ) from error
    notes = [*_left_out_notes(files), *cleaner.warnings()]
    if not suspects.keeps_story:
        notes.append("masking possible secrets has changed the diagnosis; compare the shared report with your own")
    if suspects.staying:
        notes.append(
            f"these words stay, but may be secrets: {first_names(suspects.staying, _MAX_STAYING_WORDS)}; see --hide"
        )
    if cleaner.pseudonymised(bundle.name) != bundle.name:
        notes.append(f"{bundle.name} has a real name in it, and appears in the archive and the text; see -o")
    if periods and copy.period == ALL_TIMES:
        notes.append("the logs are not cut, because a part of them gives another diagnosis")
    elif periods and copy.period != periods[0] and window != ALL_TIMES:
        notes.append("the logs reach beyond the time that you gave, because the diagnosis needs those lines")
    return _Anonymised(
        subject=subject.renamed(cleaner.pseudonymised),
        suffixes=frozenset(path.suffix for path in bundle.rglob("*")),
        kept_names=names_that_stay(data, cleaner),
        suspects=suspects,
        is_shortened=copy.period != ALL_TIMES,
        unknown_digests=unknown_digests,
        reordered=sorted(map(cleaner.pseudonymised, reordered)),
        notes=notes,
        problems=[
            one_line(f"{file}: left out: {why}") for file, why in cleaner.left_out.items() if why != EARLIER_REPORT
        ],
    )


def _has_lines_in(data: ClusterData, window: Window) -> bool:
    spans = ((entry.first_time_us, entry.last_time_us) for entry in data.inputs)
    return any(first_us and last_us and overlaps((first_us, last_us), window) for first_us, last_us in spans)


def _left_out_notes(files: FileChoice) -> Iterator[str]:
    for reason, names in files.left_out.items():
        yield one_line(f"left out {first_names(names)}: {reason}")
    if files.unrelated_count:
        yield f"left out {count_text(files.unrelated_count, 'file')}: not about the cluster"


def _add_report(
    bundle: Path, copy: _Anonymised, zone: tzinfo | None, language: str, logs: str, scratch: Path
) -> _Analysed:
    """Write the report on the copy into it."""
    written = scratch / "report"
    written.mkdir()
    with read_cluster_data([str(bundle)], zone, lambda _: None) as (data, _):
        data.sources = [bundle.name]
        incident = incident_in_copy(data, copy.subject)
        contents = report_on(data, question=Question(incident), logs=logs)
        write_files(contents, written, language)
        report, kept_values = contents.report, values_that_stay(data)
        failure = failure_of(data, report.answer.main_finding)
        details = _details(data, report, failure, copy)
    for name in (_PAGE, _MARKDOWN):
        (written / name).rename(bundle / name)
    is_mistake = is_configuration_mistake(report.answer.main_finding, failure)
    return _Analysed(report, incident.number if incident else None, details, is_mistake, kept_values)


def _details(data: ClusterData, report: Report, failure: Failure | None, copy: _Anonymised) -> BugDetails:
    replay = replay_for(data, report, failure)
    replay = replay._replace(unknown_digests=tuple(copy.unknown_digests), reordered=tuple(copy.reordered))
    configuration = configuration_excerpt(data, report, replay.file if replay.time else None)
    return BugDetails(configuration, agent_failure(data, failure) if failure else None, replay)


def _show_command(archive: Path, incident: int | None) -> str:
    words = ["ha-report", "show", archive.name]
    if incident:
        words += "--incident", str(incident)
    if zone_name := click.get_current_context().meta.get(options.ZONE_NAME):
        words.append(f"--timezone={zone_name}")
    return shlex.join(words)


def _contents(analysed: _Analysed, copy: _Anonymised) -> ArchiveContents:
    report = analysed.report
    return ArchiveContents(
        file_count=len(report.inputs),
        period=bug_report.logs_period(report.in_local_time),
        kept_names=copy.kept_names,
        kept_values=analysed.kept_values,
        suspect_count=copy.suspects.masked_count,
        has_traces=any(entry.bytes and is_vendor_trace(entry.path) for entry in report.inputs),
        is_shortened=copy.is_shortened,
        suffixes=copy.suffixes,
        is_configuration_mistake=analysed.is_configuration_mistake,
    )
