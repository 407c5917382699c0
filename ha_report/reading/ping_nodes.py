"""Tells Heartbeat's ping nodes from the cluster's nodes: it logs the state of both in the same words.

Source: heartbeat/config.c of Heartbeat, which names the link to a ping node after that node.
"""

from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.model.core import Event

_STATE_KINDS = ("node-state", "link-state")


def mark_ping_nodes(readings: Readings) -> None:
    """Give the lines about a ping node the kind "ping-node", with that host as their `reason`."""
    hosts = {event.reason for event in readings.events if event.kind == "ping-node" or _is_link_to_ping_node(event)}
    hosts.discard(None)
    if hosts:
        readings.events = [
            event._replace(kind="ping-node", node=event.writer, reason=event.node)
            if event.kind in _STATE_KINDS and event.node in hosts
            else event
            for event in readings.events
        ]


def _is_link_to_ping_node(event: Event) -> bool:
    return event.kind == "link-state" and event.reason == event.node != event.writer
