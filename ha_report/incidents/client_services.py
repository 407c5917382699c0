"""Finds the services: the sets of resources that a group or a colocation binds together, and that clients use as one."""

from collections.abc import Iterator, Sequence
from itertools import chain
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import ConstraintEdge, constraint_edges, outermost_resource
from ha_report.cluster.config.lookups import (
    agent_of,
    agent_type,
    configurations,
    is_promotable,
    is_user_service,
    multi_node_resources,
    primitives_in,
    states_of,
)
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import base_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.periods import history_of
from ha_report.incidents.linked_sets import representatives
from ha_report.incidents.logged_dependencies import logged_dependencies

# These only measure something for the cluster.
_SENSOR_AGENTS = lazy_compile(r"pingd?|ethmonitor|diskd|Health\w+|SysInfo|ClusterMon|SAPHanaTopology|azure-events.*")
# Addresses and storage give their name only to a service that has nothing else.
_SUPPORTING_AGENTS = lazy_compile(
    r"IP(?:addr2?|v6addr|srcaddr)|Route|(?:azure|aws|gcp).*|Filesystem|LVM.*|drbd|controld"
)
_INFINITE_SCORES = ("INFINITY", "+INFINITY", "1000000")


class ClientService(NamedTuple):
    """Resources that clients use as one.  The service is down while any part is down or lacks its promoted instance."""

    name: str  # of its main resource, or of the group or clone that holds that
    resources: tuple[str, ...]  # primitives


@per_cluster
def services_of(data: ClusterData) -> list[ClientService]:
    """Return the services.  Without a configuration, only the groups in a status bind resources together."""
    names = [name for name in _resource_names(data) if _serves_clients(data, name)]
    first_by_top = representatives((top_of(data, name) for name in names), _bindings(data))
    services = []
    for members in grouped(names, lambda name: first_by_top[top_of(data, name)]).values():
        name = _service_name(data, members)
        services.append(ClientService(name, tuple(members)))
    return services


def service_of(data: ClusterData, resource: str) -> ClientService | None:
    """Return the service that the primitive `resource` is part of; None if the resource serves only the cluster."""
    return _services_by_resource(data).get(resource)


def service_around(data: ClusterData, resource: str) -> ClientService | None:
    """Return the service that `resource`, a primitive or a group, belongs to."""
    return next(filter(None, (service_of(data, name) for name in (resource, *primitives_in(data, resource)))), None)


def service_name(data: ClusterData, resource: str) -> str:
    """Return the name of the service that `resource`, a primitive or a group, belongs to; else `resource`."""
    service = service_around(data, resource)
    return service.name if service else resource


def has_configuration(data: ClusterData) -> bool:
    """Say whether `data` has a configuration, so that resources of different families are known to be independent."""
    return next(configurations(data), None) is not None


def may_be_parent(data: ClusterData, name: str | None) -> bool:
    """Say whether `name` may be a group or clone of unknown members: no file shows a primitive or members by that name."""
    return name is not None and not has_configuration(data) and name not in known_names(data)


@per_cluster
def known_names(data: ClusterData) -> set[str]:
    """Return the names of the primitives that a status or a result shows, and of the enclosing groups and clones."""
    primitives = {base_name(row.id) for row in data.resources}
    primitives.update(result.resource for result in history_of(data).results)
    return primitives | {top_of(data, name) for name in primitives}


@per_cluster
def family_of(data: ClusterData, resource: str) -> str:
    """Return a key that is equal for `resource` and all resources connected to that one by groups or constraints.

    Without a configuration, only a status and the logs tell.  Other resources may then be connected, too.
    """
    top = top_of(data, resource)
    return _families(data).get(top, top)


@per_cluster
def _families(data: ClusterData) -> dict[str, str]:
    if has_configuration(data):
        links = [_ends(data, edge) for edge in constraint_edges(data)]
    else:
        links = [(top_of(data, one), top_of(data, other)) for one, other in dict.fromkeys(logged_dependencies(data))]
    return representatives((name for name, _ in links), links)


@per_cluster
def _services_by_resource(data: ClusterData) -> dict[str, ClientService]:
    by_resource: dict[str, ClientService] = {}
    for service in services_of(data):
        by_resource.update(dict.fromkeys(service.resources, service))
    return by_resource


def _resource_names(data: ClusterData) -> list[str]:
    return list(dict.fromkeys([*(base_name(row.id) for row in data.resources), *history_of(data).periods]))


def _serves_clients(data: ClusterData, name: str) -> bool:
    return is_user_service(data, name) and not _SENSOR_AGENTS.fullmatch(_agent_name(data, name))


def is_supporting(data: ClusterData, name: str) -> bool:
    """Say whether the primitive `name` is an address or storage, rather than an application."""
    return _SUPPORTING_AGENTS.fullmatch(_agent_name(data, name)) is not None


def _agent_name(data: ClusterData, name: str) -> str:
    return agent_type(agent_of(data, name)) or ""


@per_cluster
def top_of(data: ClusterData, name: str) -> str:
    """Return the outermost group or clone that holds a resource, according to a configuration or a status."""
    configured = outermost_resource(data, name)
    if configured != name:
        return configured
    for state in states_of(data, name):
        if state.parent:
            return base_name(state.parent)
    return name


def _ends(data: ClusterData, edge: ConstraintEdge) -> tuple[str, str]:
    return top_of(data, edge.dependent), top_of(data, edge.needed)


def _bindings(data: ClusterData) -> Iterator[tuple[str, str]]:
    """Yield the pairs of top-level resources that a colocation binds into one service.

    A clone that several services rest on is a service of its own.

    So a colocation with a plain (not promotable) clone binds only if all that depends on the clone is one service.
    """
    direct, on_clones = [], []
    for edge in filter(_binds, constraint_edges(data)):
        dependent, needed = _ends(data, edge)
        if _is_plain_clone(data, needed) and not _is_plain_clone(data, dependent):
            on_clones.append((dependent, needed))
        else:
            direct.append((dependent, needed))
    yield from direct
    firsts = representatives(chain.from_iterable(on_clones), direct)
    by_clone: dict[str, list[tuple[str, str]]] = {}
    for dependent, clone in on_clones:
        by_clone.setdefault(firsts[clone], []).append((dependent, clone))
    for pairs in by_clone.values():
        dependent_services = {firsts[dependent] for dependent, _ in pairs}
        if len(dependent_services) == 1:
            yield from pairs


def _binds(edge: ConstraintEdge) -> bool:
    """Say whether `edge` is a colocation that is more than a preference.

    An address often follows a role with only a finite score.
    """
    if edge.kind != "colocation" or edge.constraint is None:
        return False
    return edge.is_role_specific or edge.constraint.score in _INFINITE_SCORES


def _is_plain_clone(data: ClusterData, name: str) -> bool:
    is_cloned = not multi_node_resources(data).isdisjoint(primitives_in(data, name))
    return is_cloned and not is_promotable(data, name)


class _Prominence(NamedTuple):
    """How well a part names its service: the highest is the best, and an earlier field counts for more."""

    is_application: bool  # rather than an address or storage
    primitives: int
    is_promotable: bool
    is_not_plain_clone: bool


def _service_name(data: ClusterData, members: Sequence[str]) -> str:
    """Return the name of the part that people would call the service by."""
    tops = grouped(members, lambda name: top_of(data, name))

    def prominence(top: str) -> _Prominence:
        return _Prominence(
            is_application=not all(is_supporting(data, name) for name in tops[top]),
            primitives=len(tops[top]),
            is_promotable=is_promotable(data, top),
            is_not_plain_clone=not _is_plain_clone(data, top),
        )

    return max(tops, key=prominence)
