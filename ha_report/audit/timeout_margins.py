"""Selects the operation durations and node pauses that came closest to their timeouts, for the audit's plot."""

from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.checks.measurements import (
    NEAR_LIMIT_SHARE,
    Measurement,
    durations_of,
    pauses_of,
    tightest_first,
)
from ha_report.results.audit import Margin

_MAX_ROWS = 8  # of the operations, and of the nodes
_PLOT_END = 1.25  # as a multiple of the limit


def margins_of(data: ClusterData) -> tuple[Margin, ...]:
    """Return the operations and the nodes whose times were nearest to their limits."""
    return *_tightest_margins(durations_of(data)), *_tightest_margins(pauses_of(data))


def _tightest_margins(measurements: Iterable[Measurement]) -> Iterator[Margin]:
    for group in tightest_first(each for each in measurements if each.limit_s > 0)[:_MAX_ROWS]:
        worst = group[0]
        yield Margin(
            subject=worst.resource or worst.node or "?",
            operation=worst.operation or None,
            times=len(group),
            longest_s=worst.seconds,
            limit_s=worst.limit_s,
            is_near=worst.share >= NEAR_LIMIT_SHARE,
            shares=tuple(dict.fromkeys(round(100 * min(each.share, _PLOT_END)) / 100 for each in group)),
        )
