"""Turns the ranked claims into finished findings, by adding their causes, their impact and related errors."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import chain, islice
from operator import itemgetter

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parents_of
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.core import base_name, has_name
from ha_report.common.message_clarity import Clarity
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import ProgramMessage
from ha_report.diagnosis.causes.network_cards import pasted_card_fault
from ha_report.diagnosis.causes.triggers.in_proof import with_trigger_ids
from ha_report.diagnosis.claims.finished_steps import finished_checks, finished_steps
from ha_report.diagnosis.claims.graph import Edge, Relation
from ha_report.diagnosis.claims.recurrences import in_place_of
from ha_report.diagnosis.findings.from_cause import also_relevant
from ha_report.diagnosis.findings.last_changes import with_changes
from ha_report.diagnosis.impact.from_facts import with_explained_facts, with_impact
from ha_report.diagnosis.messages.deciding_line import leads_of
from ha_report.diagnosis.reason_chain.corrections import misspelt_preferences
from ha_report.diagnosis.rule_definition import Rule, with_shown_confidence
from ha_report.evidence.machine_messages import can_hinder_resource, concerns_machine
from ha_report.evidence.troubles.model import NO_RESOURCE, Trouble, TroubleKind
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.facts.of_failures import failed_facts
from ha_report.history.last_state import has_node_list
from ha_report.history.nodes.fencing import fencings
from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, POSSIBLE
from ha_report.knowledge.model import CLUSTER_DAEMONS
from ha_report.logs.lines.message_form import is_mentioned
from ha_report.results.claim import Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.wording.statements import describe_start

_NETWORK_TOPICS = (Topic.SPLIT, Topic.NETWORK, Topic.LOST_NODE)
_ERROR_WORDS = lazy_compile(
    r"(?i)\b(?:emerg|crit|fatal|err(?:or)?|warn(?:ing)?|stderr|kernel|failed|can't|cannot|unable)\b"
)
_MAX_REPEATS = 50  # the latest earlier incidents of recurring faults keep their own findings
_MAX_WITH_ERRORS = 5  # findings for which unexplained errors are looked up
_MAX_QUOTED = 2  # limit on the lines quoted from a cause, and on unexplained errors


def finish_findings(
    data: ClusterData,
    claims: Sequence[Finding],
    edges: Sequence[Edge],
    order: Sequence[int],
    rules: Mapping[str, Rule],
) -> list[Finding]:
    """Return the finished findings for the claim numbers in `order`."""
    monitors = {edge.source: claims[edge.target] for edge in edges if edge.relation == Relation.PRECEDING_MONITOR}
    findings = []
    for number in order:
        finding = _with_monitor(data, claims[number], monitors.get(number))
        if (cause := finding.links.caused_by) is not None:
            finding = _with_mention_of(claims[cause], finding, rules[finding.rule])
        findings.append(with_misspelt_node(data, finding))
    for addition in (_with_card_fault, _with_fence_race, _with_lost_quorum):
        _add_once(data, findings, addition)
    for index, finding in enumerate(findings[:_MAX_WITH_ERRORS]):
        if finding.confidence != CERTAIN:
            errors = islice(_unexplained_errors(data, finding, findings), _MAX_QUOTED)
            findings[index] = finding.reworded(parts=(*finding.wording.parts, *errors))
    return [_finish_finding(data, with_impact(data, with_changes(data, finding))) for finding in findings]


def with_repeats(
    data: ClusterData, findings: Mapping[int, Finding], claims: Sequence[Finding], edges: Sequence[Edge]
) -> list[Finding]:
    """Add to each merged finding those on its earlier incidents.  `findings` are keyed by their claims' numbers."""
    monitors = {edge.source: claims[edge.target] for edge in edges if edge.relation == Relation.PRECEDING_MONITOR}
    merged = [(time, edge) for edge in edges if edge.relation == Relation.RECURS and (time := claims[edge.target].time)]
    repeats: dict[int, list[Finding]] = {number: [] for number in findings}
    for _, (source, _, target) in sorted(merged, key=itemgetter(0))[-_MAX_REPEATS:]:
        repeat = _with_monitor(data, claims[target], monitors.get(target))
        repeats[source].append(_finish_finding(data, with_impact(data, with_changes(data, repeat))))
    return [
        finding.with_links(finding.links._replace(repeats=tuple(repeats[number])))
        for number, finding in findings.items()
    ]


def _unexplained_errors(data: ClusterData, finding: Finding, findings: Sequence[Finding]) -> Iterator[Part]:
    """Yield pasted error lines that no finding quotes. The cause is often in a message that no rule recognizes."""
    explaining = (other for other in findings if other is not finding and other.confidence != POSSIBLE)
    quoted = {(line.file, line.line) for other in explaining for line in other.evidence}
    quoted |= {(line.file, line.line) for part in finding.wording.parts for line in part.proof}
    mentioned = [*_decided_words(finding), finding.cause, *(part.sentence for part in finding.wording.parts)]
    min_clarity = Clarity.REASON if finding.symptom and finding.confidence != CAUSE_UNKNOWN else Clarity.TROUBLE
    resource, node = (base_name(finding.resource), finding.node) if finding.resource else (NO_RESOURCE, None)
    for line in leads_of(data, Trouble(TroubleKind.MESSAGE, resource, node)):
        if _finding_concerned(line.text, findings) is not finding or _is_on_other_subject(data, finding, line):
            continue
        is_new = line.source not in quoted and not is_mentioned(line.words, *mentioned)
        is_clear, min_clarity = (
            line.clarity >= min_clarity and _ERROR_WORDS.search(f"{line.speaker} {line.text}"),
            Clarity.REASON,
        )
        mentioned.append(line.words)
        if is_new and is_clear:
            yield also_relevant(line.speaker, line.words, quotes(data, [line.source]))


def _is_on_other_subject(data: ClusterData, finding: Finding, line: ProgramMessage) -> bool:
    """Say whether a line of a system log is the kernel's own affair, or beside a lost node an ordinary program's."""
    if line.speaker == "kernel":
        return finding.resource is not None and not can_hinder_resource(line.words)
    is_of_system_log = data.fields_of(line.text).node is not None and line.speaker not in CLUSTER_DAEMONS
    kinds = {fact_with_id(data, fact_id).kind for fact_id in finding.claim.facts}
    is_logged_beside_loss = is_of_system_log and FactKind.ABSENT in kinds
    return is_logged_beside_loss and not concerns_machine(line.speaker, line.words)


def _finding_concerned(line: str, findings: Sequence[Finding]) -> Finding:
    """Return the best finding on a trouble whose resource a line names, or else whose node.  Failing that, the first."""
    troubles = [each for each in findings[:_MAX_WITH_ERRORS] if each.severity == findings[0].severity]
    by_resource = (each for each in troubles if each.resource and has_name(line, base_name(each.resource)))
    by_node = (each for each in troubles if each.node and has_name(line, each.node))
    return next(chain(by_resource, by_node, findings))


def _decided_words(finding: Finding) -> list[str]:
    """Return the subject and the chosen cause, which the explanation need not repeat."""
    return [*filter(None, (finding.resource, finding.node)), *finding.claim.chosen_clauses]


def _add_once(
    data: ClusterData, findings: list[Finding], addition: Callable[[ClusterData, Finding], Finding | None]
) -> None:
    """Apply a cluster-wide addition to the first finding that accepts it."""
    for index, finding in enumerate(findings):
        if (extended := addition(data, finding)) is not None:
            findings[index] = extended
            return


def _finish_finding(data: ClusterData, finding: Finding) -> Finding:
    """Assemble a finding's explanation, remove duplicate evidence, and adapt its commands to the cluster."""
    distinct: list[Part] = []
    for part in (Part(Aspect.CAUSE, finding.cause, is_details=True), *finding.wording.parts):
        earlier_words = filter(None, (earlier.words for earlier in distinct))
        is_quoted_already = part.words and is_mentioned(part.words, *earlier_words)
        if part not in distinct and not is_quoted_already:
            distinct.append(part)
    parts = tuple(part for aspect in Aspect for part in distinct if part.aspect is aspect and part.sentence)
    failed = (failed_facts(data)[failure] for failure in explained_failures(data, finding))
    finished = (
        with_shown_confidence(with_explained_facts(finding, failed))
        ._replace(
            evidence=tuple(dict.fromkeys((*finding.evidence, *(line for part in parts for line in part.proof)))),
            steps=finished_steps(data, finding),
            checks=finished_checks(data, finding),
        )
        .reworded(
            cause=Phrase.joined(
                part.sentence for part in parts if part.words not in finding.claim.reasoning.quoted_messages
            ),
            parts=parts,
        )
    )
    return with_trigger_ids(data, finished)


def _with_monitor(data: ClusterData, start: Finding, monitor: Finding | None) -> Finding:
    """Add to a failed start the failed monitor that made the cluster restart the resource."""
    if monitor is None or not monitor.claim.facts:
        return start
    failed = fact_with_id(data, monitor.claim.facts[0])
    sentence = Phrase("{failure}, for the same reason.", failure=describe_start([failed]).text)
    part = Part(Aspect.IMPACT, sentence, monitor.evidence, facts=(failed.id,))
    start = in_place_of(start, monitor)
    claim = start.claim._replace(
        reasoning=start.claim.reasoning._replace(trouble_id=monitor.claim.reasoning.trouble_id),
        failures=(*start.claim.failures, *monitor.claim.failures),
    )
    start = start._replace(time=monitor.time, claim=claim)
    return start.reworded(parts=(part, *start.wording.parts))


def _with_mention_of(cause: Finding, effect: Finding, rule: Rule) -> Finding:
    """Add a sentence on the finding that caused it, unless it quotes that already.  Its own decision stands."""
    if cause.evidence and cause.evidence[0] in effect.evidence:
        return effect
    if rule.follows_fencing:
        sentence = Phrase("Most likely reason for the fencing: {why}.", why=cause.title)
    elif effect.is_cause_certain:  # the link is less sure than the finding
        sentence = Phrase("Related finding: {why}.", why=cause.title)
    else:
        sentence = Phrase("Most likely cause: {why}.", why=cause.title)
        if effect.claim.depth is Depth.STATE:  # it only says that the files do not show why
            effect = effect.reworded(
                parts=tuple(each for each in effect.wording.parts if each.aspect is not Aspect.OPEN)
            )
    mention = Part(Aspect.CAUSE, sentence, cause.evidence[:_MAX_QUOTED], claim=cause.number)
    return effect.reworded(parts=(mention, *effect.wording.parts))


def _with_card_fault(data: ClusterData, finding: Finding) -> Finding | None:
    """Add a network card fault from a pasted excerpt to a finding about lost nodes or quorum; None if not applicable."""
    topic = finding.claim.topic
    # A node with a dead card loses quorum, and its status may show no more than that nothing starts.
    concerns_network = topic in _NETWORK_TOPICS or (topic == Topic.HELD_BACK and is_blocked_by_lost_quorum(data))
    card = pasted_card_fault(data) if concerns_network else None
    if card is None:
        return None
    if card.lines[0] in finding.evidence:
        return finding
    sentence = Phrase(
        "The kernel on {node|the node} reports a likely cause: {fault}.", node=card.node, fault=card.fault
    )
    parts = (*finding.wording.parts, Part(Aspect.CAUSE, sentence, tuple(card.lines)))
    finding = finding._replace(steps=(*finding.steps, *card.remedy))
    return finding.reworded(parts=parts)


def _with_fence_race(data: ClusterData, finding: Finding) -> Finding | None:
    """Add a warning to a network finding if two nodes decided to fence each other and the result is unknown."""
    if finding.claim.topic != Topic.NETWORK or fencings(data):
        return None
    planned = {(event.writer, event.node): event for event in events_of(data, "fencing-scheduled")}
    mutual = (node for writer, node in planned if node != writer and (node, writer) in planned)  # a DC may fence itself
    rivals = list(filter(None, mutual))
    sentence = Phrase(
        "{nodes} decided to fence each other. In such a fence race both can be powered off, unless one has a delay.",
        nodes=listed(rivals),
    )
    parts = [Part(Aspect.MEANING, sentence)] if rivals else []
    finding = finding._replace(evidence=(*finding.evidence, *quotes(data, planned.values())))
    return finding.reworded(parts=(*finding.wording.parts, *parts))


def _with_lost_quorum(data: ClusterData, finding: Finding) -> Finding | None:
    """Add the loss of quorum to a finding about absent nodes; None if not applicable."""
    if finding.claim.scope.includes_quorum:
        return finding
    if finding.claim.topic not in _NETWORK_TOPICS or not is_blocked_by_lost_quorum(data):
        return None
    return with_explained_facts(finding, present_state(data).facts(FactKind.NO_QUORUM))


def with_misspelt_node(data: ClusterData, finding: Finding) -> Finding:
    """Add a constraint with a misspelt node to a finding about held-back resources, with its correction as the first step."""
    if finding.claim.topic != Topic.HELD_BACK or not has_node_list(data):
        return finding
    names = {name for name in (finding.resource, *finding.claim.resources) if name}
    names |= {parent.id for name in names for parent in parents_of(data, name)}
    typo = next(misspelt_preferences(data, names), None)
    if typo is None:
        return finding
    constraint = typo.constraint
    sentence = Phrase(
        "The constraint {constraint} names {name}, which is not a node of this cluster: most likely a typo for {node}.",
        constraint=constraint.id or constraint.text,
        name=constraint.node,
        node=typo.node,
    )
    part = Part(Aspect.CAUSE, sentence, quotes(data, [constraint.source]))
    others = (step for step in finding.steps if step.key != typo.step.key)
    finding = finding._replace(steps=(typo.step, *others))
    return finding.reworded(parts=(part, *finding.wording.parts))
