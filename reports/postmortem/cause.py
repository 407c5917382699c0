"""The cause in a postmortem: stated once, and only as surely as the files prove it."""

from collections.abc import Iterator

from ha_report.incident.facts.model import FactKind
from ha_report.incident.operations.failure_wording import exited_with
from ha_report.incident.results.finding import Aspect, Finding, Topic
from ha_report.translation import Phrase
from reports.content.report_data import PostmortemBlock
from reports.findings.labelled_parts import reworded, without_quotation
from reports.postmortem.blocks import paragraph
from reports.postmortem.internal_details import with_full_paths, without_source_location
from reports.postmortem.scope import Subject

MOST_DETAILS = 2  # sentences
MOST_OTHER_CAUSES = 2


def has_cause(finding: Finding | None) -> bool:
    """Return whether a finding names a cause that is certain or likely."""
    if finding is None or finding.claim.lacks_cause or finding.confidence == "possible":
        return False
    return not _has_only_exit_status(finding.title)


def _has_only_exit_status(title: object) -> bool:
    if not isinstance(title, Phrase):
        return False
    return title.template == exited_with(0).template or any(
        map(_has_only_exit_status, title.parts or title.words.values())
    )


def cause_blocks(subject: Subject) -> Iterator[PostmortemBlock]:
    """Yield the details of the cause that the summary states, and further causes; of an unknown one, what is known."""
    finding = subject.origin or subject.finding
    if finding is None or not has_cause(finding):
        yield from paragraph([Phrase("The records do not establish the cause."), *_triggers(subject)])
        yield from _quotation(subject, "")
        return
    others = _other_causes(subject, finding)[:MOST_OTHER_CAUSES]
    yield from paragraph(_details(subject, finding))
    if not (finding.claim.faulty and _details(subject, finding)):
        yield from _quotation(subject, without_quotation(finding.title))
    yield from (block for other in others for block in paragraph(cause_statement(other)))


def as_sentence(title: str) -> str:
    """Return a title with a full stop, and without an added quotation."""
    plain = without_quotation(title)
    return plain if plain.endswith((".", "!", "?")) else Phrase("{sentence}.", sentence=plain)


def cause_statement(finding: Finding) -> Iterator[str]:
    """Yield the cause in one sentence, followed by a caveat unless it is certain."""
    title = reworded(_title_without_recovery(finding), "failed its monitor", Phrase("failed a health check"))
    yield as_sentence(with_full_paths(title, finding))
    if finding.confidence != "certain":
        yield Phrase("This is the most likely cause; the records do not prove it.")


def _title_without_recovery(finding: Finding) -> str:
    """Return a title without its last part, which says by when the trouble was over."""
    title = finding.title
    if finding.claim.over_us is not None and isinstance(title, Phrase) and title.parts:
        return title.parts[0]
    return title


def _details(subject: Subject, finding: Finding) -> list[str]:
    """Return what the files show of this cause.  A sentence without proof would fit any incident of its kind."""
    parts = [*subject.parts(Aspect.CAUSE), *subject.parts(Aspect.DIFFERS)]
    details = [part.sentence for part in parts if part.proof and finding.confidence == "certain"][:MOST_DETAILS]
    changes = [part.sentence for part in subject.parts(Aspect.CHANGED) if part.proof]
    faulty = finding.claim.faulty
    if triggers := _triggers(subject):
        is_chain = not (faulty or subject.of_kind(FactKind.FAILED))  # its last reason is what the trigger brought about
        return [*triggers, *([part.sentence for part in parts if part.proof][-1:] if is_chain else details)]
    if subject.causing_changes and not changes:  # a chain of reasons, which ends with its origin
        return _origin(subject) or details
    return [*details, *[change for change in changes if faulty and faulty in change][-1:]]


def _triggers(subject: Subject) -> list[str]:
    return [part.sentence for part in subject.parts(Aspect.CHANGED) if part.is_trigger]


def _origin(subject: Subject) -> list[str]:
    """Return the first sentence of the cause that reports a change, preceded by the sentence on its effect."""
    sentences = [sentence for part in subject.parts(Aspect.CAUSE) for sentence in _sentences(part.sentence)]
    for index, sentence in enumerate(sentences):
        if any(fact.detail and fact.detail in sentence for fact in subject.causing_changes):
            return sentences[: index + 1][-MOST_DETAILS:]
    return []


def _sentences(text: str) -> list[str]:
    if isinstance(text, Phrase) and text.parts and all(part.rstrip().endswith(".") for part in text.parts):
        return [sentence for part in text.parts for sentence in _sentences(part)]
    return [text]


def _quotation(subject: Subject, title: str) -> Iterator[PostmortemBlock]:
    """Yield the deciding message, unless the title has it."""
    for part in subject.parts(Aspect.SAID)[:1]:
        if part.words and part.words not in title:
            yield from paragraph([Phrase("The error message was:")])
            yield PostmortemBlock("quotation", ((without_source_location(part.words),),))


def _other_causes(subject: Subject, first: Finding) -> list[Finding]:
    """Return the errors that explain other facts of the incident by another cause."""
    unexplained = {fact.id for fact in subject.facts} - {*first.claim.facts}
    found = {_cause_key(first): first}
    for other in subject.report.findings:
        is_specific = other.symptom or other.claim.faulty or other.claim.topic is not Topic.FAULT
        is_part = other is subject.finding or (is_specific and not unexplained.isdisjoint(other.claim.facts))
        if is_part and other.severity == "error" and has_cause(other):
            found.setdefault(_cause_key(other), other)
    return list(found.values())[1:]


def _cause_key(finding: Finding) -> tuple[str | None, ...]:
    return finding.resource, finding.claim.faulty or finding.symptom or finding.rule
