"""Fills in the Cause row: what somebody would have to do differently, and what the records show of it."""

from collections.abc import Iterator

from ha_report.common.sentence_case import capitalised
from ha_report.common.translation import Phrase
from ha_report.incidents.account.circumstances import FaultyChange, HindranceKind
from ha_report.results.claim import Basis, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from ha_report.views.postmortem.paragraphs import labelled, paragraph
from ha_report.views.postmortem.review import Review
from ha_report.wording.times import when_phrase
from reports.content.report_data import FormRow
from reports.findings.block_parts import full_headline, text_with_certainty

_MAX_DETAILS = 2  # sentences of a finding's explanation


def cause_row(review: Review) -> FormRow:
    """Return the row on the cause of `review`.  It ends in a question unless that cause is known."""
    fault, circumstances = review.fault, review.circumstances
    texts = [review.cause, *_hindrance_texts(review)]
    if not circumstances.planned_stop:
        texts += _fault_texts(review)
    texts += _later_trouble_texts(review)
    change = circumstances.change
    if change and change.broke_restart:  # the cluster would have got over the first fault
        return FormRow(_with_confidence(Phrase("Cause"), next(iter(review.setbacks), None)), paragraph(texts))
    if circumstances.planned_stop or (change and change.is_confirmed):
        return FormRow(_with_word(Phrase("Cause"), Phrase("certain")), paragraph(texts))
    is_explained = fault is not None and fault.is_explained
    if change and not is_explained and (change.correction or _is_undone_after_error(review, change)):
        return FormRow(_with_word(Phrase("Cause"), Phrase("likely")), paragraph(texts))
    label = _with_confidence(Phrase("Cause"), fault)
    if not is_explained and (change or circumstances.hindrances):
        label = _with_word(Phrase("Cause"), Phrase("partly known"))
    is_open = not is_explained or (fault and fault.wording.open_question)
    return FormRow(label, paragraph(texts), _question(review) if is_open else "")


def _is_undone_after_error(review: Review, change: FaultyChange) -> bool:
    """Say whether the program gave its reason after `change`, and the repairs of `review` include undoing that change.

    The undo need not be what ended the outage: people first bring the service back on another node.
    """
    if change.successor is None or review.fault is None or review.fault.basis is not Basis.QUOTED:
        return False
    return any(link.statement.facts == change.successor.statement.facts for link in review.repairs)


def _question(review: Review) -> str:
    fault = review.fault
    if fault and fault.node and fault.claim.topic is Topic.LOST_NODE and review.circumstances.hindrances:
        return Phrase("Why did {node} fail?", node=fault.node)
    return Phrase("What was the underlying cause?")


def _hindrance_texts(review: Review) -> Iterator[str]:
    """Yield why a ban was still there.  Who set it is in the row above."""
    if any(each.kind is HindranceKind.BAN for each in review.circumstances.hindrances):
        yield Phrase("A manual move or ban stays in force until it is cleared")


def _fault_texts(review: Review) -> Iterator[str]:
    """Yield what the headline leaves out of the first fault, and the correction that points to a change."""
    fault, change = review.fault, review.circumstances.change
    effect = full_headline(fault) if fault else review.entry and review.entry.full_title
    if effect and review.circumstances.replaces(fault.headline if fault else effect):
        yield labelled(Phrase("Effect"), effect)
    elif fault:
        yield from _explained_fault_texts(fault)
    if change and change.correction and not change.broke_restart:
        when = when_phrase(change.correction.time, review.clock)
        if change.is_confirmed:
            yield Phrase("Correcting that change {when|} ended the outage", when=when)
        else:
            yield Phrase("The outage ended after {name} was changed again {when|}", name=change.subject, when=when)


def _explained_fault_texts(fault: Finding) -> Iterator[str]:
    gist = fault.wording.gist
    failure = gist.failure if fault.is_explained else None
    if failure and gist.has_effects and gist.with_failure is None:  # the headline is a change, and this is how it hurt
        yield capitalised(failure)
        failure = None
    yield from explanation(fault, Aspect.CAUSE)
    if failure:
        yield labelled(Phrase("Effect"), failure)


def _later_trouble_texts(review: Review) -> Iterator[str]:
    """Yield the troubles that prolonged the outage and that the cause does not name, then the obstacles by node."""
    block, fault = review.report.answer.blocks[0], review.fault
    told = {finding.number for finding in block.causes_on_nodes}
    in_cause = {each.claim for each in review.circumstances.hindrances if each.followed_fault}
    repeats = (review.cause, fault.headline, fault.wording.gist.failure) if fault else (review.cause,)
    for later in review.setbacks:
        if later.number in in_cause:
            yield from explanation(later, Aspect.CAUSE)
        elif later.headline not in repeats and later.number not in told:
            label = Phrase("Also blocking") if later.claim.outages else Phrase("Then")
            text = full_headline(later)
            yield labelled(label, _with_confidence(text, later) if later.basis.names_cause else text)
    if block.node_lines:
        lines = [text_with_certainty(line) for line in block.node_lines.lines]
        yield labelled(block.node_lines.heading, Phrase.joined(lines, "; "))


def _with_word(text: str, confidence: str) -> str:
    return Phrase("{title} ({outcome})", title=text, outcome=confidence)


def _with_confidence(text: str, finding: Finding | None) -> str:
    if finding is None:
        return text
    if finding.is_explained:
        confidence = Phrase("certain") if finding.is_cause_certain else Phrase("likely")
    else:
        confidence = Phrase("not known") if finding.basis is Basis.NONE else Phrase("unconfirmed")
    return _with_word(text, confidence)


def explanation(finding: Finding | None, aspect: Aspect) -> list[str]:
    """Return the first sentences below a headline that can be read without the screen."""
    if finding is None or not (finding.is_explained or finding.claim.topic is Topic.LOST_NODE):
        return []
    parts = (
        part
        for part in finding.wording.parts
        if part.aspect is aspect and part.claim is None and not part.needs_context
    )
    sentences = []
    for part in parts:
        if part.addition is None:
            sentences.append(part.sentence)
        elif part.addition:  # if it is empty, the part adds nothing to the headline
            sentences.append(part.addition)
    return sentences[:_MAX_DETAILS]
