"""Chooses what stands below the headline of a block, so that each fact appears once.

It compares the ids of facts and the places of lines, never sentences.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.incidents.account.model import AccountLink
from ha_report.results.finding import Aspect, Finding, Part
from reports.findings.evidence_parts import with_clues
from reports.findings.labelled_parts import LabelledParts, parts_not_in_account, parts_not_in_state_lines, without_parts
from reports.summary.answer_data import Block, Headline
from reports.summary.summary_data import Summary

FIRST_CLUES = 3


class Quote(NamedTuple):
    """The one message that a block quotes."""

    words: str
    speaker: str | None
    line: Evidence | None
    marked: tuple[str, ...] = ()  # the words that the headline rests on
    is_told: bool = False  # the headline has its words, so its place is enough


class Explanation(NamedTuple):
    """What stands below a headline."""

    failure: str | None  # what failed where, unless the headline or an event tells it
    quote: Quote | None
    first: list[LabelledParts]  # the cause and the best clues
    rest: list[LabelledParts]


def explanation_of(
    block: Block, report: Summary, most_clues: int = FIRST_CLUES, *, has_events: bool = True
) -> Explanation:
    """Return the explanation of a block.  If the output `has_events`, they stand in the first block."""
    headline, finding = block.headline, block.headline.finding
    events = report.answer.events if has_events and finding is report.headline.finding else ()
    quote = quote_of(headline, report)
    quoted = [quote.line] if quote and quote.line else []
    own = without_parts(parts_not_in_state_lines(headline, report), lambda part: part == _quotation(finding))
    whole = parts_not_in_account(with_clues(own, finding, shown=quoted), events)
    best = parts_not_in_account(with_clues(own, finding, most_clues, quoted, has_bystanders=False), events)
    first = without_parts(best, lambda part: _is_idle(part, events))
    shown = {part for group in first for part in group.parts}
    return Explanation(_untold_failure(finding, events), quote, first, without_parts(whole, shown.__contains__))


def quote_of(headline: Headline, report: Summary) -> Quote | None:
    """Return the message that a headline rests on, or else the best line of its proof."""
    finding, proof = headline.finding, report.proof(headline.evidence)
    if finding and (part := _quotation(finding)) and part.words:
        marked = tuple(words for words in proof.highlighted_words if words in part.words)
        is_basis = part == finding.gist.quotation and finding.basis.names_cause
        is_told = part.words in finding.gist.told_messages
        return Quote(part.words, part.speaker, next(iter(part.proof), None), marked if is_basis else (), is_told)
    if headline.is_healthy or not proof.first:
        return None
    line = (proof.deciding or proof.first)[0]
    marked = tuple(words for words in proof.highlighted_words if words in line.text)
    words = " … ".join(marked) or line.text.strip()
    return Quote(words, None, line, marked if finding and finding.basis.names_cause else (), not proof.deciding)


def new_events(report: Summary) -> tuple[AccountLink, ...]:
    """Return the events that do more than repeat the headline."""
    return report.answer.events


def _quotation(finding: Finding | None) -> Part | None:
    if finding is None:
        return None
    return finding.gist.quotation or next((part for part in finding.parts if part.words), None)


def _untold_failure(finding: Finding | None, events: Sequence[AccountLink]) -> str | None:
    if finding is None:
        return None
    told = {fact for link in events for fact in link.statement.facts}
    return finding.gist.failure if told.isdisjoint(finding.claim.facts[:1]) else None


def _is_idle(part: Part, events: Sequence[AccountLink]) -> bool:
    return part.aspect is Aspect.RULED_OUT or (part.aspect is Aspect.IMPACT and bool(events))
