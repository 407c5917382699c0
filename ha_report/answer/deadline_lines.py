"""Builds the state lines that say when a pending operation times out, and what the cluster then does."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources, properties_of
from ha_report.cluster.time_tolerances import LOG_LAG, QUICK_COMMAND
from ha_report.common.phrases import duration_text, listed
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import FactKind, ids_of
from ha_report.history.pending_operations import MIGRATIONS, PendingOperation
from ha_report.incidents.client_services import service_of
from ha_report.placement.after_timeout import AfterTimeout, after_timeout
from ha_report.placement.cib.operations import OnFail
from ha_report.placement.cib.options import is_on
from ha_report.placement.deadlines import Deadline, deadlines, status_time_us
from ha_report.wording.times import time_formatter
from reports.summary.answer_data import StateLine

_MAX_LINES = 2
_MAX_NAMES = 3


def deadline_lines(data: ClusterData, now_us: int | None = None) -> Iterator[StateLine]:
    """Yield a line for the first deadline on each node of `data`, stops first.  `now_us` dates a live CIB."""
    now_us = now_us or status_time_us(data)
    telling = [deadline for deadline in deadlines(data) if _is_worth_telling(deadline, now_us)]
    first_by_node: dict[str, Deadline] = {}
    for deadline in sorted(telling, key=lambda each: each.pending.operation != "stop"):
        first_by_node.setdefault(deadline.pending.node, deadline)
    untold = list(first_by_node.values())
    for _ in range(_MAX_LINES):
        if not untold:
            return
        deadline, pending = untold[0], untold[0].pending
        alike = [other for other in untold if _differs_only_in_node(data, deadline, other)]
        untold = [other for other in untold if other not in alike]
        nodes = listed(sorted(each.pending.node for each in alike), _MAX_NAMES)
        response = _response_clause(data, pending, nodes)
        facts = facts_of_resource(data, pending.resource, FactKind.RAN, FactKind.FAILED, *OUTAGES)[-1:]
        yield StateLine("doubtful", Phrase("Deadline"), _sentence(data, deadline, response, now_us), ids_of(*facts))


def _differs_only_in_node(data: ClusterData, deadline: Deadline, other: Deadline) -> bool:
    """Say whether one line can tell both `deadline` and `other`, as when a clone is starting on several nodes."""
    first, second = deadline.pending, other.pending
    if (first.resource, first.operation, deadline.timeout_ms) != (second.resource, second.operation, other.timeout_ms):
        return False
    if abs((deadline.time_us or 0) - (other.time_us or 0)) >= SECOND:
        return False
    return _response_clause(data, first, first.node) == _response_clause(data, second, first.node)


def _is_worth_telling(deadline: Deadline, now_us: int | None) -> bool:
    """Say whether the operation of `deadline` has run for a while at `now_us`, or else if its timeout is a threat."""
    pending = deadline.pending
    if pending.begin_us and now_us:
        return now_us - pending.begin_us >= QUICK_COMMAND
    if pending.operation == "stop":
        return True
    return deadline.timeout_ms is not None and pending.operation != "monitor"


def _sentence(data: ClusterData, deadline: Deadline, response: str, now_us: int | None) -> str:
    """Return when the operation of `deadline` times out, as exactly as is known, and the cluster's `response`."""
    words = {"operation": _operation_phrase(deadline.pending), "response": response}
    if deadline.timeout_ms is None:
        return Phrase("if {operation} times out, {response}. Its timeout is not known", **words)
    words["timeout"] = duration_text(deadline.timeout_ms / 1000)
    if deadline.time_us is None:
        return Phrase("if {operation} takes more than {timeout} in all, {response}", **words)
    words["time"] = time_formatter(data)(deadline.time_us)
    if now_us and now_us > deadline.time_us + LOG_LAG:
        return Phrase("{operation} was due to time out at {time}. Once it fails, {response}", **words)
    if deadline.is_from_logs:
        return Phrase(
            "{operation} times out at {time}, by its last logged timeout of {timeout}; then {response}", **words
        )
    return Phrase("{operation} times out at {time}; then {response}", **words)


def _operation_phrase(pending: PendingOperation) -> str:
    if pending.operation in MIGRATIONS:
        return Phrase("the migration of {resource}", resource=pending.resource)
    operation = "probe" if (pending.operation, pending.interval_ms) == ("monitor", 0) else pending.operation
    return Phrase("the {operation} of {resource}", operation=operation, resource=pending.resource)


def _response_clause(data: ClusterData, pending: PendingOperation, nodes: str) -> str:
    """Return what the cluster does on `nodes` after `pending` has timed out, with the other services that go down."""
    after = after_timeout(data, pending)
    words = {"resource": pending.resource, "node": nodes}
    action = _action_clause(data, pending, after, words)
    if after.is_assumed and after.lacks_fence_device:  # as far as the status shows
        return Phrase("the cluster fences {node} if it can, or else leaves {resource} blocked", **words)
    if after.is_assumed and after.response:
        action = Phrase("by default {action}", action=action)
    others, stranded = (_other_services(data, pending, names) for names in (after.interrupted, after.stranded))
    if not others:
        return action
    action = Phrase("{action}, which also takes down {services}", action=action, services=listed(others, _MAX_NAMES))
    if stranded:
        return Phrase(
            "{action}. No other node can run {services}", action=action, services=listed(stranded, _MAX_NAMES)
        )
    return action


def _other_services(data: ClusterData, pending: PendingOperation, resources: Sequence[str]) -> list[str]:
    """Return the names of the services of `resources`, except the service of the `pending` operation."""
    own = service_of(data, pending.resource)
    services = (service_of(data, name) for name in resources)
    return list(dict.fromkeys(service.name for service in services if service and service != own))


def _action_clause(data: ClusterData, pending: PendingOperation, after: AfterTimeout, words: dict[str, str]) -> str:
    """Return what the cluster does about the failure of `pending`, by the on-fail policy in `after`."""
    match after.response:
        case OnFail.FENCE_NODE if after.lacks_fence_device:
            return Phrase("{resource} stays blocked, as the cluster has no device to fence {node}", **words)
        case OnFail.FENCE_NODE:
            return Phrase("the cluster fences {node}", **words)
        case OnFail.BLOCK:
            return Phrase("{resource} stays blocked on {node} until the failure is cleared", **words)
        case OnFail.STANDBY_NODE:
            return Phrase("the cluster puts {node} in standby", **words)
        case OnFail.STOP:
            return Phrase("the cluster stops {resource} until the failure is cleared", **words)
        case OnFail.IGNORE:
            return Phrase("the cluster carries on as if it had succeeded")
        case OnFail.DEMOTE:
            return Phrase("the cluster demotes {resource} on {node}", **words)
        case OnFail.RESTART | OnFail.BAN if pending.operation != "stop":
            return _recovery_clause(data, pending, after, words)
    return Phrase("the cluster treats it as failed")


def _recovery_clause(data: ClusterData, pending: PendingOperation, after: AfterTimeout, words: dict[str, str]) -> str:
    """Return where the cluster restarts the resource of `pending`, as far as `after` tells."""
    if pending.operation in MIGRATIONS:
        return Phrase("the cluster stops {resource} on both nodes to recover it", **words)
    if after.nodes is None:
        if pending.operation == "start" and is_on(properties_of(data), "start-failure-is-fatal"):
            return Phrase("the cluster stops {resource} and bans it from {node}", **words)
        return Phrase("the cluster stops {resource} on {node} to recover it", **words)
    if pending.node in after.nodes:
        return Phrase("the cluster restarts {resource} on {node}", **words)
    if pending.resource in multi_node_resources(data):
        return Phrase("the cluster stops {resource} on {node}", **words)
    if after.nodes:
        return Phrase("the cluster stops {resource} and tries {other}", other=after.nodes[0], **words)
    return Phrase("the cluster stops {resource}, and has no node left to try", **words)
