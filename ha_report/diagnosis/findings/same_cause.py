"""Says which failures of a resource have the same cause, and so share a finding."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.diagnosis.cause import CauseKind, Decision
from ha_report.history.operations.failure_wording import reported_reason
from ha_report.history.operations.folded_failures import is_result_logged
from ha_report.knowledge.confidence import CERTAIN
from ha_report.logs.lines.message_form import is_mentioned
from ha_report.results.claim import Basis


def group_by_cause(data: ClusterData, decisions: Iterable[Decision]) -> list[list[Decision]]:
    """Group the decisions by cause, since two nodes can fail for different reasons."""
    groups: list[list[Decision]] = []
    for decision in sorted(decisions, key=lambda decision: decision.row is None):
        for group in groups:
            if all(_have_same_cause(data, decision, other) for other in group):
                group.append(decision)
                break
        else:
            groups.append([decision])
    return groups


def _have_same_cause(data: ClusterData, first: Decision, second: Decision) -> bool:
    """Say whether two failures have the same cause.

    A failure with an unknown message matches any failure with the same return code. A systemd unit always fails with
    the same code, so units are compared by their decisions.
    """
    if {CauseKind.INSTANCE, CauseKind.WAIT} & {first.cause.kind, second.cause.kind}:
        return first.cause.key == second.cause.key
    are_on_two_nodes = first.trouble.node != second.trouble.node
    is_unit_on_two_nodes = unit_name(first.trouble.agent) is not None and are_on_two_nodes
    are_both_probed = first.cause.kind is CauseKind.PROBE and second.cause.kind is CauseKind.PROBE
    are_both_proved = _is_proved_by_probe(first) and _is_proved_by_probe(second)
    if are_both_proved or (is_unit_on_two_nodes and are_both_probed):
        return first.cause.key == second.cause.key
    is_one_proved = _is_proved_by_probe(first) or _is_proved_by_probe(second)
    is_only_one_explained = first.cause.basis.names_cause != second.cause.basis.names_cause
    if is_unit_on_two_nodes and (is_one_proved or is_only_one_explained):
        return first.trouble.node in second.cause.also_on or second.trouble.node in first.cause.also_on
    if are_on_two_nodes and _quote_different_reasons(first, second):
        return False
    if _did_not_log_reason(data, first, second) or _did_not_log_reason(data, second, first):
        return False
    if first.row and second.row:
        return first.row.key == second.row.key
    have_no_reason = not (first.row or second.row or first.reason or second.reason)
    return have_no_reason or first.trouble.rc == second.trouble.rc


def _is_proved_by_probe(decision: Decision) -> bool:
    return decision.cause.kind is CauseKind.PROBE and decision.cause.confidence == CERTAIN


def _did_not_log_reason(data: ClusterData, silent: Decision, other: Decision) -> bool:
    """Say whether a node's own log has its failure, but nothing like the message that is all we know of another node's."""
    failure = silent.trouble.failure
    if failure is None or silent.trouble.node == other.trouble.node:
        return False
    is_only_quoted = other.reason is not None and other.cause.basis is Basis.QUOTED
    if not is_only_quoted or silent.reason or silent.row:
        return False
    # The rule's offer is for all nodes, so it may quote the other one.
    return reported_reason(data, failure) is None and is_result_logged(data, failure)


def _quote_different_reasons(first: Decision, second: Decision) -> bool:
    """Say whether two agents each gave a reason of their own that no row or probe unites."""
    if (first.row and second.row) or not (first.reason and second.reason):
        return False
    reasons = first.reason.words, second.reason.words
    recorded = {side.trouble.failure.reason for side in (first, second) if side.trouble.failure}
    if len(recorded) == 1 and not recorded.isdisjoint(reasons):
        return False  # both have that exit reason, and only one node's log adds to it
    nodes = [str(side.trouble.node) for side in (first, second)]
    return not (is_mentioned(reasons[0], reasons[1], *nodes) or is_mentioned(reasons[1], reasons[0], *nodes))
