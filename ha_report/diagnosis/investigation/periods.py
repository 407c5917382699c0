"""When a failed operation ran, and when the same resource was well: what programs say then is no news."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.incident.cache import per_incident
from ha_report.incident.configuration_lookups import resource_of
from ha_report.incident.event_lookups import END_OF_TIME, results_of
from ha_report.incident.model import OcfRc
from ha_report.incident.operations.agent_log import begin_of_run
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import failures, result_lines
from ha_report.times import SECOND, microseconds

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_USUAL_RUN, _USUAL_TIMEOUT = 20 * SECOND, 60 * SECOND  # if no line has the begin
_TIMEOUT = when_used(r"(?:timeout=|after )(\d{1,7})(m)?s\b")
_LONGEST_INTERVAL = 120 * SECOND
_SETTLED = 120 * SECOND  # a start is good if nothing fails so soon after it
_ONSET, _EARLIER = 120 * SECOND, 600 * SECOND  # trouble can show in a log before an operation fails


class Period(NamedTuple):
    """A span of time, both ends included."""

    begin_us: int
    end_us: int


def period_of(incident: Incident, failure: Failure) -> Period | None:
    """Return when the first failed run took place; for a recurring monitor, from the run or the start before it."""
    if (end_us := failure.time_us) is None:
        return None
    usual = _timeout_us(incident, failure) if failure.timed_out else _USUAL_RUN
    if failure.operation != "monitor" or failure.is_probe:
        return Period(begin_of_run(incident, failure.first, end_us) or end_us - usual, end_us)
    begin_us = end_us - usual - min((failure.first.interval_ms or 0) * 1000, _LONGEST_INTERVAL)
    starts = _starts(incident, failure.resource).get(failure.node, [])
    if place := bisect_right(starts, end_us):
        begin_us = max(begin_us, _start(incident, failure, failure.node, starts[place - 1]).begin_us)
    return Period(begin_us, end_us)


def _timeout_us(incident: Incident, failure: Failure) -> int:
    """Return the timeout of an operation by the configuration or its result; syslog has no event for the begin."""
    resource = resource_of(incident, failure.resource)
    limits = [op.timeout_ms for op in (resource.operations if resource else ()) if op.name == failure.operation]
    if limits and limits[0]:
        return limits[0] * 1000
    texts = (line.text for line in result_lines(incident, failure))
    found = next(filter(None, map(_TIMEOUT.search, texts)), None)
    return _USUAL_TIMEOUT if found is None else int(found[1]) * (1000 if found[2] else SECOND)


def good_periods(incident: Incident, failure: Failure) -> list[tuple[str | None, Period]]:
    """Return a good start of the resource on each node, and the minutes before the trouble on the node of the failure."""
    if (period := period_of(incident, failure)) is None:
        return []
    starts = _good_starts(incident, failure.resource)
    found = [(node, _start(incident, failure, node, times[0])) for node, times in starts.items() if times]
    if not _fails_in(incident, (failure.resource, None), period.begin_us - _EARLIER, period.begin_us - 1):
        found.append((failure.node, before(period.begin_us)))
    return found


def last_good_start(incident: Incident, resource: str, node: str | None, before_us: int | None) -> int | None:
    """Return when a resource last started well before a time: on a node, or with None on any."""
    starts = (times for place, times in _good_starts(incident, resource).items() if node in (None, place))
    earlier = (times[place - 1] for times in starts if (place := bisect_left(times, before_us or END_OF_TIME)))
    return max(earlier, default=None)


def before(trouble_us: int) -> Period:
    """Return the minutes before a trouble, without the last ones."""
    return Period(trouble_us - _EARLIER, trouble_us - _ONSET)


def _start(incident: Incident, failure: Failure, node: str | None, end_us: int) -> Period:
    begin_us = begin_of_run(incident, failure.first._replace(operation="start", node=node), end_us)
    return Period(begin_us or end_us - _USUAL_RUN, end_us)


@per_incident
def _starts(incident: Incident, resource: str) -> dict[str | None, list[int]]:
    """Return the times of the successful starts on each node, in order."""
    found: dict[str | None, list[int]] = {}
    for event in results_of(incident, resource):
        if event.operation == "start" and event.rc == OcfRc.OK and event.time_us is not None:
            found.setdefault(event.node, []).append(event.time_us)
    return {node: sorted(times) for node, times in found.items()}


@per_incident
def _good_starts(incident: Incident, resource: str) -> dict[str | None, list[int]]:
    """Return for each node the starts after which no monitor failed soon."""
    return {
        node: [
            at
            for at, following in pairwise([*times, END_OF_TIME])
            if not _fails_in(incident, (resource, node), at, min(at + _SETTLED, following))
        ]
        for node, times in _starts(incident, resource).items()
    }


def _fails_in(incident: Incident, place: tuple[str, str | None], begin_us: int, end_us: int) -> bool:
    times = _failure_times(incident).get(place, [])
    return bisect_left(times, begin_us) < bisect_right(times, end_us)


@per_incident
def _failure_times(incident: Incident) -> dict[tuple[str, str | None], list[int]]:
    """Return in order when the monitor of each resource failed on each node; under None, any operation on any node."""
    found: dict[tuple[str, str | None], list[int]] = {}
    for failure in failures(incident):
        times = [microseconds(run.time) for run in failure.operations if run.time is not None]
        for node in {failure.node if failure.operation == "monitor" else None, None}:
            found.setdefault((failure.resource, node), []).extend(times)
    return {place: sorted(times) for place, times in found.items()}
