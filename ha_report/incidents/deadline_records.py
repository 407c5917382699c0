"""A record for each pending operation that matters: when it times out, and what the cluster then does."""

from collections.abc import Sequence
from enum import Enum, auto
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources, properties_of
from ha_report.cluster.time_tolerances import LOG_LAG, QUICK_COMMAND
from ha_report.common.time_bounds import is_later
from ha_report.common.times import SECOND
from ha_report.history.pending_operations import MIGRATIONS, PendingOperation
from ha_report.incidents.client_services import service_of
from ha_report.placement.after_timeout import AfterTimeout, after_timeout
from ha_report.placement.cib.operations import OnFail
from ha_report.placement.cib.options import is_on
from ha_report.placement.deadlines import Deadline, deadlines, status_time_us


class Reaction(Enum):
    """What the cluster does about an operation that has timed out."""

    FENCE = auto()
    FENCE_IF_ABLE = auto()  # the status shows no fence device, and no configuration was read
    BLOCK_WITHOUT_DEVICE = auto()
    BLOCK = auto()
    STANDBY = auto()
    STOP_UNTIL_CLEARED = auto()
    IGNORE = auto()
    DEMOTE = auto()
    STOP_ON_BOTH_NODES = auto()
    BAN = auto()
    RECOVER = auto()  # where the resource runs afterwards is not known
    RESTART = auto()
    STOP_INSTANCE = auto()
    MOVE = auto()
    STOP_WITHOUT_SPARE = auto()
    RECORD_FAILURE = auto()


_BY_POLICY: dict[OnFail | None, Reaction] = {
    OnFail.FENCE_NODE: Reaction.FENCE,
    OnFail.BLOCK: Reaction.BLOCK,
    OnFail.STANDBY_NODE: Reaction.STANDBY,
    OnFail.STOP: Reaction.STOP_UNTIL_CLEARED,
    OnFail.IGNORE: Reaction.IGNORE,
    OnFail.DEMOTE: Reaction.DEMOTE,
}


class Aftermath(NamedTuple):
    """What follows a timeout."""

    reaction: Reaction
    is_default: bool = False  # no configuration was read
    next_node: str | None = None  # of a move
    interrupted: tuple[str, ...] = ()  # the other services that go down
    stranded: tuple[str, ...] = ()  # those of them that no other node can run


class DeadlineRecord(NamedTuple):
    """An operation that is pending on one node, or alike on several, as when a clone starts."""

    resource: str
    operation: str  # also "probe" and "migration"
    nodes: tuple[str, ...]
    timeout_ms: int | None  # from the request, so with any start-delay
    is_timeout_from_logs: bool  # it may have changed since
    time_us: int | None  # when it times out
    is_overdue: bool
    aftermath: Aftermath


def deadline_records(data: ClusterData, now_us: int | None = None) -> list[DeadlineRecord]:
    """Return the first deadline on each node, stops first.  `now_us` dates a live CIB."""
    now_us = now_us or status_time_us(data)
    first_by_node: dict[str, Deadline] = {}
    for deadline in sorted(deadlines(data), key=lambda each: each.pending.operation != "stop"):
        if _matters(deadline, now_us):
            first_by_node.setdefault(deadline.pending.node, deadline)
    records: list[DeadlineRecord] = []
    for deadline in first_by_node.values():
        record = _record_of(data, deadline, now_us)
        for index, earlier in enumerate(records):
            if _differ_only_in_node(earlier, record):
                records[index] = earlier._replace(nodes=tuple(sorted((*earlier.nodes, *record.nodes))))
                break
        else:
            records.append(record)
    return records


def _matters(deadline: Deadline, now_us: int | None) -> bool:
    """Say whether the operation of `deadline` has run for a while at `now_us`, or else if its timeout is a threat."""
    pending = deadline.pending
    if pending.begin_us and now_us:
        return now_us - pending.begin_us >= QUICK_COMMAND
    if pending.operation == "stop":
        return True
    return deadline.timeout_ms is not None and pending.operation != "monitor"


def _differ_only_in_node(first: DeadlineRecord, second: DeadlineRecord) -> bool:
    is_simultaneous = abs((first.time_us or 0) - (second.time_us or 0)) < SECOND
    return is_simultaneous and first == second._replace(
        nodes=first.nodes, time_us=first.time_us, is_overdue=first.is_overdue
    )


def _record_of(data: ClusterData, deadline: Deadline, now_us: int | None) -> DeadlineRecord:
    pending, time_us = deadline.pending, deadline.time_us
    return DeadlineRecord(
        resource=pending.resource,
        operation=_operation_of(pending),
        nodes=(pending.node,),
        timeout_ms=deadline.timeout_ms and deadline.delay_ms + deadline.timeout_ms,
        is_timeout_from_logs=deadline.is_from_logs,
        time_us=time_us,
        is_overdue=time_us is not None and is_later(now_us, time_us + LOG_LAG),
        aftermath=_aftermath(data, pending),
    )


def _operation_of(pending: PendingOperation) -> str:
    if pending.operation in MIGRATIONS:
        return "migration"
    return "probe" if (pending.operation, pending.interval_ms) == ("monitor", 0) else pending.operation


def _aftermath(data: ClusterData, pending: PendingOperation) -> Aftermath:
    after = after_timeout(data, pending)
    if after.is_assumed and after.lacks_fence_device:
        return Aftermath(Reaction.FENCE_IF_ABLE)
    reaction = _reaction(data, pending, after)
    return Aftermath(
        reaction,
        is_default=after.is_assumed and after.response is not None,
        next_node=after.nodes[0] if after.nodes and reaction is Reaction.MOVE else None,
        interrupted=_other_services(data, pending, after.interrupted),
        stranded=_other_services(data, pending, after.stranded),
    )


def _other_services(data: ClusterData, pending: PendingOperation, resources: Sequence[str]) -> tuple[str, ...]:
    """Return the names of the services of `resources`, except the service of the `pending` operation."""
    own = service_of(data, pending.resource)
    services = (service_of(data, name) for name in resources)
    return tuple(dict.fromkeys(service.name for service in services if service and service != own))


def _reaction(data: ClusterData, pending: PendingOperation, after: AfterTimeout) -> Reaction:
    if after.response is OnFail.FENCE_NODE and after.lacks_fence_device:
        return Reaction.BLOCK_WITHOUT_DEVICE
    if after.response in (OnFail.RESTART, OnFail.BAN) and pending.operation != "stop":
        return _recovery(data, pending, after.nodes)
    return _BY_POLICY.get(after.response, Reaction.RECORD_FAILURE)


def _recovery(data: ClusterData, pending: PendingOperation, nodes: Sequence[str] | None) -> Reaction:
    """Return how the cluster recovers the resource of `pending`, which then runs on `nodes`; None if not known."""
    if pending.operation in MIGRATIONS:
        return Reaction.STOP_ON_BOTH_NODES
    if nodes is None:
        is_fatal = pending.operation == "start" and is_on(properties_of(data), "start-failure-is-fatal")
        return Reaction.BAN if is_fatal else Reaction.RECOVER
    if pending.node in nodes:
        return Reaction.RESTART
    if pending.resource in multi_node_resources(data):
        return Reaction.STOP_INSTANCE
    return Reaction.MOVE if nodes else Reaction.STOP_WITHOUT_SPARE
