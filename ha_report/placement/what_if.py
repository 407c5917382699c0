"""Copies of a CIB as it would be after a failure.  They share all unchanged elements with the original.

Source: Pacemaker's lib/pacemaker/pcmk_injections.c, with which crm_simulate does the same.
"""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from ha_report.cluster.config.cib_tree import Element
from ha_report.placement.cib.elements import ImplicitElement, child, children, implied_settings
from ha_report.placement.cib.values import whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Resource, ResourceKind, Role

NO_LINE = 0  # the line of an injected element
ONLINE = {"in_ccm": "true", "crmd": "online", "join": "member", "expected": "member"}
_LOST = {"in_ccm": "false", "crmd": "offline", "join": "down"}
_NOT_RUNNING = 7


class SimulatedFailure(NamedTuple):
    """An operation that fails on a node so often that its fail count is INFINITY."""

    resource: Resource
    node: Node
    task: str  # "start" or "monitor"
    rc: int
    interval_ms: int = 0


def copy_with(element: Element, inner: Iterable[Element] | None = None, **attributes: str) -> Element:
    """Return a copy of an element with other children or attributes."""
    kept = element.children if inner is None else inner
    return ImplicitElement(element.tag, {**element.attrib, **attributes}, element.line, list(kept))


def copy_with_change_at(element: Element, path: tuple[str, ...], change: Callable[[Element], Element]) -> Element:
    """Return a copy of `element` with `change` applied to the descendant at `path`; missing elements are created."""
    if not path:
        return change(element)
    old = child(element, path[0])
    new = copy_with_change_at(old or ImplicitElement(path[0], {}, NO_LINE), path[1:], change)
    return copy_with(element, [*(inner for inner in element.children if inner is not old), new])


def map_node_states(root: Element, change: Callable[[Element], Element]) -> Element:
    """Return a CIB with each node_state changed."""

    def change_states(status: Element) -> Element:
        return copy_with(status, (change(state) if state.tag == "node_state" else state for state in status.children))

    return copy_with_change_at(root, ("status",), change_states)


def filter_histories(state: Element, keep: Callable[[Element], bool]) -> Element:
    """Return a copy of a node_state with only the lrm_resource elements for which `keep` is true."""
    return copy_with_change_at(
        state, ("lrm", "lrm_resources"), lambda parent: copy_with(parent, filter(keep, parent.children))
    )


def map_node_state(root: Element, node: Node, change: Callable[[Element], Element]) -> Element:
    """Return a CIB with the node_state of one node changed."""

    def is_of_node(state: Element) -> bool:
        return state.attrib.get("id") == node.id or state.attrib.get("uname", "").lower() == node.key

    if not any(map(is_of_node, children(child(root, "status"), "node_state"))):
        new = ImplicitElement("node_state", {"id": node.id, "uname": node.name}, NO_LINE)
        root = copy_with_change_at(root, ("status",), lambda status: copy_with(status, [*status.children, new]))
    return map_node_states(root, lambda state: change(state) if is_of_node(state) else state)


def without_node(root: Element, node: Node, *, keeps_quorum: bool = True) -> Element:
    """Return the CIB after a cluster node has vanished."""
    after = map_node_state(root, node, lambda state: copy_with(state, None, **_LOST))
    if keeps_quorum:
        return after
    return copy_with(after, None, **{"have-quorum": "0", "no-quorum-panic": "1"})


def with_node_offline(root: Element, node: Node) -> Element:
    """Return the CIB after a cluster node has left, and is known to run nothing."""
    return map_node_state(root, node, lambda state: copy_with(state, (), **_LOST, expected="down"))


def with_ban(root: Element, constraint: str, resource: str, node: str) -> Element:
    """Return the CIB with a location constraint that bans a resource from a node."""
    values = {"id": constraint, "rsc": resource, "node": node, "score": "-INFINITY"}
    added = ImplicitElement("rsc_location", values, NO_LINE)
    return copy_with_change_at(
        root, ("configuration", "constraints"), lambda old: copy_with(old, [*old.children, added])
    )


def with_failure(root: Element, failure: SimulatedFailure) -> Element:
    """Return the CIB after an operation has failed; after a start, the cluster has stopped the resource again."""
    name = failure.resource.history_id or failure.resource.id
    results = [(failure.task, failure.interval_ms, failure.rc)]
    if failure.task == "start":
        results.append(("stop", 0, 0))
    count = {f"fail-count-{name}#{failure.task}_{failure.interval_ms}": "INFINITY"}
    return map_node_state(root, failure.node, lambda state: _with_attributes(with_results(state, name, results), count))


def with_attribute(root: Element, node: Node, name: str, value: str) -> Element:
    """Return the CIB after a transient attribute of a node was set."""
    return map_node_state(root, node, lambda state: _with_attributes(state, {name: value}))


def with_results(state: Element, name: str, results: list[tuple[str, int, int]]) -> Element:
    """Add results, each a task with its interval and return code, to the history of a resource in a node_state."""

    def add(parent: Element) -> Element:
        old = next((entry for entry in parent.children if entry.attrib.get("id") == name), None)
        before = list(old.children) if old is not None else []
        last = max((whole_number(entry.attrib.get("call-id")) or 0 for entry in before), default=0)
        new = [_lrm_rsc_op(name, call, *result) for call, result in enumerate(results, last + 1)]
        entry = copy_with(old or ImplicitElement("lrm_resource", {"id": name}, NO_LINE), before + new)
        return copy_with(parent, [*(other for other in parent.children if other is not old), entry])

    return copy_with_change_at(state, ("lrm", "lrm_resources"), add)


def _lrm_rsc_op(name: str, call: int, task: str, interval_ms: int, rc: int) -> Element:
    attributes = {
        "id": f"{name}_{task}_{interval_ms}_{call}", "operation": task, "interval": str(interval_ms), "call-id": str(call),
        "rc-code": f"{rc:d}", "op-status": "0", "transition-key": "1:1:0:0",
    }  # fmt: skip
    return ImplicitElement("lrm_rsc_op", attributes, NO_LINE)


def _with_attributes(state: Element, values: dict[str, str]) -> Element:
    pairs = implied_settings("instance_attributes", values, NO_LINE).children
    path = ("transient_attributes", "instance_attributes")
    if pairs:
        return copy_with_change_at(state, path, lambda parent: copy_with(parent, [*pairs, *parent.children]))
    return state


def with_all_nodes_online(root: Element, cluster: ClusterModel) -> Element:
    """Add a status to a CIB in which all nodes are online and every instance has a promotion score."""
    promotable = (part for top in cluster.resources for part in top.walk() if part.promotable and not part.children)
    scores = {f"master-{part.element.attrib['id']}": "1" for part in promotable}
    states = [
        _with_attributes(ImplicitElement("node_state", {"id": node.id, "uname": node.name, **ONLINE}, NO_LINE), scores)
        for node in cluster.nodes
    ]
    return copy_with(
        copy_with_change_at(root, ("status",), lambda status: copy_with(status, states)), None, **{"have-quorum": "1"}
    )


def with_started(root: Element, resources: Iterable[Resource]) -> Element:
    """Return the CIB after resources were started, and promoted, where they are assigned."""
    for resource in resources:
        if resource.kind == ResourceKind.PRIMITIVE and resource.assigned_to is not None:
            root = _with_start(root, resource, resource.assigned_to)
    return root


def _with_start(root: Element, resource: Resource, node: Node) -> Element:
    results = [("start", 0, 0)]
    if resource.next_role == Role.PROMOTED:
        results.append(("promote", 0, 0))
    return map_node_state(root, node, lambda state: with_results(state, resource.id, results))


def without_idle_probes(root: Element, nodes: Iterable[Node], resources: Iterable[Resource]) -> Element:
    """Return a CIB without the probes that found a resource stopped, where these decide nothing.

    They are most of the status of a large cluster.  They count for clones, and on nodes that are joining.
    """
    if any(node.pending for node in nodes):
        return root
    uncloned_ids = {
        part.id for top in resources if top.kind < ResourceKind.CLONE and not top.removed for part in top.walk()
    }

    def is_relevant(entry: Element) -> bool:
        is_plain = entry.attrib.get("id") in uncloned_ids and "shutdown-lock" not in entry.attrib
        return not (is_plain and all(map(_is_not_running_probe, entry.children)))

    return map_node_states(root, lambda state: filter_histories(state, is_relevant))


def _is_not_running_probe(result: Element) -> bool:
    values = tuple(result.attrib.get(name) for name in ("operation", "interval", "rc-code", "op-status"))
    return values == ("monitor", "0", str(_NOT_RUNNING), "0")
