"""Reads the inputs that the scheduler has saved, of which a node keeps 4,000 by default.

They are read in order of time, since each repeats most of the one before.
"""

from collections.abc import Iterable, Iterator
from itertools import groupby
from typing import NamedTuple

from ha_report.cluster.model.core import Snapshot
from ha_report.common.safe_regex import lazy_compile
from parsers.configuration import cib_configuration, cib_sections, cib_snapshot
from parsers.configuration.cib_series import CibSeries
from parsers.documents import ParsedDocument, content_of
from parsers.file_kinds import BundleFile

_EXECUTION_DATE = lazy_compile(r' execution-date="(\d{10})"')


class _Input(NamedTuple):
    file: BundleFile
    data: bytes
    configuration: bytes  # its text, after a line end for each line above it


def read_scheduler_inputs(files: Iterable[BundleFile]) -> None:
    """Set the `document` of each of the scheduler inputs `files`, unless it is damaged or has no time.

    Consecutive inputs with the same configuration share one `Configuration`, which cites the last of them.
    """
    for _, run in groupby(_inputs_by_time(files), lambda each: (each.file.found.folders, each.configuration)):
        _read_run(run)


def _inputs_by_time(files: Iterable[BundleFile]) -> Iterator[_Input]:
    times = {file: date[1] for file in files if (date := _EXECUTION_DATE.search(file.head))}
    for file in sorted(times, key=lambda file: (file.found.folders, times[file], file.found.name)):
        data, damage = content_of(file.found.path, file.input)
        if not damage and (span := cib_sections.configuration_span(data)):
            begin, end = span
            yield _Input(file, data, b"\n" * data.count(b"\n", 0, begin) + data[begin:end])


def _read_run(inputs: Iterable[_Input]) -> None:
    """Read `inputs`, which all have the same configuration."""
    series = CibSeries()
    snapshots: dict[BundleFile, Snapshot] = {}
    last = None
    for file, data, _ in inputs:
        if parsed := series.read(data, file.found.name):
            snapshots[file], last = parsed.snapshot, parsed
    if last is None:
        return
    configuration = cib_configuration.read(last.root, last.snapshot.file)
    settings = cib_snapshot.with_settings(last.snapshot, configuration)
    for file, snapshot in snapshots.items():
        snapshot.parameters, snapshot.properties = settings.parameters, settings.properties
        file.document = ParsedDocument()
        file.document.snapshots.append(snapshot)
        file.document.facts.append(configuration)
