"""Renders the plain text that `share` writes for a mail or a bug tracker: the diagnosis, the versions and the proof."""

import re
from collections.abc import Iterator

from ha_report.cluster.model.core import Evidence, base_name
from ha_report.common.times import local
from ha_report.common.translation import Phrase
from ha_report.files.masked_values import MASKED
from ha_report.results.finding_wording import Aspect
from reports.content.bug_details import BugDetails, ConfigurationExcerpt
from reports.content.report_data import Report
from reports.content.ticket_texts import version_texts
from reports.findings.labelled_parts import short_title
from reports.markdown.escaping import shortened
from reports.terminal.bug_report_details import LONGEST_LOG_LINE, agent_subject, failure_lines, replay_lines
from reports.terminal.default_view import diagnosis_lines
from reports.terminal.style import Terminal, display_width
from reports.text.control_characters import one_line
from reports.text.formatting import window_text
from reports.text.language import language_of

WIDTH = 72  # columns, so that a reply can quote the text
MAX_LOG_LINES = 5
MAX_OTHER_FAILURES = 4
_WORD_OF_STATEMENT = r'(?:"(?:[^"\\]|\\.)*"|\S)+'


def render(report: Report, details: BugDetails, language: str, archive: str, command: str) -> str:
    """Return the text; `archive` is the name of the attached file, and `command` prints the report on it."""
    report, terminal = report.in_local_time, Terminal(say=language_of(language), width=WIDTH)
    title = agent_subject(details.failure) or short_title(report.headline.sentence)
    subject = terminal.say("Subject: {title}", title=title)
    lines = [
        one_line(subject),
        "",
        *terminal.wrapped(Phrase("[Describe what you did, and what you expected.]")),
        *_version_lines(report, terminal),
        *terminal.heading(terminal.say("What ha-report {version} found", version=report.version)),
        *diagnosis_lines(report, terminal),
        *_proof_lines(report, terminal),
        *(failure_lines(details.failure, terminal) if details.failure else ()),
        *_configuration_lines(details.configuration, terminal),
        *replay_lines(details.replay, terminal, archive),
        *_attachment_lines(report, terminal, archive, command),
    ]
    return MASKED.sub("******", "\n".join(lines)) + "\n"  # the number of a mask serves only to compare files


def logs_period(report: Report) -> str | None:
    """Return the time that the logs cover, which may end long before the status; None if none has a time."""
    logs = [entry for entry in report.inputs if entry.is_log]
    times_us = [time_us for entry in logs for time_us in (entry.first_time_us, entry.last_time_us) if time_us]
    if not times_us:
        return None
    return window_text((local(min(times_us), report.zone), local(max(times_us), report.zone)))


def _version_lines(report: Report, terminal: Terminal) -> Iterator[str]:
    rows = [(one_line(name), versions) for name, versions in version_texts(report.ticket.software, terminal.say)]
    width = max(display_width(name) for name, _ in rows)
    yield from terminal.heading(terminal.say("Versions"))
    for name, versions in rows:
        padding = " " * (width - display_width(name))
        yield from terminal.wrapped(versions, f"  {name}{padding}  ", " " * (width + 4), cuts_words=False)


def _proof_lines(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield the lines that decide, each below its place.  They are not wrapped, so that a search finds them."""
    headline = report.headline
    proof = report.proof(headline.evidence)
    parts = headline.finding.wording.parts if headline.finding else ()
    quotations = [*part.proof[:1] for part in parts if part.aspect is Aspect.SAID]
    lines = {line[:2]: line for line in (*proof.first[:1], *quotations, *proof.first)}
    lines = dict([*lines.items()][:MAX_LOG_LINES]) | {line[:2]: line for line in _proof_of_other_failures(report)}
    if lines:
        yield from terminal.heading(terminal.say("Proof") if headline.finding else terminal.say("Log lines about it"))
    for line in lines.values():
        yield f"  {one_line(line.file)}:{line.line}"
        yield f"  {one_line(shortened(line.text.strip(), LONGEST_LOG_LINE))}"


def _proof_of_other_failures(report: Report) -> Iterator[Evidence]:
    """Yield the deciding line of each further resource that failed."""
    errors = [finding for finding in report.findings if finding.severity == "error"]
    by_resource = {base_name(finding.resource): finding for finding in reversed(errors) if finding.resource}
    if report.headline.finding and report.headline.finding.resource:
        by_resource.pop(base_name(report.headline.finding.resource), None)
    for finding in [by_resource[name] for name, _ in report.ticket.agents if name in by_resource][:MAX_OTHER_FAILURES]:
        yield from report.proof(finding.evidence).first[:1]


def _configuration_lines(configuration: ConfigurationExcerpt, terminal: Terminal) -> Iterator[str]:
    if configuration.statements:
        yield from terminal.heading(terminal.say("Configuration"))
        yield "  # crm configure load update FILE"
        if file := configuration.earlier_file:
            yield "  # " + one_line(terminal.say("As in {file}; the latest configuration differs.", file=file))
    for line in configuration.statements:
        yield from _continued(one_line(MASKED.sub("******", line.strip())), "      " if line[:1].isspace() else "  ")
    if configuration.corosync:
        yield from terminal.heading("corosync.conf")
    yield from (f"  {one_line(line)}" for line in configuration.corosync)


def _continued(statement: str, indent: str) -> Iterator[str]:
    """Wrap a line of the crm shell between its words, with a backslash at each break."""
    line = indent
    for word in re.findall(_WORD_OF_STATEMENT, statement):
        if line.strip() and word != "\\" and display_width(f"{line}{word} \\") > WIDTH:
            yield f"{line}\\"
            line = f"{indent}  "
        line += f"{word} "
    yield line.rstrip()


def _attachment_lines(report: Report, terminal: Terminal, archive: str, command: str) -> Iterator[str]:
    yield ""
    if period := logs_period(report):
        yield from terminal.wrapped(Phrase("The logs cover {period}.", period=period))
    text = Phrase(
        "{archive} has the files and the full report, index.html. Secrets are masked. Names, addresses and unknown words "
        "have stand-ins, such as host1, rsc1 and word1. To read it in a terminal:",
        archive=archive,
    )
    yield from terminal.wrapped(text, cuts_words=False)
    yield f"  {one_line(command)}"
