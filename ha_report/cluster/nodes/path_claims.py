"""Who has a claim to a path: the service that it is named after, another account or resource, or the whole system."""

import posixpath
from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_type, configured_resources, known_nodes, parents_of
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.node_system import PathStatus
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.node_paths import is_system_directory, path_ancestors, status_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.service_names import matches_program_name, programs_of
from ha_report.files.needed_paths import PATH_KINDS

_PLACE_PARAMETERS = {"Filesystem": "directory", "symlink": "link"}


def belongs_to_other_account(status: PathStatus, account: str | None) -> bool:
    """Say whether an account other than root and the service's owns a path.  A mere number is no account."""
    return is_other_account(status.owner, account)


def is_other_account(owner: str | None, account: str | None) -> bool:
    """Say whether an owner is neither root, nor the service's account, nor a mere number."""
    return owner is not None and owner not in ("root", account) and not owner.isdecimal()


def is_shared(data: ClusterData, node: str, path: str, account: str | None) -> bool:
    """Say whether a path is, or leads to, a directory of the whole system or another account's home."""
    for each in (path, need_tests_on(data, node).real_path(path)):
        parent, name = posixpath.split(each)
        if is_system_directory(each) or ((parent == "/home" or each == "/root") and name != account):
            return True
    return False


def is_named_after(path: str, agent: str | None, names: Iterable[str | None]) -> bool:
    """Say whether a part of a path has one of some names, or that of an agent's program."""
    programs, known = tuple(programs_of(agent)), frozenset(name.lower() for name in names if name) - {"root"}
    parts = (posixpath.basename(part).lower() for part in path_ancestors(path) if not is_system_directory(part))
    return any(part.startswith(programs) or matches_program_name(part, known) for part in parts)


def paths_of_others(data: ClusterData, node: str, *own: str) -> Iterator[str]:
    """Yield the paths that resources other than `own` use.  One that only mounts or links a path has no use for it."""
    for other in configured_resources(data):
        if other.id not in own and agent_type(other.agent) not in _PLACE_PARAMETERS:
            yield from (value for value in other.parameters.values() if value.startswith("/"))
            yield from (need.path for need in needs_of(data, node, other.id).paths(*PATH_KINDS))


def service_at(data: ClusterData, place: str) -> list[ConfiguredResource]:
    """Return the resource that puts its mount or link at a path, with the rest of its group."""
    primitives = [resource for resource in configured_resources(data) if resource.agent]
    makers = [
        resource
        for resource in primitives
        if (name := _PLACE_PARAMETERS.get(agent_type(resource.agent) or ""))
        and resource.parameters.get(name, "").rstrip("/") == place
    ]
    groups = [*parents_of(data, maker.id) for maker in makers]
    return [
        each for each in primitives if each in makers or any(group in groups for group in parents_of(data, each.id))
    ]


def is_named_after_any(path: str, service: Iterable[ConfiguredResource]) -> bool:
    """Say whether a part of a path has the name of one of some resources, or of its agent or program."""
    return any(is_named_after(path, each.agent, (each.id, agent_type(each.agent))) for each in service)


def may_clear_place(data: ClusterData, place: str) -> bool:
    """Say whether what is in the place of a resource's mount or link is that service's alone.

    It must be named after the service, or be no more than one file of root's, or a link without a target.
    If the target of the resource's link exists nowhere, it may be the only copy.
    """
    service, nodes = service_at(data, place), known_nodes(data)
    if not service or any(is_shared(data, node, place, None) for node in nodes):
        return False
    targets = [each.parameters.get("target", "") for each in service if each.parameters.get("link") == place]
    found = [status for node in nodes for target in targets if target and (status := status_of(data, node, target))]
    if found and not any(status.exists for status in found):
        return False
    if is_named_after_any(place, service):
        return True
    statuses = [status for node in nodes for status in system_of(data, node).paths if status.path == place]
    return bool(statuses) and not any(
        status.kind == "directory" or belongs_to_other_account(status, None) for status in statuses
    )
