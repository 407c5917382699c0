"""Renders the events of the answer, and the other incidents, for a terminal."""

from collections.abc import Iterator, Sequence

from ha_report.common.times import TimeWord, instant
from ha_report.common.translation import Phrase
from reports.content.report_data import Report
from reports.incident_list.account_rows import AccountRow
from reports.terminal.style import Terminal, display_width, padded
from reports.text.formatting import common_day


def event_lines(
    rows: Sequence[AccountRow], notes: Sequence[tuple[str, str]], terminal: Terminal, title: str | None = None
) -> Iterator[str]:
    """Yield events with their times in a column, and below them what took the time."""
    if rows or notes:
        yield from terminal.heading(title) if title else [""]
    times = [terminal.say.text(row.time) for row in rows]
    width = max(map(display_width, times), default=0)
    for row, time in zip(rows, times, strict=True):
        start = "  " + padded(time, width + 2 if width else 0)
        if display_width(start) > terminal.width // 2:
            yield from terminal.wrapped(Phrase.joined((row.time, row.text)), "  ", "    ")
        else:
            first, *rest = terminal.wrapped(row.text, " " * display_width(start))
            yield from (start + first.lstrip(), *rest)
    for label, text in notes:
        yield from terminal.wrapped(Phrase("{label}: {text}", label=label, text=text), "  ", "    ")


def other_incident_lines(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield the latest of the other incidents."""
    if not report.other_incidents:
        return
    yield from terminal.heading(terminal.say("Other incidents (choose one with --incident N)"))
    for entry in report.other_incidents:
        words = [str(entry.number), entry.title]
        if time_us := entry.begin.time_us:
            is_other_day = instant(time_us).astimezone(report.zone).date() != common_day(report.window)
            words.insert(1, TimeWord(time_us, dated=is_other_day, zone=report.zone))
        yield from terminal.wrapped(Phrase.joined(words), "  ", "    ")
    if report.incident_count > len(report.incidents):
        text = Phrase("ha-report list shows all {count}.", count=f"{report.incident_count:,}")
        yield from terminal.wrapped(text, "  ", style="soft")
