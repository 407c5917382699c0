"""Pacemaker Remote and guest nodes.  Each is a member while the resource of its name, the connection, runs.

Sources: `remote_node_up()` and `remote_node_down()` of daemons/controld/controld_remote_ra.c.
"""

from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type, resource_of
from ha_report.cluster.event_lookups import (
    START_OF_TIME,
    distinct_events,
    events_of,
    has_time,
    logged_about,
    results_of,
    timed_between,
    written_by,
)
from ha_report.cluster.model.core import CANCELLED, PENDING, Event, OcfRc
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.membership_changes import LOST_STATES
from ha_report.cluster.time_tolerances import LOSS_REPORTED, ONE_MOMENT
from ha_report.common.times import MILLISECOND

_CONTROLLERS = ("crmd", "pacemaker-controld", None)


@per_cluster
def remote_nodes(data: ClusterData) -> frozenset[str]:
    """Return the nodes that a status calls remote, or that have the name of a resource and run no controller."""
    status_nodes = (node for snapshot in data.snapshots for node in snapshot.nodes)
    names = {node.name for node in status_nodes if not {"remote", "guest"}.isdisjoint(node.roles)}
    names |= {event.node for event in events_of(data, "remote-node-lost") if event.node}
    for node in {event.node for event in events_of(data, "node-state") if event.node}:
        if results_of(data, node) and not written_by(data, node, ("operation-result", "controller-state")):
            names.add(node)
    return frozenset(names)


def failed_machine_of(data: ClusterData, guest: str, host: str | None) -> str | None:
    """Return the failed virtual machine of a guest node whose connection from `host` has failed.

    Pacemaker marks the two as failed together.  A status lists no resource for a guest's connection.  So without the
    configuration, it is the only failed virtual machine on that host.
    """
    is_listed = any(state.id == guest and state.agent for state in data.resources)
    machines = []
    for state in data.resources:
        if not state.failed:
            continue
        configured = resource_of(data, state.id)
        if configured and configured.meta.get("remote-node") == guest:
            return state.id
        if configured is None and state.node == host and agent_type(state.agent) in ("VirtualDomain", "Xen"):
            machines.append(state.id)
    return machines[0] if len(machines) == 1 and not is_listed else None


def states_of_remote(data: ClusterData, node: str, reports: list[TimedEvent]) -> list[TimedEvent]:
    """Return the lines that show a remote node leaving or joining, in order, as "node-state" events.

    The controller may report a loss only after the fencing, so the failure of the connection counts, too.
    """
    controller_reports = [report for report in reports if report.program in _CONTROLLERS]
    states = [
        report
        for report in controller_reports
        if report.value not in LOST_STATES or _is_real_loss(data, report, controller_reports)
    ]
    return sorted(
        [*states, *_states_from_connection(data, node)], key=lambda item: (item.time_us, item.file, item.line)
    )


def has_lost_connection(reports: Iterable[Event]) -> bool:
    """Say whether the reports on a remote node's departure have a failure of its connection."""
    return any(report.operation == "monitor" for report in reports)


def last_good_monitor_us(data: ClusterData, node: str, failed_us: int) -> int | None:
    """Return a time at which a remote node still answered, if the monitor of its connection is configured."""
    connection = resource_of(data, node)
    monitors = []
    if connection:
        monitors = [operation for operation in connection.operations if operation.name == "monitor"]
    waits_ms = [
        operation.interval_ms + operation.timeout_ms
        for operation in monitors
        if operation.interval_ms and operation.timeout_ms
    ]
    return failed_us - max(waits_ms) * MILLISECOND if waits_ms else None


def _is_real_loss(data: ClusterData, report: TimedEvent, reports: list[TimedEvent]) -> bool:
    """Say whether a node was really lost: it is also called lost while it connects, and by a new controller."""
    time_us = report.time_us
    recent = timed_between(reports, time_us - LOSS_REPORTED, time_us)
    joins = [other.time_us for other in recent if other.writer == report.writer and other.value not in LOST_STATES]
    if (joins and time_us - joins[-1] <= ONE_MOMENT) or _is_from_connected_new_dc(data, report):
        return False
    starts = timed_between(written_by(data, report.writer, ("stack-started",)), time_us - LOSS_REPORTED, time_us)
    return not starts or any(join_us >= starts[-1].time_us for join_us in joins)


def _is_from_connected_new_dc(data: ClusterData, report: TimedEvent) -> bool:
    """Say whether a node that has just won an election reports a remote node, although its own connection to it works."""
    time_us = report.time_us
    states = timed_between(written_by(data, report.writer, ("controller-state",)), time_us - ONE_MOMENT, time_us)
    if not any("-> S_INTEGRATION" in state.text for state in states):
        return False
    results = reversed(timed_between(results_of(data, str(report.node)), START_OF_TIME, time_us + ONE_MOMENT))
    last = next((result for result in results if result.node == report.writer), None)
    return last is not None and last.rc == OcfRc.OK and last.operation in ("start", "migrate_from", "monitor")


def _states_from_connection(data: ClusterData, node: str) -> Iterator[TimedEvent]:
    started_us = START_OF_TIME
    for result in distinct_events(results_of(data, node)):
        if result.kind != "operation-result" or not has_time(result) or result.status in (CANCELLED, PENDING):
            continue
        if result.operation == "start" and result.rc == OcfRc.OK:
            started_us = result.time_us
            yield result._replace(kind="node-state", node=node, value="member")
        elif result.operation == "stop":  # Pacemaker 3 logs no state of a node that has asked to leave
            if logged_about(data, node, started_us, result.time_us, "node-shutdown-requested"):
                started_us = result.time_us
                yield result._replace(kind="node-state", node=node, value="lost")
        elif (
            result.operation == "monitor" and result.interval_ms != 0 and result.rc not in (OcfRc.OK, OcfRc.NOT_RUNNING)
        ):
            yield result._replace(kind="node-state", node=node, value="lost")
