"""Chooses what stands below the headline of a block, so that each fact appears once.

It compares the ids of facts, the places of lines and the messages of programs, never our sentences.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.common.translation import Phrase, values_in, words_in
from ha_report.incidents.account.model import AccountLink
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Purpose
from reports.findings.evidence_parts import with_clues
from reports.findings.further_troubles import related_worth_listing
from reports.findings.labelled_parts import (
    LabelledParts,
    certainty_label,
    parts_not_in_account,
    parts_not_in_state_lines,
    without_parts,
)
from reports.findings.repeated_messages import without_repeated_messages
from reports.summary.answer_data import Block, Headline, NodeLine
from reports.summary.summary_data import Summary
from reports.text.formatting import list_text

FIRST_CLUES = 3


class Quote(NamedTuple):
    """The one message that a block quotes."""

    words: str
    speaker: str | None
    line: Evidence | None
    marked: tuple[str, ...] = ()  # the words that the headline rests on
    is_told: bool = False  # the headline has its words, so its place is enough
    part: Part | None = None  # if it is the message of a program, and not just a line of the proof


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
    events = report.answer.cluster_events if has_events and finding is report.headline.finding else ()
    quote = quote_of(headline, report)
    if _is_cited_by_part(quote, finding) or _adds_nothing(quote, headline, report, events):
        quote = None
    quoted = [quote.line] if quote and quote.line else []
    # `whole` has every part, and `first` those that deserve the first screen.  What `first` leaves out is the rest.
    own = without_parts(parts_not_in_state_lines(headline, report), lambda part: part == _quotation(finding))
    own, lessons = _without_lessons(own, block)
    cause_lines = _first_lines_of_causes(own)
    whole = [*lessons, *parts_not_in_account(with_clues(own, finding, shown=quoted), events)]
    best = with_clues(own, finding, most_clues, [*quoted, *cause_lines], has_bystanders=False)
    first = without_parts(parts_not_in_account(best, events), lambda part: _is_idle(part, block, events))
    if finding and finding.is_cause_settled:  # the headline and its explanation already give the decisive difference
        first = _without_needless_clues(first, finding, quote, cause_lines)
    if finding and finding.is_cause_certain:
        first = _without_rivals_of_proof(first, quote)
    first = _without_parts_shown_elsewhere(first, block, report)
    if has_events:
        first = without_parts(first, lambda part: _is_change_among(part, report.answer.events))
    first = without_repeated_messages(first, quote.part if quote else None)
    shown: list[Part] = []
    for group in first:
        shown += group.parts
    if quote and not quote.part and any(part.words == quote.words for part in shown):
        quote = None  # another log has the same line
    first = [group._replace(parts=tuple(map(_below_headline, group.parts))) for group in first]
    rest = without_parts(whole, set(shown).__contains__)
    return Explanation(_untold_failure(block, events), quote, first, rest)


def _without_needless_clues(
    groups: list[LabelledParts], finding: Finding, quote: Quote | None, cause_lines: list[Evidence]
) -> list[LabelledParts]:
    """Drop the differences and the messages that add nothing to a settled cause."""
    groups = without_parts(groups, lambda part: _is_difference_at(part, cause_lines))
    groups = without_parts(groups, lambda part: _compares_file_in_faulty_folder(part, finding))
    groups = without_parts(groups, lambda part: part.restates_message and quote is not None)
    return _without_further_messages(groups, quote)


def _without_rivals_of_proof(groups: list[LabelledParts], quote: Quote | None) -> list[LabelledParts]:
    """If the headline has the words of its proof, drop that program's other messages: they would pass for the proof."""
    if quote is None or not (quote.part and quote.is_told):
        return groups
    return without_parts(groups, lambda part: bool(part.words) and part.speaker == quote.speaker)


def _first_lines_of_causes(groups: list[LabelledParts]) -> list[Evidence]:
    """Return the first line of the proof of each part that states a cause."""
    lines: list[Evidence] = []
    for group in groups:
        if group.aspect is Aspect.CAUSE:
            for part in group.parts:
                lines += part.proof[:1]
    return lines


def _is_difference_at(part: Part, lines: list[Evidence]) -> bool:
    """Say whether a part reports a difference whose proof begins with one of `lines`."""
    return part.aspect is Aspect.DIFFERS and bool(part.proof) and part.proof[0] in lines


def _without_parts_shown_elsewhere(groups: list[LabelledParts], block: Block, report: Summary) -> list[LabelledParts]:
    """Drop what the risk lines, the lines on the nodes or the other blocks already say."""
    answer, finding = report.answer, block.headline.finding
    warns_of_no_spare = any(line.clause for line in answer.risk_lines)
    if warns_of_no_spare and finding is answer.from_first_fault.headline.finding:
        groups = without_parts(groups, lambda part: part.lacks_spare)
    if finding and finding.claim.topic is Topic.HELD_BACK and block.node_lines and block.node_lines.is_complete:
        groups = [group for group in groups if group.aspect is not Aspect.CAUSE]  # the same reasons, in one paragraph
    if len(answer.blocks) > 1 or (block.node_lines and block.node_lines.is_complete):
        groups = without_parts(groups, lambda part: part.states_hold)
    if len(answer.blocks) > 1:
        groups = [group for group in groups if group.aspect is not Aspect.IMPACT]
    return groups


def _is_change_among(part: Part, events: Sequence[AccountLink]) -> bool:
    """Say whether a part tells a change whose line one of the `events` cites."""
    if part.aspect is not Aspect.CHANGED:
        return False
    return any((line.file, line.line) in link.statement.sources for line in part.proof[:1] for link in events)


def _without_lessons(groups: list[LabelledParts], block: Block) -> tuple[list[LabelledParts], list[LabelledParts]]:
    """Return the groups without the lessons, and the lessons.

    A lesson is a sentence in the details of a known cause that has no values in it, and so is true of any cluster.
    """
    finding = block.headline.finding
    if finding is None or not groups:
        return groups, []
    if not groups[0].parts[0].is_details or _needs_lessons(finding, block):
        return groups, []
    if not (finding.symptom or finding.claim.failures):  # a rule on a state chooses its sentences by what it has seen
        return groups, []
    details, *others = groups[0].parts
    sentences = list(_sentences_in(details.sentence))
    lessons = [sentence for sentence in sentences if not any(values_in(sentence))]
    if not lessons:
        return groups, []
    facts = Phrase.joined(sentence for sentence in sentences if sentence not in lessons)
    kept = [groups[0]._replace(parts=(details._replace(sentence=facts), *others)), *groups[1:]]
    lesson = groups[0]._replace(parts=(details._replace(sentence=Phrase.joined(lessons)),))
    return without_parts(kept, lambda part: not part.sentence), [lesson]


def _needs_lessons(finding: Finding, block: Block) -> bool:
    """Say whether the headline names no cause, no step says what follows from it, or data may be at stake."""
    risks_data = finding.wording.gist.warns_of_data or any(
        step.purpose is Purpose.PROTECT or any(command.effect == "destroys" for command in step.all_commands)
        for step in finding.steps
    )
    is_about_copies = finding.claim.scope.is_about_replicas or finding.claim.topic is Topic.SPLIT
    return risks_data or is_about_copies or not (finding.basis.names_cause and block.steps)


def _sentences_in(text: str) -> Iterator[str]:
    """Yield the phrases from which a paragraph was joined."""
    if isinstance(text, Phrase) and text.gap == " ":
        for part in text.parts:
            yield from _sentences_in(part)
    else:
        yield text


def _compares_file_in_faulty_folder(part: Part, finding: Finding) -> bool:
    """Say whether a difference is about a file in the directory that a headline blames, which explains that, too."""
    if part.aspect is not Aspect.DIFFERS:
        return False
    folders = tuple(f"{word}/" for word in words_in([finding.headline]) if word.startswith("/"))
    return any(word.startswith(folders) for word in words_in([part.sentence]))


def _without_further_messages(groups: list[LabelledParts], quote: Quote | None) -> list[LabelledParts]:
    """Keep of each program only the first message."""
    speakers = {quote.speaker} if quote and quote.part and not quote.is_told else set()
    further = set()
    for group in groups:
        for part in group.parts:
            if not part.words:
                continue
            if part.speaker in speakers:
                further.add(part)
            speakers.add(part.speaker)
    return without_parts(groups, further.__contains__)


def _adds_nothing(quote: Quote | None, headline: Headline, report: Summary, events: Sequence[AccountLink]) -> bool:
    """Say whether a line that is no program's own message is told by the headline or by an event."""
    if quote is None or quote.part or quote.line is None:
        return False
    finding = headline.finding
    if quote.is_told or (events and report.proof(headline.evidence).is_result):
        return True
    sources = {*link.statement.sources for link in events}
    return bool(finding and finding.basis.names_cause) and (quote.line.file, quote.line.line) in sources


def _below_headline(part: Part) -> Part:
    return part._replace(sentence=part.addition) if part.addition else part


def shown_messages(block: Block, report: Summary, most_clues: int) -> set[str]:
    """Return the messages of programs that stand below the headline of a block."""
    if block.headline.is_healthy:
        return set()
    explanation = explanation_of(block, report, most_clues)
    said = (part for group in explanation.first if group.aspect is Aspect.SAID for part in group.parts)
    related, _ = related_worth_listing(block, report.answer)
    messages = [explanation.quote, *said, *(needed_quotation(each.finding, block) for each in related)]
    return {message.words for message in messages if message and message.words}


def quote_of(headline: Headline, report: Summary) -> Quote | None:
    """Return the message that a headline rests on, or else the line of its proof that states it."""
    finding, proof = headline.finding, report.proof(headline.evidence)
    if finding and (part := _quotation(finding)) and part.words:
        marked = tuple(words for words in proof.highlighted_words if words in part.words)
        is_basis = part == finding.wording.gist.quotation and finding.basis.names_cause
        is_told = part.words in finding.wording.gist.told_messages
        return Quote(part.words, part.speaker, next(iter(part.proof), None), marked if is_basis else (), is_told, part)
    has_leads = finding and any(part.words for part in finding.wording.parts)  # they stand among the clues
    if headline.is_healthy or has_leads or not (proof.first and proof.states_claim):
        return None
    if proof.is_result and finding and finding.basis.names_cause:  # it shows the failure, and not its cause
        return None
    line = (proof.deciding or proof.first)[0]
    marked = tuple(words for words in proof.highlighted_words if words in line.text)
    words = " … ".join(marked) or line.text.strip()
    is_told = not proof.deciding or any(words in value for value in words_in([headline.text]))
    return Quote(words, None, line, marked if finding and finding.basis.names_cause else (), is_told)


def with_cited_line(explanation: Explanation, headline: Headline, report: Summary) -> Explanation:
    """Return `explanation` with a line of the proof of its cause, even if that only repeats the headline."""
    finding, shown = headline.finding, explanation.quote
    if finding is None or not finding.basis.names_cause or headline.is_healthy:
        return explanation
    said = [*group.parts for group in explanation.first if group.aspect is Aspect.SAID]
    if (shown and shown.line and not shown.is_told) or any(part.proof for part in said):
        return explanation
    quote = quote_of(headline, report)
    if quote and quote.part and quote.line:
        return explanation._replace(quote=quote._replace(is_told=False))
    proof = report.proof(headline.evidence)
    if not proof.first:
        return explanation
    line = (proof.deciding or proof.first)[0]
    return explanation._replace(quote=Quote(line.text.strip(), None, line, (), is_told=False))


def full_headline(finding: Finding) -> str:
    """Return what failed and why, for a finding that has no block to say what it is about."""
    return finding.wording.gist.with_failure or finding.headline


def related_headline(related: Finding, block: Block) -> str:
    """Return what failed and why, without a cause that the trouble before it has told."""
    if _has_cause_of_previous(related, block):
        return Phrase("{failure}, for the same reason", failure=related.wording.gist.failure)
    if _is_held_back_like_previous(related, block):
        names = list_text(related.claim.outages)
        return Phrase("the same reason applies to {names}", names=names)
    return full_headline(related)


def _is_held_back_like_previous(related: Finding, block: Block) -> bool:
    claim = related.claim
    if claim.topic is not Topic.HELD_BACK or not claim.outages:
        return False
    return related.basis.names_cause and _has_clauses_of_previous(related, block)


def _has_cause_of_previous(related: Finding, block: Block) -> bool:
    return bool(related.wording.gist.failure) and _has_clauses_of_previous(related, block)


def _has_clauses_of_previous(related: Finding, block: Block) -> bool:
    """Say whether a trouble is explained by the same clauses as the finding directly above it."""
    earlier = _findings_before(related, block)
    return bool(earlier) and related.claim.chosen_clauses == earlier[-1].claim.chosen_clauses


def _findings_before(related: Finding, block: Block) -> list[Finding]:
    """Return the findings of a block above a related trouble, the headline's first."""
    findings = [block.headline.finding] if block.headline.finding else []
    for trouble in block.related_troubles:
        if trouble.finding is related:
            break
        findings.append(trouble.finding)
    return findings


def needed_quotation(related: Finding, block: Block) -> Part | None:
    """Return the message of a further trouble, unless that is explained and over, or the block quotes it already."""
    part = related.wording.gist.quotation or next((part for part in related.wording.parts if part.words), None)
    if part is None or part.words in related.wording.gist.told_messages:
        return None
    if _has_cause_of_previous(related, block):
        return None
    if related.claim.over_us is not None and related.basis is not Basis.QUOTED:
        return None
    earlier = _findings_before(related, block)
    return None if any(part.words == other.words for finding in earlier for other in finding.wording.parts) else part


def text_with_certainty(line: NodeLine) -> str:
    """Return the line on a node, and how sure the cause is that it tells."""
    if line.finding is None or not line.tells_cause:
        return line.text
    return Phrase("{what} ({why})", what=line.text, why=certainty_label(line.finding))


def quotation_on_node(line: NodeLine) -> Part | None:
    """Return the message that the cause in the line on a node rests on, unless the line has its words."""
    if line.finding is None or not line.tells_cause:
        return None
    part = _quotation(line.finding)
    if part is None or part.words in line.finding.wording.gist.told_messages or line.finding.basis is Basis.QUOTED:
        return None
    return part


def _quotation(finding: Finding | None) -> Part | None:
    if finding is None:
        return None
    if finding.wording.gist.quotation or finding.basis is Basis.NONE:
        return finding.wording.gist.quotation
    return next((part for part in finding.wording.parts if part.words), None)


def _untold_failure(block: Block, events: Sequence[AccountLink]) -> str | None:
    finding = block.headline.finding
    if finding is None:
        return None
    is_ambiguous = block.related_troubles and not block.services  # nothing above says which failure it is about
    if finding.wording.gist.has_effects or finding.wording.gist.has_period or is_ambiguous:
        return finding.wording.gist.failure
    told = {*link.statement.facts for link in events}
    return finding.wording.gist.failure if told.isdisjoint(finding.claim.facts[:1]) else None


def _is_cited_by_part(quote: Quote | None, finding: Finding | None) -> bool:
    """Say whether a plain line of the proof is that of a change or a difference, which is told in words."""
    if quote is None or quote.part or finding is None:
        return False
    return any(
        quote.line in part.proof[:1]
        for part in finding.wording.parts
        if part.aspect in (Aspect.CHANGED, Aspect.DIFFERS)
    )


def _is_told_message(words: str, block: Block) -> bool:
    """Say whether the headline tells a message, or the cause is settled and a step quotes it."""
    leading = block.headline.finding
    if leading is None:
        return False
    in_steps = (step.quoted.words for step in block.steps if step.quoted)
    is_in_step = leading.is_cause_settled and any(quoted in words for quoted in in_steps)
    return is_in_step or words in leading.wording.gist.told_messages


def _is_idle(part: Part, block: Block, events: Sequence[AccountLink]) -> bool:
    """Say whether a part is told by something else in its block, or does not bear on the answer."""
    if part.addition == "":  # it adds nothing to the headline; None would mean that all of it is new
        return True
    if part.words:
        return _is_told_message(part.words, block)
    if part.aspect is Aspect.CHANGED:
        return _is_change_among(part, events)
    if part.aspect is Aspect.IMPACT:
        return bool(events)
    if part.claim is not None:
        return any(part.claim == finding.number for finding in block.findings)
    if part.facts and any(set(part.facts) <= set(each.finding.claim.facts) for each in block.related_troubles):
        return True
    return part.aspect is Aspect.RULED_OUT
