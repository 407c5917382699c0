"""Finds the resources that have a node and cannot start there yet: they wait for quorum or for other resources.

What already runs and is no longer allowed to start is stopped.  Source: Pacemaker's lib/pengine/pe_actions.c
(update_resource_action_runnable) and lib/pacemaker/pcmk_sched_actions.c (pcmk__update_ordered_actions).
The scheduler plans their starts all the same.  The controller finds none that can begin, and gives up the transition:
`pcmk__execute_graph()` in lib/pacemaker/pcmk_graph_consumer.c of Pacemaker.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from graphlib import CycleError, TopologicalSorter
from itertools import pairwise
from typing import NamedTuple

from ha_report.placement.cib.nodes import can_fence
from ha_report.placement.cib.options import option
from ha_report.placement.cib.values import INFINITY, is_true, line_of
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Colocation, Node, Order, Resource, ResourceKind, Role, with_ancestors

_Step = tuple[Resource, str]  # the "begin" or the "end" of its start


class StartBlocker(NamedTuple):
    """What a resource waits for."""

    why: str  # "no-quorum", "order", "group", "colocation", "container", "connection", "fencing", "stop", "loop"
    other: Resource | None = None
    constraint: Order | Colocation | None = None
    line: int | None = None
    node: Node | None = None
    loop: OrderLoop | None = None


@dataclass(eq=False, repr=False)
class Blocks:
    """The resources that cannot start, and the instances that cannot be promoted."""

    starts: dict[Resource, StartBlocker] = field(default_factory=dict)
    promotions: dict[Resource, StartBlocker] = field(default_factory=dict)

    def will_run(self, resource: Resource) -> bool:
        """Return whether a resource will run: for a group all of it, for a clone or bundle any instance."""
        if resource.kind == ResourceKind.BUNDLE:
            return any(self.will_run(replica.container) for replica in resource.replicas)
        if resource.children or resource.kind == ResourceKind.GROUP:  # nothing waits for an empty group
            combine = all if resource.kind == ResourceKind.GROUP else any
            return combine(self.will_run(inner) for inner in resource.children)
        if not resource.managed:
            return bool(resource.active_on) and not (resource.blocked and resource.failed)
        return resource.assigned_to is not None and resource.next_role != Role.STOPPED and resource not in self.starts

    def will_be_promoted(self, resource: Resource) -> bool:
        """Return whether an instance of a resource will be promoted."""
        return any(
            inner.next_role == Role.PROMOTED and inner not in self.promotions and self.will_run(inner)
            for inner in resource.walk()
            if not inner.children
        )


def find_blocks(cluster: ClusterModel) -> Blocks:
    """Find the blocked starts and promotions, iterating until no further resource is blocked."""
    blocks = Blocks()
    if (loop := order_loop(cluster)) is not None:
        blocks.starts = dict.fromkeys(loop.resources, StartBlocker("loop", loop=loop))
    orders: dict[Resource, list[Order]] = defaultdict(list)
    for order in cluster.orders:
        orders[order.then].append(order)
    waiting = [
        inner for resource in cluster.resources for inner in resource.walk() if inner.kind == ResourceKind.PRIMITIVE
    ]
    waiting = [resource for resource in waiting if resource.managed and resource.assigned_to is not None]
    has_changed = True
    while has_changed:
        has_changed = False
        for resource in waiting:
            if resource not in blocks.starts:
                blocker = next(_start_blockers(cluster, blocks, orders, resource), None)
                if blocker is not None:
                    blocks.starts[resource] = blocker
                    has_changed = True
            if resource.next_role == Role.PROMOTED and resource not in blocks.promotions:
                blocker = next(_promotion_blockers(cluster, blocks, orders, resource), None)
                if blocker is not None:
                    blocks.promotions[resource] = blocker
                    has_changed = True
        waiting.reverse()  # so that a long chain ends after two rounds, whatever its direction
    return blocks


def _start_blockers(
    cluster: ClusterModel, blocks: Blocks, orders: dict[Resource, list[Order]], resource: Resource
) -> Iterator[StartBlocker]:
    """Yield what keeps a resource from starting."""
    if _lacks_quorum(cluster, resource):
        yield _no_quorum_blocker(cluster)
    yield from _order_blockers(blocks, orders, resource, "start")
    yield from _nesting_blockers(blocks, resource)
    yield from _uncertain_node_blockers(cluster, resource)
    for ancestor in with_ancestors(resource):
        for colocation in ancestor.this_with:
            is_mandatory = colocation.score >= INFINITY and colocation.dependent_role != Role.PROMOTED
            is_role_possible = colocation.primary_role != Role.PROMOTED or colocation.primary.top.promotable
            if is_mandatory and is_role_possible and _is_blocked(blocks, colocation.primary):
                yield StartBlocker("colocation", colocation.primary, colocation, colocation.line)


def _promotion_blockers(
    cluster: ClusterModel, blocks: Blocks, orders: dict[Resource, list[Order]], resource: Resource
) -> Iterator[StartBlocker]:
    """Yield what keeps an instance from the promoted role."""
    if not cluster.quorate and cluster.no_quorum_policy == "demote":
        yield _no_quorum_blocker(cluster)
    yield from _order_blockers(blocks, orders, resource, "promote")


def _no_quorum_blocker(cluster: ClusterModel) -> StartBlocker:
    line = line_of(option(cluster.options, "no-quorum-policy")) or cluster.document.root.line  # it has have-quorum
    return StartBlocker("no-quorum", line=line)


def _is_blocked(blocks: Blocks, resource: Resource) -> bool:
    """Return whether all primitives of a resource that are assigned to a node are unable to start."""
    primitives = [inner for inner in resource.walk() if not inner.children and inner.assigned_to is not None]
    return bool(primitives) and all(primitive in blocks.starts for primitive in primitives)


def _lacks_quorum(cluster: ClusterModel, resource: Resource) -> bool:
    if cluster.quorate or resource.requires == "nothing" or cluster.no_quorum_policy == "ignore":
        return False
    if cluster.no_quorum_policy == "freeze":
        return not resource.active_on
    if cluster.no_quorum_policy == "demote":
        return resource.role not in (Role.PROMOTED, Role.UNPROMOTED)
    return cluster.no_quorum_policy == "stop"


def _order_blockers(
    blocks: Blocks, orders: dict[Resource, list[Order]], resource: Resource, action: str
) -> Iterator[StartBlocker]:
    for ancestor in with_ancestors(resource):
        for order in orders.get(ancestor, ()):
            if order.then_action == action and not _is_order_satisfied(blocks, order, resource):
                runs_elsewhere = order.first_action == "start" and blocks.will_run(order.first[0])
                node = resource.assigned_to if runs_elsewhere else None
                yield StartBlocker("order", order.first[0], order, order.line, node)


def _is_order_satisfied(blocks: Blocks, order: Order, resource: Resource) -> bool:
    if order.first_action not in ("start", "promote"):
        return True
    if not order.symmetrical and resource.active_on == [resource.assigned_to] and not resource.failed:
        return True
    reaches_state = blocks.will_be_promoted if order.first_action == "promote" else blocks.will_run
    if order.required_count and len(order.first) == 1 and order.first[0].kind == ResourceKind.CLONE:
        return sum(reaches_state(instance) for instance in order.first[0].children) >= order.required_count
    if order.required_count:
        return sum(map(reaches_state, order.first)) >= order.required_count
    return all(_first_reaches_state(reaches_state, order, first, resource) for first in order.first)


def _first_reaches_state(
    reaches_state: Callable[[Resource], bool], order: Order, first: Resource, resource: Resource
) -> bool:
    """Return whether `first` reaches the required state; with interleave, only its instance on the same node counts."""
    are_both_cloned = first.kind == ResourceKind.CLONE and order.then.kind in (ResourceKind.CLONE, ResourceKind.BUNDLE)
    if are_both_cloned and is_true(order.then.meta.get("interleave")):
        local_instances = [instance for instance in first.children if resource.assigned_to in instance.nodes()]
        return any(map(reaches_state, local_instances))
    return reaches_state(first)


def _nesting_blockers(blocks: Blocks, resource: Resource) -> Iterator[StartBlocker]:
    """Yield the group member, container or remote connection that a resource waits for."""
    group = resource.parent
    if group is not None and group.kind == ResourceKind.GROUP and group.ordered:
        number = group.children.index(resource)
        before = group.children[number - 1] if number else None
        if before is not None and not blocks.will_run(before):
            yield StartBlocker("group", before, line=before.element.line)
        after = group.children[number + 1 :]
        stuck = next((member for member in after if member.active_on and not member.managed), None)
        if stuck is not None and resource.assigned_to not in resource.active_on:
            yield StartBlocker("stop", stuck, line=stuck.element.line)
    launcher = resource.launcher
    if launcher is not None and not blocks.will_run(launcher):
        yield StartBlocker("container", launcher, line=launcher.element.line)
    node = resource.assigned_to
    connection = node.connection if node is not None else None
    if connection is not None and not blocks.will_run(connection):
        yield StartBlocker("connection", connection, line=connection.element.line)


def _uncertain_node_blockers(cluster: ClusterModel, resource: Resource) -> Iterator[StartBlocker]:
    """Yield a node on which the resource may still run: a lost one that cannot be fenced, or one that is joining."""
    for node in resource.active_on:
        if node is not resource.assigned_to and node.unclean and not can_fence(cluster, node):
            yield StartBlocker("fencing", line=node.state_line, node=node)
    if not resource.active_on:
        for node in cluster.nodes:
            if node.pending and node.online and not node.unclean and node.id not in resource.probed_on:
                yield StartBlocker("joining", line=node.state_line, node=node)


class OrderLoop(NamedTuple):
    """Resources that wait for each other in a cycle, and the explicit order constraints in that cycle."""

    resources: tuple[Resource, ...]
    orders: tuple[Order, ...]


def order_loop(cluster: ClusterModel) -> OrderLoop | None:
    """Return a loop among the starts that the cluster plans; None if there is none."""
    orders: dict[tuple[_Step, _Step], Order] = {
        ((first, "end"), (order.then, "begin")): order
        for order in cluster.orders
        if order.first_action == order.then_action == "start" and not order.required_count
        for first in order.first
    }
    steps = _implicit_start_graph(cluster)
    for before, after in orders:
        steps.add(after, before)
    try:
        steps.prepare()
    except CycleError as error:
        loop: list[_Step] = error.args[1]
        resources = dict.fromkeys(resource for resource, _ in loop if resource.kind == ResourceKind.PRIMITIVE)
        return OrderLoop(tuple(resources), tuple(orders[pair] for pair in pairwise(loop) if pair in orders))
    return None


def _implicit_start_graph(cluster: ClusterModel) -> TopologicalSorter[_Step]:
    """Return the order of starts without constraints: members start within their group or clone."""
    steps: TopologicalSorter[_Step] = TopologicalSorter()
    for resource in (inner for outer in cluster.resources for inner in outer.walk()):
        if not resource.children and resource.managed and resource.assigned_to is not None and not resource.active_on:
            steps.add((resource, "end"), (resource, "begin"))
        for member in resource.children:
            steps.add((member, "begin"), (resource, "begin"))
            steps.add((resource, "end"), (member, "end"))
        if resource.kind == ResourceKind.GROUP and resource.ordered:
            for before, after in pairwise(resource.children):
                steps.add((after, "begin"), (before, "end"))
    return steps
