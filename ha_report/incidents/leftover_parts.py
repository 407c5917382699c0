"""Recognises the stop of what a node had left over from a service, such as a link that survived a reboot."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.event_lookups import events_about
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.history.model import State, begin_order
from ha_report.history.periods import history_of
from ha_report.incidents.client_services import service_of


def is_stop_of_leftover(data: ClusterData, outage: Fact) -> bool:
    """Say whether `outage` is only the restart of a part that probes found active without the rest of the service.

    The cluster restarts such a part to bring all up in order.  That interrupts nothing: the service was not running
    there, and the files do not show since when.
    """
    name = str(outage.resource)
    service = service_of(data, name)
    if service is None or outage.follows:
        return False
    if outage.is_intended or _first_probed_state(data, name, outage) is not State.RUNNING:
        return False
    for part in service.resources:
        if part in multi_node_resources(data):
            continue
        was_stopped = _first_probed_state(data, part, outage) is State.STOPPED
        if was_stopped and _first_ran_during(data, part, outage):
            return True
    return False


def _first_probed_state(data: ClusterData, name: str, outage: Fact) -> State | None:
    """Return what a probe found just before an outage, if nothing earlier is known of the resource on that node."""
    periods = history_of(data).periods.get(name, {}).get(str(outage.node))
    if not periods or periods[0].operation != "monitor":
        return None
    return periods[0].state if 0 <= order_of(outage) - begin_order(periods[0]) <= SETTLED else None


def _first_ran_during(data: ClusterData, name: str, outage: Fact) -> bool:
    """Say whether the first known run of the resource `name` began during `outage`, unless `name` was newly added."""
    runs = facts_of_resource(data, name, FactKind.RAN)
    if not runs or events_about(data, [name], "resource-added"):
        return False
    return order_of(outage) <= order_of(runs[0]) <= outage.span[1]
