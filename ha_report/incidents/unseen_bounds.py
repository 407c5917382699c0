"""Widens the bounds of a service's outage over the adjoining time in which one of its parts may have been down unseen."""

from collections.abc import Iterator
from itertools import takewhile

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex, events_about
from ha_report.cluster.time_tolerances import LASTING_STATE, SERVICE_STARTUP, SETTLED
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.seen_spans import seen_from_us, seen_until_us
from ha_report.facts.specifics import Operation, StopCause
from ha_report.facts.unwatched_stops import unwatched_lines
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.coverage.spans import SpanUs, merge_spans
from ha_report.history.statuses import statuses
from ha_report.history.time_bounds import Bounds, last_of
from ha_report.history.transitions import decision_to_stop
from ha_report.history.unlogged_operations import blind_spans, long_gaps, nodes_with_blind_spans, unlogged_spans
from ha_report.incidents.client_services import service_of
from ha_report.incidents.model import ServiceOutage


def with_unseen_bounds(data: ClusterData, outage: ServiceOutage) -> ServiceOutage:
    """Return an outage with bounds that allow for the gaps in the logs, and with the part of it that these show."""
    if not coverage_of(data).has_any_log:
        return outage
    first = outage.facts[0]
    service = service_of(data, str(first.resource))
    if service is None or first.time_us is None:
        return outage
    from_us = min(seen_from_us(data, fact) or fact.span[0] for fact in outage.facts)
    until_us = max(seen_until_us(data, fact) or fact.span[1] for fact in outage.facts)
    lacks_logs = nodes_with_blind_spans(data) or _follows_start_before_logs(data, first)
    if lacks_logs and not first.is_intended:
        parts, seen = tuple(service.resources), (first.time_us, until_us)
        beginnings = list(_unseen_beginnings(data, first, parts, until_us))
        if beginnings and from_us == START_OF_TIME:
            from_us = first.time_us
        if doubts := [*_doubts(data, parts).overlapping(*seen), *beginnings]:
            outage = _widened(outage, min(span[0] for span in doubts), max(span[1] for span in doubts))
    if from_us - outage.span[0] > SETTLED:
        outage = outage._replace(seen_from_us=from_us)
    if outage.end and long_gaps(data, until_us, outage.span[1]):
        outage = outage._replace(seen_until_us=until_us, end=outage.end._replace(earliest_us=until_us))
    return outage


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
            spans.append((last_of(_configured_after_us(data, name), ran_us), run.time_us))
    return TimeIndex((span for span in spans if unlogged_spans(data, *span)), lambda span: (span[1], span[1]))


def _widened(outage: ServiceOutage, first_us: int, last_us: int) -> ServiceOutage:
    begin, end = outage.begin, outage.end
    ran_until_then = any(fact.stop_cause is StopCause.LOST_NODE for fact in outage.facts)
    if first_us < outage.span[0] and not ran_until_then:
        begin = begin._replace(earliest_us=None if first_us == START_OF_TIME else first_us)
    if end and last_us > outage.span[1]:
        end = end._replace(latest_us=None if last_us == END_OF_TIME else last_us)
    if (begin, end) == (outage.begin, outage.end):
        return outage
    end_us = end.latest_us if end else None
    most_us = outage.stopwatch.most_us(begin.earliest_us, end_us) if begin.earliest_us and end_us else None
    length = Bounds(outage.length.earliest_us, most_us)
    return outage._replace(begin=begin, end=end, length=length, elapsed=length)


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
            yield fact.begin.earliest_us or min(_configured_after_us(data, name), fact.time_us), fact.span[1]


@per_cluster
def _configured_after_us(data: ClusterData, name: str) -> int:
    """Return until when the files show that a resource did not exist yet; START_OF_TIME if they do not."""
    cibs = (status for status in statuses(data) if status.is_cib and status.snapshot.revision)
    without = takewhile(lambda status: name not in status.snapshot.agents, cibs)
    added = events_about(data, [name], "resource-added")[:1]
    times_us = [*(status.time_us for status in without), *(event.time_us for event in added)]
    known_us = min(
        (order_of(fact) for fact in facts_of_resource(data, name, FactKind.RAN, FactKind.FAILED)), default=END_OF_TIME
    )
    return max((time_us for time_us in times_us if time_us and time_us <= known_us), default=START_OF_TIME)
