"""The small charts of a node's measures, as plain data."""

from typing import NamedTuple

WIDTH, HEIGHT = 240, 40  # of a chart, in its own units


class MetricChart(NamedTuple):
    """One measure of a node around a trouble."""

    name: str
    value: str  # the highest during the trouble
    usual: str | None
    is_unusual: bool
    top: str  # the value at the upper edge
    interval: str  # between the samples
    begin_us: int
    end_us: int
    bars: tuple[tuple[int, int, int], ...]  # left edge, width and height; where there is none, nothing was recorded
    mark: int  # where the trouble is


class NodeCharts(NamedTuple):
    """The charts for one trouble."""

    node: str
    time_us: int
    charts: tuple[MetricChart, ...]

    @property
    def has_unusual(self) -> bool:
        """Whether any measure was far from its usual."""
        return any(chart.is_unusual for chart in self.charts)
