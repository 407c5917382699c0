"""Simulates one failure: runs the scheduler, fails the starts that cannot work, and repeats until nothing changes."""

from collections import Counter
from collections.abc import Callable, Iterator
from typing import NamedTuple

from ha_report.audit.agent_decisions import AgentDecision, decision_of_agent, doubt_about_promotion
from ha_report.audit.failover_obstacle import FailoverObstacle
from ha_report.audit.present_outages import members_down
from ha_report.audit.simulated_cluster import Baseline, Instance, instances_of
from ha_report.audit.untested_needs import untested_takeovers
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.nodes.node_network import network_at
from ha_report.cluster.nodes.node_system import system_of
from ha_report.diagnosis.checks.spares import fix_and_check
from ha_report.diagnosis.probes.can_start import start_proof
from ha_report.diagnosis.probes.spares.all_faults import spare_faults
from ha_report.placement import what_if
from ha_report.placement.cib.operations import OnFail, on_fail_of
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Resource, ResourceKind
from ha_report.placement.reasons.reason import SchedulerResult
from ha_report.placement.settings import resource_named
from ha_report.results.audit import ServiceImpact, ServiceOutcome, StartPrediction

_MAX_ROUNDS = 8


class SimulationResult(NamedTuple):
    """The state of the cluster after a simulated failure."""

    placement: SchedulerResult
    running: dict[str, list[Instance]]  # by service, of those that ran before
    failed_starts: dict[str, list[FailoverObstacle]]  # by service: starts that are tried and fail
    start_obstacles: list[
        FailoverObstacle
    ]  # those of `failed_starts`, and of the starts that would fail on other nodes
    other_obstacles: dict[str, list[FailoverObstacle]]  # by service: what else is wrong on a node where its start fails
    decisions: dict[str, AgentDecision]  # by service


def simulate(
    baseline: Baseline, data: ClusterData, root: Element, decide: Callable[[Element], SchedulerResult]
) -> SimulationResult:
    """Simulate the cluster's response to the failure that was injected into the CIB `root`."""
    failed: dict[str, list[FailoverObstacle]] = {}
    start_obstacles: list[FailoverObstacle] = []
    other_obstacles: dict[str, list[FailoverObstacle]] = {}
    decisions: dict[str, AgentDecision] = {}
    for _ in range(_MAX_ROUNDS):
        after = decide(root)
        running = {top.id: instances_of(after, top) for top in after.cluster.resources if baseline.running.get(top.id)}
        previous_count = len(start_obstacles) + len(decisions)
        for service, instances in running.items():
            before = baseline.running[service]
            if service not in decisions and (decision := decision_of_agent(data, baseline.cluster, before, instances)):
                decisions[service], root = decision, decision.applied_to(root)
            for instance in _newly_started(before, instances):
                obstacle = _first_certain_obstacle(obstacles_to_start(data, instance, instance.node))
                if obstacle is not None and obstacle not in start_obstacles:
                    failed.setdefault(service, []).append(obstacle)
                    other_obstacles.setdefault(service, []).extend(
                        _other_obstacles(data, instances, instance.node, obstacle)
                    )
                    root = _with_failed_starts(root, after.cluster, data, instance, start_obstacles)
                    break
        if len(start_obstacles) + len(decisions) == previous_count:
            break
    return SimulationResult(after, running, failed, start_obstacles, other_obstacles, decisions)


def _other_obstacles(
    data: ClusterData, instances: list[Instance], node: Node, fatal: FailoverObstacle
) -> Iterator[FailoverObstacle]:
    """Yield the other obstacles of a service on a node."""
    causes = (
        cause
        for instance in instances
        if instance.node is node
        for cause in obstacles_to_start(data, instance, node) or ()
    )
    return (cause for cause in causes if cause != fatal)


def _first_certain_obstacle(causes: tuple[FailoverObstacle, ...] | None) -> FailoverObstacle | None:
    return next((obstacle for obstacle in causes or () if obstacle.is_certain), None)


def _newly_started(before: list[Instance], after: list[Instance]) -> list[Instance]:
    """Return the instances that start on a node where none of their resource ran."""
    already_running = {(instance.name, instance.node.name) for instance in before}
    return [instance for instance in after if (instance.name, instance.node.name) not in already_running]


def _with_failed_starts(
    root: Element, cluster: ClusterModel, data: ClusterData, tried: Instance, start_obstacles: list[FailoverObstacle]
) -> Element:
    """Return the CIB with a failed start injected, and append its obstacle to `start_obstacles`.

    To save a round for each, the other nodes where it would fail in the same way get their failure at once.
    """
    resource = tried.resource
    never_moves = not moves_after_failures(cluster, resource) or on_fail_of(cluster, resource, "start", 0) in (OnFail.BLOCK, OnFail.STOP)  # fmt: skip
    for node in cluster.nodes:
        obstacle = None
        if node.is_available:
            obstacle = _first_certain_obstacle(obstacles_to_start(data, tried, node))
        if obstacle is None or obstacle in start_obstacles or obstacle.rc is None:
            continue
        is_blocked = obstacle.kind == "no-agent" and on_fail_of(cluster, resource, "stop", 0) == OnFail.BLOCK
        rc = OcfRc.NOT_CONFIGURED if never_moves or is_blocked else obstacle.rc  # each keeps it from all nodes
        if node is tried.node or (rc != OcfRc.NOT_CONFIGURED and node not in resource.top.nodes(current=True)):
            root = what_if.with_failure(root, what_if.SimulatedFailure(resource, node, "start", int(rc)))
            start_obstacles.append(obstacle)
    return root


def moves_after_failures(cluster: ClusterModel, resource: Resource) -> bool:
    """Return whether the cluster ever gives up a node on which a resource does not start."""
    threshold = resource.migration_threshold
    return threshold > 0 and (threshold < INFINITY or is_on(cluster.options, "start-failure-is-fatal"))


def impact_on_service(
    baseline: Baseline, data: ClusterData, result: SimulationResult, service: str
) -> ServiceImpact | None:
    """Return the outcome for a service; None if it is unaffected."""
    before, after = baseline.running[service], result.running[service]
    if _placement_counts(before) == _placement_counts(after):
        return None
    new = _newly_started(before, after)
    start = StartPrediction.FAILS if service in result.failed_starts else _predict_start(data, new)
    stopped = stopped_members(before, after)
    if not after:
        return ServiceImpact(service, ServiceOutcome.DOWN, start=start)
    stopped += tuple(name for name in _members_still_down(data, result, service, before) if name not in stopped)
    if stopped:
        return ServiceImpact(service, ServiceOutcome.PARTLY_DOWN, _hosts(after), stopped, start)
    promoted, was_promoted = (
        [instance for instance in instances if instance.promoted] for instances in (after, before)
    )
    if was_promoted and not promoted:
        return ServiceImpact(service, ServiceOutcome.UNPROMOTED, _hosts(after), start=start)
    if set(_hosts(promoted)) - set(_hosts(was_promoted)):
        is_open = service in result.decisions and len(result.decisions[service].instances) > 1
        return ServiceImpact(service, ServiceOutcome.PROMOTED, _hosts(promoted), start=start, is_tie=is_open)
    if before[0].resource.outermost.kind >= ResourceKind.CLONE and set(_hosts(before)) & set(_hosts(after)):
        return ServiceImpact(service, ServiceOutcome.CONTINUES, _hosts(after), start=start)
    return ServiceImpact(
        service, ServiceOutcome.MOVES, _hosts(after), start=start, is_tie=is_tie(result.placement, after[0])
    )


def _members_still_down(
    data: ClusterData, result: SimulationResult, service: str, before: list[Instance]
) -> Iterator[str]:
    """Yield the members of a service that are down now, and that the failure does not bring back.

    A clone serves by itself on each node, so it does not answer for the resources that are tied to it.
    """
    own = before[0].resource.outermost
    for name in members_down(data, service):
        resource = resource_named(result.placement.cluster, name)
        if resource is None or (own.kind >= ResourceKind.CLONE and resource.outermost.id != own.id):
            continue
        if not any(instance.name == name for instance in instances_of(result.placement, resource.outermost)):
            yield name


def _placement_counts(instances: list[Instance]) -> Counter[tuple[str, str, bool]]:
    served = (instance for instance in instances if not instance.resource.is_connection)
    return Counter((instance.name, instance.host.name, instance.promoted) for instance in served)


def _hosts(instances: list[Instance]) -> tuple[str, ...]:
    hosts = {instance.host for instance in instances if not instance.resource.is_connection}
    return tuple(sorted(host.name for host in hosts))


def stopped_members(before: list[Instance], after: list[Instance]) -> tuple[str, ...]:
    """Return the primitives of a service that no longer run anywhere; the containers of a bundle replace each other."""
    still_running = {instance.name for instance in after}
    names = (instance.name for instance in before if not instance.resource.is_bundled)
    return tuple(name for name in dict.fromkeys(names) if name not in still_running)


def _predict_start(data: ClusterData, new: list[Instance]) -> StartPrediction | None:
    per_instance = [obstacles_to_start(data, instance, instance.node) for instance in new]
    if any(per_instance):
        return StartPrediction.MAY_FAIL
    if None in per_instance:
        return StartPrediction.NOT_KNOWN
    return StartPrediction.NO_OBSTACLE if per_instance else None


def possible_obstacles(
    baseline: Baseline, data: ClusterData, result: SimulationResult, service: str
) -> Iterator[FailoverObstacle]:
    """Yield what may keep a service from starting, or from being promoted, where it ends up."""
    before, after = baseline.running[service], result.running[service]
    for instance in _newly_started(before, after):
        yield from obstacles_to_start(data, instance, instance.node) or ()
    if doubt := doubt_about_promotion(data, baseline.cluster, before, after):
        yield doubt


def is_tie(after: SchedulerResult, instance: Instance) -> bool:
    """Return whether only the load or the names of the nodes decided where a resource goes."""
    best = after.score(instance.resource, instance.node)
    others = (node for node in after.cluster.nodes if node is not instance.node and node.is_available)
    return any(after.score(instance.resource, node) == best for node in others)


def obstacles_to_start(data: ClusterData, instance: Instance, node: Node) -> tuple[FailoverObstacle, ...] | None:
    """Return the certain and possible obstacles to starting a primitive on a node; None if the files cannot show them."""
    if instance.resource.is_bundled:
        return None
    name, is_address = instance.name, instance.resource.element.attrib.get("type") in ("IPaddr2", "IPaddr")
    causes = tuple(
        FailoverObstacle(
            fault.kind,
            fault.parts[0].sentence,
            sources=start_proof(data, name, fault),
            fix=fix_and_check(fault, node.name),
            is_certain=fault.rc is not None,
            resource=name,
            node=node.name,
            rc=fault.rc,
            item=fault.culprit,
        )
        for fault in spare_faults(data, name, node.name)
    )
    has_facts = network_at(data, node.name, None) if is_address else system_of(data, node.name).agents
    if causes or (has_facts and (name, node.name) not in untested_takeovers(data)):
        return causes
    return None
