"""When each pending operation times out.

Sources: Pacemaker's lib/pengine/pe_actions.c (the order of precedence in unpack_operation), and schedule_lrmd_cmd in
daemons/execd/execd_commands.c.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.config.lookups import configurations, is_user_service, states_of
from ha_report.cluster.config.operation_timeouts import most_frequent_monitor
from ha_report.cluster.model.configuration import ConfiguredOperation
from ha_report.cluster.model.core import base_name
from ha_report.cluster.time_tolerances import DEFAULT_TIMEOUT, ONE_COLLECTION, ROUNDING
from ha_report.common.times import MILLISECOND, SECOND
from ha_report.history.changes.earlier_settings import resource_at
from ha_report.history.final_status import last_status
from ha_report.history.last_state import is_node_up
from ha_report.history.operations.logged_timeouts import logged_timeout_ms
from ha_report.history.pending_operations import MIGRATIONS, PendingOperation, has_result_since, pending_operations
from ha_report.placement.cib.elements import child, children
from ha_report.placement.cib.operations import interval_of, operation_settings
from ha_report.placement.cib.values import milliseconds, whole_number
from ha_report.placement.cib_at_time import latest_cib, latest_state
from ha_report.placement.settings import resource_named

_OPERATIONS = ("start", "stop", "promote", "demote", "monitor", *MIGRATIONS)


class Deadline(NamedTuple):
    """A pending operation with its timeout."""

    pending: PendingOperation
    timeout_ms: int | None
    is_from_logs: bool = False  # no configuration was read, so the timeout may have changed since
    delay_ms: int = 0  # start-delay: the executor waits this long before it runs the agent, and starts the clock

    @property
    def time_us(self) -> int | None:
        """When the operation times out; None if the files do not tell."""
        if self.pending.begin_us is None or self.timeout_ms is None:
            return None
        return self.pending.begin_us + (self.delay_ms + self.timeout_ms) * MILLISECOND


@per_cluster
def deadlines(data: ClusterData) -> list[Deadline]:
    """Return the deadlines of the services' operations that are pending at the end of `data`, the earliest first."""
    by_place = {(each.resource, each.node): each for each in pending_operations(data)}
    for recorded in _pending_in_cib(data):
        shown = by_place.get((recorded.resource, recorded.node))
        if shown is None or shown.begin_us is None:
            by_place[recorded.resource, recorded.node] = recorded
    found = []
    for pending in by_place.values():
        if is_user_service(data, pending.resource) and _may_still_run(data, pending):
            found.append(_deadline_of(data, pending))
    current = [deadline for deadline in found if not _is_long_past(data, deadline)]
    return sorted(current, key=lambda deadline: (deadline.time_us is None, deadline.time_us))


def deadline_of(data: ClusterData, resource: str, node: str) -> Deadline | None:
    """Return the deadline of the operation of `resource` that is pending on `node`, if any."""
    return next((each for each in deadlines(data) if each.pending[:2] == (resource, node)), None)


def is_slow(data: ClusterData, resource: str, node: str, length_us: int) -> bool:
    """Say whether `length_us` is long for the operation of `resource` on `node`: 20 s, or half of a shorter timeout.

    A start-delay does not count.
    """
    deadline = deadline_of(data, resource, node)
    half_us = deadline.timeout_ms * MILLISECOND // 2 if deadline and deadline.timeout_ms else DEFAULT_TIMEOUT
    delay_us = deadline.delay_ms * MILLISECOND if deadline else 0
    return length_us - delay_us >= min(half_us, DEFAULT_TIMEOUT)


def status_time_us(data: ClusterData) -> int | None:
    """Return when the last status in `data` was taken; None for a CIB, which has only the time of its last change."""
    status = last_status(data)
    return status.time_us if status and status.snapshot.format != "cib" else None


def pending_entries(root: Element) -> Iterator[tuple[PendingOperation, Element]]:
    """Yield each operation that the CIB `root` records as pending, with its lrm_rsc_op."""
    for state in children(child(root, "status"), "node_state"):
        for history in children(child(child(state, "lrm"), "lrm_resources"), "lrm_resource"):
            for entry in children(history, "lrm_rsc_op"):
                if entry.attrib.get("op-status") == "-1":
                    begin_s = whole_number(entry.attrib.get("last-rc-change"))
                    pending = PendingOperation(
                        resource=base_name(history.attrib.get("id", "")),
                        node=state.attrib.get("uname", ""),
                        operation=entry.attrib.get("operation", ""),
                        begin_us=begin_s * SECOND if begin_s else None,
                        interval_ms=interval_of(entry),
                    )
                    yield pending, entry


def _pending_in_cib(data: ClusterData) -> Iterator[PendingOperation]:
    """Yield the pending operations of a collected CIB, unless a later status or a result shows that they have ended."""
    state = latest_state(data)
    if state is None or state.time_us is not None:
        return
    shown = {each[:2] for each in pending_operations(data)}
    for pending, _ in pending_entries(state.root):
        if pending.operation not in _OPERATIONS or pending.begin_us is None:
            continue
        is_failed = any(row.failed and row.node == pending.node for row in states_of(data, pending.resource))
        may_lack_role = is_failed or pending.operation in ("monitor", "migrate_from")  # in a status
        if (may_lack_role or pending[:2] in shown) and not has_result_since(data, pending, pending.begin_us):
            yield pending


def _may_still_run(data: ClusterData, pending: PendingOperation) -> bool:
    """Say whether the node of `pending` is still a member.  A lost node's operations stay on record as pending."""
    is_unclean = any(node.name == pending.node and node.is_unclean for node in data.nodes)
    return not is_unclean and is_node_up(data, pending.node) is not False


def _is_long_past(data: ClusterData, deadline: Deadline) -> bool:
    """Say whether the files go on well after `deadline`, and no status from that time shows the operation."""
    if deadline.time_us is None:
        return False
    is_shown = deadline.pending.operation != "monitor"
    seen_us = max(deadline.time_us, (status_time_us(data) or 0) + ONE_COLLECTION if is_shown else 0)
    return max(data.window_us[1] or 0, status_time_us(data) or 0) > seen_us + ROUNDING


def _deadline_of(data: ClusterData, pending: PendingOperation) -> Deadline:
    delay_ms = _start_delay_ms(data, pending)
    if timeout_ms := _configured_timeout_ms(data, pending):
        return Deadline(pending, timeout_ms, delay_ms=delay_ms)
    if pending.begin_us is None:
        return Deadline(pending, None)
    timeout_ms = logged_timeout_ms(data, pending.resource, pending.operation, pending.begin_us)
    logged = Deadline(pending, timeout_ms, is_from_logs=True, delay_ms=delay_ms)
    is_disproved = logged.time_us is not None and logged.time_us + ROUNDING < (status_time_us(data) or 0)
    return Deadline(pending, None) if is_disproved else logged


def configured_operation(
    data: ClusterData, pending: PendingOperation, time_us: int | None
) -> ConfiguredOperation | None:
    """Return how the operation `pending` was configured at `time_us`, or at the end for None."""
    resource = resource_at(data, pending.resource, time_us)
    for operation in resource.operations if resource else ():
        if (operation.name, operation.interval_ms or 0) == (pending.operation, pending.interval_ms):
            return operation
    return None


def _configured_timeout_ms(data: ClusterData, pending: PendingOperation) -> int | None:
    """Return the timeout with which `pending` began; a later change does not reach an operation that is running."""
    own = configured_operation(data, pending, pending.begin_us)
    if own and own.timeout_ms:
        return own.timeout_ms
    resource = resource_at(data, pending.resource, pending.begin_us)
    if resource is None or own != configured_operation(data, pending, None):
        return None
    if (pending.operation, pending.interval_ms) == ("monitor", 0):
        most_frequent = most_frequent_monitor(resource.operations)
        if most_frequent and most_frequent.timeout_ms:
            return most_frequent.timeout_ms
    return _default_timeout_ms(data, pending)


def _default_timeout_ms(data: ClusterData, pending: PendingOperation) -> int | None:
    configuration = next(configurations(data), None)
    if configuration is None:
        return None
    value = _default_of(data, pending, "timeout")
    if timeout_ms := milliseconds(value or configuration.properties.get("default-action-timeout")):
        return timeout_ms
    return DEFAULT_TIMEOUT // MILLISECOND if configuration.is_whole else None


def _start_delay_ms(data: ClusterData, pending: PendingOperation) -> int:
    own = configured_operation(data, pending, pending.begin_us)
    return max(milliseconds((own and own.more.get("start-delay")) or _default_of(data, pending, "start-delay")), 0)


def _default_of(data: ClusterData, pending: PendingOperation, name: str) -> str | None:
    """Return the value of the setting `name` for `pending`, if the operation has none of its own."""
    cib = latest_cib(data)
    if cib and (resource := resource_named(cib.cluster, pending.resource)):  # its defaults may have rules
        return operation_settings(cib.cluster, resource, pending.operation, pending.interval_ms).get(name)
    return next((each.op_defaults.get(name) for each in configurations(data)), None)
