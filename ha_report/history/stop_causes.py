"""Why the cluster stopped a healthy resource."""

from collections.abc import Mapping, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import longest_stop_us
from ha_report.cluster.event_lookups import (
    TimeIndex,
    any_between,
    between,
    events_about,
    events_of,
    logged_by,
    timed_between,
)
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LONG_TRANSITION, ONE_MOMENT, ROUNDING
from ha_report.common.time_bounds import last_of
from ha_report.history.changes.last_edits import edits_in_statuses
from ha_report.history.model import Span
from ha_report.history.transitions import STOPPING_ACTIONS, decision_to_stop

_SHUTDOWN_KINDS = ("stack-stopping", "node-shutdown-requested", "node-shutdown-planned")
_DEPENDENCY_REASONS = ("required ", "colocation with", "unrunnable ")  # in the scheduler's "due to ..."


class StopCauses:
    """Finds the cause of a stop among requests and the scheduler's plans.

    `disabled_spans` says when each resource was disabled or deleted, and `modes` when each node was in standby or
    maintenance.
    """

    def __init__(
        self, data: ClusterData, disabled_spans: Mapping[str, Sequence[Span]], modes: Mapping[str, Sequence[Span]]
    ) -> None:
        self._data = data
        self._disabled_spans = _indexed_by_time(disabled_spans)
        self._modes = _indexed_by_time(modes)

    def cause_of_stop(self, resource: str, node: str, running_since_us: int | None, time_us: int) -> PeriodCause | None:
        """Return why the healthy `resource` was stopped or demoted on `node` at `time_us`; None if unknown."""
        begin_us = last_of(time_us - longest_stop_us(self._data, resource), running_since_us)
        for index in (self._disabled_spans.get(resource), self._modes.get(node)):
            # Disabling, deleting and standby stop a resource; maintenance mode does not.
            if index and any(span.what != "maintenance" for span in index.overlapping(time_us, time_us)):
                return PeriodCause.REQUEST
        shutdowns = between(events_of(self._data, *_SHUTDOWN_KINDS), begin_us, time_us)
        if any(_is_shutdown_of(event, node) for event in shutdowns):
            return PeriodCause.REQUEST
        plans = timed_between(events_about(self._data, [resource], "action-planned"), begin_us - ROUNDING, time_us)
        plan = next((plan for plan in reversed(plans) if plan.operation in STOPPING_ACTIONS), None)
        return None if plan is None else self._cause_of_plan(plan)

    def _cause_of_plan(self, plan: TimedEvent) -> PeriodCause | None:
        """Return why the scheduler made `plan`, a stop of some kind; None for a restart that nothing explains."""
        if plan.operation == "Recover":
            return PeriodCause.FAILURE
        if plan.reason_text.startswith(_DEPENDENCY_REASONS):
            return PeriodCause.DEPENDENCY
        changes = between(events_of(self._data, "cib-changed"), plan.time_us - ONE_MOMENT, plan.time_us)
        if any(change.value == "crm_resource" and change.reason == "constraints" for change in changes):
            return PeriodCause.REQUEST  # a move or a ban
        if plan.operation in ("Move", "Migrate") and _follows_last_edit(self._data, plan.time_us):
            return PeriodCause.REQUEST
        return None if plan.operation == "Restart" else PeriodCause.PLACEMENT


def _indexed_by_time(spans_by_name: Mapping[str, Sequence[Span]]) -> dict[str, TimeIndex[Span]]:
    return {name: TimeIndex(spans, lambda span: (span.begin_us, span.end_us)) for name, spans in spans_by_name.items()}


def _follows_last_edit(data: ClusterData, planned_us: int) -> bool:
    """Say whether the scheduler's run at `planned_us` directly followed the "Last change" of a status.

    Syslog does not say why the scheduler ran.
    """
    return any_between(_edit_times(data), planned_us - CLOCK_SKEW, planned_us)


@per_cluster
def _edit_times(data: ClusterData) -> list[int]:
    return [edit.time_us for edit in edits_in_statuses(data)]


def shutdown_request_us(data: ClusterData, node: str, left_us: int) -> int | None:
    """Return when the shutdown that `node` completed at `left_us` was first requested; None if no line shows that."""
    since_us = left_us - LONG_TRANSITION
    if starts := logged_by(data, node, since_us, left_us - ROUNDING, "stack-started"):
        since_us = starts[-1].time_us
    requests = timed_between(events_of(data, *_SHUTDOWN_KINDS), since_us, left_us)
    return next((event.time_us for event in requests if _is_shutdown_of(event, node)), None)


def was_decided_before(data: ClusterData, resource: str | None, stopped_us: int, request_us: int) -> bool:
    """Say whether the stop of `resource` at `stopped_us` was planned, or over, before the request at `request_us`.

    If so, the request cannot have caused the stop.
    """
    decision = decision_to_stop(data, resource, stopped_us)
    return (decision.time_us if decision else stopped_us) + ROUNDING < request_us


def _is_shutdown_of(event: Event, node: str) -> bool:
    if event.kind == "stack-stopping":
        return event.writer == node
    return event.node == node
