"""Finds units whose start failed and left no process, but which systemd, and so the cluster, counts as active.

systemd accepts the exit statuses 5 and 6 from an init script, and keeps its unit "active (exited)".
Source: is_clean_exit_lsb() in exit-status.c of systemd.
"""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of
from ha_report.cluster.event_lookups import END_OF_TIME, results_of, time_or_end
from ha_report.cluster.model.core import Event, Evidence, OcfRc, Source, base_name
from ha_report.cluster.nodes.unit_setup import Unit, programs_of_unit, unit_name, unit_on, with_unit_name
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.message_form import is_complaint, without_varying_numbers
from ha_report.logs.reader.positions import lines_upwards

_FAILED_COMMAND = lazy_compile(r" ; ignore_errors=no ; .{0,200} ; code=exited ; status=([1-9]\d{0,2})\b")
_LINES_BEFORE_RESULT = 200
_MAX_COMPARED_STARTS = 40


class UnnoticedFailedStart(NamedTuple):
    """A resource that the cluster shows as started on a node, though the systemd unit failed to start there."""

    resource: str
    node: str
    unit: str
    exit_status: int
    since_us: int | None  # the first of the consecutive starts that failed in this way
    sources: tuple[Source, ...]  # the unit's properties that prove it
    output: tuple[Evidence, ...]  # what the unit logged during its last start

    def covers(self, time_us: int | None) -> bool:
        """Say whether the cluster was wrong to show the resource as running at `time_us`."""
        if not time_us or self.since_us is None:
            return True
        return time_us >= self.since_us - ROUNDING


@per_cluster
def unnoticed_failed_starts(data: ClusterData) -> dict[tuple[str, str], UnnoticedFailedStart]:
    """Return the unnoticed failed starts by resource and node, for the resources running in the last status."""
    states = next((snapshot.resources for snapshot in reversed(data.snapshots) if snapshot.resources), [])
    starts = (
        _failed_start(data, base_name(state.id), state.node, unit_on(data, state.node, unit))
        for state in states
        if state.runs and state.node and (unit := unit_name(state.agent))
    )
    return {(start.resource, start.node): start for start in starts if start}


def _failed_start(data: ClusterData, resource: str, node: str, unit: Unit) -> UnnoticedFailedStart | None:
    """Return the failed start of a unit that should have forked a daemon; a oneshot unit needs no process."""
    command, state = unit.get_property("ExecStart"), unit.get_property("SubState")
    if not command or not state or state.value != "exited" or unit.words("Type") != ["forking"]:
        return None
    if not (failed := _FAILED_COMMAND.search(command.value)):
        return None
    starts = _successful_starts(data, resource, node)
    collected_us = next((file.time_us for file in data.facts if file.file == state.source.file), None)
    if starts and time_or_end(starts[0]) - ROUNDING > (collected_us or END_OF_TIME):
        return None  # the properties describe an earlier start
    since_us, output = _first_time_and_output(data, resource, node, unit.name, starts)
    return UnnoticedFailedStart(
        resource,
        node,
        unit=unit.name,
        exit_status=int(failed[1]),
        since_us=since_us,
        sources=(command.source, state.source),
        output=output,
    )


def _successful_starts(data: ClusterData, resource: str, node: str) -> list[Event]:
    """Return the starts of `resource` on `node` that were logged as successful, the latest first.

    A start that is in several logs is returned once for each.
    """
    starts = (
        event
        for event in results_of(data, resource)
        if event.time_us and (event.node, event.operation, event.rc) == (node, "start", OcfRc.OK)
    )
    return sorted(starts, key=time_or_end, reverse=True)[:_MAX_COMPARED_STARTS]


def _first_time_and_output(
    data: ClusterData, resource: str, node: str, unit: str, starts: list[Event]
) -> tuple[int | None, tuple[Evidence, ...]]:
    """Return since when the starts of `unit` have been failing, and what the unit logged in the latest start.

    `starts` are those that the cluster took for successful, the latest first. If the latest logged an error, each start
    before it that logged the same messages has failed, too, and the time is that of the earliest in this unbroken
    series. Otherwise it is the time of the latest start.
    """
    if not starts:
        return None, ()
    # The latest start may be in several logs.  Use the log that has most of the unit's output.
    copies = (start for start in starts if time_or_end(starts[0]) - time_or_end(start) <= ROUNDING)
    first = max(copies, key=lambda start: len(_output_of(data, resource, node, unit, start)))
    output = _output_of(data, resource, node, unit, first)
    messages = _messages(data, output)
    if any(map(is_complaint, messages)):
        for start in [start for start in starts if start.file == first.file]:
            if _messages(data, _output_of(data, resource, node, unit, start)) != messages:
                break
            first = start
    return first.time_us, output


def _output_of(data: ClusterData, resource: str, node: str, unit: str, start: Event) -> tuple[Evidence, ...]:
    """Return what a unit's programs logged between systemd's "Starting" and the result of a start."""
    programs = {unit.removesuffix(".service"), *programs_of_unit(data, agent_of(data, resource))}
    output: list[Evidence] = []
    for line in lines_upwards(data, Source(start.file, start.line), _LINES_BEFORE_RESULT):
        fields = data.fields_of(line.text)
        if fields.program in programs:
            output.append(line)
        elif with_unit_name(data, node, fields.message).startswith(f"Starting {unit}"):
            return tuple(reversed(output))
    return ()


def _messages(data: ClusterData, lines: tuple[Evidence, ...]) -> list[str]:
    return [without_varying_numbers(data.fields_of(line.text).message) for line in lines]
