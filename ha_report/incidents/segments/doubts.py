"""Finds the times next to an outage in which a part of its service may have been down, too.

Such a *doubt* raises only the upper bound of the downtime.  There are two sources: gaps in the logs, which may hide a
stop, and a service that hung again right after a restart.  A *part* is one resource of the service, and a node's *blind
spans* are the times in which no log would show a start there.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex, events_about
from ha_report.cluster.time_tolerances import LASTING_STATE, ONE_MOMENT, SERVICE_STARTUP, SETTLED
from ha_report.common.time_bounds import Bounds, last_of
from ha_report.common.time_spans import SpanUs, merge_spans
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_following, facts_of, facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import FailureMode, Operation
from ha_report.facts.unwatched_stops import unwatched_lines
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.statuses import statuses
from ha_report.history.transitions import decision_to_stop
from ha_report.history.unlogged_operations import blind_spans, nodes_with_blind_spans, unlogged_spans
from ha_report.incidents.client_services import service_of


def unlogged_gaps(data: ClusterData, first: Fact, until_us: int) -> tuple[list[SpanUs], list[SpanUs]]:
    """Return two lists of gaps in the logs around the outage that is seen from `first` until `until_us`.

    In the gaps of the first list, the outage may have begun.  Those of the second overlap the outage, and follow a stop
    of any part of the service.
    """
    service = service_of(data, str(first.resource))
    lacks_logs = nodes_with_blind_spans(data) or _follows_start_before_logs(data, first)
    may_hide_more = lacks_logs and not first.is_intended
    if service is None or not may_hide_more:
        return [], []
    beginnings = list(_unseen_beginnings(data, first, service.resources, until_us))
    return beginnings, _unlogged_stops(data, service.resources).overlapping(order_of(first), until_us)


def _unseen_beginnings(data: ClusterData, first: Fact, parts: tuple[str, ...], until_us: int) -> Iterator[SpanUs]:
    """Yield the gaps in the logs in which the outage seen from `first` until `until_us` may really have begun.

    There are two kinds:

    - One of the service's `parts` was started during the outage, but no file has its stop.  It may have been down ever
      since it was last seen running.
    - The node's logs have a gap of more than SETTLED shortly before `first`, and that stop either has no logged reason
      or follows a failed start.  The failure that began the recovery may then lie in the gap.
    """
    stopped_us = order_of(first)
    for name in parts:
        yield from _starts_without_stop(data, name).overlapping(stopped_us, until_us + SERVICE_STARTUP)
    if not unwatched_lines(data).isdisjoint(first.sources):
        return  # somebody stopped it by hand, so it was running
    is_unexplained = first.follows is None and decision_to_stop(data, first.resource, stopped_us) is None
    follows_failed_start = first.follows and fact_with_id(data, first.follows).operation is Operation.START
    # The stop may be only a late step of a recovery from a failure that the logs do not show.
    may_have_been_down = is_unexplained or follows_failed_start or _follows_start_before_logs(data, first)
    if first.node and may_have_been_down:
        gaps = blind_spans(data, first.node).overlapping(stopped_us - LASTING_STATE, stopped_us)
        for begin_us, end_us in gaps:
            if end_us - begin_us > SETTLED:
                yield begin_us, stopped_us


def _follows_start_before_logs(data: ClusterData, stop: Fact) -> bool:
    """Say whether the logs begin between a failed start, which the scheduler repeats, and the `stop` that follows."""
    since_us = order_of(stop) - SETTLED
    logged_us = coverage_of(data).begin_us
    if since_us >= logged_us:
        return False
    for failure in facts_during(data, (since_us, logged_us - 1), FactKind.FAILED):
        is_same_instance = failure.resource == stop.resource and failure.node == stop.node
        if is_same_instance and failure.operation is Operation.START:
            return True
    return False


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
            begin_us = last_of(configured_after_us(data, name), ran_us)
            if unlogged_spans(data, begin_us, run.time_us):
                spans.append((begin_us, run.time_us))
    return TimeIndex(spans, lambda span: (span[1], span[1]))


@per_cluster
def _unlogged_stops(data: ClusterData, parts: tuple[str, ...]) -> TimeIndex[SpanUs]:
    """Return the times between a stop and a start of any part, where logs are missing."""
    spans: list[SpanUs] = []
    for name in parts:
        spans += [span for span in _times_without_run(data, name) if unlogged_spans(data, *span)]
    return TimeIndex(merge_spans(spans), lambda span: span)


def _times_without_run(data: ClusterData, name: str) -> Iterator[SpanUs]:
    """Yield the spans in which the resource `name` may not have run: UNSEEN times, and stops found after one."""
    for fact in facts_of_resource(data, name, FactKind.UNSEEN, FactKind.DOWN):
        if fact.time_us is None or fact.is_intended:
            continue
        # Its state was unknown after a stop, and it was then seen to be down for a while.
        follows_unseen_time = fact.begin.earliest_us and fact.node is None and not fact.lasts
        if fact.kind is FactKind.UNSEEN or follows_unseen_time:
            yield fact.begin.earliest_us or min(configured_after_us(data, name), fact.time_us), fact.span[1]


@per_cluster
def configured_after_us(data: ClusterData, name: str) -> int:
    """Return the last time at which the resource `name` is known not to have existed yet; else START_OF_TIME."""
    times_us = []
    for status in statuses(data):
        if not (status.is_cib and status.snapshot.revision):
            continue
        if name in status.snapshot.agents:
            break
        times_us.append(status.time_us)
    # A resource that moves into a group is deleted, and then added.
    edits = events_about(data, [name], "resource-added", "resource-deleted")
    if edits and edits[0].kind == "resource-added":
        times_us.append(edits[0].time_us)
    signs_of_life = facts_of_resource(data, name, FactKind.RAN, FactKind.FAILED)
    known_us = min(map(order_of, signs_of_life), default=END_OF_TIME)
    earlier_us = [time_us for time_us in times_us if time_us and time_us <= known_us]
    return max(earlier_us, default=START_OF_TIME)


def time_to_notice_relapse_us(data: ClusterData, before: Sequence[Fact], facts: Sequence[Fact], begin: Bounds) -> int:
    """Return for how long after the outage in `facts` the service may still have hung: a duration, usually 0.

    `before` is the previous outage.  The result is 0 unless both began with a monitor's timeout, of one resource on one
    node, both ended with a restart in place, and no later monitor passed after the one that followed the first restart.
    As that restart did not help, the second may not have either, until another monitor has had the time to show it.

    `begin` bounds the beginning of the second outage, from the last good monitor to the timeout.  If these were at
    10:00:00 and 10:00:30, a hang takes 30 seconds to notice, and that is the result.
    The caller lets the outage end up to that much later.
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
    """Return the monitor whose timeout caused one of `outages` that ended with a restart in place, or None."""
    for fact in sorted(outages, key=order_of):
        cause = _hung_monitors(data).get(fact.follows)
        if cause and facts_following(data, fact, FactKind.RESTARTED):
            return cause
    return None


@per_cluster
def _hung_monitors(data: ClusterData) -> dict[str | None, Fact]:
    monitors: dict[str | None, Fact] = {}
    for failure in facts_of(data, FactKind.FAILED):
        if failure.operation is Operation.MONITOR and failure.failure_mode is FailureMode.TIMED_OUT:
            monitors[failure.id] = failure
    return monitors
