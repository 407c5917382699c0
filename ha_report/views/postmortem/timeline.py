"""Builds the tables of events: the timeline of an incident, and planned work."""

from collections.abc import Iterator, Sequence

from ha_report.answer.events import MAX_EVENTS
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.common.phrases import abbreviated_list
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.model import BanCause
from ha_report.history.time_bounds import Bounds, at
from ha_report.incidents.account.model import AccountLink, LinkRole, link_of, main_links
from ha_report.views.postmortem.blocks import Blocks, Row, as_sentence, paragraph, retold, table
from ha_report.views.postmortem.impact import is_certain
from ha_report.views.postmortem.own_words import own_words
from ha_report.views.postmortem.review import Review
from ha_report.wording.statements import statement_of
from ha_report.wording.times import TimeFormatter, is_vague, time_formatter
from reports.content.report_data import Report
from reports.incident_list.account_rows import MAX_LINKS, account_row


def timeline_table(review: Review) -> Blocks:
    """Return the main events that have a time, and a remark if there are more."""
    links = [link for link in review.account if link.time.time_us and not _only_dates_the_records(review, link)]
    shown = main_links(links, MAX_LINKS)
    remark = Phrase("These are the main {count} of {all} events.", count=len(shown), all=f"{len(links):,}")
    events = [_in_plain_words(review, link) for link in shown]
    for link in _ends_of_outage(review, shown):
        events.insert(_place_of(link, events), link)
    return *_event_table(events, review.clock), *paragraph(remark if len(shown) < len(links) else "")


def _only_dates_the_records(review: Review, link: AccountLink) -> bool:
    """Say whether a link has only what the last row says: the service was down when the files end."""
    is_at_end = link.time.is_near(at(review.end_us), SECOND)
    return link.kind is FactKind.DOWN and is_at_end and review.was_found_down


def _ends_of_outage(review: Review, shown: Sequence[AccountLink]) -> Iterator[AccountLink]:
    """Yield when the main service went down, unless a link says so, and when it was back or last seen down."""
    outage = review.outage
    if outage is None or not is_certain(outage):
        return

    def link(role: LinkRole, time: Bounds, text: Phrase) -> AccountLink:
        return link_of(role, time, statement_of(text, outage.facts), outage.facts)

    first = review.interruptions[0]
    if not (is_vague(first.begin) or any(each.is_outage for each in shown)):  # a vague time has no place in the order
        yield link(LinkRole.FAULT, first.begin, Phrase("The outage of {service} began", service=outage.service))
    if end := review.return_time:
        yield link(LinkRole.RESPONSE, end, Phrase("{service} was back in service", service=outage.service))
    elif review.is_still_down and review.end_us:
        text = Phrase("{service} was still down when the records were taken", service=outage.service)
        if review.was_found_down:
            text = Phrase("{service} was not running when the records were taken", service=outage.service)
        yield link(LinkRole.RESPONSE, at(review.end_us), text)


def _place_of(link: AccountLink, events: Sequence[AccountLink]) -> int:
    """Return where an end of the outage belongs.  Within its second, its beginning precedes the responses."""

    def order(each: AccountLink) -> tuple[int, bool]:
        return (each.time.time_us or 0) // SECOND, each.role not in (LinkRole.TRIGGER, LinkRole.FAULT)

    return next((index for index, each in enumerate(events) if order(each) > order(link)), len(events))


def _in_plain_words(review: Review, link: AccountLink) -> AccountLink:
    """Reword a ban after failures and a lone node's return, and give a later fault its cause if no other section has that."""
    facts = review.facts(link)
    if facts and not link.is_about_end and all(fact.ban_cause is BanCause.FAILURES for fact in facts):
        text = Phrase(
            "The cluster gave up on running {resources} on {nodes|any node}",
            resources=abbreviated_list(list(dict.fromkeys(str(fact.resource) for fact in facts))),
            nodes=abbreviated_list(sorted({fact.node for fact in facts if fact.node})),
        )
        return link._replace(statement=link.statement._replace(text=text), row_text=None)
    if link.kind is FactKind.ABSENT and link.is_about_end and _came_back_alone(review, link):
        text = Phrase("{node} was back, but without the other nodes", node=link.node)
        return link._replace(statement=link.statement._replace(text=text), row_text=None)
    finding = review.findings_by_number.get(link.claim) if link.claim is not None else None
    told = {each.headline for each in (review.fault, *review.setbacks, *review.aftermath) if each}
    has_reason = finding is not None and (finding.basis.names_cause or link.kind is FactKind.FENCING_FAILED)
    if finding and has_reason and finding.headline not in told and (words := own_words(finding)):
        return link._replace(row_text=words)
    return link


def _came_back_alone(review: Review, link: AccountLink) -> bool:
    """Say whether all other nodes were out of the cluster from before a node's return to the end of the files."""
    others = set(known_nodes(review.data)) - {link.node}
    lasting = (fact for fact in facts_of(review.data, FactKind.ABSENT) if fact.lasts)
    away = {fact.node for fact in lasting if fact.span[0] <= (link.time.time_us or 0)}
    return bool(link.node and others) and others <= away


def planned_work_table(data: ClusterData, report: Report) -> Blocks:
    """Return the planned work that an answer without an incident names."""
    events = () if report.main_incident else report.answer.events
    shown = [link for link in events if link.statement.facts]  # a fault without facts is told by its finding
    if not shown:
        return ()
    remark = Phrase("These are the latest events.") if len(events) == MAX_EVENTS else ""
    return *_event_table(shown, time_formatter(data)), *paragraph(remark)


def _event_table(links: Sequence[AccountLink], clock: TimeFormatter) -> Blocks:
    rows = []
    for link in links:
        time, text = account_row(link, clock)
        rows.append(Row((time, as_sentence(retold(text))), link.statement.facts))
    return table((Phrase("Time"), Phrase("Event")), rows)
