"""Finds the times next to an outage in which a part of its service may have been down, too."""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex, events_about
from ha_report.cluster.time_tolerances import LASTING_STATE, ONE_MOMENT, SERVICE_STARTUP, SETTLED
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_following, facts_of, facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import FailureMode, Operation
from ha_report.facts.unwatched_stops import unwatched_lines
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.coverage.spans import SpanUs, merge_spans
from ha_report.history.statuses import statuses
from ha_report.history.time_bounds import Bounds, last_of
from ha_report.history.transitions import decision_to_stop
from ha_report.history.unlogged_operations import blind_spans, nodes_with_blind_spans, unlogged_spans
from ha_report.incidents.client_services import service_of


def unlogged_doubts(data: ClusterData, first: Fact, until_us: int) -> tuple[list[SpanUs], list[SpanUs]]:
    """Return the gaps in which an outage may have begun, and those that meet it and follow a stop of any part.

    The logs show the outage from its `first` fact until `until_us`.
    """
    service = service_of(data, str(first.resource))
    lacks_logs = nodes_with_blind_spans(data) or _follows_start_before_logs(data, first)
    may_hide_more = lacks_logs and not first.is_intended
    if service is None or not may_hide_more:
        return [], []
    beginnings = list(_unseen_beginnings(data, first, service.resources, until_us))
    return beginnings, _doubts(data, service.resources).overlapping(order_of(first), until_us)


def _unseen_beginnings(data: ClusterData, first: Fact, parts: tuple[str, ...], until_us: int) -> Iterator[SpanUs]:
    """Yield the gaps in which an outage had already begun, or may have, although no fact shows a part stopping then."""
    stopped_us = order_of(first)
    for name in parts:
        yield from _starts_without_stop(data, name).overlapping(stopped_us, until_us + SERVICE_STARTUP)
    if not unwatched_lines(data).isdisjoint(first.sources):
        return  # somebody stopped it by hand, so it was running
    is_unexplained = first.follows is None and decision_to_stop(data, first.resource, stopped_us) is None
    follows_failed_start = first.follows and fact_with_id(data, first.follows).operation is Operation.START
    # The start may have been part of a recovery from an earlier failure.
    may_have_been_down = is_unexplained or follows_failed_start or _follows_start_before_logs(data, first)
    if first.node and may_have_been_down:
        # The logs begin in the middle of a transition, or only a CIB records the stop.
        gaps = blind_spans(data, first.node).overlapping(stopped_us - LASTING_STATE, stopped_us)
        yield from ((begin_us, stopped_us) for begin_us, end_us in gaps if end_us - begin_us > SETTLED)


def _follows_start_before_logs(data: ClusterData, stop: Fact) -> bool:
    """Say whether the logs begin between a failed start, which the scheduler repeats, and the stop that follows it."""
    since_us, logged_us = order_of(stop) - SETTLED, coverage_of(data).begin_us
    failures = facts_during(data, (since_us, logged_us - 1), FactKind.FAILED) if since_us < logged_us else []
    wanted = stop.resource, stop.node, Operation.START
    return any((fact.resource, fact.node, fact.operation) == wanted for fact in failures)


@per_cluster
def _starts_without_stop(data: ClusterData, name: str) -> TimeIndex[SpanUs]:
    """Return the time from the last sign of a run to each start whose stop is in no file, indexed by the start."""
    runs = [] if name in multi_node_resources(data) else facts_of_resource(data, name, FactKind.RAN)
    stops = facts_of_resource(data, name, FactKind.DOWN, FactKind.UNSEEN)
    explained = {fact.end for fact in stops if fact.begin.earliest_us}
    spans = []
    for before, run in zip([None, *runs], runs, strict=False):
        lacks_stop = run.was_started and run.begin not in explained
        if lacks_stop and run.time_us:
            ran_us = before.end.earliest_us if before and before.end else None
            spans.append((last_of(configured_after_us(data, name), ran_us), run.time_us))
    return TimeIndex((span for span in spans if unlogged_spans(data, *span)), lambda span: (span[1], span[1]))


@per_cluster
def _doubts(data: ClusterData, parts: tuple[str, ...]) -> TimeIndex[SpanUs]:
    """Return the times between a stop and a start of any part, where logs are missing."""
    spans = (span for name in parts for span in _times_without_run(data, name))
    return TimeIndex(merge_spans(span for span in spans if unlogged_spans(data, *span)), lambda span: span)


def _times_without_run(data: ClusterData, name: str) -> Iterator[SpanUs]:
    for fact in facts_of_resource(data, name, FactKind.UNSEEN, FactKind.DOWN):
        if fact.time_us is None or fact.is_intended:
            continue
        # It was out of sight after a stop, and was then seen to be down for a while.
        continues_doubt = fact.begin.earliest_us and fact.node is None and not fact.lasts
        if fact.kind is FactKind.UNSEEN or continues_doubt:
            yield fact.begin.earliest_us or min(configured_after_us(data, name), fact.time_us), fact.span[1]


@per_cluster
def configured_after_us(data: ClusterData, name: str) -> int:
    """Return until when the files show that a resource did not exist yet; START_OF_TIME if they do not."""
    cibs = (status for status in statuses(data) if status.is_cib and status.snapshot.revision)
    without = takewhile(lambda status: name not in status.snapshot.agents, cibs)
    # A resource that moves into a group is deleted, and then added.
    edits = events_about(data, [name], "resource-added", "resource-deleted")[:1]
    added = [event for event in edits if event.kind == "resource-added"]
    times_us = [*(status.time_us for status in without), *(event.time_us for event in added)]
    known_us = min(
        (order_of(fact) for fact in facts_of_resource(data, name, FactKind.RAN, FactKind.FAILED)), default=END_OF_TIME
    )
    return max((time_us for time_us in times_us if time_us and time_us <= known_us), default=START_OF_TIME)


def time_to_notice_relapse_us(data: ClusterData, before: Sequence[Fact], facts: Sequence[Fact], begin: Bounds) -> int:
    """Return for how long the restart that ends an outage proves nothing; 0 if it does.

    If a service hung again right after the restart `before`, it is known to work only once another monitor has had the
    time to run out.
    """
    if not _hung_monitors(data):
        return 0
    first, second = _restarted_hang(data, before), _restarted_hang(data, facts)
    if first is None or second is None:
        return 0
    good_us, noticed_us = begin
    if good_us is None or noticed_us is None:
        return 0
    is_same_place = (first.resource, first.node) == (second.resource, second.node)
    has_passed_no_check = good_us <= max(fact.span[1] for fact in before) + ONE_MOMENT
    return noticed_us - good_us if is_same_place and has_passed_no_check else 0


def _restarted_hang(data: ClusterData, outages: Sequence[Fact]) -> Fact | None:
    """Return the monitor that timed out, if an outage came of one and ended with a restart in place."""
    for fact in sorted(outages, key=order_of):
        cause = _hung_monitors(data).get(fact.follows)
        if cause and facts_following(data, fact, FactKind.RESTARTED):
            return cause
    return None


@per_cluster
def _hung_monitors(data: ClusterData) -> dict[str | None, Fact]:
    timeouts = (fact for fact in facts_of(data, FactKind.FAILED) if fact.failure_mode is FailureMode.TIMED_OUT)
    return {fact.id: fact for fact in timeouts if fact.operation is Operation.MONITOR}
