"""Measures of a node over intervals, such as its pressure or the waits of a disk.

To supply them, a parser names a function in `METRIC_READERS` of parsers/readers_by_format.py, under its format:

    def metrics(text: str, file: str, zone: tzinfo, window: Window) -> Iterable[Metric]

It is called only when samples are needed.  It may skip those outside `window`, and may leave `node` None: the node of
the file is filled in.  `zone` is for times without one.  Each `measure` is a key of `MEASURES`, in the unit given there.
"""

from typing import NamedTuple


class Metric(NamedTuple):
    """The value of one measure of a node over an interval."""

    node: str | None
    measure: str
    device: str | None  # the disk or link; None for the whole node
    begin_us: int
    end_us: int
    value: float
    file: str
    line: int


class Measure(NamedTuple):
    """How the values of a measure are read."""

    unit: str
    notable: float  # lower values are not reported, however unusual
    is_mean: bool = True  # over the interval; otherwise a single reading


MEASURES = {
    "cpu_busy": Measure("%", 85),
    "iowait": Measure("%", 15),
    "steal": Measure("%", 5),
    # The share of the time in which some task waited ("some" in /proc/pressure).
    "cpu_pressure": Measure("%", 40),
    "io_pressure": Measure("%", 20),
    "memory_pressure": Measure("%", 5),
    "load": Measure("", 8, is_mean=False),
    "blocked": Measure("", 5, is_mean=False),
    "memory_used": Measure("%", 90, is_mean=False),  # without the caches
    "swap_in": Measure("pages/s", 50),
    "swap_out": Measure("pages/s", 50),
    "disk_wait": Measure("ms", 100),  # for each request
    "disk_busy": Measure("%", 80),
    "link_errors": Measure("/s", 0.1),
    "link_drops": Measure("/s", 5),
    "link_traffic": Measure("kB/s", 50_000),
    "lateness": Measure("s", 1, is_mean=False),  # of the recorder's tick
}
