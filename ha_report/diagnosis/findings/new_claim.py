"""Gives a new claim its trouble, its failures and its incidents.  All later steps only look them up."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.evidence.troubles.model import Trouble
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.decided_troubles import decided_troubles
from ha_report.incidents.model import Incident
from ha_report.results.finding import Finding

_OBSTACLES = (FactKind.ABSENT, FactKind.BANNED, FactKind.PING_LOST)
_FAILURE_PREFIX = f"{FactKind.FAILED.value}-"


def tied_to(data: ClusterData, trouble: Trouble, draft: Finding) -> Finding:
    """Return `draft` as the finding on `trouble`.  Its claim may name further facts and failures with the same cause."""
    trouble_id, numbers = trouble.id, incident_numbers_by_fact(data)
    decided_troubles(data)[trouble_id] = trouble
    facts = tuple(dict.fromkeys((*draft.claim.facts, *trouble.facts)))
    failed = (fact_with_id(data, fact_id) for fact_id in facts if fact_id.startswith(_FAILURE_PREFIX))
    failures = (fact.id for fact in failed if fact.resource)  # the others have no known operation
    own = tuple(fact_id for fact_id in facts if fact_id in numbers)
    context = () if own else tuple(fact_id for fact_id in trouble.context if fact_id in numbers)
    links = draft.links._replace(
        placed_by=own or context,
        long_standing=tuple(fact_id for fact_id in context if _began_long_after(trouble, fact_with_id(data, fact_id))),
        incidents=tuple(sorted({*numbers[fact_id] for fact_id in own or context})),
    )
    claim = draft.claim._replace(
        facts=facts,
        failures=tuple(dict.fromkeys((*failures, *draft.claim.failures))),
        reasoning=draft.claim.reasoning._replace(trouble_id=trouble_id),
    )
    return draft._replace(claim=claim, links=links)


def _began_long_after(trouble: Trouble, fact: Fact) -> bool:
    return trouble.time_us is not None and trouble.time_us > order_of(fact) + SETTLED


@per_cluster
def incident_numbers_by_fact(data: ClusterData) -> dict[str, list[int]]:
    """Map the id of each fact to the incidents that contain it."""
    numbers: dict[str, list[int]] = {}
    for number, incident in enumerate(incidents_of(data), 1):
        for fact in filter(None, (_request_at_fault(incident), *incident.facts)):
            numbers.setdefault(fact.id, []).append(number)
    return numbers


def _request_at_fault(incident: Incident) -> Fact | None:
    """Return the request of an incident in which nothing failed.  An obstacle whose end set it off is not its fault."""
    request, begin_us = incident.request, incident.begin.time_us
    if incident.troubles or request is None:
        return None
    if request.kind in _OBSTACLES and request.end and begin_us is not None:
        is_end_nearer = abs(request.span[1] - begin_us) < abs(order_of(request) - begin_us)
        return None if is_end_nearer else request
    return request
