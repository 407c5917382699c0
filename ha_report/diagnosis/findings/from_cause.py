"""Turns the decision on a trouble into a finding's labelled parts, evidence and remedy."""

from collections.abc import Iterator, Sequence
from pathlib import PurePosixPath

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.common.message_clarity import Clarity
from ha_report.common.phrases import listed
from ha_report.common.times import utc
from ha_report.common.translation import Phrase, values_in
from ha_report.diagnosis.advice import status_check
from ha_report.diagnosis.cause import WHY_IT_CRASHED, Cause, CauseKind, Decision, MessageOrigin, ProgramMessage
from ha_report.diagnosis.causes.decide import decide
from ha_report.diagnosis.findings.entered_values import with_entered_values
from ha_report.diagnosis.findings.gist import gist_of_trouble, with_messages, without_message
from ha_report.diagnosis.findings.new_claim import tied_to
from ha_report.diagnosis.findings.remedy import FindingFrame, protected_config_files, remedy_for
from ha_report.diagnosis.findings.title import open_question_of, quotation_clause, title_of_trouble
from ha_report.diagnosis.messages.service_endings import was_ended_from_outside, was_stopped_on_request
from ha_report.diagnosis.symptom_match import FoundSymptom
from ha_report.evidence.troubles.from_failures import UNKNOWN_FENCE_AGENT
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.knowledge.confidence import CERTAIN, POSSIBLE, shown_confidence
from ha_report.logs.lines.citations import cite
from ha_report.logs.lines.message_form import is_mentioned, without_varying_numbers
from ha_report.logs.lines.named_things import Message
from ha_report.results.claim import Basis, Depth, Tested
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Gist, Part
from ha_report.results.step import Steps

_MAX_OTHER_FAULTS = 3  # sentences
_MAX_NODES = 3  # nodes whose lines are quoted
_TIMED_OUT = "Timed Out"  # the status that Pacemaker also records as an exit reason
_NO_FRAME = FindingFrame()


def with_support(offer: Cause, draft: Finding) -> Cause:
    """Return a rule's cause with the lines and steps that its finding has anyway, so that no rival repeats them."""
    sources = tuple(Source(line.file, line.line) for line in draft.evidence)
    return offer._replace(sources=sources, parts=(), fix=draft.steps, verify=draft.checks)


def draft_for(offer: Cause) -> Finding:
    """Return what a finding takes from a rule's offer before the decision.  It has no title yet."""
    return Finding(
        wording=FindingWording(parts=offer.parts),
        evidence=offer.evidence,
        steps=offer.fix,
        checks=offer.verify,
        references=offer.references,
        claim=offer.claim,
    )


def decided_finding(
    data: ClusterData,
    trouble: Trouble,
    draft: Finding,
    *offers: Cause,
    frame: FindingFrame = _NO_FRAME,
    match: FoundSymptom | None = None,
) -> Finding:
    """Decide between a rule's `offers` and the other causes of a trouble, and word the finding.

    `draft` has the lines and steps that hold for every offer, but no title, cause or confidence.  The draft on a state
    may leave its subject and time to the trouble.  `match` is the row that triggered the rule.
    """
    return worded(data, draft, decision_on(data, trouble, draft, *offers, match=match), frame)


def decision_on(
    data: ClusterData, trouble: Trouble, draft: Finding, *offers: Cause, match: FoundSymptom | None = None
) -> Decision:
    """Put a rule's offers to the table.  The lines and steps of each precede those of the draft."""
    supported = []
    for offer in offers:
        lines = tuple(dict.fromkeys((*offer.evidence, *draft.evidence)))
        sources = tuple(Source(line.file, line.line) for line in lines)
        fix, verify = (*offer.fix, *draft.steps), offer.verify or draft.checks
        supported.append(offer._replace(evidence=lines, sources=sources, fix=fix, verify=verify))
    return decide(data, trouble, *supported, match=match)


def worded(data: ClusterData, draft: Finding, decision: Decision, frame: FindingFrame) -> Finding:
    """Return the finding for the result of `decision_on`."""
    trouble, offer = decision.trouble, decision.offer
    if trouble.is_state and not (draft.resource or draft.node or draft.time):
        draft = draft._replace(resource=trouble.resource or None, node=trouble.node, time=utc(trouble.time_us))
    draft = draft._replace(node=offer.node or draft.node, evidence=offer.evidence, steps=offer.fix, checks=offer.verify)
    return completed(data, draft, decision, frame, title_of_trouble(decision, frame))


def completed(
    data: ClusterData,
    draft: Finding,
    decision: Decision,
    frame: FindingFrame,
    title: str,
    peers: Sequence[Decision] = (),
    *,
    gist: Gist | None = None,
    with_textbook: bool = True,
) -> Finding:
    """Complete a rule's draft.  `peers` are the decisions on the same trouble on other nodes.

    A cause that is not the rule's own replaces the draft's explanation and open questions.  The textbook is what a
    known message usually means, with its other possible causes.
    """
    cause = decision.cause
    quotations = [*_quotations(data, decision, peers)]
    evidence = [*draft.evidence, *(line for part in quotations for line in part.proof)]
    tested = []
    for other in decision.considered:
        words = other.quotation.words if other.quotation else other.clause
        if other is cause and not words:
            words = Phrase("the reason is not known")
        if words:
            tested.append(Tested(other.kind.value, shown_confidence(other.confidence), words, is_chosen=other is cause))
    draft = tied_to(data, decision.trouble, draft)
    claim = draft.claim
    parts, checks = draft.wording.parts, draft.checks
    if not cause.rests_on_rule:
        messages = (peer.row.message.source for peer in peers if peer.row and peer.row.message)
        evidence += quotes(data, (*cause.sources, *messages))
        claim = claim._replace(depth=Depth.CAUSE)
        parts = tuple(part for part in parts if cause.longer_timeout_may_help or part.aspect is not Aspect.OPEN)
        checks = _verify_steps(data, draft, decision)
    if cause.kind in (CauseKind.PROBE, CauseKind.MACHINE, CauseKind.WAIT):
        claim = claim._replace(reasoning=claim.reasoning._replace(faulty_object=cause.culprit))
    symptom = decision.row.symptom if decision.row and cause.kind is not CauseKind.MACHINE else None
    if symptom and not symptom.event:
        draft = draft._replace(
            symptom=symptom.id, references=(f"{symptom.id}: {symptom.versions}", *symptom.references)
        )
    supporting = [part for part in _supporting_parts(decision) if with_textbook or part.aspect is not Aspect.OPEN]
    parts = (*quotations, *parts, *supporting, *_uncollected_files_note(data, decision))
    reasoning = claim.reasoning._replace(
        basis=cause.basis,
        paths=_paths_of(cause, parts),
        defect=cause.defect,
        rules_out_slowness=cause.kind is CauseKind.ROW and not cause.longer_timeout_may_help,
        was_told_to_stop=_was_told_to_stop(data, decision),
        tested=tuple(tested),
        quoted_messages=_messages_in_cause(decision, parts),
    )
    told = _messages_in_cause(without_message(decision), parts)
    gist = with_messages(gist or gist_of_trouble(decision, frame), decision, parts, told)
    finding = draft._replace(
        confidence=decision.confidence,
        evidence=tuple(evidence),
        steps=with_entered_values(data, decision, remedy_for(data, decision, frame, draft, peers)),
        checks=checks,
        claim=claim._replace(reasoning=reasoning, repair=claim.repair._replace(cure=cause.cure)),
    )
    return finding.reworded(
        title=title,
        gist=gist._replace(warns_of_data=cause.symptom is not None and cause.symptom.warns_of_data),
        cause=cause.details if with_textbook or cause.symptom is None or cause.symptom.warns_of_data else "",
        open_question=open_question_of(decision, names_change=bool(frame.occasion)),
        parts=parts,
    )


def _was_told_to_stop(data: ClusterData, decision: Decision) -> bool:
    """Say whether a request to stop is all that is known.  Of a failure that was not investigated, no log is read."""
    is_investigated = not decision.trouble.is_state
    return is_investigated and not decision.cause.basis.names_cause and was_stopped_on_request(data, decision.trouble)


def _paths_of(cause: Cause, parts: Sequence[Part]) -> tuple[str, ...]:
    """Return the paths among the values from which a cause is explained, however that is worded."""
    texts = cause.details, *(part.sentence for part in parts if part.aspect is Aspect.CAUSE)
    values = (value for text in texts for value in values_in(text) if "/" in value)
    return tuple(dict.fromkeys(path for value in values for path in Message(value).paths))


def _messages_in_cause(decision: Decision, parts: Sequence[Part]) -> tuple[str, ...]:
    """Return the messages that add nothing to the cause and its quotation."""
    messages = [part.words for part in parts if part.words]
    if not messages:
        return ()
    cause, trouble = decision.cause, decision.trouble
    values = [
        trouble.resource,
        trouble.node or "",
        trouble.operation or "",
        cause.headline or cause.clause,
    ]
    if trouble.timed_out:
        values.append(_TIMED_OUT)
    if cause.quotation and not cause.headline:
        values.append(cause.quotation.words)
    return tuple(message for message in messages if is_mentioned(message, *values))


def _quotations(data: ClusterData, decision: Decision, peers: Sequence[Decision]) -> Iterator[Part]:
    """Yield quotations of the programs' messages, the decisive one first, without repeats."""
    trouble, cause, row = decision.trouble, decision.cause, decision.row
    if cause.kind is CauseKind.MACHINE:
        return
    sentences: dict[ProgramMessage, str] = {}
    if row and row.message and row.symptom and not (row.restates or row.symptom.event):
        sentences[row.message] = Phrase("The message: {words}.", words=row.message.words)
    elif decision.reason and (row is None or cause.kind is CauseKind.PROBE):
        sentences[decision.reason] = Phrase("The agent's message: {said}.", said=decision.reason.words)
    decisive = cause.quotation if cause is row else cause.message
    own = [*sentences, *decision.leads]
    if decision.reason in sentences and own[0].clarity is Clarity.NOTHING:  # put lines with a reason first
        own.sort(key=lambda line: line.clarity is not Clarity.REASON)
    if decisive and decisive.source:
        own.insert(0, decisive)
    known_words: list[str] = []
    for line_trouble, line in (*((trouble, line) for line in own), *_messages_from_other_nodes(decision, peers)):
        if known_words and is_mentioned(line.words, *known_words):
            continue
        known_words.append(line.words)
        yield quotation_part(data, line_trouble, line, sentences.get(line))
        if line.hint and line_trouble is trouble:
            yield quotation_part(
                data, trouble, line._replace(words=line.hint), Phrase("Its hint: {words}.", words=line.hint)
            )


def _supporting_parts(decision: Decision) -> Iterator[Part]:
    """Yield the facts that support the cause, other broken objects, and a row's candidates that are ruled out or open."""
    cause = decision.cause
    yield from cause.parts
    others = decision.other_faults
    if cause.basis is Basis.CONFIRMED:
        others = [other for other in others if other.confidence == CERTAIN]
    yield from [*other.parts for other in others][:_MAX_OTHER_FAULTS]
    if cause is not decision.row:
        return
    candidates = [other for other in decision.considered if other.kind is CauseKind.CANDIDATE]
    still_open = [candidate.clause for candidate in candidates if candidate.confidence == POSSIBLE]
    if still_open and cause.basis is not Basis.QUOTED:
        causes = Phrase.joined(still_open, "; ")
        sentence = Phrase.counted(
            "Possible cause: {causes}.", "Possible causes: {causes}.", len(still_open), causes=causes
        )
        yield Part(Aspect.OPEN, sentence)
    yield from (fact for candidate in candidates for fact in candidate.parts)


def _messages_from_other_nodes(
    decision: Decision, peers: Sequence[Decision]
) -> Iterator[tuple[Trouble, ProgramMessage]]:
    """Yield the best error message of each other node, if it differs from this node's messages."""
    seen_messages = {without_varying_numbers(line.words) for line in decision.leads}
    for other in peers[:_MAX_NODES]:
        if other.trouble.node == decision.trouble.node:
            continue
        for lead in other.leads[:1]:
            is_service_error = lead.origin <= MessageOrigin.AGENT and lead.clarity is Clarity.REASON
            if (is_service_error or not seen_messages) and without_varying_numbers(lead.words) not in seen_messages:
                yield other.trouble, lead


def quotation_part(data: ClusterData, trouble: Trouble, line: ProgramMessage, sentence: str | None = None) -> Part:
    """Return the part that quotes a line of a trouble."""
    sources = [line.source] if line.source else trouble.sources
    words, proof = cite(data, line.words, sources)
    if words != line.words:
        line, sentence = line._replace(words=words), None
    if any(_ends_in_cut_output(quoted.text, words) for quoted in proof):
        words += "…"
        line, sentence = line._replace(words=words), None
    words = words.replace("; ocf-exit-reason:", "; ")  # a later line of an agent's output
    return Part(Aspect.SAID, sentence or _quotation_sentence(trouble, line), proof, _speaker(trouble, line), words)


def _ends_in_cut_output(logged: str, words: str) -> bool:
    """Say whether `words` end where Pacemaker's log has cut off an agent's output, before its closing bracket."""
    last_word = words.rpartition(" ")[2]
    return " output [ " in logged and logged.rstrip().endswith(f"{last_word}...")


def _speaker(trouble: Trouble, line: ProgramMessage) -> str | None:
    if line.words in ("inactive", "activating", "deactivating") and unit_name(trouble.agent):
        return "systemd"  # the executor gives the state of a unit as its reason
    if line.origin is MessageOrigin.AGENT and trouble.has_agent_of("systemd"):
        return "Pacemaker"  # a unit has no agent: its exit reasons come from the executor
    if line.words.startswith("Unable to execute fence_"):
        return "Pacemaker"  # the agent never ran
    if line.origin is MessageOrigin.AGENT:
        return _agent_name(trouble)
    return PurePosixPath(line.speaker).name or None


def also_relevant(speaker: str | None, words: str, proof: tuple[Evidence, ...]) -> Part:
    """Return a part that quotes an error with no proven link to the finding."""
    if speaker:
        sentence = Phrase("This message from {writer} may also be relevant: {words}.", writer=speaker, words=words)
    else:
        sentence = Phrase("This message may also be relevant: {words}.", words=words)
    return Part(Aspect.OPEN, sentence, proof)


def _quotation_sentence(trouble: Trouble, line: ProgramMessage) -> str:
    if line.origin is MessageOrigin.PASTE:
        return Phrase("The most relevant line around that time: {words}.", words=line.words)
    if line.origin is MessageOrigin.AGENT:
        return Phrase("The agent also wrote: {lines}.", lines=line.words)
    if not line.speaker:  # output of a configuration test or of systemctl status
        return Phrase("On {node|the node}, the service reports: {words}.", node=trouble.node, words=line.words)
    node = trouble.node or Phrase("the node")
    return Phrase("At that time on {node}, {quotation}.", node=node, quotation=quotation_clause(line))


def _agent_name(trouble: Trouble) -> str | None:
    return None if trouble.agent in (None, UNKNOWN_FENCE_AGENT) else trouble.agent_type


def _uncollected_files_note(data: ClusterData, decision: Decision) -> Iterator[Part]:
    """Yield a note about protected files that were not collected and might reveal the cause."""
    trouble = decision.trouble
    if trouble.is_state or decision.fact or decision.cause.basis.names_cause or not (trouble.lasts and trouble.node):
        return
    files = protected_config_files(data, trouble)
    has_crashed = trouble.operation == "monitor" and decision.cause.open_question == WHY_IT_CRASHED
    if files and not (has_crashed or was_ended_from_outside(data, trouble)):
        sentence = Phrase(
            "The bundle lacks the text of {paths}, which only some accounts may read. collect --service-config all collects it.",
            paths=listed(file.path for file in files),
        )
        yield Part(Aspect.OPEN, sentence, quotes(data, (file.source for file in files)))


def _verify_steps(data: ClusterData, draft: Finding, decision: Decision) -> Steps:
    """Return the steps that verify the fix."""
    if decision.trouble.kind is TroubleKind.MESSAGE:
        return draft.checks
    final_checks = (status_check(data),) if decision.trouble.failure else draft.checks
    return tuple(dict.fromkeys((*decision.cause.verify, *final_checks)))
