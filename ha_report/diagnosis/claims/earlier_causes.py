"""Gives a claim the cause that an earlier bundle shows: that bundle saw the nodes before they were repaired."""

from collections.abc import Callable, Iterator, Sequence
from itertools import islice

from ha_report.cluster.cluster_data import ClusterData, EarlierBundle
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.time_tolerances import ONE_MOMENT
from ha_report.common.phrases import format_date_time
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact
from ha_report.knowledge.confidence import rank_of
from ha_report.results.claim import Basis, EarlierDecision, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import StepKind

ClaimsOf = Callable[[ClusterData], Sequence[Finding]]
_CONSEQUENCES = (Aspect.IMPACT, Aspect.MEANING)  # the whole history knows them better


def with_earlier_cause(data: ClusterData, finding: Finding, claims_of: ClaimsOf) -> Finding:
    """Return the claim with the best cause that any bundle gives its trouble.  Its facts stay."""
    if not _is_on_trouble(finding) or finding.claim.topic is Topic.HELD_BACK:
        return finding
    fact = fact_with_id(data, finding.claim.facts[0])
    offers = (
        (position, earlier)
        for position, bundle in _witnesses(data, fact, finding.claim.over_us)
        for earlier in claims_of(bundle.data)
        if earlier.claim.topic is finding.claim.topic and _explains(bundle.data, earlier, fact)
    )
    best = min(offers, key=lambda offer: _strength(offer[1]), default=None)
    if best and _is_better(best[1], finding):
        finding = _with_cause_of(data, finding, *best)
    return finding.reworded(
        parts=(*finding.wording.parts, *islice(_waits_in_recovery(data, finding, fact, claims_of), 1))
    )


def _waits_in_recovery(data: ClusterData, finding: Finding, fact: Fact, claims_of: ClaimsOf) -> Iterator[Part]:
    """Yield what held up the recovery from a past failure.  Only a bundle of that moment shows it."""
    over_us = finding.claim.over_us
    if over_us is None or not finding.claim.failures:
        return
    during = (bundle for _, bundle in _witnesses(data, fact, over_us) if bundle.time_us <= over_us)
    for bundle in during:
        for earlier in claims_of(bundle.data):
            is_explained_wait = earlier.claim.at_end.is_pending and earlier.basis.names_cause
            if is_explained_wait and earlier.resource == finding.resource:
                time = format_date_time(bundle.time_us)
                sentence = Phrase("As of {time}: {finding}.", time=time, finding=earlier.title)
                yield Part(Aspect.CAUSE, sentence, data.series.citing_kept_files(earlier.evidence))


def _is_on_trouble(finding: Finding) -> bool:
    return bool(finding.claim.facts and finding.claim.reasoning.trouble_id)


def _witnesses(data: ClusterData, fact: Fact, over_us: int | None) -> Iterator[tuple[int, EarlierBundle]]:
    """Yield the bundles that were collected during a trouble, and the first after it."""
    for position, bundle in enumerate(data.series.earlier):
        if bundle.time_us + ONE_MOMENT >= fact.span[0]:
            yield position, bundle
            if over_us is not None and bundle.time_us > over_us:
                return


def _explains(then: ClusterData, finding: Finding, fact: Fact) -> bool:
    """Say whether a claim on an earlier bundle is about a fact of the whole history."""
    if not _is_on_trouble(finding):
        return False
    own = fact_with_id(then, finding.claim.facts[0])
    if (own.kind, own.resource, own.node, own.operation) != (fact.kind, fact.resource, fact.node, fact.operation):
        return False
    if own.time_us is None or fact.time_us is None:
        return False
    return abs(own.time_us - fact.time_us) <= ONE_MOMENT


def _strength(finding: Finding) -> tuple[int, int]:
    """Return a sort key that puts the best proved cause first."""
    return list(Basis).index(finding.basis), rank_of(finding.confidence)


def _is_better(earlier: Finding, finding: Finding) -> bool:
    """Say whether an earlier cause is better proved; or as well, for a failure that is over, and so nearer to it."""
    if _strength(earlier) != _strength(finding):
        return _strength(earlier) < _strength(finding)
    return bool(finding.claim.failures) and finding.claim.over_us is not None


def _with_cause_of(data: ClusterData, finding: Finding, position: int, earlier: Finding) -> Finding:
    reasoning = earlier.claim.reasoning._replace(
        trouble_id=finding.claim.reasoning.trouble_id,
        earlier=EarlierDecision(position, earlier.claim.reasoning.trouble_id),
    )
    parts = [part._replace(facts=()) for part in earlier.wording.parts if part.aspect not in _CONSEQUENCES]
    if earlier.basis is Basis.CONFIRMED:
        time = format_date_time(data.series.earlier[position].time_us)
        parts.append(Part(Aspect.CAUSE, Phrase("This is from the bundle of {time}.", time=time)))
    cited = data.series.citing_kept_files
    finding = _with_fitting_steps(data, finding, earlier)
    decided = earlier._replace(
        severity=finding.severity,
        time=finding.time,
        steps=finding.steps,
        checks=finding.checks,
        evidence=cited(earlier.evidence),
        claim=finding.claim._replace(depth=earlier.claim.depth, reasoning=reasoning),
        links=finding.links,
    )
    return decided.reworded(
        outcome=finding.wording.outcome,
        gist=cited(earlier.wording.gist),
        parts=(*map(cited, parts), *(part for part in finding.wording.parts if part.aspect in _CONSEQUENCES)),
    )


def _with_fitting_steps(data: ClusterData, finding: Finding, earlier: Finding) -> Finding:
    """Keep an earlier cure that may still be needed, and end the search for the proved cause of what is over."""
    cure = earlier.claim.repair.cure
    # The service is still down, and no later look at the node could have shown a repair.
    needs_cure = cure and finding.claim.outages and not _was_examined_again(data, finding)
    if needs_cure:
        kept = (step for step in finding.steps if step in earlier.steps and step not in cure)
        claim = finding.claim._replace(repair=finding.claim.repair._replace(cure=cure))
        needed = {*cure, *kept}
        steps = [step for step in earlier.steps if step in needed]
        steps += [step for step in finding.steps if step.is_clean_up and step not in needed]
        return finding._replace(steps=tuple(steps), claim=claim)
    if earlier.is_cause_certain and finding.claim.over_us is not None:
        return finding._replace(steps=tuple(step for step in finding.steps if step.kind is not StepKind.SEARCH))
    return finding


def _was_examined_again(data: ClusterData, finding: Finding) -> bool:
    return finding.node is None or bool(system_of(data, finding.node).paths)
