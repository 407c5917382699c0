"""Corrects the node in the DC's result lines, which name the connection's host instead of the remote node.

Source: `process_graph_event()` of daemons/controld/controld_te_events.c, which logs the attribute `on_node` of the result.
"""

from bisect import bisect_right
from collections import defaultdict

from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.event_lookups import START_OF_TIME, any_between
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.time_tolerances import ONE_MOMENT, ROUNDING

_Action = tuple[str, str | None]  # resource and operation
_Times = dict[tuple[_Action, str | None], list[int]]  # of lines about an action, by its node
_RESULT_KINDS = ("action-confirmed", "action-failed")


def correct_remote_node_names(readings: Readings, events_by_time: list[Event]) -> None:
    """Replace the connection's host with the remote node in the DC's result events and records."""
    requests = [event for event in events_by_time if event.kind == "action-requested" and event.resource]
    remotes = _remote_nodes(readings, requests)
    if not remotes:
        return
    request_times, result_times = (
        _times_by_action_and_node(requests),
        _times_by_action_and_node(
            [result for result in events_by_time if result.kind in ("operation-result", "fail-count")]
        ),
    )
    nodes = {
        Source(event.file, event.line): node
        for event in events_by_time
        if event.kind in _RESULT_KINDS and (node := _remote_of(event, remotes, request_times, result_times))
    }

    def corrected(event: Event) -> Event:
        return event._replace(node=nodes.get(Source(event.file, event.line), event.node))

    readings.events = [corrected(event) if event.kind in _RESULT_KINDS else event for event in readings.events]
    readings.records = [record._replace(node=nodes.get(record.source, record.node)) for record in readings.records]


def _remote_nodes(readings: Readings, requests: list[Event]) -> list[str]:
    """Return the nodes that are also resources, that a status lists as remote, or whose results another node logs."""
    names = {event.node for event in requests} & {event.resource for event in requests}
    names |= {
        node.name for status in readings.snapshots for node in status.nodes if {"remote", "guest"} & {*node.roles}
    }
    members = {event.node for event in readings.events if event.kind in _RESULT_KINDS}  # a host may have another name
    results = (event for event in readings.events if event.kind == "operation-result" and event.writer in members)
    names |= {event.node for event in results if event.node != event.writer}
    return sorted(filter(None, names))


def _remote_of(result: Event, remotes: list[str], request_times: _Times, result_times: _Times) -> str | None:
    """Return the remote node that ran an action: one with a result at that time, or else the one asked last."""
    action, time_us = _action(result), result.time_us or START_OF_TIME  # undated lines match only each other
    nodes = (result.node, *remotes)
    nodes_with_result = [
        node for node in nodes if any_between(result_times[action, node], time_us - ROUNDING, time_us + ROUNDING)
    ]
    if nodes_with_result:
        return None if result.node in nodes_with_result else nodes_with_result[0]
    last_request_us = {node: _last_us(request_times[action, node], time_us) for node in nodes}
    remote = max(remotes, key=last_request_us.__getitem__)
    if last_request_us[remote] - last_request_us[result.node] > ONE_MOMENT:
        return remote
    return None


def _action(event: Event) -> _Action:
    return event.base_resource, event.operation


def _times_by_action_and_node(events: list[Event]) -> _Times:
    times: _Times = defaultdict(list)
    for event in events:
        times[_action(event), event.node].append(event.time_us or START_OF_TIME)
    return times


def _last_us(times: list[int], until_us: int) -> int:
    index = bisect_right(times, until_us)
    return times[index - 1] if index else 0
