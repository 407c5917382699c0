"""The command `show`: prints the report in the terminal."""

from __future__ import annotations

import sys
from datetime import tzinfo

import click

from collectors.archives.limits import Limits
from ha_report import __version__
from ha_report.commands import options, screen
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.problems import exit_with_problems, print_problems
from ha_report.commands.progress import progress_bar
from ha_report.diagnosis.engine import diagnosis_of
from ha_report.diagnosis.trace import trace_of
from ha_report.errors import CHECK_FAILED
from ha_report.masking.mask import Mask
from ha_report.reading import read_incident
from ha_report.sources import STDIN
from reports import terminal, terminal_brief
from reports.build_report import build_report
from reports.control_characters import visible
from reports.report_data import Report


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("sources", nargs=-1, metavar="[SOURCE]...")
@click.option("-b", "--brief", is_flag=True, help="Print one screen: what is down, why, and the first steps.")
@options.reading
@options.redact
@options.pager
@click.option("--check", is_flag=True, help="Exit with status 4 if there is a finding of severity error.")
@click.option("--trace", is_flag=True, help="Instead of the report, print how the findings were chosen and ranked.")
@with_knowledge
def show(
    sources: tuple[str, ...],
    brief: bool,
    begin: str | None,
    end: str | None,
    zone: tzinfo | None,
    cluster: str | None,
    language: str,
    limits: Limits | None,
    jobs: int | None,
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
    ha-report show /var/log/pacemaker/pacemaker.log
    ssh node01 journalctl -o short-iso -u pacemaker | ha-report show -
    """  # noqa: D301 - click wants the backspace itself
    if brief and trace:
        raise click.UsageError("Give --brief or --trace, not both.")
    if not (sources or screen.has_piped_input()):
        raise click.UsageError("Give a SOURCE, or pipe a log into the command.")
    window = options.window_of(begin, end, zone)
    with (
        progress_bar() as progress,
        read_incident(
            sources or (STDIN,), zone, progress.opening, window, limits, jobs, cluster=cluster, on_read=progress.reading
        ) as (incident, problems),
    ):
        diagnosis, mask = diagnosis_of(incident), Mask(incident, secrets=redact)
        encoding = sys.stdout.encoding or "ascii"
        if trace:
            lines = [visible(line.replace("\n", " ")) for line in trace_of(incident, diagnosis, mask(diagnosis.claims))]
            text = "\n".join(lines or ["No rule made a claim."]).encode(encoding, "replace").decode(encoding)
        else:
            report = mask(build_report(incident, diagnosis.findings, version=__version__))
            text = "\n".join(_lines(report, encoding, language, brief=brief))
    screen.print_paged(text, pager=pager and not brief)
    if check and any(finding.severity == "error" for finding in diagnosis.findings):
        print_problems(problems)
        sys.exit(CHECK_FAILED)
    exit_with_problems(problems)


def _lines(report: Report, encoding: str, language: str, *, brief: bool) -> list[str]:
    if brief:
        return terminal_brief.lines(report, options.terminal(language))
    return terminal.lines(
        report, colour=screen.wants_colour(), encoding=encoding, language=language, width=screen.width()
    )
