"""Pairs SAP's central services (ASCS) with the instance that holds the copy of their lock table (ERS)."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type, configured_resources
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.vendors.instances import processes_found_down, sap_names
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind, order_of


@per_cluster
def enqueue_replicas(data: ClusterData) -> dict[str, str]:
    """Return the ERS resource of each ASCS or SCS resource.  A system with several of either is left out."""
    central: dict[str, set[str]] = {}
    replicas: dict[str, set[str]] = {}
    for resource in configured_resources(data):
        names = sap_names(resource.parameters)
        if agent_type(resource.agent) != "SAPInstance" or "instance" not in names:
            continue
        if names["instance"].startswith(("ASCS", "SCS")):
            central.setdefault(names["sap_sid"], set()).add(resource.id)
        elif names["instance"].startswith("ERS"):
            replicas.setdefault(names["sap_sid"], set()).add(resource.id)
    return {min(ids): min(replicas[sid]) for sid, ids in central.items() if len(ids) == len(replicas.get(sid, ())) == 1}


def replica_during(data: ClusterData, replica: str, transfer: Fact) -> Fact | None:
    """Return the ERS's run that lasted throughout a move or restart of the ASCS, or else its outage at that time."""
    begin_us, end_us = order_of(transfer), transfer.span[1]
    overlapping = facts_during(data, (begin_us, end_us), FactKind.RAN, FactKind.DOWN)
    facts = [fact for fact in overlapping if fact.resource == replica]
    for fact in facts:
        if fact.kind is FactKind.RAN and order_of(fact) <= begin_us and fact.span[1] >= end_us:
            return fact if fact.end is None or fact.end.latest_us else None
    return next((fact for fact in facts if fact.kind is FactKind.DOWN and order_of(fact) < end_us), None)


def arrival_of_central_services(data: ClusterData, trouble: Trouble) -> Fact | None:
    """Return the move of the ASCS to the node on which enrepserver, the replica of ENSA1, was then found to have ended."""
    if trouble.period is None or trouble.operation != "monitor" or processes_found_down(trouble) != ["enrepserver"]:
        return None
    for move in facts_during(data, trouble.period, FactKind.MOVED):
        if move.node == trouble.node and enqueue_replicas(data).get(str(move.resource)) == trouble.resource:
            return move
    return None
