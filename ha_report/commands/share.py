"""The command `share`: writes one anonymised archive and a plain text for a public bug report."""

import gc
import shlex
from collections.abc import Iterator
from datetime import tzinfo
from pathlib import Path
from tempfile import TemporaryFile
from typing import NamedTuple

import click

from collectors.archives.destination import write_error
from collectors.archives.limits import UnpackLimits
from collectors.redaction.check.finished_files import regular_files
from collectors.redaction.clean_bundle import EARLIER_REPORT, BundleCleaner
from ha_report.answer.subject import Question
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Window
from ha_report.commands import options
from ha_report.commands.incomplete_input import exit_with_problems, print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.progress import CommandProgress, progress_bar
from ha_report.commands.share_destination import DEFAULT_NAME, check_destination, result_paths, write_shared_files
from ha_report.commands.share_summary import ArchiveContents, keep_options, summary_lines
from ha_report.common.processes import cores
from ha_report.errors import UserError
from ha_report.files.bundle_format import first_names
from ha_report.files.destination import temporary_folder, write_private
from ha_report.files.reservation import reserved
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
from ha_report.reporting.sharing.name_order import reordered_names
from ha_report.reporting.sharing.needed_words import quoted_words, words_for_cause
from ha_report.reporting.sharing.public_copy import PublicNames, public_names, write_public_copy
from ha_report.reporting.sharing.shortest_copy import (
    ReportSubject,
    cause_of,
    incident_in_copy,
    periods_to_try,
    shortest_copy,
    subject_of,
)
from reports.content.bug_details import BugDetails
from reports.content.report_data import Report
from reports.markdown import ticket
from reports.terminal import bug_report
from reports.terminal.brief_view import state_and_headline
from reports.text.control_characters import one_line
from reports.text.formatting import count_text
from reports.text.language import language_of
from reports.write_report import page_alone

_WITH_PSEUDONYMS = "pseudonyms"  # the copy that still has its unknown words
_PAGE, _MARKDOWN = "index.html", "report.md"  # the other files of a report are large, and `analyze` makes them again


class _Anonymised(NamedTuple):
    """What is known of the copy once it is written."""

    subject: ReportSubject
    kept_names: list[str]
    names: PublicNames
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


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@options.sources
@click.option("-o", "--output", type=click.Path(readable=False), metavar="NAME",
              help=f"Write NAME.tar.gz, NAME.txt and NAME.map.json; if NAME is a directory, write them there under the default name. [default: {DEFAULT_NAME}]")  # fmt: skip
@options.incident
@options.reading
@options.encoding
@options.secrets
@options.hidden_words
@click.option("--keep", "kept_words", multiple=True, metavar="WORD",
              help="Do not replace WORD, in upper or lower case; can be repeated. Secrets are still masked.")  # fmt: skip
@options.logs
@click.option("-Z", "--force", is_flag=True, help="Replace the three files if they exist; an edited text is saved.")
@options.quiet
@with_knowledge
def share(
    sources: tuple[str, ...],
    output: str | None,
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
    hidden_words: tuple[str, ...],
    kept_words: tuple[str, ...],
    logs: str,
    force: bool,
    quiet: bool,
) -> None:
    """Write an anonymised archive and text for a public bug report.

    A SOURCE is anything that show reads. The archive contains the source files and the report. Secrets are masked,
    and only words that the cluster software itself uses are kept. Hosts, logins, addresses and all other words are replaced,
    unless you --keep them. Nothing is sent anywhere. With --incident, --from or --to, the
    logs are cut to that time, plus as much as the diagnosis needs.

    \b
    ha-report share incident.tar.xz
    ha-report share last-week.tar.xz --incident 3
    ha-report share pacemaker.log cib.xml --from 14:00 -o failed-start
    """  # noqa: D301 - click needs a literal backspace
    asked = options.window_of(begin, end, zone)
    if both := {word.lower() for word in kept_words} & {word.lower() for word in hidden_words}:
        raise click.UsageError(f"{min(both)!r} is given to both --keep and --hide.")
    files = result_paths(output)
    click.get_current_context().with_resource(reserved(*files))
    check_destination(files, sources, force=force)
    _check_writable(files.archive)
    roots: list[tuple[Path, str]] = []
    with progress_bar(quiet=quiet, read_at_percent=15) as progress, temporary_folder() as scratch:
        bundle = scratch / "shared" / files.name
        with read_cluster_data(
            sources, zone, progress.opening, asked, limits, jobs,
            cluster=cluster, on_read=progress.reading, on_open=roots.extend, encoding=encoding,
        ) as (data, problems):  # fmt: skip
            progress.begin("Choosing the files", 20)
            window = asked.for_logs(data.window_us, data.zone)
            pseudonyms = pseudonyms_for(data, hidden_words, kept_words)
            cleaner = BundleCleaner(
                redactor_for(data, secrets),
                pseudonyms,
                scratch,
                jobs=jobs or cores(),
                checks_names=False,
                is_interim=True,
            )
            copy = _anonymise(data, roots, window, choice, zone, cleaner, kept_words, bundle, progress)
        _spare_garbage_collection()
        progress.writing()
        analysed = _add_report(bundle, copy, zone, language, logs)
        report, text = analysed.report, scratch / files.text.name
        command = _show_command(files.archive, analysed.incident)
        write_private(text, bug_report.render(report, analysed.details, language, files.archive.name, command))
        warnings = check_reports(cleaner, bundle / _PAGE, bundle / _MARKDOWN, text)
        write_shared_files(files, bundle, text.read_text("utf-8"), copy.names.as_json())
        if cause_of(report.answer.main_finding) != copy.subject.verdict.cause:
            needed = words_for_cause(scratch / _WITH_PSEUDONYMS, copy.names, copy.subject, zone)
            warnings.append(_other_cause_warning(needed))
    if not quiet:
        terminal = options.terminal(language)
        summary = summary_lines(files, _contents(analysed, copy), options.terminal("en"))
        click.echo("\n".join([*state_and_headline(report, terminal), "", *summary]))
    print_problems(map(one_line, [*data.encoding_doubts, *copy.notes, *warnings]))
    exit_with_problems([*problems, *copy.problems])


def _spare_garbage_collection() -> None:
    """Keep the collector off what was read so far, which stays in use; a scan of it takes a twentieth of a large run."""
    gc.freeze()
    click.get_current_context().call_on_close(gc.unfreeze)


def _check_writable(archive: Path) -> None:
    """Raise UserError unless `archive` can be created; its directories are not made yet."""
    try:
        TemporaryFile(dir=next(filter(Path.exists, archive.absolute().parents))).close()
    except OSError as error:
        raise write_error(archive, error) from error


def _other_cause_warning(needed: list[str]) -> str:
    if not needed:
        return "with names and secrets replaced, the diagnosis is different; compare it with that of show"
    return (
        f"the archive gives another cause, because {first_names(needed)} had to be replaced; "
        f"if that is not private, run share again with --force {keep_options(needed)}"
    )


def _anonymise(
    data: ClusterData,
    roots: NamedRoots,
    window: Window,
    choice: str | None,
    zone: tzinfo | None,
    cleaner: BundleCleaner,
    kept_words: tuple[str, ...],
    bundle: Path,
    progress: CommandProgress,
) -> _Anonymised:
    """Write the anonymised copy of the open sources into the new directory `bundle`."""
    incident = None if choice is None else chosen_incident(data, choice, zone)
    if incident is None and window != ALL_TIMES and not _has_lines_in(data, window):
        raise UserError("The logs have no lines of that time.\n`ha-report list` shows which time they cover.")
    subject, files, scratch = subject_of(data, incident), chosen_files(data, roots), cleaner.scratch
    periods = list(periods_to_try(data, window, incident))
    try:
        copy = shortest_copy(data, files, periods, subject, zone, scratch / "copy")
        progress.begin("Finding secrets and names", 30)
        learn_from_originals(cleaner, files.files)
        progress.begin("Masking secrets", 40)
        write_anonymous_copy(data, cleaner, scratch / "copy", copy.shortened, scratch / _WITH_PSEUDONYMS)
        progress.begin("Finding other words", 60)
        names = public_names(data, cleaner, scratch / _WITH_PSEUDONYMS, kept_words, subject.proof)
        progress.begin("Replacing words", 70)
        unknown_digests = write_public_copy(scratch / _WITH_PSEUDONYMS, bundle, names, originals=scratch / "copy")
        if cleaner.real_names:
            cleaner.check.check_names(regular_files(bundle), cleaner.real_names)
    except OSError as error:
        raise UserError(
            f"The copy could not be written in {scratch.parent}: {error.strerror or error}.\nSet TMPDIR to another directory."
        ) from error
    notes = [*_left_out_notes(files), *cleaner.warnings()]
    notes += [f'--keep changed nothing for "{word}": no such word would be replaced' for word in names.unused_words]
    if names.of_name(bundle.name) != bundle.name:
        notes.append(f"{bundle.name} has a real name in it, and appears in the archive and the text; see -o")
    if periods and copy.period == ALL_TIMES:
        notes.append("the logs are not cut, because a part of them gives another diagnosis")
    elif periods and copy.period != periods[0] and window != ALL_TIMES:
        notes.append("the logs reach beyond the time that you gave, because the diagnosis needs those lines")
    return _Anonymised(
        subject=subject,
        kept_names=names_that_stay(data, names.of_name),
        names=names,
        is_shortened=copy.period != ALL_TIMES,
        unknown_digests=unknown_digests,
        reordered=reordered_names(data, names.of_name),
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


def _add_report(bundle: Path, copy: _Anonymised, zone: tzinfo | None, language: str, logs: str) -> _Analysed:
    """Write the report on the copy into it."""
    with read_cluster_data([str(bundle)], zone, lambda _: None) as (data, _):
        data.sources = [bundle.name]
        incident = incident_in_copy(data, copy.subject.renamed(copy.names.of_name))
        contents = report_on(data, question=Question(incident), logs=logs)
        report = contents.report
        markdown, page = ticket.render(report, language), page_alone(contents, language)
        failure = failure_of(data, report.answer.main_finding)
        details = _details(data, report, failure, copy)
    say = language_of(language)
    markdown += "\n" + say("This archive has no report.json; index.html offers it as a download.") + "\n"
    write_private(bundle / _MARKDOWN, markdown)
    write_private(bundle / _PAGE, page)
    is_mistake = is_configuration_mistake(report.answer.main_finding, failure)
    return _Analysed(report, incident.number if incident else None, details, is_mistake)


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
        stand_in_count=len(copy.names.stand_ins.by_word),
        quoted_words=quoted_words(report, copy.names),
        is_shortened=copy.is_shortened,
        is_configuration_mistake=analysed.is_configuration_mistake,
    )
