"""Chooses the gaps in the files that bear on an answer.

A "gap" is a finding that data is missing, such as a node's log or a stretch of time.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence

from ha_report.answer.causes import Causes
from ha_report.answer.unread_failures import unread_log_failures
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, CAUSE_TO_EFFECT, SETTLED
from ha_report.common.phrases import listed
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase
from ha_report.evidence.said import partly_searched_logs
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.facts.all_facts import facts_during, facts_of
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_failures import failed_facts
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.client_services import service_of
from ha_report.incidents.model import Incident
from ha_report.incidents.trouble_pieces import is_sign_of_outage
from ha_report.incidents.typed_requests import disables
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.wording.times import is_vague, time_formatter


def gaps_for(
    data: ClusterData, causes: Causes, incident: Incident | None, findings: Sequence[Finding]
) -> Iterator[str]:
    """Yield sentences on what the files lack: unreadable failures, unsearched lines, and relevant gaps."""
    if unread := unread_log_failures(data, causes.fault.evidence):
        yield unread
    if causes.fault.is_healthy:
        return
    yield from _skipped_lines(data, causes.findings)
    shown = {finding.number for finding in causes.findings}
    incidents = [incident] if incident else []
    for gap in findings:
        if gap.claim.topic is not Topic.MISSING_DATA:
            continue
        is_told = gap.number in shown or gap.claim.scope.repeats_caveat
        if is_told or _is_beside_the_point(gap, causes):
            continue
        if bears_on(gap, incidents, causes.findings):
            yield gap.title
    if incident:
        yield from _later_unseen_stop(data, incident)


def _later_unseen_stop(data: ClusterData, incident: Incident) -> Iterator[str]:
    """Yield a sentence on the last stop since `incident` that may have been an outage, if no later incident is known.

    The log of a node that was not the DC shows a stop and a later start alike for an outage and for a move and back.
    """
    if incident.lasts or incident.number != len(incidents_of(data)):
        return
    for stop in reversed(facts_of(data, FactKind.UNSEEN)):
        if order_of(stop) <= incident.span[0]:
            return
        service = service_of(data, str(stop.resource))
        if service and _is_unexplained_pause(data, stop):
            clock = time_formatter(data)
            yield Phrase(
                "{service} also stopped on {node} at {begin}, and was back by {end}. The files do not show whether it"
                " ran elsewhere in between",
                service=service.name,
                node=stop.node,
                begin=clock(order_of(stop)),
                end=clock(stop.span[1]),
            )
            return


def _is_unexplained_pause(data: ClusterData, unseen: Fact) -> bool:
    """Say whether `unseen` reaches from a logged stop to a logged start well after that, and is part of no incident."""
    if unseen.node is None or unseen.end is None:
        return False
    if is_vague(unseen.begin) or is_vague(unseen.end):
        return False
    if unseen.span[1] - order_of(unseen) <= SETTLED or is_sign_of_outage(data, unseen):
        return False
    return not _was_disabled(data, unseen)


def _was_disabled(data: ClusterData, stop: Fact) -> bool:
    """Say whether somebody had just told the cluster to stop the resource of `stop`, or another part of its service."""
    service = service_of(data, str(stop.resource))
    commands = facts_during(data, (order_of(stop) - SETTLED, order_of(stop)), FactKind.CHANGED)
    return any(disables(data, command, part) for command in commands for part in (service.resources if service else ()))


def _skipped_lines(data: ClusterData, findings: Sequence[Finding]) -> Iterator[str]:
    """Yield a sentence if the cause of one of `findings` is open, and may be in lines that were not searched."""
    open_ids = {*finding.claim.facts for finding in findings if not finding.is_cause_certain}
    troubles = (
        trouble_of_failure(data, failure) for failure, fact in failed_facts(data).items() if fact.id in open_ids
    )
    if logs := sorted({*partly_searched_logs(data, trouble) for trouble in troubles}):
        yield Phrase(
            "Only the last lines of {logs} before the failure were searched, as there are too many", logs=listed(logs)
        )


def _is_beside_the_point(gap: Finding, causes: Causes) -> bool:
    """Say whether all `causes` are certain, and `gap` is in the files of a node that no cause is about."""
    if gap.node is None or causes.fault.finding is None:
        return False
    for finding in causes.findings:
        if not finding.is_cause_certain or gap.node in (finding.node, *finding.claim.nodes):
            return False
    return True


def bears_on(gap: Finding, incidents: Iterable[Incident], findings: Iterable[Finding] = ()) -> bool:
    """Say whether the lines that `gap` reports as missing may be from the time of `incidents` or `findings`.

    If the gap concerns only certain failures (`unlogged_us`), one of them must be at that time. If it has times of its
    own (`gap_times_us`), one must be near. A gap without either always counts.
    """
    periods = []
    for incident in incidents:
        begin_us, end_us = incident.span
        periods.append((incident.begin.time_us or begin_us, end_us))
    for finding in findings:
        if finding.time:
            time_us = microseconds(finding.time)
            periods.append((time_us, time_us))
    scope = gap.claim.scope
    if scope.unlogged_us:
        return _is_any_near(scope.unlogged_us, periods, APPROXIMATE_TIME)
    if scope.gap_times_us and periods:
        return _is_any_near(scope.gap_times_us, periods, CAUSE_TO_EFFECT)
    return True


def _is_any_near(times_us: Iterable[int], periods: Iterable[tuple[int, int]], margin_us: int) -> bool:
    """Say whether any of the times lies in one of the periods, give or take the margin."""
    ordered = sorted(times_us)
    for begin_us, end_us in periods:
        first_inside = bisect_left(ordered, begin_us - margin_us)
        first_after = bisect_right(ordered, end_us + margin_us)
        if first_inside < first_after:
            return True
    return False
