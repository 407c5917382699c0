"""Builds the cluster data from the rows that the parsers made."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import timedelta, timezone, tzinfo

from ha_report.cluster.canonical_names import expand_clones_in_statuses, normalise_node_names
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Readings, Window
from ha_report.cluster.event_lookups import time_or_end
from ha_report.cluster.model.configuration import Configuration
from ha_report.cluster.model.core import ClusterFacts, Event, FailCount, FailedOperation, InputFile, Snapshot
from ha_report.cluster.model.node_system import SystemFacts
from ha_report.cluster.quotes import Quotes
from ha_report.cluster.requested_window import empty_window_caveats
from ha_report.cluster.time_order import follows_within, untimed_first
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.times import microseconds, unknown_zone
from ha_report.errors import UserError
from ha_report.files.rotation import file_order
from ha_report.files.sudo_arguments import without_private_arguments
from ha_report.history.final_status import as_counted, final_node_states, final_resource_states, last_status
from ha_report.history.hidden_resources import add_disabled_and_inactive, add_failed_and_inactive, add_stopped_of_cib
from ha_report.history.nodes.leftover_nodes import nodes_unknown_to_corosync, split_off_leftovers
from ha_report.history.nodes.own_views import has_not_joined, views_of_cluster, without_states
from ha_report.history.operations.assign_agent_lines import attribute_agent_lines
from ha_report.history.operations.execution import recovery_times
from ha_report.history.operations.merge_records import failed_operations
from ha_report.history.operations.scheduler_records import corrected_records
from ha_report.history.pending_operations import with_ends_of_timeouts
from ha_report.history.settings import derived
from ha_report.history.trace_writers import writer_of
from ha_report.history.transcripts import open_commands
from ha_report.reading.clock_correction import on_one_clock
from ha_report.reading.fenced_node_ids import name_fenced_nodes
from ha_report.reading.line_order import refine_times
from ha_report.reading.ping_nodes import mark_ping_nodes
from ha_report.reading.remote_node_actions import correct_remote_node_names
from ha_report.reading.stray_nodes import set_aside_stray_nodes

_SCHEDULERS = {"pengine", "pacemaker-schedulerd"}
_CLUSTER_LAYERS = {"heartbeat": "Heartbeat", "ccm": "Heartbeat", "corosync": "corosync", "openais": "openais"}
_PROGRAM_BY_START_MESSAGE = {"Corosync Cluster ": "corosync", "Starting heartbeat": "heartbeat"}
_DC_ONLY_EVENT_KINDS = {"dc-takeover", "transition-ended", "transition-calculated", "action-failed", "action-requested"}
_MAX_FAILED_RESOURCES = 2_000  # a report on so many takes about half a minute and 500 MB


def build(sources: list[str], readings: Readings, window: Window = ALL_TIMES) -> ClusterData:
    """Build the cluster data from `readings`."""
    mark_ping_nodes(readings)
    normalise_node_names(readings)
    _leave_out_private_arguments(readings)
    refine_times(readings)
    readings = on_one_clock(readings)
    stray_nodes = set_aside_stray_nodes(readings)
    snapshots = sorted(readings.snapshots, key=_snapshot_sort_key)
    snapshots.sort(key=readings.series.position_of)
    for snapshot in snapshots:
        snapshot.nodes, snapshot.leftovers = split_off_leftovers(snapshot.nodes)
    snapshots = [without_states(snapshot) if has_not_joined(snapshot) else snapshot for snapshot in snapshots]
    agents: dict[str, str] = {}
    for snapshot in snapshots:
        agents.update(snapshot.agents)
    events_by_time = sorted(readings.events, key=untimed_first)
    correct_remote_node_names(readings, events_by_time)
    for snapshot in snapshots:
        for instance in snapshot.resources:
            if instance.agent is not None:
                agents[instance.id] = instance.agent
    records = corrected_records(readings.records, readings.events)
    failed = with_ends_of_timeouts(failed_operations(records, agents, recovery_times(events_by_time)), snapshots)
    _refuse_too_many(failed)
    views = views_of_cluster(snapshots)
    data = ClusterData(
        sources=sources,
        event_rows=sorted(attribute_agent_lines(readings.events, agents), key=_event_sort_key),
        failed_operations=failed,
        cluster=_cluster_facts(views, events_by_time, readings.programs),
        nodes=[],
        resources=[],
        fail_counts=_last_fail_counts(views),
        attributes={},
        snapshots=snapshots,
        inputs=readings.inputs,
        facts=sorted(readings.facts, key=lambda file: (untimed_first(file), file.file)),
        window_us=covered_period(readings.inputs, failed),
        zone=zone_of(readings),
        has_zone=readings.has_zone,
        clock_shifts=readings.clock_shifts,
        notes=readings.notes,
        note_kinds=readings.note_kinds,
        other_hosts=readings.other_hosts,
        caveats=readings.caveats,
        quotes=Quotes(readings.paths, readings.line_offsets),
        fields_of=readings.fields_of,
        is_harmless=readings.is_harmless,
        writer_of_trace=_writer_of_trace,
        collected=frozenset(readings.collected),
        counters=readings.counters,
        metric_files=readings.metric_files,
        cibs=readings.cibs,
        secret_sources=readings.secret_sources,
        line_maps=readings.line_maps,
        manifests=readings.manifests,
        series=readings.series,
        asked=window,
        stray_nodes=stray_nodes,
    )
    name_fenced_nodes(data)
    _add_last_state(data, agents)
    return data if window == ALL_TIMES else _cut_to(window, data)


def _cut_to(window: Window, whole: ClusterData) -> ClusterData:
    """Hide the rows outside a window.  A failure counts by its own time: the scheduler repeats it much later."""
    data = replace(
        whole,
        whole=whole,
        event_rows=[event for event in whole.event_rows if window.holds(event.time_us)],
        failed_operations=[
            failed for failed in whole.failed_operations if not failed.time or window.holds(microseconds(failed.time))
        ],
    )
    data.caveats = [*data.caveats, *empty_window_caveats(data, window)]
    return data


def _add_last_state(data: ClusterData, agents: dict[str, str]) -> None:
    """Set the nodes, resources and attributes of the cluster to their last known state."""
    expand_clones_in_statuses(data)
    add_disabled_and_inactive(data)
    add_failed_and_inactive(data)
    add_stopped_of_cib(data)
    data.strangers = nodes_unknown_to_corosync(data)
    if data.strangers:
        for snapshot in data.snapshots:
            snapshot.nodes = [node for node in snapshot.nodes if node.name not in data.strangers]
    status = last_status(data)
    candidates = data.snapshots[::-1]  # an excerpt may list no node
    if status:
        candidates.insert(0, status.snapshot)
    data.attributes = next((snapshot.attributes for snapshot in candidates if snapshot.attributes), {})
    data.constraints = derived.lasting_constraints(data)
    data.nodes = derived.with_modes(data, [as_counted(data, node) for node in final_node_states(data)])
    data.resources = derived.with_flags(data, final_resource_states(data, agents))
    data.nodes = derived.after_clean_ups(data)  # failures are folded last, since restarts of nodes erase them
    data.fail_counts = derived.lasting_fail_counts(data)
    if open_commands(data):
        data.resources = derived.without_outdated_roles(data)


def _event_sort_key(event: Event) -> tuple[int, str, int]:
    """Order events by time, those without a time last, then by file and line."""
    return time_or_end(event), file_order(event.file), event.line


def _snapshot_sort_key(snapshot: Snapshot) -> tuple[int, int, str]:
    """Order snapshots by time; within a second, the one that shows the state best comes last."""
    formats_worst_first = ("cib", "crm_mon-text", "crm_mon-xml")
    rank = formats_worst_first.index(snapshot.format) if snapshot.format in formats_worst_first else 0
    return untimed_first(snapshot), rank, snapshot.file


def _last_fail_counts(snapshots: list[Snapshot]) -> list[FailCount]:
    """Return the fail counts of the latest snapshot that shows any state.

    Unless asked, `pcs status` and crm_mon list failures without their counts; a status collected with them is used then.
    """
    candidates = [snapshot for snapshot in snapshots if snapshot.nodes or snapshot.fail_counts]
    for snapshot in reversed(candidates):
        if not follows_within(snapshot, candidates[-1], ONE_COLLECTION):
            break
        if snapshot.fail_counts or snapshot.format != "crm_mon-text" or not snapshot.operations:
            return snapshot.fail_counts
    return []


def zone_of(readings: Readings) -> tzinfo:
    """Return the zone in which most events were logged."""
    if readings.changing_zone:
        return readings.changing_zone
    offset = max(readings.offsets, key=readings.offsets.__getitem__, default=timedelta(0))
    return timezone(offset) if readings.has_zone else unknown_zone(offset)


def covered_period(inputs: list[InputFile], failed: list[FailedOperation]) -> tuple[int | None, int | None]:
    """Return the first and the last time in the files.

    If no file has a time, as with a single CIB, the times of the failed operations are used.
    """
    first_times = [file.first_time_us for file in inputs if file.first_time_us is not None]
    last_times = [file.last_time_us for file in inputs if file.last_time_us is not None]
    if not first_times:
        first_times = last_times = [microseconds(operation.time) for operation in failed if operation.time is not None]
    return min(first_times, default=None), max(last_times, default=None)


def _refuse_too_many(failed: Sequence[FailedOperation]) -> None:
    count = len({operation.resource for operation in failed})
    if count > _MAX_FAILED_RESOURCES:
        raise UserError(
            f"The files show failures of {count:,} resources, and the limit is {_MAX_FAILED_RESOURCES:,}."
            "\nGive the files of one cluster, or a part of them."
        )


def _leave_out_private_arguments(readings: Readings) -> None:
    """Shorten sudo's commands, now that the names of nodes and resources are known."""
    configurations = [file.facts for file in readings.facts if isinstance(file.facts, Configuration)]
    names = {node.partition(".")[0].lower() for configuration in configurations for node in configuration.nodes}
    names |= {resource.id.lower() for configuration in configurations for resource in configuration.resources}
    for number, file in enumerate(readings.facts):
        if isinstance(file.facts, SystemFacts):
            rows = file.facts.sudo_commands
            commands = tuple(row._replace(command=without_private_arguments(row.command, names)) for row in rows)
            readings.facts[number] = file._replace(facts=file.facts._replace(sudo_commands=commands))


def _cluster_facts(snapshots: list[Snapshot], events: Sequence[Event], programs: Collection[str]) -> ClusterFacts:
    """Return the cluster's facts: each from the latest snapshot that has it, else from the logs."""
    newest_first = [snapshot.cluster for snapshot in reversed(snapshots)]
    quorum = next((cluster.quorum for cluster in newest_first if cluster.quorum is not None), None)
    stack = next((cluster.stack for cluster in newest_first if cluster.stack), None)
    dc = next((cluster.dc for cluster in newest_first if cluster.dc), None)
    versions = _versions_from_logs(events)
    for snapshot in snapshots:
        versions.update(snapshot.cluster.versions)
    return ClusterFacts(
        name=next((cluster.name for cluster in newest_first if cluster.name), None),
        stack=stack or _stack_from_logs(events, programs),
        dc=dc or _dc_from_logs(events),
        quorum=_quorum_from_logs(events) if quorum is None else quorum,
        versions=versions,
    )


def _dc_from_logs(events: Sequence[Event]) -> str | None:
    """Return the last DC: the node that a log names as DC, or that logged a message that only a DC logs."""
    for event in reversed(events):
        if event.kind == "dc-set":
            return event.node
        if event.writer and (event.program in _SCHEDULERS or event.kind in _DC_ONLY_EVENT_KINDS):
            return event.writer
    return None


def _stack_from_logs(events: Sequence[Event], programs: Collection[str]) -> str | None:
    all_programs = {event.program for event in events} | set(programs)
    stacks = {layer for program, layer in _CLUSTER_LAYERS.items() if program in all_programs}
    stacks |= {event.value for event in events if event.kind == "stack-detected" and event.value is not None}
    return stacks.pop() if len(stacks) == 1 else None


def _quorum_from_logs(events: Sequence[Event]) -> bool | None:
    states = [event.value for event in events if event.kind == "quorum"]
    return states[-1] in ("acquired", "primary", "(re)attained") if states else None


def _versions_from_logs(events: Sequence[Event]) -> dict[str, str]:
    """Return the versions in start-up messages.  The text identifies the program, as terminal output has no tag."""
    versions = {}
    for event in events:
        if event.kind == "stack-started" and event.value is not None:
            programs = (name for words, name in _PROGRAM_BY_START_MESSAGE.items() if words in event.text)
            versions[next(programs, "pacemaker")] = event.value
    return versions


def _writer_of_trace(data: ClusterData, holder: str | None, path: str, time_us: int) -> str | None:
    return writer_of(data, holder, path, time_us)
