"""Adapts a remedy to the current state: drops disruptive steps if the trouble is over."""

from dataclasses import replace
from itertools import takewhile

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.common.phrases import format_time
from ha_report.common.translation import Phrase
from ha_report.diagnosis.impact.corrected_parameters import is_needless_change, without_needless_changes
from ha_report.diagnosis.impact.edited_files import with_check_of_edited_file
from ha_report.facts.all_facts import fact_with_id, facts_during
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import Operation
from ha_report.history.remaining_effects import is_cleaned_up, was_reconfigured
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.client_services import service_of
from ha_report.incidents.model import ServiceOutage
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, Steps


def adjust_if_over(data: ClusterData, finding: Finding) -> Finding:
    """If the trouble is over, say by when, and drop the disruptive steps.  Otherwise drop only those that are done."""
    finding = with_check_of_edited_file(data, finding)
    end_us = finding.claim.over_us
    outage = _last_outage_of_service(data, finding)
    if end_us is None or (outage and outage.end is None and _has_failed_again(data, outage, end_us)):
        lasting = finding._replace(claim=finding.claim._replace(over_us=None))
        return lasting._replace(steps=without_needless_changes(data, lasting))
    back_us = None
    if outage and outage.end and _is_ended_by(data, finding, outage):
        back_us = outage.end.latest_us
    outcome = Phrase("resolved by {time}", time=format_time(back_us or _in_service_us(data, finding, end_us)))
    steps = _harmless_steps(data, finding)
    if not any(step.purpose is Purpose.PREVENT for step in steps):
        steps += _steps_against_failed_stop(data, finding)
    return finding._replace(steps=steps).reworded(outcome=outcome)


def _steps_against_failed_stop(data: ClusterData, finding: Finding) -> Steps:
    """Return a reminder if `finding` is on a failed stop that was only cleaned up, as the cause may remain."""
    failure = next(iter(explained_failures(data, finding)), None)
    if failure is None or failure.operation != "stop":
        return ()
    if not is_cleaned_up(data, failure) or was_reconfigured(data, failure):
        return ()
    sentence = Phrase(
        "Make sure that {resource} can stop on {node}. By default, a failed stop gets the node fenced or,"
        " without fencing, blocks the resource until a clean-up.",
        resource=failure.resource,
        node=failure.node or Phrase("its node"),
    )
    return (Step(sentence, purpose=Purpose.PREVENT),)


def _last_outage_of_service(data: ClusterData, finding: Finding) -> ServiceOutage | None:
    """Return the last outage of a failed resource's service in the incident of a finding."""
    service = service_of(data, finding.resource) if finding.resource and finding.claim.failures else None
    if service is None or not finding.links.incidents:
        return None
    return _last_outages(data.whole or data, finding.links.incidents[-1]).get(service.name)


@per_window
def _last_outages(data: ClusterData, incident_number: int) -> dict[str, ServiceOutage]:
    return {outage.service: outage for outage in incidents_of(data)[incident_number - 1].outages}


def _is_ended_by(data: ClusterData, finding: Finding, outage: ServiceOutage) -> bool:
    """Say whether the end of an outage also ends a finding's failures.

    It may not for a clone, an instance of which can stay broken while the service runs.
    """
    failures = [fact_with_id(data, fact_id) for fact_id in finding.claim.failures]
    end_us = outage.end and outage.end.latest_us
    if end_us is None or any(failure.span[1] > end_us for failure in failures):
        return False
    is_clone = finding.resource in multi_node_resources(data)
    return not is_clone or all(failure.operation is Operation.MONITOR for failure in failures)


def _has_failed_again(data: ClusterData, outage: ServiceOutage, recovered_us: int) -> bool:
    """Say whether an outage came of a failure after a recovery."""
    causes = (fact_with_id(data, fact.follows) for fact in outage.facts if fact.follows)
    return any(cause.kind is FactKind.FAILED and cause.span[1] >= recovered_us for cause in causes)


def _in_service_us(data: ClusterData, finding: Finding, started_us: int) -> int:
    """Return by when a restarted resource served clients again, which may have taken a promotion."""
    waits = facts_during(data, (started_us, started_us), FactKind.NOT_PROMOTED)
    ends = (fact.end.latest_us for fact in waits if fact.end and fact.resource == finding.resource)
    return max([started_us, *filter(None, ends)])


def _harmless_steps(data: ClusterData, finding: Finding) -> Steps:
    """Return the steps before the first that is drastic or already done: those after it rely on it."""

    def is_harmless(step: Step) -> bool:
        if step.is_outline:
            return False
        return not any(_is_drastic(command) or is_needless_change(data, finding, command) for command in step.commands)

    kept = takewhile(is_harmless, finding.steps)
    return tuple(replace(step, alternatives=tuple(filter(is_harmless, step.alternatives))) for step in kept)


def _is_drastic(command: Command) -> bool:
    return command.effect in ("destroys", "powers off") or command.action.stops or command.action.settles_fencing
