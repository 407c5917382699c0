"""The state of the services at the end of the files, with the times that the outage facts give."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from itertools import groupby

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import group_of, multi_node_resources, primitives_in
from ha_report.cluster.event_lookups import END_OF_TIME, failed_by_resource
from ha_report.common.times import microseconds
from ha_report.copies.gaps import lasting_gaps
from ha_report.facts.lasting_facts import ongoing_facts_of_services
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import StopCause
from ha_report.history.down_resources import collapse_groups, down_resources
from ha_report.history.final_status import last_status
from ha_report.history.last_state import current_away_periods, is_down_now, resource_location
from ha_report.history.log_times import merge_spans
from ha_report.history.model import PeriodCause
from ha_report.history.run_intervals import concurrent_runs
from ha_report.history.service_state_model import Outage, Recovery, ServiceState
from ha_report.history.time_bounds import first_of
from ha_report.incidents.resource_downtime import OutagePeriod, outage_periods
from ha_report.incidents.service_state import service_state
from ha_report.placement.intended_stops import stopped_as_configured

_CAUSES: dict[StopCause | None, PeriodCause] = {StopCause(cause.value): cause for cause in PeriodCause}
_CAUSES[StopCause.NO_QUORUM] = PeriodCause.PLACEMENT


def present_state(data: ClusterData) -> ServiceState:
    """Return the state of all services, in which those that are stopped as configured are not outages."""
    state = service_state(data, frozenset(stopped_as_configured(data)))
    return state._replace(
        outages=tuple(_dated_outages(data, state.outages)),
        recoveries=_recoveries(data),
        out_of_sync=tuple(dict.fromkeys(gap.resource for gap in lasting_gaps(data))),
    )


def _dated_outages(data: ClusterData, outages: Sequence[Outage]) -> Iterator[Outage]:
    """Yield the outages with their times, those of each kind in order of time."""
    for _, alike in groupby(outages, lambda outage: outage.trouble):
        yield from sorted((_dated(data, each) for each in alike), key=lambda outage: outage.since_us or END_OF_TIME)


def _dated(data: ClusterData, outage: Outage) -> Outage:
    """Date the outage of a service by the first of its members that was affected."""
    members = primitives_in(data, outage.name)
    if outage.trouble == "runs twice":
        lasting = (second for first, second in concurrent_runs(data) if first.end_us is second.end_us is None)
        return outage._replace(since_us=first_of(*(run.begin_us for run in lasting if run.resource in members)))
    periods = filter(None, (_lasting_period(data, member) for member in members))
    first = min(periods, key=lambda period: (not period.has_run, period.begin_us), default=None)
    facts = [first.fact] if first else ongoing_facts_of_services(data, members, FactKind.DOWN, FactKind.UNSEEN)
    cause = _CAUSES.get(facts[0].stop_cause) if facts else None
    # A resource that never got past its failed start has no time at which it went down.
    has_begin = first is not None and (first.has_run or cause is not PeriodCause.FAILURE)
    if first and has_begin:
        return outage._replace(since_us=first.begin_us, cause=cause)
    lost = [current_away_periods(data, node) for member in members for node in resource_location(data, member).possibly]
    lost_us = first_of(*(away[0].begin_us for away in lost if away and away[0].is_exact))
    if first is None and lost_us is not None:
        return outage._replace(since_us=lost_us, cause=PeriodCause.LOST_NODE)
    failed = (operation for member in members for operation in failed_by_resource(data).get(member, ()))
    failures = (microseconds(operation.time) for operation in failed if operation.time)
    return outage._replace(failed_us=min(failures, default=None), cause=cause)


def _lasting_period(data: ClusterData, name: str) -> OutagePeriod | None:
    """Return the period since a resource was last known to run, unless only the end of the files dates it."""
    periods = outage_periods(data).get(name)
    if not periods:
        return None
    first = periods[-1]
    if first.end_us is not None or first.fact.is_intended:
        return None
    for earlier in reversed(periods[:-1]):
        if earlier.end_us != first.begin_us or earlier.fact.kind is first.fact.kind:
            break
        first = earlier
    return None if _is_only_shown(data, first.fact) else first


def _is_only_shown(data: ClusterData, outage: Fact) -> bool:
    if outage.stop_cause is not None:
        return False
    if status := last_status(data):
        return outage.begin.latest_us == status.order_us
    return outage.kind is FactKind.DOWN and outage.begin == (None, data.window_us[1])


def _recoveries(data: ClusterData) -> tuple[Recovery, ...]:
    """Return the services that run again, each with its longest interruption; a group is out while a member is."""
    still_down = {_group_or_self(data, name) for name in down_resources(data)}
    ended = {
        name: [period for period in periods if period.is_downtime and period.end_us]
        for name, periods in outage_periods(data).items()
        if name not in multi_node_resources(data) and _group_or_self(data, name) not in still_down
    }
    running = sorted(name for name in ended if ended[name] and is_down_now(data, name) is False)
    recoveries = [
        _longest_interruption(name, [period for member in members for period in ended[member]])
        for name, members in collapse_groups(data, running).items()
    ]
    return tuple(sorted(recoveries, key=lambda recovery: -recovery.longest_us))


def _group_or_self(data: ClusterData, name: str) -> str:
    group = group_of(data, name)
    return group.id if group else name


def _longest_interruption(name: str, periods: Sequence[OutagePeriod]) -> Recovery:
    """Return the longest interruption of a service.  Requested stops count only if there were no others."""
    begins = sorted(period.begin_us for period in periods if period.fact.stop_cause is not StopCause.REQUEST)
    spans = list(merge_spans((period.begin_us, period.end_us) for period in periods if period.end_us))
    unplanned = [(begin, end) for begin, end in spans if bisect_left(begins, begin) < bisect_right(begins, end)]
    stopwatches = {period.begin_us: period.fact.stopwatch for period in periods}
    longest_us = max(stopwatches[begin].least_us(begin, end) for begin, end in unplanned or spans)
    return Recovery(name, longest_us, is_requested=not begins)
