"""Chooses the failed operations that must have a row in an answer, as people look for them first."""

from collections.abc import Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.time_tolerances import RECENT_PAST
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import FailureMode, Operation
from ha_report.incidents.client_services import has_configuration, service_name, service_of
from ha_report.incidents.failure_records import failure_record, failure_records
from ha_report.incidents.service_records import ServiceRecord
from ha_report.knowledge.actions import Verb
from ha_report.results.finding import Finding
from ha_report.results.step import Step


def failures_with_steps(data: ClusterData, steps: Iterable[Step]) -> list[Fact]:
    """Return the failures that `steps` clean up: on each node, the latest of each operation."""
    latest: dict[tuple[str, str | None, Operation | None], Fact] = {}
    for step in steps:
        for action in step.actions:
            if action.verb is not Verb.CLEAR_FAILURES or action.resource is None:
                continue
            for resource in primitives_in(data, action.resource):
                for record in failure_records(data, resource, action.node):
                    if record.is_on_record and record.is_current:
                        latest[resource, record.fact.node, record.fact.operation] = record.fact
    return list(latest.values())


def recent_failures_on_record(data: ClusterData) -> list[Fact]:
    """Return the failures of the last day, or without a time, that are not known to have been cleaned up.

    Probes are left out, as they may fail harmlessly where a resource is not meant to run.  So are an agent's errors
    without a result, as the operation may not have failed.
    """
    since_us = (data.window_us[1] or 0) - RECENT_PAST
    facts = []
    for fact in facts_of(data, FactKind.FAILED):
        is_harmless = fact.operation is Operation.PROBE or fact.failure_mode is FailureMode.REPORTED
        if is_harmless or fact.span[1] < since_us:
            continue
        is_asked_for = fact.time_us is None or data.asked.meets(*fact.span)
        record = failure_record(data, fact.id) if is_asked_for else None
        if record and record.is_unattended:
            facts.append(fact)
    return facts


def split_by_service(
    data: ClusterData,
    failures: Sequence[Fact],
    services: Sequence[ServiceRecord],
    findings: Sequence[Finding],
    *,
    is_chosen: bool,
) -> tuple[list[Fact], list[Fact]]:
    """Return the `failures` that may bear on the `services` and `findings` of an answer, and those of other services.

    Only a configuration shows that two services are apart.  An incident that `is_chosen` ignores all other services.
    """
    resources = {*record.service.resources for record in services}
    if is_chosen:
        return [fact for fact in failures if fact.resource in resources], []
    if not (resources and has_configuration(data)):
        return list(failures), []
    named = (name for finding in findings for name in (finding.resource, *finding.claim.resources) if name)
    mentioned = {service_name(data, name) for name in (*resources, *named)}
    own: list[Fact] = []
    others: list[Fact] = []
    for fact in failures:
        is_placed = fact.node is not None and fact.time_us is not None
        service = service_of(data, fact.resource) if fact.resource and is_placed else None
        is_of_other_service = service is not None and service.name not in mentioned
        (others if is_of_other_service else own).append(fact)
    return own, others
