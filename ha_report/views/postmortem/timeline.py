"""Lays the chronicle out as the postmortem's timeline."""

from ha_report.common.translation import Phrase
from ha_report.incidents.chronicle.model import Actor
from ha_report.views.postmortem.review import Review
from reports.content.report_data import PostmortemEvent
from reports.incident_list.account_rows import account_row

_ACTOR_WORDS: dict[Actor | None, str] = {
    Actor.CLUSTER: Phrase("cluster"),
    Actor.PERSON: Phrase("administrator"),
    Actor.ROOT: Phrase("root account"),
}


def timeline_of(review: Review) -> tuple[tuple[PostmortemEvent, ...], str]:
    """Return the main events that have a time, and a remark if there are more."""
    chronicle = review.report.answer.chronicle
    rows = []
    for event in chronicle.for_postmortem:
        when, what = account_row(event.link, review.clock)
        who = _ACTOR_WORDS.get(event.actor, "")
        rows.append(PostmortemEvent(when, who, event.untold_cause or what, event.link.statement.facts))
    count = len(chronicle.dated)
    if len(rows) == count:
        return tuple(rows), ""
    return tuple(rows), Phrase("The timeline has the main {count} of {all} events.", count=len(rows), all=f"{count:,}")
