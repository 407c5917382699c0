"""What the cluster does if a pending operation times out: by the scheduler if there is a CIB, else by the settings.

Sources: Pacemaker's lib/pengine/unpack.c, and update_failcount in daemons/controld/controld_te_events.c.
"""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.config.lookups import configurations, resource_of, states_of
from ha_report.cluster.model.configuration import ConfiguredOperation
from ha_report.cluster.model.core import PROMOTED, base_name
from ha_report.cluster.nodes.fence_devices import fence_devices, fences_by_watchdog
from ha_report.cluster.software_versions import last_version_by_wording, pacemaker_version
from ha_report.history.changes.earlier_settings import was_fencing_off
from ha_report.history.pending_operations import PendingOperation
from ha_report.placement.cib.fail_counts import expected_rc
from ha_report.placement.cib.nodes import can_fence
from ha_report.placement.cib.operations import OnFail, Settings, on_fail_of, response_to, valid_on_fail
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.values import score_of, whole_number
from ha_report.placement.cib_at_time import latest_evaluation, scheduled
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.deadlines import configured_operation, pending_entries
from ha_report.placement.model import Node, Resource
from ha_report.placement.rehearsal.settled_cluster import SettledCluster, settled
from ha_report.placement.settings import resource_named
from ha_report.placement.what_if import copy_with, map_node_state, with_attribute
lazy from ha_report.placement.cib.results import DONE, TIMEOUT

_FENCED = {"in_ccm": "false", "crmd": "offline", "join": "down", "expected": "down"}
_ERROR = 1


class AfterTimeout(NamedTuple):
    """The cluster's response to a timeout."""

    response: OnFail | None  # None: the cluster is not managing the resource
    is_assumed: bool = False  # no configuration was read, so this is Pacemaker's default
    lacks_fence_device: bool = False
    nodes: tuple[str, ...] | None = None  # on which the resource runs afterwards; None: not known
    interrupted: tuple[str, ...] = ()  # the other primitives that stop, or lose their promoted instance
    stranded: tuple[str, ...] = ()  # those of them that no node takes


@per_cluster
def after_timeout(data: ClusterData, pending: PendingOperation) -> AfterTimeout:
    """Return what the cluster in `data` does if `pending` times out."""
    if evaluation := latest_evaluation(data):
        cluster = evaluation.placement.cluster
        resource, node = resource_named(cluster, pending.resource), cluster.node(pending.node)
        if resource and node:
            return _scheduled_response(data, cluster, resource, node, pending)
    if any(row.managed is False for row in states_of(data, pending.resource)):
        return AfterTimeout(None)
    on_fail = _configured_on_fail(data, pending)
    response = response_to(pending.operation, on_fail, has_fencing=not was_fencing_off(data, None))
    is_whole = resource_of(data, pending.resource) and any(each.is_whole for each in configurations(data))
    is_known = is_whole or on_fail is not None
    if response is OnFail.FENCE_NODE and not (is_whole or fence_devices(data) or fences_by_watchdog(data)):
        return AfterTimeout(response, is_assumed=True, lacks_fence_device=True)
    return AfterTimeout(response, is_assumed=not is_known, interrupted=_lost_with_node(data, pending, response))


def ends_in_fencing(data: ClusterData, pending: PendingOperation) -> bool:
    """Say whether the cluster in `data` fences the node of `pending` if that operation times out."""
    after = after_timeout(data, pending)
    return after.response is OnFail.FENCE_NODE and not after.lacks_fence_device


def _configured_on_fail(data: ClusterData, pending: PendingOperation) -> str | None:
    """Return the on-fail of `pending` by a configuration that is no CIB."""
    resource, own = resource_of(data, pending.resource), configured_operation(data, pending, None)
    defaults = next((each.op_defaults for each in configurations(data)), {})
    return valid_on_fail(
        pending.operation,
        {**defaults, **(_settings_of(own) if own else {})},
        map(_settings_of, resource.operations if resource else ()),
        pacemaker_version(data) or last_version_by_wording(data),
    )


def _settings_of(operation: ConfiguredOperation) -> Settings:
    named = {
        "name": operation.name,
        "interval": f"{operation.interval_ms or 0}ms",
        "role": operation.role,
        "on-fail": operation.on_fail,
    }
    return operation.more | {name: value for name, value in named.items() if value}


def _lost_with_node(data: ClusterData, pending: PendingOperation, response: OnFail) -> tuple[str, ...]:
    """Return what runs, or is promoted, only on the node of `pending`, if `response` clears that node."""
    if response not in (OnFail.FENCE_NODE, OnFail.STANDBY_NODE):
        return ()
    running = [row for row in data.resources if row.runs]
    elsewhere = {base_name(row.id) for row in running if row.node != pending.node}
    promoted_elsewhere = {base_name(row.id) for row in running if row.node != pending.node and row.role in PROMOTED}
    lost = []
    for row in running:
        survivors = promoted_elsewhere if row.role in PROMOTED else elsewhere
        if row.node == pending.node and base_name(row.id) not in (*survivors, pending.resource):
            lost.append(base_name(row.id))
    return tuple(lost)


def _scheduled_response(
    data: ClusterData, cluster: ClusterModel, resource: Resource, node: Node, pending: PendingOperation
) -> AfterTimeout:
    response = on_fail_of(cluster, resource, pending.operation, pending.interval_ms)
    is_fenced_anyway = response is OnFail.FENCE_NODE and not is_on(cluster.options, "maintenance-mode")
    if not (resource.managed or is_fenced_anyway):
        return AfterTimeout(None)
    lost = _lost_with_node(data, pending, response)
    if response is OnFail.FENCE_NODE and not can_fence(cluster, node):
        return AfterTimeout(response, lacks_fence_device=True)
    root = cluster.document.root
    is_recorded = any(each[:3] == pending[:3] for each, _ in pending_entries(root))
    if not (is_recorded and resource.managed):  # the CIB is older, or the resource stays where it is
        return AfterTimeout(response, interrupted=lost)
    after = _settled(cluster, _with_timeout(cluster, node, pending, response))
    if not after.is_certain:
        return AfterTimeout(response, interrupted=lost)
    interrupted = lost or _further_stops(_settled(cluster, _with_results(root, None)), after, pending)
    nodes = tuple(after.places.get(pending.resource, ()))
    stranded = tuple(name for name in interrupted if not after.places.get(name))
    return AfterTimeout(response, nodes=nodes, interrupted=interrupted, stranded=stranded)


def _settled(cluster: ClusterModel, root: Element) -> SettledCluster:
    return settled(scheduled(root, cluster.now))


def _further_stops(after_success: SettledCluster, after: SettledCluster, pending: PendingOperation) -> tuple[str, ...]:
    """Return the other running primitives that are stopped on the way to `after`, but not to `after_success`."""
    anyway = {each.resource for each in after_success.operations if each.task in ("stop", "start")}
    stopped = (each.resource for each in after.operations if each.task == "stop")
    return tuple(dict.fromkeys(name for name in stopped if name not in (*anyway, pending.resource)))


def _with_timeout(cluster: ClusterModel, node: Node, pending: PendingOperation, response: OnFail) -> Element:
    """Return the CIB of `cluster` after `pending` has timed out on `node`, and after the fencing if that follows."""
    root = _with_results(cluster.document.root, pending)
    if response is OnFail.FENCE_NODE:
        return map_node_state(root, node, lambda state: copy_with(state, (), **_FENCED))
    is_counted = pending.interval_ms or pending.operation in ("start", "stop", "promote", "demote")
    if response is OnFail.IGNORE or not is_counted:
        return root
    name = f"fail-count-{pending.resource}#{pending.operation}_{pending.interval_ms}"
    is_fatal_start = pending.operation == "start" and is_on(cluster.options, "start-failure-is-fatal")
    if is_fatal_start or pending.operation == "stop":
        return with_attribute(root, node, name, "INFINITY")
    return with_attribute(root, node, name, str(score_of(node.attributes.get(name), 0) + 1))


def _with_results(root: Element, timed_out: PendingOperation | None) -> Element:
    """Return the CIB `root` after all its pending operations have ended: `timed_out` so, and the others well."""
    results = {}
    for pending, entry in pending_entries(root):
        has_failed = timed_out is not None and pending[:3] == timed_out[:3]
        status, rc = (TIMEOUT, _ERROR) if has_failed else (DONE, max(expected_rc(entry), 0))
        results[id(entry)] = {"op-status": str(status), "rc-code": str(rc)}

    def finished(element: Element) -> Element:
        if element.tag == "configuration":
            return element
        if element.tag != "lrm_resource":
            return copy_with(element, map(finished, element.children))
        call = max((whole_number(entry.attrib.get("call-id")) or 0 for entry in element.children), default=0) + 1
        entries = []
        for entry in element.children:
            result = results.get(id(entry))
            entries.append(copy_with(entry, None, **result, **{"call-id": str(call)}) if result else entry)
        return copy_with(element, entries)

    return finished(root)
