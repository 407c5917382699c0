"""Merges claims about the same fault into one finding, if the fault recurred or several nodes report it."""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from itertools import chain

from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData
from ha_report.common.phrases import listed
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import clean_up_step
from ha_report.diagnosis.claims.graph import Claims, Edge, Relation
from ha_report.diagnosis.findings.equal_failures import are_investigated_together, cause_key, is_only_compared
from ha_report.diagnosis.findings.from_failures import cleanup_commands
from ha_report.diagnosis.rule_definition import Rule
from ha_report.facts.all_facts import fact_with_id
from ha_report.history.operations.model import Failure
from ha_report.incidents.all_incidents import are_of_one_incident
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.their_findings import is_asked_for
from ha_report.knowledge.actions import Place
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import commands_in

MergedClaim = tuple[Finding, list[Edge]]  # the merged claim, and an edge to each claim that it replaces


def recurrences(data: ClusterData, claims: Claims, rules: Mapping[str, Rule]) -> Iterator[MergedClaim]:
    """Yield a merged claim for each fault with several claims.

    The latest is kept, since it reflects the current state.
    """
    failed = {
        number: explained_failures(data, finding) if finding.resource and finding.time else []
        for number, finding in claims.items()
    }
    groups: dict[Hashable, list[int]] = defaultdict(list)
    for number in sorted(claims, key=lambda number: _sort_key(claims[number], number)):
        fault = _fault_key(data, claims[number], failed[number], rules[claims[number].rule])
        is_asked = data.asked == ALL_TIMES or is_asked_for(data, claims[number])
        group = groups[fault, is_asked] if fault else []
        if not _is_kept_separate(data, claims, failed, group, number):
            group.append(number)
    for *earlier, latest in groups.values():
        if earlier:
            merged = _merge_claims(claims[latest], [claims[number] for number in earlier])
            merged_failures = [*failed[number] for number in (*earlier, latest)]
            yield (
                _with_cleanups(data, merged, merged_failures),
                [Edge(latest, Relation.RECURS, number) for number in earlier],
            )


def _sort_key(finding: Finding, number: int) -> tuple[int, int]:
    """Return a sort key that puts the claim to keep last. If several nodes report a message, the first is kept."""
    if finding.time is None or finding.claim.topic is Topic.MESSAGE:
        return 0, -number
    return microseconds(finding.time), number


def _is_kept_separate(
    data: ClusterData, claims: Claims, failed: Mapping[int, Sequence[Failure]], group: Sequence[int], number: int
) -> bool:
    """Say whether the rule deliberately kept a claim separate from the claims in `group`.

    Rules already merge a node's identical messages, and the identical failures of one incident.
    """
    finding = claims[number]
    if group and failed[number]:
        earlier, later = failed[group[-1]][0], failed[number][0]
        if finding.claim.over_us and earlier.node != later.node:  # the later title must not tell how the incident began
            return are_of_one_incident(data, earlier, later)
        return are_investigated_together(data, earlier, later)
    return finding.claim.topic is Topic.MESSAGE and any(claims[other].node == finding.node for other in group)


def _fault_key(data: ClusterData, finding: Finding, failed: Sequence[Failure], rule: Rule) -> Hashable | None:
    """Return a key shared by all claims about the same fault, or None if the claim cannot recur."""
    subject = finding.rule, finding.severity, finding.resource, finding.symptom, finding.claim.reasoning.faulty_object
    if failed:
        return subject, cause_key(finding), frozenset((failure.operation, failure.rc) for failure in failed)
    lasts = finding.claim.over_us is None
    message = finding.evidence[0].text.rpartition(": ")[2] if finding.evidence else ""
    if finding.claim.topic is Topic.MESSAGE and finding.node:
        return subject, lasts, message, tuple(command.on(Place.UNKNOWN) for command in commands_in(finding.steps))
    has_identity = finding.node or finding.claim.facts  # a split has facts, but no node
    if not (rule.repeats and has_identity):
        return None
    if not finding.claim.facts:
        return subject, lasts, finding.node, message
    fact = fact_with_id(data, finding.claim.facts[0])
    return subject, lasts, finding.node, fact.kind, fact.initial_specifics, fact.sides


def _merge_claims(latest: Finding, earlier: Sequence[Finding]) -> Finding:
    """Add the facts of the earlier claims to the latest, so that its impact shows how often the fault occurred."""
    latest = in_place_of(latest, *earlier)
    claim = latest.claim
    facts = claim.facts
    other_nodes = [finding.node for finding in reversed(earlier) if finding.node and finding.node != latest.node]
    nodes = [] if facts else other_nodes  # facts name their nodes in the impact
    if nodes:
        note = Phrase("The same was reported on {nodes}, so the steps apply there too.", nodes=listed(nodes))
    elif not facts:
        note = Phrase("It happened {count} times.", count=len(earlier) + 1)
    elif any(map(is_only_compared, earlier)):
        note = Phrase("The first and the latest were investigated; the others have the same result and messages.")
    else:
        note = Phrase("")
    quoted = earlier if nodes else earlier[:1]
    proof = tuple(line for finding in quoted for line in finding.evidence[:1])
    current = [finding for finding in earlier if finding.is_current]
    faulty = (node for finding in (latest, *current) for node in finding.claim.repair.faulty_nodes)
    repair = claim.repair._replace(faulty_nodes=tuple(dict.fromkeys(faulty)))
    is_past = claim.is_past and not current
    claim = claim._replace(nodes=(*claim.nodes, *nodes), is_past=is_past, repair=repair)
    merged = latest._replace(evidence=(*latest.evidence, *proof), claim=claim)
    return merged.reworded(parts=(*latest.wording.parts, Part(Aspect.CAUSE, note, needs_context=True)))


def in_place_of(kept: Finding, *dropped: Finding) -> Finding:
    """Return `kept` with the facts and incidents of the `dropped` findings, too."""
    findings = kept, *dropped
    links = [finding.links for finding in findings]
    opening = {fact_id for each in links for fact_id in each.placed_by if fact_id not in each.long_standing}
    joined = kept.links._replace(
        placed_by=_union(each.placed_by for each in links),
        long_standing=tuple(
            fact_id for fact_id in _union(each.long_standing for each in links) if fact_id not in opening
        ),
        incidents=tuple(sorted({*each.incidents for each in links})),
    )
    claim = kept.claim._replace(facts=_union(finding.claim.facts for finding in findings))
    return kept._replace(claim=claim, links=joined)


def _union(groups: Iterable[tuple[str, ...]]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(chain.from_iterable(groups)))


def _with_cleanups(data: ClusterData, finding: Finding, merged_failures: Sequence[Failure]) -> Finding:
    """Return a claim with the clean-ups that its earlier failures still need."""
    clean_up = next((step for step in reversed(finding.steps) if step.is_clean_up), None)
    if clean_up is None:
        return finding
    resource_failures = (failure for failure in merged_failures if failure.resource == merged_failures[-1].resource)
    present = {*command.actions for command in commands_in(finding.steps)}
    missing = [command for command in cleanup_commands(data, resource_failures) if command.action not in present]
    if not missing:
        return finding
    extended = clean_up_step(*missing, *clean_up.commands)
    return finding._replace(steps=tuple(extended if step is clean_up else step for step in finding.steps))
