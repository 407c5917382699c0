"""The postmortem's Impact section: the downtime of each service."""

from collections.abc import Iterator, Sequence

from ha_report.incident.cluster_config.lookups import is_user_service
from ha_report.incident.facts.all_facts import facts_during, facts_of
from ha_report.incident.facts.effects import INTENDED_DOWNTIME, OUTAGES
from ha_report.incident.facts.model import Fact, FactKind
from ha_report.incident.grouping import grouped
from ha_report.incident.wording.statements import Statement, describe_downtime, describe_facts
from ha_report.incident.wording.times import time_formatter
from reports.postmortem.scope import PostmortemScope
from reports.summary.healthy_headline import has_logs


def outages(scope: PostmortemScope) -> list[Fact]:
    """Return the outages of the incident; a service that was switched off on purpose has none."""
    return [fact for fact in scope.of_kind(FactKind.DOWN) if fact.how not in INTENDED_DOWNTIME]


def impact_statements(scope: PostmortemScope) -> Iterator[Statement]:
    """Yield how long each service was down, those with the same length together, then what else affected it."""
    by_service = grouped(outages(scope), lambda fact: fact.resource)
    ongoing = {
        name: service_outages[-1]
        for name, service_outages in by_service.items()
        if service_outages[-1].lasts and service_outages[-1].begin.earliest_us
    }
    yield from describe_facts(scope.incident, ongoing.values(), time_formatter(scope.incident))
    summed = filter(
        None,
        (service_outages[:-1] if name in ongoing else service_outages for name, service_outages in by_service.items()),
    )
    for group in grouped(summed, lambda service_outages: _downtime_key(scope, service_outages)).values():
        yield describe_downtime(scope.incident, [fact for service_outages in group for fact in service_outages])
    possible_outages = {
        fact.resource: fact for fact in scope.of_kind(FactKind.UNSEEN) if fact.resource not in by_service
    }
    others = [*scope.of_kind(FactKind.NOT_PROMOTED, FactKind.RAN_TWICE), *possible_outages.values()]
    yield from describe_facts(scope.incident, others, time_formatter(scope.incident))


def _downtime_key(scope: PostmortemScope, service_outages: Sequence[Fact]) -> str:
    """Return a key that is equal for services whose downtime sentences differ only in the name."""
    return describe_downtime(scope.incident, [fact._replace(resource="") for fact in service_outages]).text


def running_services(scope: PostmortemScope) -> list[Fact]:
    """Return the RAN facts of the services that are still running when the files end."""
    runs = facts_of(scope.incident, FactKind.RAN)
    return [run for run in runs if run.lasts and is_user_service(scope.incident, run.resource or "")]


def is_uninterrupted(scope: PostmortemScope) -> bool:
    """Return whether logs and status together show that the services ran throughout."""
    incident, state, finding = scope.incident, scope.report.state, scope.finding
    has_status_and_logs = (
        state.has_status and running_services(scope) and not state.resources_unknown and has_logs(incident)
    )
    kinds = (*OUTAGES, FactKind.FAILED, FactKind.SPLIT, FactKind.NO_QUORUM)
    troubles = facts_during(incident, (scope.onset_us or 0, scope.end_us), *kinds)
    has_service_trouble = any(
        is_user_service(incident, fact.resource or "") and fact.how != "disabled" for fact in troubles
    )
    has_service_error = (
        finding and finding.severity == "error" and finding.resource and is_user_service(incident, finding.resource)
    )
    lacks_quorum = scope.report.cluster.quorum is False
    return bool(has_status_and_logs) and not (
        state.outages or state.hidden or has_service_trouble or has_service_error or lacks_quorum
    )
