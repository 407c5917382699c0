"""Reads why Pacemaker stopped a resource: the scheduler's plan, and what aborted the previous transition.

A plan is repeated after each abort until it is carried out, so the first of a series counts. Only the detail log has
the aborts of an idle cluster. If the controller discards a plan because its input has changed meanwhile, the next plan
inherits its aborts.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import longest_stop_us
from ha_report.cluster.event_lookups import TimeIndex, between, events_about, timed_events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, base_name
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.coverage.sources import coverage_of

STOPPING_ACTIONS = ("Stop", "Move", "Migrate", "Restart", "Recover", "Demote")
_PROMOTED_ROLES = ("Promoted", "Master")
_ROLES = (*_PROMOTED_ROLES, "Unpromoted", "Slave", "Started", "Stopped")
_CONFIGURATION_CHANGES = ("Configuration change", "Non-status change")
_OPERATION = lazy_compile(r"(?:operation )?(?P<resource>\S+)_(?:monitor|asyncmon|start|stop|promote|demote)_\d+ ")
_KINDS = (
    "transition-aborted",
    "action-planned",
    "transition-calculated",
    "transition-ended",
    "action-requested",
    "dc-takeover",
)
_PLAN_TAKEN_UP = ("action-requested", "transition-ended", "dc-takeover")
_MAX_ABORTS = 50  # bounds the work for a log that lacks the ends of the scheduler's runs


class StopDecision(NamedTuple):
    """The scheduler's decision to stop or demote a resource."""

    plan: TimedEvent  # the line before the stop
    time_us: int  # when it was first planned
    aborts: tuple[TimedEvent, ...]  # what had made the scheduler run then

    @property
    def change_times(self) -> list[int]:
        """When changes of the configuration aborted the transition."""
        return [abort.time_us for abort in self.aborts if abort.reason_text.endswith(_CONFIGURATION_CHANGES)]

    @property
    def results(self) -> list[tuple[str, int]]:
        """The resources whose operations aborted the transition, each with the time."""
        matches = ((_OPERATION.match(abort.reason_text), abort.time_us) for abort in self.aborts)
        return [(base_name(match["resource"]), time_us) for match, time_us in matches if match]


def origin_of(plan: Event) -> str | None:
    """Return the node on which the resource of `plan` is active: red for "Started red -> blue"."""
    if plan.operation not in STOPPING_ACTIONS:
        return None
    return next((word for word in plan.value_text.split() if word not in (*_ROLES, "->")), None)


def finds_promoted(plan: Event) -> bool:
    """Say whether a plan is for an instance that is promoted."""
    return plan.value_text.partition(" ")[0] in _PROMOTED_ROLES


def decision_to_stop(data: ClusterData, resource: str | None, time_us: int | None) -> StopDecision | None:
    """Return the decision behind a stop of `resource` that had ended by `time_us`; None without the DC's log."""
    if resource is None or time_us is None or resource not in _decisions(data):
        return None
    since_us = time_us - longest_stop_us(data, resource)
    results = events_about(data, [resource], "operation-result", "action-confirmed")
    for result in between(results, since_us, time_us - ROUNDING):
        if result.operation == "start" and result.time_us:
            since_us = result.time_us
    decisions = _decisions(data)[resource].overlapping(since_us, time_us)
    if decisions and coverage_of(data).has_long_gap(decisions[-1].plan.time_us, time_us):
        return None
    # Several logs may have the same decision; the one that shows the most aborts tells the most.
    twins = [each for each in decisions if each.plan.time_us >= decisions[-1].plan.time_us - ROUNDING]
    return max(twins, key=lambda each: len(each.aborts), default=None)


@per_cluster
def _decisions(data: ClusterData) -> dict[str, TimeIndex[StopDecision]]:
    logs = grouped(timed_events_of(data, *_KINDS), lambda event: (event.file, event.writer)).values()
    decisions = sorted((each for log in logs for each in _decisions_in(log)), key=lambda each: each.plan.time_us)
    return {
        resource: TimeIndex(own, lambda each: (each.plan.time_us, each.plan.time_us))
        for resource, own in grouped(decisions, lambda each: each.plan.base_resource).items()
    }


def _decisions_in(log: Sequence[TimedEvent]) -> Iterator[StopDecision]:
    """Yield a decision for each plan to stop a resource in `log`, the events of one node in one file.

    A plan that repeats one of the scheduler's previous run keeps the time and the aborts of the first.
    """
    aborts: list[TimedEvent] = []
    previous: dict[str, StopDecision] = {}  # by resource, of the scheduler's previous run
    current: dict[str, StopDecision] = {}  # of the run whose plans are being read
    pending_aborts: list[TimedEvent] = []  # those that led to a transition which has not begun to run
    calculated_us = 0
    for event in sorted(log, key=lambda event: event.line):
        if event.kind in _PLAN_TAKEN_UP or event.time_us > calculated_us + ROUNDING:
            pending_aborts = []
        if event.kind == "transition-aborted":
            aborts = [*aborts[-_MAX_ABORTS:], event]
        elif event.kind == "transition-calculated":
            pending_aborts, calculated_us = [*pending_aborts, *aborts][-_MAX_ABORTS:], event.time_us
            aborts, previous, current = [], current, {}
        elif event.kind == "dc-takeover":
            aborts, previous, current = [], {}, {}
        elif event.kind == "action-requested":
            if event.operation in ("stop", "start"):
                previous.pop(event.base_resource, None)
        elif event.operation in STOPPING_ACTIONS:
            first = previous.get(event.base_resource) or StopDecision(event, event.time_us, (*pending_aborts, *aborts))
            current[event.base_resource] = first._replace(plan=event)
            yield current[event.base_resource]
