"""The state of the cluster's services at the end of the files: what runs, and what is down."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import group_of, is_user_service, multi_node_resources, properties_of, resource_of
from ha_report.cluster.event_lookups import failed_by_resource
from ha_report.cluster.model.core import TRUE, base_name
from ha_report.cluster.nodes.fence_devices import fence_devices, fences_by_watchdog
from ha_report.copies.drbd_health import blocked_devices, degraded_devices
from ha_report.history.degraded_and_flapping import degraded_clones, flapping_services
from ha_report.history.disabled_periods import DISABLED, REMOVED
from ha_report.history.down_resources import (
    collapse_groups,
    down_resources,
    is_fence_device_down,
    maintenance_nodes,
    promoted_but_failed,
    unpromoted_resources,
)
from ha_report.history.final_status import last_status, members_of
from ha_report.history.hidden_resources import hidden_resources
from ha_report.history.last_state import is_down_now, resource_location
from ha_report.history.nodes.own_views import has_unjoined_view
from ha_report.history.periods import history_of
from ha_report.history.recent_failures import services_in_doubt
from ha_report.history.service_state_model import Outage, OutageKind, ServiceState
from ha_report.history.statuses import statuses
from ha_report.history.time_bounds import last_of


def service_state(data: ClusterData, as_configured: frozenset[str] = frozenset()) -> ServiceState:
    """Return the state of all services at the end of the files; fence devices are counted, but are not services.

    `as_configured` are resources that are stopped by design.  Outputs use `present_state`, which adds
    the times of the outages and the recoveries.
    """
    history = history_of(data)
    names = {base_name(instance.id) for instance in data.resources} | down_resources(data)
    names -= {name for name in names if history.disabled_or_removed(name) == REMOVED and is_down_now(data, name)}
    is_down = {name: is_down_now(data, name) for name in sorted(names)}
    stopped = [name for name in is_down if is_down[name]]
    running = {name for name in names if is_down[name] is False}
    hidden, confirmed_us = hidden_resources(data), _confirmed_us(data)
    return ServiceState(
        time_us=_end_of_files_us(data),
        confirmed_us=confirmed_us,
        has_status=bool(statuses(data)) or any(snapshot.format != "cib" for snapshot in data.snapshots),
        members=members_of(data),
        resources=len(names),
        resources_running=len(
            running - {*_unmonitored_resources(data), *promoted_but_failed(data), *unpromoted_resources(data)}
        ),
        outages=_outages(data, as_configured),
        stopped_as_configured=tuple(collapse_groups(data, (name for name in stopped if name in as_configured))),
        is_fencing_down=_is_fencing_down(data, stopped),
        disabled=tuple(
            collapse_groups(data, (name for name in stopped if history.disabled_or_removed(name) == DISABLED))
        ),
        hidden=max(hidden.missing - hidden.disabled, 0) if hidden else 0,
        fence_devices_down=tuple(name for name in stopped if is_fence_device_down(data, name)),
        resources_unknown=len(names) - len(stopped) - len(running),
        degraded=degraded_clones(data),
        flapping=flapping_services(data),
        is_cut_off=_is_status_incomplete(data),
        drbd_blocked=blocked_devices(data),
        drbd_degraded=degraded_devices(data),
        in_maintenance=maintenance_nodes(data),
        in_doubt=services_in_doubt(data, confirmed_us),
    )


def _is_status_incomplete(data: ClusterData) -> bool:
    """Return whether the last status is truncated or partly unreadable, or no status shows the resources.

    An excerpt may lack them, and a node that has not joined does not know their state.
    """
    status = last_status(data)
    if status is None:
        if has_unjoined_view(data):
            return True
    elif status.snapshot.is_cut_off or status.snapshot.unread_resources:
        return True
    return bool(data.snapshots) and all(snapshot.lacks_resources for snapshot in data.snapshots)


def _end_of_files_us(data: ClusterData) -> int | None:
    """Return the last time in the files.  Without logs, a CIB may show operations after the last failure."""
    end_us = data.window_us[1]
    if end_us is None or any(file.last_time_us for file in data.inputs):
        return end_us
    return last_of(end_us, *(status.snapshot.last_operation_us for status in statuses(data)))


def _confirmed_us(data: ClusterData) -> int | None:
    """Return the time of the newest status, or of the last change of a resource or node that the logs show after it."""
    status_times = [status.time_us for status in statuses(data) if not status.is_cib]
    if not status_times or None in status_times:
        return None
    history = history_of(data)
    changes = [period.begin_us for name in history.periods for period in history.last(name).values()]
    changes += [periods[-1].begin_us for periods in history.nodes.values() if periods]
    changes += [spans[-1].begin_us for spans in history.modes.values() if spans]
    return max(filter(None, [*status_times, *changes]), default=None)


def _is_fencing_down(data: ClusterData, stopped: list[str]) -> bool:
    """Say whether every fence device has failed and is stopped, and sbd's watchdog cannot fence instead."""
    failed = {name for name in stopped if name in failed_by_resource(data) and is_fence_device_down(data, name)}
    return bool(failed) and failed.issuperset(fence_devices(data)) and not fences_by_watchdog(data)


def _outages(data: ClusterData, as_configured: frozenset[str]) -> tuple[Outage, ...]:
    """Return the outages, the most severe first."""
    troubles: dict[OutageKind, list[str]] = {
        "down": [name for name in down_resources(data) if is_down_now(data, name)],
        "runs twice": _running_twice(data),
        "not promoted": unpromoted_resources(data),
        "not monitored": _unmonitored_resources(data),
        "unsure": [
            *(name for name in down_resources(data) if is_down_now(data, name) is None),
            *promoted_but_failed(data),
        ],
    }
    ordered: list[Outage] = []
    for trouble, names in troubles.items():
        for name in collapse_groups(data, sorted(set(names) - as_configured)):
            group = group_of(data, name)
            ordered.append(Outage(name, trouble, group=group.id if group else None))
    return tuple(ordered)


def _running_twice(data: ClusterData) -> list[str]:
    """Return the resources that run on several nodes, though the configuration shows that they are not clones."""
    names = {base_name(instance.id) for instance in data.resources} - multi_node_resources(data)
    services = (name for name in names if resource_of(data, name) and is_user_service(data, name))
    return [name for name in services if len(resource_location(data, name).running) > 1]


def _unmonitored_resources(data: ClusterData) -> list[str]:
    """Return the resources that the status shows as running, where maintenance mode has stopped all monitors."""
    if properties_of(data).get("maintenance-mode", "").lower() not in TRUE:
        return []
    return [
        name
        for name in {base_name(instance.id) for instance in data.resources if instance.runs}
        if is_user_service(data, name) and name not in down_resources(data)
    ]
