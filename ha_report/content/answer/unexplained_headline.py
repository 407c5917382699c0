"""Builds the headline for failed operations that no rule reports as an error."""

from collections.abc import Sequence
from datetime import timedelta

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence, FailedOperation
from ha_report.cluster.time_tolerances import ROUNDING, USUAL_AGENT_RUN
from ha_report.content.event_importance import event_table_of
from ha_report.translation import Phrase
from reports.content.event_table import EventRow, EventTable
from reports.summary.summary_data import FailureGroup, Verdict
from reports.text.formatting import message_text, operation_text, result_text

NO_EXPLANATION = Phrase("No rule in ha-report explains this yet. The log lines about the failure are the best lead.")
MAX_LINES = 4  # of evidence where no rule knows the cause
RESULT_KIND = "operation-result"
FAILURE_TEMPLATES = {
    "start": "{resource} failed to start on {node}",
    "stop": "{resource} failed to stop on {node}",
    "promote": "{resource} failed to promote on {node}",
    "demote": "{resource} failed to demote on {node}",
    "migrate_to": "{resource} failed to migrate away from {node}",
    "migrate_from": "{resource} failed to migrate to {node}",
    "reload": "{resource} failed to reload on {node}",
}
DEFAULT_FAILURE_TEMPLATE = "{resource} failed its {operation} on {node}"


def failures_verdict(data: ClusterData, failure_groups: Sequence[FailureGroup]) -> Verdict:
    """Return the first failure and the number of the others, where no rule knows the cause."""
    other_failures = sum(group.count for group in failure_groups[1:])
    sentence = failure_text(failure_groups[0])
    if other_failures:
        sentence = Phrase.counted(
            "{failure}; {count} other operation failed too",
            "{failure}; {count} other operations failed too",
            other_failures,
            failure=sentence,
        )
    return Verdict(
        sentence=sentence,
        severity="error",
        confidence=None,
        cause=NO_EXPLANATION,
        finding=None,
        evidence=lines_about_failure(failure_groups[0].first, event_table_of(data)),
    )


def failure_text(group: FailureGroup) -> str:
    """Return "r_ip failed to start on node02 3 times: error (rc 1), exit reason: no nic"."""
    failed = group.first
    what = Phrase(
        FAILURE_TEMPLATES.get(failed.operation, DEFAULT_FAILURE_TEMPLATE),
        resource=failed.resource,
        operation=operation_text(failed.operation, failed.interval_ms),
        node=failed.node or Phrase("an unknown node"),
    )
    if group.count > 1:
        what = Phrase("{failure} {count} times", failure=what, count=f"{group.count:,}")
    if not group.exit_reasons:
        return Phrase("{failure}: {result}", failure=what, result=result_text(failed))
    reason = group.exit_reasons[0]
    return Phrase("{failure}: {result}, exit reason: {reason}", failure=what, result=result_text(failed), reason=reason)


def lines_about_failure(failed: FailedOperation, events: EventTable) -> tuple[Evidence, ...]:
    """Return the agent's errors about a failure, then the lines of the cluster, its result last.

    Where no rule knows the cause, these lines are the best lead there is.
    """
    wanted = set(failed.sources)
    rows: dict[str, EventRow] = {}  # by message: of copies in several logs the longest is kept
    errors = (number for number, severity in enumerate(events.severity) if severity == "error")
    for row in map(events.row, sorted({*events.numbers_at(wanted), *errors})):
        if row.source in wanted or is_error_before(failed, row):
            message = message_text(row.text)
            rows[message] = max(rows.get(message, row), row, key=lambda copy: len(copy.text))
    ordered = sorted(rows.values(), key=lambda row: not row.kind.startswith("agent"))
    results = [row for row in ordered if row.kind == RESULT_KIND][:1]
    ordered = [*[row for row in ordered if row.kind != RESULT_KIND][: MAX_LINES - len(results)], *results]
    return tuple(Evidence(row.source.file, row.source.line, row.text) for row in ordered)


def is_error_before(failed: FailedOperation, row: EventRow) -> bool:
    """Return whether a row is an error about the same resource on the same node, shortly before the failure."""
    if row.severity != "error" or row.resource != failed.resource or row.node != failed.node:
        return False
    return (
        row.time is not None
        and failed.time is not None
        and -timedelta(microseconds=ROUNDING) <= failed.time - row.time <= timedelta(microseconds=USUAL_AGENT_RUN)
    )
