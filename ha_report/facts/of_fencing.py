"""Facts on fencing: the request, each device that was tried, and the result."""

from collections.abc import Iterator
from functools import partial

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import one_fencing_us
from ha_report.cluster.event_lookups import START_OF_TIME, TimeIndex, distinct_events, events_of, logged_about
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_order import follows_within, is_after, untimed_first
from ha_report.cluster.time_tolerances import NEW_MEMBERSHIP, ROUNDING
from ha_report.common.time_bounds import Bounds, at, last_of, within
from ha_report.facts.model import Fact, FactKind, distinct_sources, sorted_with_ids
from ha_report.facts.of_failures import failed_facts
from ha_report.facts.of_nodes import absent_facts, id_of_absence
from ha_report.facts.specifics import DeviceAnswer, FencingError, FencingRequester
from ha_report.history.final_status import last_status
from ha_report.history.nodes.absences import absence_at, absences
from ha_report.history.nodes.fencing import (
    FenceRequest,
    Fencing,
    device_worked,
    fence_requests,
    fencing_succeeded,
    fencings,
    follows_new_membership,
    is_unfencing,
)
from ha_report.history.operations.fenced_for_failure import blamed_failure


@per_cluster
def request_facts(data: ClusterData) -> dict[FenceRequest, Fact]:
    """Return the fact of each request to fence a node."""
    requests = sorted(
        (request for node_requests in fence_requests(data).values() for request in node_requests),
        key=lambda item: item.time_us,
    )
    return dict(zip(requests, sorted_with_ids(_request_fact(data, request) for request in requests), strict=True))


def all_request_facts(data: ClusterData) -> list[Fact]:
    """Return the requests to fence a node."""
    return list(request_facts(data).values())


def _request_fact(data: ClusterData, request: FenceRequest) -> Fact:
    failure = request.decision and blamed_failure(data, request.decision)
    cause_id = failed_facts(data)[failure].id if failure else id_of_absence(data, request.node, request.time_us)
    return Fact(
        FactKind.FENCING_REQUESTED,
        at(request.time_us),
        at(request.last_us),
        node=request.node,
        specifics=FencingRequester(request.client),
        reason=request.decision and request.decision.reason,
        follows=cause_id,
        sources=distinct_sources(request.line, request.decision),
    )


def devices_tried(data: ClusterData) -> list[Fact]:
    """Return the answers of fence devices; equal ones in a row are one fact."""
    answers = [
        event for event in distinct_events(events_of(data, "fencing-device-result")) if event.node and event.value
    ]
    answers = [event for event in answers if not is_unfencing(event)]
    originals = [
        event for event in answers if event.rc is not None
    ] or answers  # the others repeat these to the originator
    facts = []
    for (node, device, has_worked), events in grouped(
        originals, lambda event: (event.node, event.value, device_worked(event))
    ).items():
        runs = [[event] for event in events] if has_worked else in_runs(events, partial(_is_retry, data))
        for run in runs:
            first = run[0]
            fact = Fact(
                FactKind.DEVICE_TRIED,
                at(first.time_us),
                at(run[-1].time_us),
                node=node,
                specifics=DeviceAnswer(device, has_worked),
                occurrences=len(run),
            )
            facts.append(
                fact._replace(follows=id_of_absence(data, node, first.time_us), sources=distinct_sources(first))
            )
    return sorted_with_ids(facts)


def _is_retry(data: ClusterData, run: list[Event], event: Event) -> bool:
    """Say whether a failure continues a run.  One after a confirmation by hand is no part of the failed fencing."""
    confirmed = _confirmations(data).overlapping(run[-1].time_us or START_OF_TIME, event.time_us or START_OF_TIME)
    return follows_within(run[-1], event, one_fencing_us(data)) and all(each.node != event.node for each in confirmed)


@per_cluster
def _confirmations(data: ClusterData) -> TimeIndex[Fencing]:
    return TimeIndex((each for each in fencings(data) if each.by_hand), lambda each: (each.end_us, each.end_us))


def result_facts_of_kind(data: ClusterData, kind: FactKind) -> list[Fact]:
    """Return the fencings that succeeded, those that failed, or those that were confirmed by hand."""
    return [fact for fencing_facts in result_facts(data).values() for fact in fencing_facts if fact.kind is kind]


@per_cluster
def result_facts(data: ClusterData) -> dict[Fencing, list[Fact]]:
    """Return the facts of each fencing: that it failed, that it succeeded, or first one and then the other."""
    absence_ids = {
        fencing: absent_facts(data)[absence].id for absence in absences(data) for fencing in absence.fencings
    }
    pairs = [
        (
            fencing,
            fact._replace(
                follows=absence_ids.get(fencing) or (fencing.request and request_facts(data)[fencing.request].id)
            ),
        )
        for fencing in fencings(data)
        for fact in _facts_of_fencing(data, fencing)
    ]
    by_fencing: dict[Fencing, list[Fact]] = {fencing: [] for fencing in fencings(data)}
    for kind in (FactKind.FENCING_FAILED, FactKind.FENCED, FactKind.FENCING_CONFIRMED):
        pairs_of_kind = sorted(
            (pair for pair in pairs if pair[1].kind is kind), key=lambda pair: untimed_first(pair[1])
        )
        for (fencing, _), fact in zip(pairs_of_kind, sorted_with_ids(fact for _, fact in pairs_of_kind), strict=True):
            by_fencing[fencing].append(fact)
    return by_fencing


def _error_of(fencing: Fencing) -> FencingError | None:
    if fencing.no_device:
        return FencingError.NO_DEVICE
    if fencing.timed_out:
        return FencingError.TIMED_OUT
    return None if fencing.is_from_status_only else FencingError.ERROR  # a status need not say why


def _facts_of_fencing(data: ClusterData, fencing: Fencing) -> Iterator[Fact]:
    failed = [event for event in fencing.results if not fencing_succeeded(event)]
    if failed and (not fencing.succeeded or failed[-1].time_us < fencing.end_us):
        fact = Fact(
            FactKind.FENCING_FAILED,
            at(failed[-1].time_us),
            _end_of_wait(data, fencing),
            node=fencing.node,
            specifics=_error_of(fencing),
        )
        yield fact._replace(occurrences=fencing.failed_tries, sources=distinct_sources(failed[-1]))
    if fencing.succeeded:
        kind = FactKind.FENCING_CONFIRMED if fencing.by_hand else FactKind.FENCED
        executors = (fencing.fenced_by,) if fencing.fenced_by else ()
        time = _time_of_success(data, fencing)
        yield Fact(kind, time, time, node=fencing.node, others=executors, sources=distinct_sources(fencing.results[0]))


def _time_of_success(data: ClusterData, fencing: Fencing) -> Bounds:
    """Return when a node was fenced.  A result that came with a new membership may have waited for it."""
    since_us = fencing.request.time_us if fencing.request else fencing.end_us - one_fencing_us(data)
    answers = logged_about(data, fencing.node, since_us, fencing.end_us + ROUNDING, "fencing-device-result")
    if fencing.by_hand or any(map(device_worked, answers)) or not follows_new_membership(data, fencing.end_us):
        return at(fencing.end_us)
    absence = absence_at(data, fencing.node, fencing.end_us)
    if fencing.request is None and absence and absence.onset is Onset.LOST:
        since_us = last_of(since_us, absence.begin.earliest_us)  # it was still a member then
    return within(since_us, fencing.end_us)


def _end_of_wait(data: ClusterData, fencing: Fencing) -> Bounds | None:
    """Return when a failed fencing no longer mattered: a later one succeeded, or the node joined."""
    if fencing.succeeded:
        return at(fencing.end_us)
    absence = absence_at(data, fencing.node, fencing.end_us)
    if fencing.rejoined_us:  # the node that reports this may have been away itself
        back_us = absence.end.earliest_us if absence and absence.end else fencing.rejoined_us
        return within(last_of(fencing.end_us, back_us), fencing.rejoined_us)
    if not (absence or fencing.request) and absence_at(data, fencing.node, fencing.end_us - NEW_MEMBERSHIP):
        return at(fencing.end_us)  # it joined while the attempt was under way
    later = (attempt for attempt in fencings(data) if attempt.node == fencing.node and attempt.end_us > fencing.end_us)
    if success := next((attempt for attempt in later if attempt.succeeded), None):
        return at(success.end_us)
    status = last_status(data)
    if status is None or not is_after(status, fencing.end_us):
        return None
    state = status.node_states.get(fencing.node, "unclean")
    if "unclean" not in state and state != "offline":
        return within(fencing.end_us, status.order_us)
    return None
