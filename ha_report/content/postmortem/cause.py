"""The postmortem's Cause section: why the fault and each later trouble happened, only as surely as the files prove it."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.time_tolerances import SETTLED
from ha_report.content.postmortem.blocks import bullets, paragraph
from ha_report.content.postmortem.internal_details import without_source_location
from ha_report.content.postmortem.scope import PostmortemScope
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import LinkRole
from ha_report.results.finding import WHAT_LED_TO_IT, Aspect, Basis, Finding, Part
from ha_report.results.trouble_evidence import Clue
from ha_report.times import microseconds
from ha_report.translation import Phrase
from ha_report.wording.phrases import listed
from ha_report.wording.statements import Statement, statement_of
from ha_report.wording.times import time_formatter
from reports.content.report_data import PostmortemBlock

MAX_DETAILS = 4  # sentences
MAX_OTHER_CAUSES = 3
_MAX_CLUES = 3
_LONGEST_CLUE = 240  # characters; a longer one is left out, as masking would not recognise half a secret
_UNKNOWN_CAUSE = Phrase("The records do not establish the cause.")


def has_cause(finding: Finding | None) -> bool:
    """Return whether a finding names a cause that is certain or likely."""
    return finding is not None and finding.basis.names_cause and finding.confidence != "possible"


def cause_blocks(scope: PostmortemScope) -> Iterator[PostmortemBlock]:
    """Yield the cause of the fault, then those of the obstacles and the aftermath."""
    later = [
        (link, finding)
        for link, finding in scope.account.later_causes
        if link.kind is not FactKind.FENCING_NOTIFIED
        if link.kind is None or has_cause(finding) or finding.basis is Basis.QUOTED or finding.open_question
    ]
    if finding := scope.finding:
        yield from _fault_blocks(scope, finding)
    elif scope.incident and not scope.incident.troubles and scope.course.obstacles:
        yield from paragraph([Phrase("No server was allowed to run the service.")])
    elif not _was_quorum_given_up(scope):
        yield from paragraph([Phrase("The records do not establish how it began.") if later else _UNKNOWN_CAUSE])
    yield from paragraph(_stops_without_quorum(scope))
    for link, other in later[:MAX_OTHER_CAUSES]:
        label = Phrase("What held the recovery up") if link.role is LinkRole.OBSTACLE else Phrase("Also found")
        title, *caveat = _cause_sentences(other)
        yield from paragraph([Phrase("{label}: {text}", label=label, text=title), *caveat, *_triggers(scope, other)])
        if not has_cause(other):
            yield from _clue_blocks(scope, other)


def _was_quorum_given_up(scope: PostmortemScope) -> bool:
    """Say whether orderly shutdowns cost the quorum.  They are the cause, although nothing failed."""
    if scope.incident is None or scope.account.fault.link.kind is not FactKind.NO_QUORUM:
        return False
    return scope.account.links[0].role is LinkRole.TRIGGER


def _stops_without_quorum(scope: PostmortemScope) -> Iterator[Statement]:
    """Yield why services went down on servers that had not failed."""
    outages = scope.incident.outages if scope.incident else ()
    stops = {each.service: each.facts[0] for each in outages if each.facts[0].how == "no quorum" and each.facts[0].node}
    if stops:
        text = Phrase(
            "The cluster stopped {services} because too few servers were in contact for a quorum",
            services=listed(list(stops)),
        )
        yield statement_of(text, list(stops.values()))


def _fault_blocks(scope: PostmortemScope, finding: Finding) -> Iterator[PostmortemBlock]:
    # Sentences without proof would fit any incident of the kind, and those that state facts are in the timeline.
    proven = [part.sentence for part in _parts(finding, Aspect.CAUSE, Aspect.DIFFERS) if part.proof and not part.facts]
    later_titles = [other.title for _, other in scope.account.later_causes if other is not finding]
    proven = [sentence for sentence in proven if not _embeds(sentence, later_titles)]
    details = proven[:MAX_DETAILS] if has_cause(finding) else []
    if _is_bare_split(scope, finding) and not details:
        yield from paragraph([as_sentence(finding.title), _parts(finding, Aspect.CAUSE)[0].sentence])
    else:
        yield from paragraph(_cause_sentences(finding))
    yield from paragraph([*_triggers(scope, finding), *details])
    if not (finding.claim.faulty and details):
        yield from _quotation_blocks(finding)
    if not (has_cause(finding) and (finding.claim.faulty or any(part.is_trigger for part in finding.parts))):
        yield from _clue_blocks(scope, finding)


def _embeds(sentence: str, titles: Sequence[str]) -> bool:
    """Say whether a sentence only refers to one of the findings that get a paragraph of their own."""
    return isinstance(sentence, Phrase) and any(word in titles for word in sentence.words.values())


def _cause_sentences(finding: Finding) -> list[str]:
    """Return the title, and what is open about it."""
    title = as_sentence(finding.title)
    if finding.open_question == WHAT_LED_TO_IT:
        return [title, Phrase("The records do not show what led to that.")]
    if finding.open_question:
        return [title, Phrase("{label}: {text}", label=Phrase("Still open"), text=as_sentence(finding.open_question))]
    if finding.basis is Basis.NONE:
        return [title, _UNKNOWN_CAUSE]
    if finding.basis is Basis.QUOTED or finding.confidence == "certain":
        return [title]
    if has_cause(finding):
        return [title, Phrase("This is the most likely cause; the records do not prove it.")]
    return [_UNKNOWN_CAUSE]


def _is_bare_split(scope: PostmortemScope, finding: Finding) -> bool:
    """Say whether the title only tells that nodes lost contact, which is a fact; the likely cause follows it."""
    is_split = any(fact_with_id(scope.data, fact_id).kind is FactKind.SPLIT for fact_id in finding.claim.facts)
    return is_split and finding.node is None and finding.confidence == "likely" and bool(_parts(finding, Aspect.CAUSE))


def as_sentence(title: str) -> str:
    """Return a title with a full stop."""
    if title.endswith((".", "!", "?")):
        return title
    return Phrase("{sentence}.", sentence=title)


def _parts(finding: Finding, *aspects: Aspect) -> list[Part]:
    return [part for part in finding.parts if part.aspect in aspects]


def _triggers(scope: PostmortemScope, finding: Finding) -> list[str]:
    """Return what set a trouble off, unless the timeline has it."""
    return [part.sentence for part in finding.parts if part.is_trigger and not _is_in_timeline(scope, part)]


def _is_in_timeline(scope: PostmortemScope, told: Part | Clue) -> bool:
    lines = {(line.file, line.line) for line in told.proof}
    return any(not lines.isdisjoint(link.statement.sources) for link in scope.account.links)


def _quotation_blocks(finding: Finding) -> Iterator[PostmortemBlock]:
    """Yield the deciding message, unless the title is that quotation."""
    for part in _parts(finding, Aspect.SAID)[:1]:
        if part.words and finding.basis is not Basis.QUOTED:
            yield from paragraph([Phrase("The error message was:")])
            yield PostmortemBlock("quotation", ((without_source_location(part.words),),))


def _clue_blocks(scope: PostmortemScope, finding: Finding) -> Iterator[PostmortemBlock]:
    """Yield the best clues of the evidence that the postmortem does not have yet, in order of time."""
    told = [
        *_parts(finding, Aspect.SAID)[:1],
        *_parts(finding, Aspect.CAUSE),
        *(part for part in finding.parts if part.is_trigger),
    ]
    cited = {line for part in told for line in part.proof}
    quoted = tuple(part.words for part in told if part.words)
    new = (
        clue for clue in _best_clues(scope, finding) if cited.isdisjoint(clue.proof) and not clue.text.endswith(quoted)
    )
    timed = sorted(
        (microseconds(clue.time), _clue_text(clue)) for clue in new if clue.time and not _is_in_timeline(scope, clue)
    )
    if timed:
        clock = time_formatter(scope.data)
        yield from paragraph([Phrase("The records also show the following, which may be related:")])
        yield from bullets(Phrase("{what} ({time}).", what=text, time=clock(time_us)) for time_us, text in timed)


def _best_clues(scope: PostmortemScope, finding: Finding) -> Iterator[Clue]:
    """Yield the best of the clues on the surroundings that the other outputs show.

    They must be recent, except for a failed start: a running service does not notice what breaks its next one.
    """
    evidence = finding.observed
    if evidence is None or scope.incident is None:
        return
    is_start = any(fact.detail == "start" and fact.id in finding.claim.facts for fact in scope.incident.troubles)
    chosen = {
        clue.place: clue for clue in (*evidence.done, *evidence.unusual, *evidence.waited) if clue.place is not None
    }
    for place in sorted(chosen)[:_MAX_CLUES]:
        clue = chosen[place]
        may_be_old = is_start and clue in evidence.done and not has_cause(finding)
        is_recent = clue.time is not None and microseconds(clue.time) >= scope.incident.span[0] - SETTLED
        if len(clue.text) <= _LONGEST_CLUE and (may_be_old or is_recent):
            yield clue


def _clue_text(clue: Clue) -> str:
    if clue.program is None:
        return clue.text
    return Phrase("{program} logged “{words}”", program=clue.program, words=clue.text)
