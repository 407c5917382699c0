"""Finds the troubles with which an incident began, and the finding that explains them.

One fault often shows as several troubles: a pulled cable gives a broken link, a split and a lost node.  Each is a
*sign* of the fault, and together they are the *onset* of the incident. (`fact.onset` is something else: how the absence
of a node began.)
"""

from collections.abc import Iterable, Sequence
from itertools import dropwhile
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.fence_devices import fence_devices
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, ROUNDING, SETTLED
from ha_report.common.time_bounds import is_later
from ha_report.common.times import microseconds
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import Operation
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.claim_subjects import involves_node_loss
from ha_report.incidents.model import Incident, first_of_kind, of_kind
from ha_report.knowledge.confidence import rank_of
from ha_report.results.claim import Basis, Depth, Topic
from ha_report.results.finding import SEVERITIES, Finding

_LOSSES_OF_CONTACT = (
    FactKind.LINK_DOWN, FactKind.PING_LOST, FactKind.HUNG, FactKind.DAEMON_DIED, FactKind.SPLIT, FactKind.ABSENT,
)  # fmt: skip
_FENCINGS = (FactKind.FENCING_REQUESTED, FactKind.FENCED, FactKind.FENCING_CONFIRMED)


def is_fencing(fact: Fact) -> bool:
    """Say whether a trouble is a step of a fencing that did not fail."""
    return fact.kind in _FENCINGS or fact.onset is Onset.FENCED


def is_spontaneous(trouble: Fact) -> bool:
    """Say whether `trouble` is a failed monitor or a loss of contact, which no action of the cluster brings about."""
    return trouble.kind in _LOSSES_OF_CONTACT or trouble.operation is Operation.MONITOR


def onset_of(data: ClusterData, incident: Incident) -> list[Fact]:
    """Return the first trouble of `incident`, followed by the other signs of the same fault.

    - If the first trouble is a fencing, the files do not show what called for it.  The fencing itself is then the
      fault, and its further steps are the signs.
    - Otherwise the signs are the troubles within SETTLED of the first that pass `_is_sign_of`, such as the split after
      a broken link.  A second, separate loss of a node is left out.
    """
    if not incident.troubles:
        return []
    later = iter(_from_first_fault(data, incident))
    first = next(later)
    if is_fencing(first):
        return _fencing_steps(first, later)
    signs = [first]
    for fact in later:
        if order_of(fact) > order_of(first) + SETTLED:
            break
        if _is_sign_of(first, fact):
            signs.append(fact)
    loss = first_of_kind(signs, FactKind.ABSENT)
    if loss is None:
        return signs
    return [fact for fact in signs if not _is_further_loss(loss, fact)]


def _from_first_fault(data: ClusterData, incident: Incident) -> Sequence[Fact]:
    """Return the troubles of `incident`, without the failures of fence devices that precede the cause of an outage.

    A fence device serves no client.  Its failure can hold up the recovery from a later fault, but interrupts nothing.
    """
    if not incident.outages:
        return incident.troubles
    devices = fence_devices(data)
    rest = list(dropwhile(lambda fact: fact.kind is FactKind.FAILED and fact.resource in devices, incident.troubles))
    has_outage = any(not set(devices).issuperset(outage.parts) for outage in incident.outages)
    has_own_fault = bool(rest) and is_spontaneous(rest[0])
    return rest if has_outage and has_own_fault else incident.troubles


def _fencing_steps(first: Fact, later: Iterable[Fact]) -> list[Fact]:
    """Return `first` and the `later` steps of that fencing, up to another trouble or a second loss of the node."""
    steps = [first]
    has_left = first.kind is FactKind.ABSENT
    for fact in later:
        if not _continues_fencing(first, fact):
            break
        if fact.kind is FactKind.ABSENT:
            if has_left and fact.onset in (Onset.ABRUPT, Onset.LOST):
                break
            has_left = True
        steps.append(fact)
    return steps


def _is_further_loss(loss: Fact, fact: Fact) -> bool:
    """Say whether `fact` is a separate loss, of another node or of the same node again, clearly after `loss`."""
    if fact.kind is not FactKind.ABSENT:
        return False
    is_other = fact.node != loss.node or fact.onset is loss.onset
    return is_other and is_later(fact.begin.earliest_us, order_of(loss) + ROUNDING)


def _continues_fencing(first: Fact, fact: Fact) -> bool:
    """Say whether `fact` continues the fencing begun by `first`: a result, a failed attempt, or the node's exit."""
    return fact.node == first.node and (is_fencing(fact) or fact.kind in (FactKind.FENCING_FAILED, FactKind.ABSENT))


def _is_sign_of(first: Fact, fact: Fact) -> bool:
    """Say whether `fact`, a trouble soon after `first`, is a sign of the same fault.

    - If `first` is a failed operation, a sign must be on the same node.  It is either a hang, or the same operation
      failing for another resource at about the same time, as happens when a disk is full.
    - After any other trouble, each loss of contact is a sign, unless a fencing caused it.
    """
    if first.kind is not FactKind.FAILED:
        return fact.kind in _LOSSES_OF_CONTACT and not is_fencing(fact)
    if fact.node != first.node:
        return False
    is_simultaneous = first.time_us is not None and order_of(fact) - order_of(first) <= APPROXIMATE_TIME
    is_same_operation = first.operation is not None and fact.operation is first.operation
    # One fault of the node, such as a full disk, makes the same operation fail for several resources at once.
    failed_alike = is_simultaneous and is_same_operation and fact.resource != first.resource
    return failed_alike or fact.kind is FactKind.HUNG


def explanatory_findings(findings: Sequence[Finding]) -> list[Finding]:
    """Return the `findings` that can explain an incident, the best first, regardless of the findings' ranks."""
    explanatory = sorted(filter(_is_explanatory, findings), key=_order_in_time)
    return sorted(explanatory, key=_weakness)  # equally good ones stay in order of time


def _is_explanatory(finding: Finding) -> bool:
    """Say whether `finding` can explain an incident.

    Risks, known bugs and missing files cannot, nor can a warning in the log whose meaning is unknown.
    """
    if finding.claim.is_about_future or finding.claim.topic is Topic.MISSING_DATA:
        return False
    return finding.severity == "error" or finding.claim.depth < Depth.QUOTATION


def is_harmless_hold(finding: Finding) -> bool:
    """Say whether `finding` only notes a setting, such as a standby or a ban, that keeps nothing down."""
    return finding.severity == "notice" and finding.claim.topic is Topic.HELD_BACK and not finding.claim.outages


class _Weakness(NamedTuple):
    """The sort key of explanations: the lowest is the best, and an earlier field counts for more."""

    severity_rank: int
    is_about_setting: bool  # rather than about a failure
    keeps_nothing_down: bool
    is_mere_quotation: bool
    lacks_basis: bool
    is_merely_near: bool  # it has neither a basis nor a fact of the trouble
    confidence_rank: int


def _weakness(finding: Finding) -> _Weakness:
    return _Weakness(
        severity_rank=SEVERITIES.index(finding.severity),
        is_about_setting=finding.claim.topic is Topic.HELD_BACK,
        keeps_nothing_down=not finding.claim.outages,
        is_mere_quotation=finding.claim.depth is Depth.QUOTATION,
        lacks_basis=finding.basis is Basis.NONE,
        is_merely_near=finding.basis is Basis.NONE and not finding.claim.facts,
        confidence_rank=rank_of(finding.confidence),
    )


def _order_in_time(finding: Finding) -> tuple[int, int]:
    time_us = microseconds(finding.time) if finding.time else END_OF_TIME
    return time_us, finding.number or 0


def fault_finding(data: ClusterData, incident: Incident, findings: Sequence[Finding]) -> Finding | None:
    """Return the root cause of the best of `findings` on how `incident` began, or None.

    The best has the lowest `_weakness`.  Among equals, one that involves the loss of a node wins, and then the
    earliest.
    """
    explanatory = (each for each in explanatory_findings(findings) if not is_harmless_hold(each))
    candidates = [each for each in explanatory if is_about_fault(data, incident, each)]
    if not candidates:
        return None
    best = _weakness(candidates[0])
    for candidate in candidates:
        is_equally_good = _weakness(candidate) == best
        if is_equally_good and involves_node_loss(data, candidate):
            return root_of(candidate, findings)
    return root_of(candidates[0], findings)


def root_of(finding: Finding, findings: Sequence[Finding]) -> Finding:
    """Return the root cause of `finding` among `findings`, stopping at the first finding whose own cause is certain."""
    if finding.links.caused_by is None:
        return finding
    untried = {}
    for other in findings:
        if other is finding or other.number is None:
            continue
        untried[other.number] = other
    while finding.links.caused_by in untried and not finding.is_cause_certain:
        finding = untried.pop(finding.links.caused_by)
    return finding


def is_about_fault(data: ClusterData, incident: Incident, finding: Finding) -> bool:
    """Say whether `finding` is about the beginning of `incident`, rather than about a consequence.

    The first rule that applies decides:

    1. An undated daemon error on a node that was fenced is not.
    2. If the files do not show what came first, any finding is.
    3. A finding that cannot explain the onset is not; one that names a sign of the onset is.
    4. A finding on a failed resource is not, if the incident began with a node or the network.
    5. One that names later troubles is only if these are all fencings, and no failed operation began the incident.
    6. One that only reports an outcome, or a pending operation, is not.
    7. Any other is if a recent fact that placed it in the incident is among the incident's first facts.
    """
    onset, signs, troubles = _indexed_troubles(data, incident.number)
    if _may_follow_fencing(incident, finding):
        return False
    if incident.number is None or not _shows_what_came_first(onset):
        return True
    explained = [troubles[fact_id] for fact_id in troubles.keys() & finding.claim.facts]
    named = [fact for fact in explained if fact.id in signs]
    is_after_fencing = any(fact.kind is FactKind.FENCING_NOTIFIED and fact is not onset[0] for fact in explained)
    if is_after_fencing or not any(can_explain(finding, fact) for fact in (onset[0], onset[-1], *named)):
        return False
    if named:
        return True
    is_about_failed_resource = bool(finding.resource) and finding.claim.topic is Topic.FAULT
    if is_about_failed_resource and onset[0].resource is None:  # it began with a node or the network
        return False
    if explained:
        return onset[0].kind is not FactKind.FAILED and all(map(is_fencing, explained))
    # After a failed operation, "web is stopped" without a cause only says how the resource fared afterwards.
    is_mere_outcome = onset[0].kind is FactKind.FAILED and finding.resource and finding.claim.lacks_cause
    if is_mere_outcome or finding.claim.at_end.is_pending:
        return False
    links = finding.links
    recent_facts = set(links.placed_by).difference(links.long_standing)
    return not _opening_facts(data, incident.number).isdisjoint(recent_facts)


def _shows_what_came_first(onset: Sequence[Fact]) -> bool:
    """Say whether the first trouble is a dated event, unlike a node that a status merely lists as offline."""
    return bool(onset) and onset[0].time_us is not None and onset[0].onset is not Onset.UNKNOWN


def _may_follow_fencing(incident: Incident, finding: Finding) -> bool:
    """Say whether `finding` is an undated daemon error that may have come after the node's fencing in `incident`."""
    is_mere_message = finding.claim.topic is Topic.MESSAGE and not finding.claim.facts
    if finding.time or not is_mere_message:
        return False
    fencings = of_kind(incident.troubles, FactKind.FENCED)
    return any(fact.node == finding.node and fact.time_us is not None for fact in fencings)


@per_window
def _opening_facts(data: ClusterData, number: int) -> set[str]:
    """Return the ids of the first troubles of incident `number`, and of the facts that may have begun as early."""
    onset, signs, _ = _indexed_troubles(data, number)
    end_us = order_of(onset[-1]) + SETTLED
    return signs | {fact.id for fact in incidents_of(data)[number - 1].facts if not is_later(fact.time_us, end_us)}


@per_window
def _indexed_troubles(data: ClusterData, number: int | None) -> tuple[list[Fact], set[str], dict[str, Fact]]:
    """Return, for incident `number`, the first troubles, the ids of the first troubles, and all troubles by id.

    Planned work, whose number is None, has no troubles.
    """
    if number is None:
        return [], set(), {}
    incident = incidents_of(data)[number - 1]
    onset = onset_of(data, incident)
    return onset, {fact.id for fact in onset}, {fact.id: fact for fact in incident.troubles}


def can_explain(finding: Finding, trouble: Fact) -> bool:
    """Say whether `finding` is of a kind that can give the cause of `trouble`.

    Some findings mention a trouble of which they are the consequence.  The first rule that applies decides:

    1. A finding that waits for a fencing cannot explain a loss of contact, because the loss came first.
    2. For a finding on a resource that the cluster holds back, see `_can_hold_back`.
    3. A finding on fencing cannot explain a loss of contact either, unless the files do not show how the node left.
    4. Any other finding can.
    """
    if finding.claim.scope.awaits_fencing and trouble.kind in _LOSSES_OF_CONTACT:
        return False
    if finding.claim.topic is Topic.HELD_BACK:
        return _can_hold_back(trouble, finding)
    if finding.claim.topic is Topic.FENCING:
        return trouble.kind not in _LOSSES_OF_CONTACT or trouble.onset is Onset.UNKNOWN
    return True


def _can_hold_back(trouble: Fact, refusal: Finding) -> bool:
    """Say whether `trouble` can be why the cluster refuses a start in the finding `refusal`.

    - A loss of quorum can if it still lasts, and `refusal` is about quorum or states that loss.
    - A lost ping can if it still lasts, or `refusal` refers to it.
    - Of the other troubles, only the absence of a node can, and only if the files do not show how the node left.
    """
    claim = refusal.claim
    if trouble.kind is FactKind.NO_QUORUM:
        is_about_quorum = claim.scope.includes_quorum or trouble.id in claim.stated
        return is_about_quorum and trouble.lasts
    if trouble.kind is FactKind.PING_LOST:
        return trouble.lasts or trouble.id in (*claim.facts, *claim.stated)
    return trouble.onset is Onset.UNKNOWN


def cause_key(finding: Finding) -> tuple[str | None, ...]:
    """Return a key that is equal for findings with the same cause.  A symptom that is merely quoted is not a cause."""
    symptom = None if finding.basis is Basis.QUOTED else finding.symptom
    named_cause = finding.claim.reasoning.faulty_object or symptom
    return finding.resource, named_cause or finding.rule
