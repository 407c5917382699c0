"""Looks up the incidents of a finding, and the findings of an incident."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.common.times import microseconds
from ha_report.incidents.all_incidents import incidents_of, is_in_window
from ha_report.incidents.model import Incident
from ha_report.incidents.survived_troubles import was_survived
from ha_report.results.finding import Finding, Topic


def incidents_about(data: ClusterData, finding: Finding) -> list[Incident]:
    """Return the incidents that a finding carries, in order of time, except those that a window hides."""
    by_number = _incidents_by_number(data)
    return [by_number[number] for number in finding.claim.links.incidents if number in by_number]


@per_window
def _incidents_by_number(data: ClusterData) -> dict[int | None, Incident]:
    """Map the numbers that findings carry to the incidents in the window, which numbers them anew."""
    numbers = (each.number for each in incidents_of(data.whole or data) if not data.whole or is_in_window(data, each))
    return dict(zip(numbers, incidents_of(data), strict=True))


def is_asked_for(whole: ClusterData, finding: Finding) -> bool:
    """Say whether the asked window holds a finding, or touches its incident."""
    if incidents := incidents_about(whole, finding):
        return any(is_in_window(whole, incident) for incident in incidents)
    return finding.time is None or whole.asked.holds(microseconds(finding.time))


def findings_by_number(data: ClusterData, findings: Sequence[Finding]) -> dict[int | None, list[Finding]]:
    """Return the findings of each incident in their order, and their causes; under None, those of no incident.

    An outage that has neither a trouble nor a finding of its own gets the findings that keep its services down,
    unless these have run since.
    """
    by_number: dict[int | None, list[Finding]] = {}
    for finding in findings:
        numbers = [incident.number for incident in incidents_about(data, finding)]
        own = {each.number: repeat for repeat in finding.claim.links.repeats for each in incidents_about(data, repeat)}
        for number in numbers[:-1]:
            by_number.setdefault(number, []).append(own.get(number, finding))
        by_number.setdefault(numbers[-1] if numbers else None, []).append(finding)
    for incident in incidents_of(data):
        is_bare_outage = incident.lasts and not incident.troubles  # a service is down, although nothing failed
        if is_bare_outage and incident.number not in by_number:
            down = {fact.resource for outage in incident.outages for fact in outage.facts}
            obstacles = (each for each in findings if not down.isdisjoint(each.claim.outages))
            by_number[incident.number] = [each for each in obstacles if not was_survived(data, each)]
    by_claim = {finding.number: finding for finding in findings}
    for number, own_findings in by_number.items():
        if number is not None:
            causes = (each.claim.links.caused_by for each in own_findings if each.claim.links.caused_by is not None)
            outside = dict.fromkeys(causes).keys() - {each.number for each in own_findings}
            own_findings += [by_claim[cause] for cause in sorted(outside) if cause in by_claim]
    return by_number


def findings_in(data: ClusterData, findings: Sequence[Finding], incident: Incident) -> list[Finding]:
    """Return the findings of one incident, followed by the risks and the gaps in the data."""
    own = findings_by_number(data, findings).get(incident.number, [])
    general = (each for each in findings if each.claim.is_about_future or each.claim.topic is Topic.MISSING_DATA)
    return [*own, *(each for each in general if each not in own)]
