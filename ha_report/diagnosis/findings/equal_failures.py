"""Finds the failures that recur with the same message: of many, only the first and the latest have to be explained."""

from collections.abc import Callable, Hashable, Iterable

from ha_report.diagnosis.investigation.hypothesis import Basis
from ha_report.incident.event_lookups import OF_MACHINE, between, time_or_end
from ha_report.incident.grouping import grouped
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.lines.message_form import shape_of
from ha_report.incident.model.core import Event
from ha_report.incident.operations.folded_failures import agent_message, failures, lines_of_agent
from ha_report.incident.operations.model import Failure
from ha_report.incident.operations.run_periods import period_of
from ha_report.incident.results.finding import Finding

FEW = 5  # so many equal failures are each explained: one message can have several causes


@per_incident
def first_and_latest(incident: Incident) -> dict[Failure, tuple[Failure, Failure]]:
    """Return for each failure amid many equal ones the first and the latest of these."""
    timed = (failure for failure in failures(incident) if failure.time_us is not None)
    return {
        failure: (equal[0], equal[-1])
        for same_result in _many(timed, _result)
        for equal in _many(same_result, lambda failure: _messages(incident, failure))
        for failure in equal[1:-1]
    }


def cause_of(finding: Finding) -> tuple[str | None, ...]:
    """Return what is equal in the findings on failures with the same cause; a rule's title names that after the place."""
    of_rule = (each.clause for each in finding.claim.tested if each.is_chosen and each.basis == Basis.RULE.value)
    said = next((part.words for part in finding.parts if part.words), "")
    return finding.symptom, finding.claim.faulty, shape_of(next(of_rule, "").partition(": ")[2]), shape_of(said)


def _many(candidates: Iterable[Failure], key: Callable[[Failure], Hashable]) -> list[list[Failure]]:
    return [group for group in grouped(candidates, key).values() if len(group) > FEW]


def _result(failure: Failure) -> Hashable:
    return failure.resource, failure.node, failure.operation, failure.first.interval_ms, failure.rc, failure.timed_out


def _messages(incident: Incident, failure: Failure) -> frozenset[str]:
    """Return the shapes of what the agent said, and of the known messages of the kernel and systemd at that time."""
    period = period_of(incident, failure)
    of_machine = between(_events_of_machine(incident, failure.node), *period) if period else ()
    said = map(agent_message, lines_of_agent(incident, failure))
    return frozenset(map(shape_of, (failure.reason or "", *said, *(event.text for event in of_machine))))


@per_incident
def _events_of_machine(incident: Incident, node: str | None) -> list[Event]:
    own = [event for event in incident.event_rows if event.program in OF_MACHINE and event.writer == node]
    return sorted(own, key=time_or_end)
