"""Names a group in place of all its members."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import group_of


def collapse_groups(data: ClusterData, names: Iterable[str]) -> dict[str, list[str]]:
    """Map each name to itself, or a group to its members if all of them are in `names`."""
    group_by_name = {name: group_of(data, name) for name in names}
    members = {group.id: group.children for group in group_by_name.values() if group}
    whole = {
        group for group, children in members.items() if len(children) > 1 and set(children) <= group_by_name.keys()
    }
    services: dict[str, list[str]] = {}
    for name, group in group_by_name.items():
        service = group.id if group and group.id in whole else name
        services.setdefault(service, []).append(name)
    return services
