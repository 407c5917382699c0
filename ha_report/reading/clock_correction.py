"""Corrects a constant skew between the nodes' clocks, and adds a caveat for each skew or step that distorts times."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ha_report.cluster.clocks.steps import steps_in_running_cluster
from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.model.configuration import MachineFacts
from ha_report.cluster.model.core import Event, InputFile, OperationRecord, Snapshot
from ha_report.cluster.time_tolerances import LARGE_CLOCK_SKEW
from ha_report.common.phrases import duration_text, offset_text
from ha_report.common.times import SECOND, TimeWord
from ha_report.common.translation import Phrase
from ha_report.reading.clock_skew import ClockSkew, clock_skews

_Shifts = Mapping[str | None, int]  # microseconds to add, by node
_MAX_STEPS = 3  # the latest ones are named


def on_one_clock(readings: Readings) -> Readings:
    """Return the readings with the times of all nodes by one clock, as far as the logs allow."""
    skews = clock_skews(readings.events, _nearest_to_collector(readings))
    skews = [skew if _has_own_logs(readings, skew.node) else skew._replace(is_correctable=False) for skew in skews]
    if shifts := {skew.node: skew.behind_us for skew in skews if skew.is_correctable}:
        readings = _shifted_readings(readings, dict(shifts.items()))
    caveats = [*map(_skew_caveat, skews), *_step_caveats(readings.events)]
    return replace(readings, caveats=[*readings.caveats, *caveats], clock_shifts=shifts)


def _has_own_logs(readings: Readings, node: str) -> bool:
    """Say whether a node's lines are in files of their own.  The reader of logs can shift only whole files."""
    own_files = {file.path for file in readings.inputs if file.node == node}
    return all(event.file in own_files for event in readings.events if event.writer == node)


def _nearest_to_collector(readings: Readings) -> list[str]:
    """Return the nodes whose clocks the collector measured, those nearest to its own first."""
    nodes = (node for file in readings.facts if isinstance(file.facts, MachineFacts) for node in file.facts.nodes)
    offsets = {node.name: abs(node.clock_offset_s) for node in nodes if node.clock_offset_s is not None}
    return sorted(offsets, key=offsets.__getitem__)


def _shifted_readings(readings: Readings, shifts: _Shifts) -> Readings:
    owners = {file.path: file.node for file in readings.inputs}
    lines = {(event.file, event.line): event for event in readings.events}

    return replace(
        readings,
        events=[event._replace(time_us=_add(event.time_us, shifts.get(event.writer, 0))) for event in readings.events],
        records=[_shifted(record, _shift_of(record, lines.get(record.source), shifts)) for record in readings.records],
        facts=[_shifted(file, shifts.get(file.node, 0)) for file in readings.facts],
        inputs=[_shifted_input(file, shifts.get(file.node, 0)) for file in readings.inputs],
        snapshots=[_shifted_snapshot(snapshot, owners.get(snapshot.file), shifts) for snapshot in readings.snapshots],
    )


def _shift_of(record: OperationRecord, line: Event | None, shifts: _Shifts) -> int:
    """Return the shift of the clock that dated a record; none if the record would then be later than its own line."""
    if line is None:
        return shifts.get(record.node, 0)
    if record.moment != "start":
        return shifts.get(line.writer, 0)
    shift_us = shifts.get(record.node, 0)
    latest_us = _add(line.time_us, shifts.get(line.writer, 0) + LARGE_CLOCK_SKEW)
    if record.time_us is not None and latest_us is not None and record.time_us <= latest_us < record.time_us + shift_us:
        return 0
    return shift_us


def _add(time_us: int | None, shift_us: int) -> int | None:
    return None if time_us is None else time_us + shift_us


def _shifted[Row: tuple[Any, ...]](row: Row, shift_us: int) -> Row:
    """Return a row, or a tuple of rows, with all fields shifted whose names end in _us."""
    if not shift_us:
        return row
    values = [_shifted(value, shift_us) if isinstance(value, tuple) else value for value in row]
    names = getattr(row, "_fields", ())
    for index, name in enumerate(names):
        if name.endswith("_us"):
            values[index] = _add(row[index], shift_us)
    return tuple.__new__(type(row), values)


def _shifted_input(file: InputFile, shift_us: int) -> InputFile:
    return replace(
        file,
        first_time_us=_add(file.first_time_us, shift_us),
        last_time_us=_add(file.last_time_us, shift_us),
        gaps_us=[(begin_us + shift_us, end_us + shift_us) for begin_us, end_us in file.gaps_us],
    )


def _shifted_snapshot(snapshot: Snapshot, owner: str | None, shifts: _Shifts) -> Snapshot:
    """Shift a status.  Its operations were dated by the nodes that ran them, and a scheduler input by the DC."""
    shift_us = shifts.get(snapshot.cluster.dc if snapshot.input_name else owner, 0)
    return replace(
        snapshot,
        time_us=_add(snapshot.time_us, shift_us),
        fencings=[_shifted(event, shift_us) for event in snapshot.fencings],
        operations=[_shifted(record, shifts.get(record.node, 0)) for record in snapshot.operations],
        last_actions={
            (resource, node): action and _shifted(action, shifts.get(node, 0))
            for (resource, node), action in snapshot.last_actions.items()
        },
    )


def _skew_caveat(skew: ClockSkew) -> str:
    words = {
        "node": skew.node,
        "reference": skew.reference,
        "length": duration_text(round(abs(skew.behind_us) / SECOND)),
    }
    if skew.is_correctable:
        return Phrase(
            "the clocks on {node} and {reference} differ by {length}; times are by the clock on {reference}", **words
        )
    return Phrase(
        "the clocks on {node} and {reference} differed by {length}, so durations and the order of events may be wrong",
        **words,
    )


def _step_caveats(events: Sequence[Event]) -> Iterator[str]:
    for step in sorted(steps_in_running_cluster(events))[-_MAX_STEPS:]:
        length, time = offset_text(step.size_us / SECOND), TimeWord(step.time_us, dated=True)
        if not step.is_measured and step.size_us > 0:  # a node is also silent while nothing happens
            yield Phrase(
                "the clock on {node} may have been stepped by up to {length} at {time}; downtimes allow for this, other durations do not",
                node=step.node,
                length=length,
                time=time,
            )
            continue
        if not step.is_measured:
            length = Phrase("{length} or more", length=length)
        yield Phrase(
            "the clock on {node} was stepped by {length} at {time}; downtimes allow for this, other durations do not",
            node=step.node,
            length=length,
            time=time,
        )
