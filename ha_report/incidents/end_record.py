"""The record of the end of the files: how far they can be trusted to show the present, and what they leave open.

A command is *open* if a paste has no status after it. A resource is *released* if open commands may have let it start.
"""

from enum import Enum
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.model.transcript import TypedCommand
from ha_report.cluster.requested_window import misses_files
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind, ids_of
from ha_report.facts.of_changes_and_jobs import change_facts
from ha_report.history.coverage.collected_period import covered_period
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.final_status import last_status
from ha_report.history.pending_operations import operations_under_way
from ha_report.history.recent_failures import age_of_unanswered_failure_us
from ha_report.history.settings.lineage import lineage_of
from ha_report.history.settings.open_requests import may_have_started
from ha_report.history.transcripts import (
    change_by,
    ends_with_interruption,
    ends_without_time,
    nodes_being_started,
    open_commands,
)
from ha_report.history.unlogged_operations import last_witness_left_us, long_gaps, nodes_with_controller
from ha_report.incidents.present_state import present_state


class StatusGap(Enum):
    """Why the last status does not show all resources."""

    FILTERED = "filtered"  # crm_mon was told to show only a part of the cluster
    UNREADABLE = "unreadable"


class EndRecord(NamedTuple):
    """The end of the files."""

    covered_period: tuple[int, int] | None  # the part of the requested period from the first line of the logs on
    status_gap: StatusGap | None
    is_undated: bool  # a paste ends with a status without a time, which is later than any time that the paste shows
    fresh_failure_age_us: int | None  # at the last status, if the recovery from an outage may still have been under way
    may_hide_failure: bool  # something may have failed although no operation is known to have
    stopping: tuple[str, ...]  # the resources whose stop is under way
    open_commands: tuple[TypedCommand, ...]
    open_command_facts: tuple[str, ...]  # their ids
    released: tuple[str, ...]  # a group or clone stands for its members, if all are released
    is_interrupted: bool  # an open command stops something
    starting_nodes: frozenset[str]  # an open command starts the cluster on these
    has_witness: bool  # a node with a log is still in the cluster, so the files would show what stops
    is_overtaken: bool  # a typed command may have stopped or started something since the last status


@per_window
def end_record(data: ClusterData) -> EndRecord:
    """Return the record of the end of the files in `data`."""
    commands, released, status_gap = tuple(open_commands(data)), _released(data), _status_gap(data)
    stops = (request.base_resource for request, _ in operations_under_way(data) if request.operation == "stop")
    # A failure may be in what was not read, and a failed fencing is no failed operation.
    may_hide_failure = bool(status_gap or _has_gaps(data) or facts_of(data, FactKind.FENCING_FAILED))
    return EndRecord(
        covered_period=covered_period(data, data.asked),
        status_gap=status_gap,
        is_undated=ends_without_time(data),
        fresh_failure_age_us=age_of_unanswered_failure_us(data) if present_state(data).undated_outages else None,
        may_hide_failure=may_hide_failure,
        stopping=tuple(dict.fromkeys(stops)),
        open_commands=commands,
        open_command_facts=ids_of(*(change_facts(data).get(change_by(command)) for command in commands)),
        released=released,
        is_interrupted=ends_with_interruption(data),
        starting_nodes=frozenset(nodes_being_started(data)),
        has_witness=not last_witness_left_us(data),
        is_overtaken=bool(released) or ends_with_interruption(data),
    )


def _status_gap(data: ClusterData) -> StatusGap | None:
    status = last_status(data)
    if status is None:
        return None
    if status.snapshot.limited_to:
        return StatusGap.FILTERED
    return StatusGap.UNREADABLE if status.snapshot.unread_resources else None


def _has_gaps(data: ClusterData) -> bool:
    """Say whether a failure could be in what is missing from `data`: a file, its rest, an entry, or a node's log."""
    is_partly_read = any(entry.is_partly_read for entry in data.inputs)
    has_unread_entry = any(snapshot.unread_failures for snapshot in data.current_snapshots)
    return bool(misses_files(data) or has_unread_entry or is_partly_read or _lacks_witness(data))


def _lacks_witness(data: ClusterData) -> bool:
    """Say whether a node's log is missing, so that for a while no log would show that node's failures."""
    coverage = coverage_of(data)
    lacks_log = coverage.has_any_log and not all(map(coverage.has_log, nodes_with_controller(data)))
    return lacks_log and not data.snapshots and bool(long_gaps(data, START_OF_TIME, data.window_us[1] or START_OF_TIME))


def _released(data: ClusterData) -> tuple[str, ...]:
    primitives, lineage = may_have_started(data), lineage_of(data)
    names = []
    for name in sorted(primitives):
        outermost = lineage.levels(name)[-1]
        names.append(outermost if primitives.issuperset(lineage.primitives(outermost)) else name)
    return tuple(dict.fromkeys(names))
