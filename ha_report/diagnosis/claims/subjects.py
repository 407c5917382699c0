"""Records in a new claim which trouble and which incidents it is about.  All later steps only look that up."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.cluster.model.core import Source
from ha_report.cluster.operations.folded_failures import failures
from ha_report.diagnosis.claim_subjects import failures_of_each
from ha_report.diagnosis.impact.from_facts import with_explained_facts
from ha_report.diagnosis.rule_definition import Rule
from ha_report.facts.of_failures import failed_facts
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.model import Incident
from ha_report.results.finding import Finding, Topic
from ha_report.troubles.by_fact import trouble_with_id


def with_trouble_and_incidents(data: ClusterData, finding: Finding, rule: Rule) -> Finding:
    """Return a claim with its trouble, unless its rule has named one, and with its incidents."""
    claim = finding.claim
    if claim.is_about_future or claim.topic is Topic.MISSING_DATA:
        return finding
    numbers = tuple(incident.number for incident in _incidents(data, finding, rule) if incident.number)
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
    stated = finding.claim.stated if finding.claim.lacks_cause else ()  # else their evidence is for another finding
    for fact_id in (*finding.claim.facts, *stated):
        if (trouble := trouble_with_id(data, fact_id)) and finding.node in (trouble.node, None):
            return fact_id
    return None


def _incidents(data: ClusterData, finding: Finding, rule: Rule) -> list[Incident]:
    """Return the incidents of the facts that a claim is most directly about.  A claim without facts has none."""
    for fact_ids in _facts_of_claim(data, finding, rule):
        if positions := {position for fact_id in fact_ids for position in _positions_by_fact(data).get(fact_id, ())}:
            return [incidents_of(data)[position] for position in sorted(positions)]
    return []


def _facts_of_claim(data: ClusterData, finding: Finding, rule: Rule) -> Iterator[Sequence[str]]:
    """Yield the facts that a claim explains, its outages, those that it states, its trouble, and those that it quotes or concerns."""
    claim = finding.claim
    yield claim.facts
    yield [fact_id for name in claim.outages if (fact_id := _lasting_outages(data).get(name))]
    yield claim.stated
    if isinstance(claim.trouble_id, str):
        yield [claim.trouble_id]
    lines = (Source(line.file, line.line) for line in finding.evidence)
    yield [fact_id for line in lines if (fact_id := _facts_by_line(data).get(line))]
    if rule.concerns:
        concerned = (fact.id for fact in rule.concerns(data, finding))
        yield [fact_id for fact_id in concerned if fact_id in _positions_by_fact(data)][-1:]


@per_window
def _facts_by_line(data: ClusterData) -> dict[Source, str]:
    return {line: fact.id for incident in incidents_of(data) for fact in incident.facts for line in fact.sources}


@per_window
def _positions_by_fact(data: ClusterData) -> dict[str, list[int]]:
    positions: dict[str, list[int]] = {}
    for position, incident in enumerate(incidents_of(data)):
        request = None if incident.troubles else incident.request  # if nothing failed, it is the fault
        for fact in filter(None, (request, *incident.facts)):
            positions.setdefault(fact.id, []).append(position)
    return positions


@per_window
def _lasting_outages(data: ClusterData) -> dict[str | None, str]:
    outages = (outage for incident in incidents_of(data) for outage in incident.outages)
    return {fact.resource: fact.id for outage in outages for fact in outage.facts if fact.lasts}
