"""Selects the operation durations and node pauses that came closest to their timeouts, for the audit's plot."""

from collections.abc import Iterator

lazy import pandas as pd

from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.checks.measurements import NEAR_LIMIT_SHARE, durations_of, has_pandas, pauses_of
from ha_report.results.audit import Margin

_MAX_ROWS = 8  # of each table
_PLOT_END = 1.25  # as a multiple of the limit


def margins_of(data: ClusterData) -> tuple[Margin, ...]:
    """Return the operations and the nodes whose times were nearest to their limits; none without pandas."""
    if not has_pandas():
        return ()
    return (
        *_tightest_margins(durations_of(data), "resource", "operation"),
        *_tightest_margins(pauses_of(data), "node"),
    )


def _tightest_margins(table: pd.DataFrame, *names: str) -> Iterator[Margin]:
    table = table[table["limit_s"] > 0].sort_values("share", ascending=False, kind="stable")
    groups = table.fillna({"node": "?"}).groupby(list(names), sort=False)
    for _, (_, rows) in zip(range(_MAX_ROWS), groups, strict=False):
        worst = rows.iloc[0]
        yield Margin(
            subject=str(worst[names[0]] or "?"),
            operation=str(worst["operation"]) if "operation" in names else None,
            times=len(rows),
            longest_s=float(worst["seconds"]),
            limit_s=float(worst["limit_s"]),
            is_near=bool(worst["share"] >= NEAR_LIMIT_SHARE),
            shares=tuple(map(float, rows["share"].clip(upper=_PLOT_END).round(2).unique())),
        )
