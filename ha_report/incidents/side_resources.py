"""Recognises the stops of a colocated resource that add nothing to the downtime of the service that it belongs to."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import constraint_edges, outermost_resource
from ha_report.cluster.config.lookups import multi_node_resources, primitives_in
from ha_report.cluster.model.changes import ADDED
from ha_report.cluster.time_tolerances import QUICK_RECOVERY, SETTLED
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.incidents.client_services import ClientService
from ha_report.incidents.recorded_reasons import decision_to_strand


def is_beside_service(data: ClusterData, service: ClientService, stop: Fact) -> bool:
    """Say whether the past, orderly `stop` of a colocated resource adds nothing to the downtime of `service`.

    Either the resource only then joined the service, or disabling it left the service's main part with nowhere to run.
    """
    top = outermost_resource(data, str(stop.resource))
    is_past_and_orderly = not (stop.lasts or stop.follows)
    if top == service.name or not is_past_and_orderly:
        return False
    if stop.is_intended:
        return _has_stranded(data, service, stop)
    if _ran_apart(data, service, top, stop):
        return True
    for fact in facts_during(data, (order_of(stop) - SETTLED, order_of(stop)), FactKind.CHANGED):
        change = change_of(data, fact)
        is_new_colocation = change.effect == ADDED and change.name == "colocation"
        if is_new_colocation and {top, service.name} <= set(change.resources):
            return True
    return False


def _ran_apart(data: ClusterData, service: ClientService, top: str, stop: Fact) -> bool:
    """Say whether `service` ran on another node than `stop`, proving that the colocation with `top` came later."""
    main = primitives_in(data, service.name)
    if stop.node is None or not multi_node_resources(data).isdisjoint([stop.resource, *main]):
        return False
    if frozenset({top, service.name}) not in _colocated_pairs(data):
        return False
    nodes = {run.node for run in facts_during(data, stop.span, FactKind.RAN) if run.resource in main}
    return bool(nodes) and stop.node not in nodes


@per_cluster
def _colocated_pairs(data: ClusterData) -> set[frozenset[str]]:
    edges = (edge for edge in constraint_edges(data) if edge.kind == "colocation" and edge.is_mandatory)
    return {frozenset(outermost_resource(data, name) for name in (edge.dependent, edge.needed)) for edge in edges}


def _has_stranded(data: ClusterData, service: ClientService, stop: Fact) -> bool:
    """Say whether the main part of `service` went down with `stop`.

    That part's outage then has the downtime, which must not count twice.
    """
    for outage in facts_during(data, stop.span, FactKind.DOWN):
        if outage.is_intended or outermost_resource(data, str(outage.resource)) != service.name:
            continue
        is_simultaneous = abs(order_of(outage) - order_of(stop)) <= QUICK_RECOVERY
        is_long = (outage.length.earliest_us or 0) >= QUICK_RECOVERY
        if not (is_simultaneous and is_long):
            continue
        if decision_to_strand(data, outage):
            return True
    return False
