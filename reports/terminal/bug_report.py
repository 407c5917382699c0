"""Renders the plain text that `share` writes for a mail or a bug tracker: the diagnosis, the versions and the proof."""

from collections.abc import Iterator
from itertools import groupby, islice

from ha_report.common.times import local
from ha_report.common.translation import Phrase
from ha_report.files.masked_values import MASKED
from ha_report.results.finding import Aspect
from reports.content.report_data import Report
from reports.content.ticket_texts import setting_text, version_texts
from reports.findings.labelled_parts import short_title
from reports.markdown.escaping import shortened
from reports.terminal.default_view import diagnosis_lines
from reports.terminal.style import Terminal, display_width
from reports.text.control_characters import one_line
from reports.text.formatting import window_text
from reports.text.language import language_of

WIDTH = 72  # columns, so that a reply can quote the text
MAX_LOG_LINES, LONGEST_LOG_LINE = 5, 400
MAX_SUBJECTS, LONGEST_SETTING = 4, 200


def render(report: Report, language: str, archive: str, command: str) -> str:
    """Return the text; `archive` is the name of the attached file, and `command` prints the report on it."""
    report, terminal = report.in_local_time, Terminal(say=language_of(language), width=WIDTH)
    subject = terminal.say("Subject: {title}", title=short_title(report.headline.sentence))
    lines = [
        one_line(subject),
        "",
        *terminal.wrapped(Phrase("[Describe what you did, and what you expected.]")),
        *_version_lines(report, terminal),
        *terminal.heading(terminal.say("What ha-report {version} found", version=report.version)),
        *diagnosis_lines(report, terminal),
        *_proof_lines(report, terminal),
        *_configuration_lines(report, terminal),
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
    parts = headline.finding.parts if headline.finding else ()
    quotations = [line for part in parts if part.aspect is Aspect.SAID for line in part.proof[:1]]
    lines = {line[:2]: line for line in (*proof.first[:1], *quotations, *proof.first)}
    if lines:
        yield from terminal.heading(terminal.say("Proof") if headline.finding else terminal.say("Log lines about it"))
    for line in [*lines.values()][:MAX_LOG_LINES]:
        yield f"  {one_line(line.file)}:{line.line}"
        yield f"  {one_line(shortened(line.text.strip(), LONGEST_LOG_LINE))}"


def _configuration_lines(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield the settings of the resources concerned, one on each line, the most relevant resource first."""
    settings = [setting for setting in report.ticket.settings if setting.subject and setting.name != "description"]
    if settings:
        yield from terminal.heading(terminal.say("Configuration"))
    for subject, rows in islice(groupby(settings, lambda setting: setting.subject), MAX_SUBJECTS):
        yield from terminal.wrapped(f"{subject}:", "  ", "  ", cuts_words=False)
        for setting in rows:
            yield from terminal.wrapped(
                shortened(setting_text(setting), LONGEST_SETTING), "    ", "      ", cuts_words=False
            )


def _attachment_lines(report: Report, terminal: Terminal, archive: str, command: str) -> Iterator[str]:
    yield ""
    if period := logs_period(report):
        yield from terminal.wrapped(Phrase("The logs cover {period}.", period=period))
    text = Phrase(
        "{archive} has the files and the full report, index.html. Secrets are masked, and hosts, logins and addresses "
        "have pseudonyms. To read it in a terminal:",
        archive=archive,
    )
    yield from terminal.wrapped(text, cuts_words=False)
    yield f"  {one_line(command)}"
