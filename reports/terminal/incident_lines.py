"""Renders the account of the incident that a report tells, and the other incidents, for a terminal."""

from collections.abc import Iterator, Sequence

from ha_report.times import TimeWord, instant
from ha_report.translation import Phrase
from ha_report.wording.times import for_how_long
from reports.content.report_data import Report
from reports.incident_list.account_rows import AccountRow
from reports.incident_list.entry_texts import services_text
from reports.terminal.style import Terminal, display_width, padded
from reports.text.formatting import common_day


def account_lines(
    links: Sequence[AccountRow], recovery: Sequence[tuple[str, str]], terminal: Terminal
) -> Iterator[str]:
    """Yield the links of an account in columns, and below them what took the time."""
    if links or recovery:
        yield from terminal.heading(terminal.say("Course of the incident"))
    cells = [(terminal.say.text(link.time), terminal.say.text(link.role)) for link in links]
    widths = [max(map(display_width, column)) for column in zip(*cells, strict=True)]
    for link, row in zip(links, cells, strict=True):
        start = "  " + "".join(padded(cell, width + 1) for cell, width in zip(row, widths, strict=True) if width)
        if display_width(start) > terminal.width // 2:
            yield from terminal.wrapped(Phrase.joined(link), "  ", "    ")
        else:
            first, *rest = terminal.wrapped(link.text, " " * display_width(start))
            yield from (start + first.lstrip(), *rest)
    for label, text in recovery:
        yield from terminal.wrapped(Phrase("{label}: {text}", label=label, text=text), "  ", "    ")


def other_incident_lines(report: Report, terminal: Terminal, *, has_titles: bool = True) -> Iterator[str]:
    """Yield the latest of the other incidents, with their titles or only with their downtime."""
    if not report.other_incidents:
        return
    yield from terminal.heading(terminal.say("Other incidents (choose one with --incident N)"))
    for entry in report.other_incidents:
        words = [str(entry.number), entry.title]
        if not has_titles and entry.downtimes and (length := for_how_long(entry.downtimes[0][1])):
            words[1] = Phrase("{what}, down {length}", what=services_text(entry), length=length)
        if time_us := entry.begin.time_us:
            is_other_day = instant(time_us).astimezone(report.zone).date() != common_day(report.window)
            words.insert(1, TimeWord(time_us, dated=is_other_day, zone=report.zone))
        yield from terminal.wrapped(Phrase.joined(words), "  ", "    ")
    if report.incident_count > len(report.incidents):
        text = Phrase("ha-report list shows all {count}.", count=f"{report.incident_count:,}")
        yield from terminal.wrapped(text, "  ", style="soft")


def other_incident_count_lines(report: Report, terminal: Terminal) -> list[str]:
    """Return a line that stands for the other incidents where there is no room to list them."""
    if not report.other_incidents:
        return []
    text = Phrase("Other incidents: ha-report list shows all {count}.", count=f"{report.incident_count:,}")
    return terminal.wrapped(text, style="head")
