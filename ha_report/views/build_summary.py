"""Builds the summary: the data for the short outputs, which the full report extends."""

from collections.abc import Iterable, Sequence

from ha_report.answer.build_answer import short_answer, whole_answer
from ha_report.answer.subject import Question
from ha_report.answer.subject_choice import choose_subject
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.line_map import in_original_lines
from ha_report.cluster.model.core import FailedOperation, base_name
from ha_report.cluster.model.service_state import FailingDaemon, ServiceState
from ha_report.common.times import utc
from ha_report.incidents.input_record import input_record
from ha_report.incidents.present_state import present_state
from ha_report.incidents.service_state import service_state
from ha_report.incidents.their_findings import findings_in
from ha_report.results.finding import Finding
from reports.summary.answer_data import Answer
from reports.summary.summary_data import FailureGroup, Summary
lazy from ha_report.answer.proof_lines import proofs_of

ANY_INCIDENT = Question()


def build_summary(
    data: ClusterData,
    findings: Sequence[Finding],
    *,
    version: str,
    is_short: bool = False,
    question: Question = ANY_INCIDENT,
) -> Summary:
    """Return the summary of `findings`.  If it `is_short`, it has neither events nor steps nor proofs."""
    state = state_of(data, findings)
    choice = choose_subject(data, findings, state, question)
    answer = (short_answer if is_short else whole_answer)(data, choice, findings, state)
    summary = summary_of(data, shown_findings(data, findings, question), state, answer, version)
    if not is_short:
        summary.proofs = proofs_of(data, answer.findings, answer.headline)
    return in_original_lines(summary, data.line_maps)


def shown_findings(data: ClusterData, findings: Sequence[Finding], question: Question) -> Sequence[Finding]:
    """Return the findings that a report lists: all, or those of the incident that was asked for."""
    return findings_in(data, findings, question.incident) if question.incident else findings


def state_of(data: ClusterData, findings: Sequence[Finding]) -> ServiceState:
    """Return the state at the end of the files, with the daemons that keep reporting errors."""
    state = service_state(data)
    return state._replace(failing_daemons=_failing_daemons(findings)) if state.has_status else state


def summary_of(
    data: ClusterData, findings: Sequence[Finding], state: ServiceState, answer: Answer, version: str
) -> Summary:
    """Return the summary without proofs; its line numbers are not yet mapped back to the original files."""
    begin, end = data.window_us
    return Summary(
        version=version,
        zone=data.zone,
        window=(utc(begin), utc(end)),
        state=state,
        answer=answer,
        cluster=data.cluster,
        node_names=frozenset(input_record(data).node_names),
        findings=tuple(findings),
        proofs={},
        running_by_resource=_running_by_resource(data),
    )


def _failing_daemons(findings: Sequence[Finding]) -> tuple[FailingDaemon, ...]:
    daemons = (
        FailingDaemon(finding.claim.at_end.still_reported_by, finding.node)
        for finding in findings
        if finding.claim.at_end.still_reported_by and finding.node and finding.severity == "error"
    )
    return tuple(dict.fromkeys(daemons))


def _running_by_resource(data: ClusterData) -> tuple[tuple[str, bool], ...]:
    present = present_state(data)
    names = {base_name(instance.id) for instance in data.resources} | present.down
    return tuple((name, not is_down) for name in sorted(names) if (is_down := present.is_down(name)) is not None)


def group_failures(failed_operations: Iterable[FailedOperation]) -> tuple[FailureGroup, ...]:
    """Return one group for each node, resource, operation and result, in order of their first failure.

    A monitor that fails every ten seconds for an hour is one fact, not 360.
    """
    groups: dict[tuple[object, ...], list[FailedOperation]] = {}
    for failed in failed_operations:
        key = (failed.node, failed.resource, failed.operation, failed.interval_ms, failed.rc, failed.status)
        groups.setdefault(key, []).append(failed)
    return tuple(map(_failure_group, groups.values()))


def _failure_group(failures: list[FailedOperation]) -> FailureGroup:
    """Return failures that differ only in time, call and exit reason as a group."""
    times = [failed.time for failed in failures if failed.time]
    return FailureGroup(
        first=failures[0],
        count=len(failures),
        last_time=max(times, default=None),
        exit_reasons=tuple(dict.fromkeys(failed.exit_reason for failed in failures if failed.exit_reason)),
        sources=tuple(dict.fromkeys(source for failed in failures for source in failed.sources)),
    )
