"""Gives the outage facts single times, for the JSON, the tables and the timeline."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service, multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.common.times import SECOND
from ha_report.facts.all_facts import fact_with_id, facts_of, facts_of_resource
from ha_report.facts.corrected_runs import corrected_run_intervals
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import Operation
from ha_report.history.run_intervals import RunInterval
from ha_report.history.time_bounds import Bounds, last_of
from ha_report.incidents.segments.counted_outages import since_failed_check
from ha_report.results.downtime_row import DowntimeRow


class OutagePeriod(NamedTuple):
    """A DOWN or UNSEEN fact, with one time from each of its bounds."""

    fact: Fact
    begin_us: int
    end_us: int | None  # None: it lasts
    has_run: bool  # the files show that the resource ran before

    @property
    def seconds(self) -> float | None:
        """Its length, which allows for steps of the clock."""
        return None if self.end_us is None else self.fact.stopwatch.least_us(self.begin_us, self.end_us) / SECOND

    @property
    def is_downtime(self) -> bool:
        """Whether a resource that had run and was meant to run surely did not."""
        return self.has_run and self.fact.kind is FactKind.DOWN and not self.fact.is_intended


@per_cluster
def outage_periods(data: ClusterData) -> dict[str, list[OutagePeriod]]:
    """Return for each resource of a service when it ran nowhere or is not known to have run, in order."""
    runs = grouped(corrected_run_intervals(data), lambda run: run.resource)
    outages = sorted(facts_of(data, FactKind.DOWN, FactKind.UNSEEN), key=order_of)
    return {
        name: list(_periods_of(data, name, facts, runs.get(name, ())))
        for name, facts in grouped(outages, lambda fact: fact.resource).items()
        if name and is_user_service(data, name)
    }


def downtime_rows(data: ClusterData) -> list[DowntimeRow]:
    """Return when resources ran nowhere after they had run, in order.  Clones and intended stops are left out."""
    rows = (
        DowntimeRow(name, period.begin_us, period.end_us, period.seconds)
        for name, periods in outage_periods(data).items()
        if name not in multi_node_resources(data)
        for period in periods
        if period.is_downtime
    )
    return sorted(rows, key=lambda row: row.begin_us)


def _periods_of(
    data: ClusterData, name: str, outages: Sequence[Fact], runs: Sequence[RunInterval]
) -> Iterator[OutagePeriod]:
    """Yield periods that end when a start succeeded, or else when the resource was last known to be down."""
    run_ends = sorted(run.end_us for run in runs if run.end_us is not None)
    starts = {run.begin for run in facts_of_resource(data, name, FactKind.RAN) if run.was_started}
    last_end_us = None
    for outage in outages:
        begin = since_failed_check(data, outage).begin
        if outage.kind is FactKind.UNSEEN and begin.latest_us is None:
            begin = Bounds(begin.earliest_us, outage.span[1])
        begin_us = _begin_us(begin, run_ends)
        if begin_us is None or begin_us == END_OF_TIME:
            continue
        if outage.kind is FactKind.UNSEEN and outage.follows:
            cause = fact_with_id(data, outage.follows)
            # The doubt reaches back to the last good check, but a run lasts until the one that failed.
            if cause.operation is Operation.MONITOR:
                begin_us = last_of(begin_us, cause.time_us)
        begin_us = last_of(begin_us, last_end_us)  # the bounds of two outages in a row may overlap
        has_run = outage.node is not None or bisect_right(run_ends, begin_us) > 0
        if outage.end is None:
            yield OutagePeriod(outage, begin_us, None, has_run)
            continue
        end_us = outage.end.time_us if outage.end in starts else outage.end.earliest_us
        if end_us is not None and end_us > begin_us:
            last_end_us = end_us
            yield OutagePeriod(outage, begin_us, end_us, has_run)


def _begin_us(begin: Bounds, run_ends: Sequence[int]) -> int | None:
    """Return the end of the last run within the bounds, so that the row adjoins the placement; else the upper bound."""
    if begin.latest_us is None:
        return None
    count = bisect_right(run_ends, begin.latest_us)
    if count == 0:
        return begin.latest_us
    last_run_end_us = run_ends[count - 1]
    is_within_bounds = begin.earliest_us is None or last_run_end_us >= begin.earliest_us
    return last_run_end_us if is_within_bounds else begin.latest_us
