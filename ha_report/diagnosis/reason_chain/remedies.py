"""Provides a remedy for each reason that can keep a resource off a node."""

from collections.abc import Callable, Iterable

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import DRBD_CONSTRAINT_PREFIX, MOVE_CONSTRAINT_PREFIXES
from ha_report.cluster.config.lookups import resource_and_parents, resource_of
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.nodes.fence_devices import listed_hosts
from ha_report.cluster.nodes.membership_faults import is_kept_apart
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    QUORUM,
    add_fence_devices,
    clean_up_step,
    cleanup,
    clear_bans,
    confirm_off,
    constraints_of,
    delete_attribute,
    end_standby_step,
    fencing_history,
    for_this_cluster,
    grant_ticket,
    manage,
    node_command,
    remove_constraint,
    reprobe_command,
    set_meta,
    set_property,
    show_configuration,
    show_utilization,
    start,
    start_cluster,
)
from ha_report.diagnosis.advice.nodes import watch_attributes
from ha_report.diagnosis.causes.probed_causes import start_obstacles
from ha_report.diagnosis.reason_chain.corrections import attribute_step, misspelt_preferences
from ha_report.history.last_state import cluster_nodes
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Place
from ha_report.placement.cib_at_time import latest_cib
from ha_report.placement.reasons.reason import Reason, links_of
from ha_report.placement.settings import owners_of_value, resource_named
from ha_report.results.command import Blank, Command
from ha_report.results.step import Step, Steps

_Remedy = Callable[["ClusterData", "Reason"], Iterable[Step]]


def remedies(data: ClusterData, reason: Reason) -> Steps:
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


def constraint_removal(data: ClusterData, reason: Reason) -> Step | None:
    """Return the step that removes the configured constraint behind a reason; None for any other reason."""
    name = reason.element
    if reason.kind not in ("location", "promotion-ban", "anti-colocation") or name is None:
        return None
    if name.startswith((DRBD_CONSTRAINT_PREFIX, *MOVE_CONSTRAINT_PREFIXES)) or _bans_device_from_target(data, reason):
        return None
    sentence = Phrase("Unless the constraint {constraint} is still needed, remove it:", constraint=name)
    return Step.run(sentence, *remove_constraint(data, name))


def health_reset(data: ClusterData, reason: Reason) -> Command:
    """Return the command that deletes the health attribute behind a reason."""
    return delete_attribute(data, _node(reason), reason.name or "#health")


def _bans_device_from_target(data: ClusterData, reason: Reason) -> bool:
    """It is usual to keep a fence device off the node that it fences."""
    device = resource_of(data, _resource(reason))
    return device is not None and listed_hosts(device.parameters) == [reason.node]


def _resource(reason: Reason) -> str:
    return reason.resource or Blank("RESOURCE")


def _owners(data: ClusterData, reason: Reason, name: str) -> list[str]:
    """Return the resources on which the meta attribute behind a reason must be changed."""
    cib = latest_cib(data)
    resource = resource_named(cib.cluster, reason.resource) if cib else None
    return owners_of_value(resource, name) if resource and name in resource.meta else [_resource(reason)]


def _node(reason: Reason) -> str:
    return reason.node or Blank("NODE")


def _cleanup_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    yield clean_up_step(cleanup(data, _resource(reason), reason.node))


def _clear_move_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    words = {"resource": _resource(reason), "node": reason.node}
    sentence = Phrase("Unless {resource} must still stay off {node|that node}, lift that ban:", **words)
    yield Step.run(sentence, clear_bans(data, _resource(reason), reason.node))


def _constraint_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    if _bans_device_from_target(data, reason):
        return
    yield Step.search(
        Phrase(
            "Change the constraint unless it is intended. List all constraints of {resource}:",
            resource=_resource(reason),
        ),
        constraints_of(data, _resource(reason)),
    ).asking_for_change()


def _quorum_steps(data: ClusterData, _reason: Reason) -> Iterable[Step]:
    facts = [file.facts for file in data.facts if isinstance(file.facts, StackFacts)]
    missing = [node.name for node in data.nodes if "online" not in node.lowercase_state]
    can_join = not any(node in data.stray_nodes or is_kept_apart(data, node) for node in missing)
    if can_join and any(stack.wait_for_all and stack.quorate is False for stack in facts):
        sentence = Phrase(
            "At startup, corosync waits until it has seen all nodes once (wait_for_all). Start the cluster on {nodes}:",
            nodes=listed(missing) if missing else Phrase("the other nodes"),
        )
        yield Step.run(sentence, start_cluster(data).on(missing or Place.UNKNOWN))
    else:
        sentence = Phrase(
            "Bring the other nodes back, or repair the network to them. This must then show that the cluster has quorum:"
        )
        yield Step.by_hand(sentence, QUORUM)


def _unfenced_node_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    if data.cluster.quorum is False:
        return _quorum_steps(data, reason)
    return confirm_off(data, _node(reason))


def _start_node_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    yield Step.run(Phrase("Start the cluster on {nodes}:", nodes=_node(reason)), start_cluster(data).on(reason.node))


def _end_standby_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    yield end_standby_step(data, _node(reason))


def _health_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    if reason.name is None and latest_cib(data) is None:
        sentence = Phrase("Find the attribute that begins with #health and is red, and repair what it reports:")
        yield Step.search(sentence, watch_attributes(data)).asking_for_change()
        return
    sentence = Phrase(
        "Make sure that the problem which {name|#health} reports on {node} is gone. Then delete that attribute:",
        name=reason.name,
        node=_node(reason),
    )
    yield Step.by_hand(sentence, health_reset(data, reason))


def _is_only_consumer(data: ClusterData, reason: Reason) -> bool:
    """Say whether the CIB shows that no other resource uses the capacity that is lacking."""
    cib = latest_cib(data)
    resources = cib.cluster.by_id.values() if cib else ()
    consumers = [each.id for each in resources if each.utilization.get(reason.name or "")]
    return consumers == [reason.resource]


def _capacity_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    fits_on_no_node = reason.value is not None
    if fits_on_no_node or _is_only_consumer(data, reason):
        sentence = Phrase(
            "Lower the requirements of {resource}, or raise a node's {name} if it has more. Check the current"
            " utilization:",
            resource=_resource(reason),
            name=reason.name,
        )
        yield Step.by_hand(sentence, show_utilization(data))
        return
    sentence = Phrase(
        "Move other resources away, lower the requirements of {resource}, or raise a node's {name} if it"
        " has more. Check the current utilization:",
        resource=_resource(reason),
        name=reason.name,
    )
    yield Step.by_hand(sentence, show_utilization(data))


def _clone_max_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    if reason.name == "clone-max" and (nodes := cluster_nodes(data)):
        sentence = Phrase("If {clone} should run on every node, allow that many instances:", clone=_resource(reason))
        yield Step.run(sentence, *set_meta(data, _resource(reason), "clone-max", str(len(nodes))))


def _opt_in_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    stopped = {each.id for name in present_state(data).unintended_outages for each in resource_and_parents(data, name)}
    if typos := [each.step for each in misspelt_preferences(data, stopped) if reason.node in (None, each.node)]:
        yield from typos
        return
    if reason.because:
        constraint = Phrase(
            "Correct the rule of {constraints|the location constraint}, so that it allows the stopped resources on a node.",
            constraints=listed(dict.fromkeys(rule.element for rule in reason.because if rule.element)) or None,
        )
    else:
        constraint = Phrase("Add a location constraint for each node that may run the stopped resources.")
    everywhere = Phrase("Allow all resources on all nodes, if that is what you want. Resources may then move:")
    yield Step(constraint).or_else(Step.run(everywhere, *set_property(data, "symmetric-cluster", "true")))


def _shutdown_lock_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    """Yield the steps to end a shutdown lock (Pacemaker Explained, "shutdown-lock")."""
    sentence = Phrase(
        "If {node} will not be back soon, release the lock. The cluster then uses another node:", node=_node(reason)
    )
    yield Step.run(sentence, reprobe_command(data, _resource(reason), reason.node))


def _allow_promotion_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    sentence = Phrase("If the data is current, let the cluster promote an instance:")
    yield Step.run(sentence, *set_meta(data, _resource(reason), "target-role", "Started"))


def _promotion_ban_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    """Yield what to do about a ban of the promoted role; crm-fence-peer.sh of drbd-utils sets one to protect data."""
    if reason.element and reason.element.startswith(DRBD_CONSTRAINT_PREFIX):
        sentence = Phrase(
            "Do not remove this constraint: the data on {node} may be outdated. Reconnect DRBD, which removes the"
            " constraint when the data is in sync.",
            node=_node(reason),
        )
        yield Step(sentence)
    elif reason.element and reason.element.startswith(MOVE_CONSTRAINT_PREFIXES):
        yield from _clear_move_steps(data, reason)
    else:
        yield from _constraint_steps(data, reason)


def _order_loop_steps(data: ClusterData, _reason: Reason) -> Iterable[Step]:
    sentence = Phrase("Remove or reverse the wrong order constraint. List them all:")
    yield Step.by_hand(sentence, *show_configuration(data))


def _start_fault_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    faults = start_obstacles(data, _resource(reason), _node(reason))
    return next((fault.fix for fault in faults if fault.culprit == reason.name), ())


def _end_node_maintenance_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    sentence = Phrase("If the work on {node} is done, end its maintenance:", node=_node(reason))
    yield Step.run(sentence, *node_command(data, "unmaintenance", _node(reason)))


def _enable_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    sentence = Phrase("Unless {resource} must stay stopped, enable it:", resource=_resource(reason))
    yield Step.run(sentence, *(each for owner in _owners(data, reason, "target-role") for each in start(data, owner)))


def _end_stop_all_steps(data: ClusterData, _reason: Reason) -> Iterable[Step]:
    sentence = Phrase("Unless all resources must stay stopped, let the cluster start them:")
    yield Step.run(sentence, *set_property(data, "stop-all-resources", "false"))


def _end_maintenance_mode_steps(data: ClusterData, _reason: Reason) -> Iterable[Step]:
    sentence = Phrase("If the work on the cluster is done, end maintenance mode:")
    yield Step.run(sentence, *set_property(data, "maintenance-mode", "false"))


def _end_resource_maintenance_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    sentence = Phrase("If the work on {resource} is done, end its maintenance:", resource=_resource(reason))
    owners = _owners(data, reason, "maintenance")
    yield Step.run(sentence, *(each for owner in owners for each in set_meta(data, owner, "maintenance", "false")))


def _manage_steps(data: ClusterData, reason: Reason) -> Iterable[Step]:
    sentence = Phrase("If the work on {resource} is done, let the cluster manage it again:", resource=_resource(reason))
    yield Step.run(sentence, *(each for owner in _owners(data, reason, "is-managed") for each in manage(data, owner)))


def _last_fencing_steps(data: ClusterData, _reason: Reason) -> Iterable[Step]:
    yield Step.run(Phrase("Check that the last fencing succeeded:"), fencing_history(data))


_REMEDIES: dict[str, _Remedy] = {
    "start-fault": _start_fault_steps,
    "node-offline": _start_node_steps,
    "node-standby": _end_standby_steps,
    "node-maintenance": _end_node_maintenance_steps,
    "node-lost": _last_fencing_steps,
    "node-lost-for-good": _unfenced_node_steps,
    "waits-for-fencing": _unfenced_node_steps,
    "disabled": _enable_steps,
    "stop-all": _end_stop_all_steps,
    "maintenance-mode": _end_maintenance_mode_steps,
    "no-fence-device": lambda data, _reason: add_fence_devices(data),
    "resource-maintenance": _end_resource_maintenance_steps,
    "unmanaged": _manage_steps,
    "ticket": lambda data, reason: grant_ticket(data, reason.name or ""),
    "no-quorum": _quorum_steps,
    "left-by-move": _clear_move_steps,
    "node-attribute": lambda data, reason: [attribute_step(data, reason)],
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
