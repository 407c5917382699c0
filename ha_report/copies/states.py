"""The state of each copy over time."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.time_tolerances import REPLICATION_REPORTED
from ha_report.copies.directories import Erasure, erasure_of
from ha_report.copies.model import BROKEN, CURRENT, Copy, CopyState, Reading
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.witnesses import readings_of
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import FactKind, order_of
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.final_resources import final_resources
from ha_report.logs.reader.status_lines import status_lines_with_marks

_ROLE = "role"
_TIME = attrgetter("time_us")


@per_cluster
def copy_history(data: ClusterData, resource: str) -> dict[str, list[Copy]]:
    """Return the successive states of each node's copy; none if the resource is not known to replicate."""
    if resource not in replicated_resources(data):
        return {}
    by_node = grouped((*_role_readings(data, resource), *readings_of(data, resource)), lambda reading: reading.node)
    return {node: _states_of(data, node, by_node[node]) for node in sorted(by_node)}


def copy_at(data: ClusterData, resource: str, node: str, time_us: int = END_OF_TIME) -> Copy:
    """Return the copy of a node at a time, by default at the end of the files."""
    states = copy_history(data, resource).get(node, [])
    index = bisect_right(states, time_us, key=_TIME)
    return states[index - 1] if index else Copy(node)


def is_unconfirmed_since_gap(data: ClusterData, resource: str, copy: Copy, time_us: int) -> bool:
    """Say whether the state of a copy at a time is known only from before a long gap in all logs."""
    if not coverage_of(data).has_long_gap(copy.time_us, time_us):
        return False
    times_us = _reading_times(data, resource).get(copy.node, [])
    index = bisect_right(times_us, time_us)
    return coverage_of(data).has_long_gap(times_us[index - 1] if index else copy.time_us, time_us)


@per_cluster
def _reading_times(data: ClusterData, resource: str) -> dict[str, list[int]]:
    known = (reading for reading in readings_of(data, resource) if reading.state is not CopyState.UNKNOWN)
    return {node: sorted(map(_TIME, own)) for node, own in grouped(known, lambda reading: reading.node).items()}


def states_between(data: ClusterData, resource: str, node: str, after_us: int, until_us: int) -> list[Copy]:
    """Return the states that a node's copy came into in a period."""
    states = copy_history(data, resource).get(node, [])
    return states[bisect_right(states, after_us, key=_TIME) : bisect_right(states, until_us, key=_TIME)]


def caught_up_us(data: ClusterData, resource: str, node: str, after_us: int, until_us: int = END_OF_TIME) -> int | None:
    """Return when a node's copy last came into sync within a period, if a line shows that."""
    states = states_between(data, resource, node, after_us, until_us)
    return max((copy.since_us for copy in states if copy.state is CopyState.IN_SYNC and copy.since_us), default=None)


def copies_at(data: ClusterData, resource: str, time_us: int = END_OF_TIME) -> list[Copy]:
    """Return all copies of which the files say anything."""
    return [copy_at(data, resource, node, time_us) for node in copy_history(data, resource)]


def latest_primary(data: ClusterData, resource: str) -> str | None:
    """Return the node that took the last writes; None if that is not known, or the agent and the logs disagree."""
    nodes = {copy.node for copy in copies_at(data, resource) if _is_recorded_as_primary(data, resource, copy)}
    nodes.update(filter(None, [final_resources(data).last_promoted_node(resource)]))
    return nodes.pop() if len(nodes) == 1 else None


def _is_recorded_as_primary(data: ClusterData, resource: str, copy: Copy) -> bool:
    """Say whether a copy is the primary, or was until it was erased."""
    if copy.is_disputed and erasure_of(data, resource, copy.node):
        return copy.readings[0].state is CopyState.PRIMARY
    return copy.state is CopyState.PRIMARY


def only_current_copy(data: ClusterData, resource: str) -> str | None:
    """Return the last primary, if its agent confirms that, and all other copies are known to be behind."""
    node, location = latest_primary(data, resource), final_resources(data).location(resource)
    if node is None or copy_at(data, resource, node).state is not CopyState.PRIMARY or {*location.possibly} - {node}:
        return None
    others = {*copy_history(data, resource), *location.running} - {node}
    states = {copy_at(data, resource, other).state for other in others}
    return node if states and states <= {CopyState.STALE, CopyState.CATCHING_UP} else None


def refused_copies(data: ClusterData, resource: str) -> list[Copy]:
    """Return the running copies that the agent takes for stale, if no current one runs at the end of the files."""
    table = replicated_resources(data).get(resource)
    final = final_resources(data)
    if table is None or not table.refuses_stale or resource not in final.promoted_nowhere:
        return []
    running = [copy for copy in copies_at(data, resource) if copy.node in final.location(resource).running]
    if any(copy.readings and copy.readings[0].state in CURRENT for copy in running):
        return []
    return [copy for copy in running if copy.counts_as_broken and copy.state is not CopyState.DIVERGED]


def copy_proof(data: ClusterData, copy: Copy) -> tuple[Evidence, ...]:
    """Return the lines of the logs, or else of the last status, that show the state of a copy."""
    proof = list(quotes(data, copy.sources))
    for reading in copy.readings:
        if reading.source is None:
            lines = status_lines_with_marks(data, "", reading.witness)
            proof += [line for line in lines if reading.text.rpartition("=")[2] in line.text][:1]
    return tuple(proof)


def _role_readings(data: ClusterData, resource: str) -> Iterator[Reading]:
    for fact in facts_of_resource(data, resource, FactKind.PROMOTED):
        if fact.node:
            source = next(iter(fact.sources), None)
            yield Reading(order_of(fact), fact.node, _ROLE, CopyState.PRIMARY, "Promoted", source)
            if not fact.lasts:
                yield Reading(fact.span[1], fact.node, _ROLE, CopyState.UNKNOWN)


def _states_of(data: ClusterData, node: str, readings: Sequence[Reading]) -> list[Copy]:
    latest = {reading.witness: reading._replace(state=CopyState.UNKNOWN) for reading in readings}
    by_time = grouped(readings, _TIME)
    states = [Copy(node)]
    for time_us in sorted({*by_time, END_OF_TIME}):
        latest |= {reading.witness: reading for reading in by_time.get(time_us, ())}
        if _ROLE in latest and latest[_ROLE].state is CopyState.PRIMARY:
            latest = {witness: _after_promotion(reading) for witness, reading in latest.items()}
        known = [reading for reading in latest.values() if reading.state is not CopyState.UNKNOWN]
        now_us = min(time_us, data.window_us[1] or END_OF_TIME)
        valid = tuple(reading for reading in known if not _is_superseded(reading, known[0], now_us))
        copy = Copy(node, _agreed_state(valid), time_us, valid)
        if _summary(copy) != _summary(states[-1]):
            states.append(copy)
    return states[1:]


def _after_promotion(reading: Reading) -> Reading:
    """Forget what was said of a copy as a replica."""
    return reading if reading.state is CopyState.PRIMARY else reading._replace(state=CopyState.UNKNOWN)


def _is_superseded(reading: Reading, deciding: Reading, now_us: int) -> bool:
    """Say whether a witness has only not caught up with a logged change.  Good news must be confirmed in time."""
    if not deciding.is_change or deciding.time_us <= reading.time_us:
        return False
    return deciding.state not in CURRENT or now_us - deciding.time_us <= REPLICATION_REPORTED


def _agreed_state(readings: Sequence[Reading]) -> CopyState:
    states = [reading.state for reading in readings]
    if not states or (any(state in CURRENT for state in states) and any(state in BROKEN for state in states)):
        return CopyState.UNKNOWN
    return CopyState.DIVERGED if CopyState.DIVERGED in states else states[0]


def _summary(copy: Copy) -> tuple[CopyState, str | None]:
    """Return what makes a state a new one."""
    is_replica = copy.readings and copy.state is not CopyState.PRIMARY
    return copy.state, copy.readings[0].text if is_replica else None


def erased_primary(data: ClusterData, resource: str) -> tuple[str, Erasure] | None:
    """Return the last primary and what became of its data, if that is gone and all other copies are behind."""
    node = latest_primary(data, resource)
    if (
        node is None
        or final_resources(data).promoted_nodes(resource)
        or (erasure := erasure_of(data, resource, node)) is None
    ):
        return None
    others = [copy for copy in copies_at(data, resource) if copy.node != node]
    return (node, erasure) if others and all(copy.counts_as_broken for copy in others) else None
