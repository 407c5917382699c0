"""Lays the chronicle out as the postmortem's timeline."""

from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import AccountLink
from ha_report.incidents.chronicle.details import with_account
from ha_report.incidents.chronicle.model import Actor
from ha_report.views.postmortem.review import Review
from reports.content.report_data import PostmortemEvent
from reports.findings.block_parts import full_headline
from reports.incident_list.account_rows import account_row

_ACTOR_WORDS: dict[Actor | None, str] = {
    Actor.CLUSTER: Phrase("cluster"),
    Actor.PERSON: Phrase("administrator"),
    Actor.ROOT: Phrase("root account"),
}


def timeline_of(review: Review) -> tuple[tuple[PostmortemEvent, ...], str]:
    """Return the main events that have a time, and a remark if there are more."""
    chronicle = review.report.answer.chronicle
    if review.report.answer.incident is None and (review.entry or review.unnoticed):  # an outage behind the finding
        chronicle = with_account(review.data, chronicle, review.account, review.circumstances)
    rows = []
    for event in chronicle.for_postmortem:
        when, what = account_row(_with_untold_cause(review, event.link), review.clock)
        rows.append(PostmortemEvent(when, _ACTOR_WORDS.get(event.actor, ""), what, event.link.statement.facts))
    count = len(chronicle.dated)
    if len(rows) == count:
        return tuple(rows), ""
    return tuple(rows), Phrase("The timeline has the main {count} of {all} events.", count=len(rows), all=f"{count:,}")


def _with_untold_cause(review: Review, link: AccountLink) -> AccountLink:
    """Give a later fault its cause, as the screen does, unless the form has that."""
    finding = review.finding_of(link)
    told = {each.headline for each in (*review.chain_findings, *review.lasting_troubles)}
    if finding and (finding.is_explained or link.kind is FactKind.FENCING_FAILED) and finding.headline not in told:
        return link._replace(row_text=full_headline(finding))
    return link
