"""Builds the summary: the data for the short outputs, which the full report extends."""

from collections.abc import Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import FailedOperation, base_name
from ha_report.content.answer.headline import verdict_of
from ha_report.content.answer.healthy_headline import has_logs
from ha_report.content.answer.remaining_risks import (
    pressing_findings,
    remaining_risk_lines,
    resources_without_replica,
)
from ha_report.content.answer.state_lines import state_lines_of
from ha_report.content.answer.told_incident import incident_verdict, overlooked_incident, told_incident, with_fault
from ha_report.content.node_cards import node_names
from ha_report.history.last_state import is_down_now, resource_location
from ha_report.history.service_state import down_resources
from ha_report.history.service_state_model import FailingDaemon, ServiceState
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.incidents.their_findings import findings_by_number, findings_in
from ha_report.logs.lines.line_map import in_original_lines
from ha_report.results.finding import Finding
from ha_report.times import utc
from reports.summary.summary_data import FailureGroup, StateLine, Summary, Verdict


def build_summary(
    data: ClusterData,
    findings: Sequence[Finding],
    *,
    version: str,
    quotes: bool = True,
    chosen: Incident | None = None,
) -> Summary:
    """Return the summary of `findings`, which are ranked with the root cause first.

    If `quotes` is false, the evidence lines are not put in display order.
    """
    shown = findings_in(data, findings, chosen) if chosen else findings
    summary = base_summary(data, shown, version, chosen, findings)
    if quotes:
        from ha_report.content.proof_lines import proofs_of  # noqa: PLC0415 - a plugin quotes no line

        summary.proofs = proofs_of(data, shown, summary.verdict)
    return in_original_lines(summary, data.line_maps)


def base_summary(
    data: ClusterData,
    findings: Sequence[Finding],
    version: str,
    chosen: Incident | None = None,
    all_findings: Sequence[Finding] = (),
) -> Summary:
    """Return the summary without proofs; its line numbers are not yet mapped back to the original files.

    With `chosen`, the current state also needs `all_findings`: those of all incidents.
    """
    begin, end = data.window_us
    window, state = (utc(begin), utc(end)), present_state(data)
    if state.has_status:
        state = state._replace(failing_daemons=_failing_daemons(all_findings or findings))
    told = chosen
    if chosen:
        verdict = incident_verdict(data, chosen, findings)
    else:
        verdict, told = _overall_verdict(data, findings, state)
    return Summary(
        version=version,
        zone=data.zone,
        window=window,
        state_lines=state_lines_for(data, state, verdict, told),
        state=state,
        verdict=verdict,
        cluster=data.cluster,
        node_names=frozenset(node_names(data)),
        findings=tuple(findings),
        proofs={},
        told=told.number if told else None,
        risk_lines=remaining_risk_lines(data, state, told),
        pressing_findings=pressing_findings(findings, verdict),
        running_by_resource=_running_by_resource(data),
    )


def _overall_verdict(
    data: ClusterData, findings: Sequence[Finding], state: ServiceState
) -> tuple[Verdict, Incident | None]:
    """Return the headline on the whole period, and the incident that it tells."""
    verdict = verdict_of(data, findings, group_failures(data.failed_operations), state)
    if told := overlooked_incident(data, verdict, state):
        return incident_verdict(data, told, findings_by_number(data, findings).get(told.number, ())), told
    if told := told_incident(data, verdict):
        verdict = with_fault(data, verdict, told, findings_by_number(data, findings).get(told.number, ()))
    return verdict, told


def state_lines_for(
    data: ClusterData, state: ServiceState, verdict: Verdict, told: Incident | None
) -> tuple[StateLine, ...]:
    """Return the lines above a headline."""
    answer = state_lines_of(
        data,
        state,
        has_failures=bool(data.failed_operations or verdict.finding or told),
        is_healthy=verdict.is_healthy,
        is_sure=not runs_where_it_failed(data, verdict),
        has_logs=has_logs(data),
        told=told,
        has_reminder=verdict.reminder is not None or (verdict.is_healthy and _has_risk(data, state)),
    )
    return *answer, *(StateLine("source", None, caveat) for caveat in data.caveats)


def _has_risk(data: ClusterData, state: ServiceState) -> bool:
    """Say whether no replica could take over, which leaves something to do even in a healthy cluster."""
    return state.has_status and bool(resources_without_replica(data))


def _failing_daemons(findings: Sequence[Finding]) -> tuple[FailingDaemon, ...]:
    daemons = (
        FailingDaemon(finding.claim.still_reported_by, finding.node)
        for finding in findings
        if finding.claim.still_reported_by and finding.node and finding.severity == "error"
    )
    return tuple(dict.fromkeys(daemons))


def _running_by_resource(data: ClusterData) -> tuple[tuple[str, bool], ...]:
    names = {base_name(instance.id) for instance in data.resources} | down_resources(data)
    return tuple((name, not is_down) for name in sorted(names) if (is_down := is_down_now(data, name)) is not None)


def runs_where_it_failed(data: ClusterData, verdict: Verdict) -> bool:
    """Return whether the resource of the leading error is running on the node where it failed, with the trouble not over."""
    finding = verdict.finding
    if finding is None or finding.severity != "error" or finding.resource is None or finding.claim.over_us:
        return False
    return finding.node in resource_location(data, finding.resource).running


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
