"""The numbered events below the timeline, each with its role."""

from collections.abc import Iterator
from itertools import count
from typing import NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.incidents.account.model import AccountLink, LinkRole, Tie
from reports.content.report_data import Report
from reports.findings.labelled_parts import short_title
from reports.incident_list.account_rows import event_rows
from reports.summary.answer_data import Block, RelatedTrouble

_LONGEST_EVENT = 160  # characters


class EventLine(NamedTuple):
    """An event of the answer."""

    number: int | None  # of its pin; a change that only a finding names has none
    time: str
    text: str
    role: str  # account.html.j2 has its words, and account.css its colour
    source: Source | None
    related: RelatedTrouble | None  # whose title is the text


def event_lines(view: Report, block: Block) -> Iterator[EventLine]:
    """Yield the events.

    The first event of a related trouble shows that trouble's title, so that the trouble needs no line of its own.
    """
    untold = {related.finding.number: related for related in block.troubles_beside_nodes}
    numbers = count(1)
    for link, row in zip(view.answer.events, event_rows(view), strict=True):
        if link.is_from_finding:
            yield EventLine(None, row.time, row.text, "change", link.statement.sources[0], None)
            continue
        related = None if link.claim is None else untold.pop(link.claim, None)
        text = short_title(related.finding.title if related else row.text, _LONGEST_EVENT)
        source = next(iter(link.statement.sources), None)
        yield EventLine(next(numbers), row.time, text, _role_of(link, block), source, related)


def _role_of(link: AccountLink, block: Block) -> str:
    if block.incident is None or link.is_outside_incident:
        return "separate"  # such as a piece of planned work
    if link.tie is Tie.TIME:
        return "bare"
    if link.role is LinkRole.OBSTACLE and block.services:
        return "blocks" if link.holds else "setback"
    return link.role.value
