"""Finds the stops whose result a node never logged, because the node went down first."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.configured_tolerances import longest_stop_us
from ha_report.cluster.event_lookups import (
    START_OF_TIME,
    TimeIndex,
    any_between,
    events_about,
    logged_by,
    timed_events_of,
)
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.history.model import Observation, ResourcePeriod, State
from ha_report.history.nodes.departures import departures
from ha_report.logs.reader.input_texts import text_of
from ha_report.logs.reader.line_times import LineTimes
from ha_report.logs.reader.positions import lines_from

_MAX_LINES_READ = 500  # below a request


class _UnansweredStop(NamedTuple):
    resource: str
    node: str
    request: Source
    period: TimeRange  # from the request until its result was due


def stops_seen_by_systemd(data: ClusterData) -> Iterator[Observation]:
    """Yield the unanswered stops that systemd completed.  Pacemaker polls systemd only every two seconds."""
    for stop in _unanswered_stops(data):
        configured = resource_of(data, stop.resource)
        unit = unit_name(configured.agent) if configured else None
        if unit and (stopped := _stop_of_unit(data, stop, unit)):
            yield stopped


def unanswered_stop_us(data: ClusterData, running: ResourcePeriod, until_us: int | None) -> int | None:
    """Return when a stop without a result was requested during the period `running`, up to `until_us`.

    The stop may have taken effect at once.
    """
    stops = _stops_by_instance(data).get((running.resource, running.node))
    if stops is None or until_us is None:
        return None
    return next((stop.period.begin_us for stop in stops.overlapping(running.begin_us or START_OF_TIME, until_us)), None)


def _stop_of_unit(data: ClusterData, stop: _UnansweredStop, unit: str) -> Observation | None:
    """Return systemd's report that `unit` stopped, from the lines below the request for `stop`.

    Only that one log is searched: the reader of all logs needs the history, which is still being built.
    """
    begin_us, end_us = stop.period.begin_us, stop.period.end_us
    words = f"Stopped {unit}", f"{unit}: Deactivated successfully"
    lines = lines_from(data, stop.request, _MAX_LINES_READ)
    request = next(lines, None)
    line = next((line for line in lines if any(f"systemd[1]: {each}" in line.text for each in words)), None)
    if request is None or line is None or data.fields_of(line.text).node != data.fields_of(request.text).node:
        return None
    times = LineTimes(text_of(data, line.file), [(request.line, begin_us)], data.zone, end_us)
    requested_us, stopped_us = times.time_of_line(request.line), times.time_of_line(line.line)
    if requested_us is None or stopped_us is None or stopped_us - requested_us > end_us - begin_us:
        return None
    time_us, source = begin_us + max(stopped_us - requested_us, 0), Source(line.file, line.line)
    return Observation(time_us, stop.resource, stop.node, State.STOPPED, source, "stop", is_logged=True)


@per_cluster
def _unanswered_stops(data: ClusterData) -> list[_UnansweredStop]:
    """Return the stops requested on a node that left without a shutdown, with no result before a timeout or restart."""
    lost = {departure.node for departure in departures(data) if departure.kind != "shutdown"}
    stops = []
    for request in timed_events_of(data, "operation-requested") if lost else ():
        name, node, time_us = request.base_resource, request.node, request.time_us
        if request.operation != "stop" or node is None or node not in lost:
            continue
        timeout_us = time_us + longest_stop_us(data, name)
        restarts = logged_by(data, node, time_us + ROUNDING, timeout_us, "booted", "stack-started")
        due_us = restarts[0].time_us if restarts else timeout_us
        if not any_between(_result_times(data, name, node), time_us - ROUNDING, due_us):
            stops.append(_UnansweredStop(name, node, Source(request.file, request.line), TimeRange(time_us, due_us)))
    return stops


@per_cluster
def _result_times(data: ClusterData, resource: str, node: str) -> list[int]:
    results = events_about(data, [resource], "operation-result", "action-confirmed", "action-failed")
    return [each.time_us for each in results if each.time_us and (each.operation, each.node) == ("stop", node)]


@per_cluster
def _stops_by_instance(data: ClusterData) -> dict[tuple[str, str], TimeIndex[_UnansweredStop]]:
    return {
        instance: TimeIndex(stops, lambda stop: (stop.period.begin_us, stop.period.begin_us))
        for instance, stops in grouped(_unanswered_stops(data), lambda stop: (stop.resource, stop.node)).items()
    }
