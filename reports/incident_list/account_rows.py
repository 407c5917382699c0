"""An account as the rows that the terminal, the ticket and the postmortem print."""

from collections import Counter
from collections.abc import Collection, Sequence
from datetime import tzinfo
from typing import NamedTuple

from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import AccountLink, LinkRole
from ha_report.times import TimeWord
from ha_report.translation import Phrase
from ha_report.wording.times import TimeFormatter, is_vague, when_phrase
from reports.content.report_data import Report
from reports.findings.labelled_parts import short_title
from reports.incident_list.model import IncidentEntry
from reports.summary.summary_data import Verdict
from reports.text.formatting import common_day

ROLE_NAMES = {
    LinkRole.TRIGGER: Phrase("Trigger"),
    LinkRole.FAULT: Phrase("Fault"),
    LinkRole.RESPONSE: Phrase("Response"),
    LinkRole.OBSTACLE: Phrase("Obstacle"),
    LinkRole.REPAIR: Phrase("Repair"),
    LinkRole.AFTERMATH: Phrase("Aftermath"),
}
MAX_LINKS = 14
_ROLES_BY_WEIGHT = (
    LinkRole.FAULT,
    LinkRole.OBSTACLE,
    LinkRole.TRIGGER,
    LinkRole.RESPONSE,
    LinkRole.REPAIR,
    LinkRole.AFTERMATH,
)


class AccountRow(NamedTuple):
    """A link in three cells."""

    time: str  # empty if it has none
    role: str
    text: str


def account_row(link: AccountLink, clock: TimeFormatter) -> AccountRow:
    """Return a link as a row.  A time that is only an upper bound is marked as one."""
    time_us, time = link.time.time_us, ""
    if time_us is not None and link.time.latest_us is None:
        time = when_phrase(link.time, clock)
    elif time_us is not None:
        time = Phrase("by {clock}", clock=clock(time_us)) if is_vague(link.time) else clock(time_us)
    return AccountRow(time, ROLE_NAMES[link.role], link.statement.text)


def main_links(links: Sequence[AccountLink], most: int) -> list[AccountLink]:
    """Shorten an account.  Its outcome stays longest, then the decisive or first link of each role, and so on."""
    earlier = Counter[LinkRole](link.role for link in links if link.is_decisive)
    weights = []
    for link in links:
        turn = 0 if link.is_decisive else earlier[link.role]
        weights.append((link.brief is None, turn, _ROLES_BY_WEIGHT.index(link.role)))
        earlier[link.role] += not link.is_decisive
    kept = sorted(range(len(links)), key=weights.__getitem__)[:most]
    return [links[index] for index in sorted(kept)]


def screen_rows(
    report: Report, entry: IncidentEntry | None, verdict: Verdict, most: int = MAX_LINKS, *, has_fault: bool = True
) -> list[AccountRow]:
    """Return the rows to print below a headline, without what that and the state lines say.

    Without `has_fault`, the headline alone stands for the fault, unless that would leave a trigger without its effect.
    """
    if entry is None:
        return []
    stated = {fact for line in report.state_lines if line.kind in ("bad", "doubtful") for fact in line.facts}
    headlines = {verdict.headline, verdict.sentence}
    also_found = {finding.title for finding in report.also_found}
    links = [
        link
        for link in entry.account
        if not (link.is_restated or _is_on_screen(link, stated, headlines))
        if link.kind or link.title not in also_found
    ]
    others = [link for link in links if link.role is not LinkRole.FAULT or link.title not in headlines]
    if not (others and (has_fault or others[0].role is LinkRole.TRIGGER)):
        links = others
    clock = _clock(report.zone, is_dated=common_day(report.window) is None)
    headlines |= also_found
    rows = []
    for link in main_links(links, most):
        row = account_row(link, clock)
        rows.append(
            row._replace(text=short_title(link.title))
            if link.title and link.title not in headlines and _has_cause(link)
            else row
        )
    return rows


def _is_on_screen(link: AccountLink, stated: set[str], headlines: Collection[str]) -> bool:
    if link.time.time_us is not None:
        return link.title in headlines and not _has_cause(link)
    return link.title in headlines if link.title else stated.issuperset(link.statement.facts)


def _has_cause(link: AccountLink) -> bool:
    """Say whether the title of a link can say more than its statement."""
    return link.kind not in (None, FactKind.FENCING_NOTIFIED)


def _clock(zone: tzinfo, *, is_dated: bool) -> TimeFormatter:
    return lambda time_us: TimeWord(time_us, dated=is_dated, zone=zone)
