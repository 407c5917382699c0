"""Adds to a rule's conclusion what the programs said: as a quotation, which never makes the conclusion surer."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import Command, agent_log
from ha_report.diagnosis.investigation.leads import complaints, has_given_up, lead_of
from ha_report.diagnosis.investigation.quotations import in_passing, of_message, of_statement, with_clue, words_in
from ha_report.diagnosis.investigation.statements import Origin, Statement
from ha_report.diagnosis.investigation.symptom_match import symptom_in_messages
from ha_report.incident.finding import Aspect
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.lines.message_form import Level, Weight, clause_of, is_general, is_mentioned, shape_of
from ha_report.incident.operations.failure_wording import reported_reason
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.diagnosis.build_finding import Conclusion
    from ha_report.diagnosis.investigation.symptom_match import FoundSymptom
    from ha_report.incident.incident import Incident
    from ha_report.incident.operations.failure import Failure

EXAMINED = 3  # failures of one finding


def with_lead(
    incident: Incident,
    failures: list[Failure],
    why: Conclusion,
    found: FoundSymptom | None = None,
    *,
    is_last_resort: bool = False,
) -> Conclusion:
    """Return `why` with the lead on its failures, if that tells more; `found` is the symptom that has its texts.

    As a last resort, a line that was only pasted nearby goes into the title, too.
    """
    known = found.symptom.pattern if found else None
    if found:
        said = () if found.symptom.restates else (of_message(incident, failures[0], found.message, why.sources),)
        why = why._replace(parts=(*said, *(part for part in why.parts if part.aspect is not Aspect.SAID)))
        why = _with_whole_sentence(why, found)
        why = _without_search(incident, failures[0], why) if found.of_service and not found.symptom.restates else why
    examined = list(dict.fromkeys(failures))[:EXAMINED]
    leads = [(failure, lead) for failure in examined if (lead := lead_of(incident, failure, known))]
    if not leads:
        return why
    failure, lead = leads[0]
    if is_mentioned(lead.words, why.title) or not (
        _adds_to(failure, found, lead)
        if found
        else _adds_to_rule(incident, failure, why, lead, is_last_resort=is_last_resort)
    ):
        return why
    lines = [(failure, lead), *_last_words(incident, failure, lead), *_on_other_nodes(leads)]
    quoted = [of_statement(incident, *each) for each in lines]
    if (is_last_resort and lead.origin is Origin.PASTE) or _belongs_in_title(incident, failure, lead, found):
        why = _with_headline(why, failure, lead)
        why = _without_search(incident, failure, why) if lead.origin is Origin.SERVICE else why
        why = why._replace(parts=(quoted.pop(0), *why.parts))
    new = [part for part in quoted if not is_mentioned(part.words or "", *words_in(why.parts))]
    return why._replace(parts=(*why.parts, *new), sources=(*(line.source for _, line in lines), *why.sources))


def _with_whole_sentence(why: Conclusion, found: FoundSymptom) -> Conclusion:
    """Return the conclusion of a row that matched only a general text, with the sentence around that text."""
    match = found.symptom.search(found.message)
    if match is None or not is_general(match[0]) or any(match.groupdict().values()):
        return why
    words = clause_of(found.message)
    title = why.title if is_general(words) or is_mentioned(words, why.title) else with_clue(why.title, words)
    return why._replace(title=title, confidence="likely" if why.confidence == "certain" else why.confidence)


def _adds_to_rule(
    incident: Incident, failure: Failure, why: Conclusion, lead: Statement, *, is_last_resort: bool
) -> bool:
    """Say whether a lead is worth reading beside a rule's own words: not if the rule rests on that line, or has a better one."""
    if lead.origin is not Origin.PASTE:
        return lead.origin is Origin.AGENT or lead.source not in why.sources
    if reason := reported_reason(incident, failure):
        return clarity(reason) < Clarity.EVENT
    return is_last_resort or failure.timed_out or failure.operation == "monitor"


def _adds_to(failure: Failure, found: FoundSymptom, lead: Statement) -> bool:
    """Say whether a lead is worth reading beside a symptom; beside a proved cause, only the service's own reason is."""
    if found.symptom.restates:
        return True
    if is_mentioned(lead.words, found.message) or lead.origin > Origin.AGENT:
        return False
    is_vague = lead.weight < Weight.REASON and clarity(lead.words) < Clarity.EVENT
    if is_vague and symptom_in_messages(failure.agent, [lead.words]):
        return False  # another row knows it, and lost against this one
    return found.proof != "certain" or (lead.origin is Origin.SERVICE and lead.weight is Weight.REASON)


def _belongs_in_title(incident: Incident, failure: Failure, lead: Statement, found: FoundSymptom | None) -> bool:
    """Say whether the title names no reason yet."""
    is_own_reason = lead.origin <= Origin.AGENT and lead.weight is Weight.REASON
    is_final = is_own_reason and failure.timed_out and has_given_up(incident, failure)
    if lead.origin is Origin.BYSTANDER and (failure.timed_out or failure.operation != "start"):
        return False  # in a long time, some program always complains
    if found:
        return found.symptom.restates or (is_final and found.proof != "certain")
    if failure.timed_out:
        return is_final
    reason = reported_reason(incident, failure) or ""
    if lead.origin is Origin.PASTE and not reason:
        return False
    is_part = lead.origin is Origin.AGENT and is_mentioned(reason, lead.words) and not is_mentioned(lead.words, reason)
    return is_part or clarity(reason) < Clarity.EVENT or (is_own_reason and lead.origin is Origin.SERVICE)


def _with_headline(why: Conclusion, failure: Failure, lead: Statement) -> Conclusion:
    if not lead.speaker:
        return why._replace(title=with_clue(why.title, lead.words))
    title = Phrase("{title}; {quotation}", title=why.title, quotation=in_passing(lead))
    node = failure.node or Phrase("the node")
    caveat = Phrase("The quoted error was logged on {node} at that time. It is a lead, not a proven cause.", node=node)
    if lead.origin is Origin.BYSTANDER:
        caveat = Phrase(
            "That message is from the same time, but it may have nothing to do with {resource}.",
            resource=failure.resource,
        )
    elif failure.operation != "stop":  # the steps after a failed stop protect the data, and stay first
        why = why._replace(remedy=(Phrase("Start with the quoted error on {node}.", node=node), *why.remedy))
    return why._replace(title=title, cause=Phrase.joined([caveat, why.cause]))


def _without_search(incident: Incident, failure: Failure, why: Conclusion) -> Conclusion:
    """Return `why` without the step that searches the cluster's log: the service wrote its reason elsewhere."""
    search, steps = agent_log(incident, failure.resource), why.remedy
    place = steps.index(search) if search in steps else 0
    if (
        not place
        or isinstance(steps[place - 1], Command)
        or any(isinstance(step, Command) for step in steps[place + 1 : place + 2])
    ):
        return why
    return why._replace(remedy=(*steps[: place - 1], *steps[place + 1 :]))


def _last_words(incident: Incident, failure: Failure, lead: Statement) -> Iterator[tuple[Failure, Statement]]:
    """Yield the error with which the service gave up, if the lead is another: a program can survive its first error."""
    own = [line for line in complaints(incident, failure) if line.origin is Origin.SERVICE and line != lead]
    if lead.origin is Origin.SERVICE and lead.level is not Level.FATAL and own:
        last = max(own, key=lambda line: (line.level, line.time_us, line.source.line))
        yield failure, last


def _on_other_nodes(leads: list[tuple[Failure, Statement]]) -> Iterator[tuple[Failure, Statement]]:
    """Yield the leads that differ from the first: a resource can fail for another reason on each node."""
    first, first_lead = leads[0]
    for failure, lead in leads[1:]:
        is_own_reason = lead.origin <= Origin.AGENT and lead.weight is Weight.REASON
        if failure.node != first.node and is_own_reason and shape_of(lead.words) != shape_of(first_lead.words):
            yield failure, lead
