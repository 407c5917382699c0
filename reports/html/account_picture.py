"""Lays out the picture of an incident: the links of its account, over a bar of the outage."""

from collections.abc import Collection, Iterator, Sequence
from functools import partial
from itertools import groupby
from typing import NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import AccountLink, LinkRole, main_links
from ha_report.results.finding import Basis, Finding
from ha_report.times import TimeWord
from ha_report.translation import Phrase
from reports.content.report_data import Report
from reports.findings.evidence_parts import parts_beside_proof
from reports.findings.labelled_parts import LabelledParts, parts_not_in_account, short_title
from reports.html.outage_bar import OutageBar, notes_on_time, outage_bar
from reports.incident_list.account_rows import AccountRow, account_row
from reports.incident_list.model import IncidentEntry
from reports.summary.answer_data import Answer, Headline
from reports.text.formatting import common_day

MAX_BOXES = 7  # side by side on a laptop
LONG_NAME = 16  # characters that a narrow box would break


class LinkBox(NamedTuple):
    """A link as the picture draws it."""

    link: AccountLink
    row: AccountRow
    detail: str | None  # where the label alone says too little
    source: Source | None

    @property
    def is_wide(self) -> bool:
        """Whether it needs more room than a few short words do."""
        return bool(self.detail) or self.has_long_name

    @property
    def has_long_name(self) -> bool:
        """Whether a word of its label might be broken."""
        return any(len(word) >= LONG_NAME for word in self.link.label.split())


class AccountPicture(NamedTuple):
    """All that the picture of an incident shows."""

    boxes: list[LinkBox]
    whole_account: list[LinkBox]  # empty if `boxes` leave nothing out
    bar: OutageBar | None
    notes: list[tuple[str, str]]  # labels and texts on what took the time
    shows_no_outage: bool
    dates_headline: bool  # it has when a node or the quorum was lost, which the badge would date later


def picture_of(report: Report, entry: IncidentEntry | None, answer: Answer) -> AccountPicture | None:
    """Return the picture of an incident; None if it would only repeat the headline."""
    if entry is None:
        return None
    bar = outage_bar(entry)
    notes = notes_on_time(entry)
    if len(entry.account) <= 1 and not (bar or notes):
        return None
    clock = partial(TimeWord, dated=common_day(report.window) is None, zone=report.zone)
    titled = {link.statement.facts for link in answer.events if link.title}

    def box_of(link: AccountLink) -> LinkBox:
        source = next(iter(link.statement.sources), None)
        return LinkBox(link, account_row(link, clock), _detail(link, titled), source)

    links = list(_merged([link for link in entry.account if not link.is_restated]))
    return AccountPicture(
        boxes=[box_of(link) for link in main_links(links, MAX_BOXES)],
        whole_account=[box_of(link) for link in links] if len(links) > MAX_BOXES else [],
        bar=bar,
        notes=notes,
        shows_no_outage=not (bar or report.state.outages or any(link.is_outage for link in entry.account)),
        dates_headline=any(link.time.time_us and _is_loss_in_headline(link, answer.headline) for link in links),
    )


def _is_loss_in_headline(link: AccountLink, headline: Headline) -> bool:
    if link.kind is FactKind.NO_QUORUM:
        return link.role is LinkRole.FAULT and headline.finding is None
    return link.kind is FactKind.ABSENT and link.role is LinkRole.FAULT


def parts_beside_picture(report: Report, subject: Finding | Headline, entry: IncidentEntry) -> list[LabelledParts]:
    """Return an explanation without the impact and the changes that the picture tells."""
    sentences = {link.statement.sentence for link in entry.account}
    groups = (
        group._replace(parts=tuple(part for part in group.parts if part.sentence not in sentences))
        for group in parts_not_in_account(parts_beside_proof(subject, report), entry.account)
    )
    return [group for group in groups if group.parts]


def has_only_circumstances(subject: Finding | Headline) -> bool:
    """Say whether a reader might take what merely happened near a failure for its cause."""
    finding = subject.finding if isinstance(subject, Headline) else subject
    if finding is None or finding.observed is None or finding.open_question:
        return False
    if finding.basis is not Basis.NONE:
        return False
    clues = (clue for name, clues in finding.observed.parts.items() if name != "said" for clue in clues)
    return any(clue.place is not None for clue in clues)


def _merged(links: Sequence[AccountLink]) -> Iterator[AccountLink]:
    """Join neighbours that would look alike, such as each node's reason why a service cannot run there."""
    for _, run in groupby(links, lambda link: (link.role, link.label, link.time, link.title)):
        first, *others = run
        if others:
            text = Phrase.joined(link.statement.sentence for link in (first, *others))
            first = first._replace(statement=first.statement._replace(text=text))
        yield first


def _detail(link: AccountLink, titled: Collection[tuple[str, ...]]) -> str | None:
    if link.title:
        has_own_label = link.kind is not None
        return short_title(link.title) if link.statement.facts in titled or not has_own_label else None
    is_reason = link.role is LinkRole.OBSTACLE and link.is_outage
    is_departure = link.role is LinkRole.TRIGGER and link.kind is FactKind.ABSENT
    if is_reason or is_departure or link.kind in (None, FactKind.CHANGED, FactKind.HELD):
        return link.statement.text
    return None
