"""Facts on nodes whose ping attribute was 0, because they reached none of their ping targets."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import attribute_reaction_us
from ha_report.cluster.event_lookups import distinct_events, events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.cluster.time_order import is_after
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of, sorted_with_ids
from ha_report.facts.specifics import PingLoss
from ha_report.history.final_status import last_status
from ha_report.history.nodes.absences import absences_of
from ha_report.history.nodes.ping_attributes import nodes_without_ping, ping_attributes
from ha_report.history.time_bounds import UNKNOWN_TIME, Bounds, at, is_later


def ping_losses(data: ClusterData) -> list[Fact]:
    """Return when a ping attribute was 0, by the logs or else by the last status."""
    changes = _attribute_changes(data)
    if not changes:
        return sorted_with_ids(_losses_from_status(data))
    by_attribute = grouped(changes, lambda event: event.reason)
    return sorted_with_ids(fact for events in by_attribute.values() for fact in _losses_from_log(data, events))


def _attribute_changes(data: ClusterData) -> list[Event]:
    configured = ping_attributes(data)
    changes = events_of(data, "attribute-changed")
    return distinct_events(event for event in changes if event.reason in configured or "ping" in event.reason_text)


def _losses_from_status(data: ClusterData) -> Iterator[Fact]:
    status = last_status(data)
    begin = Bounds(None, status.time_us) if status else UNKNOWN_TIME
    sources = distinct_sources(status and status.source)
    for name, nodes, _ in nodes_without_ping(data):
        for node in nodes:
            yield Fact(
                FactKind.PING_LOST, begin, None, node=node, specifics=PingLoss(name, is_logged=False), sources=sources
            )


def _losses_from_log(data: ClusterData, changes: list[Event]) -> Iterator[Fact]:
    """Yield the periods in which one attribute was 0.  An initial 0 counts only if another node reached the target."""
    ever_connected = {event.node for event in changes if event.value != "0"}
    for node, events in grouped(changes, lambda event: event.node).items():
        is_reachable, loss = bool(ever_connected - {node}), None
        for event in events:
            if event.value != "0":
                if loss:
                    yield _with_end(loss, event)
                is_reachable, loss = True, None
            elif loss is None and (is_reachable or not _is_initial_value(event)):
                loss = Fact(
                    FactKind.PING_LOST,
                    at(event.time_us),
                    None,
                    node=node,
                    specifics=PingLoss(event.reason, is_logged=True),
                    sources=distinct_sources(event),
                )
        if loss:
            yield _with_unlogged_end(data, loss)


def _is_initial_value(change: Event) -> bool:
    return "(unset)" in change.text or "(null)" in change.text


def _with_end(loss: Fact, change: Event) -> Fact:
    """End a loss.  An attribute that is deleted does not show when the target answered again."""
    if change.value_text.isdecimal():
        return loss._replace(end=at(change.time_us))
    return loss._replace(end=Bounds(change.time_us, None))


def _with_unlogged_end(data: ClusterData, loss: Fact) -> Fact:
    """End a loss if a later status shows the attribute above 0, or if its node has left, which erases the attribute."""
    if loss.node is None:
        return loss
    status, attributes = last_status(data), data.attributes.get(loss.node, {})
    name = loss.specifics_as(PingLoss).attribute
    is_connected = name in attributes and attributes[name] != "0"
    if status and is_connected and is_after(status, order_of(loss) + attribute_reaction_us(data)):
        return loss._replace(end=Bounds(loss.time_us, status.order_us))
    has_left = any(is_later(absence.noticed_us, order_of(loss)) for absence in absences_of(data, loss.node))
    return loss._replace(end=Bounds(loss.time_us, None)) if has_left else loss
