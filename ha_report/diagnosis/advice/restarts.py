"""Finds what the cluster restarts after a parameter of a resource is changed.

The tests compare it with crm_simulate.  Source on unfencing: lib/pacemaker/pcmk_sched_fencing.c of Pacemaker.
"""

from collections import defaultdict, deque
from collections.abc import Iterator
from itertools import islice, pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import per_cluster
from ha_report.cluster.config.devices_in_logs import is_logged_device
from ha_report.cluster.config.lookups import agent_of, agent_type, parents_of, resource_of
from ha_report.cluster.event_lookups import failed_by_resource
from ha_report.cluster.model.core import base_name
from ha_report.cluster.nodes.fence_devices import STORAGE_AGENTS
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.history.nodes.fencing import fencings
from ha_report.incidents.present_state import present_state
from ha_report.placement.cib_at_time import StateFile, evaluate_cib, latest_evaluation
from ha_report.placement.model import ResourceKind
from ha_report.results.command import Interruption
lazy from ha_report.cluster.cluster_data import ClusterData
lazy from ha_report.placement.cluster_model import ClusterModel

_MAX_NAMED = 8
_ACTIVATING_ACTIONS = ("start", "promote")


class _Restart(NamedTuple):
    """The restart of a resource. For a group, clone or bundle, `whole` says whether all members restart."""

    resource: str
    whole: bool = True


class _RestartGraph(NamedTuple):
    """The restart dependencies that follow from a CIB."""

    follows: dict[_Restart, list[_Restart]]
    primitives: frozenset[str]
    stopped: frozenset[str]  # when the files were collected


def is_fence_device(data: ClusterData, resource: str) -> bool:
    """Say whether a resource is a fence device: by its agent, else by its use in a fencing."""
    if agent := agent_of(data, resource):
        return agent.startswith("stonith:")
    return resource == "DEVICE" or is_logged_device(data, resource) or resource in _devices_used_to_fence(data)


@per_cluster
def _devices_used_to_fence(data: ClusterData) -> frozenset[str]:
    return frozenset(device for fencing in fencings(data) for device in fencing.devices)


def restart_interruption(data: ClusterData, resource: str) -> Interruption | None:
    """Return the services that a parameter change interrupts, or None if there are none."""
    name = base_name(resource)
    if is_fence_device(data, name):
        warning = _unfencing_warning(data, name)
        return Interruption(warning) if warning else None
    graph = _restart_graph(data)
    if graph is not None and name in graph.stopped:
        return None
    if graph is None and _has_only_failed_to_start(data, name):
        warning = Phrase("This interrupts {resource} only if it runs elsewhere.", resource=name)
        return Interruption(warning, Phrase("may interrupt {resources}", resources=name), is_certain=False)
    is_in_graph = graph is not None and name in graph.primitives
    dependents = _dependents(graph, name) if graph and is_in_graph else _later_in_group(data, name)
    others = list(islice(dependents, _MAX_NAMED + 1))
    if not is_in_graph or len(others) > _MAX_NAMED:
        names: str = Phrase("{resources}, with all dependent resources", resources=listed([name, *others[:_MAX_NAMED]]))
    else:
        names = listed([name, *others])
    warning = Phrase(
        "The following change normally restarts the resource wherever it runs. This interrupts {resources}.",
        resources=names,
    )
    return Interruption(warning, Phrase("interrupts {resources}", resources=names))


def _has_only_failed_to_start(data: ClusterData, name: str) -> bool:
    """Say whether a start has failed, and no node is known to run the resource.  A paste may omit one that does."""
    has_failed = any(failed.operation == "start" for failed in failed_by_resource(data).get(name, ()))
    return has_failed and not present_state(data).location(name).running


def _unfencing_warning(data: ClusterData, device: str) -> Phrase | None:
    """Return the warning for a device that unfences; the restart of any other device interrupts no service."""
    configured = resource_of(data, device)
    provides = configured.meta.get("provides") if configured else None
    if provides != "unfencing" and agent_type(agent_of(data, device)) not in STORAGE_AGENTS:
        return None
    return Phrase(
        "After a change of {device}, the cluster unfences the nodes again. This interrupts all resources.",
        device=device,
    )


def _later_in_group(data: ClusterData, name: str) -> Iterator[str]:
    for group in parents_of(data, name)[:1]:
        if group.kind == "group":
            yield from group.children[group.children.index(name) + 1 :]


def _dependents(graph: _RestartGraph, name: str) -> Iterator[str]:
    """Yield the running resources that restart together with `name`, nearest first."""
    seen, waiting = {_Restart(name)}, deque([_Restart(name)])
    while waiting:
        for restart in graph.follows.get(waiting.popleft(), ()):
            if restart not in seen and restart.resource not in graph.stopped:
                seen.add(restart)
                waiting.append(restart)
                if restart.whole and restart.resource in graph.primitives:
                    yield restart.resource


@per_cluster
def _restart_graph(data: ClusterData) -> _RestartGraph | None:
    """Build the graph from the newest CIB, preferably one with a status section; None without a CIB."""
    state = latest_evaluation(data)
    is_current = state is not None and state.time_us is None
    if state is None:
        files = (StateFile(file, None, root) for file, read in data.cibs.items() if (root := read()) is not None)
        state = next((evaluate_cib(data, file) for file in files), None)
    if state is None:
        return None
    model = state.placement.cluster
    follows = defaultdict(list)
    for first, then in (*_structure_edges(model), *_order_edges(model)):
        follows[first].append(then)
    instances = [part for top in model.resources for part in top.walk() if part.kind == ResourceKind.PRIMITIVE]
    names = frozenset(base_name(part.id) for part in instances)
    active = {base_name(part.id) for part in instances if part.active_on}
    inactive = names - active if is_current else frozenset()
    return _RestartGraph(dict(follows), names, inactive)


def _structure_edges(model: ClusterModel) -> Iterator[tuple[_Restart, _Restart]]:
    """Yield the (restart, resulting restart) pairs implied by groups, clones, bundles, and remote or guest nodes."""
    for resource in (part for top in model.resources for part in top.walk()):
        name = base_name(resource.id)
        yield _Restart(name), _Restart(name, whole=False)
        members = [base_name(member.id) for member in resource.children]
        for member in members:
            yield _Restart(name), _Restart(member)
            yield _Restart(member, whole=False), _Restart(name, whole=False)
        if resource.kind == ResourceKind.GROUP and resource.ordered:
            yield from ((_Restart(first), _Restart(then)) for first, then in pairwise(members))
        for host in (resource.launcher, *(node.connection for node in resource.active_on)):
            if host is not None:
                yield _Restart(base_name(host.id)), _Restart(name)


def _order_edges(model: ClusterModel) -> Iterator[tuple[_Restart, _Restart]]:
    """Yield the (restart, resulting restart) pairs implied by mandatory orders. A colocation alone restarts nothing."""
    for order in model.orders:
        if (
            order.symmetrical
            and len(order.first) == 1
            and order.first_action in _ACTIVATING_ACTIONS
            and order.then_action in _ACTIVATING_ACTIONS
        ):
            yield _Restart(base_name(order.first[0].id), whole=False), _Restart(base_name(order.then.id))
