"""Finds the gaps between the runs of each resource.  Outputs use the outage facts built on the gaps instead.

A *run* is a time in which a resource ran on one node, and a *gap* a time in which it ran on none. A gap is split into
parts where the resource was disabled or deleted meanwhile. A *period* is a time in one state on one node.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service, multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex, between, events_about
from ha_report.cluster.model.core import Source, base_name
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_tolerances import ONE_TRANSITION, QUICK_COMMAND
from ha_report.common.time_bounds import last_of
from ha_report.history.disabled_periods import REMOVED
from ha_report.history.earlier_runs import ends_earlier_run, is_logged
from ha_report.history.final_resources import final_resources
from ha_report.history.model import ResourcePeriod, Span, State, TimedResourcePeriod, has_begin, has_exact_begin
from ha_report.history.nodes.unnoticed_failed_starts import unnoticed_failed_starts
from ha_report.history.operations.folded_failures import failures_of_resource
from ha_report.history.operations.old_records import repeating_lines
from ha_report.history.periods import history_of
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.history.run_intervals import RunInterval, run_intervals_of
from ha_report.history.statuses import statuses
from ha_report.history.unobserved_runs import is_observed

DOWN, UNSURE = "down", "unsure"
_STARTS = ("start", "Start", "Recover", "Move", "Restart")  # the operation, and the plans that include it


class RunGap(NamedTuple):
    """A period in which a resource ran on no node."""

    resource: str
    begin_us: int
    end_us: int | None  # None: it is not known to run again at the end of the files
    ended_by: Source | None
    kind: str  # "down", "disabled", "removed"; "unsure": it may have run on a node whose log is missing
    cause: PeriodCause | None
    ran_before: bool = True  # False: the resource's first line is a failed start or a stop


def gaps_of(data: ClusterData, resource: str) -> list[RunGap]:
    """Return the gaps of `resource` in order; in a log with whole seconds, a gap can have zero length."""
    return _gaps_by_resource(data).get(resource, [])


def meant_to_run_until(data: ClusterData, gap: RunGap) -> int | None:
    """Return the last time in `gap` at which the resource was surely still enabled; None if the gap has no end.

    This is for a gap that ends because the resource is disabled. The caller uses it as the earliest end of the outage.

    If the disabling has an exact time, that is the result. But a system log does not record it, so it may be known only
    from a later file. The result is then the last sign that the resource was still enabled: a planned, requested or
    failed start, an earlier CIB, or else the beginning of the gap.
    """
    name, end_us = gap.resource, gap.end_us
    spans = history_of(data).disabled_spans[name]
    if end_us is None or all(span.is_exact for span in spans if span.begin_us == end_us):
        return end_us
    lines = events_about(data, [name], "action-planned", "action-requested", "operation-requested")
    starts = (line.time_us for line in between(lines, gap.begin_us, end_us) if line.operation in _STARTS)
    failures = (period.begin_us for period in _failed_starts(data, name).overlapping(gap.begin_us, end_us))
    enabled = (cib.time_us for cib in statuses(data) if cib.is_cib and cib.time_us and cib.time_us < end_us)
    return last_of(gap.begin_us, *starts, *failures, *enabled)


def is_superseded(data: ClusterData, resource: str, time_us: int) -> bool:
    """Say whether what happened to `resource` at `time_us` no longer explains why the resource is stopped.

    That is so if the resource has been deleted since, or ran again and then stopped without a failure.
    """
    name = base_name(resource)
    if history_of(data).disabled_or_removed(name) == REMOVED:
        return True
    gaps, intervals = gaps_of(data, name), run_intervals_of(data, name)
    is_stopped_otherwise = bool(gaps) and gaps[-1].end_us is None and _has_outside_cause(data, gaps[-1])
    return (
        is_stopped_otherwise
        and bool(intervals)
        and intervals[-1].first.operation == "start"
        and intervals[-1].begin_us > time_us
    )


@per_cluster
def _has_outside_cause(data: ClusterData, gap: RunGap) -> bool:
    """Say whether `gap` began by a request, a lost node or a dependency, and not by the resource's own failure."""
    if gap.cause is PeriodCause.DEPENDENCY:  # a failure on record may be what keeps the dependency off a node
        return all(is_cleaned_up(data, failure) for failure in failures_of_resource(data, gap.resource))
    return gap.cause in (PeriodCause.LOST_NODE, PeriodCause.REQUEST)


@per_cluster
def _gaps_by_resource(data: ClusterData) -> dict[str, list[RunGap]]:
    history = history_of(data)
    return {
        name: [*_split_by_intent(data, gap, _intended_stops(data, name)) for gap in _gaps_between_runs(data, name)]
        for name in history.periods
        if is_user_service(data, name)
    }


def _intended_stops(data: ClusterData, name: str) -> Sequence[Span]:
    """Return when a resource was disabled or removed, without attempts to restart a unit that had failed to start."""
    spans = history_of(data).disabled_spans.get(name, ())
    for failed in unnoticed_failed_starts(data).values():
        if failed.resource == name:
            spans = [span for span in spans if span.lasts or not failed.covers(span.begin_us)]
    return spans


def _gaps_between_runs(data: ClusterData, name: str) -> Iterator[RunGap]:
    """Yield the gaps of the resource `name`: before the first run, between runs, and after the last one."""
    intervals = run_intervals_of(data, name)
    first_run = intervals[0] if intervals else None
    until_us = first_run.begin_us if first_run else END_OF_TIME
    if first := _first_sign_of_outage(data, name, until_us):
        yield from _gap_until_run(data, first, first_run, ran_before=False)
    latest: RunInterval | None = None  # the run so far that ends last
    for interval in (*intervals, None):  # None stands for the end of the files
        after = latest.after if latest else None
        if after and has_exact_begin(after) and (interval is None or _begins_after(interval, after)):
            yield from _gap_until_run(data, after, interval, ran_before=True)
        if interval is not None and (
            latest is None or (interval.end_us or END_OF_TIME) >= (latest.end_us or END_OF_TIME)
        ):
            latest = interval


def _begins_after(interval: RunInterval, after: TimedResourcePeriod) -> bool:
    """Say whether the run `interval` began after the period `after` ended another run.

    In a log with whole seconds, the stop and the start of a quick move have the same time.
    """
    has_stopped = after.operation == "stop" or after.cause == PeriodCause.LOST_NODE
    is_stop_and_start = has_stopped and interval.first.operation == "start"
    return interval.begin_us > after.begin_us or (interval.begin_us == after.begin_us and is_stop_and_start)


def _first_sign_of_outage(data: ClusterData, name: str, before_us: int) -> TimedResourcePeriod | None:
    """Return the first failure or stop that shows the resource `name` down before `before_us`, the first known run.

    The logs may begin after the resource was started.
    """
    signs = [
        period
        for periods in history_of(data).periods[name].values()
        for period in periods
        if has_exact_begin(period)
        and period.begin_us < before_us
        and _shows_outage(period, will_run=before_us < END_OF_TIME)
    ]
    ends = [period for period in _ends_of_earlier_runs(data, name) if period.begin_us <= before_us]
    if ends:  # it has run since the failures that a status or the scheduler remembers from before the logs
        signs = [period for period in signs if is_logged(data, period) and period.source not in repeating_lines(data)]
    return min([*signs, *ends], key=lambda period: period.begin_us, default=None)


def _ends_of_earlier_runs(data: ClusterData, name: str) -> Iterator[TimedResourcePeriod]:
    """Yield the stop, or the loss of a node, that ended a run whose start precedes the logs."""
    if name in multi_node_resources(data):
        return
    for periods in history_of(data).periods[name].values():
        if ends_earlier_run(data, periods):
            ends = (each for each in periods[:2] if each.state == State.STOPPED or each.cause == PeriodCause.LOST_NODE)
            yield from filter(has_exact_begin, ends)


def _shows_outage(period: ResourcePeriod, *, will_run: bool) -> bool:
    """Say whether `period`, from before the resource's first known run, shows that the resource was down.

    A successful stop does, and so does a failed start. Any other failure does only if no run is known to follow, that
    is, if `will_run` is false.
    """
    if period.cause == PeriodCause.FAILURE:
        return period.operation == "start" or not will_run
    return period.operation == "stop" and period.state == State.STOPPED


def _gap_until_run(
    data: ClusterData, first: TimedResourcePeriod, interval: RunInterval | None, *, ran_before: bool
) -> Iterator[RunGap]:
    """Yield the gap from the period `first` to the run `interval`, if there is a gap.

    - If no run follows (`interval` is None), the gap has no end. It is DOWN if the resource is known to be down at the
      end of the files, and UNSURE if that is unknown. There is no gap if it is known to run.
    - If a run follows, the gap is DOWN if the logs would show any start in between, and else UNSURE. There is no gap if
      the run's beginning is not exact, or if a monitor on the same node shows that the resource had kept running.
    """
    name, begin_us = first.resource, first.begin_us
    if interval is None:
        is_down = final_resources(data).is_down(name)
        if is_down is not False:
            yield RunGap(
                resource=name,
                begin_us=begin_us,
                end_us=None,
                ended_by=None,
                kind=DOWN if is_down else UNSURE,
                cause=first.cause,
                ran_before=ran_before,
            )
        return
    has_kept_running = (
        first.state == State.POSSIBLY_RUNNING and first.end_us == interval.begin_us and interval.node == first.node
    )
    if interval.first.is_exact and not (has_kept_running and interval.first.operation == "monitor"):
        kind = DOWN if is_observed(data, name, begin_us, interval.begin_us) else UNSURE
        yield RunGap(
            resource=name,
            begin_us=begin_us,
            end_us=interval.begin_us,
            ended_by=interval.source,
            kind=kind,
            cause=first.cause,
            ran_before=ran_before,
        )


def _split_by_intent(data: ClusterData, gap: RunGap, disabled_spans: Sequence[Span]) -> Iterator[RunGap]:
    """Yield `gap` split into the parts in which the resource was meant to run, and the parts in `disabled_spans`.

    For example, web fails at 10:00, is disabled at 10:05, enabled at 10:20, and runs at 10:21. It was then "down" from
    10:00 to 10:05, and "disabled" from 10:05 to 10:21. The rules at the edges of a span are:
    - The time from the enabling to the start counts as disabled if it is at most `ONE_TRANSITION`, and no start failed.
      Otherwise it is a part of its own, in which the resource was meant to run.
    - A span without an exact beginning is taken to have begun the gap, unless a failure, a lost node or a dependency
      did.
    - A span that begins the gap, ends within `QUICK_COMMAND`, and is followed by a failed start is ignored. That is a
      restart by hand that failed, so the outage began with its stop.
    """
    begin_us, end_us = gap.begin_us, gap.end_us or END_OF_TIME
    for span in disabled_spans:
        if span.end_us <= begin_us or span.begin_us >= end_us:
            continue
        has_caused_gap = not span.is_exact and gap.cause not in (
            PeriodCause.FAILURE,
            PeriodCause.LOST_NODE,
            PeriodCause.DEPENDENCY,
        )
        since_us = begin_us if has_caused_gap else span.begin_us
        if since_us >= END_OF_TIME - 1:
            break
        has_failed = span.end_us < end_us and _failed_starts(data, gap.resource).touches(span.end_us, end_us)
        if has_failed and since_us <= begin_us and span.end_us - begin_us <= QUICK_COMMAND:
            continue
        if since_us > begin_us:
            yield gap._replace(begin_us=begin_us, end_us=since_us, ended_by=span.source)
        has_started_promptly = gap.end_us is not None and end_us - span.end_us <= ONE_TRANSITION and not has_failed
        is_last_part = span.end_us >= end_us or has_started_promptly
        until_us = gap.end_us if is_last_part else span.end_us
        yield gap._replace(begin_us=max(since_us, begin_us), end_us=until_us, kind=span.what, cause=PeriodCause.REQUEST)
        if is_last_part:
            return
        cause = PeriodCause.FAILURE if has_failed else None
        begin_us, gap = span.end_us, gap._replace(cause=cause)
    yield gap._replace(begin_us=begin_us)


@per_cluster
def _failed_starts(data: ClusterData, name: str) -> TimeIndex[TimedResourcePeriod]:
    periods = (period for node_periods in history_of(data).periods[name].values() for period in node_periods)
    failed = (period for period in periods if period.cause == PeriodCause.FAILURE and period.operation == "start")
    return TimeIndex(filter(has_begin, failed), lambda period: (period.begin_us, period.begin_us))
