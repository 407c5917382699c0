"""Reads the recorder's samples as measures of a node."""

from collections.abc import Iterator
from datetime import tzinfo

from ha_report.cluster.cluster_data import Window
from ha_report.cluster.model.metrics import MEASURES, Metric
from ha_report.cluster.nodes.recorder_lines import number_in, parse_records
from ha_report.times import SECOND


def metrics(text: str, file: str, _zone: tzinfo, window: Window) -> Iterator[Metric]:
    """Yield each measure of each sample.  Of disks and links the recorder notes only the worst, as one series."""
    for sample in parse_records(text.split("\n"), file):
        if sample.kind != "sample":
            continue
        begin_us = sample.time_us - round(abs(sample.number("span")) * SECOND)
        if not (window.holds(begin_us) or window.holds(sample.time_us)):
            continue
        for measure, word in sample.fields.items():
            if measure in MEASURES and (value := number_in(word)) is not None:
                yield Metric(None, measure, None, begin_us, sample.time_us, value, *sample.source)
