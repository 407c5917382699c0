"""Finds nodes that are up but do not see each other now, from conflicting crm_mon outputs or member lists.

Sources: crm_mon; libknet/threads_rx.c of kronosnet and exec/totemcrypto.c of corosync for refused packets.

A `View` is the last status that one node printed, with the members that this node saw.
"""

from itertools import permutations
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, Evidence, Source, has_name
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_order import follows_within, untimed_first
from ha_report.cluster.time_tolerances import NEW_MEMBERSHIP
from ha_report.history.changes.earlier_settings import was_quorum_ignored
from ha_report.history.coverage.lone_views import lone_spans
from ha_report.history.nodes.fencing import fencings_while_away
from ha_report.history.nodes.node_views import View, separate_memberships, settled_views
from ha_report.history.nodes.partitions import Partition, is_blocked_by_lost_quorum, partitions, stops_without_quorum
from ha_report.history.run_intervals import concurrent_runs_during
from ha_report.logs.reader.positions import first_lines


class SeparatedNodes(NamedTuple):
    """Two nodes that are up but do not see each other, according to each node's own output."""

    nodes: tuple[str, str]
    quorate: bool  # neither is known to lack quorum
    lines: tuple[Evidence, ...]
    mutual: bool = False  # each shows the other offline, in outputs with a time
    time_us: int | None = None
    by_members: tuple[Source, ...] = ()  # the member lists that prove it; empty if outputs of crm_mon do
    refused: tuple[Event, ...] = ()  # packets that a node could not decrypt, one for each node


@per_cluster
def separated_nodes(data: ClusterData) -> SeparatedNodes | None:
    """Return two nodes that are up but apart, by each node's last output; None if the outputs agree."""
    separated = _separated_by_status(data) or _separated_by_member_lists(data)
    return separated and separated._replace(refused=_refused_packets(data))


def _separated_by_status(data: ClusterData) -> SeparatedNodes | None:
    """Return two nodes of which one shows the other offline, although the other printed a status just then.

    An earlier status of the other node does not count, as it may have gone offline since. Nor does one that shows both
    nodes as members: it has joined in between.
    """
    for view, other in permutations(settled_views(data), 2):
        mutual = view.is_apart_from(other)
        is_earlier = untimed_first(other.snapshot) < untimed_first(view.snapshot)
        is_just_after = not is_earlier and follows_within(view.snapshot, other.snapshot, NEW_MEMBERSHIP)
        if mutual or (view.contradicts(other) and is_just_after and view.node not in other.members):
            quorate = all(side.snapshot.cluster.quorum is not False for side in (view, other))
            lines = tuple(_node_state_lines(data, (view, other)))
            return SeparatedNodes((view.node, other.node), quorate, lines, mutual, view.snapshot.time_us)
    return None


def _separated_by_member_lists(data: ClusterData) -> SeparatedNodes | None:
    """Return two nodes whose lists of members have no node in common."""
    views = separate_memberships(data)
    if views is None:
        return None
    sources = tuple(view.seen.source for view in views)
    quorate = all(view.seen.quorate for view in views)
    return SeparatedNodes((views[0].node, views[1].node), quorate, quotes(data, sources), by_members=sources)


def _refused_packets(data: ClusterData) -> tuple[Event, ...]:
    """Return the first packet that each node could not decrypt."""
    return tuple(
        events[0] for events in grouped(events_of(data, "packets-refused"), lambda event: event.writer).values()
    )


def both_run_resources(data: ClusterData, separated: SeparatedNodes) -> bool:
    """Say whether both `separated` nodes may run resources: each has quorum, or quorum is ignored."""
    return separated.quorate or not stops_without_quorum(data)


def lacks_quorum_by_split(data: ClusterData) -> bool:
    """Say whether the cluster ends without quorum because of a split that only the nodes' last outputs show."""
    return separated_nodes(data) is not None and not partitions(data) and is_blocked_by_lost_quorum(data)


def _node_state_lines(data: ClusterData, views: tuple[View, View]) -> list[Evidence]:
    """Return the lines of each output that list the online and the offline nodes."""
    evidence: list[Evidence] = []
    for view in views:
        near = first_lines(data, view.snapshot.file, 60)  # the lists of nodes are near the top
        lines = [line for line in near if line not in evidence]
        evidence += [
            line
            for line in lines
            if ("Online:" in line.text and has_name(line.text, view.node, of_node=True))
            or f'name="{view.node}"' in line.text
        ][:1]
        evidence += [line for line in lines if "OFFLINE:" in line.text or 'online="false"' in line.text][:1]
    return evidence


def is_split_brain(data: ClusterData, partition: Partition) -> bool:
    """Say whether both sides of `partition` kept running resources.

    Either something ran twice, or neither quorum nor fencing stopped a side.
    """
    if concurrent_runs_during(data, partition) or partition.active_twice_events:
        return not partition.without_quorum or was_quorum_ignored(data, partition.begin_us)
    fencings = fencings_while_away(data, partition.begin_us, partition.end_us)
    fenced = any(fencing.succeeded and fencing.begin_us >= partition.begin_us for fencing in fencings)
    proof = (event for departure in partition.departures for event in departure.proof)
    has_second_dc = any(event.kind == "second-dc" and not _was_alone_before(data, event) for event in proof)
    return has_second_dc and not (partition.without_quorum or fenced)


def _was_alone_before(data: ClusterData, meeting: TimedEvent) -> bool:
    """Say whether the node that met a second DC in `meeting` had been waiting for quorum, and so ran nothing."""
    was_alone = lone_spans(data, str(meeting.writer)).touches(meeting.time_us - NEW_MEMBERSHIP, meeting.time_us)
    return was_alone and not was_quorum_ignored(data, meeting.time_us)
