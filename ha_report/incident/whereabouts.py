"""Where a resource runs and whether a node is up: known, known not, or unknown.

Proof that a resource does not run on a node is a status output, a stop that succeeded, a probe that found it
stopped, or a node that was shut down or fenced.  A failed operation leaves it possibly running.  A log or a status
that was not given proves nothing.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

from ha_report.incident.configuration import StackFacts
from ha_report.incident.configuration_lookups import configurations, known_nodes, properties_of
from ha_report.incident.confirmed_actions import confirmed_actions
from ha_report.incident.event_lookups import END_OF_TIME, IncidentKey, between, distinct_events, events_of, written_by
from ha_report.incident.fencing import fencings
from ha_report.incident.lost_nodes import departures
from ha_report.incident.membership_views import separate_memberships
from ha_report.incident.model import (
    CANCELLED,
    PENDING,
    RUNNING,
    Event,
    FailedOperation,
    OcfRc,
    ResourceState,
    Snapshot,
    Source,
)
from ha_report.incident.node_views import last_views, sees_itself_up
from ha_report.incident.old_records import may_be_recovered
from ha_report.incident.resource_names import base_name
from ha_report.times import SECOND, microseconds

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_SOON = 60 * SECOND
_MEMBER = ("online", "standby", "maintenance")
_WHOLE_CLUSTER = ""  # stands for the nodes of a status that lists none
_NO_RESULT = (196, 197)  # pending and cancelled (Pacemaker's include/crm/common/results.h)
_ACTIVE_AFTER = ("start", "promote", "demote", "migrate_from", "monitor")


class Statement(NamedTuple):
    """The last statement on a resource on a node; `runs` is None if it may run there."""

    runs: bool | None
    time_us: int | None
    source: Source | None


class Whereabouts(NamedTuple):
    """Where a resource runs at the end of the files."""

    running: tuple[str, ...]  # nodes on which it is known to run
    possibly: tuple[str, ...]  # nodes on which it may run: an operation failed there, or the node was lost
    stopped: tuple[str, ...]  # nodes on which it is known not to run
    unknown: tuple[str, ...]  # nodes without any statement
    every_node_known: bool  # the files list the cluster's nodes
    sources: tuple[Source, ...]  # the statements on the nodes of `running`, `possibly` and `stopped`, in this order

    @property
    def nowhere(self) -> bool:
        """Whether it is proved that the resource runs on no node."""
        return self.every_node_known and not (self.running or self.possibly or self.unknown)


def whereabouts(incident: Incident, resource: str) -> Whereabouts:
    """Return where a resource, whatever its instance number, runs, may run, and is known not to run."""
    statements = _statements(IncidentKey(incident)).get(base_name(resource), {})
    by_value: dict[bool | None, list[str]] = {True: [], None: [], False: []}
    for node, statement in statements.items():
        by_value[statement.runs].append(node)
    nodes = _cluster_nodes(incident)
    whole = _WHOLE_CLUSTER in statements
    unknown = () if whole else tuple(node for node in nodes if node not in statements)
    sources = [statements[node].source for value in (True, None, False) for node in by_value[value]]
    return Whereabouts(
        running=tuple(by_value[True]),
        possibly=tuple(by_value[None]),
        stopped=tuple(node for node in by_value[False] if node != _WHOLE_CLUSTER),
        unknown=unknown,
        every_node_known=bool(statements) and (whole or _lists_nodes(incident)),
        sources=tuple(dict.fromkeys(source for source in sources if source is not None)),
    )


def is_down_now(incident: Incident, resource: str) -> bool | None:
    """Say whether a resource is down at the end; None if that is not known.

    An offline node without any statement on the resource does not count as a place where it may run.
    """
    places = whereabouts(incident, resource)
    if places.running:
        return False
    if places.possibly or not places.stopped or not places.every_node_known:
        return True if places.nowhere else None
    states = {node_state.name: (node_state.state or "").lower() for node_state in incident.nodes}
    return None if any(states.get(node, "").startswith(_MEMBER) for node in places.unknown) else True


def is_node_up(incident: Incident, node: str) -> bool | None:
    """Say whether a node is an active member at the end; None if that is not known, as for a lost node."""
    if sees_itself_up(incident, node):
        return True
    if end_of_cluster(incident, node) is not None:
        return False
    last = next((departure for departure in reversed(departures(incident)) if departure.node == node), None)
    if last is not None and last.back_us is None:
        fenced = any(
            fencing.node == node and fencing.done and fencing.end_us >= last.time_us for fencing in fencings(incident)
        )
        return False if last.kind in ("shutdown", "fenced") or fenced else None
    if node in (view.node for view in separate_memberships(incident) or ()):
        return True  # in a membership that the others do not see
    state = next(((node_state.state or "").lower() for node_state in incident.nodes if node_state.name == node), "")
    return True if state.startswith(_MEMBER) else False if state == "offline" and _is_fencing_on(incident) else None


def end_of_cluster(incident: Incident, node: str) -> Event | Source | None:
    """Return the proof that the cluster does not run on a node: its last log line, or the collector's marker."""
    starts = reversed(written_by(incident, node, ("stack-started",)))
    started = next((event.time_us for event in starts if event.time_us is not None), 0)
    ended = between(events_of(incident, "stack-stopped"), started, END_OF_TIME - 1)
    last = next((event for event in reversed(ended) if event.writer == node and not event.reason), None)
    if last is not None and last.time_us and between(written_by(incident, node), last.time_us + _SOON, END_OF_TIME - 1):
        last = None  # it runs again, though no line on its start was kept
    marker = next((file.path for file in incident.inputs if file.node == node and file.marks_stopped_cluster), None)
    return last or (Source(marker, 1) if marker else None)


def _is_fencing_on(incident: Incident) -> bool:
    properties = properties_of(incident)
    return properties.get("stonith-enabled", properties.get("fencing-enabled", "true")).lower() != "false"


def _cluster_nodes(incident: Incident) -> list[str]:
    watched = {node_state.name for node_state in incident.nodes if "ping" in node_state.roles}
    return [name for name in known_nodes(incident) if name not in watched]


def _lists_nodes(incident: Incident) -> bool:
    """Say whether any file lists the cluster's nodes; logs name only the nodes that were active."""
    return (
        any(snapshot.nodes for snapshot in incident.snapshots)
        or any(configuration.nodes for configuration in configurations(incident))
        or any(isinstance(file.facts, StackFacts) and file.facts.nodes for file in incident.facts)
        or len(_cluster_nodes(incident)) > 1
    )


_Statements = dict[str, dict[str, Statement]]  # resource -> node -> last statement


@lru_cache(maxsize=2)
def _statements(key: IncidentKey) -> _Statements:
    found: _Statements = {}
    for time_us, _, change in sorted(_changes(key.incident), key=lambda change: change[:2]):
        if isinstance(change, (Event, FailedOperation)):
            _apply_result(key.incident, found, change, time_us)
        elif isinstance(change, tuple):
            _apply_node(found, *change, time_us)
        else:
            _apply_status(key.incident, found, change)
    return found


_Change = Event | FailedOperation | tuple[str, bool | None] | Snapshot


def _changes(incident: Incident) -> Iterator[tuple[int, int, _Change]]:
    """Yield everything that shows where resources run: the time, the order within one instant, and the statement."""
    results = distinct_events(events_of(incident, "operation-result"))
    for event in results:
        yield _at(event.time_us), 0, event
    logged = {(base_name(event.resource), event.node) for event in results if event.resource}
    for event in confirmed_actions(incident):
        if (base_name(event.resource or ""), event.node) not in logged:
            yield _at(event.time_us), 0, event
    taken = {snapshot.file: _at(snapshot.time_us) for snapshot in incident.snapshots}
    for failed in incident.failed_operations:
        if (base_name(failed.resource), failed.node) not in logged:
            # Pacemaker 1.0 lists failures without their time; they are older than the list.
            listed = min((taken.get(source[0], END_OF_TIME) for source in failed.sources), default=END_OF_TIME)
            yield listed if failed.time is None else microseconds(failed.time), 0, failed
    yield from _node_changes(incident)
    shown = [snapshot for snapshot in incident.snapshots if snapshot.resources]
    for snapshot in [snapshot for snapshot in shown if snapshot.format != "cib"] or shown[-1:]:
        yield _at(snapshot.time_us), 2, snapshot


def _node_changes(incident: Incident) -> Iterator[tuple[int, int, tuple[str, bool | None]]]:
    """Yield when nodes stopped all their resources (False), and when it became unknown what they run (None)."""
    for departure in departures(incident):
        if departure.ended:
            yield departure.time_us, 1, (departure.node, None if departure.kind == "lost" else False)
    for fencing in fencings(incident):
        if fencing.done:
            yield fencing.end_us, 1, (fencing.node, False)
    for event in events_of(incident, "stack-stopped", "stack-started"):
        if event.writer:
            yield _at(event.time_us), 1, (event.writer, False if event.kind == "stack-stopped" else None)


def _at(time_us: int | None) -> int:
    return END_OF_TIME if time_us is None else time_us


def _apply_node(found: _Statements, node: str, runs: bool | None, time_us: int) -> None:
    for places in found.values():
        before = places.get(node)
        if before is not None and before.runs is not False:
            places[node] = before._replace(runs=runs, time_us=time_us)


def _apply_result(incident: Incident, found: _Statements, result: Event | FailedOperation, time_us: int) -> None:
    if not result.resource or not result.node or result.operation is None:
        return
    if result.operation == "notify" or result.rc in _NO_RESULT or result.status in (CANCELLED, PENDING):
        return
    source = Source(result.file, result.line) if isinstance(result, Event) else next(iter(result.sources), None)
    places = found.setdefault(base_name(result.resource), {})
    runs = runs_after(result.operation, result.rc)
    if isinstance(result, FailedOperation) and may_be_recovered(incident, result):
        runs = None
    places[result.node] = Statement(runs, time_us, source)


def runs_after(operation: str, rc: int | None) -> bool | None:
    """Say whether a resource runs after this result; a migration away is followed by a separate stop."""
    if operation == "monitor" and rc in (OcfRc.NOT_RUNNING, OcfRc.NOT_INSTALLED):
        return False
    if operation == "monitor" and rc in (OcfRc.RUNNING_PROMOTED, OcfRc.DEGRADED, OcfRc.DEGRADED_PROMOTED):
        return True
    if rc != OcfRc.OK:
        return None
    return True if operation in _ACTIVE_AFTER else False if operation == "stop" else None


def _apply_status(incident: Incident, found: _Statements, snapshot: Snapshot) -> None:
    """Add what a status output shows, for the nodes whose state it can know."""
    states = {node_state.name: (node_state.state or "").lower() for node_state in snapshot.nodes}
    others = {view.node for view in last_views(incident) if view.snapshot is not snapshot and view.is_of_member}
    viewer = next((view.node for view in last_views(incident) if view.snapshot is snapshot), None)
    instances: dict[str, list[ResourceState]] = {}
    for instance in snapshot.resources:
        instances.setdefault(base_name(instance.id), []).append(instance)
    for name, shown in instances.items():
        places = found.setdefault(name, {})
        active = {instance.node: instance for instance in shown if instance.runs and instance.node}
        for node in dict.fromkeys([*states, *active]) or [_WHOLE_CLUSTER]:
            state = states.get(node, "")
            absent = "unclean" in state or (state == "offline" and not _is_fencing_on(incident))
            if (node in others and node != viewer and not state.startswith(_MEMBER)) or (absent and node not in active):
                continue  # it is not sure what it runs: the earlier statement still counts
            places[node] = Statement(
                _runs_as_shown(active.get(node), state), snapshot.time_us, Source(snapshot.file, 1)
            )


def _runs_as_shown(instance: ResourceState | None, state: str) -> bool | None:
    """Say whether a resource runs on a node, by a status output; in maintenance mode it is not monitored."""
    if instance is None:
        return False
    is_sure = instance.role in RUNNING and not instance.failed and not instance.blocked
    return True if is_sure and not state.startswith(("unclean", "offline", "maintenance")) else None
