"""A cluster after it has done all that its scheduler asks for, assuming that every operation succeeds."""

from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.model.core import base_name
from ha_report.knowledge.actions import Action
from ha_report.placement.cib.active_nodes import add_active
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.values import is_true
from ha_report.placement.cib_at_time import scheduled
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Order, Resource, ResourceKind, Role
from ha_report.placement.reasons.reason import SchedulerResult, configured_id
from ha_report.placement.rehearsal.edits import affects_placement, edited, needs_whole_cluster, recorded_failures
from ha_report.placement.settings import resource_named
from ha_report.placement.what_if import map_node_state, with_results, without_idle_probes
lazy from ha_report.placement.rehearsal.parts import parts_of

if TYPE_CHECKING:
    from ha_report.placement.rehearsal.parts import Parts

_MAX_TRANSITIONS = 6  # a guest node, a promotion and its dependents each take another
_MAX_SINGLE_ACTIONS = 4  # of a step; the rest are rehearsed together
_MAX_KEPT_SCORES = 200_000  # of all remembered states: each has one for every resource on every node
_PLACES_PER_SCORE = 5  # that take as much memory
_MANY_RESOURCES = 20  # outermost ones: from here, a part is scheduled more quickly than the whole
_LARGE_CLUSTER = 1000  # resources times nodes: from here, the scheduler takes most of the time of a report

Places = dict[str, dict[str, bool]]  # for each primitive its nodes, and whether it is promoted there


class Operation(NamedTuple):
    """Something that the cluster does on the way."""

    task: str  # "start", "stop", "promote", "demote"
    resource: str
    node: str


@dataclass(eq=False)
class SettledCluster:
    """The state after a rehearsal.

    In a cluster with many resources, only the part that the last actions affect was scheduled.  `result` and `cluster`
    then schedule the whole, so prefer the other methods in code that runs for each step.
    """

    root: Element  # the whole CIB
    last_run: SchedulerResult
    places: Places
    operations: tuple[Operation, ...]  # all since the state in the files
    is_certain: bool  # false while a node is lost or joining, or if the cluster does not come to rest
    # By a state and what was asked of it.  Later states share it: the plans of all incidents try the same ways.
    rehearsed: dict[Hashable, SettledCluster] = field(default_factory=dict)
    known_parts: Parts | None = None  # None if the last run was of the whole cluster
    identity: object = field(default_factory=object, init=False)  # a key that does not keep the state in memory

    @property
    def result(self) -> SchedulerResult:
        """The scheduler's decisions on the whole cluster."""
        if self.known_parts is None:
            return self.last_run
        return self._scheduled_for("all", lambda: scheduled(self.root, self.last_run.cluster.now))

    @property
    def cluster(self) -> ClusterModel:
        """All nodes, resources and constraints."""
        return self.result.cluster

    def result_for(self, resources: Iterable[str]) -> SchedulerResult:
        """Return the scheduler's decisions on at least the nodes, `resources`, and all that is connected to these."""
        if (parts := self._parts) is None:
            return self.last_run
        names = parts.around(resources)
        if self.known_parts and all(map(self.last_run.cluster.resource, names)):
            return self.last_run
        return self._scheduled_for(names, lambda: parts.scheduled(parts.reduced(self._lean_root, names)))

    def _scheduled_for(self, question: Hashable, schedule: Callable[[], SchedulerResult]) -> SchedulerResult:
        state = self._recalled(question) or self._remembered(question, replace(self, last_run=schedule()))
        return state.last_run

    @cached_property
    def _parts(self) -> Parts | None:
        if self.known_parts or not self.is_certain or len(self.last_run.cluster.resources) < _MANY_RESOURCES:
            return self.known_parts
        return parts_of(self.last_run)

    @cached_property
    def _lean_root(self) -> Element:
        """The whole CIB, from which a cluster that is not small has dropped the probes that decide nothing."""
        if self.known_parts is None and (self._parts or _size_of(self.cluster) >= _LARGE_CLUSTER):
            return without_idle_probes(self.root, self.nodes, self.resources)
        return self.root

    @property
    def nodes(self) -> list[Node]:
        """All nodes."""
        return self.last_run.cluster.nodes

    @property
    def resources(self) -> list[Resource]:
        """The outermost resources.  Each refers to the nodes of the run in which it was last scheduled."""
        if self.known_parts is None:
            return self.last_run.cluster.resources
        return [turn.resource for turn in self.known_parts.turns.values()]

    def resource(self, name: str) -> Resource | None:
        """Return the resource `name`; of one in a clone, the first instance."""
        cluster = self.known_parts.cluster_with(name) if self.known_parts else self.last_run.cluster
        return resource_named(cluster, name) if cluster else None

    @cached_property
    def failures(self) -> tuple[tuple[str, str], ...]:
        """The resource and the node of each failure that a clean-up would clear."""
        cluster = self.known_parts.with_all_histories(self.last_run, self.root) if self.known_parts else self.cluster
        return tuple(dict.fromkeys(recorded_failures(cluster)))

    @cached_property
    def kept_apart(self) -> frozenset[str]:
        """The primitives that a negative colocation keeps away from another resource."""
        apart = (each for top in self.resources for part in top.walk() for each in part.this_with if each.score < 0)
        return frozenset(base_name(part.id) for each in apart for part in primitives_of(each.dependent))

    def serves(self, name: str) -> bool:
        """Say whether a primitive runs, with a promoted instance if it is promotable."""
        resource, nodes = self.resource(name), self.places.get(name, {})
        return any(nodes.values()) if resource and resource.top.promotable else bool(nodes)

    def next_operations(self, restarting: Collection[Resource]) -> list[Operation]:
        """Return what the cluster would do if it waited for no node, and had to restart some resources."""
        result = self.result
        tasks = _tasks(result, [result.cluster.by_id[each.id] for each in restarting])
        return [Operation(task, base_name(resource.id), node.name) for task, resource, node in tasks]

    def after(self, actions: Iterable[Action]) -> SettledCluster | None:
        """Return the state after actions: this one if they change nothing, and None if that cannot be told."""
        placing = tuple(filter(affects_placement, actions))
        if not placing:
            return self
        if known := self._recalled(placing):
            return known
        state = self._rehearsal_of(placing)
        return state if state is None or state is self else self._remembered(placing, state)

    def _recalled(self, question: Hashable) -> SettledCluster | None:
        key = self.identity, question
        if state := self.rehearsed.pop(key, None):
            self.rehearsed[key] = state
        return state

    def _remembered(self, question: Hashable, state: SettledCluster) -> SettledCluster:
        kept = sum(each.weight for each in self.rehearsed.values())
        while kept > _MAX_KEPT_SCORES:
            kept -= self.rehearsed.pop(next(iter(self.rehearsed))).weight  # the least recently used
        self.rehearsed[self.identity, question] = state
        return state

    @cached_property
    def weight(self) -> int:
        """The memory that this state takes, in scores."""
        return _size_of(self.last_run.cluster) + len(self.places) // _PLACES_PER_SCORE

    def _rehearsal_of(self, actions: Sequence[Action]) -> SettledCluster | None:
        root, cluster = self._lean_root, self._cluster_to_edit(actions)
        for action in actions:
            if (changed := edited(root, cluster, action)) is None:
                return None
            root = changed
        if root is self._lean_root:
            return self
        parts = self._parts
        names = parts and parts.affected_by(actions, self._lean_root, root)
        if parts and names and (state := self._settled_part(parts, names, root)):
            return state
        return self._settled_whole(root)

    def _cluster_to_edit(self, actions: Sequence[Action]) -> ClusterModel:
        if any(map(needs_whole_cluster, actions)):
            return self.cluster
        return self.result_for(action.resource for action in actions if action.resource).cluster

    def _settled_whole(self, root: Element) -> SettledCluster:
        result, done = scheduled(root, self.last_run.cluster.now), self.operations
        if _size_of(result.cluster) >= _LARGE_CLUSTER:
            done += _start_in_place(result)
        return replace(settled(result, done), rehearsed=self.rehearsed)

    def _settled_part(self, parts: Parts, names: frozenset[str], root: Element) -> SettledCluster | None:
        """Return the state in which the CIB `root` settles if only `names` move; None if others may be affected."""
        done, reduced = self.operations, parts.reduced(root, names)
        for _ in range(_MAX_TRANSITIONS):
            result = parts.scheduled(reduced)
            if parts.has_wider_effects(result):
                return None
            tasks = list(_tasks(result))
            if not tasks:
                outdated = {base_name(each.id) for each in primitives_of(*parts.resources(names))}
                places = {name: nodes for name, nodes in self.places.items() if name not in outdated}
                places |= places_in(result.cluster)
                return replace(
                    self,
                    root=root,
                    last_run=result,
                    places=places,
                    operations=done,
                    known_parts=parts.updated(names, result),
                )
            done += tuple(Operation(task, base_name(resource.id), node.name) for task, resource, node in tasks)
            root, reduced = _with_tasks_done(root, tasks), _with_tasks_done(reduced, tasks)
        return None

    def after_each(self, actions: Sequence[Action]) -> SettledCluster | None:
        """Return the state after the commands of a step.  The cluster does not wait for the last of them."""
        state: SettledCluster | None = self
        for action in actions[:_MAX_SINGLE_ACTIONS]:
            state = state and state.after([action])
        return state and state.after(actions[_MAX_SINGLE_ACTIONS:])


def settled(result: SchedulerResult, done: tuple[Operation, ...] = ()) -> SettledCluster:
    """Carry out the scheduler's decisions until it has none left."""
    for _ in range(_MAX_TRANSITIONS):
        if _waits_for_node(result.cluster):
            break
        tasks = list(_tasks(result))
        if not tasks:
            return SettledCluster(
                result.cluster.document.root, result, places_in(result.cluster), done, is_certain=True
            )
        done += tuple(Operation(task, base_name(resource.id), node.name) for task, resource, node in tasks)
        result = _rescheduled(result.cluster, _with_tasks_done(result.cluster.document.root, tasks))
    return SettledCluster(result.cluster.document.root, result, places_in(result.cluster), done, is_certain=False)


def _size_of(cluster: ClusterModel) -> int:
    return len(cluster.by_id) * len(cluster.nodes)


def _start_in_place(result: SchedulerResult) -> tuple[Operation, ...]:
    """Record a transition of plain starts in the result itself, and return them: no further one would follow."""
    cluster, tasks = result.cluster, [*_tasks(result)]
    are_plain = all(task == "start" and _is_plain(resource) for task, resource, _ in tasks)
    if not are_plain or _waits_for_node(cluster):
        return ()
    cluster.document = cluster.document.with_root(_with_tasks_done(cluster.document.root, tasks))
    for _, resource, node in tasks:
        resource.role = Role.STARTED
        add_active(cluster, resource, node)
    return tuple(Operation(task, resource.id, node.name) for task, resource, node in tasks)


def _is_plain(resource: Resource) -> bool:
    """Say whether a primitive is outside clones and bundles, provides no node, and has no failure to recover from."""
    provides_node = resource.is_connection or bool(resource.launched)
    is_single = resource.outermost.kind < ResourceKind.CLONE
    return is_single and not (provides_node or resource.failed)


def _rescheduled(cluster: ClusterModel, root: Element) -> SchedulerResult:
    """Run the scheduler on a changed copy of a cluster's CIB."""
    if _size_of(cluster) >= _LARGE_CLUSTER:
        root = without_idle_probes(root, cluster.nodes, cluster.resources)
    return scheduled(root, cluster.now)


def places_in(cluster: ClusterModel) -> Places:
    """Return where the primitives are known to run."""
    places: Places = defaultdict(dict)
    for resource in primitives_of(*cluster.resources):
        for node in resource.active_on:
            if node.online and not node.unclean and not (resource.failed and not resource.managed):
                places[base_name(resource.id)][node.name] = resource.role == Role.PROMOTED
    return dict(places)


def primitives_of(*resources: Resource) -> list[Resource]:
    """Return the primitives in resources, with each instance of a clone."""
    return [part for top in resources for part in top.walk() if part.kind == ResourceKind.PRIMITIVE]


def _waits_for_node(cluster: ClusterModel) -> bool:
    """Whether a fencing will succeed cannot be rehearsed."""
    has_fencing = is_on(cluster.options, "fencing-enabled")
    lost = (node for node in cluster.nodes if node.unclean and (node.unclean_reason or not node.is_remote))
    return (has_fencing and any(lost)) or any(node.pending for node in cluster.nodes)


def _tasks(result: SchedulerResult, restarting: Collection[Resource] = ()) -> Iterator[tuple[str, Resource, Node]]:
    """Yield the operations of one transition, the stops first."""
    managed = [each for each in primitives_of(*result.cluster.resources) if each.managed]
    targets = {each: each.assigned_to for each in managed if each.assigned_to and result.blocks.will_run(each)}
    starting = {each for each, node in targets.items() if each.failed or each.active_on != [node]}
    starting.update(restarting)
    promoted = [each for each in targets if result.blocks.will_be_promoted(each)]
    starting |= _restarted_dependents(result.cluster, targets, starting, promoted)
    for resource in managed:
        if resource in starting or resource not in targets:
            yield from (("stop", resource, node) for node in resource.active_on)
        elif resource.role == Role.PROMOTED and resource not in promoted:
            yield "demote", resource, targets[resource]
    yield from (("start", resource, node) for resource, node in targets.items() if resource in starting)
    yield from (("promote", each, targets[each]) for each in promoted if each in starting or each.role != Role.PROMOTED)


def _restarted_dependents(
    cluster: ClusterModel, targets: dict[Resource, Node], starting: set[Resource], promoted: list[Resource]
) -> set[Resource]:
    """Return the resources that restart because one that must precede them starts or is promoted."""
    followers: dict[tuple[str, Resource], list[Resource]] = defaultdict(list)
    for part in (part for top in cluster.resources for part in top.walk()):
        if part.kind == ResourceKind.GROUP and part.ordered:
            for first, then in pairwise(part.children):
                followers["start", first].append(then)
    for order in cluster.orders:
        for first, then in _restarting_pairs(order):
            followers[order.first_action, first].append(then)
    waiting = [("start", each) for each in starting]
    waiting += [("promote", each) for each in promoted if each in starting or each.role != Role.PROMOTED]
    restarted: set[Resource] = set()
    while waiting:
        for then in followers[waiting.pop()]:
            if then in targets and then not in restarted:
                restarted.add(then)
                waiting += [("start", then), ("promote", then)] if then in promoted else [("start", then)]
    return restarted


def _restarting_pairs(order: Order) -> Iterator[tuple[Resource, Resource]]:
    if order.then_action != "start" or not order.symmetrical or order.required_count:
        return
    for first in primitives_of(*order.first):
        is_instance = first.top.kind == ResourceKind.CLONE
        is_further_instance = is_instance and order.first_action == "start" and not first.active_on
        if is_further_instance and order.then.kind < ResourceKind.CLONE and first.top.nodes(current=True):
            continue
        is_local = is_instance and is_true(order.then.meta.get("interleave"))
        for then in primitives_of(order.then):
            if not is_local or first.assigned_to is then.assigned_to:
                yield first, then


def _with_tasks_done(root: Element, tasks: Iterable[tuple[str, Resource, Node]]) -> Element:
    for task, resource, node in tasks:
        name = resource.history_id or configured_id(resource)
        root = map_node_state(root, node, partial(with_results, name=name, results=[(task, 0, 0)]))
    return root
