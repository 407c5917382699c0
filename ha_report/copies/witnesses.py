"""Collects what attributes, messages and DRBD's statuses say about the copies of a resource."""

import re
from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Window
from ha_report.cluster.config.lookups import parameters_of, properties_of, property_source, states_of
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, events_of, time_or_end
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import PROMOTED, UNPROMOTED, Source
from ha_report.cluster.time_tolerances import ONE_COLLECTION, RETRY_PAUSE
from ha_report.common.safe_regex import lazy_compile
from ha_report.copies.agent_tables import DRBD, HANA, AgentTable, States, state_of_value
from ha_report.copies.attributes import attribute_history
from ha_report.copies.directories import erasure_of
from ha_report.copies.drbd_health import diskless_nodes, is_device_of, reported_disks
from ha_report.copies.hana_replication import hana_readings
from ha_report.copies.model import BROKEN, CopyState, Reading
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.server_answers import answered_readings
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import FactKind
from ha_report.history.final_resources import final_resources
from ha_report.history.last_state import cluster_nodes
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import MAX_LINES_READ

LOG = "log"
_MISSED_REPEATS = 3  # after which a complaint has ended
_POSITION = lazy_compile(r"\d{1,19}")  # Galera writes "none" as -1, or as 2**64 - 1


def readings_of(data: ClusterData, resource: str) -> Iterator[Reading]:
    """Yield the readings witness by witness, beginning with the one that the agent acts on."""
    table = replicated_resources(data)[resource]
    if table is HANA:
        yield from hana_readings(data, resource)
    if table is DRBD:
        yield from _drbd_readings(data, resource)
    if table.attribute:
        yield from _attribute_readings(data, resource, table)
    if table.when_unset is not CopyState.UNKNOWN:
        yield from _unset_readings(data, resource, table)
    for name, state in table.properties.items():
        if node := properties_of(data).get(name):
            yield Reading(END_OF_TIME, node, name, state, name, property_source(data, name))
    if table.position and resource in final_resources(data).impaired:
        yield from _position_readings(data, resource, table)
    if table.messages:
        yield from _while_repeated(data, _agent_readings(data, resource, table.messages))
    if table.service_messages:
        yield from _while_repeated(data, _service_readings(data, resource, table))
    yield from _server_readings(data, resource, table)
    yield from _erasure_readings(data, resource)


def _attribute_readings(data: ClusterData, resource: str, table: AgentTable) -> Iterator[Reading]:
    attribute = (parameters_of(data, resource) or {}).get("reader_attribute") or table.attribute.format(resource)
    for (node, name), values in attribute_history(data, attribute).items():
        if node is None or name != attribute:
            continue
        for value in values:
            text = value.text if value.text[:1].isalpha() else f"{name}={value.text}"
            state = state_of_value(table, value.text)
            yield Reading(value.time_us, node, name, state, text, value.source, value.is_change)


def _unset_readings(data: ClusterData, resource: str, table: AgentTable) -> Iterator[Reading]:
    """Yield the running replicas without the attribute.  A status shows attributes only if it was asked to."""
    name, instances = table.attribute.format(resource), states_of(data, resource)
    with_value = {node for node, values in data.attributes.items() if name in values}
    if any(row.role in PROMOTED and row.node in with_value for row in instances):
        for row in instances:
            if row.node and row.role in UNPROMOTED and not row.failed and row.node not in with_value:
                yield Reading(END_OF_TIME, row.node, name, table.when_unset, f"{name} unset")


def _position_readings(data: ClusterData, resource: str, table: AgentTable) -> Iterator[Reading]:
    """Yield the copies that are behind another.  The highest position proves nothing: a node may not have reported."""
    name = table.position.format(resource)
    texts = {node: values.get(name, "").strip() for node, values in data.attributes.items()}
    positions = {node: position for node, text in texts.items() if (position := position_of(text)) is not None}
    for node, position in positions.items():
        if position < max(positions.values()):
            yield Reading(END_OF_TIME, node, name, CopyState.STALE, f"{name}={position}")


def position_of(text: str) -> int | None:
    """Return the position that the value of an attribute gives, if any."""
    return int(text) if _POSITION.fullmatch(text) else None


def _server_readings(data: ClusterData, resource: str, table: AgentTable) -> Iterator[Reading]:
    """Yield what the servers answered.  That is newer than their logs, but clears no copy that the agent refuses."""
    for reading in answered_readings(data, resource):
        value = data.attributes.get(reading.node, {}).get(table.attribute.format(resource))
        if value is None or state_of_value(table, value) not in BROKEN:
            yield reading
            if reading.state is CopyState.IN_SYNC:
                yield Reading(END_OF_TIME, reading.node, LOG, CopyState.UNKNOWN)


def _erasure_readings(data: ClusterData, resource: str) -> Iterator[Reading]:
    for node in cluster_nodes(data):
        if erasure := erasure_of(data, resource, node):
            text = "missing" if erasure.is_missing else "rebuilt"
            yield Reading(END_OF_TIME, node, erasure.path, CopyState.STALE, text, next(iter(erasure.sources), None))


def _agent_readings(data: ClusterData, resource: str, states: States) -> Iterator[Reading]:
    for event in events_of(data, "agent-error", "agent-warning"):
        if event.base_resource == resource and event.node and (said := _state_in(states, event.text)):
            yield Reading(time_or_end(event), event.node, LOG, *said, Source(event.file, event.line), is_change=True)


def _service_readings(data: ClusterData, resource: str, table: AgentTable) -> Iterator[Reading]:
    """Yield the latest readings in the service's logs.  Those of several instances on a node cannot be told apart."""
    if list(replicated_resources(data).values()).count(table) > 1:
        return
    replicas = [row.node for row in states_of(data, resource) if row.role in UNPROMOTED]
    only_replica = replicas[0] if len(replicas) == 1 else None
    for message in service_messages(data, table):
        node = message.node or only_replica
        if node and (said := _state_in(table.service_messages, message.text)):
            yield Reading(message.time_us, node, LOG, *said, message.source, is_change=True)


def service_messages(data: ClusterData, table: AgentTable, window: Window = ALL_TIMES) -> Iterator[LogMessage]:
    """Yield the lines of a service's own logs on all nodes, the latest first."""
    reader = log_reader(data)
    files = {name for name, log in reader.logs.items() if log.is_of_services or table.log_name in name.split("/")[-1]}
    yield from reader.messages(
        window, files=files, own_logs=lambda path: table.log_name in path, backwards=True, most_lines=MAX_LINES_READ
    )


def _state_in(states: States, message: str) -> tuple[CopyState, str] | None:
    return next(((state, match[0]) for regex, state in states.items() if (match := re.search(regex, message))), None)


def _while_repeated(data: ClusterData, readings: Iterable[Reading]) -> Iterator[Reading]:
    """Yield the first of each run of like messages.  No message withdraws a complaint: it just stops being repeated."""
    in_order = sorted(readings, key=lambda reading: (reading.time_us, reading.source))
    for of_node in grouped(in_order, lambda reading: reading.node).values():
        runs = _runs(of_node)
        ends = [*(run[0].time_us for run in runs[1:]), data.window_us[1] or START_OF_TIME]
        for run, end_us in zip(runs, ends, strict=True):
            first, last = run[0], run[-1]
            yield first
            interval_us = (last.time_us - first.time_us) // len(run)
            has_ended = end_us - last.time_us > max(ONE_COLLECTION, _MISSED_REPEATS * interval_us)
            if has_ended and first.state is not CopyState.IN_SYNC:
                yield Reading(last.time_us + 1, last.node, LOG, CopyState.UNKNOWN, is_change=True)


def _runs(readings: Sequence[Reading]) -> list[list[Reading]]:
    runs = [[readings[0]]]
    for reading in readings[1:]:
        last = runs[-1][-1]
        if reading.state is last.state and reading.time_us - last.time_us <= RETRY_PAUSE:
            runs[-1].append(reading)
        else:
            runs.append([reading])
    return runs


def _drbd_readings(data: ClusterData, resource: str) -> Iterator[Reading]:
    """Yield the disks in the last statuses, and before those what the Primary logged about its peers."""
    disks = [disk for disk in reported_disks(data) if is_device_of(data, disk.device, resource)]
    for disk in disks:
        if disk.node:
            text = "out-of-sync > 0" if disk.state is CopyState.DIVERGED else disk.disk
            yield Reading(END_OF_TIME, disk.node, disk.source.file, disk.state, text, disk.source)
    for event in events_of(data, "drbd-peer-disk"):
        if not (event.node and event.time_us and is_device_of(data, str(event.reason), resource)):
            continue
        if event.node in diskless_nodes(data, resource):
            continue
        state, promotions = CopyState.UNKNOWN, facts_during(data, (event.time_us, event.time_us), FactKind.PROMOTED)
        if any((fact.resource, fact.node) == (resource, event.writer) for fact in promotions):
            # A Primary writes on without a peer that it cannot see, and brings an inconsistent one up to date.
            of_peer = {"DUnknown": CopyState.STALE, "Inconsistent": CopyState.CATCHING_UP}
            state = of_peer.get(event.value_text) or state_of_value(DRBD, event.value)
        elif state_of_value(DRBD, event.value) is not CopyState.IN_SYNC:
            continue
        source = Source(event.file, event.line)
        yield Reading(event.time_us, event.node, LOG, state, event.value_text, source, is_change=True)
        if disks:
            yield Reading(END_OF_TIME, event.node, LOG, CopyState.UNKNOWN)
