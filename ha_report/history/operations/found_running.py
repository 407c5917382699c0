"""Finds resources that probes found running without a start by the cluster.

Sources: Pacemaker Explained, on probes and multiple-active; `abort_transition_graph()` of the controller for new resources;
`native_add_running()` and `pcmk__primitive_create_actions()` of the scheduler for resources that are active twice.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import clone_of, parents_of
from ha_report.cluster.event_lookups import between, events_about, events_of, file_rank, logged_by, results_of
from ha_report.cluster.model.core import Event, OcfRc, base_name
from ha_report.cluster.time_order import untimed_first
from ha_report.cluster.time_tolerances import CLUSTER_REACTION
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.history.conflicting_memberships import separated_nodes
from ha_report.history.nodes.daemon_deaths import daemon_deaths
from ha_report.history.nodes.departures import departures
from ha_report.history.nodes.partitions import partitions

_RUNNING_RCS = (OcfRc.OK, OcfRc.RUNNING_PROMOTED)
_PROBE_KINDS = ("probe-found", "operation-result", "action-failed")
_CREATED = lazy_compile(r"(?:primitive|group|clone|master)\.(\S+) 'create'")


class FoundRunning(NamedTuple):
    """A resource that probes found running without a start by the cluster, with one probe for each node."""

    resource: str
    nodes: list[str]  # the nodes on which it was found
    probes: tuple[Event, ...]
    creation_event: Event | None  # the change that added it to the configuration
    active_twice_event: Event | None  # the scheduler's message that it is active twice
    is_on_several_nodes: bool  # several nodes had it running, though it may run on one only and was never started


def found_running(data: ClusterData) -> Iterator[FoundRunning]:
    """Yield the resources found running that were newly configured or active on several nodes.

    Yields nothing if a partition or a dead daemon may be the explanation.
    """
    if partitions(data) or separated_nodes(data) is not None or daemon_deaths(data):
        return
    names = dict.fromkeys(base_name(event.resource) for event in events_of(data, *_PROBE_KINDS)
                          if event.resource and _is_probe_finding_it_active(event))  # fmt: skip
    for name in names:
        candidate = _found_by_probes(data, name)
        if candidate is not None and (
            candidate.creation_event is not None
            or candidate.active_twice_event is not None
            or candidate.is_on_several_nodes
        ):
            yield candidate


def _is_probe_finding_it_active(event: Event) -> bool:
    is_probe = event.operation == "monitor" and event.interval_ms == 0
    return event.kind == "probe-found" or (is_probe and event.rc in _RUNNING_RCS)


def _reports_on(data: ClusterData, name: str) -> list[Event]:
    """Return the results of a resource's operations, and what the scheduler says that a probe of a new member found.

    The scheduler repeats that in each run, so it counts only right after the cluster started on that node.
    """
    recent = (
        event
        for event in events_about(data, [name], "probe-found")
        if event.time_us
        and logged_by(data, event.node, event.time_us - CLUSTER_REACTION, event.time_us, "stack-started")
    )
    of_peers = (event for event in events_about(data, [name], "action-failed") if _finds_second_copy(data, event))
    reports = [*results_of(data, name), *recent, *of_peers]
    return sorted(
        reports, key=lambda event: (untimed_first(event), event.kind != "operation-result", file_rank(event.file))
    )


def _finds_second_copy(data: ClusterData, event: Event) -> bool:
    """Say whether `event` is a probe that found a second copy on a node just back from a clean shutdown."""
    time_us = event.time_us
    if time_us is None or not _is_probe_finding_it_active(event):
        return False
    return _active_twice_event(data, event.base_resource, time_us) is not None and any(
        (left.node, left.kind) == (event.node, "shutdown") and 0 <= time_us - left.back_us <= CLUSTER_REACTION
        for left in departures(data)
        if left.back_us
    )


def was_active_twice(data: ClusterData, name: str, time_us: int | None) -> bool:
    """Say whether the scheduler found the resource `name` active on several nodes just before `time_us`.

    The scheduler then stops all copies.
    """
    return time_us is not None and _active_twice_event(data, name, time_us - CLUSTER_REACTION) is not None


def _found_by_probes(data: ClusterData, name: str) -> FoundRunning | None:
    """Return the probes that found the resource `name` running without a start by the cluster; None if none did.

    The result also has the possible explanations: the resource was newly configured, or active on several nodes.
    """
    probes: dict[str, Event] = {}
    starts: dict[str, Event] = {}
    for event in _reports_on(data, name):
        if event.node is None:
            continue
        if event.operation in ("start", "promote", "migrate_from") and event.rc == OcfRc.OK:
            starts[event.node] = event
        elif _is_probe_finding_it_active(event) and not _was_started(data, event, starts.get(event.node)):
            probes.setdefault(event.node, event)
    if not probes:
        return None
    first, last = next(iter(probes.values())), [*probes.values()][-1]
    was_started_before = any(untimed_first(start) < untimed_first(first) for start in starts.values())
    has_other_nodes = len(probes) > 1 or bool(starts.keys() - probes.keys()) or first.kind != "operation-result"
    is_uncloned = clone_of(data, name) == name
    creation_event = active_twice_event = None
    if not was_started_before and first.time_us is not None:
        creation_event = _creation_event(data, name, first.time_us)
    if has_other_nodes and is_uncloned and last.time_us is not None:
        active_twice_event = _active_twice_event(data, name, last.time_us)
    return FoundRunning(
        resource=name,
        nodes=list(probes),
        probes=tuple(probes.values()),
        creation_event=creation_event,
        active_twice_event=active_twice_event,
        is_on_several_nodes=is_uncloned and not was_started_before and len(probes) > 1,
    )


def _was_started(data: ClusterData, probe: Event, start: Event | None) -> bool:
    """Say whether the cluster's `start` explains what `probe` found: the node's cluster has not restarted since."""
    if start is None:
        return False
    if probe.time_us is None:
        return True
    stack_starts = between(events_of(data, "stack-started"), untimed_first(start), probe.time_us)
    return not any(event.writer == probe.node for event in stack_starts)


def _creation_event(data: ClusterData, name: str, time_us: int) -> Event | None:
    """Return the line that shows that the resource `name`, or a parent, was configured just before `time_us`."""
    names = {name, *(resource.id for resource in parents_of(data, name))}
    for event in between(events_of(data, "transition-aborted"), time_us - CLUSTER_REACTION, time_us):
        match = _CREATED.search(event.reason_text)
        if match is not None and match[1] in names:
            return event
    return None


def _active_twice_event(data: ClusterData, name: str, time_us: int) -> Event | None:
    """Return the scheduler's line, at or soon after `time_us`, that the resource `name` is active on several nodes."""
    near = between(events_of(data, "active-twice"), time_us - SECOND, time_us + CLUSTER_REACTION)
    return next(
        (event for event in near if event.resource and base_name(event.resource.rpartition(":")[2]) == name), None
    )
