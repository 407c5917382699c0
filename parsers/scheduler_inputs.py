"""Reads the inputs that the scheduler has saved, of which a node keeps 4,000 by default.

They are read in order of time, since each repeats most of the one before.
"""

from collections.abc import Container, Iterable, Iterator, Sequence
from contextlib import nullcontext
from itertools import groupby
from typing import NamedTuple

from ha_report.cluster.model.core import SCHEDULER_INPUT, Event, Snapshot
from ha_report.common.garbage import frequent_collections
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from parsers.configuration import cib_configuration, cib_sections, cib_snapshot
from parsers.configuration.cib_series import CibSeries, read_settings
from parsers.documents import ParsedDocument, content_of
from parsers.file_kinds import BundleFile

_EXECUTION_DATE = lazy_compile(r' execution-date="(\d{10})"')
_NODE_STATE = lazy_compile(r'<node_state [^<>]*?\buname="([^"]*)"')
_MANY_INPUTS = 200  # each leaves 100 kB of garbage, as XML trees and the scheduler's model have cycles


class _Input(NamedTuple):
    file: BundleFile
    data: bytes
    configuration: bytes  # its text, after a line end for each line above it


def read_scheduler_inputs(files: Sequence[BundleFile], settings_only: Container[BundleFile] = ()) -> None:
    """Set the `document` of each of the scheduler inputs `files`, unless it is damaged or has no time.

    Consecutive inputs with the same configuration share one `Configuration`, which cites the last of them.  The
    snapshots of `settings_only` show no state, but all that may hold a secret.
    """
    with frequent_collections() if len(files) >= _MANY_INPUTS else nullcontext():
        for _, run in groupby(_inputs_by_time(files), lambda each: (each.file.found.folders, each.configuration)):
            _read_run(run, settings_only)


def inputs_in_logs(files: Sequence[BundleFile], events: Sequence[Event]) -> set[BundleFile]:
    """Return the inputs among `files` whose transitions are among the `events`, so that the logs tell what they show.

    The first and the last input of each node are left out, as they show what came before the logs and how all ended.
    If a node has no log, the inputs alone show its results, so none counts.
    """
    writers = {event.writer for event in events}
    logged = logged_times(files, events)
    in_logs = set()
    for _, in_folder in groupby(_by_time(files) if logged else (), lambda file: file.found.folders):
        inputs = list(in_folder)
        if writers >= nodes_in(inputs[0]) | nodes_in(inputs[-1]):
            in_logs |= logged.keys() & inputs[1:-1]
    return in_logs


def logged_times(files: Iterable[BundleFile], events: Iterable[Event]) -> dict[BundleFile, int]:
    """Return when the scheduler last saved an input under the name of each of `files`, if the `events` tell."""
    times: dict[tuple[str | None, str | None], int] = {}
    for event in events:
        if event.kind == "transition-calculated" and event.time_us:
            key = event.writer, _input_name(event.text)
            times[key] = max(event.time_us, times.get(key, 0))
    keys = ((file, (file.input.node, _input_name(file.found.path.name))) for file in files)
    return {file: times[key] for file, key in keys if key in times}


def execution_us(head: str) -> int | None:
    """Return when the scheduler ran on the input that begins with `head`."""
    date = _EXECUTION_DATE.search(head)
    return int(date[1]) * SECOND if date else None


def nodes_in(file: BundleFile) -> set[str]:
    """Return the nodes that have a state in the input `file`."""
    data, _ = content_of(file.found.path, file.input)
    return set(_NODE_STATE.findall(data.decode(errors="replace")))


def _input_name(text: str) -> str | None:
    name = SCHEDULER_INPUT.search(text)
    return name[0] if name else None


def _by_time(files: Iterable[BundleFile]) -> list[BundleFile]:
    times = {file: time_us for file in files if (time_us := execution_us(file.head))}
    return sorted(times, key=lambda file: (file.found.folders, times[file], file.found.name))


def _inputs_by_time(files: Iterable[BundleFile]) -> Iterator[_Input]:
    for file in _by_time(files):
        data, damage = content_of(file.found.path, file.input)
        if not damage and (span := cib_sections.configuration_span(data)):
            begin, end = span
            yield _Input(file, data, b"\n" * data.count(b"\n", 0, begin) + data[begin:end])


def _read_run(inputs: Iterable[_Input], settings_only: Container[BundleFile]) -> None:
    """Read `inputs`, which all have the same configuration."""
    series = CibSeries()
    snapshots: dict[BundleFile, Snapshot] = {}
    last = None
    for file, data, _ in inputs:
        read = read_settings if file in settings_only else series.read
        if parsed := read(data, file.found.name):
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
