"""Runs all checks for each started address, on the present node and on each spare node.

A *path* is the result for one address on one node: whether the node has the address, a link and a route, whether a
service listens there, and whether the firewall admits it. A *tie* is the resources that groups and colocations keep
with the address. A check that proves that no client gets through is BROKEN; it is weakened to DIFFERS where some may.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources, resource_of
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.client_path import Check, Path, Question, Verdict
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import TRUE, base_name
from ha_report.cluster.nodes.node_network import NodeNetwork, network_at
from ha_report.common.time_bounds import is_later
from ha_report.history.client_path.node_look import (
    has_pending_operation,
    network_now,
    resources_on,
    rows_by_resource,
    sampled_status,
    was_started_after,
)
from ha_report.history.client_path.sockets import check_listener, listening_for
from ha_report.history.client_path.ties import Tie, tie_of
from ha_report.history.client_path.together import check_kept_together, check_together
from ha_report.history.last_state import cluster_nodes
from ha_report.history.nodes.address_look import unconfirmed_addresses
from ha_report.history.periods import history_of
from ha_report.history.settings.folds import is_disabled
lazy from ha_report.history.client_path.firewall import check_firewall, check_present_firewall, ports_of
lazy from ha_report.history.client_path.network import (
    check_alone,
    check_carrier,
    check_held,
    check_route,
    interface_for,
    interface_named,
)


@per_cluster
def present_paths(data: ClusterData) -> list[Path]:
    """Return the path of each address that the last status shows as started, and that the logs have not moved since."""
    if not address_resources(data) or (status := sampled_status(data)) is None:
        return []
    shown = {(base_name(row.id), row.node) for row in status.resources if row.role == "Started" and not row.failed}
    return [
        _present_path(data, resource, address, node)
        for resource, address in address_resources(data)
        for node in dict.fromkeys(row.node for row in rows_by_resource(data).get(resource.id, ()) if row.runs)
        if node and (resource.id, node) in shown and _is_plain_address(resource)
    ]


@per_cluster
def paths_to(data: ClusterData) -> dict[str, list[Path]]:
    """Return the present paths by resource: each path is listed under the address and under every listening service."""
    pairs = ((name, path) for path in present_paths(data) for name in (path.resource, *path.services))
    return {name: [path for _, path in own] for name, own in grouped(pairs, lambda pair: pair[0]).items()}


def _is_plain_address(resource: ConfiguredResource) -> bool:
    """Say whether `resource` puts exactly the parameter ip on the node, so that the node's addresses must show that.

    That is not so for a clone with an address per instance, in a network namespace, or if a rule chooses the value.
    """
    is_unique = resource.parameters.get("unique_clone_address", "").lower() in TRUE
    return not (is_unique or resource.parameters.get("network_namespace") or "ip" in resource.by_rule)


def _present_path(data: ClusterData, resource: ConfiguredResource, address: str, node: str) -> Path:
    """Return the path of `address` on `node`, where the address `resource` runs.

    The path has no checks if the node's network was not collected with the status, or may have changed in between.
    """
    network, tie = network_now(data, node), tie_of(data, resource.id)
    if network is None or resource.id in unconfirmed_addresses(data) or _is_changing(data, tie, resource.id, network):
        last = network_at(data, node, None)
        interface = interface_for(last, resource, address) if last else None
        return Path(resource.id, address, node, interface, (), (), ())
    assigned, listening = network.find_address(address), listening_for(data, tie, node)
    interface = interface_named(network, assigned.interface) if assigned else None
    if assigned is None:
        interface = interface_for(network, resource, address)
    peers = _other_nodes(data, node)
    checks = [
        _allowing_for_move(data, check_held(data, network, resource, address), tie, node),
        check_alone(data, resource.id, address),
        check_carrier(data, network, interface if assigned else None, address),
        check_route(data, network, address, peers),
        check_together(data, resource.id, node, address),
        check_listener(data, tie, node, address),
        check_present_firewall(data, tie, listening, node, address, peers),
    ]
    if resource.id in multi_node_resources(data):  # another instance may serve
        checks = [check._replace(verdict=Verdict.DIFFERS) if check.cuts else check for check in checks]
    serving = listening.serving(address)
    ports = tuple(ports_of(each for sockets in serving.values() for each in sockets))
    return Path(resource.id, address, node, interface, tuple(serving), ports, tuple(checks), _time_of(data, network))


def _time_of(data: ClusterData, network: NodeNetwork) -> int | None:
    """Return when the node was examined: the time of crm_mon's output, or else that of `network`."""
    status = sampled_status(data)
    return status.time_us if status and status.format != "cib" and status.time_us else network.time_us


def _is_changing(data: ClusterData, tie: Tie, resource: str, network: NodeNetwork) -> bool:
    """Say whether the cluster was at work on the address `resource`, so that `network` may not match the status.

    That is so in any of these cases:

    - An operation on a member of `tie` is pending.
    - The address started after `network` or the status was taken.
    - The cluster is about to stop the address: it is managed, and is disabled or on a node in standby.
    """
    if has_pending_operation(data, tie.members) or was_started_after(data, resource, network.node, network):
        return True
    run = history_of(data).last(resource).get(network.node)
    if run and run.is_exact and is_later(run.begin_us, _time_of(data, network) or END_OF_TIME):
        return True
    is_managed = all(row.managed is not False for row in rows_by_resource(data)[resource])
    is_leaving = any(node.name == network.node and node.is_in_standby for node in data.nodes)
    return is_managed and (is_leaving or is_disabled(data, resource))


def _allowing_for_move(data: ClusterData, held: Check, tie: Tie, node: str) -> Check:
    """Return the check `held`, weakened if the address may have moved between the status and the look at `node`.

    That needs all uncloned services of `tie` to have no socket on `node`, and a further sign: another node has the
    address, or none of those services runs on `node` any more.
    """
    if held.verdict is not Verdict.BROKEN:
        return held
    single = tie.services - multi_node_resources(data)
    has_stayed = not single.isdisjoint(listening_for(data, tie, node).own)
    is_being_stopped = bool(single) and single.isdisjoint(resources_on(data, node))
    may_have_moved = not has_stayed and (held.nodes or is_being_stopped)
    return held._replace(verdict=Verdict.DIFFERS) if may_have_moved else held


def _other_nodes(data: ClusterData, node: str) -> list[str]:
    return [other for other in cluster_nodes(data) if other != node]


def spare_paths(data: ClusterData, path: Path) -> list[Path]:
    """Return what the path would be on each other node."""
    return [path_on_spare(data, path, node) for node in _other_nodes(data, path.node)]


@per_cluster
def path_on_spare(data: ClusterData, path: Path, node: str) -> Path:
    """Return what `path` would be on the spare `node`, if the service listened there on the same ports."""
    network, resource, tie = network_at(data, node, None), resource_of(data, path.resource), tie_of(data, path.resource)
    peers = [path.node, *(other for other in _other_nodes(data, node) if other != path.node)]
    checks = [
        check_kept_together(data, path.resource, path.address),
        check_firewall(data, tie, listening_for(data, tie, path.node), node, path.address, peers),
    ]
    interface = interface_for(network, resource, path.address) if network and resource else None
    if network:
        checks = [
            check_carrier(data, network, interface, path.address),
            check_route(data, network, path.address, peers),
            *checks,
        ]
    return path._replace(node=node, interface=interface, checks=tuple(checks))


def faults_of(data: ClusterData, *questions: Question) -> list[tuple[Path, Check]]:
    """Return (path, check) for each present fault that concerns one of `questions`."""
    return [(path, check) for path in present_paths(data) for check in path.faults if check.question in questions]
