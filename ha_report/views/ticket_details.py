"""Chooses the agents, versions, changes and settings that a ticket lists for its incident."""

from collections.abc import Iterator, Sequence
from heapq import nsmallest
from operator import itemgetter

from ha_report.answer.open_cause import attachment_request
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.core import base_name
from ha_report.common.times import SECOND, microseconds
from ha_report.facts.all_facts import fact_with_id, facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.of_changes_and_jobs import change_facts
from ha_report.facts.specifics import DeviceAnswer
from ha_report.incidents.their_findings import incidents_about
from ha_report.views.software_versions import software_versions
from ha_report.views.story_steps import held_facts
from reports.content.configuration_row import PARENT_KINDS, ConfigurationRow
from reports.content.report_data import Report, TicketDetails

MAX_CHANGES = 10
_AUTOMATIC_PROPERTIES = (
    "cluster-infrastructure",
    "cluster-name",
    "dc-version",
    "last-lrm-refresh",
)  # set by the cluster


def ticket_details(data: ClusterData, report: Report, until_us: int | None = None) -> TicketDetails:
    """Return the details on the incident that a report tells.  Changes after `until_us` count only if its account has them."""
    facts = held_facts(report.main_incident) if report.main_incident else set()
    own = {change for change, fact in change_facts(data).items() if fact.id in facts}
    changes = [change for change in report.changes if until_us is None or change.time_us <= until_us or change in own]
    agents = _agents_by_resource(report)
    failed = dict.fromkeys(base_name(name) for name in _failed_resources(data, report, facts) if name)
    return TicketDetails(
        agents=tuple((name, agents[name]) for name in failed if name in agents),
        changes=_listed_changes(report, changes, own),
        change_count=len(changes),
        settings=_relevant_settings(report),
        attachment_request=attachment_request(report),
        software=software_versions(data, (agents[name] for name in failed if name in agents)),
    )


def _agents_by_resource(report: Report) -> dict[str, str]:
    agents = {base_name(row.id): row.agent for row in report.resources if row.agent}
    agents |= {row.subject: row.value for row in report.settings if row.kind == "primitive" and row.subject}
    failures = (group.first for group in report.failure_groups)
    return agents | {base_name(failed.resource): failed.agent for failed in failures if failed.agent}


def _failed_resources(data: ClusterData, report: Report, headline_facts: set[str]) -> Iterator[str | None]:
    """Yield the resources and fence devices that failed in the headline's incident or are still failing.

    If the headline is about no incident, all that failed count.
    """
    for finding in report.findings:
        incidents = incidents_about(data, finding)
        is_of_headline = report.answer.incident is None or any(
            each.number == report.answer.incident for each in incidents
        )
        lasts = finding.claim.over_us is None and (not incidents or incidents[-1].lasts)
        if finding.severity == "error" and (is_of_headline or lasts):
            yield finding.resource
    for fact in facts_of(data, FactKind.DEVICE_TRIED):
        answer = fact.specifics_as(DeviceAnswer)
        if not answer.has_succeeded and (
            report.answer.incident is None or not headline_facts.isdisjoint((fact.id, fact.follows))
        ):
            yield answer.device
    if headline_incident := report.main_incident:
        facts = (fact_with_id(data, fact_id) for fact_id in headline_incident.facts)
        yield from (fact.resource for fact in facts if fact.kind is FactKind.FAILED)
    else:
        yield from (group.first.resource for group in report.failure_groups)


def _listed_changes(report: Report, changes: Sequence[Change], own: set[Change]) -> tuple[Change, ...]:
    """Return the changes before the failure, then those after it, each with the latest first.

    Where there are too many, the incident's `own` are kept.
    """
    finding = report.answer.main_finding
    failed_by_us = microseconds(finding.time) + SECOND if finding and finding.time else None

    def position(change: Change) -> tuple[bool, int]:
        return failed_by_us is None or change.time_us > failed_by_us, -change.time_us

    kept = nsmallest(MAX_CHANGES, changes, key=lambda change: (change not in own, position(change)))
    return tuple(sorted(kept, key=position))


def _relevant_settings(report: Report) -> tuple[ConfigurationRow, ...]:
    """Return the settings of the affected resources, their parents and constraints, the cluster, and their siblings."""
    finding = report.answer.main_finding
    names = {base_name(name) for name in (finding.resource, *finding.claim.resources) if name} if finding else set()
    if not finding:
        names |= {group.first.resource for group in report.failure_groups[:1]}
    if finding is None and not names:
        return ()
    affected, siblings = set(names), set[str]()
    for _ in PARENT_KINDS[:2]:  # a group may be in a clone
        for setting in report.settings:
            if setting.kind in PARENT_KINDS and setting.subject and not names.isdisjoint(setting.value.split(", ")):
                names.add(setting.subject)
                siblings.update(setting.value.split(", "))

    def rank(setting: ConfigurationRow) -> int | None:
        subjects = set(setting.subject.split(", ")) if setting.subject else set()
        if not subjects:
            return None if setting.name in _AUTOMATIC_PROPERTIES else 2
        describes_sibling = subjects <= siblings and setting.kind in ("primitive", "parameter")
        if subjects <= affected:
            return 0
        if subjects & names:
            return 1
        return 3 if describes_sibling else None

    ranked = [(place, setting) for setting in report.settings if (place := rank(setting)) is not None]
    return tuple(setting for _, setting in sorted(ranked, key=itemgetter(0)))
