"""Links the departures of nodes on the timeline to the resources whose outages followed from them."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from itertools import groupby

from ha_report.cluster.cluster_data import ClusterData
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import OUTAGES, with_effects
from reports.content.report_data import Lane
from reports.timeline.lane_members import with_members

_DEPARTED_STATES = frozenset({"lost", "fenced", "cut-off", "standby"})  # in which a node stops running its resources


def with_departures(data: ClusterData, nodes: Sequence[Lane], resources: Sequence[Lane]) -> list[Lane]:
    """Return the lanes of `nodes`, whose bars have their facts, with the departures that interrupted any resource."""
    lane_names = {member.instance_of or member.name: lane.name for lane in resources for member in with_members([lane])}
    lanes = []
    for node in nodes:
        departures = []
        for time, stopped in _stopped_by_departure(data, node):
            if names := {lane_names[resource] for resource in stopped if resource in lane_names}:
                departures.append((time, tuple(sorted(names))))
        lanes.append(node._replace(departures=tuple(departures)))
    return lanes


def _stopped_by_departure(data: ClusterData, node: Lane) -> Iterator[tuple[datetime, set[str]]]:
    """Yield when a node left, and what it stopped running as a result.  "Lost" and then "fenced" is one departure."""
    bars = (bar for bar in node.bars if bar.state != "silent")
    seen: set[str] = set()
    for has_left, (first, *later) in groupby(bars, lambda bar: bar.state in _DEPARTED_STATES):
        if has_left:
            causes = (fact_with_id(data, fact_id) for bar in (first, *later) for fact_id in bar.facts)
            outages = [fact for fact in with_effects(data, causes) if fact.kind in OUTAGES and fact.id not in seen]
            seen.update(fact.id for fact in outages)
            yield first.begin, {fact.resource for fact in outages if fact.resource and fact.node == node.name}
