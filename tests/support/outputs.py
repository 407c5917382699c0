"""The texts of a diagnosed case's outputs, and the links of its accounts.  Only `printed` reads the files again."""

from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.commands.screen import PIPED_WIDTH
from ha_report.common.times import instant
from reports.markdown import ticket as report_md
from reports.postmortem import as_markdown
from reports.terminal import default_view, full_view
from reports.terminal.style import Terminal
from reports.text.language import ENGLISH


def unwrapped(text):
    return " ".join(text.split())


def only_line(text, words):
    [line] = [line for line in text.splitlines() if words in line]
    return line


def printed(*arguments):
    """Return what a command prints."""
    return CliRunner().invoke(main, list(map(str, arguments)), catch_exceptions=False).output


def wide_list(*arguments):
    """Return what `list` prints if each row fits on one line."""
    return (
        CliRunner(env={"COLUMNS": "1000"}).invoke(main, ["list", *map(str, arguments)], catch_exceptions=False).output
    )


def screen_lines(case):
    """Return what `show` prints."""
    return "\n".join(default_view.lines(case.report, Terminal(width=PIPED_WIDTH)))


def screen(case):
    return unwrapped(screen_lines(case))


def full_screen(case):
    """Return what `show --all` prints, in one line."""
    return unwrapped("\n".join(full_view.lines(case.report, colour=False, width=PIPED_WIDTH)))


def ticket(case):
    return report_md.render(case.report)


def postmortem(case, incident=None):
    """Return postmortem.md, by default on the incident that the report is about."""
    report = case.report.in_local_time
    [view] = [each for each in (report, *report.tabs) if each.answer.incident == (incident or report.answer.incident)]
    return as_markdown.text_of(view.postmortem, ENGLISH)


def section(markdown, heading):
    return markdown.split(f"## {heading}")[1].partition("\n## ")[0]


def links(case, role, kind=None, incident=1):
    """Return the links of an account that have a role and, if it is given, a kind of fact."""
    account = case.report.incidents[incident - 1].account
    return [link for link in account if link.role is role and kind in (None, link.kind)]


def clock(link):
    """Return the time of day of a link, in UTC."""
    return f"{instant(link.time.time_us):%T}"


FORM_LABELS = ("Impact", "Cause", "Repair", "Still open")


def form_row(markdown, label):
    """Return the row of a postmortem's form that has one of the `FORM_LABELS`; empty if it is left out."""
    assert label in FORM_LABELS
    return "".join(line for line in markdown.partition("\n## ")[0].splitlines() if line.startswith(f"| {label}"))
