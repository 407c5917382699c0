"""Says which findings are about which incident."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.cluster.event_lookups import TimeIndex
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.incidents.all_incidents import incidents_of, is_in_window
from ha_report.incidents.client_services import family_of
from ha_report.incidents.model import Incident
from ha_report.results.finding import Finding, Topic
from ha_report.times import microseconds


def incidents_about(data: ClusterData, finding: Finding) -> list[Incident]:
    """Return the incidents that a finding is about, in order of time; several if it covers repeats."""
    claim = finding.claim
    if claim.is_about_future or claim.topic is Topic.MISSING_DATA:
        return []
    positions = {position for fact_id in claim.facts for position in _positions_by_fact(data).get(fact_id, ())}
    if not positions:
        lasting = _positions_by_lasting_outage(data)
        positions = {lasting[name] for name in claim.outages if name in lasting}
    if positions:
        return [incidents_of(data)[position] for position in sorted(positions)]
    return _concurrent(data, finding)


def is_asked_for(whole: ClusterData, finding: Finding) -> bool:
    """Say whether the asked window holds a finding, or touches its incident."""
    if incidents := incidents_about(whole, finding):
        return any(is_in_window(whole, incident) for incident in incidents)
    return finding.time is None or whole.asked.holds(microseconds(finding.time))


def findings_by_number(data: ClusterData, findings: Sequence[Finding]) -> dict[int | None, list[Finding]]:
    """Return the findings of each incident in their order; under None, those that are about no incident."""
    by_number: dict[int | None, list[Finding]] = {}
    for finding in findings:
        numbers = [incident.number for incident in incidents_about(data, finding)]
        own = {each.number: repeat for repeat in finding.claim.repeats for each in incidents_about(data, repeat)}
        for number in numbers[:-1]:
            by_number.setdefault(number, []).append(own.get(number, finding))
        by_number.setdefault(numbers[-1] if numbers else None, []).append(finding)
    return by_number


def findings_in(data: ClusterData, findings: Sequence[Finding], incident: Incident) -> list[Finding]:
    """Return the findings of one incident, followed by the risks and the gaps in the data."""
    chosen = findings_by_number(data, findings).get(incident.number, [])
    chosen += [each for each in findings if each.claim.is_about_future or each.claim.topic is Topic.MISSING_DATA]
    positions = {id(finding): position for position, finding in enumerate(chosen)}
    for position, finding in enumerate(chosen):
        if finding.claim.caused_by is not None:
            cause = positions.get(id(findings[finding.claim.caused_by]))
            chosen[position] = finding._replace(claim=finding.claim._replace(caused_by=cause))
    return chosen


def _concurrent(data: ClusterData, finding: Finding) -> list[Incident]:
    """Return the last incident at the time of a finding that names no fact; without a time, the last that is not over."""
    if finding.time:
        time_us = microseconds(finding.time)
        candidates = _by_time(data).overlapping(time_us - SETTLED, time_us + SETTLED)
    else:
        candidates = [incident for incident in incidents_of(data) if incident.end_us is None]
    if finding.resource:
        family = family_of(data, finding.resource)
        candidates = [each for each in candidates if family in _families_by_number(data)[each.number]]
    return candidates[-1:]


@per_window
def _families_by_number(data: ClusterData) -> dict[int | None, set[str]]:
    return {
        incident.number: {family_of(data, fact.resource) for fact in incident.facts if fact.resource}
        for incident in incidents_of(data)
    }


@per_window
def _by_time(data: ClusterData) -> TimeIndex[Incident]:
    return TimeIndex(incidents_of(data), lambda incident: incident.span)


@per_window
def _positions_by_fact(data: ClusterData) -> dict[str, list[int]]:
    positions: dict[str, list[int]] = {}
    for position, incident in enumerate(incidents_of(data)):
        for fact in incident.facts:
            positions.setdefault(fact.id, []).append(position)
    return positions


@per_window
def _positions_by_lasting_outage(data: ClusterData) -> dict[str | None, int]:
    return {
        fact.resource: position
        for position, incident in enumerate(incidents_of(data))
        for outage in incident.outages
        for fact in outage.facts
        if fact.lasts
    }
