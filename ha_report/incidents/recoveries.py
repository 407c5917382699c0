"""Lists the services that were down and are running again at the end of the files, for the summary of the state."""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import group_of, multi_node_resources
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.cluster.model.service_state import Recovery
from ha_report.common.time_spans import merge_spans
from ha_report.facts.specifics import StopCause
from ha_report.incidents.present_state import present_state
from ha_report.incidents.resource_downtime import OutagePeriod, outage_periods


def recoveries_of(data: ClusterData) -> tuple[Recovery, ...]:
    """Return the services that are running again, each with the longest interruption.

    A group counts as interrupted while any member is.
    """
    present = present_state(data)
    still_down = {_group_or_self(data, name) for name in present.down}
    ended = {}
    for name, periods in outage_periods(data).items():
        if name in multi_node_resources(data) or _group_or_self(data, name) in still_down:
            continue
        downtimes = [period for period in periods if period.is_downtime and period.end_us]
        if downtimes and present.is_down(name) is False:
            ended[name] = downtimes
    recoveries = []
    for name, members in collapse_groups(data, sorted(ended)).items():
        interruptions: list[OutagePeriod] = []
        for member in members:
            interruptions += ended[member]
        recoveries.append(_longest_interruption(name, interruptions))
    return tuple(sorted(recoveries, key=attrgetter("longest_us"), reverse=True))


def _group_or_self(data: ClusterData, name: str) -> str:
    group = group_of(data, name)
    return group.id if group else name


def _longest_interruption(name: str, periods: Sequence[OutagePeriod]) -> Recovery:
    """Return the longest interruption of the service `name` in `periods`; requested stops count only if alone."""
    unplanned_begins = sorted(period.begin_us for period in periods if period.fact.stop_cause is not StopCause.REQUEST)
    spans = merge_spans((period.begin_us, period.end_us) for period in periods if period.end_us)
    stopwatches = {period.begin_us: period.fact.stopwatch for period in periods}
    lengths_us = []
    unplanned_lengths_us = []
    for begin_us, end_us in spans:
        length_us = stopwatches[begin_us].least_us(begin_us, end_us)
        lengths_us.append(length_us)
        has_unplanned_stop = bisect_left(unplanned_begins, begin_us) < bisect_right(unplanned_begins, end_us)
        if has_unplanned_stop:
            unplanned_lengths_us.append(length_us)
    return Recovery(name, max(unplanned_lengths_us or lengths_us), is_requested=not unplanned_begins)
