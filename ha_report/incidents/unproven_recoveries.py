"""Widens the end of an outage if restarts are known not to cure the service."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import ONE_MOMENT
from ha_report.facts.all_facts import fact_with_id, facts_following
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import FailureMode, Operation
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.model import ServiceOutage


def with_unproven_recoveries(data: ClusterData, outages: Sequence[ServiceOutage]) -> Iterator[ServiceOutage]:
    """Yield the outages of one service.

    If it hung again right after a restart, the next restart proves nothing either.  It is known to have worked only
    once another monitor has had the time to run out.
    """
    for before, outage, after in zip([None, *outages], outages, [*outages[1:], None], strict=False):
        unnoticed_us = _time_to_notice_relapse_us(data, before, outage) if before else None
        end = outage.end or Bounds()
        if unnoticed_us is None or end.latest_us is None:
            yield outage
            continue
        next_us = after.begin.earliest_us if after else None
        proven_us = min(end.latest_us + unnoticed_us, next_us or END_OF_TIME)
        yield _ended_by(data, outage, end, proven_us) if proven_us > end.latest_us + ONE_MOMENT else outage


def _time_to_notice_relapse_us(data: ClusterData, before: ServiceOutage, outage: ServiceOutage) -> int | None:
    """Return how long it took to notice a hang, if no periodic monitor had passed since the restart for the last one."""
    first, second = _restarted_hang(data, before), _restarted_hang(data, outage)
    if first is None or second is None:
        return None
    if (first.resource, first.node) != (second.resource, second.node):
        return None
    good_us, noticed_us = outage.begin
    if good_us is None or noticed_us is None:
        return None
    restarted_us = before.end.latest_us if before.end else None
    has_passed_no_check = restarted_us is not None and good_us <= restarted_us + ONE_MOMENT
    return noticed_us - good_us if has_passed_no_check else None


def _restarted_hang(data: ClusterData, outage: ServiceOutage) -> Fact | None:
    """Return the monitor that timed out, if an outage came of one and ended with a restart in place."""
    for fact in sorted(outage.facts, key=order_of):
        if fact.follows and facts_following(data, fact, FactKind.RESTARTED):
            cause = fact_with_id(data, fact.follows)
            if cause.operation is Operation.MONITOR and cause.failure_mode is FailureMode.TIMED_OUT:
                return cause
    return None


def _ended_by(data: ClusterData, outage: ServiceOutage, end: Bounds, proven_us: int) -> ServiceOutage:
    """Return an outage with a later upper bound of its end, or with none if the files end before that."""
    begin_us, is_covered = outage.begin.earliest_us, proven_us <= (data.window_us[1] or 0)
    most_us = outage.stopwatch.most_us(begin_us, proven_us) if begin_us and is_covered else None
    length = outage.length._replace(latest_us=most_us)
    return outage._replace(end=end._replace(latest_us=proven_us if is_covered else None), length=length, elapsed=length)
