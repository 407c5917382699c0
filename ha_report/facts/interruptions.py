"""Joins the outages of resources that serve together: a service is interrupted while any part of it is down."""

from collections.abc import Callable, Iterable, Sequence

from ha_report.cluster.clocks.steps import joint_stopwatch
from ha_report.common.time_bounds import Bounds
from ha_report.facts.model import Fact, order_of


def interruptions(
    outages: Iterable[Fact], end_of: Callable[[Fact], int] = lambda outage: outage.span[1]
) -> list[list[Fact]]:
    """Return the outages that overlap, in order of time."""
    runs: list[list[Fact]] = []
    end_us = -1
    for outage in sorted(outages, key=order_of):
        if not runs or order_of(outage) > end_us:
            runs.append([])
        runs[-1].append(outage)
        end_us = max(end_us, end_of(outage))
    return runs


def spanning_outage(outages: Sequence[Fact]) -> Fact:
    """Return a copy of the first outage, extended to span them all."""
    if len(outages) == 1:
        return outages[0]
    first, last = outages[0], max(outages, key=lambda outage: (outage.span[1], outage.lasts))
    earliest_us = min(outage.span[0] for outage in outages) or None
    stopwatch = joint_stopwatch(outage.stopwatch for outage in outages)
    return first._replace(begin=Bounds(earliest_us, first.begin.latest_us), end=last.end, stopwatch=stopwatch)
