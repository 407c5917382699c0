"""Builds the timeline: the account's main events, and both ends of the outage."""

from collections.abc import Iterator, Sequence

from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import AccountLink, LinkRole, main_links
from ha_report.views.postmortem.review import Review
from ha_report.wording.statements import Statement
from ha_report.wording.times import is_vague
from reports.content.report_data import PostmortemEvent
from reports.findings.block_parts import full_headline
from reports.incident_list.account_rows import MAX_LINKS, account_row


def timeline_of(review: Review) -> tuple[tuple[PostmortemEvent, ...], str]:
    """Return the main events that have a time, and a remark if there are more."""
    links = [link for link in review.account if link.time.time_us and link.statement.facts]
    shown = main_links(links, MAX_LINKS)
    remark = Phrase("The timeline has the main {count} of {all} events.", count=len(shown), all=f"{len(links):,}")
    origins = list(_earlier_links(review))
    told = {*link.statement.facts for link in origins}
    for hindrance in review.circumstances.hindrances:
        if hindrance.origin and hindrance.is_of_spare:  # the link of any other tells more than its origin
            told.update(hindrance.facts)
    untold = (link for link in shown if link.role is not LinkRole.OBSTACLE or link.statement.facts[0] not in told)
    events = [_with_untold_cause(review, link) for link in untold]
    told = {*link.statement.facts for link in events}
    origins = [link for link in origins if told.isdisjoint(link.statement.facts)]
    for link in (*origins, *_origins_of_obstacles(review), *_ends_of_outage(review, shown)):
        events.insert(_place_of(link, events), link)
    rows = tuple(PostmortemEvent(*account_row(link, review.clock), link.statement.facts) for link in events)
    if len(shown) < len(links):
        return rows, remark
    return rows, ""


def _earlier_links(review: Review) -> Iterator[AccountLink]:
    """Yield the faulty change, its correction and the origins of the hindrances, each at its own time."""
    for each in review.circumstances.origins:
        yield AccountLink(LinkRole.TRIGGER, each.time, each.statement)
    change = review.circumstances.change
    if change and change.correction:
        yield AccountLink(LinkRole.REPAIR, change.correction.time, change.correction.statement)


def _origins_of_obstacles(review: Review) -> list[AccountLink]:
    """Return the troubles of earlier incidents that the form names, as they still keep the service off a node."""
    answer = review.report.answer
    named: set[str] = set()
    for finding in answer.blocks[0].causes_on_nodes:
        named.update(finding.claim.failures, finding.claim.facts)
    outside = [link for link in answer.events if link.is_outside_incident and link.time.time_us]
    return [link for link in outside if review.entry and link.statement.facts[0] in named]


def _ends_of_outage(review: Review, shown: Sequence[AccountLink]) -> Iterator[AccountLink]:
    """Yield when the main service went down, unless a link says so, and when it was back."""
    main = review.main
    if main is None or not (main.is_certain and main.fact_ids):
        return
    is_told = review.entry is None or any(link.is_outage for link in shown)
    if not (is_told or is_vague(main.begin)):  # a vague time has no place in the order
        text = Phrase("The outage of {service} began", service=main.name)
        yield AccountLink(LinkRole.FAULT, main.begin, Statement(text, main.fact_ids, ()))
    if main.end and main.end.latest_us:
        text = Phrase("{service} was back in service", service=main.name)
        yield AccountLink(LinkRole.RESPONSE, main.end, Statement(text, main.fact_ids, ()))


def _place_of(link: AccountLink, events: Sequence[AccountLink]) -> int:
    """Return where an end of the outage belongs.  Within its second, its beginning precedes the responses."""

    def order(each: AccountLink) -> tuple[int, bool]:
        return (each.time.time_us or 0) // SECOND, each.role not in (LinkRole.TRIGGER, LinkRole.FAULT)

    return next((index for index, each in enumerate(events) if order(each) > order(link)), len(events))


def _with_untold_cause(review: Review, link: AccountLink) -> AccountLink:
    """Give a later fault its cause, as the screen does, unless the form has that."""
    finding = review.finding_of(link)
    told = {each.headline for each in (review.fault, *review.setbacks, *review.lasting_troubles) if each}
    if finding and (finding.is_explained or link.kind is FactKind.FENCING_FAILED) and finding.headline not in told:
        return link._replace(row_text=full_headline(finding))
    return link
