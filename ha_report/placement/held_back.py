"""Quickly finds the resources that are stopped or banned from a node, without working out the reasons."""

from collections.abc import Iterable, Iterator

from ha_report.placement.assignment.assign import is_banned_by_fail_count
from ha_report.placement.cib.values import INFINITY, is_true
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Resource, ResourceKind, with_ancestors
from ha_report.placement.reasons.reason import configured_id
from ha_report.placement.reasons.stopped_everywhere import setting_reasons

_CLUSTER_WIDE_REASONS = ("stop-all", "maintenance-mode", "no-fence-device")


def instances_by_name(cluster: ClusterModel) -> dict[str, list[Resource]]:
    """Return the configured primitives and bundles by name, each with its instances."""
    by_name: dict[str, list[Resource]] = {}
    for resource in _primitives_and_bundles(cluster.resources):
        if not resource.removed and not is_true(resource.meta.get("internal_rsc")):
            by_name.setdefault(configured_id(resource), []).append(resource)
    return by_name


def _primitives_and_bundles(resources: Iterable[Resource]) -> Iterator[Resource]:
    for resource in resources:
        if resource.children and resource.kind != ResourceKind.BUNDLE:
            yield from _primitives_and_bundles(resource.children)
        elif resource.kind in (ResourceKind.PRIMITIVE, ResourceKind.BUNDLE):
            yield resource


def is_held_back(cluster: ClusterModel, instances: Iterable[Resource]) -> bool:
    """Return whether a resource runs nowhere, or is kept from a node by its settings, constraints or failures."""
    parts = [part for instance in instances for part in instance.walk() if part.kind == ResourceKind.PRIMITIVE]
    runs = any(node.online and not node.unclean for part in parts for node in part.active_on)
    return not runs or any(_is_restricted(cluster, part) for part in parts)


def _is_restricted(cluster: ClusterModel, resource: Resource) -> bool:
    return (
        bool(resource.bans)
        or resource.lock_node is not None
        or any(reason.kind not in _CLUSTER_WIDE_REASONS for reason in setting_reasons(cluster, resource))
        or any(_bans_nodes(ancestor) for ancestor in with_ancestors(resource))
        or _failed_too_often(cluster, resource)
    )


def _bans_nodes(resource: Resource) -> bool:
    constraints = (location for location in resource.locations if location.id != "node-health")
    return resource.exclusive_probes or any(
        score <= -INFINITY for location in constraints for score in location.scores.values()
    )


def _failed_too_often(cluster: ClusterModel, resource: Resource) -> bool:
    failed = (node for node in cluster.nodes if any(name.startswith("fail-count") for name in node.attributes))
    return any(is_banned_by_fail_count(cluster, resource, node) for node in failed)
