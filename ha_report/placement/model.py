"""The scheduler's model of nodes, resources and constraints.

The terms are those of Pacemaker's documentation.  Source of the semantics: Pacemaker's include/crm/common/scheduler*.h.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from enum import IntEnum
from typing import TYPE_CHECKING, NamedTuple

from ha_report.placement.cib.values import INFINITY, score_sum

if TYPE_CHECKING:
    from ha_report.cluster.config.cib_tree import Element


class Role(IntEnum):
    """What a resource does on a node, in the order in which the scheduler compares roles."""

    UNKNOWN = 0
    STOPPED = 1
    STARTED = 2
    UNPROMOTED = 3
    PROMOTED = 4


class Probes(IntEnum):
    """The values of resource-discovery."""

    ALWAYS = 0
    NEVER = 1
    EXCLUSIVE = 2


class ResourceKind(IntEnum):
    """The kinds of resources, in the order in which the scheduler compares them."""

    PRIMITIVE = 1
    GROUP = 2
    CLONE = 3
    BUNDLE = 4


@dataclass(eq=False, slots=True)
class Node:
    """A cluster node, a remote node, a guest node or the inside of a bundle's container."""

    id: str
    name: str
    is_remote: bool = False
    line: int | None = None
    state_line: int | None = None  # of its node_state
    score: int = 0
    probes: Probes = Probes.ALWAYS
    online: bool = False
    unclean: bool = False
    unclean_reason: str | None = None
    shutdown: bool = False
    standby: bool = False
    standby_on_fail: bool = False  # an operation with on-fail=standby failed on it
    pending: bool = False
    maintenance: bool = False
    expected_up: bool = False
    seen: bool = False
    history_read: bool = False
    needs_reset: bool = False  # a remote node whose connection cannot be recovered
    is_fenced: bool = False
    attributes: dict[str, str] = field(default_factory=dict)
    capacity: dict[str, int] = field(default_factory=dict)
    connection: Resource | None = None  # of a remote node
    assigned_count: int = 0  # the number of resources assigned to it
    key: str = field(init=False)  # its name in lower case

    def __post_init__(self) -> None:
        """Derive the key by which node names are compared."""
        self.key = self.name.lower()

    @property
    def launcher(self) -> Resource | None:
        """The virtual machine or container resource of a guest node."""
        if self.is_remote and self.connection is not None:
            return self.connection.launcher
        return None

    @property
    def is_guest(self) -> bool:
        """Whether it runs inside a resource of the cluster."""
        return self.launcher is not None

    @property
    def host(self) -> Node | None:
        """For a bundle node, the node to which its container is assigned; otherwise the node itself."""
        if self.launcher is not None and self.is_in_bundle:
            return self.launcher.assigned_to
        return self

    @property
    def is_in_bundle(self) -> bool:
        """Whether it is the guest node of a bundle's container."""
        return self.is_guest and self.connection is not None and self.connection.is_bundled

    @property
    def is_available(self) -> bool:
        """Whether it can run resources at all."""
        return self.online and not (self.shutdown or self.unclean or self.standby or self.maintenance)


class NodeScore:
    """The score of one node for one resource."""

    __slots__ = ("count", "node", "probes", "score")

    def __init__(self, node: Node, score: int, probes: Probes = Probes.ALWAYS, count: int = 0) -> None:
        """Create the score of `node`; `count` is the number of instances assigned to it."""
        self.node = node
        self.score = score
        self.probes = probes
        self.count = count  # instances that go there

    def copy(self) -> NodeScore:
        """Return a copy, so that a trial does not change the original."""
        return NodeScore(self.node, self.score, self.probes, self.count)

    @property
    def is_allowed(self) -> bool:
        """Whether the node is available, and the resource may run there."""
        return self.score >= 0 and self.node.is_available


NodeScores = dict[str, NodeScore]


def copy_scores(node_scores: NodeScores) -> NodeScores:
    """Return a deep copy of a resource's node scores."""
    return {name: node_score.copy() for name, node_score in node_scores.items()}


def any_node_allowed(node_scores: NodeScores) -> bool:
    """Return whether the scores allow the resource on any available node."""
    return any(node_score.is_allowed for node_score in node_scores.values())


@dataclass(eq=False, repr=False, slots=True)
class Replica:
    """A container of a bundle, with what belongs to it."""

    number: int
    container: Resource
    address: Resource | None = None
    connection: Resource | None = None
    child: Resource | None = None
    node: Node | None = None


class Resource:
    """A resource; an instance of a clone is one, too."""

    def __init__(self, name: str, element: Element, kind: ResourceKind, parent: Resource | None) -> None:
        """Start as a resource of which only the id is known."""
        self.id, self.element, self.kind, self.parent = name, element, kind, parent
        self.children: list[Resource] = []
        self.meta: dict[str, str] = {}
        self.operations: list[Element] = []
        self.standard = element.attrib.get("class")
        self.agent = self.standard, element.attrib.get("provider"), element.attrib.get("type")
        self.unassigned, self.assigning, self.merging_scores = True, False, False
        self.managed, self.blocked, self.maintenance = True, False, False
        self.failed = self.removed = self.is_orphan_in_container = self.ignores_failure = False
        self.unique = self.promotable = self.is_fence_device = self.is_connection = False
        self.critical = True
        self.requires = "quorum"
        self.exclusive_probes = self.is_container = self.nesting_allowed = False
        self.priority = self.promotion_priority = self.stickiness = 0
        self.migration_threshold = INFINITY
        self.failure_timeout_ms = self.reconnect_ms = 0
        self.multiple_active = "stop_start"
        self.utilization: dict[str, int] = {}
        self.role, self.next_role = Role.STOPPED, Role.UNKNOWN
        self.active_on: list[Node] = []
        self.assigned_to: Node | None = None
        self.assigned_score = 0  # that of the node when it was chosen
        self.is_placed_by_load = False  # the number of resources on each node may have decided between equal scores
        self.node_scores: NodeScores = {}
        self.probed_on: set[str] = set()
        self.history_id: str | None = None
        self.pending_action: str | None = None
        self.pending_on: Node | None = None
        self.migration_source: Node | None = None
        self.migration_target: Node | None = None
        self.launcher: Resource | None = None
        self.launched: list[Resource] = []
        self.this_with: list[Colocation] = []
        self.with_this: list[Colocation] = []
        self.locations: list[Location] = []
        self.tickets: list[TicketConstraint] = []
        self.cleared_on: set[str] = set()
        self.lock_node: Node | None = None
        self.ordered = self.colocated = True
        self.instance_max = self.node_max = 1
        self.promoted_max = self.promoted_node_max = 0
        self.instance_count = 0
        self.template: Element | None = None  # the primitive or group that is cloned
        self.promotion_sorted = False
        self.replicas: list[Replica] = []
        self.child: Resource | None = None  # what runs in a bundle
        self.bans: list[Ban] = []

    def __repr__(self) -> str:
        return f"<{self.kind.name.lower()} {self.id}>"

    def run_inside(self, launcher: Resource) -> None:
        """Set the resource's launcher (its `container` meta attribute), unless that would create a cycle."""
        outer: Resource | None = launcher
        while outer is not None and outer is not self:
            outer = outer.launcher
        if outer is None:
            self.launcher = launcher
            launcher.launched.append(self)

    def walk(self) -> Iterator[Resource]:
        """Yield this resource and all its descendants."""
        yield self
        for inner in self.children:
            yield from inner.walk()

    @property
    def top(self) -> Resource:
        """The topmost ancestor that is not a bundle; the resource itself if there is none."""
        ancestor = self
        while ancestor.parent is not None and ancestor.parent.kind != ResourceKind.BUNDLE:
            ancestor = ancestor.parent
        return ancestor

    @property
    def outermost(self) -> Resource:
        """The topmost ancestor, which may be a bundle; the resource itself if it has no parent."""
        return self if self.parent is None else self.parent.outermost

    @property
    def contained_or_self(self) -> Resource:
        """For a bundle's container, the resource that runs in it; otherwise the resource itself."""
        replicas = self.outermost.replicas if self.is_container else ()
        return next((replica.child for replica in replicas if replica.container is self and replica.child), self)

    @property
    def is_bundled(self) -> bool:
        """Whether it belongs to a bundle."""
        return self.outermost.kind == ResourceKind.BUNDLE

    @property
    def needs_fencing(self) -> bool:
        """Whether lost nodes must be fenced before it is started elsewhere."""
        return self.requires in ("fencing", "unfencing")

    @property
    def current_node(self) -> Node | None:
        """The node on which it is active; if there are several, a migration's source is preferred."""
        first_active: Node | None = None
        if self.migration_source is not None and self.migration_source in self.active_on:
            return self.migration_source
        for node in self.active_on:
            if not self.needs_fencing and node.online and not node.unclean:
                return node
            first_active = first_active or node
        return first_active

    def nodes(self, *, current: bool = False) -> list[Node]:
        """Return the nodes to which its primitives are assigned; with `current`, those on which they are active."""
        if not self.children:
            if current:
                return list(self.active_on)
            return [self.assigned_to] if self.assigned_to is not None else []
        all_nodes: list[Node] = []
        for inner in self.children:
            all_nodes += [node for node in inner.nodes(current=current) if node not in all_nodes]
        return all_nodes

    def only_node(self, *, current: bool = False) -> Node | None:
        """Return the single node of `nodes()`; None if there are none or several."""
        nodes = self.nodes(current=current)
        return nodes[0] if len(nodes) == 1 else None

    def highest_role(self, *, current: bool = False) -> Role:
        """Return the highest next role of its primitives; with `current`, their highest current role."""
        if not self.children:
            return self.role if current else self.next_role
        return max(inner.highest_role(current=current) for inner in self.children)

    def has_flag(self, flag: str) -> bool:
        """Return whether the resource or a descendant has a flag, such as `blocked`."""
        return any(getattr(part, flag) for part in self.walk())

    def add_score(self, node: Node, score: int) -> None:
        """Add to a node's score for this resource and all its descendants."""
        for inner in self.children:
            inner.add_score(node, score)
        node_score = self.node_scores.get(node.id)
        if node_score is None:
            node_score = self.node_scores[node.id] = NodeScore(node, node.score, node.probes)
        node_score.score = score_sum(node_score.score, score)


def with_ancestors(resource: Resource) -> list[Resource]:
    """Return a resource, followed by its group, clone and bundle."""
    lineage = [resource]
    while lineage[-1].parent is not None:
        lineage.append(lineage[-1].parent)
    return lineage


class Ban(NamedTuple):
    """Why the history of a resource keeps it away from a node, or from all nodes."""

    node: Node | None
    why: str  # "stop-failed", "hard-error", "fatal-error", "probe-failed", ...
    line: int | None
    operation: str | None = None
    rc: int | None = None


@dataclass(eq=False, repr=False, slots=True)
class Colocation:
    """A colocation of a dependent resource with a primary; a negative score keeps them apart."""

    id: str
    score: int
    dependent: Resource
    primary: Resource
    dependent_role: Role
    primary_role: Role
    attribute: str  # node-attribute: nodes with the same value count as one; #uname by default
    influence: bool  # whether the dependent resource influences the placement of the primary
    explicit: bool  # configured, and not implied by a group or container
    line: int | None
    can_displace: bool = True  # whether an anti-colocated dependent can push the primary off its only allowed node


@dataclass(eq=False, repr=False, slots=True)
class Location:
    """The scores that a location constraint gives a resource on nodes."""

    id: str
    resource: Resource
    scores: dict[str, int]  # by the node's id
    nodes: dict[str, Node]
    role: Role = Role.UNKNOWN
    probes: Probes = Probes.ALWAYS
    line: int | None = None
    rule: Element | None = None  # that gave the scores
    groups: tuple[str, ...] = ()  # what the constraint's pattern matched


@dataclass(eq=False, repr=False, slots=True)
class Order:
    """Resources that have to be in a state before another one starts or is promoted."""

    id: str
    first: list[Resource]
    first_action: str
    then: Resource
    then_action: str
    required_count: (
        int  # how many of `first` have to be in the state, or how many instances of a clone; 0: each of them
    )
    symmetrical: bool
    line: int | None


class TicketConstraint(NamedTuple):
    """A resource that needs a ticket."""

    id: str
    ticket: str
    role: Role
    loss_policy: str
    line: int | None
