"""Chooses the headline of the report: what failed, where and why, or that no failure was found."""

from collections.abc import Sequence
from datetime import timedelta

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import LONG_AGO
from ha_report.content.answer.healthy_headline import (
    fail_count_sentences,
    no_failure_verdict,
    snapshot_problem_sentences,
)
from ha_report.history.last_state import is_node_up
from ha_report.history.service_state_model import ServiceState
from ha_report.incidents.story.outdated import is_outdated
from ha_report.results.finding import Depth, Finding, Topic
from ha_report.times import instant
from reports.summary.summary_data import FailureGroup, Verdict


def verdict_of(
    data: ClusterData,
    findings: Sequence[Finding],
    failure_groups: Sequence[FailureGroup],
    state: ServiceState,
) -> Verdict:
    """Return the first finding as the verdict, unless it is only advice, old, or a remark on a healthy cluster."""
    outdated = [finding for finding in findings if is_outdated(data, finding)]
    recent = [finding for finding in findings if finding not in outdated]
    if any(finding.severity == "error" for finding in recent):
        return finding_verdict(recent[0])
    old_records = [finding for finding in recent if finding.claim.topic == Topic.OLD_RECORD]
    explained = {(finding.resource, finding.node) for finding in (*old_records, *outdated)}
    current = [group for group in failure_groups if (group.first.resource, group.first.node) not in explained]
    if current:
        from ha_report.content.answer.unexplained_headline import failures_verdict  # noqa: PLC0415 - a rule nearly always has a finding

        return failures_verdict(data, current)
    problems = [*snapshot_problem_sentences(data), *fail_count_sentences(data, explained)]
    no_failure = no_failure_verdict(data, recent, state, problems)
    if not recent or recent[0].claim.depth == Depth.ADVICE:
        return no_failure
    first = recent[0]
    is_node_down = first.node in {node.name for node in state.members.down}
    is_noteworthy = not (no_failure.is_healthy or problems or is_old_notice(data, first))
    status_lists_old_failure = failure_groups and any(finding.claim.over_us is None for finding in old_records)
    makes_headline = first.severity == "warning" or is_node_down or is_noteworthy or status_lists_old_failure
    return finding_verdict(first) if makes_headline else no_failure


def is_old_notice(data: ClusterData, finding: Finding) -> bool:
    """Return whether a finding is a mere notice on a node that is up, from long before the end of the files."""
    end_us = data.window_us[1]
    if finding.severity != "notice" or finding.time is None or end_us is None:
        return False
    if not finding.node or not is_node_up(data, finding.node):
        return False
    return instant(end_us) - finding.time > timedelta(microseconds=LONG_AGO)


def finding_verdict(finding: Finding) -> Verdict:
    """Return a finding as the verdict."""
    confidence = None if finding.claim.lacks_cause else finding.confidence
    return Verdict(
        sentence=finding.title,
        severity=finding.severity,
        confidence=confidence,
        cause=finding.cause,
        finding=finding,
        evidence=finding.evidence,
    )


def older_failures(data: ClusterData, findings: Sequence[Finding], verdict: Verdict) -> tuple[Finding, ...]:
    """Return the failures from before the logs, which only a status output or the CIB still records."""
    by_resource_and_node: dict[tuple[str | None, str | None], Finding] = {}  # one for each resource and node
    for finding in findings:
        is_failure = finding.severity == "error" or finding.claim.topic == Topic.OLD_RECORD
        if is_failure and finding is not verdict.finding and is_outdated(data, finding):
            by_resource_and_node.setdefault((finding.resource, finding.node), finding)
    return tuple(by_resource_and_node.values())
