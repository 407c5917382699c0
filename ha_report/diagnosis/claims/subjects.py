"""Records in a new claim which trouble and which incidents it is about.  All later steps only look that up."""

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.cluster.event_lookups import TimeIndex
from ha_report.cluster.operations.folded_failures import failures
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.diagnosis.claim_subjects import failures_of_each
from ha_report.diagnosis.impact.from_facts import with_explained_facts
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.facts.of_failures import failed_facts
from ha_report.history.absences import Onset
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.client_services import family_of
from ha_report.incidents.model import Incident
from ha_report.results.finding import Finding, Topic
from ha_report.times import microseconds
from ha_report.troubles.by_fact import trouble_with_id


def with_trouble_and_incidents(data: ClusterData, finding: Finding) -> Finding:
    """Return a claim with its trouble, unless its rule has named one, and with its incidents."""
    claim = finding.claim
    if claim.is_about_future or claim.topic is Topic.MISSING_DATA:
        return finding
    numbers = tuple(incident.number for incident in _incidents(data, finding) if incident.number)
    trouble_id = claim.trouble_id or _first_trouble(data, finding)
    return finding._replace(claim=claim._replace(trouble_id=trouble_id, incidents=numbers))


def with_all_failures(data: ClusterData, finding: Finding) -> Finding:
    """Add to a finding's facts the failures that it explains besides those in its title, such as their consequences."""
    (numbers,) = failures_of_each(data, [finding])
    return with_explained_facts(finding, (failed_facts(data)[failures(data)[number]] for number in sorted(numbers)))


def _first_trouble(data: ClusterData, finding: Finding) -> str | None:
    """Return the first of a claim's facts that is a trouble on its node."""
    if finding.claim.topic is Topic.HELD_BACK:
        return None
    for fact_id in (*finding.claim.facts, *finding.claim.stated):
        if (trouble := trouble_with_id(data, fact_id)) and finding.node in (trouble.node, None):
            return fact_id
    return None


def _incidents(data: ClusterData, finding: Finding) -> list[Incident]:
    """Return the incidents that have a claim's facts, or else its outages.  Only a claim with neither goes by time."""
    claim = finding.claim
    positions = {position for fact_id in claim.facts for position in _positions_by_fact(data).get(fact_id, ())}
    if not positions:
        lasting = _positions_by_lasting_outage(data)
        positions = {lasting[name] for name in claim.outages if name in lasting}
    if positions:
        return [incidents_of(data)[position] for position in sorted(positions)]
    return _concurrent(data, finding)


def _concurrent(data: ClusterData, finding: Finding) -> list[Incident]:
    """Return the last incident at the time of a finding that names no fact; without a time, the last that is not over."""
    if finding.time:
        time_us = microseconds(finding.time)
        candidates = _by_time(data).overlapping(time_us - SETTLED, time_us + SETTLED)
    else:
        candidates = [incident for incident in incidents_of(data) if incident.end_us is None]
    if finding.severity == "notice" and finding.claim.facts:  # such as an orderly shutdown near another trouble
        candidates = [each for each in candidates if not each.troubles]
    elif _is_about_shutdown(data, finding):  # it cannot have held up a recovery that was complete
        candidates = [each for each in candidates if each.lasts or not each.troubles]
    if finding.resource:
        family = family_of(data, finding.resource)
        candidates = [each for each in candidates if family in _families_by_number(data)[each.number]]
    return candidates[-1:]


def _is_about_shutdown(data: ClusterData, finding: Finding) -> bool:
    """Say whether a finding names absent nodes, all of which were shut down on request."""
    facts = (fact_with_id(data, fact_id) for fact_id in finding.claim.facts)
    return {fact.how for fact in facts if fact.kind is FactKind.ABSENT} == {Onset.REQUEST.value}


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
