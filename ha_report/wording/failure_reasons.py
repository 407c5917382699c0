"""Finds the reason that an agent or systemd gave for a failure, for sentences that quote it."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_failures import failures_by_fact
from ha_report.facts.specifics import FailureMode, Operation
from ha_report.history.nodes.ended_units import exit_since_last_monitor
from ha_report.history.operations.failure_wording import reported_reason
from ha_report.history.operations.folded_failures import lines_of_agent
from ha_report.history.operations.model import Failure
from ha_report.logs.lines.agent_lines import agent_message

_SIGNAL = lazy_compile(r"(?:killed|dumped), status=\d+/([A-Z][A-Z\d]+)")
_USAGE = lazy_compile(r"\s*-{1,2}\w")  # the usage of a command that the agent called with wrong options


def common_reason(data: ClusterData, facts: Sequence[Fact]) -> str | None:
    """Return the reason that the agents gave for failures, if it is the same for all."""
    if facts[0].kind is not FactKind.FAILED or facts[0].failure_mode in (
        FailureMode.NOT_RUNNING,
        FailureMode.TIMED_OUT,
    ):
        return None
    reasons = {_reason(data, failures_by_fact(data)[fact.id]) if fact.resource else fact.reason for fact in facts}
    return reasons.pop() if len(reasons) == 1 else None


def with_fatal_signal(data: ClusterData, text: Phrase, failure: Fact) -> Phrase:
    """Add to the sentence on a single failed monitor the signal that had ended its systemd unit, if any had."""
    is_found_stopped = failure.operation is Operation.MONITOR and failure.failure_mode is FailureMode.NOT_RUNNING
    if not (is_found_stopped and failure.occurrences == 1 and failure.resource and failure.time_us):
        return text
    end = exit_since_last_monitor(data, failure.resource, failure.node, failure.time_us)
    if end is None or (signal := _SIGNAL.fullmatch(end.reason_text)) is None:
        return text
    return Phrase("{what}: its process had been killed by {signal}", what=text, signal=f"SIG{signal[1]}")


def _reason(data: ClusterData, failure: Failure) -> str | None:
    reason = reported_reason(data, failure)
    if reason and _USAGE.match(reason):
        texts = [agent_message(event).rstrip(".") for event in lines_of_agent(data, failure)]
        return next((text for text in reversed(texts) if text and not _USAGE.match(text)), None)
    return reason
