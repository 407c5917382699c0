"""Chooses the gaps in the files that bear on an answer."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence

from ha_report.answer.causes import Causes
from ha_report.answer.unread_failures import unread_log_failures
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, CAUSE_TO_EFFECT
from ha_report.common.times import microseconds
from ha_report.incidents.model import Incident
from ha_report.results.finding import Finding, Topic


def gaps_for(
    data: ClusterData, causes: Causes, incident: Incident | None, findings: Sequence[Finding]
) -> Iterator[str]:
    """Yield the failures that could not be read, and the titles of the gaps that the answer does not tell otherwise."""
    if unread := unread_log_failures(data, causes.fault.evidence):
        yield unread
    if causes.fault.is_healthy:
        return
    shown = {finding.number for finding in causes.findings}
    for gap in (each for each in findings if each.claim.topic is Topic.MISSING_DATA):
        is_told = gap.number in shown or gap.claim.scope.repeats_caveat
        if is_told or _is_beside_the_point(gap, causes):
            continue
        if bears_on(gap, filter(None, [incident]), causes.findings):
            yield gap.title


def _is_beside_the_point(gap: Finding, causes: Causes) -> bool:
    """Say whether the causes are certain, and a gap is in the files of a node that none of them is about."""
    if gap.node is None or causes.fault.finding is None:
        return False
    return all(each.is_cause_certain and gap.node not in (each.node, *each.claim.nodes) for each in causes.findings)


def bears_on(gap: Finding, incidents: Iterable[Incident], findings: Iterable[Finding] = ()) -> bool:
    """Say whether the missing lines may be from the time of some incidents or findings."""
    periods = [(each.begin.time_us or each.span[0], each.span[1]) for each in incidents]
    periods += [(microseconds(each.time), microseconds(each.time)) for each in findings if each.time]
    scope = gap.claim.scope
    if scope.unlogged_us:
        return _is_any_near(scope.unlogged_us, periods, APPROXIMATE_TIME)
    if scope.gap_times_us and periods:
        return _is_any_near(scope.gap_times_us, periods, CAUSE_TO_EFFECT)
    return True


def _is_any_near(times_us: Iterable[int], periods: Iterable[tuple[int, int]], margin_us: int) -> bool:
    ordered = sorted(times_us)
    return any(
        bisect_left(ordered, begin_us - margin_us) < bisect_right(ordered, end_us + margin_us)
        for begin_us, end_us in periods
    )
