"""Finds the fencing of a node that followed from a failed operation: of a stop, or of another one with on-fail=fence.

Source: lib/pengine/unpack.c of Pacemaker, which gives pe_fence_node() the reason.
"""

from bisect import bisect_right
from operator import attrgetter
from typing import NamedTuple

from ha_report.incident.event_lookups import events_of
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model import Event, base_name
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import failures, later
from ha_report.times import SECOND, microseconds

_FAILED_THERE = " failed there"
_ANY_RESOURCE = "resource failure"  # the reason in Pacemaker before 1.1.17, which names no resource


def decision_to_fence(incident: Incident, failure: Failure) -> Event | None:
    """Return the scheduler's line that the node will be fenced because of this failure."""
    if failure.node is None or failure.time_us is None:
        return None
    return next(iter(later(_decisions(incident).get(id(failure), []), failure.time_us)), None)


@per_incident
def _decisions(incident: Incident) -> dict[int, list[Event]]:
    """Return the decisions to fence by the id of the failure that each names, in order of time."""
    runs = _failed_runs(incident)
    found: dict[int, list[Event]] = {}
    for decision in events_of(incident, "fencing-scheduled", "fencing-planned"):
        if (failure := _blamed(decision, runs)) is not None:
            found.setdefault(id(failure), []).append(decision)
    return found


class _FailedRun(NamedTuple):
    """One of the times at which an operation failed; of those at one time, the one to blame sorts last."""

    time_us: int
    is_stop: bool
    rank: int  # the higher, the earlier the failure began
    failure: Failure


_FailedRuns = dict[tuple[str | None, str | None], list[_FailedRun]]  # by node and resource; None: of any resource


def _failed_runs(incident: Incident) -> _FailedRuns:
    runs = [
        _FailedRun(microseconds(run.time), failure.operation == "stop", -number, failure)
        for number, failure in enumerate(failures(incident))
        for run in failure.operations
        if run.time is not None and failure.time_us is not None
    ]
    found: _FailedRuns = {}
    for run in sorted(runs, key=attrgetter("time_us", "is_stop", "rank")):
        for resource in (run.failure.resource, None):
            found.setdefault((run.failure.node, resource), []).append(run)
    return found


def _blamed(decision: Event, runs: _FailedRuns) -> Failure | None:
    """Return the failure that a decision to fence names: the last one before it, as a failed monitor is followed by a stop."""
    reason, time_us = decision.reason or "", decision.time_us
    if time_us is None or not (reason.endswith(_FAILED_THERE) or reason.startswith(_ANY_RESOURCE)):
        return None
    name = base_name(reason.removesuffix(_FAILED_THERE)) if reason.endswith(_FAILED_THERE) else None
    named = runs.get((decision.node, name), [])
    before = bisect_right(named, time_us + SECOND, key=attrgetter("time_us"))
    return named[before - 1].failure if before else None
