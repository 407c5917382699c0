"""Answers for a resource and a node whether it runs there, and why."""

from collections.abc import Iterable, Iterator
from itertools import islice

from ha_report.incident.wording.phrases import listed
from ha_report.placement.assignment.blocked import StartBlocker
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.model import Node, Resource, ResourceKind, Role, holders
from ha_report.placement.reasons.dependencies import dependency_reasons, instance_limits, waiting_reason
from ha_report.placement.reasons.limits import capacity_reasons, limit_reasons
from ha_report.placement.reasons.nodes import node_reasons
from ha_report.placement.reasons.not_promoted import promotion_reasons
from ha_report.placement.reasons.preferences import negative_reasons, preference_reasons
from ha_report.placement.reasons.reason import NodeVerdict, PlacementAnswer, Reason, Situation, shown_name
from ha_report.placement.reasons.settings import setting_reasons
from ha_report.translation import Phrase

_DEEPEST = 6  # resources in a chain of which one needs the next
_LEAVE_ALONE = (
    "maintenance-mode",
    "resource-maintenance",
    "node-maintenance",
    "unmanaged",
    "stop-failed",
    "blocked-after-failure",
    "left-multiply-active",
)
_WITH_ROLES = {Role.PROMOTED: "Promoted", Role.UNPROMOTED: "Unpromoted"}


def units_of(moment_resources: Iterable[Resource], name: str) -> list[list[Resource]]:
    """Return what a name stands for: units of primitives that run on one node together.

    A clone has a unit for each instance, and a group is one unit of its members.
    """
    found = [part for resource in moment_resources for part in resource.walk() if _is_named(part, name)]
    bundles = {part.outermost for part in found if part.is_bundled and part.outermost.child in holders(part)}
    found = [part for part in found if part.outermost not in bundles] + list(bundles)
    outer = [part for part in found if not any(holder in found for holder in holders(part)[1:])]
    return [unit for resource in outer for unit in _units(resource)]


def _is_named(resource: Resource, name: str) -> bool:
    return resource.id == name or (not resource.unique and resource.element.attrib.get("id") == name)


def _units(resource: Resource) -> list[list[Resource]]:
    if resource.kind == ResourceKind.PRIMITIVE:
        return [[resource]]
    if resource.kind == ResourceKind.GROUP:
        return [resource.children] if resource.children else []
    if resource.kind == ResourceKind.BUNDLE:
        return [[replica.container] for replica in resource.replicas]
    return [unit for inner in resource.children for unit in _units(inner)]


class Explainer:
    """Explains one situation."""

    def __init__(self, situation: Situation) -> None:
        """Prepare for one situation."""
        self._situation = situation
        self._known: dict[tuple[Resource, str], tuple[Reason, ...]] = {}
        self._open: list[tuple[Resource, str]] = []  # what is being explained: a circle ends there

    def answers(self, name: str) -> list[PlacementAnswer]:
        """Return the answer for a resource on each node where it may be."""
        units = units_of(self._situation.moment.resources, name)
        units = [unit for unit in units if not unit[0].removed or unit[0].active_on]
        nodes = [node for node in self._situation.moment.nodes if _concerns(units, node)]
        return [self.answer(name, units, node) for node in nodes if units]

    def answer(self, name: str, units: list[list[Resource]], node: Node) -> PlacementAnswer:
        """Return the answer for the units of a resource on one node."""
        here = next((unit for unit in units if all(node in member.active_on for member in unit)), None)
        goes = next((unit for unit in units if self._goes_to(unit, node)), None)
        if here is not None:
            verdict = NodeVerdict.RUNS if node.online and not node.unclean else NodeVerdict.UNKNOWN
            left_alone = self._why_left_alone(here, node)
            stays = goes is not None or not any(member.managed for member in here)
            reasons = left_alone + self._why_unpromoted(here, node) if stays else self._why_leaving(here, node)
            return PlacementAnswer(name, node.name, verdict, _role(here), stays, reasons)
        if goes is not None:
            text = Phrase("The cluster is about to start {resource} on {node}", resource=name, node=node.name)
            starts = Reason("starts", text, name="requires" if goes[0].needs_fencing else None)
            return PlacementAnswer(name, node.name, NodeVerdict.MAY_RUN, None, stays=True, reasons=(starts,))
        unit = max(units, key=lambda candidate: min(self._situation.score(member, node) for member in candidate))
        if self._may_run(unit, node):
            return PlacementAnswer(
                name, node.name, NodeVerdict.MAY_RUN, None, stays=False, reasons=self._why_elsewhere(unit, node)
            )
        return PlacementAnswer(
            name, node.name, NodeVerdict.MAY_NOT_RUN, None, stays=False, reasons=self.why_not(unit, node)
        )

    def _why_left_alone(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        """Return why the cluster does nothing with what runs on a node."""
        if all(member.managed for member in unit):
            return ()
        return tuple(reason for reason in _distinct(self._lasting(unit, node)) if reason.kind in _LEAVE_ALONE)

    def _why_leaving(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        """Return why a unit is taken from a node where it runs."""
        first = unit[0]
        target = first.assigned_to
        is_moved = first.managed and first.next_role != Role.STOPPED and first.migration_target is None
        if len(first.active_on) < 2 or target is None or not is_moved:  # noqa: PLR2004
            return self.why_not(unit, node)
        text = Phrase(
            "{resource} runs on {nodes} at once, but is allowed on only one node. The cluster leaves it on {node}",
            resource=shown_name(first),
            nodes=listed(host.name for host in first.active_on),
            node=target.name,
        )
        reason = Reason("runs-twice", text, first.element.line, resource=shown_name(first), node=node.name)
        return (reason, *self.why_not(unit, node))

    def _why_unpromoted(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        found: list[Reason] = []
        for inner in (member.inside for member in unit):
            place = (inner.assigned_to if inner.is_bundled else None) or node  # the inside of its container
            found += promotion_reasons(self._situation, inner, place, self._explain_all)
        return tuple(_distinct(found))

    def _may_run(self, unit: list[Resource], node: Node) -> bool:
        blocks = self._situation.blocks.starts
        return node.is_available and all(
            self._situation.score(member, node) >= 0
            and member.managed
            and member not in blocks
            and member.next_role != Role.STOPPED
            and not any(capacity_reasons(self._situation.moment, member, node))
            for member in unit
        )

    def _goes_to(self, unit: list[Resource], node: Node) -> bool:
        return all(
            member.assigned_to is node
            and member.next_role != Role.STOPPED
            and member not in self._situation.blocks.starts
            for member in unit
        )

    def why_not(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        """Return why a unit may not be on a node, the reason that would still hold without the others first."""
        key = unit[0], node.id
        self._open.append(key)
        found = list(_distinct([*self._lasting(unit, node), *self._passing(unit, node)]))
        self._open.pop()
        known = {str(reason.text) for reason in found}
        new = [
            reason
            for reason in found
            if not reason.because or any(str(cause.text) not in known for cause in reason.because)
        ]
        return tuple(new or found) or self._why_elsewhere(unit, node)

    def _why_elsewhere(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        """Return why a unit is not on a node on which it may be."""
        first = next((member for member in unit if member.assigned_to is not None), unit[0])
        chosen, score = first.assigned_to, self._situation.score(first, node)
        if chosen is not None and chosen is not node and node.is_available and score >= 0:
            limits = [reason for reason in instance_limits(first, node) if reason.kind == "clone-max"]
            return tuple(_distinct([*limits, *preference_reasons(self._situation, first, chosen, node)]))
        if -INFINITY < score < 0 and (found := tuple(_distinct(negative_reasons(first, node)))):
            return found
        text = Phrase(
            "The cluster gives {node} the score {score} for {resource}. The reason is not known",
            node=node.name,
            score="-INFINITY" if score <= -INFINITY else str(score),
            resource=shown_name(first),
        )
        return (Reason("unexplained", text, first.element.line, resource=shown_name(first), node=node.name),)

    def _lasting(self, unit: list[Resource], node: Node) -> tuple[Reason, ...]:
        """Return the reasons that hold whatever other resources do."""
        key = unit[0], node.id
        if key not in self._known:
            moment = self._situation.moment
            found = [reason for member in unit for reason in setting_reasons(moment, member)]
            found += node_reasons(moment, node)
            found += [
                reason for member in self._together(unit) for reason in limit_reasons(self._situation, member, node)
            ]
            self._known[key] = tuple(found)
        return self._known[key]

    def _passing(self, unit: list[Resource], node: Node) -> Iterator[Reason]:
        """Yield the reasons that lie in other resources."""
        blocks, together = self._situation.blocks.starts, self._together(unit)
        for member in unit:
            if member in blocks and blocks[member].other not in unit:
                yield waiting_reason(blocks[member], member, self._explain_all)
        for member in together:
            yield from dependency_reasons(self._situation, member, node, together, self._explain)
        yield from self._with_group(unit[0], node)

    def _with_group(self, resource: Resource, node: Node) -> Iterator[Reason]:
        """Yield that a member of a group waits for the one before it, or goes where the others are."""
        group = resource.parent
        if group is None or group.kind != ResourceKind.GROUP or group.children[0] is resource:
            return
        before = group.children[: group.children.index(resource)]
        blocks = self._situation.blocks.starts
        down = next((member for member in before if member.assigned_to is None or member in blocks), None)
        first = before[0]
        if down is not None and group.ordered:
            yield waiting_reason(StartBlocker("group", down, line=down.element.line), resource, self._explain_all)
        elif group.colocated and first.assigned_to is not None and first.assigned_to is not node:
            text = Phrase(
                "{resource} runs with the rest of {group}, which is assigned to {node}",
                resource=shown_name(resource),
                group=shown_name(group),
                node=first.assigned_to.name,
            )
            is_choice = node.is_available and self._situation.score(first, node) >= 0
            because = tuple(preference_reasons(self._situation, first, first.assigned_to, node)) if is_choice else ()
            name = shown_name(group)
            yield Reason("with-group", text, group.element.line, resource=name, node=node.name, because=because)

    def _together(self, unit: list[Resource]) -> list[Resource]:
        """Return a unit, and the other members of its group, which have to run on the same node."""
        parent = unit[0].parent
        if parent is None or parent.kind != ResourceKind.GROUP or not parent.colocated:
            return unit
        return [*unit, *(member for member in parent.children if member not in unit)]

    def _explain(self, resource: Resource, node: Node) -> tuple[Reason, ...]:
        """Return why another resource is not on a node; nothing for one that is being explained already.

        Of reasons that lie in other resources only the first is followed, so that a chain stays a chain.
        """
        units = _units(resource)
        unit = next(
            (candidate for candidate in units if all(node in member.nodes() for member in candidate)),
            units[0] if units else None,
        )
        if unit is None or (unit[0], node.id) in self._open or len(self._open) >= _DEEPEST:
            return ()
        self._open.append((unit[0], node.id))
        try:
            found = self._lasting(unit, node) or tuple(islice(self._passing(unit, node), 1))
            if all(node in member.nodes() for member in unit):
                return self._why_unpromoted(unit, node)[:1]
            return found or tuple(reason for reason in self._why_elsewhere(unit, node) if reason.kind != "unexplained")
        finally:
            self._open.pop()

    def _explain_all(self, resource: Resource) -> tuple[Reason, ...]:
        """Return why a resource runs on no node."""
        units = _units(resource)
        if not units:
            return ()
        first = units[0][0]
        everywhere = tuple(_distinct(setting_reasons(self._situation.moment, first)))
        if everywhere or first in self._situation.blocks.starts:
            key = resource, ""
            if everywhere or key in self._open or len(self._open) >= _DEEPEST:
                return everywhere
            self._open.append(key)
            try:
                return (waiting_reason(self._situation.blocks.starts[first], first, self._explain_all),)
            finally:
                self._open.pop()
        nodes = [node for node in self._situation.moment.nodes if _concerns(units, node)]
        return tuple(reason for node in nodes for reason in self._explain(resource, node)[:1])


def _concerns(units: list[list[Resource]], node: Node) -> bool:
    """Return whether a node can matter for a resource: the inside of containers only does for what runs there."""
    return not node.is_in_bundle or any(
        node in member.active_on or (node.id in member.places and member.places[node.id].score > -INFINITY)
        for unit in units
        for member in unit
    )


def _role(unit: list[Resource]) -> str | None:
    return _WITH_ROLES.get(max((member.inside.role for member in unit), default=Role.UNKNOWN))


def _distinct(reasons: Iterable[Reason]) -> Iterator[Reason]:
    seen: set[tuple[str, str]] = set()
    for reason in reasons:
        key = reason.kind, str(reason.text)
        if key not in seen:
            seen.add(key)
            yield reason
