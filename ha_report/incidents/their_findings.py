"""Looks up the incidents of a finding, and the findings of an incident."""

from collections.abc import Mapping, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.common.times import microseconds
from ha_report.facts.model import Fact
from ha_report.facts.specifics import FailureMode
from ha_report.incidents.all_incidents import incidents_of, is_in_window
from ha_report.incidents.model import Incident, facts_of_outages
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding


def incidents_about(data: ClusterData, finding: Finding) -> list[Incident]:
    """Return the incidents that `finding` belongs to, in order of time, omitting any outside the window."""
    by_number = _incidents_by_number(data)
    return [by_number[number] for number in finding.links.incidents if number in by_number]


@per_window
def _incidents_by_number(data: ClusterData) -> dict[int | None, Incident]:
    """Map the incident numbers in findings to the incidents in the window, which are numbered from 1 again."""
    incidents = incidents_of(data)
    if data.whole:
        incidents = [incident for incident in incidents_of(data.whole) if is_in_window(data, incident)]
    numbers = [incident.number for incident in incidents]
    return dict(zip(numbers, incidents_of(data), strict=True))


def is_asked_for(whole: ClusterData, finding: Finding) -> bool:
    """Say whether the window that the user asked for contains `finding`, or overlaps the finding's incident."""
    incidents = incidents_about(whole, finding)
    if incidents:
        return any(is_in_window(whole, incident) for incident in incidents)
    return finding.time is None or whole.asked.holds(microseconds(finding.time))


def findings_by_number(data: ClusterData, findings: Sequence[Finding]) -> dict[int | None, list[Finding]]:
    """Group `findings` by incident number, with None as the key for findings outside any incident.

    Each incident's findings keep their order, and are followed by the findings that caused them.  An outage that has
    neither a trouble nor a finding of its own gets the findings that keep its services down, unless the services have
    run since.
    """
    by_number: dict[int | None, list[Finding]] = {}
    for finding in findings:
        numbers = [incident.number for incident in incidents_about(data, finding)]
        repeats = _repeats_by_incident(data, finding)
        for number in numbers[:-1]:
            by_number.setdefault(number, []).append(repeats.get(number, finding))
        by_number.setdefault(numbers[-1] if numbers else None, []).append(finding)
    for incident in incidents_of(data):
        is_bare_outage = incident.lasts and not incident.troubles  # a service is down, although nothing failed
        if is_bare_outage and incident.number not in by_number:
            by_number[incident.number] = _findings_that_keep_down(findings, incident)
    numbered = {finding.number: finding for finding in findings}
    for number, own_findings in by_number.items():
        if number is not None:
            own_findings += [numbered[cause] for cause in _outside_causes(own_findings) if cause in numbered]
    return by_number


def finding_in_place_of(incident: Incident, by_number: Mapping[int | None, Sequence[Finding]]) -> Finding | None:
    """Return the error outside any incident with which an answer leads, if `incident` is only an agent's bare report."""
    if by_number.get(incident.number) or incident.outages:
        return None
    if not (incident.troubles and all(map(_is_bare_report, incident.troubles))):
        return None
    outside = by_number.get(None, ())
    return next((finding for finding in outside if finding.severity == "error" and finding.is_current), None)


def _is_bare_report(fact: Fact) -> bool:
    """Say whether `fact` is an agent's error without a resource and a time, as when somebody ran the agent by hand."""
    return fact.failure_mode is FailureMode.REPORTED and fact.resource is None and fact.time_us is None


def _repeats_by_incident(data: ClusterData, finding: Finding) -> dict[int | None, Finding]:
    """Map the number of an incident to the repeat of `finding` there, if the finding is about a recurring fault."""
    repeats = {}
    for repeat in finding.links.repeats:
        for incident in incidents_about(data, repeat):
            repeats[incident.number] = repeat
    return repeats


def _findings_that_keep_down(findings: Sequence[Finding], incident: Incident) -> list[Finding]:
    """Return the `findings` that keep a resource of `incident` down, unless their resources have run since."""
    down = {fact.resource for fact in facts_of_outages(incident.outages)}
    return [finding for finding in findings if finding.keeps_down and not down.isdisjoint(finding.claim.outages)]


def _outside_causes(findings: Sequence[Finding]) -> list[int]:
    """Return the numbers of the findings that caused one of `findings`, but are not among `findings`."""
    own = {finding.number for finding in findings}
    causes = set()
    for finding in findings:
        cause = finding.links.caused_by
        if cause is not None and cause not in own:
            causes.add(cause)
    return sorted(causes)


def findings_in(data: ClusterData, findings: Sequence[Finding], incident: Incident) -> list[Finding]:
    """Return the findings of one incident, followed by the risks and the gaps in the data."""
    by_number = findings_by_number(data, findings)
    stand_in = finding_in_place_of(incident, by_number)
    own = [stand_in] if stand_in else by_number.get(incident.number, [])
    general = []
    for finding in findings:
        is_general = finding.claim.is_about_future or finding.claim.topic is Topic.MISSING_DATA
        if is_general and finding not in own:
            general.append(finding)
    return own + general
