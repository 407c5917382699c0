"""Determines the on-fail policy of an operation, and the order of the operations in a history.

Sources: Pacemaker's lib/pengine/pe_actions.c (validate_on_fail, pcmk__parse_on_fail, pe__is_newer_op), and
unpack_operation_on_fail in lib/pengine/utils.c of older versions.
"""

from collections.abc import Iterable, Mapping
from enum import IntEnum

from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.software_versions import parse_version
from ha_report.common.safe_regex import lazy_compile
from ha_report.placement.cib.elements import add_settings, children
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.rules import RuleInput
from ha_report.placement.cib.values import boolean, milliseconds, three_way_compare, whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Resource

_TRANSITION_MAGIC = lazy_compile(r"-?\d+:-?\d+;-?\d+:(?P<transition>-?\d+):-?\d+:(?P<controller>\S+)")
_PROMOTED = ("promoted", "master")
_DEMOTE_INHERITS_SINCE = (1, 1, 9)
_STOP_REFUSES_STOP_SINCE = (2, 0, 5)

Settings = Mapping[str, str]  # of an operation, named as in a CIB


class OnFail(IntEnum):
    """The responses to a failure, from the mildest to the most severe; the most severe one wins."""

    IGNORE = 0
    DEMOTE = 1
    RESTART = 2
    RESET_REMOTE = 3
    RESTART_CONTAINER = 4
    BAN = 5
    BLOCK = 6
    STOP = 7
    STANDBY_NODE = 8
    FENCE_NODE = 9


_ON_FAIL_BY_VALUE = {
    "block": OnFail.BLOCK,
    "standby": OnFail.STANDBY_NODE,
    "ignore": OnFail.IGNORE,
    "nothing": OnFail.IGNORE,
    "migrate": OnFail.BAN,
    "stop": OnFail.STOP,
    "restart": OnFail.RESTART,
    "demote": OnFail.DEMOTE,
}


def compare_age(first: Element, second: Element, *, same_node: bool = True) -> int:
    """Return 1 if the first operation is newer than the second, -1 if it is older, 0 if unknown.

    Call ids from different nodes cannot be compared.
    """
    first_call, second_call = _call_id(first), _call_id(second)
    if (same_node and first.attrib.get("id") == second.attrib.get("id")) or first_call == second_call == -1:
        return 0
    if first_call >= 0 and second_call >= 0:
        if same_node and first_call != second_call:
            return three_way_compare(first_call, second_call)
        return _compare_by_time(first, second)
    return _compare_by_transition(first, second, first_call, second_call)


def _compare_by_transition(first: Element, second: Element, first_call: int, second_call: int) -> int:
    """Compare two operations of which one is pending and has no call id yet."""
    one, other = (_TRANSITION_MAGIC.match(element.attrib.get("transition-magic", "")) for element in (first, second))
    if one is None or other is None:
        return 0
    if one["controller"] != other["controller"] or one["transition"] == other["transition"]:
        if second_call == -1:
            return -1
        return 1 if first_call == -1 else 0
    return three_way_compare(int(one["transition"]), int(other["transition"]))


def _call_id(element: Element) -> int:
    number = whole_number(element.attrib.get("call-id"))
    return -1 if number is None else number


def _compare_by_time(first: Element, second: Element) -> int:
    times = [whole_number(element.attrib.get("last-rc-change")) for element in (first, second)]
    if times[0] is None or times[1] is None:
        return 0
    return three_way_compare(times[0], times[1])


def interval_of(entry: Element) -> int:
    """Return the interval of an operation in a history, in milliseconds."""
    return whole_number(entry.attrib.get("interval")) or 0


def on_fail_of(cluster: ClusterModel, resource: Resource, task: str, interval_ms: int) -> OnFail:
    """Return what the cluster does when an operation of a resource fails."""
    value = valid_on_fail(
        task,
        operation_settings(cluster, resource, task, interval_ms),
        (operation.attrib for operation in resource.operations),
        parse_version(cluster.options.get("dc-version", "")),
    )
    response = response_to(task, value, has_fencing=is_on(cluster.options, "fencing-enabled"))
    is_start_or_probe = task == "start" or (task == "monitor" and interval_ms == 0)
    node = cluster.node(resource.id) if resource.is_connection else None
    resets_remote_node = node is not None and node.is_remote and not node.is_guest and not is_start_or_probe
    is_configured = value == "fence" or value in _ON_FAIL_BY_VALUE
    if is_configured and not (resets_remote_node and not resource.managed):
        return response
    if resource.launcher is not None:
        return OnFail.RESTART_CONTAINER
    if resets_remote_node:
        return OnFail.RESET_REMOTE if resource.managed else OnFail.STOP
    return response


def valid_on_fail(
    task: str, settings: Settings, operations: Iterable[Settings], version: tuple[int, ...]
) -> str | None:
    """Return the on-fail that Pacemaker takes for `task`; None if the default applies.

    `settings` are those of `task`, with op_defaults, and `operations` all that the resource has.  An empty `version`
    stands for the latest.
    """
    value = (settings.get("on-fail") or settings.get("on_fail", "")).lower() or None
    if task == "stop" and value == "stop" and version and version < _STOP_REFUSES_STOP_SINCE:
        return value
    if task == "stop" and value in ("demote", "standby", "stop"):
        return None  # they need a stop that works
    if task == "demote" and value is None and (not version or version >= _DEMOTE_INHERITS_SINCE):
        return _on_fail_of_promoted_monitor(operations)
    if value == "demote" and task != "promote" and not _is_promoted_monitor(settings):
        return None
    return value


def response_to(task: str, on_fail: str | None, *, has_fencing: bool) -> OnFail:
    """Return the response to a failed `task` of an ordinary resource.  `on_fail` is from `valid_on_fail`."""
    if on_fail == "fence":
        return OnFail.FENCE_NODE if has_fencing else OnFail.STOP
    if on_fail in _ON_FAIL_BY_VALUE:
        return _ON_FAIL_BY_VALUE[on_fail]
    if task == "stop":
        return OnFail.FENCE_NODE if has_fencing else OnFail.BLOCK
    return OnFail.RESTART


def configured_operation(resource: Resource, task: str, interval_ms: int) -> Element | None:
    """Return the configuration of an operation."""
    for operation in resource.operations:
        if operation.attrib.get("name") == task and milliseconds(operation.attrib.get("interval")) == interval_ms:
            return operation
    if task not in ("migrate_to", "migrate_from"):
        return None
    return configured_operation(resource, "migrate", 0)


def operation_settings(cluster: ClusterModel, resource: Resource, task: str, interval_ms: int) -> dict[str, str]:
    """Return the settings of the operation `task` of `resource`, including those from op_defaults."""
    element = configured_operation(resource, task, interval_ms)
    rule_input = RuleInput(cluster.now, agent=resource.agent, operation=task, interval_ms=interval_ms)
    meta: dict[str, str] = {}
    add_settings(meta, element, "meta_attributes", cluster.document, rule_input)
    if element is not None:
        meta |= element.attrib
    defaults = cluster.document.section("configuration", "op_defaults")
    add_settings(meta, defaults, "meta_attributes", cluster.document, rule_input)
    return meta


def _is_promoted_monitor(operation: Settings) -> bool:
    return (
        operation.get("name") == "monitor"
        and operation.get("role", "").lower() in _PROMOTED
        and milliseconds(operation.get("interval")) > 0
    )


def _on_fail_of_promoted_monitor(operations: Iterable[Settings]) -> str | None:
    """Return the on-fail of the monitor for the promoted role, which counts for a demote, too."""
    values = [
        operation["on-fail"].lower()
        for operation in operations
        if _is_promoted_monitor(operation) and "on-fail" in operation and boolean(operation.get("enabled")) is not False
    ]
    return next((value for value in reversed(values) if value != "demote"), None)


def history_entries(cluster: ClusterModel, node: str, resource: str) -> list[Element]:
    """Return the operations that a node's history has of a resource."""
    return list(children(cluster.histories.get((node, resource)), "lrm_rsc_op"))
