"""Selects the operation durations and node pauses that came closest to their timeouts, for the audit's plot."""

from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.checks.measurements import Measurement, durations_of, pauses_of, worst_first
from ha_report.results.audit import Margin

_MAX_ROWS = 8  # of operations, and of nodes
_PLOT_END = 1.25  # as a multiple of the limit


def margins_of(data: ClusterData) -> tuple[Margin, ...]:
    """Return the operations and the nodes whose times were nearest to their limits."""
    return (*_tightest_margins(durations_of(data)), *_tightest_margins(pauses_of(data)))


def _tightest_margins(measurements: Iterable[Measurement]) -> Iterator[Margin]:
    for group in worst_first(each for each in measurements if each.limit_s > 0)[:_MAX_ROWS]:
        worst = group[0]
        percentages = dict.fromkeys(round(100 * min(each.share, _PLOT_END)) for each in group)
        yield Margin(
            subject=worst.resource or worst.node or "?",
            operation=worst.operation or None,
            times=len(group),
            longest_s=worst.seconds,
            limit_s=worst.limit_s,
            is_near=worst.is_near_limit,
            shares=tuple(percentage / 100 for percentage in percentages),
        )
