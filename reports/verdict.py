"""The headline of the report: what failed, where and why; or that nothing failed, and how far the data can show that."""

from __future__ import annotations

from datetime import timedelta
from itertools import chain
from typing import TYPE_CHECKING

from ha_report.incident.chapters import is_outdated
from ha_report.incident.failure_wording import UNKNOWN_WAIT
from ha_report.incident.history.last_state import is_node_up, whereabouts
from ha_report.incident.lost_nodes import UNKNOWN_FAULT
from ha_report.incident.model import Evidence
from ha_report.times import instant
from ha_report.translation import Phrase
from reports.formatting import failure_text, list_text, message_text
from reports.no_failure import counted_failures, no_failure_verdict, not_running, snapshot_problems
from reports.report_data import ADVICE, NOT_STARTED, STILL_LISTED, EventRow, FailureGroup, Verdict

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from ha_report.incident.finding import Finding
    from ha_report.incident.history.service_state import ServiceState
    from ha_report.incident.incident import Incident
    from ha_report.incident.model import FailedOperation

UNKNOWN = Phrase("No rule of ha-report knows the cause yet. The log lines about the failure are the best lead.")

COULD_NOT_START = "could not start"  # in the titles of findings on failed starts
MINOR = ADVICE | {STILL_LISTED, "log-gap", "rate-limited"}  # rules on risks, old entries and missing lines
UNEXPLAINED_FAILURE = "unexplained"  # the rule for failures that no other rule explains
SHOWN_FAILED = "shown-failed"  # the rule for failures whose reason is not in the files
UNEXPLAINED = "unexplained-errors"  # the rule that quotes errors of unknown meaning
MOST_LINES = 4  # of evidence where no rule knows the cause
AGENT_TIME = timedelta(seconds=10)  # an agent logs its errors during the operation, which seldom takes longer
ROUNDING = timedelta(seconds=1)  # the time of a failure may come from a source without fractions
LONG_AGO = timedelta(days=1)
RESULT = "operation-result"


def verdict_of(
    incident: Incident,
    findings: Sequence[Finding],
    failure_groups: Sequence[FailureGroup],
    event_rows: Sequence[EventRow],
    state: ServiceState,
) -> Verdict:
    """Return the verdict from the first of these that exists: an error finding, failed operations, what is stopped or away, other errors."""
    outdated = [finding for finding in findings if is_outdated(incident, finding)]
    recent = [finding for finding in findings if finding not in outdated]
    errors = [finding for finding in recent if finding.severity == "error"]
    if errors:
        return error_verdict(incident, errors[0])
    over = [finding for finding in recent if finding.rule == STILL_LISTED]
    explained = {(finding.resource, finding.node) for finding in (*over, *outdated)}
    current = [group for group in failure_groups if (group.first.resource, group.first.node) not in explained]
    if current:
        return failures_verdict(current, event_rows)
    if failure_groups and over:
        return finding_verdict(over[0])
    reasons = chain(stopped_verdicts(incident, recent), away_verdicts(recent, state), unexplained_verdicts(recent))
    problems = [*snapshot_problems(incident), *counted_failures(incident, explained)]
    return next(reasons, None) or notable_verdict(
        [finding for finding in recent if not is_long_over(incident, finding)],
        problems,
        no_failure_verdict(incident, recent, event_rows, state, problems),
    )


def is_long_over(incident: Incident, finding: Finding) -> bool:
    """Return whether a finding is a mere notice on a node that is up, from long before the end of the files."""
    if finding.severity != "notice" or finding.time is None or not is_node_up(incident, finding.node or ""):
        return False
    return instant(incident.window_us[1] or 0) - finding.time > LONG_AGO


def notable_verdict(findings: Sequence[Finding], problems: Sequence[str], no_failure: Verdict) -> Verdict:
    """Return the first finding on what happened, as it says more than `no_failure`, unless the cluster is healthy."""
    found = next((finding for finding in findings if finding.rule not in MINOR), None)
    if found is None or no_failure.is_healthy:
        return no_failure
    says_more = found.severity == "warning" or not problems
    return finding_verdict(found) if says_more else no_failure


def stopped_verdicts(incident: Incident, findings: Sequence[Finding]) -> Iterator[Verdict]:
    """Yield the findings that explain why a resource is stopped that should run, then those on what the cluster cannot recover."""
    down, _ = not_running(incident)
    warnings = [finding for finding in findings if finding.severity == "warning" and finding.rule not in ADVICE]
    yield from (finding_verdict(finding) for finding in warnings if finding.resource in down)
    yield from (finding_verdict(finding) for finding in warnings if finding.rule == NOT_STARTED)


def away_verdicts(findings: Sequence[Finding], state: ServiceState) -> Iterator[Verdict]:
    """Yield the findings that explain why a node is down, such as a clean shutdown."""
    down = {node.name for node in state.members.down}
    return (finding_verdict(finding) for finding in findings if finding.node in down and finding.rule not in ADVICE)


def unexplained_verdicts(findings: Sequence[Finding]) -> Iterator[Verdict]:
    """Yield the errors that nobody explains: above them "No failed operation found" would calm people down."""
    return (finding_verdict(finding) for finding in findings if finding.rule == UNEXPLAINED)


def error_verdict(incident: Incident, finding: Finding) -> Verdict:
    """Return an error as the verdict; of a resource that only failed to start on one more node, it says first where it runs."""
    verdict = finding_verdict(finding)
    running = whereabouts(incident, finding.resource).running if finding.resource and finding.node else ()
    if not running or finding.node in running:
        return verdict
    return verdict._replace(sentence=with_place(verdict.sentence, list_text(list(running))))


def with_place(title: str, nodes: str) -> str:
    """Return a title such as "web could not start on node02: ..." as "web runs on node01, but could not start on node02: ..."."""
    if not isinstance(title, Phrase):
        return title
    if title.template is None:
        return Phrase.joined([with_place(title.parts[0], nodes), *title.parts[1:]], title.gap)
    if title.words.get("attempted") != COULD_NOT_START or title.number is not None:
        return title
    attempted = Phrase("runs on {nodes}, but could not start", nodes=nodes)
    return Phrase(title.template, **{**title.words, "attempted": attempted})


def finding_verdict(finding: Finding) -> Verdict:
    """Return a finding as the verdict."""
    confidence = None if has_open_cause(finding) else finding.confidence
    return Verdict(finding.title, finding.severity, confidence, finding.cause, finding, finding.evidence)


def has_open_cause(finding: Finding) -> bool:
    """Return whether a finding is sure of a failure, but not of its cause."""
    named = finding.rule not in (UNEXPLAINED_FAILURE, SHOWN_FAILED)
    return not named or UNKNOWN_FAULT in finding.title or UNKNOWN_WAIT in finding.cause


def failures_verdict(failure_groups: Sequence[FailureGroup], event_rows: Sequence[EventRow]) -> Verdict:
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
    return Verdict(sentence, "error", None, UNKNOWN, None, lines_about(failure_groups[0].first, event_rows))


def lines_about(failed: FailedOperation, event_rows: Sequence[EventRow]) -> tuple[Evidence, ...]:
    """Return the agent's errors about a failure, then the lines of the cluster, its result last.

    Where no rule knows the cause, these lines are the best lead there is.
    """
    wanted = set(failed.sources)
    rows: dict[str, EventRow] = {}  # by message: of copies in several logs the longest is kept
    for row in event_rows:
        if row.source in wanted or is_error_before(failed, row):
            message = message_text(row.text)
            rows[message] = max(rows.get(message, row), row, key=lambda copy: len(copy.text))
    ordered = sorted(rows.values(), key=lambda row: not row.kind.startswith("agent"))
    results = [row for row in ordered if row.kind == RESULT][:1]
    ordered = [*[row for row in ordered if row.kind != RESULT][: MOST_LINES - len(results)], *results]
    return tuple(Evidence(row.source.file, row.source.line, row.text) for row in ordered)


def is_error_before(failed: FailedOperation, row: EventRow) -> bool:
    """Return whether a row is an error about the same resource on the same node, shortly before the failure."""
    if row.severity != "error" or row.resource != failed.resource or row.node != failed.node:
        return False
    return row.time is not None and failed.time is not None and -ROUNDING <= failed.time - row.time <= AGENT_TIME
