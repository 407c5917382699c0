"""An account as the rows that the terminal, the ticket and the postmortem print."""

from datetime import date, tzinfo
from typing import NamedTuple

from ha_report.common.times import TimeWord, instant
from ha_report.common.translation import Phrase
from ha_report.incidents.account.model import AccountLink
from ha_report.wording.times import TimeFormatter, is_vague, when_phrase
from reports.findings.evidence_parts import with_short_values
from reports.summary.answer_data import Answer
from reports.summary.summary_data import Summary
from reports.text.formatting import common_day

UNDATED_HEADING = Phrase("Failures whose time is not known")


class AccountRow(NamedTuple):
    """A link in two cells."""

    time: str  # empty if it has none
    text: str


def account_row(link: AccountLink, clock: TimeFormatter) -> AccountRow:
    """Return a link as a row.  A time that is only an upper bound is marked as one."""
    time_us, time = link.time.time_us, ""
    if time_us is not None and link.time.latest_us is None:
        time = when_phrase(link.time, clock)
    elif time_us is not None:
        time = Phrase("by {clock}", clock=clock(time_us)) if is_vague(link.time) else clock(time_us)
    return AccountRow(time, link.row_text if time and link.row_text else link.statement.text)


def event_rows(summary: Summary) -> list[AccountRow]:
    """Return the events of the answer.  A state at the end of the files has "now" for its time."""
    clock = _clock(summary.zone, common_day(summary.window))
    return [_row_of(link, clock) for link in summary.answer.events]


def undated_rows(answer: Answer) -> list[AccountRow]:
    """Return the failures of the answer that have no time."""
    return [AccountRow("", link.title or link.statement.text) for link in answer.undated_failures]


def _row_of(event: AccountLink, clock: TimeFormatter) -> AccountRow:
    row = account_row(event, clock)
    if event.is_from_finding:
        return row._replace(text=with_short_values(row.text))
    time = row.time
    if not time and (event.holds or event.states_time):
        time = Phrase("now")
    elif not time and event.step_number:
        time = Phrase("first") if event.step_number == 1 else Phrase("then")
    return AccountRow(time, event.title or row.text)


def _clock(zone: tzinfo, day: date | None) -> TimeFormatter:
    return lambda time_us: TimeWord(time_us, dated=instant(time_us).astimezone(zone).date() != day, zone=zone)
