"""Finds the ids of the facts that a rule gives as the `context` of a trouble that is no fact itself.

A time of None means the end of the files.
"""

from collections.abc import Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.diagnosis.findings.new_claim import incident_numbers_by_fact
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.facts.all_facts import facts_during, facts_of, facts_of_node, facts_of_resource
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import Fact, FactKind, ids_of, order_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.claim_subjects import with_dependents
from ha_report.incidents.client_services import family_of
from ha_report.incidents.present_state import present_state


def trouble_of_refusal(
    data: ClusterData,
    names: Sequence[str],
    *,
    node: str | None = None,
    time_us: int | None = None,
    facts: tuple[str, ...] = (),
    context: tuple[str, ...] = (),
) -> Trouble:
    """Return the trouble of resources that the cluster holds back.  It goes with their outages, if they have any."""
    return trouble_of_state(
        TroubleKind.REFUSED_START,
        resource=next(iter(names), None),
        node=node,
        time_us=time_us,
        facts=facts,
        context=lasting_outages(data, names) or context,
    )


def lasting_outages(data: ClusterData, names: Iterable[str]) -> tuple[str, ...]:
    """Return the unintended outages that resources and their dependents are still in."""
    down = sorted(with_dependents(data, names) & present_state(data).unintended_outages)
    last = (fact for name in down for kind in OUTAGES for fact in facts_of_resource(data, name, kind)[-1:])
    return tuple(fact.id for fact in last if fact.lasts and fact.id in incident_numbers_by_fact(data))


def outage_of_service(data: ClusterData, resource: str, time_us: int | None) -> tuple[str, ...]:
    """Return the outage that the service of a resource was in."""
    families = {family_of(data, name) for name in with_dependents(data, [resource])}
    outages = holding(data, time_us, *OUTAGES)
    return latest_of(data, (fact for fact in outages if fact.resource and family_of(data, fact.resource) in families))


def outage_of_drbd(data: ClusterData, time_us: int | None) -> tuple[str, ...]:
    """Return the outage that one of DRBD's resources was in."""
    outages = holding(data, time_us, *OUTAGES)
    return latest_of(
        data, (fact for fact in outages if fact.resource and agent_type(agent_of(data, fact.resource)) == "drbd")
    )


def fault_of_node(data: ClusterData, node: str | None, time_us: int | None, *, lasts: bool = True) -> tuple[str, ...]:
    """Return what was wrong with a node.  A trouble that lasts there may also keep another node from ever joining."""
    faults = []
    for fact in holding(data, time_us, FactKind.ABSENT, FactKind.DAEMON_DIED, FactKind.FAILED, FactKind.DOWN):
        has_never_joined = fact.onset is Onset.UNKNOWN and fact.lasts
        if (node and fact.node == node) or (has_never_joined and lasts):
            faults.append(fact)
    return latest_of(data, faults)


def fault_of_network(data: ClusterData, time_us: int | None) -> tuple[str, ...]:
    """Return the split or the broken link of that time."""
    return latest_of(data, holding(data, time_us, FactKind.SPLIT, FactKind.LINK_DOWN))


def open_fencing(data: ClusterData, node: str | None, time_us: int | None) -> tuple[str, ...]:
    """Return the last request to fence a node, if the files show no success."""
    if node is None or time_us is None:
        return ()
    last = facts_of_node(data, node, FactKind.FENCING_REQUESTED, FactKind.FENCED)[-1:]
    return tuple(fact.id for fact in last if fact.kind is FactKind.FENCING_REQUESTED and order_of(fact) <= time_us)


def awaited_fencing(data: ClusterData, node: str | None, time_us: int | None) -> tuple[str, ...]:
    """Return the open request to fence a peer of a node.  With several, it is not known which is meant."""
    peers = {fact.node for fact in facts_of(data, FactKind.FENCING_REQUESTED)} - {node}
    requests = tuple(fact_id for peer in peers for fact_id in open_fencing(data, peer, time_us))
    return requests if len(requests) == 1 else ()


def facts_made_from(data: ClusterData, events: Iterable[Event | None]) -> tuple[str, ...]:
    """Return the facts that the history has made of the events that a rule starts from."""
    return ids_of(*(_facts_by_source(data).get(Source(event.file, event.line)) for event in events if event))


def holding(data: ClusterData, time_us: int | None, *kinds: FactKind) -> list[Fact]:
    """Return the facts that held at a time."""
    if time_us is None:
        return present_state(data).facts(*kinds)
    return facts_during(data, (time_us, time_us + ROUNDING), *kinds)


def latest_of(data: ClusterData, facts: Iterable[Fact]) -> tuple[str, ...]:
    """Return the last of the facts that an incident contains."""
    return tuple(fact.id for fact in facts if fact.id in incident_numbers_by_fact(data))[-1:]


@per_cluster
def _facts_by_source(data: ClusterData) -> dict[Source, Fact]:
    return {source: fact for incident in incidents_of(data) for fact in incident.facts for source in fact.sources}
