"""Finds the facts that followed from others: the outages, bans and fencings of a failure, an absence or a split."""

from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import constraint_edges, linked_resources
from ha_report.cluster.configured_tolerances import one_fencing_us
from ha_report.cluster.event_lookups import TimeIndex
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import (
    CAUSE_TO_SPLIT,
    CLOCK_SKEW,
    LONG_TRANSITION,
    LONGEST_BOOT,
    NEW_MEMBERSHIP,
    SETTLED,
)
from ha_report.facts.all_facts import facts_during, facts_following, facts_of, facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_failures import failed_facts
from ha_report.facts.of_fencing import request_facts, result_facts
from ha_report.facts.seen_spans import seen_span
from ha_report.facts.specifics import Operation, StopCause
from ha_report.history.operations.fenced_for_failure import decision_to_fence
from ha_report.history.stop_causes import shutdown_request_us, was_decided_before
from ha_report.history.waiting_resources import waiting_for

OUTAGES = (FactKind.DOWN, FactKind.UNSEEN, FactKind.NOT_PROMOTED)
TRANSFERS = (FactKind.MOVED, FactKind.RESTARTED)
FENCING_RESULTS = (FactKind.FENCED, FactKind.FENCING_FAILED, FactKind.FENCING_CONFIRMED)
_SCHEDULER_CAUSES = (StopCause.DEPENDENCY, StopCause.PLACEMENT, None)


def with_effects(data: ClusterData, causes: Iterable[Fact]) -> list[Fact]:
    """Return facts and all that followed from them, directly or not, in order of time."""
    by_id = {fact.id: fact for fact in causes}
    queue = list(by_id.values())
    for fact in queue:
        if fact.kind not in _EFFECT_FINDERS:
            continue
        for effect in _EFFECT_FINDERS[fact.kind](data, fact):
            if effect.id not in by_id:
                by_id[effect.id] = effect
                queue.append(effect)
    return sorted(queue, key=order_of)


def is_recovery(data: ClusterData, fact: Fact) -> bool:
    """Say whether a fact ended in a recovery: a split or a broken link also ends when a node goes down."""
    if fact.end is None or fact.end.latest_us is None:
        return False
    if fact.kind is FactKind.ABSENT:
        return True
    nodes = {fact.node, *fact.others, *(node for side in fact.sides for node in side)}
    span = (fact.end.earliest_us or fact.end.latest_us) - CLOCK_SKEW, fact.end.latest_us + CLOCK_SKEW
    absences = facts_during(data, span, FactKind.ABSENT, FactKind.FENCED)
    return not any(
        absence.node in nodes and (order_of(absence) >= span[0] or absence.span[1] > span[1] + NEW_MEMBERSHIP)
        for absence in absences
    )


def _effects_of_failure(data: ClusterData, failure: Fact) -> Iterator[Fact]:
    """Yield what a failure led to, and the outage that it prolonged."""
    yield from facts_following(
        data, failure, *OUTAGES, FactKind.BANNED, FactKind.HELD, FactKind.STANDBY, FactKind.FENCING_REQUESTED
    )
    if failure.resource:
        for outage in _outages_of(data, failure.resource).overlapping(*failure.span):
            if not outage.is_intended and (failure.time_us is not None or outage.lasts):
                yield outage
    if failure.time_us and (_is_unblocked_stop(data, failure) or failure.id in _blamed_for_fencing(data)):
        span = failure.time_us, failure.span[1] + one_fencing_us(data)
        fencings = facts_during(data, span, FactKind.FENCING_REQUESTED, *FENCING_RESULTS)
        yield from [fact for fact in fencings if fact.node == failure.node][:1]


def _effects_of_outage(data: ClusterData, outage: Fact) -> Iterator[Fact]:
    """Yield how an outage ended and, if its resource failed, the outages of the resources that need it."""
    yield from facts_following(data, outage, *TRANSFERS, FactKind.HELD)
    if outage.lasts and outage.stop_cause is not StopCause.DEPENDENCY:
        yield from _outages_of_dependents(data, outage)
    if outage.stop_cause is not StopCause.FAILURE:
        return
    needed = outage.resource if constraint_edges(data) else None
    if dependents := _dependent_outages(data).get(needed):
        yield from dependents.overlapping(*seen_span(data, outage))


def _outages_of_dependents(data: ClusterData, fact: Fact) -> Iterator[Fact]:
    if fact.resource is None or not fact.lasts:
        return
    for edge in waiting_for(data, fact.resource):
        last = facts_of_resource(data, edge.dependent, FactKind.DOWN)[-1:]
        yield from (outage for outage in last if outage.lasts and not outage.is_intended)


@per_cluster
def _dependent_outages(data: ClusterData) -> dict[str | None, TimeIndex[Fact]]:
    """Return the outages that the scheduler caused, keyed by each resource that the stopped one depends on.

    If no constraints are known, the key None has the outages that the scheduler attributed to a dependency.
    """
    by_dependency: dict[str | None, list[Fact]] = {}
    for outage in facts_of(data, *OUTAGES):
        if outage.resource is None or outage.follows is not None or outage.stop_cause not in _SCHEDULER_CAUSES:
            continue
        if constraint_edges(data):
            for needed in _dependencies_of(data, outage.resource):
                by_dependency.setdefault(needed, []).append(outage)
        elif outage.stop_cause is StopCause.DEPENDENCY:
            by_dependency.setdefault(None, []).append(outage)
    return {
        needed: TimeIndex(facts, lambda fact: (order_of(fact), order_of(fact)))
        for needed, facts in by_dependency.items()
    }


def _effects_of_absence(data: ClusterData, absence: Fact) -> Iterator[Fact]:
    yield from facts_following(data, absence, *OUTAGES, FactKind.FENCING_REQUESTED, *FENCING_RESULTS, FactKind.BOOTED)
    yield from _facts_begun_during(data, absence, FactKind.NO_QUORUM)
    if absence.onset is not Onset.REQUEST:  # a node that shuts down stops its resources first
        doubles = _facts_begun_during(data, absence, FactKind.RAN_TWICE)
        # A copy of unknown age on another node would reach back into every earlier absence.
        yield from (fact for fact in doubles if fact.begin.earliest_us or fact.node == absence.node)
    if absence.onset in (Onset.REQUEST, Onset.LEFT) and absence.time_us is not None:
        stopped = _outages_begun_between(data, _earliest_shutdown_us(data, absence), absence.time_us + CLOCK_SKEW)
        last_stops = {outage.resource: outage for outage in stopped if outage.node == absence.node}
        requested = (outage for outage in last_stops.values() if outage.stop_cause is StopCause.REQUEST)
        asked_us = shutdown_request_us(data, str(absence.node), absence.time_us) or absence.time_us - SETTLED
        yield from (each for each in requested if not was_decided_before(data, each.resource, order_of(each), asked_us))


def _earliest_shutdown_us(data: ClusterData, absence: Fact) -> int:
    """Return since when a node may have been stopping resources in order to leave: not before it last went away."""
    left_us = order_of(absence)
    first_us = left_us - LONG_TRANSITION
    absences = facts_during(data, (first_us, left_us), FactKind.ABSENT)
    earlier = (order_of(fact) for fact in absences if fact.node == absence.node and order_of(fact) < left_us)
    return max([first_us, *earlier])


def _effects_of_request(data: ClusterData, request: Fact) -> Iterator[Fact]:
    """Yield the results.  The target's own log has none: only its boot or its return shows that it went down."""
    if results := _results_by_request(data).get(request.id):
        yield from results
    elif request.time_us:
        absences = facts_during(data, (request.time_us, request.time_us + LONGEST_BOOT), FactKind.ABSENT)
        unexplained = (fact for fact in absences if fact.node == request.node and fact.onset is Onset.UNKNOWN)
        soon = (fact for fact in unexplained if 0 < order_of(fact) - request.time_us <= LONGEST_BOOT)
        yield from (fact for fact in soon if fact.end or facts_following(data, fact, FactKind.BOOTED))


def _effects_of_fencing(data: ClusterData, result: Fact) -> Iterator[Fact]:
    """Yield the absence that a fencing began or prolonged, and the success that ended failed attempts."""
    yield from (fact for fact in facts_during(data, result.span, FactKind.ABSENT) if fact.id == result.follows)
    yield from (fact for fact in facts_during(data, result.span, *FENCING_RESULTS) if fact.node == result.node)


def _effects_of_split(data: ClusterData, split: Fact) -> Iterator[Fact]:
    """Yield what began during a split.  If its begin is unknown, it reaches back no further than the previous one."""
    ends = _ends_of_splits(data)
    if split.begin.earliest_us is None and (ended := bisect_left(ends, order_of(split))):
        split = split._replace(begin=split.begin._replace(earliest_us=ends[ended - 1]))
    yield from _facts_begun_during(data, split, FactKind.NO_QUORUM, FactKind.RAN_TWICE, FactKind.FENCING_REQUESTED)
    yield from (fact for fact in _facts_begun_during(data, split, FactKind.ABSENT) if fact.onset is Onset.CUT_OFF)


def _effects_of_link(data: ClusterData, link: Fact) -> Iterator[Fact]:
    if link.time_us is not None:
        yield from facts_during(data, (link.time_us, min(link.span[1], link.time_us + CAUSE_TO_SPLIT)), FactKind.SPLIT)


def _effects_of_lost_quorum(data: ClusterData, loss: Fact) -> Iterator[Fact]:
    yield from facts_following(data, loss, *OUTAGES)


def _effects_of_standby(data: ClusterData, standby: Fact) -> Iterator[Fact]:
    if standby.begin.earliest_us is not None:
        stopped = _outages_begun_between(data, *standby.span)
        yield from (outage for outage in stopped if outage.node == standby.node and outage.follows is None)


@per_cluster  # many troubles lead to the same absence
def _facts_begun_during(data: ClusterData, cause: Fact, *kinds: FactKind) -> tuple[Fact, ...]:
    overlapping = facts_during(data, cause.span, *kinds)
    return tuple(fact for fact in overlapping if order_of(fact) >= cause.span[0] - CLOCK_SKEW)


def _outages_begun_between(data: ClusterData, first_us: int, last_us: int) -> list[Fact]:
    """Return the outages that began between two times."""
    return _outages_by_begin(data).overlapping(first_us, last_us)


def _is_unblocked_stop(data: ClusterData, failure: Fact) -> bool:
    """Say whether a stop failed without on-fail=block, so that the cluster fences its node."""
    return failure.operation is Operation.STOP and not facts_following(data, failure, FactKind.HELD)


@per_cluster
def _blamed_for_fencing(data: ClusterData) -> set[str]:
    """Return the ids of the failures for which the scheduler decided to fence; the request itself may be in no log."""
    return {fact.id for failure, fact in failed_facts(data).items() if decision_to_fence(data, failure)}


@per_cluster
def _ends_of_splits(data: ClusterData) -> list[int]:
    return sorted(split.span[1] for split in facts_of(data, FactKind.SPLIT))


@per_cluster
def _outages_by_begin(data: ClusterData) -> TimeIndex[Fact]:
    return TimeIndex(facts_of(data, *OUTAGES), lambda fact: (order_of(fact), order_of(fact)))


@per_cluster
def _outages_of(data: ClusterData, resource: str) -> TimeIndex[Fact]:
    return TimeIndex(facts_of_resource(data, resource, *OUTAGES), lambda fact: seen_span(data, fact))


@per_cluster
def _dependencies_of(data: ClusterData, resource: str) -> frozenset[str]:
    return frozenset((*linked_resources(data, "order", resource), *linked_resources(data, "colocation", resource)))


@per_cluster
def _results_by_request(data: ClusterData) -> dict[str, list[Fact]]:
    by_request: dict[str, list[Fact]] = {}
    for fencing, results in result_facts(data).items():
        if fencing.request:
            by_request.setdefault(request_facts(data)[fencing.request].id, []).extend(results)
    return by_request


_EFFECT_FINDERS: dict[FactKind, Callable[[ClusterData, Fact], Iterator[Fact]]] = {
    FactKind.FAILED: _effects_of_failure,
    FactKind.HELD: _outages_of_dependents,
    FactKind.ABSENT: _effects_of_absence,
    FactKind.STANDBY: _effects_of_standby,
    FactKind.FENCING_REQUESTED: _effects_of_request,
    FactKind.SPLIT: _effects_of_split,
    FactKind.LINK_DOWN: _effects_of_link,
    FactKind.NO_QUORUM: _effects_of_lost_quorum,
    **dict.fromkeys(OUTAGES, _effects_of_outage),
    **dict.fromkeys(FENCING_RESULTS, _effects_of_fencing),
}
