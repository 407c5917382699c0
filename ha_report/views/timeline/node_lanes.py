"""Lanes of nodes: the states of each node over time, when it was in standby or the DC, and when its logs lack lines."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import between, events_of, timed_between, written_by
from ha_report.cluster.model.core import Event, Evidence, Source
from ha_report.cluster.time_tolerances import LOSS_REPORTED
from ha_report.common.times import instant
from ha_report.incidents.node_phases import NodePhase
from reports.content.report_data import Bar

Lines = Mapping[Source | None, Evidence]

_ACTIVITY_KINDS = ("operation-result", "action-requested", "node-state")  # what others write about an active node
_MEMBER_STATES = ("member", "active", "up")


def node_bars(phases: Iterable[NodePhase], lines: Lines) -> Iterator[Bar]:
    """Yield a bar for each of a node's `phases`."""
    for phase in phases:
        begin, end = instant(phase.begin_us), instant(phase.end_us)
        yield Bar(begin, end, phase.state, is_dc=phase.is_dc, evidence=lines.get(phase.source))


def log_gap_bars(data: ClusterData) -> dict[str, list[Bar]]:
    """Return for each node the long periods in which one of its logs has lost lines.

    A quiet log is no sign of that: a cluster in which nothing changes writes nothing for hours.  Lines are missing where
    another node reports on what this one did at that time, or where it restarts without having stopped.
    """
    bars: dict[str, list[Bar]] = defaultdict(list)
    for entry in data.inputs:
        for begin, end in entry.gaps_us:
            if entry.node and (
                _was_active(data, entry.node, begin, end) or _restarted_without_stop(data, entry.node, begin, end)
            ):
                bars[entry.node].append(Bar(instant(begin), instant(end), "silent", node=entry.path))
    return bars


def _was_active(data: ClusterData, node: str, begin: int, end: int) -> bool:
    """Return whether other nodes logged activity of `node` in a period in which its own logs have none."""
    reports = timed_between(events_of(data, *_ACTIVITY_KINDS), begin + LOSS_REPORTED, end - LOSS_REPORTED)
    return any(
        event.node == node
        and event.writer not in (node, None)
        and (event.kind != "node-state" or event.value in _MEMBER_STATES)
        and not _events_near(written_by(data, node), event.time_us)
        for event in reports
    )


def _restarted_without_stop(data: ClusterData, node: str, begin: int, end: int) -> bool:
    """Return whether a node's cluster stack starts at the end of a period without a logged stop before it."""
    started = [event for event in _events_near(events_of(data, "stack-started"), end) if event.writer == node]
    stopped = between(events_of(data, "stack-stopping", "stack-stopped"), begin - LOSS_REPORTED, end)
    return bool(started) and not any(event.writer == node for event in stopped)


def _events_near(events: list[Event], time_us: int) -> list[Event]:
    return between(events, time_us - LOSS_REPORTED, time_us + LOSS_REPORTED)
