"""Finds what remains of a failure at the end of the files: whether the failure is over, and is still on record.

A failure is *on record* while the cluster still has it in its history, until a clean-up, its expiry, or a restart of
the node erases it. It is *over* once it is off the record and the resource has worked again.
"""

from bisect import bisect_right
from collections.abc import Hashable, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources, parameters_of
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    START_OF_TIME,
    between,
    results_of,
    written_by,
)
from ha_report.cluster.model.core import Event, OcfRc
from ha_report.cluster.model.node_system import UnitFile
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.nodes.node_lookups import unit_of
from ha_report.cluster.time_order import is_after
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LONGEST_BOOT, PROPAGATION_DELAY
from ha_report.common.time_bounds import first_of, is_later, last_of
from ha_report.common.times import microseconds
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.history.coverage.sources import CONTROLLER_EVENTS
from ha_report.history.degraded_and_flapping import flapping_services
from ha_report.history.disabled_periods import REMOVED
from ha_report.history.final_resources import final_resources
from ha_report.history.final_status import last_status, members_of
from ha_report.history.last_state import current_away_periods, has_stopped_cluster, is_node_up
from ha_report.history.model import Membership, NodePeriod
from ha_report.history.nodes.absences import absences_of
from ha_report.history.nodes.boots import Boot, boots_by_node, next_boot
from ha_report.history.nodes.sbd_slots import sbd_refuses_to_start, uncleared_slots
from ha_report.history.operations.folded_failures import failures_of_resource
from ha_report.history.operations.model import Failure
from ha_report.history.operations.repeats import recovery_after
from ha_report.history.pending_operations import operations_under_way
from ha_report.history.periods import history_of
from ha_report.history.run_intervals import next_start, run_intervals_of
from ha_report.history.settings.failures import failure_fold, records_of_failure, restart_records
from ha_report.history.settings.model import Period, key_of_failure
from ha_report.history.transcripts import transcripts_of

_DEPARTED_STATES = (Membership.LOST, Membership.SHUT_DOWN, Membership.FENCED, Membership.BOOTED, Membership.CUT_OFF)


def may_still_run(data: ClusterData, failure: Failure) -> bool:
    """Say whether the resource of `failure` may be left on that node: not seen running, stopped or fenced since."""
    location = final_resources(data).location(failure.resource)
    fenced_us = _last_fenced_us(data, failure.node or "")
    is_fenced_since = failure.node in location.unknown and is_later(fenced_us, failure.time_us or END_OF_TIME)
    return not is_fenced_since and failure.node not in (*location.running, *location.stopped)


@per_cluster
def _last_fenced_us(data: ClusterData, node: str) -> int | None:
    periods = history_of(data).nodes.get(node, ())
    return last_of(*(period.begin_us for period in periods if period.state is Membership.FENCED))


@per_cluster
def is_cleaned_up(data: ClusterData, failure: Failure) -> bool:
    """Say whether the cluster no longer has a record of a failure, which therefore bans nothing and needs no clean-up."""
    if history_of(data).disabled_or_removed(failure.resource) == REMOVED:
        return True
    return _end_of_record(data, failure) is not None or _is_listed_only_after_erasure(data, failure)


def _is_listed_only_after_erasure(data: ClusterData, failure: Failure) -> bool:
    """Say whether only an undated status lists `failure`, and a log shows a later erasure.

    The fold puts such a status last and ignores it as stale, so the failure has no period that could have ended.
    An erasure at about the time of the failure does not count: it may be the clean-up that let the operation run again.
    """
    last = failure.operations[-1]
    fold, key = failure_fold(data), key_of_failure(last)
    setting = fold.settings.get(key)
    if setting is None or setting.value is not False or fold.periods.get(key):
        return False
    if setting.last is None or last.time is None:
        return False
    return is_later(setting.last.time.latest_us, microseconds(last.time) + CLOCK_SKEW)


def is_unattended(data: ClusterData, failure: Failure) -> bool:
    """Say whether nobody has dealt with `failure`, so that an answer on the present must still mention the failure.

    That is so while it is on record. Unlike `not is_cleaned_up(...)`, it is also so if the record vanished only because
    the node left the cluster, without being fenced, and has not come back.
    """
    if not is_cleaned_up(data, failure):
        return True
    period = _end_of_record(data, failure)
    if period is None or failure.node is None or not current_away_periods(data, failure.node):
        return False
    was_fenced = any(absence.fenced for absence in absences_of(data, failure.node)[-1:])
    last_departure = restart_records(data, failure.node)[-1:]
    return not was_fenced and any(record.position == period.ended_at for record in last_departure)


def _end_of_record(data: ClusterData, failure: Failure) -> Period | None:
    """Return the period for which the cluster had `failure` on record, if that has ended."""
    last = failure.operations[-1]
    position = records_of_failure(data, last)[-1].position
    periods = failure_fold(data).periods.get(key_of_failure(last), [])
    index = bisect_right(periods, position, key=lambda period: period.first.position)
    return periods[index - 1] if index and periods[index - 1].end is not None else None


def was_cleared_in_session(data: ClusterData, failure: Failure) -> bool:
    """Say whether somebody cleaned `failure` up in a pasted session, and a later status shows the result."""
    period = _end_of_record(data, failure)
    if period is None:
        return False
    last_statuses = (
        status.source for transcript in transcripts_of(data).values() for status in transcript.statuses[-1:]
    )
    return any(period.sources[-1].file == last.file and period.sources[-1] <= last for last in last_statuses)


def end_of_failures(data: ClusterData, failures: Sequence[Failure]) -> int | None:
    """Return when `failures` were over, which takes a clean-up and a new start of the resource; else None.

    After a failed monitor, a start on any node counts.  Other operations must have worked again on their own node,
    unless new parameters have cured the same failed start on another.
    The failures of a resource that was deleted are over, too, unless it may have been left running.
    """
    history, name = history_of(data), failures[0].resource
    if history.disabled_or_removed(name) == REMOVED and not any(may_still_run(data, failure) for failure in failures):
        last_us = data.window_us[1]
        if last_us is None:
            return None
        return min(history.disabled_spans[name][-1].begin_us, last_us) or None
    ends = [end_us for failure in failures if (end_us := _end_of_failure(data, failure))]
    if len(ends) == len(failures) and name not in _flapping_names(data):
        return max(ends)
    return None


def _end_of_failure(data: ClusterData, failure: Failure) -> int | None:
    """Return the time at which `failure` was over; None if not over, or not known to be.

    The failure must have a time, and be cleaned up. A failed start is then over at the next start on the same node,
    whatever happened later. In every other case, the resource must also have recovered: it runs now, or it ran again
    until a new failure or the loss of its node. The end then depends on what failed:
    - A probe: the next start on that node, or else the next probe that found the resource cleanly stopped.
    - A monitor, on a node not known to be down: the next start there, or an earlier lasting start on another node. For
      a clone, only the same node counts.
    - A start whose parameters have changed since: when new parameters cured the same failure on another node.
    - Anything else: the next start on that node.
    """
    last = failure.operations[-1].time
    if last is None or not is_cleaned_up(data, failure):
        return None
    failed_us = microseconds(last)
    recovered_us = recovery_after(data, failure.resource, failed_us)
    runs_now = final_resources(data).location(failure.resource).runs and not may_still_run(data, failure)
    latest_us = failures_of_resource(data, failure.resource)[-1].time_us
    has_failed_again = bool(recovered_us and latest_us and recovered_us < latest_us)
    start = next_start(data, failure.resource, failure.node, failed_us)
    started_us = start.begin_us if start else None
    if started_us is not None and failure.operation == "start":
        return started_us
    if not (runs_now or has_failed_again or _was_lost_with_node(data, failure.resource, failed_us)):
        return None
    if started_us is None and was_cleared_in_session(data, failure):
        # No start is logged, but a pasted status may show the resource running there.  Date that at the end of the
        # files.
        runs_there = failure.node in final_resources(data).location(failure.resource).running
        started_us = data.window_us[1] if runs_there else None
    if failure.is_probe:
        return started_us or _next_good_probe_us(data, failure, failed_us)
    if failure.operation == "monitor" and is_node_up(data, str(failure.node)) is not False:
        is_clone = failure.resource in multi_node_resources(data)
        return started_us if is_clone else first_of(started_us, recovered_us)
    if started_us is None and failure.operation == "start" and was_reconfigured(data, failure):
        cures = _starts_after_corrections(data, failure.resource).get(_circumstances(data, failure), ())
        return first_of(*(cured_us for cured_us in cures if cured_us > failed_us))
    return started_us


def _was_lost_with_node(data: ClusterData, resource: str, failed_us: int) -> bool:
    """Say whether `resource` started again after `failed_us`, and ran until the node was lost."""
    runs = run_intervals_of(data, resource)
    if not runs:
        return False
    last = runs[-1]
    return last.begin_us > failed_us and last.after is not None and last.after.cause is PeriodCause.LOST_NODE


@per_cluster
def _starts_after_corrections(data: ClusterData, resource: str) -> dict[Hashable, set[int]]:
    """Return when `resource` started with new parameters after a failed start, by that failure's circumstances."""
    starts: dict[Hashable, set[int]] = {}
    for failure in failures_of_resource(data, resource):
        if failure.operation == "start" and failure.time_us is not None:
            run = next_start(data, resource, failure.node, failure.time_us)
            if run and parameters_at(data, resource, run.begin_us) != parameters_at(data, resource, failure.time_us):
                starts.setdefault(_circumstances(data, failure), set()).add(run.begin_us)
    return starts


def _circumstances(data: ClusterData, failure: Failure) -> Hashable:
    """Return what makes two failed starts alike: the return code, the reason and the parameters of `failure`."""
    parameters = parameters_at(data, failure.resource, failure.time_us) or {}
    return failure.rc, failure.reason, frozenset(parameters.items())


def _next_good_probe_us(data: ClusterData, failure: Failure, failed_us: int) -> int | None:
    """Return when a monitor on the node of `failure` next found the resource cleanly stopped, after `failed_us`."""
    for result in between(results_of(data, failure.resource), failed_us + 1, END_OF_TIME):
        if (result.node, result.operation, result.rc) == (failure.node, "monitor", OcfRc.NOT_RUNNING):
            return result.time_us
    return None


@per_cluster
def _flapping_names(data: ClusterData) -> frozenset[str]:
    return frozenset(service.name for service in flapping_services(data))


def membership_after(data: ClusterData, node: str | None, time_us: int | None) -> NodePeriod | None:
    """Return the final online period of `node`, if begun after `time_us` or confirmed by a later status.

    None unless the cluster is whole: an isolated node is a member, too, of its own partition.
    """
    if node is None or time_us is None:
        return None
    members, status = members_of(data), last_status(data)
    has_quorum = status is not None and status.snapshot.cluster.quorum is True
    if members.is_split or members.down or (members.online <= 1 and not has_quorum):
        return None
    periods = history_of(data).nodes.get(node)
    if not periods or periods[-1].state != Membership.ONLINE:
        return None
    is_in_later_status = (
        status is not None and node in status.node_states and is_after(status, time_us + PROPAGATION_DELAY)
    )
    if is_in_later_status or is_later(periods[-1].begin_us, time_us):
        return periods[-1]
    return None


def rejoined_after_boot(data: ClusterData, node: str | None, time_us: int | None) -> int | None:
    """Return when `node` rejoined the cluster after booting since `time_us`, if the node has left again since.

    Callers use this as the end of a trouble at `time_us`: the node had recovered from it, so its present absence has
    another reason. The result is None if the node is not away at the end, or did not rejoin in between.
    """
    if not (node and time_us and current_away_periods(data, node)):
        return None
    boot = next_boot(data, node, time_us)
    if boot is None:
        return None
    periods = history_of(data).nodes.get(boot.node, ())
    left_us = last_of(*(period.begin_us for period in periods if period.state in _DEPARTED_STATES))
    begins = (period.begin_us for period in periods if period.state == Membership.ONLINE and period.begin_us)
    return next((begin_us for begin_us in begins if boot.time_us < begin_us and is_later(left_us, begin_us)), None)


class NodeOutsideCluster(NamedTuple):
    """A machine that is up, and has not started Pacemaker since the last boot."""

    boot: Boot | None  # None: it is older than the logs
    disabled: tuple[UnitFile, ...]  # the units that keep the cluster from starting at boot
    is_unit_state_known: bool  # whether the files show if the units are enabled
    is_refused_by_sbd: bool  # sbd does not start until the node's slot is cleared


@per_cluster
def outside_cluster(data: ClusterData, node: str) -> NodeOutsideCluster | None:
    """Return why `node` is outside the cluster at the end, if the machine is known to be up.

    The node must have logged nothing of Pacemaker since its last boot. If that boot is older than the logs, a disabled
    unit must explain the absence.
    """
    boot = next(reversed(boots_by_node(data).get(node, ())), None)
    if is_node_up(data, node) or not (boot or has_stopped_cluster(data, node)):
        return None
    node_events = written_by(data, node, ("stack-started", "stack-stopped", *CONTROLLER_EVENTS))
    since_us = boot.time_us if boot else START_OF_TIME
    if any(event.program != "corosync" for event in between(node_events, since_us, END_OF_TIME)):
        return None
    corosync, pacemaker = (unit_of(data, node, f"systemd:{name}") for name in ("corosync", "pacemaker"))
    disabled = tuple(unit for unit in (corosync, pacemaker) if unit and unit.state in ("disabled", "masked"))
    if pacemaker not in disabled:  # pacemaker's unit also starts corosync, unless that is masked
        disabled = tuple(unit for unit in disabled if unit.state == "masked")
    if boot:
        is_outside = _is_seen_outside(data, boot)
    else:
        is_outside = bool(disabled) and len(current_away_periods(data, node)) == 1
    if not is_outside:
        return None
    return NodeOutsideCluster(
        boot,
        disabled,
        is_unit_state_known=pacemaker is not None,
        is_refused_by_sbd=bool(uncleared_slots(data).get(node) and sbd_refuses_to_start(data, node)),
    )


def _is_seen_outside(data: ClusterData, boot: Boot) -> bool:
    """Say whether the machine stayed up after `boot` without joining the cluster.

    It did if the cluster was found stopped on it. Otherwise, the boot must be the node's last known state, with no
    shutdown after it. In addition, either a later status lists the node, or the machine ran for longer than
    `LONGEST_BOOT`, by which time it would have joined.
    """
    if has_stopped_cluster(data, boot.node):
        return True
    status, periods = last_status(data), history_of(data).nodes.get(boot.node, ())
    is_in_later_status = status is not None and boot.node in status.node_states and is_after(status, boot.time_us)
    is_still_booted = bool(periods) and periods[-1].state == Membership.BOOTED
    is_stopping = between(written_by(data, boot.node, ("machine-stopping",)), boot.time_us, END_OF_TIME)
    return is_still_booted and not is_stopping and (is_in_later_status or boot.until_us > boot.time_us + LONGEST_BOOT)


@per_cluster
def starts_under_way(data: ClusterData) -> list[tuple[Event, int]]:
    """Return (line of the request, microseconds since) for each start pending in the last status."""
    return [(request, length_us) for request, length_us in operations_under_way(data) if request.operation == "start"]


def was_reconfigured(data: ClusterData, failure: Failure) -> bool:
    """Say whether the resource's parameters are known to have changed since `failure`."""
    then, now = parameters_at(data, failure.resource, failure.time_us), parameters_of(data, failure.resource)
    return then is not None and now is not None and then != now
