"""Says what ended the outage, in the third sentence of the summary, and what was still wrong afterwards."""

from collections.abc import Iterator, Sequence

from ha_report.answer.remaining_risks import FENCING_AT_RISK, QUORUM_AT_RISK
from ha_report.answer.state_lines import DEGRADED, STILL_REPORTING
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.knowledge.cause_kinds import UNANSWERED_COMMANDS_RULE
from ha_report.results.finding import Topic
from ha_report.views.postmortem.actions import is_clean_up, repairs_before, repairs_clause
from ha_report.views.postmortem.blocks import ListItem, SummarySentence, labelled, retold, retold_clause
from ha_report.views.postmortem.impact import services_without_replica
from ha_report.views.postmortem.own_words import own_words
from ha_report.views.postmortem.review import Review
from ha_report.wording.times import when_phrase
from reports.summary.answer_data import StateLine

_OF_WHOLE_CLUSTER = (FENCING_AT_RISK, QUORUM_AT_RISK, STILL_REPORTING)
_PUT_RIGHT = Phrase("When and how was this put right?")
_WHEN_AND_HOW = Phrase("When did the service return, how long was it down in all, and what ended the outage?")


def ending_sentence(review: Review) -> SummarySentence:
    """Return when the service came back, and after what.  The order of events is all that it claims."""
    entry, back = review.entry, review.return_time
    if review.outage is None or entry is None:
        return _end_of_trouble(review)
    if back is None:
        return SummarySentence(question=_PUT_RIGHT if review.was_found_down else _WHEN_AND_HOW)
    when = when_phrase(back, review.clock)
    returned = Phrase("Service returned {when|}", when=when)
    if entry.recovery and not entry.recovery.is_by_hand and entry.response:
        text = Phrase("{what}, after the cluster {action}", what=returned, action=_response(entry.response))
        return SummarySentence(text)
    if repairs := repairs_before(review, back.latest_us or 0):
        text = Phrase("{what}, after {action}", what=returned, action=repairs_clause(review, repairs))
        has_no_fix = all(is_clean_up(review, link) for link in repairs)
        return SummarySentence(text, Phrase("What had been put right before that?") if has_no_fix else "")
    if entry.response:
        returned = Phrase("{what}, when the cluster {action}", what=returned, action=_response(entry.response))
    return SummarySentence(returned, Phrase("Did anybody have to intervene, and how?"))


def _response(response: str) -> str:
    return retold(listed(response.parts) if isinstance(response, Phrase) and response.parts else response)


def _end_of_trouble(review: Review) -> SummarySentence:
    """Return the end of a trouble that took no service down."""
    over_us = review.fault.claim.over_us if review.fault else review.entry and review.entry.end_us
    if not over_us or (review.entry and review.entry.lasts):
        return SummarySentence(question=_PUT_RIGHT)
    text = Phrase("The problem was over by {time}", time=review.clock(over_us))
    repairs = [link for link in repairs_before(review, over_us) if not is_clean_up(review, link)]
    if repairs:
        return SummarySentence(Phrase("{what}, after {action}", what=text, action=repairs_clause(review, repairs)))
    return SummarySentence(text, Phrase("Did anybody have to intervene, and how?"))


def open_items(review: Review) -> Iterator[ListItem]:
    """Yield what the incident has left wrong at the end of the files, besides its outage."""
    in_timeline = {link.claim for link in review.account if link.time.time_us and link.claim is not None}
    for finding in review.aftermath:
        is_event = finding.claim.topic is Topic.FENCING or (finding.number in in_timeline and not finding.resource)
        if finding.rule == UNANSWERED_COMMANDS_RULE:
            text = Phrase("The cluster software on {node|a node} was not responding", node=finding.node)
            yield ListItem(text)
        elif not is_event:
            yield ListItem(retold(own_words(finding) or finding.title))
    if not review.is_about_present:
        return
    answer = review.report.answer
    told = {fact.id for outage in review.outages for fact in outage.facts}
    own = {fact for link in review.account for fact in link.statement.facts}

    def is_left_over(line: StateLine) -> bool:
        is_own = not own.isdisjoint(line.facts) or review.is_about(line.full_text) or line.label in _OF_WHOLE_CLUSTER
        is_implied = line.label == DEGRADED and (review.is_still_down or bool(services_without_replica(review)))
        return line.kind in ("bad", "doubtful") and is_own and told.isdisjoint(line.facts) and not is_implied

    yield from state_items([line for line in (*answer.state_lines, *answer.risk_lines) if is_left_over(line)])
    for finding in answer.other_troubles:
        if finding.claim.outages and not review.concurrent_entries:
            yield ListItem(labelled(Phrase("Also found"), retold_clause(own_words(finding) or finding.title)))


def state_items(lines: Sequence[StateLine]) -> Iterator[ListItem]:
    """Yield an item for each labelled line, and one for the counts with their time."""
    yield from (ListItem(line.full_text, line.facts) for line in lines if line.label)
    if counts := [line for line in lines if not line.label and line.kind != "caveat"]:
        text = Phrase.joined((line.full_text for line in counts), ", ")
        yield ListItem(text, tuple(fact for line in counts for fact in line.facts))
