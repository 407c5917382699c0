"""The postmortem's Cause section: the cause, its trigger and its evidence, only as surely as the files prove them."""

from collections.abc import Iterator

from ha_report.content.postmortem.blocks import paragraph
from ha_report.content.postmortem.internal_details import without_source_location
from ha_report.content.postmortem.observations import last_action_blocks, observation_blocks
from ha_report.content.postmortem.scope import PostmortemScope
from ha_report.content.summary.told_incident import cause_key, setback_finding
from ha_report.facts.model import FactKind
from ha_report.results.finding import Aspect, Basis, Finding, Topic
from ha_report.translation import Phrase
from reports.content.report_data import PostmortemBlock

MAX_DETAILS = 4  # sentences
MAX_OTHER_CAUSES = 2
_UNKNOWN_CAUSE = Phrase("The records do not establish the cause.")


def has_cause(finding: Finding | None) -> bool:
    """Return whether a finding names a cause that is certain or likely."""
    return finding is not None and finding.basis.names_cause and finding.confidence != "possible"


def cause_blocks(scope: PostmortemScope) -> Iterator[PostmortemBlock]:
    """Yield the cause with its details, and related errors; if the cause is unknown, what is known instead."""
    finding = scope.origin or scope.finding
    if finding is None:
        if scope.is_held_back:
            yield from paragraph([Phrase("No server was allowed to run the service."), *scope.course.obstacles])
        else:
            yield from paragraph([_UNKNOWN_CAUSE])
        return
    if has_cause(finding):
        yield from paragraph(_unexplained_loss(scope, finding))
        yield from _known_cause_blocks(scope, finding)
    else:
        yield from _unknown_cause_blocks(scope, finding)
    later = None
    if scope.incident:
        later = setback_finding(scope.incident, finding, scope.report.findings)
    if later and later.basis is Basis.QUOTED:  # one that names a cause is among the others
        yield from paragraph([Phrase("{label}: {text}", label=Phrase("Also found"), text=as_sentence(later.title))])
        yield from last_action_blocks(scope, later)
    for other in _other_causes(scope, finding)[:MAX_OTHER_CAUSES]:
        label = Phrase("Also found") if other.confidence == "certain" else Phrase("Also likely")
        yield from paragraph([Phrase("{label}: {text}", label=label, text=as_sentence(other.title))])


def _unexplained_loss(scope: PostmortemScope, finding: Finding) -> Iterator[str]:
    """Say so if the incident began with the loss of a node, and the cause only explains why no other took over."""
    if not (scope.incident and scope.incident.troubles and finding.resource):
        return
    first = scope.incident.troubles[0]
    if first.kind is not FactKind.ABSENT or not any(fact.follows == first.id for fact in scope.facts):
        return
    for other in filter(has_cause, scope.report.findings):
        may_explain = other.severity == "error" and (other.resource is None or other.node == first.node)
        if may_explain or first.id in other.claim.facts:
            return
    yield Phrase("The records do not establish why {node} was lost.", node=first.node)


def _known_cause_blocks(scope: PostmortemScope, finding: Finding) -> Iterator[PostmortemBlock]:
    details = _detail_sentences(scope, finding)
    if _is_bare_split(scope, finding) and not details:
        yield from paragraph([as_sentence(finding.title), scope.parts(Aspect.CAUSE)[0].sentence])
    else:
        yield from paragraph(cause_statement(finding))
    yield from paragraph(details)
    if not (finding.claim.faulty and details):
        yield from _quotation_blocks(scope, finding.title)
    if not ((finding.resource and finding.claim.faulty) or _trigger_sentences(scope)):
        yield from observation_blocks(scope, finding)


def _is_bare_split(scope: PostmortemScope, finding: Finding) -> bool:
    """Say whether the title only tells that nodes lost contact, which is a fact; the likely cause follows it."""
    is_split = any(fact.id in finding.claim.facts for fact in scope.of_kind(FactKind.SPLIT))
    return is_split and finding.node is None and finding.confidence != "certain" and bool(scope.parts(Aspect.CAUSE))


def _unknown_cause_blocks(scope: PostmortemScope, finding: Finding) -> Iterator[PostmortemBlock]:
    """Yield how the trouble ended, what the program said, and what came before."""
    quotation = _quotation_blocks(scope, "")
    if finding.basis is Basis.QUOTED and finding.resource:
        quotation = _quotation_blocks(scope, finding.title)
        yield from paragraph([as_sentence(finding.title), *_trigger_sentences(scope)])
    elif finding.basis is Basis.NONE:
        yield from paragraph([as_sentence(finding.title), _UNKNOWN_CAUSE, *_trigger_sentences(scope)])
    else:
        yield from paragraph([_UNKNOWN_CAUSE, *_trigger_sentences(scope)])
    yield from quotation
    yield from observation_blocks(scope, finding)


def as_sentence(title: str) -> str:
    """Return a title with a full stop."""
    if title.endswith((".", "!", "?")):
        return title
    return Phrase("{sentence}.", sentence=title)


def cause_statement(finding: Finding) -> Iterator[str]:
    """Yield the cause in one sentence, followed by a caveat unless it is certain."""
    yield as_sentence(finding.title)
    if finding.confidence != "certain":
        yield Phrase("This is the most likely cause; the records do not prove it.")


def _detail_sentences(scope: PostmortemScope, finding: Finding) -> list[str]:
    """Return the changes that led to the cause, then what the files show of it.

    Sentences without proof would fit any incident of the kind, and those that state facts are in the timeline.
    """
    parts = [*scope.parts(Aspect.CAUSE), *scope.parts(Aspect.DIFFERS)]
    details = [part.sentence for part in parts if part.proof and not part.facts]
    changes = _trigger_sentences(scope) or _sentences_on_changes_to(scope, finding.claim.faulty)[-1:]
    return [*changes, *details[:MAX_DETAILS]]


def _trigger_sentences(scope: PostmortemScope) -> list[str]:
    return [part.sentence for part in scope.parts(Aspect.CHANGED) if part.is_trigger]


def _sentences_on_changes_to(scope: PostmortemScope, faulty: str | None) -> list[str]:
    """Return the changes whose evidence names the faulty path or setting."""
    changes = scope.parts(Aspect.CHANGED)
    return [part.sentence for part in changes if faulty and any(faulty in line.text for line in part.proof)]


def _quotation_blocks(scope: PostmortemScope, title: str) -> Iterator[PostmortemBlock]:
    """Yield the deciding message, unless the title has it."""
    for part in scope.parts(Aspect.SAID)[:1]:
        if part.words and part.words not in title:
            yield from paragraph([Phrase("The error message was:")])
            yield PostmortemBlock("quotation", ((without_source_location(part.words),),))


def _other_causes(scope: PostmortemScope, first: Finding) -> list[Finding]:
    """Return the errors that explain other facts of the incident by another cause."""
    unexplained = {fact.id for fact in scope.facts} - {*first.claim.facts}
    by_cause = {cause_key(first): first}
    for other in scope.report.findings:
        is_specific = other.symptom or other.claim.faulty or other.claim.topic is not Topic.FAULT
        belongs_to_incident = other is scope.finding or (is_specific and not unexplained.isdisjoint(other.claim.facts))
        if belongs_to_incident and other.severity == "error" and has_cause(other):
            by_cause.setdefault(cause_key(other), other)
    return list(by_cause.values())[1:]
