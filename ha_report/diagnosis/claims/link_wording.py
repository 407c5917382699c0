"""Puts the graph into words: what caused a claim, and what no claim tells."""

from collections.abc import Callable, Iterator, Sequence
from itertools import islice

from ha_report.diagnosis.advice import for_this_cluster
from ha_report.diagnosis.claims.graph import Edge, Relation, as_deep_as
from ha_report.diagnosis.findings.from_explanation import also_relevant
from ha_report.diagnosis.impact.from_facts import explaining, with_impact
from ha_report.diagnosis.investigation.deciding_line import leads_of
from ha_report.diagnosis.investigation.misspelt_nodes import with_misspelt_node
from ha_report.diagnosis.investigation.network_cards import pasted_card_fault
from ha_report.diagnosis.investigation.related_changes import with_changes
from ha_report.diagnosis.investigation.trigger_in_headline import fitted
from ha_report.diagnosis.rule_definition import with_shown_confidence
from ha_report.files.safe_regex import when_used
from ha_report.incident.event_lookups import events_of, quotes
from ha_report.incident.facts.all_facts import fact_with_id, facts_of
from ha_report.incident.facts.model import FactKind
from ha_report.incident.history.last_state import is_down_now
from ha_report.incident.incident import Incident
from ha_report.incident.lines.message_form import Weight, is_mentioned
from ha_report.incident.model.core import base_name
from ha_report.incident.nodes.fencing import fencings
from ha_report.incident.nodes.partitions import needs_quorum
from ha_report.incident.results.finding import Aspect, Depth, Finding, Part, Topic
from ha_report.incident.troubles.model import Trouble, TroubleKind
from ha_report.incident.wording.phrases import listed
from ha_report.incident.wording.statements import began
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, POSSIBLE
from ha_report.translation import Phrase

_OF_NETWORK = (Topic.SPLIT, Topic.NETWORK, Topic.LOST_NODE)
_OF_ERROR = when_used(r"(?i)\b(?:emerg|crit|fatal|err(?:or)?|warn(?:ing)?|stderr|kernel|failed|can't|cannot|unable)\b")
_QUOTED = 2  # lines of a cause, and stray errors


def findings_in_words(
    incident: Incident, claims: Sequence[Finding], edges: Sequence[Edge], order: Sequence[int]
) -> list[Finding]:
    """Return the findings of the claims with the numbers in `order`."""
    causes = {edge.target: edge.source for edge in edges if edge.relation == Relation.CAUSES}
    monitors = {edge.source: claims[edge.target] for edge in edges if edge.relation == Relation.FORESHADOWED}
    findings = []
    for number in order:
        finding = _with_monitor(incident, claims[number], monitors.get(number))
        if number in causes:
            finding = _with_cause(incident, finding, claims[causes[number]], order.index(causes[number]))
        findings.append(with_misspelt_node(incident, finding))
    for addition in (_with_card_fault, _with_fence_race, _with_lost_quorum):
        _add_once(incident, findings, addition)
    if findings:
        findings[0] = findings[0]._replace(parts=(*findings[0].parts, *_on_other_nodes(incident, findings)))
    if findings and findings[0].confidence != CERTAIN:
        findings[0] = findings[0]._replace(
            parts=(*findings[0].parts, *islice(_stray_errors(incident, findings), _QUOTED))
        )
    return [_finished(incident, with_impact(incident, with_changes(incident, finding))) for finding in findings]


def _on_other_nodes(incident: Incident, findings: Sequence[Finding]) -> Iterator[Part]:
    """Yield the other causes for which the resource of the first finding is down: each node can have its own."""
    first, nodes = findings[0], {findings[0].node}
    for other in findings[1:] if first.resource and first.claim.faulty else ():
        is_own = other.resource == first.resource and other.claim.faulty not in (None, first.claim.faulty)
        if (
            is_own
            and other.node not in nodes
            and not other.claim.over_us
            and is_down_now(incident, other.resource or "")
        ):
            nodes.add(other.node)
            sentence = Phrase("There is a second cause: {why}.", why=other.title)
            yield Part(Aspect.CAUSE, sentence, other.evidence[:1])


def _stray_errors(incident: Incident, findings: Sequence[Finding]) -> Iterator[Part]:
    """Yield the leads among the pasted lines that no finding tells: the reason is often in words that no rule knows."""
    first = findings[0]
    taken = {
        (line.file, line.line) for other in findings[1:] if other.confidence != POSSIBLE for line in other.evidence
    }
    taken |= {(line.file, line.line) for part in first.parts for line in part.proof}
    known = [first.title, first.cause, *(part.sentence for part in first.parts)]
    least = Weight.REASON if first.symptom and first.confidence != CAUSE_UNKNOWN else Weight.TROUBLE
    resource, node = (base_name(first.resource), first.node) if first.resource else (None, None)
    for line in leads_of(incident, Trouble(TroubleKind.MESSAGE, resource, node)):
        is_new = line.source not in taken and not is_mentioned(line.words, *known)
        is_clear, least = line.weight >= least and _OF_ERROR.search(f"{line.speaker} {line.text}"), Weight.REASON
        known.append(line.words)
        if is_new and is_clear:
            yield also_relevant(line.speaker, line.words, quotes(incident, [line.source]))


def _add_once(
    incident: Incident, findings: list[Finding], addition: Callable[[Incident, Finding], Finding | None]
) -> None:
    """Add what holds for the whole cluster to the first finding that it concerns."""
    for place, finding in enumerate(findings):
        if (longer := addition(incident, finding)) is not None:
            findings[place] = longer
            return


def _finished(incident: Incident, finding: Finding) -> Finding:
    """Return a finding with its whole explanation, each line of its proof once, and commands that its cluster has."""
    finding = finding._replace(title=fitted(incident, finding.title))
    told: list[Part] = []
    for part in (Part(Aspect.CAUSE, finding.cause), *finding.parts):
        if part not in told and not (
            part.words and is_mentioned(part.words, *filter(None, (each.words for each in told)))
        ):
            told.append(part)
    parts = tuple(part for aspect in Aspect for part in told if part.aspect is aspect and part.sentence)
    return with_shown_confidence(finding)._replace(
        cause=Phrase.joined(
            part.sentence for part in parts if not (part.words and is_mentioned(part.words, finding.title))
        ),
        parts=parts,
        evidence=tuple(dict.fromkeys((*finding.evidence, *(line for part in parts for line in part.proof)))),
        remedy=for_this_cluster(incident, finding.remedy),
        verify=for_this_cluster(incident, finding.verify),
    )


def _with_monitor(incident: Incident, start: Finding, monitor: Finding | None) -> Finding:
    """Return a failed start with the failed monitor that made the cluster restart the resource."""
    if monitor is None or monitor.time is None or not monitor.claim.facts:
        return start
    failed = fact_with_id(incident, monitor.claim.facts[0])
    sentence = Phrase("{failure}, for the same reason.", failure=began(incident, [failed]).text)
    part = Part(Aspect.IMPACT, sentence, monitor.evidence, facts=(failed.id,))
    return explaining(start, [failed])._replace(time=monitor.time, parts=(part, *start.parts))


def _with_cause(incident: Incident, effect: Finding, cause: Finding, place: int) -> Finding:
    """Return a finding with its cause, unless it quotes that already; one that only knows a state takes the remedy of the cause, too."""
    if cause.evidence and cause.evidence[0] in effect.evidence:
        return effect
    effect = effect._replace(claim=effect.claim._replace(caused_by=place))
    linked = as_deep_as(cause, effect)._replace(evidence=(*effect.evidence, *cause.evidence[:_QUOTED]))
    sentence = Phrase("Most likely cause: {why}.", why=cause.title)
    if effect.rule == "fenced-alive":  # it has a cause of its own, and both need their steps
        if cause.claim.is_cause_unknown and any(
            fact_with_id(incident, each).kind is FactKind.FENCED for each in cause.claim.facts
        ):
            return effect
        sentence = Phrase("Most likely reason for the fencing: {why}.", why=cause.title)
        return linked._replace(cause=Phrase.joined([effect.cause, sentence]), remedy=(*effect.remedy, *cause.remedy))
    if effect.claim.depth != Depth.STATE:
        return linked._replace(cause=Phrase.joined([effect.cause, sentence]))
    return linked._replace(
        confidence=LIKELY, cause=Phrase.joined([sentence, cause.cause]), parts=cause.parts, remedy=cause.remedy
    )


def _with_card_fault(incident: Incident, finding: Finding) -> Finding | None:
    """Return a finding on lost nodes or lost quorum with the fault of a network card in a few pasted lines."""
    topic = finding.claim.topic
    is_of_network = topic in _OF_NETWORK or (topic == Topic.HELD_BACK and needs_quorum(incident))
    card = pasted_card_fault(incident) if is_of_network else None
    if card is None:
        return None
    if card.lines[0] in finding.evidence:
        return finding
    sentence = Phrase(
        "The kernel on {node|the node} reports a likely cause: {fault}.", node=card.node, fault=card.fault
    )
    parts = (*finding.parts, Part(Aspect.CAUSE, sentence, tuple(card.lines)))
    return finding._replace(parts=parts, remedy=(*finding.remedy, *card.remedy))


def _with_fence_race(incident: Incident, finding: Finding) -> Finding | None:
    """Return a finding on lost links with the warning that two nodes decided to fence each other, if no result is known."""
    if finding.claim.topic != Topic.NETWORK or fencings(incident):
        return None
    planned = {(event.writer, event.node): event for event in events_of(incident, "fencing-scheduled")}
    rivals = [node for writer, node in planned if node and node != writer and (node, writer) in planned]
    sentence = Phrase(
        "{nodes} decided to fence each other. In such a fence race both can be powered off, unless one has a delay.",
        nodes=listed(rivals),
    )
    parts = [Part(Aspect.MEANING, sentence)] if rivals else []
    return finding._replace(
        parts=(*finding.parts, *parts), evidence=(*finding.evidence, *quotes(incident, planned.values()))
    )


def _with_lost_quorum(incident: Incident, finding: Finding) -> Finding | None:
    """Return a finding on absent nodes with the worst consequence, if it does not have it yet."""
    if finding.claim.includes_quorum:
        return finding
    if finding.claim.topic not in _OF_NETWORK or not needs_quorum(incident):
        return None
    return explaining(finding, (fact for fact in facts_of(incident, FactKind.NO_QUORUM) if fact.lasts))
