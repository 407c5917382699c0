"""Prepares the files with measures to be parsed on demand: of a month of sar, a report needs a few hours."""

from datetime import tzinfo
from functools import partial
from pathlib import Path

from ha_report.cluster.cluster_data import ALL_TIMES, MetricFile, SamplesIn
from ha_report.common.times import HOUR, MINUTE
from parsers.documents import MAX_DOCUMENT_BYTES
from parsers.file_kinds import BundleFile
from parsers.readers_by_format import METRIC_READERS, SAR
from parsers.system.sar import period_of_daily_file
from parsers.text.file_head import read_beginning

# How far back the usual value of a measure is sought: sar samples every ten minutes, the recorder every two seconds.
_SAR_REACH, _RECORDER_REACH = 3 * HOUR, 20 * MINUTE


def metric_file(file: BundleFile, zone: tzinfo) -> MetricFile:
    """Return the means to read a file whose format is one of METRIC_READERS."""
    name, text_format = file.input.path, file.input.format or ""
    text, parse = partial(_text_of, file.found.path), partial(_parse, text_format, name, zone, file.input.node)
    if text_format == SAR:
        return MetricFile(text, parse, period_of_daily_file(file.head, name, zone), _SAR_REACH)
    return MetricFile(text, parse, ALL_TIMES, _RECORDER_REACH)


def _text_of(path: Path) -> str:
    return read_beginning(path, MAX_DOCUMENT_BYTES)[0].decode("utf-8", "replace")


def _parse(text_format: str, file: str, zone: tzinfo, node: str | None, text: str) -> SamplesIn:
    read_samples = METRIC_READERS[text_format]()
    samples_in: SamplesIn = read_samples(text, file, zone, node)
    return samples_in
