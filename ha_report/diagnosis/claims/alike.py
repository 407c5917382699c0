"""Makes one finding of the claims on many resources that failed alike.

Each resource has been investigated by itself. Claims are alike only if they then say the same and ask for the same,
apart from the resource's name, so the first can stand for all.
"""

from collections.abc import Hashable, Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import base_name
from ha_report.common.phrases import abbreviated_list
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import clean_up_step, same_for_others_step
from ha_report.diagnosis.claims.graph import Claims, Edge, Relation
from ha_report.diagnosis.claims.recurrences import MergedClaim, in_place_of
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Purpose, Step, StepKind, Steps, commands_in, lines_of
from ha_report.wording.alike_failures import MAX_TOLD_APART, failed_alike_sentence


def alike_claims(data: ClusterData, claims: Claims) -> Iterator[MergedClaim]:
    """Yield a merged claim for each large set of resources that failed alike in one incident."""
    for first, *others in _alike_sets(data, claims):
        merged = _merged(claims[first], [claims[number] for number in others])
        yield merged, [Edge(first, Relation.ALIKE, number) for number in others]


def failures_explained_alike(data: ClusterData, claims: Claims) -> frozenset[str]:
    """Return the ids of the failures that have the known cause of the first resource in their set."""
    explained = {number: finding for number, finding in claims.items() if finding.is_explained}
    return frozenset(
        {*claims[number].claim.failures for _, *others in _alike_sets(data, explained) for number in others}
    )


def _alike_sets(data: ClusterData, claims: Claims) -> Iterator[list[int]]:
    numbers = [number for number, finding in claims.items() if _is_on_own_failures(data, finding)]
    for candidates in grouped(numbers, lambda number: _conclusion(data, claims[number])).values():
        if len(candidates) <= MAX_TOLD_APART:
            continue
        for alike in grouped(candidates, lambda number: _texts(claims[number])).values():
            if len({claims[number].resource for number in alike}) > MAX_TOLD_APART:
                yield alike


def _is_on_own_failures(data: ClusterData, finding: Finding) -> bool:
    """Say whether a claim is on failures of one resource alone, in one incident at most."""
    if finding.claim.resources or len(finding.links.incidents) > 1:
        return False
    failed = {failure.resource for failure in explained_failures(data, finding)}
    return finding.resource is not None and failed == {base_name(finding.resource)}


def _conclusion(data: ClusterData, finding: Finding) -> Hashable:
    claim = finding.claim
    cause = finding.rule, finding.symptom, finding.confidence, finding.basis, claim.reasoning.faulty_object
    place = finding.node, claim.nodes, claim.repair.faulty_nodes, finding.links.incidents
    state = finding.is_current, claim.over_us is None, bool(claim.outages), claim.was_survived, claim.at_end
    agents = frozenset(failure.agent for failure in explained_failures(data, finding))
    return agents, cause, place, state, claim.repair.awaited_failures


def _texts(finding: Finding) -> Hashable:
    """Return all that a claim says and asks for, without the name of its resource."""
    sentences = (part.sentence for part in finding.wording.parts if not part.names_peers)
    text = "\n".join((finding.title, finding.cause, finding.wording.outcome or "", *sentences, *finding.remedy))
    return text.replace(str(finding.resource), "\0"), tuple((step.kind, step.purpose) for step in finding.steps)


def _merged(first: Finding, others: Sequence[Finding]) -> Finding:
    names = list(dict.fromkeys(str(finding.resource) for finding in others))
    merged = in_place_of(first, *others)
    claim = merged.claim._replace(
        resources=tuple(map(base_name, names)),
        alike=tuple(names),
        failures=tuple(failure for finding in (first, *others) for failure in finding.claim.failures),
        outages=tuple(sorted({*finding.claim.outages for finding in (first, *others)})),
        over_us=first.claim.over_us and max(finding.claim.over_us or 0 for finding in (first, *others)),
    )
    merged = merged._replace(claim=claim, steps=_steps_for_all(first, others, names))
    alike = failed_alike_sentence(abbreviated_list(names), str(first.resource))
    is_told = any(part.names_peers for part in first.wording.parts)
    part = Part(Aspect.CAUSE, Phrase("{sentence}.", sentence=alike), addition="" if is_told else None)
    return merged.reworded(parts=(part, *first.wording.parts))


def _steps_for_all(first: Finding, others: Sequence[Finding], names: Sequence[str]) -> Steps:
    """Return the repair of the first resource, a step to repeat it if it names that resource, and all clean-ups."""
    steps = list(first.steps)
    position = next((index for index, step in enumerate(steps) if step.is_clean_up), len(steps))
    if position < len(steps):
        clean_ups = (finding.steps[position] for finding in (first, *others))
        steps[position] = clean_up_step(*commands_in(clean_ups)).in_place_of(steps[position])
    pairs = zip(first.steps, others[0].steps, strict=True)
    own = [step for step, other in pairs if not step.is_clean_up and lines_of([step]) != lines_of([other])]
    if own:
        repeat = same_for_others_step(names, str(first.resource), first.node)
        steps.insert(position, _in_role_of(repeat, own))
    return tuple(steps)


def _in_role_of(repeat: Step, steps: Sequence[Step]) -> Step:
    """Give `repeat` the kind and purpose of the `steps` that it stands for, so that a search does not become a repair."""
    repairs = [step for step in steps if step.purpose is not Purpose.PREVENT] or steps
    kinds = {step.kind for step in repairs}
    return replace(repeat, kind=kinds.pop() if len(kinds) == 1 else StepKind.TASK, purpose=repairs[0].purpose)
