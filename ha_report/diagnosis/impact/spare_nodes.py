"""Says which nodes could take a resource over: those that are up, in neither standby nor maintenance mode."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import CLONES, failure_timeout_of, parents_of, properties_of
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import OcfRc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.reason_chain.obstacles import obstacles, why_no_failover
from ha_report.history.last_state import is_node_up
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.operations.model import Failure
from ha_report.history.operations.repeats import recovery_after
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.incidents.client_services import service_of
from ha_report.incidents.present_state import present_state
from ha_report.results.finding_wording import Aspect, Part

_PASSIVE_STATES = ("standby", "maintenance")


def active_nodes(data: ClusterData) -> list[str]:
    """Return the nodes that may run resources when the files end."""
    return [
        node.name
        for node in data.nodes
        if "ping" not in node.roles
        and is_node_up(data, node.name)
        and not node.lowercase_state.startswith(_PASSIVE_STATES)
    ]


def failover_limit_parts(data: ClusterData, failure: Failure, last_failed_us: int | None) -> Iterator[Part]:
    """Yield what keeps a failed resource off the other nodes; not what stopped it later, after it had recovered."""
    if failure.rc == OcfRc.NOT_CONFIGURED:
        yield Part(Aspect.MEANING, Phrase("The cluster treats this error as fatal, and tries no other node."))
    yield from (Part(Aspect.MEANING, sentence, lacks_spare=True) for sentence in no_spare_warning(data, failure))
    blocking = obstacles(data).get(failure.resource)
    has_recovered = last_failed_us is not None and recovery_after(data, failure.resource, last_failed_us) is not None
    if blocking and (blocking.is_after_failure or not has_recovered):
        for reason in why_no_failover(blocking):
            yield Part(Aspect.MEANING, reason.text + ".", quotes(data, blocking.sources([reason])), states_hold=True)


def no_spare_warning(data: ClusterData, failure: Failure) -> Iterator[str]:
    """Yield a warning if a running resource has no node to fail over to until its failed start is fixed.

    A failed start bans a resource from a node until a clean-up, unless start-failure-is-fatal is off (Pacemaker Explained).
    """
    name = failure.resource
    running = present_state(data).location(name).running
    is_clone = any(parent.kind in CLONES for parent in parents_of(data, name))
    is_ban_passing = failure_timeout_of(data, name) or properties_of(data).get("start-failure-is-fatal") == "false"
    if failure.operation != "start" or len(running) != 1 or is_clone:
        return
    if is_ban_passing or is_cleaned_up(data, failure):
        return
    service = service_of(data, name)
    if service and not present_state(data).unintended_outages.isdisjoint(service.resources):
        return  # a part of the service is down, and "It now runs" would suggest otherwise
    failures_of_spares = (failures_at(data, name, node) for node in active_nodes(data) if node not in running)
    failed_on_all_spares = all(any(other.operation == "start" for other in of_spare) for of_spare in failures_of_spares)
    if len(data.nodes) > 1 and failure.node not in running and failed_on_all_spares:
        yield Phrase(
            "It now runs on {node}, and has no node left to fail over to until the failure is fixed.",
            node=next(iter(running)),
        )
