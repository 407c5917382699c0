"""The command `show`: prints the report in the terminal."""

from __future__ import annotations

import sys
from datetime import tzinfo

import click

from collectors.archives.limits import Limits
from ha_report import __version__
from ha_report.commands import options
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.problems import exit_with_problems, print_problems
from ha_report.diagnosis.engine import diagnosis_of
from ha_report.diagnosis.trace import trace_of
from ha_report.errors import CHECK_FAILED
from ha_report.masking.mask import Mask
from ha_report.reading import read_incident
from reports import terminal
from reports.build_report import build_report
from reports.control_characters import visible


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@options.sources
@options.reading
@options.redact
@click.option("--check", is_flag=True, help="Exit with status 4 if there is a finding of severity error.")
@click.option(
    "--trace", is_flag=True, help="Print each claim of the rules and why it led or lost, instead of the report."
)
@with_knowledge
def show(
    sources: tuple[str, ...],
    begin: str | None,
    end: str | None,
    zone: tzinfo | None,
    cluster: str | None,
    language: str,
    limits: Limits | None,
    jobs: int | None,
    redact: bool,
    check: bool,
    trace: bool,
) -> None:
    """Print the report in the terminal, and write nothing.

    A SOURCE is anything that analyze reads.

    \b
    ha-report show /var/log/pacemaker/pacemaker.log
    ssh node01 journalctl -o short-iso -u pacemaker | ha-report show -
    """  # noqa: D301 - click wants the backspace itself
    window = options.window_of(begin, end, zone)
    with read_incident(sources, zone, _print_progress, window, limits, jobs, cluster=cluster) as (incident, problems):
        diagnosis, mask = diagnosis_of(incident), Mask(incident, secrets=redact)
        encoding = sys.stdout.encoding or "ascii"
        if trace:
            lines = [visible(line.replace("\n", " ")) for line in trace_of(incident, diagnosis, mask(diagnosis.claims))]
            text = "\n".join(lines or ["No rule made a claim."]).encode(encoding, "replace").decode(encoding)
        else:
            report = mask(build_report(incident, diagnosis.findings, version=__version__))
            text = "\n".join(terminal.lines(report, colour=sys.stdout.isatty(), encoding=encoding, language=language))
    click.echo(text)
    if check and any(finding.severity == "error" for finding in diagnosis.findings):
        print_problems(problems)
        sys.exit(CHECK_FAILED)
    exit_with_problems(problems)


def _print_progress(line: str) -> None:
    """Print what is being read, if somebody waits at a terminal."""
    if sys.stderr.isatty():
        click.echo(line, err=True)
