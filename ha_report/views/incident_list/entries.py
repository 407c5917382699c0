"""Builds the entries of the list."""

from collections.abc import Mapping, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.common.time_bounds import Bounds
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind, ids_of
from ha_report.facts.planned_stops import planned_stop_before
from ha_report.facts.specifics import FailureMode, OperationFailure
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.account.effective_repairs import effective_repairs
from ha_report.incidents.account.interventions import was_carrying_out
from ha_report.incidents.account.model import IncidentAccount
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.chain.build_chain import chain_of, chain_of_finding
from ha_report.incidents.chain.model import Chain
from ha_report.incidents.course import course_of, other_courses_of
from ha_report.incidents.course_model import RecoveryCourse
from ha_report.incidents.model import Incident
from ha_report.incidents.period_record import period_record
from ha_report.incidents.planned_work import unmanaged_services
from ha_report.incidents.service_downtime import services_without_downtime
from ha_report.incidents.their_findings import finding_in_place_of, findings_by_number
from ha_report.results.finding import Finding
from ha_report.views.incident_list.failed_services import failed_services
from ha_report.wording.statements import describe_start, group_similar
from ha_report.wording.times import enclosing_bounds
from reports.incident_list.model import IncidentEntry, ServiceDowntime

MAX_COURSES = 100  # only the latest incidents are split into phases, and the one that a report tells
_MODES = (FactKind.MAINTENANCE, FactKind.STANDBY, FactKind.HELD)


def incident_entries(
    data: ClusterData, findings: Sequence[Finding], headline_number: int | None = None, *, latest: int | None = None
) -> tuple[IncidentEntry, ...]:
    """Return an entry for each incident.

    With `latest`, return only the headline's incident and that many of the last ones, the latter without their courses.
    """
    incidents, by_number = incidents_of(data), findings_by_number(data, findings)
    positions = {
        each.number: position for position, finding in enumerate(findings) for each in (finding, *finding.links.repeats)
    }
    entries = []
    for age, incident in enumerate(reversed(incidents)):
        is_in_headline = incident.number == headline_number
        if latest is not None and age >= latest and not is_in_headline:
            continue
        has_course = is_in_headline or not incident.troubles or (latest is None and age < MAX_COURSES)
        course = course_of(data, incident) if has_course else RecoveryCourse()
        own_findings = by_number.get(incident.number, ())
        account = account_of(data, incident, own_findings, course)
        stand_in = finding_in_place_of(incident, by_number)
        leading = next((finding for _, finding in account.explained_links if finding), stand_in)
        position = positions.get(leading.number) if leading else None
        entry = _incident_entry(data, incident, account)._replace(finding=position)
        if stand_in:
            entry = entry._replace(chain=chain_of_finding(stand_in), full_title=stand_in.title)
        if is_in_headline:
            entry = entry._replace(other_courses=other_courses_of(data, incident))
        entries.append(entry)
    return tuple(reversed(entries))


def planned_entries(data: ClusterData) -> tuple[IncidentEntry, ...]:
    """Return the planned work."""
    incident_by_request = {
        each.request.id: each.number for each in incidents_of(data) if each.request and was_carrying_out(each)
    }
    by_stop = {
        stop.id: incident.number
        for incident in incidents_of(data)
        for outage in incident.outages
        if (stop := planned_stop_before(data, outage.facts[0]))
    }
    entries = []
    for work in planned_work_of(data):
        numbers = (by_stop[fact.id] for outage in work.outages for fact in outage.facts if fact.id in by_stop)
        entries.append(_planned_entry(data, work, incident_by_request)._replace(continued_by=next(numbers, None)))
    return tuple(entries)


def _entry(data: ClusterData, incident: Incident, account: IncidentAccount, title: str) -> IncidentEntry:
    main, downtimes = incident.main_outage, incident.downtimes
    downtimes |= dict.fromkeys(services_without_downtime(data, incident), Bounds())
    if incident.is_planned:
        downtimes = dict.fromkeys(unmanaged_services(data, incident.facts), Bounds()) | downtimes
    so_far = None
    if main and main.end is None:
        so_far = incident.downtime_so_far(main.service)
    by_service = [ServiceDowntime(service, length) for service, length in downtimes.items()]
    if main:
        by_service.sort(key=lambda each: each.service != main.service)  # the main service first
    names = {service: outage.name for service, outage in incident.whole_outages.items()}
    return IncidentEntry(
        number=incident.number,
        begin=incident.widest_begin,
        end_us=incident.end_us,
        lasts=incident.lasts,
        downtimes=tuple(by_service),
        names=tuple(names.get(each.service, each.service) for each in by_service),
        response=account.response,
        course=account.course,
        full_title=title,
        finding=None,
        account=account.links,
        facts=ids_of(*incident.facts),
        so_far=so_far,
        is_maintenance=any(fact.kind is FactKind.MAINTENANCE for fact in incident.facts),
    )


def _incident_entry(data: ClusterData, incident: Incident, account: IncidentAccount) -> IncidentEntry:
    chain, fault = chain_of(data, incident, account), account.fault.finding
    entry = _entry(data, incident, account, fault.title if fault else chain.fault.text)
    return entry._replace(
        chain=chain,
        circumstances=account.circumstances,
        is_uncorrected=account.is_uncorrected,
        recovery=account.recovery,
        repairs=effective_repairs(data, incident, account),
        other_failures=_other_failures(incident, account, chain),
        failed_services=tuple(failed_services(data, incident)),
        has_logs=period_record(data, data.asked).has_logs,
    )


def _other_failures(incident: Incident, account: IncidentAccount, chain: Chain) -> tuple[str, ...]:
    """Return the first failure of each resource that `chain` is not about."""
    fault = account.fault.finding
    findings = [finding for _, finding in account.explained_links if finding and finding.number in chain.claims]
    subjects = {finding.resource for finding in findings}
    failed = [fact for fact in incident.troubles if fact.kind is FactKind.FAILED and fact.resource not in subjects]
    if not failed:
        return ()
    titled = {*finding.claim.facts for finding in findings if not finding.claim.alike}  # a chain names only the first
    if fault is None:
        titled.update(account.fault.link.statement.facts)
    named = {fact.resource for fact in failed if fact.id in titled}
    proven = (fact for fact in failed if fact.specifics_as(OperationFailure).mode is not FailureMode.REPORTED)
    by_resource = grouped((fact for fact in proven if fact.resource not in named), lambda fact: fact.resource)
    first_failures = (facts[0] for facts in by_resource.values())
    return tuple(describe_start(similar, None).text for similar in group_similar(first_failures))


def _planned_entry(data: ClusterData, work: Incident, incident_by_request: Mapping[str, int | None]) -> IncidentEntry:
    account = account_of(data, work, (), RecoveryCourse())
    entry = _entry(data, work, account, account.links[0].statement.text)
    if work.request and work.request.time_us == work.begin.time_us:  # it may have begun anywhere between two statuses
        if work.request.kind in _MODES:
            entry = entry._replace(begin=work.request.begin)
        elif work.request.kind is FactKind.ABSENT:  # the node's services may have stopped before it left
            entry = entry._replace(begin=enclosing_bounds([entry.begin, work.request.begin]))
    if not entry.response and work.request and (number := incident_by_request.get(work.request.id)):
        return entry._replace(response=Phrase("see incident {number}", number=str(number)))
    return entry
