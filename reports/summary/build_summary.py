"""Builds the summary: the data for the short outputs, which the full report extends."""

from collections.abc import Iterable, Sequence

from ha_report.cluster.cluster_data import Incident
from ha_report.cluster.model.core import FailedOperation, base_name
from ha_report.history.last_state import is_down_now, resource_location
from ha_report.history.service_state import ServiceState, down_resources
from ha_report.incidents.model import Disruption
from ha_report.incidents.their_findings import findings_in
from ha_report.logs.lines.line_map import in_original_lines
from ha_report.placement.intended_stops import present_state
from ha_report.results.finding import Finding
from ha_report.times import utc
from reports.content.node_cards import node_names
from reports.summary.headline import verdict_of
from reports.summary.healthy_headline import has_logs
from reports.summary.remaining_risks import other_causes, remaining_risk_lines
from reports.summary.state_lines import state_lines_of
from reports.summary.summary_data import FailureGroup, StateLine, Summary, Verdict
from reports.summary.told_incident import disruption_verdict, told_disruption


def build_summary(
    incident: Incident,
    findings: Sequence[Finding],
    *,
    version: str,
    quotes: bool = True,
    chosen: Disruption | None = None,
) -> Summary:
    """Return the summary of `findings`, which are ranked with the root cause first.

    If `quotes` is false, the evidence lines are not put in display order.
    """
    if chosen:
        findings = findings_in(incident, findings, chosen)
    summary = base_summary(incident, findings, version, chosen)
    if quotes:
        from reports.findings.proof_lines import proofs_of  # noqa: PLC0415 - a plugin quotes no line

        summary.proofs = proofs_of(incident, findings, summary.verdict)
    return in_original_lines(summary, incident.line_maps)


def base_summary(
    incident: Incident, findings: Sequence[Finding], version: str, chosen: Disruption | None = None
) -> Summary:
    """Return the summary without proofs; its line numbers are not yet mapped back to the original files."""
    begin, end = incident.window_us
    window, state = (utc(begin), utc(end)), present_state(incident)
    if chosen:
        verdict = disruption_verdict(incident, chosen, findings)
    else:
        verdict = verdict_of(incident, findings, group_failures(incident.failed_operations), state)
    told = chosen or told_disruption(incident, verdict)
    return Summary(
        version=version,
        zone=incident.zone,
        window=window,
        state_lines=state_lines_for(incident, state, verdict, told),
        state=state,
        verdict=verdict,
        cluster=incident.cluster,
        node_names=frozenset(node_names(incident)),
        findings=tuple(findings),
        proofs={},
        told=told.number if told else None,
        risk_lines=remaining_risk_lines(incident, state),
        other_causes=other_causes(findings, verdict),
        running_by_resource=_running_by_resource(incident),
    )


def state_lines_for(
    incident: Incident, state: ServiceState, verdict: Verdict, told: Disruption | None
) -> tuple[StateLine, ...]:
    """Return the lines above a headline."""
    answer = state_lines_of(
        incident,
        state,
        has_failures=bool(incident.failed_operations or verdict.finding or told),
        is_healthy=verdict.is_healthy,
        is_sure=not runs_where_it_failed(incident, verdict),
        has_logs=has_logs(incident),
        told=told,
        has_reminder=verdict.reminder is not None,
    )
    return *answer, *(StateLine("source", None, caveat) for caveat in incident.caveats)


def _running_by_resource(incident: Incident) -> tuple[tuple[str, bool], ...]:
    names = {base_name(instance.id) for instance in incident.resources} | down_resources(incident)
    return tuple((name, not is_down) for name in sorted(names) if (is_down := is_down_now(incident, name)) is not None)


def runs_where_it_failed(incident: Incident, verdict: Verdict) -> bool:
    """Return whether the resource of the leading error is running on the node where it failed, with the trouble not over."""
    finding = verdict.finding
    if finding is None or finding.severity != "error" or finding.resource is None or finding.claim.over_us:
        return False
    return finding.node in resource_location(incident, finding.resource).running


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
