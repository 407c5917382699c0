"""The state of the cluster's services at the end of the files: what runs, and what is down."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import (
    TRUE,
    agent_of,
    group_of,
    is_user_service,
    multi_node_resources,
    properties_of,
    resource_of,
)
from ha_report.cluster.event_lookups import failed_by_resource
from ha_report.cluster.model.core import PROMOTED, base_name
from ha_report.cluster.nodes.fence_devices import fence_devices, fences_by_watchdog
from ha_report.cluster.nodes.own_views import has_unjoined_view
from ha_report.copies.drbd_health import blocked_devices, degraded_devices
from ha_report.history.degraded_and_flapping import degraded_clones, flapping_services
from ha_report.history.disabled_periods import DISABLED, REMOVED
from ha_report.history.final_status import last_status, members_of
from ha_report.history.hidden_resources import hidden_resources
from ha_report.history.last_state import is_down_now, promoted_nowhere, resource_location
from ha_report.history.model import POSSIBLY_ACTIVE_STATES
from ha_report.history.periods import history_of
from ha_report.history.recent_failures import services_in_doubt
from ha_report.history.service_state_model import Outage, OutageKind, ServiceState
from ha_report.history.statuses import statuses


def service_state(data: ClusterData, as_configured: frozenset[str] = frozenset()) -> ServiceState:
    """Return the state of all services at the end of the files; fence devices are counted, but are not services.

    `as_configured` are resources that are stopped by design.  Outputs use `present_state` of incidents/, which adds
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
        time_us=data.window_us[1],
        confirmed_us=confirmed_us,
        has_status=bool(statuses(data)) or any(snapshot.format != "cib" for snapshot in data.snapshots),
        members=members_of(data),
        resources=len(names),
        resources_running=len(
            running - {*_unmonitored_resources(data), *_promoted_but_failed(data), *_unpromoted_resources(data)}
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
        in_maintenance=_maintenance_nodes(data),
        in_doubt=services_in_doubt(data, confirmed_us),
    )


@per_cluster
def down_resources(data: ClusterData) -> frozenset[str]:
    """Return the services that are meant to run, and are down at the end or were last seen in trouble."""
    history = history_of(data)
    failed = failed_by_resource(data).keys()
    names = {base_name(instance.id) for instance in data.resources} | failed
    wanted = (name for name in names if is_user_service(data, name) and history.disabled_or_removed(name) is None)
    return frozenset(
        name
        for name in wanted
        if (is_down := is_down_now(data, name))
        or (
            is_down is None
            and (name in failed or _was_ever_active(data, name))
            and not _is_on_maintenance_node(data, name)
        )
    )


def _is_status_incomplete(data: ClusterData) -> bool:
    """Return whether the last status is truncated or partly unreadable, or no status shows the resources.

    An excerpt may lack them, and a node that has not joined does not know their state.
    """
    status = last_status(data)
    if status is None and has_unjoined_view(data):
        return True
    if status is not None and (status.snapshot.is_cut_off or status.snapshot.unread_resources):
        return True
    return bool(data.snapshots) and all(snapshot.lacks_resources for snapshot in data.snapshots)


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


def _maintenance_nodes(data: ClusterData) -> tuple[str, ...]:
    return tuple(node.name for node in data.nodes if node.is_in_maintenance)


def _is_on_maintenance_node(data: ClusterData, name: str) -> bool:
    """Say whether a resource was last seen running without a failure, on a node that is in maintenance mode now."""
    unsure = [period for period in history_of(data).last(name).values() if period.state in POSSIBLY_ACTIVE_STATES]
    return bool(unsure) and all(
        period.role and period.cause is None and period.node in _maintenance_nodes(data) for period in unsure
    )


def _was_ever_active(data: ClusterData, name: str) -> bool:
    """Say whether a resource ever ran or was stopped; a probe that did not find it does not count."""
    periods_by_node = history_of(data).periods.get(name, {}).values()
    return any(
        period.state in POSSIBLY_ACTIVE_STATES or period.operation != "monitor"
        for periods in periods_by_node
        for period in periods
    )


@per_cluster
def impaired_resources(data: ClusterData) -> frozenset[str]:
    """Return the resources that are not known to run, and those that run but have no healthy promoted instance."""
    return down_resources(data) | {*_unpromoted_resources(data), *_promoted_but_failed(data)}


def is_fence_device_down(data: ClusterData, name: str) -> bool:
    """Return whether a resource is a fence device that should run, and does not."""
    is_connection = agent_of(data, name) == "ocf:pacemaker:remote"
    should_run = not (is_user_service(data, name) or is_connection or history_of(data).disabled_or_removed(name))
    return should_run and is_down_now(data, name) is True


def _is_fencing_down(data: ClusterData, stopped: list[str]) -> bool:
    failed = {name for name in stopped if name in failed_by_resource(data) and is_fence_device_down(data, name)}
    return bool(failed) and failed.issuperset(fence_devices(data)) and not fences_by_watchdog(data)


def _outages(data: ClusterData, as_configured: frozenset[str]) -> tuple[Outage, ...]:
    """Return the outages, the most severe first."""
    troubles: dict[OutageKind, list[str]] = {
        "down": [name for name in down_resources(data) if is_down_now(data, name)],
        "runs twice": _running_twice(data),
        "not promoted": _unpromoted_resources(data),
        "not monitored": _unmonitored_resources(data),
        "unsure": [
            *(name for name in down_resources(data) if is_down_now(data, name) is None),
            *_promoted_but_failed(data),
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
    return [
        name
        for name in names
        if resource_of(data, name) and is_user_service(data, name) and len(resource_location(data, name).running) > 1
    ]


def _unmonitored_resources(data: ClusterData) -> list[str]:
    """Return the resources that the status shows as running, where maintenance mode has stopped all monitors."""
    if properties_of(data).get("maintenance-mode", "").lower() not in TRUE:
        return []
    return [
        name
        for name in {base_name(instance.id) for instance in data.resources if instance.runs}
        if is_user_service(data, name) and name not in down_resources(data)
    ]


def _unpromoted_resources(data: ClusterData) -> list[str]:
    """Return the resources that run, but have no promoted instance."""
    return [name for name in promoted_nowhere(data) if name not in down_resources(data)]


def _promoted_but_failed(data: ClusterData) -> list[str]:
    """Return the resources whose only promoted instance is shown as failed: other instances do not replace it."""
    promoted = [instance for instance in data.resources if instance.role in PROMOTED]
    healthy = {base_name(instance.id) for instance in promoted if not instance.failed}
    names = dict.fromkeys(base_name(instance.id) for instance in promoted)
    return [name for name in names if name not in healthy and name not in down_resources(data)]


def collapse_groups(data: ClusterData, names: Iterable[str]) -> dict[str, list[str]]:
    """Map each name to itself, or a group to its members if all of them are in `names`."""
    wanted = dict.fromkeys(names)
    services: dict[str, list[str]] = {}
    for name in wanted:
        group = group_of(data, name)
        is_whole_group = group is not None and len(group.children) > 1 and set(group.children) <= wanted.keys()
        service = group.id if group is not None and is_whole_group else name
        services.setdefault(service, []).append(name)
    return services
