"""Answers for a resource and a node whether it runs there, and why."""

from collections.abc import Iterable, Iterator
from itertools import islice

from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.placement.assignment.blocked import StartBlocker
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.model import Node, Resource, ResourceKind, Role, with_ancestors
from ha_report.placement.reasons.banned_from_node import capacity_reasons, node_ban_reasons
from ha_report.placement.reasons.dependencies import dependency_reasons, instance_limit_reasons, waiting_reason
from ha_report.placement.reasons.nodes import node_reasons
from ha_report.placement.reasons.not_promoted import promotion_reasons
from ha_report.placement.reasons.preferences import negative_score_reasons, preference_reasons
from ha_report.placement.reasons.reason import NodeVerdict, PlacementAnswer, Reason, SchedulerResult, configured_id
from ha_report.placement.reasons.stopped_everywhere import setting_reasons

_MAX_DEPTH = 6  # of a chain of dependencies
_UNMANAGED_KINDS = (
    "maintenance-mode",
    "resource-maintenance",
    "node-maintenance",
    "unmanaged",
    "stop-failed",
    "blocked-after-failure",
    "left-multiply-active",
)
_ROLE_NAMES = {Role.PROMOTED: "Promoted", Role.UNPROMOTED: "Unpromoted"}


def units_of(resources: Iterable[Resource], name: str) -> list[list[Resource]]:
    """Return the "units" of the resource `name`: lists of primitives that run together on one node.

    A clone has a unit for each instance, and a group is one unit of its members.
    """
    matching = [part for resource in resources for part in resource.walk() if _is_named(part, name)]
    bundles = {part.outermost for part in matching if part.is_bundled and part.outermost.child in with_ancestors(part)}
    matching = [part for part in matching if part.outermost not in bundles] + list(bundles)
    outer = [part for part in matching if not any(ancestor in matching for ancestor in with_ancestors(part)[1:])]
    return [*_units(resource) for resource in outer]


def _is_named(resource: Resource, name: str) -> bool:
    return resource.id == name or (not resource.unique and resource.element.attrib.get("id") == name)


def _units(resource: Resource) -> list[list[Resource]]:
    if resource.kind == ResourceKind.PRIMITIVE:
        return [[resource]]
    if resource.kind == ResourceKind.GROUP:
        return [resource.children] if resource.children else []
    if resource.kind == ResourceKind.BUNDLE:
        return [[replica.container] for replica in resource.replicas]
    return [*_units(inner) for inner in resource.children]


class Explainer:
    """Explains the scheduler's placement of resources."""

    def __init__(self, placement: SchedulerResult) -> None:
        """Create an explainer for one result of the scheduler."""
        self._placement = placement
        self._cached_reasons: dict[tuple[Resource, str], tuple[Reason, ...]] = {}
        self._in_progress: list[tuple[Resource, str]] = []  # guards against cycles

    def answers(self, name: str) -> list[PlacementAnswer]:
        """Return the answer for a resource on each node where it may be."""
        units = units_of(self._placement.cluster.outermost_by_name.get(name, ()), name)
        units = [unit for unit in units if not unit[0].removed or unit[0].active_on]
        nodes = [node for node in self._placement.cluster.nodes if _is_relevant_node(units, node)]
        return [self.answer(name, units, node) for node in nodes if units]

    def answer(self, name: str, units: list[list[Resource]], node: Node) -> PlacementAnswer:
        """Return the answer for the units of a resource on one node."""
        active_unit = next((unit for unit in units if all(node in member.active_on for member in unit)), None)
        assigned_unit = next((unit for unit in units if self._will_run_on(unit, node)), None)
        if active_unit is not None:
            verdict = NodeVerdict.RUNS if node.online and not node.unclean else NodeVerdict.UNKNOWN
            unmanaged = self._why_unmanaged(active_unit, node)
            stays = assigned_unit is not None or not any(member.managed for member in active_unit)
            reasons = (
                unmanaged + self._why_unpromoted(active_unit, node) if stays else self._why_leaving(active_unit, node)
            )
            return PlacementAnswer(
                resource=name,
                node=node.name,
                verdict=verdict,
                role=_role_name(active_unit),
                stays=stays,
                reasons=reasons,
            )
        if assigned_unit is not None:
            text = Phrase("The cluster is about to start {resource} on {node}", resource=name, node=node.name)
            starts = Reason("starts", text, name="requires" if assigned_unit[0].needs_fencing else None)
            return PlacementAnswer(name, node.name, NodeVerdict.MAY_RUN, None, stays=True, reasons=(starts,))
        unit = max(units, key=lambda candidate: min(self._placement.score(member, node) for member in candidate))
        if self._may_run(unit, node):
            return PlacementAnswer(
                name, node.name, NodeVerdict.MAY_RUN, None, stays=False, reasons=self._why_elsewhere(unit, node)
            )
        return PlacementAnswer(
            name, node.name, NodeVerdict.MAY_NOT_RUN, None, stays=False, reasons=self.why_not(unit, node)
        )

    def _why_unmanaged(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        """Return why the cluster does nothing with what runs on a node."""
        if all(member.managed for member in unit):
            return ()
        return tuple(
            reason for reason in _distinct(self._direct_reasons(unit, node)) if reason.kind in _UNMANAGED_KINDS
        )

    def _why_leaving(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        """Return why a unit is taken from a node where it runs."""
        first = unit[0]
        target = first.assigned_to
        is_moved = first.managed and first.next_role != Role.STOPPED and first.migration_target is None
        if len(first.active_on) < 2 or target is None or not is_moved:  # noqa: PLR2004
            return self.why_not(unit, node)
        text = Phrase(
            "{resource} runs on {nodes} at once, but is allowed on only one node. The cluster leaves it on {node}",
            resource=configured_id(first),
            nodes=listed(host.name for host in first.active_on),
            node=target.name,
        )
        reason = Reason("runs-twice", text, first.element.line, resource=configured_id(first), node=node.name)
        return (reason, *self.why_not(unit, node))

    def _why_unpromoted(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        reasons: list[Reason] = []
        for inner in (member.contained_or_self for member in unit):
            inner_node = node
            if inner.is_bundled and inner.assigned_to:
                inner_node = inner.assigned_to  # the inside of its container
            reasons += promotion_reasons(self._placement, inner, inner_node, self._why_stopped_everywhere)
        return tuple(_distinct(reasons))

    def _may_run(self, unit: list[Resource], node: Node) -> bool:
        blocks = self._placement.blocks.starts
        return node.is_available and all(
            self._placement.score(member, node) >= 0
            and member.managed
            and member not in blocks
            and member.next_role != Role.STOPPED
            and not any(capacity_reasons(self._placement.cluster, member, node))
            for member in unit
        )

    def _will_run_on(self, unit: list[Resource], node: Node) -> bool:
        return all(
            member.assigned_to is node
            and member.next_role != Role.STOPPED
            and member not in self._placement.blocks.starts
            for member in unit
        )

    def why_not(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        """Return why a unit may not run on a node; reasons that are independent of other resources come first."""
        key = unit[0], node.id
        self._in_progress.append(key)
        reasons = list(_distinct([*self._direct_reasons(unit, node), *self._dependency_reasons(unit, node)]))
        self._in_progress.pop()
        reason_texts = {str(reason.text) for reason in reasons}
        informative = [
            reason
            for reason in reasons
            if not reason.because or any(str(cause.text) not in reason_texts for cause in reason.because)
        ]
        return tuple(informative or reasons) or self._why_elsewhere(unit, node)

    def _why_elsewhere(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        """Return why a unit is not on a node on which it may be."""
        first = next((member for member in unit if member.assigned_to is not None), unit[0])
        chosen, score = first.assigned_to, self._placement.score(first, node)
        if chosen is not None and chosen is not node and node.is_available and score >= 0:
            limits = [reason for reason in instance_limit_reasons(first, node) if reason.kind == "clone-max"]
            return tuple(_distinct([*limits, *preference_reasons(self._placement, first, chosen, node)]))
        if -INFINITY < score < 0 and (reasons := tuple(_distinct(negative_score_reasons(first, node)))):
            return reasons
        text = Phrase(
            "The cluster gives {node} the score {score} for {resource}. The reason is not known",
            node=node.name,
            score="-INFINITY" if score <= -INFINITY else str(score),
            resource=configured_id(first),
        )
        return (Reason("unexplained", text, first.element.line, resource=configured_id(first), node=node.name),)

    def _direct_reasons(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        """Return the reasons that hold whatever other resources do."""
        key = unit[0], node.id
        if key not in self._cached_reasons:
            cluster = self._placement.cluster
            reasons = [*setting_reasons(cluster, member) for member in unit]
            reasons += node_reasons(cluster, node)
            reasons += [*node_ban_reasons(self._placement, member, node) for member in self._with_group_members(unit)]
            self._cached_reasons[key] = tuple(reasons)
        return self._cached_reasons[key]

    def _dependency_reasons(self, unit: list[Resource], node: Node) -> Iterator[Reason]:
        """Yield the reasons that are caused by other resources."""
        blocks, group_members = self._placement.blocks.starts, self._with_group_members(unit)
        for member in unit:
            if member in blocks and blocks[member].other not in unit:
                yield waiting_reason(blocks[member], member, self._why_stopped_everywhere)
        for member in group_members:
            yield from dependency_reasons(self._placement, member, node, group_members, self._explain_dependency)
        yield from self._group_reasons(unit[0], node)

    def _group_reasons(self, resource: Resource, node: Node) -> Iterator[Reason]:
        """Yield that a member of a group waits for the one before it, or goes where the others are."""
        group = resource.parent
        if group is None or group.kind != ResourceKind.GROUP or group.children[0] is resource:
            return
        before = group.children[: group.children.index(resource)]
        blocks = self._placement.blocks.starts
        down = next((member for member in before if member.assigned_to is None or member in blocks), None)
        first = before[0]
        if down is not None and group.ordered:
            yield waiting_reason(
                StartBlocker("group", down, line=down.element.line), resource, self._why_stopped_everywhere
            )
        elif group.colocated and first.assigned_to is not None and first.assigned_to is not node:
            text = Phrase(
                "{resource} runs with the rest of {group}, which is assigned to {node}",
                resource=configured_id(resource),
                group=configured_id(group),
                node=first.assigned_to.name,
            )
            is_node_allowed = node.is_available and self._placement.score(first, node) >= 0
            because = (
                tuple(preference_reasons(self._placement, first, first.assigned_to, node)) if is_node_allowed else ()
            )
            name = configured_id(group)
            yield Reason("with-group", text, group.element.line, resource=name, node=node.name, because=because)

    def _with_group_members(self, unit: list[Resource]) -> list[Resource]:
        """Return a unit, and the other members of its group, which have to run on the same node."""
        parent = unit[0].parent
        if parent is None or parent.kind != ResourceKind.GROUP or not parent.colocated:
            return unit
        return [*unit, *(member for member in parent.children if member not in unit)]

    def _explain_dependency(self, resource: Resource, node: Node) -> tuple[Reason, ...]:
        """Return why another resource is not on a node; nothing for one that is being explained already.

        Only the first dependency is followed, so that the explanation does not branch.
        """
        units = _units(resource)
        first_unit = units[0] if units else None
        unit = next(
            (candidate for candidate in units if all(node in member.nodes() for member in candidate)), first_unit
        )
        if unit is None or (unit[0], node.id) in self._in_progress or len(self._in_progress) >= _MAX_DEPTH:
            return ()
        self._in_progress.append((unit[0], node.id))
        try:
            reasons = self._direct_reasons(unit, node) or tuple(islice(self._dependency_reasons(unit, node), 1))
            if all(node in member.nodes() for member in unit):
                return self._why_unpromoted(unit, node)[:1]
            return reasons or tuple(
                reason for reason in self._why_elsewhere(unit, node) if reason.kind != "unexplained"
            )
        finally:
            self._in_progress.pop()

    def _why_stopped_everywhere(self, resource: Resource) -> tuple[Reason, ...]:
        """Return why a resource runs on no node."""
        units = _units(resource)
        if not units:
            return ()
        first = units[0][0]
        everywhere = tuple(_distinct(setting_reasons(self._placement.cluster, first)))
        if everywhere or first in self._placement.blocks.starts:
            key = resource, ""
            if everywhere or key in self._in_progress or len(self._in_progress) >= _MAX_DEPTH:
                return everywhere
            self._in_progress.append(key)
            try:
                return (waiting_reason(self._placement.blocks.starts[first], first, self._why_stopped_everywhere),)
            finally:
                self._in_progress.pop()
        nodes = [node for node in self._placement.cluster.nodes if _is_relevant_node(units, node)]
        return tuple(reason for node in nodes for reason in self._explain_dependency(resource, node)[:1])


def _is_relevant_node(units: list[list[Resource]], node: Node) -> bool:
    """Return whether a node is relevant to a resource; a bundle node is relevant only to what can run in it."""
    return not node.is_in_bundle or any(
        node in member.active_on or (node.id in member.node_scores and member.node_scores[node.id].score > -INFINITY)
        for unit in units
        for member in unit
    )


def _role_name(unit: list[Resource]) -> str | None:
    return _ROLE_NAMES.get(max((member.contained_or_self.role for member in unit), default=Role.UNKNOWN))


def _distinct(reasons: Iterable[Reason]) -> Iterator[Reason]:
    seen: set[tuple[str, str]] = set()
    for reason in reasons:
        key = reason.kind, str(reason.text)
        if key not in seen:
            seen.add(key)
            yield reason
