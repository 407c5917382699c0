"""Marks for what the scheduler decided: to start a resource elsewhere, to recover it, or to stop it.

The plans of a cluster that starts are left out, as they answer no failure.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.event_lookups import END_OF_TIME, distinct_events, events_of
from ha_report.incident.history.stays import Stay, placement
from ha_report.incident.incident import Incident
from ha_report.incident.model import Evidence
from ha_report.incident.resource_names import base_name
from ha_report.incident.time_index import TimeIndex
from ha_report.times import SECOND, instant, microseconds
from reports.report_data import Mark
from reports.timeline.marks import LONGEST_QUOTE

_ROLE = when_used(
    r"\b(?:Started|Stopped|Promoted|Unpromoted|Master|Slave) (?=\S)"
)  # "Started node01 -> node02" in Pacemaker 1.0
_REPEATED = 60 * SECOND  # the scheduler plans again after each change, until the action is done


def decision_marks(incident: Incident, failures: Mapping[str, Sequence[Mark]]) -> dict[str, list[Mark]]:
    """Return the marks of decisions by resource, in order of time; `failures` are the marks of failed operations."""
    marks: dict[str, list[Mark]] = defaultdict(list)
    last: dict[str, tuple[object, int]] = {}
    first = _first_times(incident, failures)
    stays: dict[str, list[Stay]] = defaultdict(list)
    for stay in placement(incident):
        stays[stay.resource].append(stay)
    running = {name: TimeIndex(of_one, _running) for name, of_one in stays.items()}
    for event in distinct_events(events_of(incident, "action-planned")):
        if event.resource is None or event.time_us is None or "#" in event.resource:  # "#011" is a tab in old syslogs
            continue
        name, plan = base_name(event.resource), (event.operation, event.value)
        before, time_us = last.get(name, (None, 0))
        last[name] = plan, event.time_us
        if event.time_us <= first.get(name, event.time_us) or (before == plan and event.time_us - time_us < _REPEATED):
            continue
        if event.operation == "Stop" and not (name in running and running[name].touches(event.time_us, event.time_us)):
            continue  # it makes sure that nothing is left on a node that was lost
        places = _ROLE.sub("", event.value or "").removeprefix("-> ").replace(" -> ", " → ")
        words = {"resource": name, "node": event.writer or "?", "how": event.operation or "", "places": places}
        line = Evidence(event.file, event.line, event.text[:LONGEST_QUOTE])
        marks[name].append(Mark(instant(event.time_us), "decided", tuple(words.items()), (line,)))
    return marks


def _running(stay: Stay) -> tuple[int, int]:
    return stay.begin_us, END_OF_TIME if stay.end_us is None else stay.end_us - 1


def _first_times(incident: Incident, failures: Mapping[str, Sequence[Mark]]) -> dict[str, int]:
    """Return when each resource ran or failed first."""
    first = {name: microseconds(marks[0].time) for name, marks in failures.items()}
    for stay in placement(incident):
        first[stay.resource] = min(stay.begin_us, first.get(stay.resource, stay.begin_us))
    return first
