"""Gives the outage facts as rows with single times, for the JSON and the tables."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service, multi_node_resources
from ha_report.cluster.grouping import grouped
from ha_report.facts.all_facts import facts_of, facts_of_resource
from ha_report.facts.corrected_runs import corrected_run_intervals
from ha_report.facts.effects import INTENDED_DOWNTIME
from ha_report.facts.model import Fact, FactKind
from ha_report.history.run_intervals import RunInterval
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.service_downtime import since_failed_check
from ha_report.results.downtime_row import DowntimeRow
from ha_report.times import SECOND


def downtime_rows(data: ClusterData) -> list[DowntimeRow]:
    """Return when resources ran nowhere after they had run, in order.  Clones and intended stops are left out."""
    runs = grouped(corrected_run_intervals(data), lambda run: run.resource)
    outages = (fact for fact in facts_of(data, FactKind.DOWN) if fact.how not in INTENDED_DOWNTIME)
    rows: list[DowntimeRow] = []
    for name, facts in grouped(outages, lambda fact: fact.resource).items():
        if name and is_user_service(data, name) and name not in multi_node_resources(data):
            rows += _rows_of(data, name, facts, runs.get(name, ()))
    return sorted(rows, key=lambda row: row.begin_us)


def _rows_of(
    data: ClusterData, name: str, outages: Sequence[Fact], runs: Sequence[RunInterval]
) -> Iterator[DowntimeRow]:
    """Yield rows that end when a start succeeded, or else when the resource was last known to be down."""
    run_ends = sorted(run.end_us for run in runs if run.end_us is not None)
    starts = {run.begin for run in facts_of_resource(data, name, FactKind.RAN) if run.how == "started"}
    for outage in outages:
        begin_us = _begin_us(since_failed_check(data, outage).begin, run_ends)
        if begin_us is None:
            continue
        has_run = outage.node is not None or bisect_right(run_ends, begin_us) > 0
        if not has_run:
            continue
        if outage.end is None:
            yield DowntimeRow(name, begin_us, None)
            continue
        end_us = outage.end.time_us if outage.end in starts else outage.end.earliest_us
        if end_us is not None and end_us > begin_us:
            yield DowntimeRow(name, begin_us, end_us, outage.stopwatch.least_us(begin_us, end_us) / SECOND)


def _begin_us(begin: Bounds, run_ends: Sequence[int]) -> int | None:
    """Return the end of the last run within the bounds, so that the row adjoins the placement; else the upper bound."""
    if begin.latest_us is None:
        return None
    count = bisect_right(run_ends, begin.latest_us)
    if count and (begin.earliest_us is None or run_ends[count - 1] >= begin.earliest_us):
        return run_ends[count - 1]
    return begin.latest_us
