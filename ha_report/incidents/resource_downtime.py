"""Reduces each outage of a resource to one beginning and one end, for the JSON, the tables and the timeline.

A fact has only bounds, such as "stopped between 10:00:00 and 10:00:20", but a row or a bar needs single times.  The
outages are the facts of two kinds: DOWN (the resource did not run) and UNSEEN (the files do not show whether it ran).
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service, multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import base_name
from ha_report.common.time_bounds import last_of
from ha_report.common.times import SECOND
from ha_report.facts.all_facts import fact_with_id, facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import Operation
from ha_report.history.periods import history_of
from ha_report.incidents.segments.counted_outages import since_failed_check
from ha_report.incidents.segments.model import Segment, Served
from ha_report.incidents.segments.of_resources import STOPS, run_segments
from ha_report.incidents.segments.stays import stays_of
from ha_report.results.downtime_row import DowntimeRow


class OutagePeriod(NamedTuple):
    """One outage of a resource, with a single time for the beginning and a single time for the end."""

    fact: Fact
    begin_us: int
    end_us: int | None  # None: it lasts
    has_run: bool  # the files show that the resource ran before

    @property
    def seconds(self) -> float | None:
        """The length in seconds, allowing for steps of the clock; None while the period lasts."""
        return None if self.end_us is None else self.fact.stopwatch.least_us(self.begin_us, self.end_us) / SECOND

    @property
    def is_downtime(self) -> bool:
        """Whether the resource was certainly down, despite having run before and being meant to run."""
        return self.has_run and self.fact.kind is FactKind.DOWN and not self.fact.is_intended


class _Outage(NamedTuple):
    """A DOWN or UNSEEN fact, and the segments that rest on it."""

    fact: Fact
    segments: list[Segment]


@per_cluster
def outage_periods(data: ClusterData) -> dict[str, list[OutagePeriod]]:
    """Return, by resource of a service, the periods in which the resource was down or unseen, in order."""
    names = dict.fromkeys([*history_of(data).periods, *(base_name(row.id) for row in data.resources)])
    outages = {}
    for name in names:
        if not is_user_service(data, name):
            continue
        own = _outages_of(data, name)
        if own:
            outages[name] = own
    ordered = sorted(outages, key=lambda name: _order(outages[name][0]))
    return {name: list(_periods_of(data, name, outages[name])) for name in ordered}


def downtime_rows(data: ClusterData) -> list[DowntimeRow]:
    """Return a row for each time that a resource went down after running, omitting clones and intended stops."""
    rows = []
    for name, periods in outage_periods(data).items():
        if name in multi_node_resources(data):
            continue
        for period in periods:
            if not period.is_downtime:
                continue
            rows.append(DowntimeRow(name, period.begin_us, period.end_us, period.seconds))
    return sorted(rows, key=attrgetter("begin_us"))


def _outages_of(data: ClusterData, name: str) -> list[_Outage]:
    """Return each DOWN or UNSEEN fact of the resource `name` with the segments that rest on that fact, in order."""
    by_id: dict[str, list[Segment]] = {}
    for segment in run_segments(data, name):
        if segment.fact and segment.fact.kind in STOPS:
            by_id.setdefault(segment.fact.id, []).append(segment)
    outages = []
    for fact_id, segments in by_id.items():
        fact = fact_with_id(data, fact_id)
        if fact.resource == name:  # a resource that failed but was never stopped borrows the fact of another
            outages.append(_Outage(fact, segments))
    return sorted(outages, key=_order)


def _order(outage: _Outage) -> tuple[int, bool]:
    is_uncertain = outage.fact.kind is FactKind.UNSEEN
    return order_of(outage.fact), is_uncertain


def _periods_of(data: ClusterData, name: str, outages: Sequence[_Outage]) -> Iterator[OutagePeriod]:
    """Yield a period for each of the `outages` of the resource `name`, unless the outage is undated or has no length.

    A period ends when a start succeeded, or else when the resource was last known to be down.
    """
    run_ends = sorted(run.end_us for run in stays_of(data).get(name, ()) if run.end_us != END_OF_TIME)
    starts = {run.begin for run in facts_of_resource(data, name, FactKind.RAN) if run.was_started}
    last_end_us = None
    for outage, segments in outages:
        begin_us = _begin_us(data, outage, segments, run_ends)
        if begin_us is None or begin_us == END_OF_TIME:
            continue
        begin_us = last_of(begin_us, last_end_us)  # the segments of two outages may alternate
        has_run = outage.node is not None or bisect_right(run_ends, begin_us) > 0
        if outage.end is None:
            yield OutagePeriod(outage, begin_us, None, has_run)
            continue
        end_us = outage.end.time_us if outage.end in starts else outage.end.earliest_us
        if end_us is None:
            continue
        end_us = min(end_us, segments[-1].end_us)
        if end_us > begin_us:
            last_end_us = end_us
            yield OutagePeriod(outage, begin_us, end_us, has_run)


def _begin_us(data: ClusterData, outage: Fact, segments: Sequence[Segment], run_ends: Sequence[int]) -> int | None:
    """Return one time for the beginning of `outage`, or None if the files give none.

    `segments` are those that rest on the outage, and `run_ends` are the sorted times at which the resource left a node.

    1. The outage began between the start of its first segment and the time when the resource was certainly down.
    2. If a run ended in that range, the last such end is chosen, so that the run and the outage adjoin.  Otherwise the
       end of the range is chosen.
    3. An UNSEEN time that follows a failed monitor begins no earlier than that failure.
    """
    down_us = None
    for segment in segments:
        if segment.served is Served.NO:
            down_us = segment.begin_us
            break
    latest_us = down_us or since_failed_check(data, outage).begin.latest_us
    if latest_us is None and outage.kind is FactKind.UNSEEN:
        latest_us = outage.span[1]  # it had begun by the time at which it ended
    if latest_us is None:
        return None
    earliest_us = segments[0].begin_us
    runs_before = bisect_right(run_ends, latest_us)
    begin_us = max(latest_us, earliest_us)
    if runs_before > 0 and run_ends[runs_before - 1] >= earliest_us:
        begin_us = run_ends[runs_before - 1]
    if outage.kind is FactKind.UNSEEN and outage.follows:
        cause = fact_with_id(data, outage.follows)
        # The unknown time reaches back to the last good check, but a run lasts until the one that failed.
        if cause.operation is Operation.MONITOR:
            return last_of(begin_us, cause.time_us)
    return begin_us
