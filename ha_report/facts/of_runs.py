"""Facts on where resources ran and were promoted, with bounds on when each run began and ended."""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    TimeIndex,
    between,
    events_about,
    events_of,
    results_of,
    time_or_end,
)
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import CANCELLED, Event, OcfRc, Source
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_tolerances import LONGEST_OPERATION, MONITOR_RUN, ONE_MOMENT, ROUNDING
from ha_report.common.time_bounds import UNKNOWN_TIME, Bounds, at, first_of, is_same_or_later, last_of, within
from ha_report.common.times import MILLISECOND
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of, sorted_with_ids
from ha_report.facts.specifics import Run
from ha_report.facts.unwatched_stops import last_seen_stopped_us, unwatched_lines
from ha_report.history.changes.earlier_settings import resource_at
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.model import (
    INACTIVE_STATES,
    RUNNING_STATES,
    ResourcePeriod,
    State,
    TimedResourcePeriod,
    begin_order,
    has_exact_begin,
)
from ha_report.history.nodes.absences import Absence, absence_at
from ha_report.history.nodes.ended_units import kill_of_unit
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.operations.monitor_durations import longest_logged_interval_us, monitor_delay_us
from ha_report.history.operations.old_records import is_dated_by_repeat
from ha_report.history.periods import history_of
from ha_report.history.settings.folds import cluster_maintenance
from ha_report.history.statuses import recorded_operation_time
from ha_report.history.unanswered_starts import REQUEST_KINDS
from ha_report.history.unanswered_stops import unanswered_stop_us
from ha_report.history.unobserved_runs import unobserved_times

_STARTING_OPERATIONS = {FactKind.RAN: ("start", "migrate_from"), FactKind.PROMOTED: ("promote",)}
_PERIODS_AFTER_RUN = 3  # how many periods after a run are searched for its end


class BoundedRun(NamedTuple):
    """A time in which a resource ran, or was promoted, on a node."""

    fact: Fact  # without an id, as `run_facts` may split it where logs are missing
    first: ResourcePeriod
    # The first period after it was last known to run: a stop, a failure, or the loss of its node.
    ended_by: ResourcePeriod | None
    after: ResourcePeriod | None  # the first period in which it no longer had its role
    confirmed_us: int | None  # by the last line or status that shows it
    was_killed: bool = False  # just before an orderly stop, so that no monitor noticed


@per_cluster
def runs_of(data: ClusterData, kind: FactKind) -> dict[str, list[BoundedRun]]:
    """Return by resource when it ran, or when it was promoted, in order of time."""

    def has_role(period: ResourcePeriod) -> bool:
        if kind is FactKind.RAN:
            return period.role is not None
        return period.role == "Promoted"

    runs = [
        run
        for by_node in history_of(data).periods.values()
        for periods in by_node.values()
        for run in _bounded_runs(data, kind, periods, has_role)
    ]
    runs.sort(key=lambda run: order_of(run.fact))
    return grouped(runs, lambda run: run.first.resource)


def run_facts(data: ClusterData, kind: FactKind) -> list[Fact]:
    """Return when resources ran on nodes, or when they were promoted there."""
    runs = (run for resource_runs in runs_of(data, kind).values() for run in resource_runs)
    return sorted_with_ids(part for run in runs for part in _observed_parts(data, run))


def _observed_parts(data: ClusterData, run: BoundedRun) -> Iterator[Fact]:
    """Yield the parts of a run during which a log would have shown its stop."""
    fact = run.fact
    end_us = fact.end.earliest_us if fact.end else last_of(data.window_us[1], run.confirmed_us)
    if not (fact.node and fact.time_us and end_us and coverage_of(data).has_any_log):
        yield fact
        return
    unobserved = unobserved_times(data, run.first.resource, fact.node, fact.time_us, end_us)
    shown_us = end_us  # the last time at which something shows the run
    if not (run.ended_by and run.ended_by.operation):
        shown_us = min(run.confirmed_us or fact.time_us, end_us)
    # A gap before that time cuts the run in two.  A gap after it only makes its end less certain.
    gaps_before = [gap for gap in unobserved if gap[0] < shown_us]
    gaps_after = [gap for gap in unobserved if gap[0] >= shown_us]
    if gaps_before:
        unobserved_from_us, _ = gaps_before[0]
        _, unobserved_until_us = gaps_before[-1]
        yield fact._replace(end=Bounds(_last_monitored_us(data, run.first, unobserved_from_us), None))
        fact = fact._replace(
            begin=Bounds(None, min(unobserved_until_us, shown_us + ROUNDING)), specifics=Run(was_started=False)
        )
    if gaps_after:
        unobserved_from_us, _ = gaps_after[0]
        seen_us = last_of(fact.time_us, _last_monitored_us(data, run.first, unobserved_from_us))
        fact = fact._replace(end=Bounds(seen_us, fact.end and fact.end.latest_us))
    yield fact


def _bounded_runs(
    data: ClusterData, kind: FactKind, periods: Sequence[ResourcePeriod], has_role: Callable[[ResourcePeriod], bool]
) -> Iterator[BoundedRun]:
    """Yield a run for each stretch of a node's periods in which the resource has the role."""
    for is_run, group in groupby(range(len(periods)), key=lambda index: has_role(periods[index])):
        indexes = list(group)
        if not is_run:
            continue
        first_index = indexes[0]
        after_index = indexes[-1] + 1
        # After a failure, a period keeps the role although the resource is no longer known to run.
        running_indexes = (index for index in indexes if periods[index].state in RUNNING_STATES)
        last_running_index = max(running_indexes, default=first_index)
        first = periods[first_index]
        last_running = periods[last_running_index]
        following = periods[last_running_index + 1 : after_index + _PERIODS_AFTER_RUN]
        after = periods[after_index] if after_index < len(periods) else None
        before = periods[first_index - 1] if first_index else None
        begin = _begin_bounds(data, kind, before, first)
        end = end_bounds(data, last_running, following, has_role)
        is_unwatched = after is not None and after.source in unwatched_lines(data)
        if end and _lacks_demotion(kind, following[0]) and not is_unwatched:
            end = within(_last_monitored_us(data, last_running, last_running.confirmed_us), end.latest_us)
        kill = _kill_before_stop(data, last_running, following[0]) if following else None
        if kill and end:
            end = within(kill.time_us, end.latest_us)
        if not is_unwatched:
            end = _widen_for_maintenance(data, begin, end)
        if end:
            end = within(last_of(end.earliest_us, begin.earliest_us), end.latest_us)
        fact = Fact(
            kind,
            begin,
            end,
            first.resource,
            first.node or None,
            specifics=Run(was_started=first.operation in _STARTING_OPERATIONS[kind]),
            sources=distinct_sources(first.source, after and after.source),
        )
        yield BoundedRun(
            fact,
            first,
            ended_by=next(iter(following), None),
            after=after,
            confirmed_us=last_running.confirmed_us,
            was_killed=kill is not None,
        )


def _begin_bounds(data: ClusterData, kind: FactKind, before: ResourcePeriod | None, first: ResourcePeriod) -> Bounds:
    if first.is_exact and first.source in unwatched_lines(data):
        return at(first.begin_us)
    if first.is_exact and first.operation in _STARTING_OPERATIONS[kind]:
        if recorded := _recorded_time(data, first):
            return recorded
        return within(_requested_us(data, first, before) or first.begin_us, first.begin_us)
    if before and (before.state in INACTIVE_STATES or before.state in RUNNING_STATES):
        return within(before.begin_us, first.begin_us)
    if before and kind is FactKind.PROMOTED and before.operation == "promote":  # it failed, but may have taken effect
        return within(_requested_us(data, before, None), first.begin_us)
    return Bounds(last_seen_stopped_us(data, first), first.begin_us)


def end_bounds(
    data: ClusterData,
    last: ResourcePeriod,
    following: Sequence[ResourcePeriod],
    has_role: Callable[[ResourcePeriod], bool],
) -> Bounds | None:
    """Return when a run ended: after it was last known to run, and before it was first known not to."""
    if not following:
        return None
    earliest_us = _last_known_running_us(data, last, following[0])
    for period in following:
        if absence := _node_absence_causing(data, period):
            halt = absence.halt
            if period is following[0] and halt.earliest_us:
                gap_us = coverage_of(data).first_long_gap_us(last.confirmed_us or END_OF_TIME, halt.earliest_us)
                if gap_us:
                    earliest_us = _last_monitored_us(data, last, gap_us)
                else:
                    earliest_us = last_of(halt.earliest_us, last.begin_us)
            earliest_us = unanswered_stop_us(data, last, earliest_us) or earliest_us
            return within(earliest_us, halt.latest_us or _found_stopped_us(following))
        if period.state in INACTIVE_STATES or (period.state in RUNNING_STATES and not has_role(period)):
            return within(earliest_us, stop_finished_us(data, period))
        if period.state in RUNNING_STATES:
            break
    return Bounds(earliest_us, None)


def _node_absence_causing(data: ClusterData, period: ResourcePeriod) -> Absence | None:
    """Return the node absence that began `period`, even if the period's cause is a failed stop."""
    if period.cause == PeriodCause.LOST_NODE:
        return absence_at(data, period.node, period.begin_us)
    if period.operation:
        return None
    absence = absence_at(data, period.node, period.begin_us)
    if absence and any(end.boot.source == period.source for end in absence.boots):
        return absence
    return None


def _lacks_demotion(kind: FactKind, ended_by: ResourcePeriod) -> bool:
    """Say whether only its stop, or its next start, shows that an instance had lost the promoted role."""
    return kind is FactKind.PROMOTED and ended_by.operation in ("stop", "start")


def _kill_before_stop(data: ClusterData, last: ResourcePeriod, after: ResourcePeriod) -> Event | None:
    """Return systemd's line that a unit was killed between its last monitor and the request to stop it."""
    may_be_killed = after.operation == "stop" and events_of(data, "unit-failed")
    if not may_be_killed or (request_us := _requested_us(data, after, last)) is None:
        return None
    since_us = last_of(request_us - (_interval_us(data, last, None) or ONE_MOMENT), last.begin_us)
    return kill_of_unit(data, last.resource, last.node, since_us, request_us - 1)


def _found_stopped_us(following: Sequence[ResourcePeriod]) -> int | None:
    """Return when the resource of a lost node was next known not to run there."""
    settled = next((period for period in following if period.state in (*INACTIVE_STATES, *RUNNING_STATES)), None)
    return settled.begin_us if settled and settled.state in INACTIVE_STATES else None


def _last_known_running_us(data: ClusterData, last: ResourcePeriod, after: ResourcePeriod) -> int | None:
    """Return until when a resource certainly ran, judging by what ended its last healthy period."""
    if after.state == State.UNKNOWN:
        return _last_monitored_us(data, last, last.end_us)
    if not has_exact_begin(after) or after.operation is None:
        return _last_monitored_us(data, last, last.confirmed_us)
    if after.operation == "monitor":
        if after.source in _unit_exit_sources(data) or after.source in unwatched_lines(data):
            return after.begin_us
        return _last_good_monitor_us(data, last, after)
    if after.cause == PeriodCause.FAILURE and after.state == State.POSSIBLY_RUNNING and after.operation != "stop":
        request_us = _requested_us(data, after, last) if _interval_us(data, last, None) else None
        return _last_monitored_us(data, last, request_us)  # it may have failed because the service was dead
    if recorded := _recorded_time(data, after):
        return recorded.earliest_us
    return _requested_us(data, after, last) or after.begin_us


def _last_monitored_us(data: ClusterData, running: ResourcePeriod, unreported_us: int | None) -> int | None:
    """Return until when a resource certainly ran, given that no failure was reported up to `unreported_us`."""
    interval_us = _interval_us(data, running, None)
    delay_us = interval_us + MONITOR_RUN if interval_us else 0
    return last_of(running.begin_us, unreported_us and unreported_us - delay_us)


def _recorded_time(data: ClusterData, period: ResourcePeriod) -> Bounds | None:
    """Return when the operation that began a period took effect, if only a CIB shows it."""
    recorded = recorded_operation_time(data, period.source)
    if not period.operation or recorded == UNKNOWN_TIME:
        return None
    return within(recorded.earliest_us, last_of(recorded.latest_us, period.begin_us))


def last_healthy_us(data: ClusterData, failure: Fact) -> int | None:
    """Return until when the instance whose monitor failed had certainly run."""
    periods = history_of(data).periods.get(failure.resource or "", {}).get(failure.node or "", [])
    index = bisect_left(periods, failure.span[0], key=begin_order)
    if index == len(periods) or periods[index].operation != "monitor":
        return None
    failed = periods[index]
    if index:
        last = periods[index - 1]
    else:  # no earlier period is known, so one without times stands in
        last = failed._replace(begin_us=None, confirmed_us=None)
    return _last_known_running_us(data, last, failed)


def _last_good_monitor_us(data: ClusterData, last: ResourcePeriod, failed: TimedResourcePeriod) -> int | None:
    """Return when the monitor before a failed one ran.  Only the first success of a recurring monitor is logged."""
    time_us = failed.begin_us
    results = _results_by_node(data, failed.resource).get(failed.node, [])
    index = bisect_left(results, time_us, key=time_or_end)
    monitor = results[index] if index < len(results) and results[index].operation == "monitor" else None
    before = next(
        (results[position] for position in range(index - 1, -1, -1) if results[position].status != CANCELLED), None
    )
    known_us = last.begin_us
    if before and before.rc in (OcfRc.OK, OcfRc.RUNNING_PROMOTED):
        known_us = last_of(known_us, before.time_us)
    interval_us = _interval_us(data, failed, monitor)
    requested_us = _requested_us(data, failed, None)
    is_newly_requested = requested_us is not None and not is_same_or_later(known_us, requested_us)
    is_first_run = is_newly_requested or (index and results[index - 1].status == CANCELLED)
    if interval_us is None or _may_be_old(data, failed):
        return known_us
    if is_first_run:  # if an earlier monitor was cancelled, as for maintenance, it had passed until then
        cancellations = between(_cancellations(data, failed.resource, failed.node), known_us or END_OF_TIME, time_us)
        return last_of(known_us, *(time_or_end(first) - interval_us - MONITOR_RUN for first in cancellations[:1]))
    delay_us = monitor_delay_us(data, failed.resource, failed.node, good_us=known_us, failed_us=time_us)
    return last_of(known_us, time_us - interval_us - delay_us)


@per_cluster
def _cancellations(data: ClusterData, resource: str, node: str) -> list[Event]:
    """Return the DC's requests to cancel a recurring monitor of `resource` on `node`, and the node's reports of that."""
    lines = events_about(data, [resource], "action-requested", "operation-result")
    monitors = (line for line in lines if line.node == node and line.operation == "monitor")
    return [line for line in monitors if line.status == CANCELLED or " cancel " in line.text]


def _may_be_old(data: ClusterData, failed: ResourcePeriod) -> bool:
    """Say whether a period begins with a line that only repeats a failure."""
    failures = failures_at(data, failed.resource, failed.node)
    if not failures:
        return False
    first_run = failures[0].first
    return failed.source in first_run.sources and is_dated_by_repeat(data, first_run)


def _interval_us(data: ClusterData, period: ResourcePeriod, result: Event | None) -> int | None:
    """Return a monitor's interval.  If its result line omits it, as in syslog, take the longest that the files name."""
    if result and result.interval_ms is not None:
        return result.interval_ms * MILLISECOND or None  # a probe has none
    resource = resource_at(data, period.resource, period.begin_us)
    configured = []
    if resource:
        configured = [row.interval_ms for row in resource.operations if row.name == "monitor" and row.interval_ms]
    return max(configured, default=0) * MILLISECOND or longest_logged_interval_us(data, period.resource)


def _requested_us(data: ClusterData, period: ResourcePeriod, before: ResourcePeriod | None) -> int | None:
    """Return when the operation was requested whose result began a period, if that was after `before` began."""
    if period.begin_us is None:
        return None
    requests = _requests_by_action(data, period.resource).get((period.node, period.operation), [])
    since_us = period.begin_us - LONGEST_OPERATION
    if before and has_exact_begin(before):
        since_us = max(since_us, before.begin_us - ROUNDING)
    index = bisect_right(requests, period.begin_us, key=time_or_end)
    if index and is_same_or_later(requests[index - 1].time_us, since_us):
        return requests[index - 1].time_us
    return None


def stop_finished_us(data: ClusterData, period: ResourcePeriod) -> int | None:
    """Return by when a stop had finished.  If only its request is logged, that is the time of the DC's next step."""
    if recorded := _recorded_time(data, period):
        return recorded.latest_us
    if period.begin_us is None:
        return None
    requests = _requests_by_action(data, period.resource).get((period.node, period.operation), [])
    index = bisect_left(requests, period.begin_us, key=time_or_end)
    nearby_requests = requests[index : index + 3]
    begins_with_request = any(Source(request.file, request.line) == period.source for request in nearby_requests)
    if not begins_with_request:
        return period.begin_us
    next_step_us = None
    for steps in (events_about(data, [period.resource], "action-requested"), events_of(data, "transition-ended")):
        next_index = bisect_left(steps, period.begin_us + 1, key=time_or_end)
        if next_index < len(steps):
            next_step_us = first_of(next_step_us, steps[next_index].time_us)
    return next_step_us or period.begin_us


class KilledStart(NamedTuple):
    """A start that failed because its systemd unit was killed."""

    period: ResourcePeriod  # begins with the failure
    requested_us: int
    killed_us: int


@per_cluster
def killed_starts(data: ClusterData, resource: str) -> TimeIndex[KilledStart]:
    """Return the starts that failed because the systemd unit was killed, indexed by the time of the kill."""
    starts = []
    by_node = history_of(data).periods.get(resource, {}) if events_of(data, "unit-failed") else {}
    for periods in by_node.values():
        for before, period in zip([None, *periods], periods, strict=False):
            is_failed_start = period.operation == "start" and period.cause == PeriodCause.FAILURE
            if not is_failed_start or period.begin_us is None:
                continue
            request_us = _requested_us(data, period, before)
            if request_us and (kill := kill_of_unit(data, resource, period.node, request_us, period.begin_us)):
                starts.append(KilledStart(period, request_us, kill.time_us))
    starts.sort(key=lambda start: begin_order(start.period))
    return TimeIndex(starts, lambda start: (start.killed_us, start.killed_us))


def _widen_for_maintenance(data: ClusterData, begin: Bounds, end: Bounds | None) -> Bounds | None:
    """Widen the end of a run that reaches into maintenance mode: without monitors, nothing proves that it ran."""
    until_us = end.earliest_us if end else END_OF_TIME
    if until_us is None:
        return end
    for span in cluster_maintenance(data):
        has_begun = (span.begin.earliest_us or END_OF_TIME) < until_us
        has_ended = span.end is not None and (span.end.latest_us or END_OF_TIME) < until_us
        if has_begun and not has_ended:
            return within(last_of(span.begin.earliest_us, begin.latest_us), end and end.latest_us)
    return end


@per_cluster
def _requests_by_action(data: ClusterData, resource: str) -> dict[tuple[str | None, str | None], list[Event]]:
    return grouped(
        events_about(data, [resource], *REQUEST_KINDS), lambda event: (event.node or event.writer, event.operation)
    )


@per_cluster
def _results_by_node(data: ClusterData, resource: str) -> dict[str | None, list[Event]]:
    return grouped(results_of(data, resource), lambda event: event.node)


@per_cluster
def _unit_exit_sources(data: ClusterData) -> set[Source]:
    return {Source(event.file, event.line) for event in events_of(data, "unit-failed", "unit-stopped")}
