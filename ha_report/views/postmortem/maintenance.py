"""Finds the part of an outage in which the cluster had been told not to act."""

from ha_report.common.times import SECOND
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import HoldCause
from ha_report.views.postmortem.review import Review


def time_in_maintenance(review: Review) -> int | None:
    """Return for how many microseconds, at least, the failed resource was both down and left alone.

    None unless that is most of an outage that is over, and the maintenance came first: one that begins later is part
    of the repair.  A finding tells of maintenance that lasts.
    """
    outage = review.outage
    if outage is None or outage.end is None:
        return None
    begin_us, end_us, first = outage.begin.latest_us, outage.end.earliest_us, outage.facts[0]
    if not (begin_us and end_us):
        return None

    def applies(fact: Fact) -> bool:
        if fact.kind is FactKind.MAINTENANCE:
            return fact.node in (None, first.node)
        return fact.hold_cause is HoldCause.UNMANAGED and fact.resource == first.resource

    def overlap_us(fact: Fact) -> int:
        if not (fact.begin.latest_us and fact.end and fact.end.earliest_us) or fact.begin.latest_us > begin_us:
            return 0
        return min(end_us, fact.end.earliest_us) - begin_us

    periods = filter(applies, facts_during(review.data, (begin_us, end_us), FactKind.HELD, FactKind.MAINTENANCE))
    longest_us = max(map(overlap_us, periods), default=0)
    return longest_us if longest_us >= max(SECOND, (end_us - begin_us) // 2) else None
