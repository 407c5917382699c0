"""The services that were down and run again."""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import group_of, multi_node_resources
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.facts.specifics import StopCause
from ha_report.history.coverage.spans import merge_spans
from ha_report.history.service_state_model import Recovery
from ha_report.incidents.present_state import present_state
from ha_report.incidents.resource_downtime import OutagePeriod, outage_periods


def recoveries_of(data: ClusterData) -> tuple[Recovery, ...]:
    """Return the services that run again, each with its longest interruption; a group is out while a member is."""
    present = present_state(data)
    still_down = {_group_or_self(data, name) for name in present.down}
    ended = {
        name: [period for period in periods if period.is_downtime and period.end_us]
        for name, periods in outage_periods(data).items()
        if name not in multi_node_resources(data) and _group_or_self(data, name) not in still_down
    }
    running = sorted(name for name in ended if ended[name] and present.is_down(name) is False)
    recoveries = [
        _longest_interruption(name, [period for member in members for period in ended[member]])
        for name, members in collapse_groups(data, running).items()
    ]
    return tuple(sorted(recoveries, key=lambda recovery: -recovery.longest_us))


def _group_or_self(data: ClusterData, name: str) -> str:
    group = group_of(data, name)
    return group.id if group else name


def _longest_interruption(name: str, periods: Sequence[OutagePeriod]) -> Recovery:
    """Return the longest interruption of a service.  Requested stops count only if there were no others."""
    begins = sorted(period.begin_us for period in periods if period.fact.stop_cause is not StopCause.REQUEST)
    spans = list(merge_spans((period.begin_us, period.end_us) for period in periods if period.end_us))
    unplanned = [(begin, end) for begin, end in spans if bisect_left(begins, begin) < bisect_right(begins, end)]
    stopwatches = {period.begin_us: period.fact.stopwatch for period in periods}
    longest_us = max(stopwatches[begin].least_us(begin, end) for begin, end in unplanned or spans)
    return Recovery(name, longest_us, is_requested=not begins)
