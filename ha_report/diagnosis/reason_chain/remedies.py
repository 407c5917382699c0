"""Provides a remedy for each reason that can keep a resource off a node."""

from collections.abc import Callable, Iterable

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import DRBD_CONSTRAINT_PREFIX, MOVE_CONSTRAINT_PREFIXES
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.nodes.fence_devices import listed_hosts
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    CLEAN_UP,
    QUORUM,
    add_fence_devices,
    cleanup,
    clear_bans,
    confirm_off,
    constraints_of,
    delete_attribute,
    fencing_history,
    for_this_cluster,
    grant_ticket,
    manage,
    node_command,
    reprobe_command,
    set_meta,
    set_property,
    show_configuration,
    show_utilization,
    start,
    start_cluster,
    watch_attributes,
)
from ha_report.diagnosis.causes.probed_causes import start_obstacles
from ha_report.history.last_state import cluster_nodes
from ha_report.placement.reasons.reason import Reason, links_of

_Remedy = Callable[["ClusterData", "Reason"], Iterable[str]]


def remedies(data: ClusterData, reason: Reason) -> tuple[str, ...]:
    """Return the steps that remove a reason. If it has no remedy of its own, use the remedy of its cause."""
    for link in links_of(reason):
        if link.steps:
            return for_this_cluster(data, link.steps)
    reason = next((cause for cause in reason.because if cause.kind == "node-attribute"), reason)
    remedy = _REMEDIES.get(reason.kind)
    if remedy is not None:
        return for_this_cluster(data, remedy(data, reason))
    return remedies(data, reason.because[0]) if reason.because else ()


def is_after_failure(reason: Reason) -> bool:
    """Say whether a reason is the cluster's reaction to a failure."""
    return _REMEDIES.get(reason.kind) is _cleanup_steps or reason.kind == "node-standby-after-failure"


def _resource(reason: Reason) -> str:
    return reason.resource or "RESOURCE"


def _node(reason: Reason) -> str:
    return reason.node or "NODE"


def _cleanup_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    return CLEAN_UP, cleanup(data, _resource(reason), reason.node)


def _clear_move_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    return Phrase("When the node may run it again, remove the constraint:"), clear_bans(data, _resource(reason))


def _constraint_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    device = resource_of(data, _resource(reason))
    if device and listed_hosts(device.parameters) == [reason.node]:
        return ()  # it is usual to keep a fence device off the node that it fences
    return (
        Phrase(
            "Change the constraint unless it is intended. List all constraints of {resource}:",
            resource=_resource(reason),
        ),
        constraints_of(data, _resource(reason)),
    )


def _quorum_steps(data: ClusterData, _reason: Reason) -> Iterable[str]:
    facts = [file.facts for file in data.facts if isinstance(file.facts, StackFacts)]
    if any(stack.wait_for_all and stack.quorate is False for stack in facts):
        missing = [node.name for node in data.nodes if "online" not in node.lowercase_state]
        yield Phrase(
            "At startup, corosync waits until it has seen all nodes once (wait_for_all). Start the cluster on {nodes}:",
            nodes=listed(missing) if missing else Phrase("the other nodes"),
        )
        yield start_cluster(data)
    else:
        yield Phrase(
            "Bring the other nodes back, or repair the network to them. This must then show that the cluster has quorum:"
        )
        yield QUORUM


def _unfenced_node_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    if data.cluster.quorum is False:
        return _quorum_steps(data, reason)
    return confirm_off(data, _node(reason))


def _start_node_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    return Phrase("Start the cluster on {nodes}:", nodes=_node(reason)), start_cluster(data).on(reason.node)


def _end_standby_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    yield Phrase("Take {node} out of standby when it is ready:", node=_node(reason))
    yield from node_command(data, "unstandby", _node(reason))


def _health_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    yield Phrase("Fix the problem that the attribute reports, and its agent will update it. Or delete the attribute:")
    yield delete_attribute(data, _node(reason), reason.name or "#health")


def _capacity_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    yield Phrase(
        "Move other resources away, lower the requirements of {resource}, or raise a node's {name} if it"
        " has more. Check the current utilization:",
        resource=_resource(reason),
        name=reason.name,
    )
    yield show_utilization(data)


def _clone_max_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    if reason.name == "clone-max" and (nodes := cluster_nodes(data)):
        yield Phrase("If {clone} should run on every node, allow that many instances:", clone=_resource(reason))
        yield from set_meta(data, _resource(reason), "clone-max", str(len(nodes)))


def _opt_in_steps(data: ClusterData, _reason: Reason) -> Iterable[str]:
    yield Phrase(
        "Add a location constraint for each node that may run it. Or allow all resources on all nodes, if that is what"
        " you want. Resources may then move:"
    )
    yield from set_property(data, "symmetric-cluster", "true")


def _shutdown_lock_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    """Yield the steps to end a shutdown lock (Pacemaker Explained, "shutdown-lock")."""
    yield Phrase(
        "If {node} will not be back soon, release the lock. The cluster then uses another node:", node=_node(reason)
    )
    yield reprobe_command(data, _resource(reason), reason.node)


def _allow_promotion_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    yield Phrase("Find out why this was set. If the data is current, let the cluster promote an instance:")
    yield from set_meta(data, _resource(reason), "target-role", "Started")


def _promotion_ban_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    """Yield what to do about a ban of the promoted role; crm-fence-peer.sh of drbd-utils sets one to protect data."""
    if reason.element and reason.element.startswith(DRBD_CONSTRAINT_PREFIX):
        yield Phrase(
            "Do not remove this constraint: the data on {node} may be outdated. Reconnect DRBD, which removes the"
            " constraint when the data is in sync.",
            node=_node(reason),
        )
    elif reason.element and reason.element.startswith(MOVE_CONSTRAINT_PREFIXES):
        yield from _clear_move_steps(data, reason)
    else:
        yield from _constraint_steps(data, reason)


def _node_attribute_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    yield Phrase(
        "Give {name} the value that the rule expects, on a node that is ready. Check the values:", name=reason.name
    )
    yield watch_attributes(data)


def _order_loop_steps(data: ClusterData, _reason: Reason) -> Iterable[str]:
    yield Phrase("Remove or reverse the wrong order constraint. List them all:")
    yield from show_configuration(data)


def _start_fault_steps(data: ClusterData, reason: Reason) -> Iterable[str]:
    faults = start_obstacles(data, _resource(reason), _node(reason))
    return next((fault.fix for fault in faults if fault.culprit == reason.name), ())


_REMEDIES: dict[str, _Remedy] = {
    "start-fault": _start_fault_steps,
    "node-offline": _start_node_steps,
    "node-standby": _end_standby_steps,
    "node-maintenance": lambda data, reason: node_command(data, "unmaintenance", _node(reason)),
    "node-lost": lambda data, _reason: (
        Phrase("Check that the last fencing succeeded:"),
        fencing_history(data),
    ),
    "node-lost-for-good": _unfenced_node_steps,
    "waits-for-fencing": _unfenced_node_steps,
    "disabled": lambda data, reason: start(data, _resource(reason)),
    "stop-all": lambda data, _reason: set_property(data, "stop-all-resources", "false"),
    "maintenance-mode": lambda data, _reason: set_property(data, "maintenance-mode", "false"),
    "no-fence-device": lambda data, _reason: add_fence_devices(data),
    "resource-maintenance": lambda data, reason: set_meta(data, _resource(reason), "maintenance", "false"),
    "unmanaged": lambda data, reason: manage(data, _resource(reason)),
    "ticket": lambda data, reason: grant_ticket(data, reason.name or ""),
    "no-quorum": _quorum_steps,
    "left-by-move": _clear_move_steps,
    "node-attribute": _node_attribute_steps,
    "location": _constraint_steps,
    "discovery": _constraint_steps,
    "anti-colocation": _constraint_steps,
    "not-to-be-promoted": _allow_promotion_steps,
    "promotion-ban": _promotion_ban_steps,
    "clone-max": _clone_max_steps,
    "opt-in": _opt_in_steps,
    "shutdown-lock": _shutdown_lock_steps,
    "order-loop": _order_loop_steps,
    "health": _health_steps,
    "capacity": _capacity_steps,
    "fail-count": _cleanup_steps,
    "stop-failed": _cleanup_steps,
    "hard-error": _cleanup_steps,
    "fatal-error": _cleanup_steps,
    "probe-failed": _cleanup_steps,
    "banned-after-failure": _cleanup_steps,
    "stopped-after-failure": _cleanup_steps,
    "blocked-after-failure": _cleanup_steps,
    "multiply-active": _cleanup_steps,
    "left-multiply-active": _cleanup_steps,
}
