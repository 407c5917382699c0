"""The whole cluster at one moment: its nodes, resources, constraints and options."""

from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property

from ha_report.cluster.config.cib_tree import Element
from ha_report.placement.cib.elements import IndexedCib
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.model import Location, Node, Order, Resource


@dataclass(eq=False, repr=False)
class ClusterModel:
    """The whole cluster at one time."""

    document: IndexedCib
    now: datetime
    options: dict[str, str] = field(default_factory=dict)
    nodes: list[Node] = field(default_factory=list)
    resources: list[Resource] = field(default_factory=list)  # the outermost ones
    by_id: dict[str, Resource] = field(default_factory=dict)
    by_history_id: dict[str, Resource] = field(default_factory=dict)
    templates: dict[str, list[str]] = field(default_factory=dict)
    tags: dict[str, list[str]] = field(default_factory=dict)
    tickets: dict[str, dict[str, str]] = field(default_factory=dict)
    locations: list[Location] = field(default_factory=list)
    orders: list[Order] = field(default_factory=list)  # only mandatory ones
    quorate: bool = True
    has_fencing: bool = False  # there is a fence device
    no_quorum_policy: str = "stop"
    histories: dict[tuple[str, str], Element] = field(default_factory=dict)  # lrm_resource by node and id
    outdated_failures: list[Element] = field(default_factory=list)  # lrm_rsc_op whose parameters have changed since

    def node(self, name: str | None) -> Node | None:
        """Return the node with a name, ignoring case."""
        if not name:
            return None
        lower = name.lower()
        return next((node for node in self.nodes if node.name.lower() == lower), None)

    def resource(self, name: str | None) -> Resource | None:
        """Return the resource whose id or history id is `name`."""
        if name is None:
            return None
        return self.by_id.get(name) or self.by_history_id.get(name)

    @cached_property
    def outermost_by_name(self) -> dict[str | None, list[Resource]]:
        """The outermost resources, by the id and the configured id of each part.  Use only once the CIB is read."""
        by_name: dict[str | None, list[Resource]] = {}
        for top in self.resources:
            for name in {name for part in top.walk() for name in (part.id, part.element.attrib.get("id"))}:
                by_name.setdefault(name, []).append(top)
        return by_name

    def add_score_on_all_nodes(self, resource: Resource, score: int) -> None:
        """Add a score for a resource on all nodes."""
        for node in self.nodes:
            resource.add_score(node, score)
        if score <= -INFINITY:
            resource.assigned_to = None
