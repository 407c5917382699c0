"""Finds the outages that a lasting one continues, because the starts in between brought nothing back."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import MONITOR_RUN
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import StopCause


def outages_before_futile_starts(data: ClusterData, outage: Fact) -> list[Fact]:
    """Return the outages before `outage` from which its resource was started, only to fail its check at once."""
    if outage.kind is not FactKind.DOWN:
        return []
    outages = facts_of_resource(data, str(outage.resource), FactKind.DOWN)
    chain = [outage]
    for earlier in reversed([each for each in outages if order_of(each) < order_of(outage)]):
        if not _failed_at_once(earlier, chain[-1]):
            break
        chain.append(earlier)
    return chain[:0:-1]


def _failed_at_once(earlier: Fact, later: Fact) -> bool:
    """Say whether the start that ended the `earlier` outage was followed at once by the failure that began the `later`."""
    started_us = earlier.end.latest_us if earlier.end else None
    failed_us = later.begin.latest_us
    if earlier.is_intended or later.stop_cause is not StopCause.FAILURE or started_us is None or failed_us is None:
        return False
    return failed_us - started_us <= MONITOR_RUN
