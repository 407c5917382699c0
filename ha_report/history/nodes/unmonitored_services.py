"""Finds when services stopped while the cluster did not monitor them, from systemd units, logs and process lists.

For example, somebody stops PostgreSQL by hand in maintenance mode, and the status still shows it as started.  That is
an *unwatched stop*.  It ends when the service is started by hand, or when the cluster's next operation finds out.

Sources: heartbeat/* of resource-agents for the programs that agents start; postmaster.c of PostgreSQL, mysqld.cc of
MariaDB and server.c of Redis for their first and last words.
"""

import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.config.lookups import agent_of, agent_type, configured_resources, is_promotable, resource_of
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, logged_by, time_or_end
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Evidence, ResourceState, Source, base_name
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.nodes.unit_setup import unit_name, unit_on, with_unit_name
from ha_report.cluster.time_tolerances import LONGEST_OPERATION, ONE_COLLECTION, ROUNDING
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import is_later, last_of
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.model import RUNNING_STATES, Observation, State
from ha_report.history.nodes.last_look import is_current, process_lines, running_programs
from ha_report.history.results import result_observations
from ha_report.history.statuses import statuses
from ha_report.history.unwatched_periods import has_unwatched_periods, unwatched_periods
from ha_report.logs.reader.merged_logs import log_reader

_APACHE, _MYSQL, _POSTGRESQL, _REDIS = (
    r"httpd|apache2",
    r"mysqld|mariadbd",
    r"postgres|postmaster",
    r"(?:redis|valkey)-server",
)
# A pattern for the server's process name, by the last part of the agent's name (for a systemd resource, the unit).
_PROGRAMS = {
    "apache": _APACHE, "apache2": _APACHE, "httpd": _APACHE, "nginx": "nginx", "mysql": _MYSQL, "mysqld": _MYSQL, "mariadb": _MYSQL,
    "pgsql": _POSTGRESQL, "pgsqlms": _POSTGRESQL, "postgresql": _POSTGRESQL, "named": "named", "squid": "squid", "haproxy": "haproxy",
    "redis": _REDIS, "galera": _MYSQL,
}  # fmt: skip
_UNIT_RUNS = {"Stopping": False, "Started": True, "Finished": True}  # whether it runs after systemd's verb
_STOP_OR_START = {
    _POSTGRESQL: lazy_compile(r"received \w+ shutdown request|(?P<start>database system is ready to accept)"),
    _MYSQL: lazy_compile(r": Normal shutdown|(?P<start>: ready for connections)"),
    _REDIS: lazy_compile(r"is now ready to exit|(?P<start>Ready to accept connections)"),
}


class Sighting(NamedTuple):
    """A line that shows whether a service ran."""

    time_us: int | None
    runs: bool
    source: Source
    is_exact: bool = True  # False: the service stopped or started at some time before `time_us`


class UnwatchedStop(NamedTuple):
    """A period in which a service did not run, while the cluster considered the resource started."""

    resource: str
    node: str
    role: str
    stop: Sighting
    start: Sighting | None = None  # a line that shows it started by hand
    # Without such a line: the time from which the cluster's record is right again.  None: it is still stopped.
    until_us: int | None = None
    seen_us: int | None = None  # if it may have been started by hand before then: when it was last seen stopped

    @property
    def lasts(self) -> bool:
        """Whether the service is still stopped when the files end."""
        return self.start is None and self.until_us is None

    @property
    def failed_us(self) -> int | None:
        """When a monitor found the service stopped."""
        return None if self.seen_us else self.until_us

    @property
    def span(self) -> tuple[int, int]:
        """The period in which the cluster wrongly considered the service running."""
        end_us = self.start.time_us if self.start else self.until_us
        return self.stop.time_us or START_OF_TIME, end_us or END_OF_TIME

    def refutes(self, running: Observation) -> bool:
        """Say whether this stop disproves the observation `running`, which shows the resource as running.

        A status or the scheduler only repeats the cluster's record, and so is disproved if it falls into `span`. The
        result of an operation is never disproved. An observation without a time is, if the stop has no end.
        """
        time_us, (begin_us, end_us) = running.time_us, self.span
        if running.operation:
            return False
        if time_us is None:
            return end_us == END_OF_TIME
        return begin_us - (ROUNDING if self.stop.is_exact else ONE_COLLECTION) <= time_us < end_us

    def observations(self) -> Iterator[Observation]:
        """Yield the stop, and any later start by hand, as observations for the resource's history."""
        state = State.PROMOTED if self.role == "Promoted" else State.RUNNING
        running = Observation(None, self.resource, self.node, state, self.stop.source, role=self.role)
        stopped = running._replace(time_us=self.stop.time_us, state=State.STOPPED, role=None)
        if self.failed_us:
            stopped = stopped._replace(operation="monitor", cause=PeriodCause.FAILURE)
        if self.stop.is_exact and self.stop.time_us:
            yield running._replace(time_us=self.stop.time_us - ROUNDING - 1, is_exact=False)
            yield stopped if self.failed_us else stopped._replace(operation="stop", cause=PeriodCause.REQUEST)
        else:
            yield stopped._replace(is_exact=False)
        if self.start:
            yield running._replace(time_us=self.start.time_us, source=self.start.source, operation="start")
        elif self.seen_us:
            yield stopped._replace(time_us=self.seen_us, is_exact=False)
            yield stopped._replace(time_us=self.seen_us + 1, state=State.UNKNOWN, source=None, is_exact=False)


def find_unwatched_stops(data: ClusterData, results: Sequence[Observation]) -> Iterator[UnwatchedStop]:
    """Yield the stops that none of the cluster's `results` noticed at the time, including stops in earlier bundles."""
    status_us, rows = _shown_as_running(data)
    unmanaged_then = _bundles_with_unmanaged_resources(data)
    if not (has_unwatched_periods(data) or unmanaged_then or any(row.managed is False for row in rows.values())):
        return
    by_instance = grouped(sorted(results, key=time_or_end), lambda result: (result.resource, result.node))
    earlier = grouped(_stops_in_earlier_bundles(data, unmanaged_then), lambda stop: (stop.resource, stop.node))
    for key in dict.fromkeys([*rows, *by_instance, *earlier]):
        instance = _Instance(data, *key, by_instance.get(key, []), rows.get(key))
        yield from instance.stops(status_us, earlier.get(key, []))


def _shown_as_running(data: ClusterData) -> tuple[int | None, dict[tuple[str, str], ResourceState]]:
    """Return the time of the last status, and the instances shown there as running, by resource and node."""
    status = max(reversed(statuses(data)), key=lambda each: not each.is_cib, default=None)
    shown = (row for row in (status.snapshot.resources if status else ()) if row.runs and not row.failed)
    return status.time_us if status else None, {(base_name(row.id), row.node): row for row in shown if row.node}


def _bundles_with_unmanaged_resources(data: ClusterData) -> list[int]:
    """Return the positions in the series of the earlier bundles whose status has an unmanaged resource."""
    saved = (each for each in data.snapshots if each.file in data.series.outdated and not each.input_name)
    unmanaged = (each for each in saved if any(row.managed is False for row in each.resources))
    return sorted({data.series.positions[snapshot.file] for snapshot in unmanaged})


def _stops_in_earlier_bundles(data: ClusterData, positions: Sequence[int]) -> Iterator[UnwatchedStop]:
    """Yield the stops that still lasted when the earlier bundles at `positions` were collected."""
    for bundle in (data.series.earlier[position] for position in positions):
        seen_us = _shown_as_running(bundle.data)[0] or bundle.time_us
        stops = find_unwatched_stops(bundle.data, result_observations(bundle.data, coverage_of(bundle.data)))
        yield from (data.series.citing_kept_files(stop)._replace(seen_us=seen_us) for stop in stops if stop.lasts)


class _Instance:
    """A resource on one node, with the operation results in order of time, and the last status's row if running."""

    def __init__(
        self, data: ClusterData, resource: str, node: str, results: Sequence[Observation], row: ResourceState | None
    ) -> None:
        self._data, self._resource, self._node, self._results, self._row = data, resource, node, results, row
        described = resource_of(data, resource) or row  # `agent_of` needs the last state, which follows from this
        self._agent = described.agent if described else None
        self._unit = unit_name(self._agent)
        self._program = _PROGRAMS.get(agent_type(self._agent) or "")

    def stops(self, status_us: int | None, earlier: Sequence[UnwatchedStop]) -> list[UnwatchedStop]:
        """Return the unwatched stops of this instance: the ended ones, and any that lasts at the status of `status_us`.

        `earlier` has the stops that earlier bundles showed. They are added unless one of the others covers them.
        """
        periods = unwatched_periods(self._data, self._resource, self._node)
        stops = [stop for period in periods for stop in self._logged_stops(period) if not stop.lasts]
        if self._row and self._row.managed is False and (lasting := self._lasting_stop(status_us)):
            stops.append(lasting)
        for seen in reversed(earlier):
            seen_us = seen.seen_us or START_OF_TIME
            if not any(stop.span[0] <= seen_us <= stop.span[1] for stop in stops):
                stops = self._with_earlier_stop(stops, seen, status_us)
        return stops

    def _with_earlier_stop(
        self, stops: Sequence[UnwatchedStop], seen: UnwatchedStop, status_us: int | None
    ) -> list[UnwatchedStop]:
        """Return `stops` with `seen`, a stop that lasted in an earlier bundle, and whose end no log has.

        What follows `seen` decides how it ends:

        - Before the next operation result, another of `stops` without an exact time: the two are one, which begins with
          `seen`.
        - Before that result, another stop with an exact time: `seen` ends just before that stop.
        - A monitor that finds the service stopped: `seen` lasted until that monitor.
        - Otherwise the service may have been started by hand at any time. `seen` ends at the next result, or at the
          last status (`status_us`) if that is earlier.
        """
        seen_us = seen.seen_us or START_OF_TIME
        result = self._result_after(max(seen.span[0], seen_us))  # a later monitor is also dated back to a unit's exit
        until_us = time_or_end(result) if result else END_OF_TIME
        later = min((stop for stop in stops if seen_us < stop.span[0] <= until_us), key=_begin_us, default=None)
        if later and not later.stop.is_exact:
            return [stop._replace(stop=seen.stop) if stop is later else stop for stop in stops]
        if later:
            until_us = later.span[0] - 2 * ROUNDING
        elif result and _finds_stopped(result):
            return [*stops, seen._replace(until_us=until_us, seen_us=None)]
        return [*stops, seen._replace(until_us=min(until_us, status_us or self._data.window_us[1] or until_us))]

    def _result_after(self, time_us: int) -> Observation | None:
        index = bisect_left(self._results, time_us, key=time_or_end)
        return self._results[index] if index < len(self._results) else None

    def _lasting_stop(self, status_us: int | None) -> UnwatchedStop | None:
        """Return the stop that still lasts, although the status of `status_us` shows the instance as running.

        A logged stop is preferred, as it has a time. Otherwise the unit's state or the process list must show the stop.
        """
        role = self._role_at(END_OF_TIME)
        last_result_us = self._results[-1].time_us if self._results else None
        if role is None or (status_us and is_later(last_result_us, status_us + ROUNDING)):
            return None
        look = self._look(status_us, role)
        if look and look.runs:
            return None
        last = next(reversed([*self._logged_stops(Window(last_result_us, None))]), None)
        if last and last.lasts:
            return last if look or self._unit else None  # a server that is started by hand may log elsewhere
        is_back = last and last.start and status_us and is_later(last.start.time_us, status_us)
        return UnwatchedStop(self._resource, self._node, role, look) if look and not is_back else None

    def _logged_stops(self, period: Window) -> Iterator[UnwatchedStop]:
        """Yield the stops that systemd or the server logged during `period`, while the instance counted as running.

        A stop is yielded if the service was started again before the cluster's next operation, or if no operation
        follows. It is also yielded if the next operation is a monitor that finds it, except for a systemd unit.
        """
        sightings = self._unit_sightings(self._unit, period) if self._unit else self._server_sightings(period)
        changes = [next(alike) for _, alike in groupby(sightings, lambda sighting: sighting.runs)]
        for stop, start in zip(changes, [*changes[1:], None], strict=False):
            role = self._role_at(time_or_end(stop))
            if stop.runs or role is None:
                continue
            result = self._result_after(time_or_end(stop))
            if result is None or (start and time_or_end(start) < time_or_end(result)):
                yield UnwatchedStop(self._resource, self._node, role, stop, start)
            elif _finds_stopped(result) and not self._unit:  # ended_units.py dates the exit of a unit
                yield UnwatchedStop(self._resource, self._node, role, stop, until_us=result.time_us)

    def _role_at(self, time_us: int) -> str | None:
        """Return the role that the cluster assumed at `time_us`; None if the resource did not count as running here."""
        index = bisect_left(self._results, time_us, key=time_or_end)
        if self._row and index == len(self._results):
            return self._row.role
        first_checks = [result for result in self._results[:1] if result.operation == "monitor"]
        result = self._results[index - 1] if index else next(iter(first_checks), None)
        if result is None or result.state not in RUNNING_STATES:
            return None
        return result.role or ("Unpromoted" if is_promotable(self._data, self._resource) else "Started")

    def _unit_sightings(self, unit: str, period: Window) -> list[Sighting]:
        """Return the starts and stops of `unit` that systemd logged during `period`; none if the unit never ended."""
        data, node, (begin_us, end_us) = self._data, self._node, period
        ends = logged_by(data, node, begin_us or START_OF_TIME, end_us or END_OF_TIME, "unit-stopped", "unit-failed")
        own = (end for end in ends if unit_name(f"systemd:{end.value}") == unit)
        stops = [Sighting(end.time_us, runs=False, source=Source(end.file, end.line)) for end in own]
        if not stops:
            return []
        since_us = last_of(begin_us, time_or_end(stops[0]) - LONGEST_OPERATION)
        words = [f"{verb.lower()} " for verb in _UNIT_RUNS]
        jobs = []
        for message in log_reader(data).messages(
            Window(since_us, end_us), [node], own_logs=lambda _: False, near_words=words
        ):
            verb, _, rest = with_unit_name(data, node, message.text).partition(" ")
            if message.program == "systemd" and verb in _UNIT_RUNS and rest.startswith(unit):
                jobs.append(Sighting(message.time_us, _UNIT_RUNS[verb], message.source))
        return sorted([*jobs, *stops], key=lambda each: (time_or_end(each), each.source.line))

    def _server_sightings(self, period: Window) -> list[Sighting]:
        """Return the starts and stops during `period` in the database server's own log.

        Return nothing if there are several servers of one kind, whose logs cannot be told apart.
        """
        pattern = _STOP_OR_START.get(self._program or "")
        if pattern is None:
            return []
        programs = {each.id: _PROGRAMS.get(agent_type(each.agent) or "") for each in configured_resources(self._data)}
        if list(programs.values()).count(self._program) > 1:
            return []
        reader = log_reader(self._data)
        files = {name for name, log in reader.logs.items() if log.is_of_services}
        return [
            Sighting(message.time_us, runs=bool(match["start"]), source=message.source)
            for message in reader.messages(period, [self._node], files=files)
            if (match := pattern.search(message.text))
        ]

    def _look(self, time_us: int | None, role: str) -> Sighting | None:
        """Return a sighting of whether the unit or program ran when the files were collected; None if unknown."""
        active = unit_on(self._data, self._node, self._unit).get_property("ActiveState") if self._unit else None
        if active and is_current(self._data, active.source.file):
            return Sighting(time_us, active.value not in ("inactive", "failed"), active.source, is_exact=False)
        has_server = self._program and (agent_type(self._agent) != "galera" or role == "Promoted")
        if not has_server or not (lines := process_lines(self._data, self._node)):
            return None
        texts = running_programs(self._data, self._node) or [line.text for line in lines]
        runs = any(re.search(rf"(?<![\w-])(?:{self._program})(?!\w)", text) for text in texts)
        return Sighting(time_us, runs, Source(lines[0].file, lines[0].line), is_exact=False)


def _finds_stopped(result: Observation) -> bool:
    return result.operation == "monitor" and result.state is State.STOPPED and result.time_us is not None


def _begin_us(stop: UnwatchedStop) -> int:
    return stop.span[0]


def proof_of_no_server(data: ClusterData, resource: str, node: str) -> Evidence | None:
    """Return the header of the process list of `node`, if the list has no server of the kind that `resource` runs."""
    kind, programs = agent_type(agent_of(data, resource)) or "", running_programs(data, node)
    if kind not in _PROGRAMS or kind == "galera":  # Galera's server starts only with the promotion
        return None
    if not programs or any(re.match(_PROGRAMS[kind], name) for name in programs):
        return None
    return process_lines(data, node)[0]
