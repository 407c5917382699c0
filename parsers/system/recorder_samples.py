"""Reads the recorder's samples as measures of a node."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator
from datetime import tzinfo
from functools import cache
from operator import attrgetter

from ha_report.cluster.cluster_data import SamplesIn, Window
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.model.metrics import MEASURES, Metric
from ha_report.common.times import SECOND
from ha_report.logs.reader.recorder_lines import number_in, parse_records

_TIME = attrgetter("time_us")


def read_samples(text: str, file: str, _zone: tzinfo, node: str | None) -> SamplesIn:
    """Return the look-up of a text's samples; a line's measures are parsed when its period is first asked for."""
    lines = sorted((line for line in parse_records(text.split("\n"), file) if line.kind == "sample"), key=_TIME)
    spans_us = [round(abs(line.number("span")) * SECOND) for line in lines]
    longest_us = max(spans_us, default=0)
    value_of = cache(number_in)  # most values recur

    @cache
    def metrics_of(index: int) -> list[Metric]:
        """Of disks and links the recorder notes only the worst, as one series."""
        line = lines[index]
        return [
            Metric(node, measure, None, line.time_us - spans_us[index], line.time_us, value, *line.source)
            for measure, word in line.fields.items()
            if measure in MEASURES and (value := value_of(word)) is not None
        ]

    def samples_in(window: Window) -> Iterator[Metric]:
        first = bisect_left(lines, window.begin_us or START_OF_TIME, key=_TIME)
        last = bisect_right(lines, (window.end_us or END_OF_TIME) + longest_us, key=_TIME)
        for index, line in enumerate(lines[first:last], first):
            if window.holds(line.time_us - spans_us[index]) or window.holds(line.time_us):
                yield from metrics_of(index)

    return samples_in
