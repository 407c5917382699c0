"""The state from which a plan is rehearsed, and the services that it must bring back."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.common.phrases import listed
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import StopCause
from ha_report.incidents.client_services import ClientService, service_of, services_of
from ha_report.incidents.current_cib import current_cib
from ha_report.incidents.present_state import present_state
from ha_report.placement.cib_at_time import latest_evaluation
from ha_report.placement.rehearsal.settled_cluster import SettledCluster


def certain_state(data: ClusterData) -> SettledCluster | None:
    """Return the starting state; None if the cluster's next actions are unpredictable, as during a fencing."""
    state = current_cib(data)
    return state if state and state.is_certain else None


def is_in_motion(data: ClusterData) -> bool:
    """Say whether an operation is running, or a service is about to start: the result decides what follows."""
    state, evaluation = current_cib(data), latest_evaluation(data)
    if state is None or evaluation is None:
        return False
    if any(operation.task != "stop" and service_of(data, operation.resource) for operation in state.operations):
        return True
    resources = evaluation.placement.cluster.by_id.values()
    return any(resource.pending_action not in (None, "monitor") for resource in resources)


@per_cluster
def down_services(data: ClusterData) -> list[ClientService]:
    """Return the services that are down, each limited to the resources that should be running but are not.

    If only a companion of the service's main resource or group is down, the result is named after that companion.
    """
    services = []
    for service in services_of(data):
        if down := tuple(name for name in service.resources if name in present_state(data).unintended_outages):
            is_main_part_up = down != service.resources and set(down).isdisjoint(primitives_in(data, service.name))
            label = listed(collapse_groups(data, down)) if is_main_part_up else service.name
            services.append(ClientService(label, down))
    return services


def is_stopped_by_scheduler(data: ClusterData, service: ClientService) -> bool:
    """Say whether the scheduler chose to stop `service` without any failure."""
    stops = present_state(data).facts_of_services(service.resources, FactKind.DOWN)
    return any(stop.stop_cause is StopCause.PLACEMENT for stop in stops)
