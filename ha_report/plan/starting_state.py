"""The state from which a plan is rehearsed, and the services that it must bring back."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.common.phrases import listed
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import StopCause
from ha_report.history.last_state import is_node_up
from ha_report.incidents.client_services import ClientService, service_of, services_of
from ha_report.incidents.present_state import present_state
from ha_report.placement.cib_at_time import latest_evaluation
from ha_report.placement.rehearsal.settled_cluster import SettledCluster, places_in, settled


@per_cluster
def starting_state(data: ClusterData) -> SettledCluster | None:
    """Return the newest CIB, settled; None without one, or if the other files show that it is outdated."""
    evaluation = latest_evaluation(data)
    if evaluation is None:
        return None
    state, recorded = settled(evaluation.placement), places_in(evaluation.placement.cluster)
    for service in services_of(data):
        for name in service.resources:
            is_stopped = present_state(data).is_stopped(name)
            if is_stopped is None:
                continue
            is_stopped_in_cib = name not in recorded
            is_stopped_once_settled = name not in state.places
            if is_stopped not in (is_stopped_in_cib, is_stopped_once_settled):
                return None
    for node in state.cluster.nodes:
        is_plain_member = not (node.is_remote or node.unclean or node.pending)
        if is_plain_member and is_node_up(data, node.name) not in (None, node.online):
            return None
    return state


def certain_state(data: ClusterData) -> SettledCluster | None:
    """Return the starting state if it can be told what the cluster will do, unlike while it waits for a fencing."""
    state = starting_state(data)
    return state if state and state.is_certain else None


def is_in_motion(data: ClusterData) -> bool:
    """Say whether an operation is running, or a service is about to start: the result decides what follows."""
    state, evaluation = starting_state(data), latest_evaluation(data)
    if state is None or evaluation is None:
        return False
    if any(operation.task != "stop" and service_of(data, operation.resource) for operation in state.operations):
        return True
    resources = evaluation.placement.cluster.by_id.values()
    return any(resource.pending_action not in (None, "monitor") for resource in resources)


@per_cluster
def down_services(data: ClusterData) -> list[ClientService]:
    """Return the services that are down, each with those of its resources that should run and do not."""
    services = []
    for service in services_of(data):
        if down := tuple(name for name in service.resources if name in present_state(data).unintended_outages):
            is_main_part_up = set(down).isdisjoint(primitives_in(data, service.name))
            label = listed(collapse_groups(data, down)) if is_main_part_up else service.name
            services.append(ClientService(label, down))
    return services


def is_stopped_by_scheduler(data: ClusterData, service: ClientService) -> bool:
    """Say whether a service is down because the scheduler chose to stop it, although it had not failed."""
    stops = present_state(data).facts_of_services(service.resources, FactKind.DOWN)
    return any(stop.stop_cause is StopCause.PLACEMENT for stop in stops)
