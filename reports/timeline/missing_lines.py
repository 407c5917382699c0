"""Times for which the log of a node lacks lines.

A quiet log is no sign of that: a cluster in which nothing changes writes nothing for hours.  Lines are missing where
another node reports on what this one did at that time, or where it restarts without having stopped.
"""

from collections import defaultdict

from ha_report.incident.event_lookups import between, events_of, written_by
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event
from ha_report.times import SECOND, instant
from reports.report_data import Bar

_NEAR = 60 * SECOND  # clocks of nodes differ, and some logs have no fractions of a second
_ACTIVITY = ("operation-result", "action-requested", "node-state")  # what others write about an active node
_MEMBER = ("member", "active", "up")


def missing_lines(incident: Incident) -> dict[str, list[Bar]]:
    """Return for each node the long times for which one of its logs lacks lines."""
    bars: dict[str, list[Bar]] = defaultdict(list)
    for entry in incident.inputs:
        for begin, end in entry.gaps_us:
            if entry.node and (
                _was_active(incident, entry.node, begin, end) or _restarted(incident, entry.node, begin, end)
            ):
                bars[entry.node].append(Bar(instant(begin), instant(end), "silent", node=entry.path))
    return bars


def _was_active(incident: Incident, node: str, begin: int, end: int) -> bool:
    """Return whether other nodes report on what a node did within a time, and none of its logs does."""
    reports = between(events_of(incident, *_ACTIVITY), begin + _NEAR, end - _NEAR)
    return any(
        event.node == node
        and event.writer not in (node, None)
        and (event.kind != "node-state" or event.value in _MEMBER)
        and not _near(written_by(incident, node), event.time_us or 0)
        for event in reports
    )


def _restarted(incident: Incident, node: str, begin: int, end: int) -> bool:
    """Return whether the cluster of a node starts at the end of a time, though no line reports that it stopped before."""
    started = [event for event in _near(events_of(incident, "stack-started"), end) if event.writer == node]
    stopped = between(events_of(incident, "stack-stopping", "stack-stopped"), begin - _NEAR, end)
    return bool(started) and not any(event.writer == node for event in stopped)


def _near(events: list[Event], time_us: int) -> list[Event]:
    return between(events, time_us - _NEAR, time_us + _NEAR)
