"""Which resources are down or impaired at the end of the files."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import (
    agent_of,
    group_of,
    is_user_service,
)
from ha_report.cluster.event_lookups import failed_by_resource
from ha_report.cluster.model.core import PROMOTED, base_name
from ha_report.history.last_state import is_down_now, promoted_nowhere
from ha_report.history.model import POSSIBLY_ACTIVE_STATES
from ha_report.history.periods import history_of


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


def maintenance_nodes(data: ClusterData) -> tuple[str, ...]:
    """Return the nodes that are in maintenance mode now."""
    return tuple(node.name for node in data.nodes if node.is_in_maintenance)


def _is_on_maintenance_node(data: ClusterData, name: str) -> bool:
    """Say whether a resource was last seen running without a failure, on a node that is in maintenance mode now."""
    unsure = [period for period in history_of(data).last(name).values() if period.state in POSSIBLY_ACTIVE_STATES]
    return bool(unsure) and all(
        period.role and period.cause is None and period.node in maintenance_nodes(data) for period in unsure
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
    return down_resources(data) | {*unpromoted_resources(data), *promoted_but_failed(data)}


def is_fence_device_down(data: ClusterData, name: str) -> bool:
    """Return whether a resource is a fence device that should run, and does not."""
    is_connection = agent_of(data, name) == "ocf:pacemaker:remote"
    should_run = not (is_user_service(data, name) or is_connection or history_of(data).disabled_or_removed(name))
    return should_run and is_down_now(data, name) is True


def unpromoted_resources(data: ClusterData) -> list[str]:
    """Return the resources that run, but have no promoted instance."""
    return [name for name in promoted_nowhere(data) if name not in down_resources(data)]


def promoted_but_failed(data: ClusterData) -> list[str]:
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
