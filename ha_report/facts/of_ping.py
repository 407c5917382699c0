"""Facts on nodes that did not reach their ping targets: their ping attribute was 0, or Heartbeat lost a ping node."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import attribute_reaction_us
from ha_report.cluster.event_lookups import distinct_events, events_of, timed_between, timed_events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.cluster.time_order import is_after
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.time_bounds import UNKNOWN_TIME, Bounds, at, is_later
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of, sorted_with_ids
from ha_report.facts.specifics import PingLoss
from ha_report.history.final_status import last_status
from ha_report.history.nodes.absences import absences_of
from ha_report.history.nodes.ping_attributes import nodes_without_ping, ping_attributes


def ping_losses(data: ClusterData) -> list[Fact]:
    """Return when a ping attribute was 0, by the logs or else by the last status; without one, what Heartbeat logged."""
    changes = _attribute_changes(data)
    if not changes:
        return sorted_with_ids([*_losses_from_status(data)] or _lost_ping_nodes(data))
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


def _lost_ping_nodes(data: ClusterData) -> list[Fact]:
    """Return when Heartbeat did not reach a ping node, by the node's own log or else by ipfail's comparison."""
    states = grouped(events_of(data, "ping-node"), lambda event: (event.writer, event.reason))
    losses = [*_losses_of_ping_node(data, events) for events in states.values()]
    known = {loss.node for loss in losses}
    return [*losses, *(loss for loss in _losses_by_comparison(data) if loss.node not in known)]


def _losses_of_ping_node(data: ClusterData, states: list[Event]) -> Iterator[Fact]:
    loss = None
    for state in states:
        if state.value == "dead" and loss is None:
            loss = Fact(
                FactKind.PING_LOST,
                at(state.time_us),
                None,
                node=state.writer,
                specifics=PingLoss(None, is_logged=True, host=state.reason),
                sources=distinct_sources(state),
            )
        elif state.value != "dead" and loss:
            yield loss._replace(end=at(state.time_us))
            loss = None
    if loss:
        yield _with_unlogged_end(data, loss)


def _losses_by_comparison(data: ClusterData) -> Iterator[Fact]:
    """Yield the nodes that handed over because they reached fewer ping nodes than their peer.  No line names the end."""
    for standby in distinct_events(timed_events_of(data, "standby-asked")):
        counts = timed_between(events_of(data, "ping-nodes"), standby.time_us - SETTLED, standby.time_us)
        if counts and counts[-1].reason == ("less" if counts[-1].writer == standby.node else "more"):
            yield Fact(
                FactKind.PING_LOST,
                Bounds(None, counts[-1].time_us),
                Bounds(standby.time_us, None),
                node=standby.node,
                others=tuple(filter(None, {counts[-1].writer} - {standby.node})),
                specifics=PingLoss(None, is_logged=True),
                sources=distinct_sources(counts[-1], standby),
            )
