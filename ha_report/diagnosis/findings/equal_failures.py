"""Finds long series of identical failures, so that only the first and the latest need to be investigated."""

from collections.abc import Callable, Hashable, Iterable

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import SYSTEM_PROGRAMS, between, time_or_end
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.diagnosis.cause import CauseKind
from ha_report.evidence.said import error_shapes
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.history.operations.failed_and_healthy_periods import period_of
from ha_report.history.operations.folded_failures import failures_of_resource, lines_of_agent
from ha_report.history.operations.model import Failure
from ha_report.history.operations.repeats import is_repeat
from ha_report.incidents.all_incidents import are_of_one_incident
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.logs.lines.message_form import without_varying_numbers
from ha_report.results.finding import Finding

MAX_SHORT_SERIES = 5  # shorter series are investigated in full, since one message can have several causes


def series_ends(data: ClusterData, failure: Failure) -> tuple[Failure, Failure] | None:
    """Return the first and the latest failure of the long series that `failure` is in the middle of, if any."""
    return _series_ends_by_failure(data, failure.resource).get(failure)


@per_cluster
def _series_ends_by_failure(data: ClusterData, resource: str) -> dict[Failure, tuple[Failure, Failure]]:
    """Find the series of `resource` alone, as that reads the logs around each failure."""
    timed = (failure for failure in failures_of_resource(data, resource) if failure.time_us is not None)
    # Timeouts log the same whatever they waited for, which only the recorder tells.
    timed = (failure for failure in timed if not (failure.timed_out and data.recorder_files))
    return {
        failure: (equal[0], equal[-1])
        for same_result in _long_series(
            timed, lambda failure: (_result_key(failure), data.asked.holds(failure.time_us))
        )
        for same_messages in _long_series(same_result, lambda failure: _messages(data, failure))
        for equal in _long_series(same_messages, lambda failure: _errors_of_service(data, failure))
        for failure in equal[1:-1]
    }


def are_investigated_together(data: ClusterData, first: Failure, second: Failure) -> bool:
    """Say whether two failures share an investigation.  An incident that lasts for days has many attempts at recovery."""
    return are_of_one_incident(data, first, second) and is_repeat(data, first.operations[-1], second.first)


def is_only_compared(finding: Finding) -> bool:
    """Say whether a finding takes its cause from the ends of its series."""
    return any(tested.kind == CauseKind.COMPARED.value for tested in finding.claim.reasoning.tested)


def cause_key(finding: Finding) -> tuple[str | None, ...]:
    """Return a key that is equal for findings about failures with the same cause."""
    rule_clauses = (
        tested.clause
        for tested in finding.claim.reasoning.tested
        if tested.is_chosen and tested.kind in (CauseKind.RULE.value, CauseKind.INSTANCE.value)
    )
    quotation = next((part.words for part in finding.wording.parts if part.words), "")
    return (
        finding.symptom,
        finding.claim.reasoning.faulty_object,
        without_varying_numbers(next(rule_clauses, "")),
        without_varying_numbers(quotation),
    )


def _long_series(candidates: Iterable[Failure], key: Callable[[Failure], Hashable]) -> list[list[Failure]]:
    return [group for group in grouped(candidates, key).values() if len(group) > MAX_SHORT_SERIES]


def _result_key(failure: Failure) -> Hashable:
    return failure.node, failure.operation, failure.first.interval_ms, failure.rc, failure.timed_out


def _messages(data: ClusterData, failure: Failure) -> frozenset[str]:
    """Return the normalized messages of the agent, the kernel and systemd during a failure."""
    period = period_of(data, failure)
    system_events = between(_system_events(data, failure.node), *period) if period else ()
    agent_messages = map(agent_message, lines_of_agent(data, failure))
    return frozenset(
        map(without_varying_numbers, (failure.reason, *agent_messages, *(event.text for event in system_events)))
    )


def _errors_of_service(data: ClusterData, failure: Failure) -> Hashable:
    """Return the errors that the service logged during `failure`; if not all could be read, a key that equals no other."""
    errors = error_shapes(data, trouble_of_failure(data, failure))
    return failure if errors is None else errors


@per_cluster
def _system_events(data: ClusterData, node: str | None) -> list[Event]:
    events = [event for event in data.event_rows if event.program in SYSTEM_PROGRAMS and event.writer == node]
    return sorted(events, key=time_or_end)
