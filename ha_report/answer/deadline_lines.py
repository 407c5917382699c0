"""Builds the state lines that say when a pending operation times out, and what the cluster then does."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import duration_text, listed
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import FactKind, ids_of
from ha_report.incidents.deadline_records import DeadlineRecord, Reaction, deadline_records
from ha_report.wording.times import time_formatter
from reports.summary.answer_data import StateLine

_MAX_LINES = 2
_MAX_NAMES = 3


def deadline_lines(data: ClusterData, now_us: int | None = None) -> Iterator[StateLine]:
    """Yield a line for the first deadline on each node of `data`, stops first.  `now_us` dates a live CIB."""
    for deadline in deadline_records(data, now_us)[:_MAX_LINES]:
        facts = facts_of_resource(data, deadline.resource, FactKind.RAN, FactKind.FAILED, *OUTAGES)[-1:]
        yield StateLine("doubtful", Phrase("Deadline"), _sentence(data, deadline), ids_of(*facts))


def _sentence(data: ClusterData, deadline: DeadlineRecord) -> str:
    """Return when the operation of `deadline` times out, as exactly as is known, and the cluster's response."""
    words = {"operation": _operation_phrase(deadline), "response": _response_clause(deadline)}
    if deadline.timeout_ms is None:
        return Phrase("if {operation} times out, {response}. Its timeout is not known", **words)
    words["timeout"] = duration_text(deadline.timeout_ms / 1000)
    if deadline.time_us is None:
        return Phrase("if {operation} takes more than {timeout} in all, {response}", **words)
    words["time"] = time_formatter(data)(deadline.time_us)
    if deadline.is_overdue:
        return Phrase("{operation} was due to time out at {time}. Once it fails, {response}", **words)
    if deadline.is_timeout_from_logs:
        return Phrase(
            "{operation} times out at {time}, by its last logged timeout of {timeout}; then {response}", **words
        )
    return Phrase("{operation} times out at {time}; then {response}", **words)


def _operation_phrase(deadline: DeadlineRecord) -> str:
    if deadline.operation == "migration":
        return Phrase("the migration of {resource}", resource=deadline.resource)
    return Phrase("the {operation} of {resource}", operation=deadline.operation, resource=deadline.resource)


def _response_clause(deadline: DeadlineRecord) -> str:
    """Return what the cluster does after the timeout, with the other services that go down."""
    action, after = _reaction_clause(deadline), deadline.aftermath
    if after.is_default:
        action = Phrase("by default {action}", action=action)
    if not after.interrupted:
        return action
    others = listed(after.interrupted, _MAX_NAMES)
    action = Phrase("{action}, which also takes down {services}", action=action, services=others)
    if after.stranded:
        stranded = listed(after.stranded, _MAX_NAMES)
        return Phrase("{action}. No other node can run {services}", action=action, services=stranded)
    return action


def _reaction_clause(deadline: DeadlineRecord) -> str:
    words = {"resource": deadline.resource, "node": listed(deadline.nodes, _MAX_NAMES)}
    return {
        Reaction.FENCE: Phrase("the cluster fences {node}", **words),
        Reaction.FENCE_IF_ABLE: Phrase(
            "the cluster fences {node} if it can, or else leaves {resource} blocked", **words
        ),
        Reaction.BLOCK_WITHOUT_DEVICE: Phrase(
            "{resource} stays blocked, as the cluster has no device to fence {node}", **words
        ),
        Reaction.BLOCK: Phrase("{resource} stays blocked on {node} until the failure is cleared", **words),
        Reaction.STANDBY: Phrase("the cluster puts {node} in standby", **words),
        Reaction.STOP_UNTIL_CLEARED: Phrase("the cluster stops {resource} until the failure is cleared", **words),
        Reaction.IGNORE: Phrase("the cluster carries on as if it had succeeded"),
        Reaction.DEMOTE: Phrase("the cluster demotes {resource} on {node}", **words),
        Reaction.STOP_ON_BOTH_NODES: Phrase("the cluster stops {resource} on both nodes to recover it", **words),
        Reaction.BAN: Phrase("the cluster stops {resource} and bans it from {node}", **words),
        Reaction.RECOVER: Phrase("the cluster stops {resource} on {node} to recover it", **words),
        Reaction.RESTART: Phrase("the cluster restarts {resource} on {node}", **words),
        Reaction.STOP_INSTANCE: Phrase("the cluster stops {resource} on {node}", **words),
        Reaction.MOVE: Phrase(
            "the cluster stops {resource} and tries {other}", other=deadline.aftermath.next_node or "", **words
        ),
        Reaction.STOP_WITHOUT_SPARE: Phrase("the cluster stops {resource}, and has no node left to try", **words),
        Reaction.RECORD_FAILURE: Phrase("the cluster treats it as failed"),
    }[deadline.aftermath.reaction]
