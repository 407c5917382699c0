"""Turns the explanation of a trouble into a finding's title, labelled parts and remedy."""

from collections.abc import Iterator, Sequence
from pathlib import PurePosixPath

from ha_report.diagnosis.advice import watch
from ha_report.diagnosis.findings.remedy_from_explanation import FindingFrame, remedy_for, service_config_files
from ha_report.diagnosis.investigation.explain import explain
from ha_report.diagnosis.investigation.hypothesis import CauseKind, Explanation, Hypothesis
from ha_report.diagnosis.investigation.program_messages import MessageOrigin, ProgramMessage
from ha_report.diagnosis.investigation.symptom_match import FoundSymptom
from ha_report.diagnosis.investigation.trigger_in_headline import LONGEST_HEADLINE
from ha_report.incident.cluster_config.ip_addresses import is_address
from ha_report.incident.event_lookups import quotes
from ha_report.incident.incident import Incident
from ha_report.incident.lines.citations import cite
from ha_report.incident.lines.message_clarity import Clarity
from ha_report.incident.lines.message_form import is_mentioned, without_varying_numbers
from ha_report.incident.model.core import Evidence, Source
from ha_report.incident.nodes.unit_setup import unit_name
from ha_report.incident.results.finding import Aspect, Basis, Depth, Finding, Part, Tested
from ha_report.incident.troubles.from_failures import UNKNOWN_FENCE_AGENT
from ha_report.incident.troubles.model import Trouble, TroubleKind
from ha_report.incident.wording.phrases import listed
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, POSSIBLE, RULED_OUT, shown_confidence
from ha_report.translation import Phrase

_MAX_OTHER_FAULTS = 3  # sentences about secondary faults
_MAX_NODES = 3  # nodes whose lines are quoted


def hypothesis_of(draft: Finding) -> Hypothesis:
    """Convert a rule's draft finding into a hypothesis that competes with the others."""
    sources = tuple(Source(line.file, line.line) for line in draft.evidence)
    return Hypothesis(
        CauseKind.RULE,
        draft.confidence,
        draft.title,
        draft.cause,
        sources=sources,
        fix=draft.remedy,
        verify=draft.verify,
    )


def investigate_draft(
    incident: Incident, draft: Finding, trouble: Trouble, frame: FindingFrame, symptom_match: FoundSymptom | None = None
) -> Finding:
    """Investigate a trouble and complete the rule's draft. `symptom_match` is the symptom that triggered the rule."""
    return apply_explanation(incident, draft, explain(incident, trouble, hypothesis_of(draft), symptom_match), frame)


def apply_explanation(
    incident: Incident,
    draft: Finding,
    explanation: Explanation,
    frame: FindingFrame,
    peer_explanations: Sequence[Explanation] = (),
) -> Finding:
    """Complete a rule's draft with an explanation.

    If the investigation chose another cause, it replaces the draft's cause and open questions; the other parts are
    kept. `peer_explanations` holds the explanations of the same trouble on other nodes.
    """
    cause, symptom_cause = explanation.cause, explanation.symptom_cause
    is_rule_cause = cause.basis is CauseKind.RULE
    symptom = symptom_cause.symptom if symptom_cause else None
    sources = (
        *cause.sources,
        *(
            other.symptom_cause.message.source
            for other in peer_explanations
            if other.symptom_cause and other.symptom_cause.message
        ),
    )
    tested = (
        Tested(
            hypothesis.basis.value,
            shown_confidence(hypothesis.confidence),
            hypothesis.clause,
            _is_same(hypothesis, cause),
        )
        for hypothesis in explanation.hypotheses
    )
    quotations = [*_quotations(incident, explanation, peer_explanations)]
    return draft._replace(
        confidence=cause.confidence,
        title=_title(draft, explanation, frame),
        cause=cause.cause,
        parts=(
            *quotations,
            *(
                part
                for part in draft.parts
                if is_rule_cause or cause.longer_timeout_may_help or part.aspect is not Aspect.OPEN
            ),
            *_supporting_parts(explanation),
            Part(Aspect.OPEN, _caveat(explanation)),
            *_uncollected_files_note(incident, explanation),
        ),
        evidence=(
            *draft.evidence,
            *(line for part in quotations for line in part.proof),
            *(() if is_rule_cause else quotes(incident, sources)),
        ),
        remedy=remedy_for(incident, explanation, frame, draft, peer_explanations),
        verify=draft.verify if is_rule_cause else _verify_steps(incident, draft, explanation),
        references=(f"{symptom.id}: {symptom.versions}", *symptom.references)
        if symptom and not symptom.event
        else draft.references,
        symptom=symptom.id if symptom and not symptom.event else draft.symptom,
        claim=draft.claim._replace(
            depth=draft.claim.depth if is_rule_cause else Depth.CAUSE,
            faulty=cause.culprit if cause.basis is CauseKind.FAULT else draft.claim.faulty,
            tested=tuple(hypothesis for hypothesis in tested if hypothesis.clause),
            basis=_basis(draft, explanation),
        ),
    )


def _basis(draft: Finding, explanation: Explanation) -> Basis | None:
    cause = explanation.cause
    if cause.basis is CauseKind.FAULT:
        return Basis.CONFIRMED
    if cause.basis is CauseKind.RULE:
        return Basis.QUOTED if explanation.headline else draft.claim.basis
    if cause.basis is CauseKind.SYMPTOM and cause.symptom and cause.symptom.restates:
        return Basis.QUOTED if explanation.headline else Basis.NONE
    return Basis.STATED


def _is_same(hypothesis: Hypothesis, cause: Hypothesis) -> bool:
    return (hypothesis.basis, hypothesis.clause) == (cause.basis, cause.clause)


def _title(draft: Finding, explanation: Explanation, frame: FindingFrame) -> str:
    cause, headline = explanation.cause, explanation.headline
    if cause.basis is CauseKind.RULE:
        title = draft.title
    elif (
        (symptom_cause := explanation.symptom_cause)
        and symptom_cause is not cause
        and explanation.trouble.agent is None
        and not explanation.trouble.failure
    ):
        title = Phrase(
            "{title}: {why}", title=symptom_cause.clause, why=cause.clause
        )  # a daemon's symptom says what is down
    elif cause.longer_timeout_may_help:
        title = Phrase("{title}: {why}", title=draft.title, why=cause.clause)
    else:
        title = frame.title_for(cause.clause)
    if headline is None:
        is_unknown = cause.basis is CauseKind.RULE and cause.confidence == POSSIBLE and draft.claim.is_cause_unknown
        return Phrase("{title}; the cause is not known", title=title) if is_unknown else title
    if not _has_speaker(headline):
        full_title = with_clue(title, headline.words)
    else:
        full_title = Phrase("{title}; {quotation}", title=title, quotation=_attributed_quote(headline))
    if len(full_title) <= LONGEST_HEADLINE or explanation.trouble.failure is None:
        return full_title
    if is_address(explanation.trouble.failure) or (
        cause.symptom
        and not cause.symptom.restates
        and (cause.symptom.title_names or cause.confidence != CAUSE_UNKNOWN)
    ):
        return title
    return frame.title_for(_attributed_quote(headline) if _has_speaker(headline) else headline.words)


def with_clue(title: str, words: str) -> Phrase:
    """Append the most informative log message to a title that gives no cause."""
    return Phrase("{title}; the log says: {words}", title=title, words=words)


def _has_speaker(line: ProgramMessage) -> bool:
    return bool(line.speaker) and line.origin not in (MessageOrigin.AGENT, MessageOrigin.PASTE)


def _attributed_quote(line: ProgramMessage) -> Phrase:
    """Return a clause that quotes a line and names the program or log that it comes from."""
    if line.speaker.startswith("/"):
        return Phrase("{log} says: {words}", log=PurePosixPath(line.speaker).name, words=line.words)
    return Phrase("{program} logged: {words}", program=line.speaker, words=line.words)


def _caveat(explanation: Explanation) -> str:
    """Return a caveat that the message quoted in the title may not be the cause."""
    headline, trouble = explanation.headline, explanation.trouble
    if headline is None or not _has_speaker(headline):
        return ""
    if headline.origin is MessageOrigin.BYSTANDER and trouble.resource:
        return Phrase(
            "That message is from the same time, but it may have nothing to do with {resource}.",
            resource=trouble.resource,
        )
    if headline.origin is MessageOrigin.SERVICE and unit_name(trouble.agent) and not trouble.timed_out:
        return ""
    node = trouble.node or Phrase("the node")
    return Phrase("The quoted error was logged on {node} at that time. It is a lead, not a proven cause.", node=node)


def _quotations(
    incident: Incident, explanation: Explanation, peer_explanations: Sequence[Explanation]
) -> Iterator[Part]:
    """Yield quotations of the programs' messages, the decisive one first, without repeats."""
    trouble, symptom_cause, fault = explanation.trouble, explanation.symptom_cause, explanation.fault
    message = (
        symptom_cause.message
        if symptom_cause
        and symptom_cause.symptom
        and not (symptom_cause.symptom.restates or symptom_cause.symptom.event)
        else None
    )
    reason = explanation.reason if symptom_cause is None or (fault and message is None) else None
    sentences = {
        message: Phrase("The message: {words}.", words=message and message.words),
        reason: Phrase("The agent's message: {said}.", said=reason and reason.words),
    }
    lines = [(trouble, line) for line in (fault and fault.message, explanation.headline, message, reason) if line]
    lines = [(trouble, line) for _, line in lines if line.source or line in sentences]
    lines += [
        *((trouble, line) for line in explanation.leads),
        *_messages_from_other_nodes(explanation, peer_explanations),
    ]
    if reason and reason.clarity is Clarity.NOTHING:  # it gives no reason, so put more specific lines first
        lines.sort(key=lambda pair: pair[1] is not explanation.headline and pair[1].clarity is not Clarity.REASON)
    known_words: list[str] = []
    for line_trouble, line in lines:
        if not (known_words and is_mentioned(line.words, *known_words)):
            known_words.append(line.words)
            yield quotation_part(incident, line_trouble, line, sentences.get(line))
            if line.hint and line_trouble is trouble:
                yield quotation_part(
                    incident, trouble, line._replace(words=line.hint), Phrase("Its hint: {words}.", words=line.hint)
                )


def _messages_from_other_nodes(
    explanation: Explanation, peer_explanations: Sequence[Explanation]
) -> Iterator[tuple[Trouble, ProgramMessage]]:
    """Yield the best error message of each other node, if it differs from this node's messages."""
    seen_messages = {without_varying_numbers(line.words) for line in explanation.leads}
    for other in peer_explanations[:_MAX_NODES]:
        for lead in other.leads[:1] if other.trouble.node != explanation.trouble.node else ():
            is_service_error = lead.origin <= MessageOrigin.AGENT and lead.clarity is Clarity.REASON
            if (is_service_error or not seen_messages) and without_varying_numbers(lead.words) not in seen_messages:
                yield other.trouble, lead


def quotation_part(incident: Incident, trouble: Trouble, line: ProgramMessage, sentence: str | None = None) -> Part:
    """Return the part that quotes a line of a trouble."""
    words, proof = cite(incident, line.words, [line.source] if line.source else trouble.sources)
    if words != line.words:
        line, sentence = line._replace(words=words), None
    return Part(Aspect.SAID, sentence or _quotation_sentence(trouble, line), proof, _speaker(trouble, line), line.words)


def _speaker(trouble: Trouble, line: ProgramMessage) -> str | None:
    if line.words in ("inactive", "activating", "deactivating") and unit_name(trouble.agent):
        return "systemd"  # the executor gives the state of a unit as its reason
    if line.origin is MessageOrigin.AGENT and (trouble.agent or "").startswith("systemd:"):
        return "Pacemaker"  # a unit has no agent: its exit reasons come from the executor
    return _agent_name(trouble) if line.origin is MessageOrigin.AGENT else PurePosixPath(line.speaker).name or None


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
    return Phrase("At that time on {node}, {quotation}.", node=node, quotation=_attributed_quote(line))


def _agent_name(trouble: Trouble) -> str | None:
    return None if trouble.agent == UNKNOWN_FENCE_AGENT else trouble.agent_type


def _supporting_parts(explanation: Explanation) -> Iterator[Part]:
    """Yield the facts that support the cause, and the candidate causes that are ruled out or still possible."""
    cause, fault = explanation.cause, explanation.fault
    yield from cause.parts
    yield from fault.parts if fault and fault is not cause else ()
    yield from [part for other in explanation.other_faults for part in _secondary_fault_parts(other)][
        :_MAX_OTHER_FAULTS
    ]
    candidates = [
        candidate
        for candidate in explanation.hypotheses
        if candidate.basis is CauseKind.CANDIDATE and cause.basis is CauseKind.SYMPTOM
    ]
    for candidate in candidates:
        for fact in (
            candidate.parts if candidate.confidence == RULED_OUT else ()
        ):  # without a fact it does not apply at all
            verdict = Phrase("The files rule out that {cause}.", cause=candidate.clause)
            yield fact._replace(sentence=Phrase.joined([verdict, fact.sentence]))
    if still_open := [candidate for candidate in candidates if candidate.confidence == POSSIBLE]:
        causes = Phrase.joined((candidate.clause for candidate in still_open), "; ")
        yield Part(
            Aspect.OPEN,
            Phrase.counted("Possible cause: {causes}.", "Possible causes: {causes}.", len(still_open), causes=causes),
        )
        yield from (fact for candidate in still_open for fact in candidate.parts)


def _secondary_fault_parts(other: Hypothesis) -> Iterator[Part]:
    """Yield the facts of a further fault.  Unless a message proves that fault, they are not labelled as the cause."""
    for part in other.parts:
        is_unproved = part.aspect is Aspect.CAUSE and other.confidence != CERTAIN
        yield part._replace(aspect=Aspect.OPEN) if is_unproved else part


def _uncollected_files_note(incident: Incident, explanation: Explanation) -> Iterator[Part]:
    """Yield a note about protected files that were not collected and might reveal the cause."""
    trouble = explanation.trouble
    if explanation.fault or explanation.cause.confidence == CERTAIN or not trouble.lasts or not trouble.node:
        return
    files = service_config_files(incident, trouble, only_protected=True)
    if files:
        sentence = Phrase(
            "The bundle lacks the text of {paths}, which only some accounts may read. collect --service-config all gathers it.",
            paths=listed(file.path for file in files),
        )
        yield Part(Aspect.OPEN, sentence, quotes(incident, (file.source for file in files)))


def _verify_steps(incident: Incident, draft: Finding, explanation: Explanation) -> tuple[str, ...]:
    """Return the steps that verify the fix."""
    if explanation.trouble.kind is TroubleKind.MESSAGE:
        return draft.verify
    final_checks = (watch(incident),) if explanation.trouble.failure else draft.verify
    return tuple(dict.fromkeys((*explanation.cause.verify, *final_checks)))
