"""Finds the warnings of an agent that cannot be the cause, because it went on and failed for a reason of its own."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Source
from ha_report.common.message_clarity import Clarity, clarity, reports_result_or_reaction
from ha_report.diagnosis.symptom_match import symptom_in_messages
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.history.operations.failure_wording import only_says_failed
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.logs.lines.message_form import is_mentioned


@per_cluster
def outranked_warnings(_data: ClusterData, trouble: Trouble) -> frozenset[Source]:
    """Return the lines of the agent's warnings, unless they may explain a reason that only restates the failure."""
    warnings = [event for event in trouble.reports if event.kind == "agent-warning"]
    if not warnings or trouble.kind is not TroubleKind.OPERATION or trouble.timed_out:
        return frozenset()
    errors = (agent_message(event) for event in trouble.reports if event.kind == "agent-error")
    given = (*trouble.reasons, *(error for error in errors if clarity(error) >= Clarity.REASON))
    reasons = [reason for reason in dict.fromkeys(given) if not _restates(trouble, reason)]
    if not reasons:
        return frozenset()
    others = (event for event in warnings if not is_mentioned(agent_message(event), reasons[0]))
    return frozenset(Source(event.file, event.line) for event in others)


def _restates(trouble: Trouble, reason: str) -> bool:
    if known := symptom_in_messages(trouble.agent, [reason], trouble.operation, trouble.rc):
        return known.symptom.restates
    return only_says_failed(reason) or (reports_result_or_reaction(reason) and clarity(reason) < Clarity.TROUBLE)
