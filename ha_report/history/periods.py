"""Turns all observations into the periods of each resource on each node, in one pass; the latest evidence wins.

A failed operation and a lost node leave a resource possibly running.  A log or a status that was not given proves nothing.

An *observation* is what one line or status shows of a resource on a node. A *period* is a time in which that state
held.
"""

from collections.abc import Iterator, Mapping, Sequence
from operator import itemgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, has_time
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_order import known_times, with_times
from ha_report.cluster.time_tolerances import CLOCK_SKEW
from ha_report.common.time_bounds import is_later
from ha_report.history.coverage.sources import Coverage, coverage_of
from ha_report.history.disabled_periods import REMOVED, disabled_or_removed_spans
from ha_report.history.earlier_runs import LostResource, fenced_while_cut_off_us, lost_resources, undisturbed_runs
from ha_report.history.model import Membership, NodePeriod, Observation, ResourcePeriod, Span
from ha_report.history.nodes.departures import Departure, departures
from ha_report.history.nodes.node_periods import node_periods
from ha_report.history.nodes.signs_of_life import last_sign_of_life, silent_since
from ha_report.history.nodes.unmonitored_services import UnwatchedStop, find_unwatched_stops
from ha_report.history.overdue_starts import overdue_starts
from ha_report.history.period_recorder import PeriodRecorder, Removal, StateEvidence
from ha_report.history.results import result_observations
from ha_report.history.scheduler_sightings import runs_seen_by_scheduler
from ha_report.history.settings.spans import node_mode_spans
from ha_report.history.statuses import recorded_on_lost_nodes, recorded_operation_time, statuses
from ha_report.history.stop_causes import StopCauses

# The order in which evidence with the same time is applied.
_REMOVAL_ENDS, _OBSERVATION, _NODE_CHANGE, _REMOVAL_BEGINS, _STATUS = range(5)


class History(NamedTuple):
    """The states of all resources and nodes over time."""

    periods: Mapping[str, Mapping[str, Sequence[ResourcePeriod]]]  # resource -> node -> in order of time
    nodes: Mapping[str, Sequence[NodePeriod]]
    modes: Mapping[str, Sequence[Span]]  # when each node was in standby or maintenance mode
    disabled_spans: Mapping[str, Sequence[Span]]  # when each resource was disabled or removed
    results: Sequence[Observation]  # of operations, in order of time
    unwatched_stops: Sequence[UnwatchedStop] = ()  # when a service was down, but the cluster took it for started

    def last(self, resource: str) -> dict[str, ResourcePeriod]:
        """Return the state of a resource on each node at the end of the files."""
        return {node: periods[-1] for node, periods in self.periods.get(resource, {}).items()}

    def disabled_or_removed(self, resource: str) -> str | None:
        """Return "disabled" or "removed" for a resource that is not meant to run at the end of the files."""
        spans = self.disabled_spans.get(resource)
        return spans[-1].what if spans and spans[-1].lasts else None

    def is_removed(self, resource: str, time_us: int | None) -> bool:
        """Say whether a resource had been deleted at a time, by the clock of any node."""
        spans = (span for span in self.disabled_spans.get(resource, ()) if span.what == REMOVED)
        return time_us is not None and any(span.begin_us - CLOCK_SKEW <= time_us < span.end_us for span in spans)


@per_cluster
def history_of(data: ClusterData) -> History:
    """Return the history of a cluster."""
    coverage = coverage_of(data)
    results = result_observations(data, coverage)
    results += _results_only_in_cib(data, results, coverage)
    nodes = node_periods(data, coverage)
    node_modes = node_mode_spans(data)
    disabled_spans = disabled_or_removed_spans(data, results)
    unwatched = list(find_unwatched_stops(data, results))
    recorder = PeriodRecorder(data, coverage, StopCauses(data, disabled_spans, node_modes), unwatched)
    observations = [*results, *undisturbed_runs(data, results), *overdue_starts(data, results, nodes, coverage)]
    observations += runs_seen_by_scheduler(data, results)
    observations += [*stop.observations() for stop in unwatched]
    for _, _, evidence in sorted(_timed_evidence(data, observations, nodes, disabled_spans), key=itemgetter(0, 1)):
        recorder.add(evidence)
    timed = sorted(results, key=lambda result: result.time_us or END_OF_TIME)
    return History(
        recorder.periods,
        nodes,
        modes=node_modes,
        disabled_spans=disabled_spans,
        results=timed,
        unwatched_stops=unwatched,
    )


def _results_only_in_cib(data: ClusterData, results: Sequence[Observation], coverage: Coverage) -> list[Observation]:
    """Return the operations of lost nodes that a CIB records, and that are later than the logged `results`."""
    recorded = {
        (observation.resource, observation.node, observation.time_us): observation
        for status in statuses(data)
        for time_us, observation in with_times(recorded_on_lost_nodes(status))
        if not coverage.is_logged(observation.node, time_us)
    }
    if not recorded:
        return []
    logged = grouped(results, lambda result: (result.resource, result.node))
    latest = {key: max(known_times(key_results), default=START_OF_TIME) for key, key_results in logged.items()}
    later = []
    for observation in recorded.values():
        recorded_us = recorded_operation_time(data, observation.source).earliest_us
        logged_us = latest.get((observation.resource, observation.node), START_OF_TIME)
        if is_later(recorded_us, logged_us + CLOCK_SKEW):
            later.append(observation)
    return later


def _timed_evidence(
    data: ClusterData,
    results: Sequence[Observation],
    nodes: Mapping[str, Sequence[NodePeriod]],
    disabled_spans: Mapping[str, Sequence[Span]],
) -> Iterator[tuple[int, int, StateEvidence]]:
    """Yield (time, order within that instant, evidence) for all evidence.

    A line without a time precedes the last status.
    """
    all_statuses = statuses(data)
    last_us = max((status.order_us for status in all_statuses if not status.is_cib), default=END_OF_TIME)
    status_times = {status.snapshot.file: status.order_us for status in reversed(all_statuses)}  # for undated results
    for result in results:
        time_us = result.time_us
        if not time_us and result.source:
            time_us = status_times.get(result.source.file)
        yield time_us or last_us, _OBSERVATION, result
    for begin_us, period in _node_changes(data, nodes):
        yield begin_us, _NODE_CHANGE, period._replace(begin_us=begin_us)
    for lost in _all_lost_resources(data, nodes):
        yield lost.observation.time_us or END_OF_TIME, _OBSERVATION, lost
    for name, spans in disabled_spans.items():
        for span in spans:
            if span.what != REMOVED:
                continue
            yield span.begin_us, _REMOVAL_BEGINS, Removal(name, span, begins=True)
            if not span.lasts:
                yield span.end_us, _REMOVAL_ENDS, Removal(name, span, begins=False)
    for status in all_statuses:
        yield status.order_us, _STATUS, status


def _all_lost_resources(data: ClusterData, nodes: Mapping[str, Sequence[NodePeriod]]) -> Iterator[LostResource]:
    """Yield the resources that ran on each node that was lost or fenced; `nodes` has the periods of each node."""
    for departure in departures(data):
        if departure.kind in ("lost", "fenced"):
            yield from lost_resources(data, departure, _stopped_answering_us(data, departure))
        elif fenced_us := fenced_while_cut_off_us(departure, nodes.get(departure.node, ())):
            yield from lost_resources(data, departure, fenced_us)


def _node_changes(data: ClusterData, nodes: Mapping[str, Sequence[NodePeriod]]) -> Iterator[tuple[int, NodePeriod]]:
    """Yield (time from which the node's resources are affected, period) for each exactly dated period in `nodes`."""
    lost = {
        (departure.node, departure.time_us): departure
        for departure in departures(data)
        if departure.kind in ("lost", "fenced")
    }
    for periods in nodes.values():
        for before, period in zip([None, *periods], periods, strict=False):
            if not (period.is_exact and period.begin_us):
                continue
            if departure := lost.get((period.node, period.begin_us)):
                yield _stopped_answering_us(data, departure), period
            elif before and before.end_us and period.state == Membership.BOOTED:
                # What ran on a machine that nobody saw go down ended with its log, which may be hours before the boot.
                yield before.end_us, period
            else:
                yield period.begin_us, period


def _stopped_answering_us(data: ClusterData, departure: Departure) -> int:
    """Return from when the services on the node of `departure` count as down.

    A node is silent long before the cluster declares it lost.
    """
    last = last_sign_of_life(data, departure.node, departure.time_us)
    silent_us = silent_since(data, departure)
    if last and has_time(last):
        silent_us = max(silent_us, last.time_us + 1)
    return min(silent_us, departure.time_us)
