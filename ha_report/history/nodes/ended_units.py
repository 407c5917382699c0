"""Finds when the systemd units of resources exited.

Pacemaker notices a dead unit only at the next monitor, or not at all while monitors are paused. systemd logs the exit
at once, so its line gives the true beginning of the outage.
"""

from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, machine_facts, resource_of
from ha_report.cluster.event_lookups import (
    START_OF_TIME,
    events_about,
    events_of,
    logged_by,
    timed_between,
)
from ha_report.cluster.model.core import Event, OcfRc
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.cluster.time_tolerances import LONGEST_OPERATION, MONITOR_RUN, ROUNDING, SCHEDULER_RUN
from ha_report.common.times import MILLISECOND


def unit_exits_found_by_monitors(data: ClusterData, results: Iterable[Event]) -> Iterator[tuple[Event, Event, int]]:
    """Yield (monitor result, systemd's line, time of the exit) for each of `results` that found a unit stopped.

    A unit can end just before its start is reported as a success; it then counts as down from that result on.
    """
    ends = events_of(data, "unit-failed", "unit-stopped")
    last_results: dict[tuple[str | None, str | None], Event] = {}
    if not ends:
        return
    for result in results:
        previous = last_results.get((result.resource, result.node))
        last_results[result.resource, result.node] = result
        if result.time_us is None:
            continue
        is_found_stopped = result.operation == "monitor" and result.rc == OcfRc.NOT_RUNNING and result.interval_ms != 0
        if is_found_stopped and previous and previous.rc == OcfRc.OK and previous.operation in ("start", "monitor"):
            # The unit ran at the previous result, so look for an exit since then.
            unit, good_us = unit_name(agent_of(data, result.base_resource)), previous.time_us or START_OF_TIME
            since_us = good_us
            if previous.operation == "start":
                since_us -= MONITOR_RUN
            recent_ends = timed_between(ends, since_us, result.time_us)
            unit_ends = (
                end
                for end in reversed(recent_ends)
                if (unit_name(f"systemd:{end.value}"), end.writer) == (unit, result.node)
            )
            if end := next((end for end in unit_ends if end.kind == "unit-failed" or end.time_us > good_us), None):
                yield result, end, max(end.time_us, good_us + 1)
        elif is_found_stopped and not previous:
            # There is no earlier result to start from.
            monitor = result.base_resource, result.node, result.time_us
            if end := unmonitored_exit(data, *monitor) or exit_since_last_monitor(data, *monitor):
                yield result, end, end.time_us


def exit_since_last_monitor(data: ClusterData, resource: str, node: str | None, failed_us: int) -> TimedEvent | None:
    """Return the last exit of the unit of `resource` within one interval before the monitor failure at `failed_us`."""
    unit = unit_name(agent_of(data, resource))
    configured = resource_of(data, resource) if unit else None
    if configured is None or node is None:
        return None
    interval_ms = max((row.interval_ms or 0 for row in configured.operations if row.name == "monitor"), default=0)
    since_us = failed_us - interval_ms * MILLISECOND - MONITOR_RUN
    lines = timed_between(_operation_lines(data, resource, node), since_us, failed_us)
    since_us = max([since_us, *(line.time_us - MONITOR_RUN for line in lines if line.operation == "start")])
    ends = logged_by(data, node, since_us, failed_us, "unit-failed")
    return next((end for end in reversed(ends) if unit_name(f"systemd:{end.value}") == unit), None)


def unmonitored_exit(data: ClusterData, resource: str, node: str | None, failed_us: int) -> TimedEvent | None:
    """Return the exit of the unit of `resource`, if the monitor that failed at `failed_us` had only just resumed.

    Monitors resume when maintenance mode ends, for example.
    """
    unit = unit_name(agent_of(data, resource))
    if not (unit and node):
        return None
    lines, soon_us = _operation_lines(data, resource, node), failed_us - SCHEDULER_RUN
    if {line.operation for line in timed_between(lines, soon_us, failed_us) if line.kind == "operation-requested"} != {
        "monitor"
    }:
        return None
    earlier = timed_between(lines, START_OF_TIME, soon_us)
    ends = logged_by(
        data, node, earlier[-1].time_us if earlier else START_OF_TIME, failed_us, "unit-failed", "unit-stopped"
    )
    return next((end for end in reversed(ends) if unit_name(f"systemd:{end.value}") == unit), None)


def has_exited_in_start(data: ClusterData, resource: str, node: str, failed_us: int) -> bool:
    """Say whether systemd logged the end of the unit of `resource` during the start that failed at `failed_us`."""
    unit = unit_name(agent_of(data, resource))
    if unit is None:
        return False
    since_us = failed_us - LONGEST_OPERATION
    if earlier := timed_between(_operation_lines(data, resource, node), since_us, failed_us - ROUNDING):
        since_us = earlier[-1].time_us
    ends = logged_by(data, node, since_us, failed_us, "unit-failed", "unit-not-started")
    return any(unit_name(f"systemd:{end.value}") == unit for end in ends)


@per_cluster
def _operation_lines(data: ClusterData, resource: str, node: str) -> list[Event]:
    return [
        line for line in events_about(data, [resource], "operation-requested", "operation-result") if line.node == node
    ]


def kill_of_unit(data: ClusterData, resource: str, node: str, begin_us: int, end_us: int) -> TimedEvent | None:
    """Return systemd's line that the unit of `resource` was killed between `begin_us` and `end_us`.

    Any unit counts if the resource's agent is unknown.
    """
    agent = agent_of(data, resource)
    ends = logged_by(data, node, begin_us, end_us, "unit-failed")
    kills = (end for end in ends if end.reason_text.startswith("killed"))
    return next((end for end in kills if agent is None or unit_name(f"systemd:{end.value}") == unit_name(agent)), None)


def failed_unit_events(data: ClusterData) -> Iterator[Event]:
    """Yield an event for each unit that a collected status shows as failed, worded as systemd would have logged."""
    empty_event = Event._make([None] * len(Event._fields))
    for node, facts in machine_facts(data):
        for unit, code, status, (file, line) in facts.ended_units:
            text = f"{unit}: Main process exited, code={code}, status={status}"
            yield empty_event._replace(
                writer=node,
                node=node,
                program="systemd",
                kind="unit-failed",
                value=unit,
                text=text,
                file=file,
                line=line,
            )
