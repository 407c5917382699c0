"""Builds the entries of the list."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.content.summary.told_incident import initial_finding, leading_finding, opening_statement, setback_finding
from ha_report.facts.all_facts import facts_during
from ha_report.facts.lasting_facts import ids_of
from ha_report.facts.model import FactKind
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.course import course_of, other_courses_of
from ha_report.incidents.model import Incident
from ha_report.incidents.nowhere_to_run import change_at
from ha_report.incidents.service_downtime import services_without_downtime
from ha_report.incidents.their_findings import findings_by_number
from ha_report.results.finding import Finding
from ha_report.translation import Phrase
from ha_report.wording.phrases import listed
from ha_report.wording.statements import describe_end, describe_start
from reports.incident_list.model import IncidentEntry

MAX_COURSES = 100  # only the latest incidents are split into phases, and the one that a report tells


def incident_entries(
    data: ClusterData, findings: Sequence[Finding], told: int | None = None, *, latest: int | None = None
) -> tuple[IncidentEntry, ...]:
    """Return all incidents; with `latest`, only number `told` and, without their courses, so many of the last."""
    incidents, by_number = incidents_of(data), findings_by_number(data, findings)
    positions = {
        id(each): position for position, finding in enumerate(findings) for each in (finding, *finding.claim.repeats)
    }
    entries = []
    for age, incident in enumerate(reversed(incidents)):
        is_told = incident.number == told
        if latest is not None and age >= latest and not is_told:
            continue
        if finding := leading_finding(by_number.get(incident.number, ())):
            initial = initial_finding(incident, finding, by_number[incident.number])
            titled = initial or finding
            entry = _entry(data, incident, titled.title, positions.get(id(finding)))
            entry = entry._replace(proof=titled.evidence)
            if setback := setback_finding(incident, titled, by_number[incident.number]):
                entry = entry._replace(setback=setback.title, proof=(*titled.evidence, *setback.evidence))
        else:
            entry = _entry(data, incident, opening_statement(data, incident).text, None)
        if is_told or (latest is None and age < MAX_COURSES):
            entry = _with_course(data, incident, entry)
        if is_told:
            entry = entry._replace(other_courses=other_courses_of(data, incident))
        entries.append(entry)
    return tuple(reversed(entries))


def planned_entries(data: ClusterData) -> tuple[IncidentEntry, ...]:
    """Return the planned work."""
    return tuple(_entry(data, work, _request_text(data, work), None) for work in planned_work_of(data))


def _entry(data: ClusterData, incident: Incident, title: str, finding: int | None) -> IncidentEntry:
    main, downtimes, so_far = incident.main_outage, incident.downtimes, None
    downtimes |= dict.fromkeys(services_without_downtime(data, incident), Bounds())
    if main and main.end is None:
        so_far = incident.downtime_so_far(main.service)
    return IncidentEntry(
        number=incident.number,
        begin=incident.begin,
        end_us=incident.end_us,
        lasts=incident.lasts,
        downtimes=tuple(sorted(downtimes.items(), key=lambda pair: not main or pair[0] != main.service)),
        response=Phrase.joined(_responses(data, incident), ", "),
        full_title=title,
        finding=finding,
        facts=ids_of(incident.facts),
        so_far=so_far,
        is_maintenance=any(fact.kind is FactKind.MAINTENANCE for fact in incident.facts),
    )


def _with_course(data: ClusterData, incident: Incident, entry: IncidentEntry) -> IncidentEntry:
    course = course_of(data, incident)
    response = Phrase.joined(_responses(data, incident, was_stranded=bool(course.obstacles)), ", ")
    return entry._replace(course=course, response=response)


def _request_text(data: ClusterData, work: Incident) -> str:
    request = work.request
    if request is None:
        return opening_statement(data, work).text
    is_return = request.end != request.begin and request not in work.facts
    if is_return and (ending := describe_end([request], None)):
        return ending.text
    return describe_start(data, [change_at(data, request.time_us) or request], None).text


def _responses(data: ClusterData, incident: Incident, *, was_stranded: bool = False) -> Iterator[str]:
    """Yield in a few words whom the cluster fenced, and where it brought the main service back."""
    fenced = [str(fact.node) for fact in incident.troubles if fact.kind is FactKind.FENCED]
    unfenced = [str(fact.node) for fact in incident.troubles if fact.kind is FactKind.FENCING_FAILED]
    if fenced:
        yield Phrase("fenced {nodes}", nodes=listed(fenced))
    elif unfenced:
        yield Phrase("could not fence {nodes}", nodes=listed(unfenced))
    if was_stranded:
        yield Phrase("waited for a node")
    outage = incident.main_outage
    if outage is None or outage.end is None or outage.end.latest_us is None:
        return
    last = max(outage.facts, key=lambda fact: (fact.kind is FactKind.NOT_PROMOTED, fact.span[1]))
    kind = FactKind.PROMOTED if last.kind is FactKind.NOT_PROMOTED else FactKind.RAN
    runs = facts_during(data, (last.span[1], last.span[1]), kind)
    node = next((run.node for run in runs if run.resource == last.resource and run.begin == last.end), None)
    if node is None:
        return
    if kind is FactKind.PROMOTED:
        yield Phrase("promoted it on {node}", node=node)
    elif last.node is None:
        yield Phrase("started it on {node}", node=node)
    elif last.node == node:
        yield Phrase("restarted it on {node}", node=node)
    else:
        yield Phrase("moved it to {node}", node=node)
