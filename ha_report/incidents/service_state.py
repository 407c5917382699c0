"""Sums up the present state as plain data, for the outputs."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.cluster.event_lookups import failed_by_resource
from ha_report.cluster.model.core import Snapshot, base_name
from ha_report.cluster.model.service_state import ServiceState
from ha_report.cluster.nodes.fence_devices import fence_devices, fences_by_watchdog
from ha_report.common.time_bounds import last_of
from ha_report.copies.drbd_health import blocked_devices, degraded_devices
from ha_report.copies.gaps import lasting_gaps
from ha_report.evidence.unnoticed.all_faults import ailing_instances
from ha_report.history.degraded_and_flapping import degraded_clones, flapping_services
from ha_report.history.disabled_periods import DISABLED, REMOVED
from ha_report.history.final_status import last_status, members_of
from ha_report.history.hidden_resources import hidden_resources
from ha_report.history.nodes.own_views import has_unjoined_view
from ha_report.history.periods import history_of
from ha_report.history.recent_failures import services_in_doubt
from ha_report.history.statuses import statuses
from ha_report.history.transcripts import open_commands
from ha_report.incidents.present_state import present_state
from ha_report.incidents.recoveries import recoveries_of


def service_state(data: ClusterData) -> ServiceState:
    """Return the state of all services at the end of the files; fence devices are counted, but are not services."""
    return undated_service_state(data)._replace(
        outages=present_state(data).outages,
        ailing=ailing_instances(data),
        recoveries=recoveries_of(data),
        out_of_sync=tuple(dict.fromkeys(gap.resource for gap in lasting_gaps(data))),
    )


def undated_service_state(data: ClusterData) -> ServiceState:
    """Return the quick part of `service_state`, without times, recoveries and stale replicas."""
    history = history_of(data)
    present = present_state(data)
    known = {base_name(instance.id) for instance in data.resources} | present.down | set(present.fence_devices_down)
    stopped = []
    running = set()
    unknown = []
    for name in sorted(known):
        is_down = present.is_down(name)
        if is_down is None:
            unknown.append(name)
        elif not is_down:
            running.add(name)
        elif history.disabled_or_removed(name) != REMOVED:
            stopped.append(name)
    as_configured = [name for name in stopped if name in present.stopped_as_configured]
    disabled = [name for name in stopped if history.disabled_or_removed(name) == DISABLED]
    hidden = hidden_resources(data)
    confirmed_us = _confirmed_us(data)
    return ServiceState(
        time_us=_end_of_files_us(data),
        confirmed_us=confirmed_us,
        has_status=bool(statuses(data)) or any(snapshot.format != "cib" for snapshot in data.snapshots),
        members=members_of(data),
        resources=len(stopped) + len(running) + len(unknown),
        resources_running=len(running - {*present.promoted_in_doubt, *present.unpromoted}),
        outages=present.undated_outages,
        stopped_as_configured=tuple(collapse_groups(data, as_configured)),
        is_fencing_down=_is_fencing_down(data),
        disabled=tuple(collapse_groups(data, disabled)),
        hidden=max(hidden.missing - hidden.disabled, 0) if hidden else 0,
        hidden_may_run=hidden is not None and hidden.may_run,
        fence_devices_down=present.fence_devices_down,
        resources_unknown=len(unknown),
        degraded=() if open_commands(data) else degraded_clones(data),
        flapping=flapping_services(data),
        is_cut_off=_is_status_incomplete(data),
        drbd_blocked=blocked_devices(data),
        drbd_degraded=degraded_devices(data),
        in_maintenance=present.maintenance_nodes,
        in_doubt=services_in_doubt(data, confirmed_us),
    )


def _is_status_incomplete(data: ClusterData) -> bool:
    """Return whether the last status is truncated, filtered or partly unreadable, or no status shows the resources.

    An excerpt may lack them, a CIB may have only the configuration, and a node that has not joined does not know their state.
    """
    status = last_status(data)
    if status is None:
        if has_unjoined_view(data):
            return True
    elif _may_omit_resources(status.snapshot):
        return True
    outputs = [snapshot for snapshot in data.snapshots if snapshot.format != "cib" or snapshot.shows_state]
    return bool(outputs) and all(snapshot.lacks_resources for snapshot in outputs)


def _end_of_files_us(data: ClusterData) -> int | None:
    """Return the last time in the files.  Without logs, a CIB may show operations after the last failure."""
    end_us = data.window_us[1]
    if end_us is None or any(file.last_time_us for file in data.inputs):
        return end_us
    return last_of(end_us, *(status.snapshot.last_operation_us for status in statuses(data)))


def _confirmed_us(data: ClusterData) -> int | None:
    """Return the time of the newest status, or of any later change of a resource or node in the logs."""
    times_us = []
    for status in statuses(data):
        if status.is_cib or status.snapshot.file in data.series.outdated:
            continue
        times_us.append(status.time_us)
    if not times_us or None in times_us:
        return None
    history = history_of(data)
    for name in history.periods:
        times_us += [period.begin_us for period in history.last(name).values()]
    times_us += [periods[-1].begin_us for periods in history.nodes.values() if periods]
    times_us += [spans[-1].begin_us for spans in history.modes.values() if spans and spans[-1].is_exact]
    return max(filter(None, times_us), default=None)


def _is_fencing_down(data: ClusterData) -> bool:
    """Say whether every fence device has failed and is stopped, and sbd's watchdog cannot fence instead."""
    failed = {name for name in present_state(data).fence_devices_down if name in failed_by_resource(data)}
    return bool(failed) and failed.issuperset(fence_devices(data)) and not fences_by_watchdog(data)


def _may_omit_resources(status: Snapshot) -> bool:
    """Say whether a status is cut off, partly unreadable, or limited to one node or resource."""
    return bool(status.is_cut_off or status.unread_resources or status.limited_to)
