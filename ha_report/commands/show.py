"""The command `show`: prints the report in the terminal.

Each output has lazy imports: its modules take longer to load than a small report, and a plugin runs every minute.
"""

import sys
from collections.abc import Sequence
from datetime import tzinfo
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

import click

from collectors.archives.limits import UnpackLimits
from ha_report import __version__
from ha_report.answer.subject import Question
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import FailedOperation
from ha_report.commands import options, screen
from ha_report.commands.incomplete_input import exit_with_problems, print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.next_command import source_arguments
from ha_report.commands.progress import progress_bar
from ha_report.common.translation import Phrase
from ha_report.diagnosis.engine import Diagnosis, diagnosis_of
from ha_report.errors import CHECK_FAILED
from ha_report.incidents.choice import chosen_incident
from ha_report.incidents.model import Incident
from ha_report.masking.mask import Mask
from ha_report.reading.open_sources import STDIN
from ha_report.reading.read_sources import read_cluster_data
from ha_report.reporting.screen_findings import findings_for_screen
from ha_report.results.finding import Finding
from ha_report.views.build_summary import build_summary
from reports.summary.answer_data import StateLine
from reports.summary.summary_data import Summary
from reports.summary.told_state import without_told_state
from reports.text.control_characters import visible
from reports.text.local_times import in_zone
lazy from ha_report.commands.script_files import write_scripts
lazy from ha_report.diagnosis.trace import grouping_trace_of, trace_of
lazy from ha_report.reporting.masked_report import report_on
lazy from ha_report.reporting.plan_trace import plan_trace_of
lazy from ha_report.views.build_report import build_for_terminal, build_without_timeline
lazy from reports.exports import nagios_and_prometheus, verdict_json
lazy from reports.exports.nagios_and_prometheus import summary_status
lazy from reports.findings.remedy_steps import numbered, scripts_in
lazy from reports.markdown import ticket
lazy from reports.terminal import brief_view, default_view, full_view

if TYPE_CHECKING:
    from reports.findings.scripts import Script
    from reports.terminal.style import Terminal

_STATUS_NOTE_ROWS = 5  # that `status` may add to an answer


class ViewOptions(NamedTuple):
    """The options that say how a report is printed."""

    form: str
    language: str
    brief: bool = False
    everything: bool = False
    trace: bool = False
    check: bool = False
    pager: bool = True
    redact: bool = True
    secrets: tuple[str, ...] = ()  # the patterns of -p
    asked_us: int | None = None  # when `status` was asked about the present
    old_failures: tuple[FailedOperation, ...] = ()  # `status` reports these itself
    told: tuple[StateLine, ...] = ()  # what `status` has printed before the answer
    is_live: bool = False  # `status` has read the running cluster
    scripts: Path | None = None  # the folder for the scripts of the plan
    unread: tuple[str, ...] = ()  # a message for each part of the given files that could not be read

    @property
    def terminal(self) -> Terminal:
        """The settings for standard output."""
        note = None
        if self.scripts:
            note = Phrase("The scripts are in {folder}. Read each, and copy it to its node.", folder=str(self.scripts))
        return options.terminal(self.language)._replace(is_live=self.is_live, script_note=note)

    @property
    def is_default_screen(self) -> bool:
        """Whether no other length or format was asked for."""
        return self.form == "text" and not (self.brief or self.everything or self.trace)

    def validate(self, *, has_choice: bool = False) -> None:
        """Raise a usage error if options exclude each other; `has_choice` says whether --incident was given."""
        form = self.form
        views = {
            "--brief": self.brief,
            "--all": self.everything,
            "--trace": self.trace,
            f"--format {form}": form != "text",
        }
        given = [name for name, is_given in views.items() if is_given]
        if len(given) > 1:
            raise click.UsageError(f"Give {given[0]} or {given[1]}, not both.")
        if has_choice and (self.trace or form in ("nagios", "prometheus")):
            raise click.UsageError(f"{given[0]} is about the whole cluster: leave out --incident.")
        options.refuse_check_with_nagios(form, check=self.check)


class Printout(NamedTuple):
    """A report that is ready to be printed."""

    text: str
    exit_status: int | None  # None: it depends on whether everything could be read
    scripts: Sequence[Script] = ()  # only if they are to be written


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("sources", type=options.SOURCE_PATH, nargs=-1, metavar="[SOURCE]...")
@options.length
@options.incident
@options.report_form
@options.scripts
@options.reading
@options.encoding
@options.masking
@options.pager
@options.check
@click.option("--trace", is_flag=True, help="Instead of the report, print how findings and steps were chosen.")
@with_knowledge
def show(
    sources: tuple[str, ...],
    brief: bool,
    everything: bool,
    choice: str | None,
    form: str,
    scripts: Path | None,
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
    pager: bool,
    check: bool,
    trace: bool,
) -> None:
    """Print the report in the terminal, without writing files.

    A SOURCE is anything that analyze reads; the default is piped input. Output is in colour on a terminal,
    unless NO_COLOR is set.

    \b
    ha-report show --brief incident.tar.xz
    ha-report show --incident 03:12 last-week.tar.xz
    ha-report show /var/log/pacemaker/pacemaker.log
    ha-report show --format json incident.tar.xz
    cibadmin --query | ha-report show --format nagios
    ssh node01 journalctl -o short-iso -u pacemaker | ha-report show -
    """  # noqa: D301 - click needs a literal backspace
    view = ViewOptions(
        form,
        language,
        brief=brief,
        everything=everything,
        trace=trace,
        check=check,
        pager=pager,
        redact=redact,
        secrets=secrets,
        scripts=scripts,
    )
    view.validate(has_choice=choice is not None)
    if not (sources or screen.has_piped_input()):
        raise click.UsageError("Give a SOURCE, or pipe a log into the command.")
    window = options.window_of(begin, end, zone)
    with (
        progress_bar() as progress,
        read_cluster_data(
            sources or (STDIN,),
            zone,
            progress.opening,
            window,
            limits,
            jobs,
            cluster=cluster,
            on_read=progress.reading,
            skips_idle_inputs=not everything and form != "markdown",
            encoding=encoding,
        ) as (data, problems),
    ):
        chosen = None if choice is None else chosen_incident(data, choice, zone)
        answer = answer_on(data, view._replace(unread=tuple(problems)), chosen, source_arguments(sources, cluster))
    print_and_exit(answer, view, problems)


def answer_on(
    data: ClusterData, view: ViewOptions, chosen: Incident | None = None, arguments: Sequence[str] = ()
) -> Printout:
    """Diagnose a cluster whose files are open.  `arguments` name these files in the commands that the report suggests."""
    mask = Mask(data, secrets=view.redact, patterns=view.secrets)
    question = Question(chosen, view.asked_us, view.old_failures)
    print_problems(mask.warnings)
    if view.is_default_screen and not (view.check or view.scripts):
        findings = findings_for_screen(data, question)
        return Printout(_default_report(data, findings, question, mask, view), None)
    diagnosis = diagnosis_of(data, chosen)
    has_error = any(finding.severity == "error" for finding in diagnosis.findings)
    status = CHECK_FAILED if view.check and has_error else None
    if view.trace:
        text = _trace_text(data, diagnosis, question, mask)
    elif view.form == "markdown":
        text = _markdown_report(data, question, mask, view.language)
    elif view.brief or view.form != "text":
        is_short = view.form in ("nagios", "prometheus")
        summary = mask(
            build_summary(data, diagnosis.findings, version=__version__, question=question, is_short=is_short)
        )
        summary.unread = mask(view.unread)
        if view.form == "text":
            summary = without_told_state(summary, view.told)
        text = _short_report(summary, view)
        if view.form == "nagios":
            status = summary_status(summary).value
    elif view.everything:
        text = _full_report(data, diagnosis, question, mask, view, arguments)
    else:
        text = _default_report(data, diagnosis.findings, question, mask, view)
    return Printout(text, status, _scripts_of_plan(data, diagnosis, question, mask) if view.scripts else ())


def _scripts_of_plan(data: ClusterData, diagnosis: Diagnosis, question: Question, mask: Mask) -> list[Script]:
    summary = mask(build_summary(data, diagnosis.findings, version=__version__, question=question))
    return scripts_in(numbered(summary.answer.plan))


def print_and_exit(answer: Printout, view: ViewOptions, problems: list[str]) -> None:
    """Print an answer and what could not be read; return only if the exit status is 0."""
    if view.scripts:
        write_scripts(answer.scripts, view.scripts)
    screen.print_paged(answer.text, pager=view.pager and not view.brief and view.form == "text")
    exit_with_problems(problems, answer.exit_status)


def _markdown_report(data: ClusterData, question: Question, mask: Mask, language: str) -> str:
    return ticket.render(report_on(data, mask, question, logs="none").report, language).removesuffix("\n")


def _short_report(summary: Summary, view: ViewOptions) -> str:
    form = view.form
    if form == "json":
        return verdict_json.render(summary)
    if form == "text":
        return "\n".join(brief_view.lines(summary, view.terminal))
    if form == "nagios":
        return nagios_and_prometheus.nagios(summary)
    return nagios_and_prometheus.prometheus(summary)


def _default_report(
    data: ClusterData, findings: Sequence[Finding], question: Question, mask: Mask, view: ViewOptions
) -> str:
    report = mask(build_without_timeline(data, findings, version=__version__, question=question))
    terminal = view.terminal
    lines = default_view.lines(report, terminal, view.told)
    if view.told and view.pager and screen.needs_pager(len(lines) + _STATUS_NOTE_ROWS):
        lines = default_view.lines(report, terminal)  # the pager hides what was printed before
    return "\n".join(lines)


def _full_report(
    data: ClusterData, diagnosis: Diagnosis, question: Question, mask: Mask, view: ViewOptions, arguments: Sequence[str]
) -> str:
    report = mask(build_for_terminal(data, diagnosis.findings, version=__version__, question=question))
    lines = full_view.lines(
        report,
        colour=screen.wants_colour(),
        encoding=sys.stdout.encoding or "ascii",
        language=view.language,
        width=screen.width(),
        arguments=arguments,
        is_live=view.is_live,
    )
    return "\n".join(lines)


def _trace_text(data: ClusterData, diagnosis: Diagnosis, question: Question, mask: Mask) -> str:
    encoding = sys.stdout.encoding or "ascii"
    claims = in_zone(tuple(mask(diagnosis.claims)), data.zone)
    lines = list(trace_of(data, diagnosis, claims)) or ["No rule made a claim."]
    lines += mask(list(grouping_trace_of(data)))
    lines += plan_trace_of(data, diagnosis.findings, question, mask)
    return "\n".join(visible(line.replace("\n", " ")) for line in lines).encode(encoding, "replace").decode(encoding)
