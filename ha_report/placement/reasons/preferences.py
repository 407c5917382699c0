"""Why a resource goes to one node and not to another on which it may run, too."""

from collections.abc import Iterator

from ha_report.common.translation import Phrase
from ha_report.placement.assignment.colocation_lists import this_with, with_this
from ha_report.placement.cib.values import INFINITY, line_of
from ha_report.placement.model import Colocation, Location, Node, Resource, ResourceKind
from ha_report.placement.reasons.banned_from_node import bad_health_reason, locations_of
from ha_report.placement.reasons.reason import Reason, SchedulerResult, configured_id, format_score


def preference_reasons(placement: SchedulerResult, resource: Resource, chosen: Node, node: Node) -> Iterator[Reason]:
    """Yield why `chosen` was preferred to `node`, the largest score first."""
    node_total, chosen_total = placement.score(resource, node), placement.score(resource, chosen)
    scored_reasons = [
        *_stickiness_preferences(resource, chosen),
        *_location_preferences(resource, chosen, node),
        *_colocation_preferences(resource, chosen),
    ]
    scored_reasons.sort(key=lambda pair: -abs(pair[0]))
    if chosen_total > node_total and scored_reasons:
        yield from (reason for _, reason in scored_reasons)
    elif chosen_total > node_total:
        text = Phrase(
            "{chosen} has the higher score for {resource}: {there}, and {node} has {here}. The reason is not known",
            chosen=chosen.name,
            resource=configured_id(resource),
            there=format_score(chosen_total),
            node=node.name,
            here=format_score(node_total),
        )
        yield Reason("score", text, resource.element.line, resource=configured_id(resource), node=chosen.name)
    else:
        yield _tie_break_reason(placement, resource, chosen, node)


def _tie_break_reason(placement: SchedulerResult, resource: Resource, chosen: Node, node: Node) -> Reason:
    """Return what decided between two nodes with the same score."""
    loads = placement.assigner.loads.get(resource, {})
    words = {"resource": configured_id(resource), "chosen": chosen.name, "node": node.name}
    if loads.get(chosen.id, 0) < loads.get(node.id, 0):
        text = Phrase(
            "Both nodes have the same score for {resource}. {chosen} had fewer resources than {node}", **words
        )
    elif resource.current_node is chosen:
        text = Phrase("{resource} already runs on {chosen}, and {node} does not score higher", **words)
    else:
        text = Phrase(
            "Both nodes have the same score for {resource}. The cluster chose {chosen}, the first by name", **words
        )
    return Reason("equal", text, resource.element.line, resource=words["resource"], node=chosen.name)


def negative_score_reasons(resource: Resource, node: Node) -> Iterator[Reason]:
    """Yield what gives a node a negative score, which keeps a resource away without a ban."""
    for ancestor, location, score in locations_of(resource, node):
        if score < 0:
            yield _negative_location_reason(location, ancestor, node, score)
    for colocation, other in _colocation_partners(resource):
        if colocation.score < 0 and node in other.nodes():
            text = Phrase(
                "{resource} avoids the node of {other} (score {score})",
                resource=configured_id(resource),
                other=configured_id(other),
                score=format_score(colocation.score),
            )
            yield Reason(
                "apart", text, colocation.line, element=colocation.id, resource=configured_id(other), node=node.name
            )


def _colocation_partners(resource: Resource) -> list[tuple[Colocation, Resource]]:
    """Return the colocations that concern a resource, each with the other resource."""
    return [(colocation, colocation.primary) for colocation in this_with(resource)] + [
        (colocation, colocation.dependent) for colocation in with_this(resource)
    ]


def _negative_location_reason(location: Location, ancestor: Resource, node: Node, score: int) -> Reason:
    if location.id == "node-health":
        return bad_health_reason(node, configured_id(ancestor))
    text = Phrase(
        "The constraint {id} counts against {node} for {resource} (score {score})",
        id=location.id,
        node=node.name,
        resource=configured_id(ancestor),
        score=format_score(score),
    )
    return Reason("avoids", text, location.line, element=location.id, resource=configured_id(ancestor), node=node.name)


def _stickiness_preferences(resource: Resource, chosen: Node) -> Iterator[tuple[int, Reason]]:
    if resource.active_on == [chosen] and resource.stickiness > 0 and resource.managed:
        text = Phrase(
            "{resource} runs on {chosen}, and its resource-stickiness of {score} keeps it there",
            resource=configured_id(resource),
            chosen=chosen.name,
            score=format_score(resource.stickiness),
        )
        line = line_of(resource.meta.get("resource-stickiness"))
        yield resource.stickiness, Reason("stickiness", text, line, resource=configured_id(resource), node=chosen.name)


def _location_preferences(resource: Resource, chosen: Node, node: Node) -> Iterator[tuple[int, Reason]]:
    group = resource.parent
    members = group.children if group is not None and group.kind == ResourceKind.GROUP else [resource]
    for member in members:
        for ancestor, location, score in locations_of(member, chosen):
            other = location.scores.get(node.id, 0)
            applies = ancestor == member or (member is members[0] and ancestor == group)
            if score > other and applies:
                text = Phrase(
                    "The constraint {id} prefers {chosen} for {resource} (score {score})",
                    id=location.id,
                    chosen=chosen.name,
                    resource=configured_id(ancestor),
                    score=format_score(score),
                )
                reason = Reason(
                    "prefers",
                    text,
                    location.line,
                    element=location.id,
                    resource=configured_id(ancestor),
                    node=chosen.name,
                )
                yield score - other, reason
        for ancestor, location, score in locations_of(member, node):
            if score < 0 and chosen.id not in location.scores:
                yield -score, _negative_location_reason(location, ancestor, node, score)


def _colocation_preferences(resource: Resource, chosen: Node) -> Iterator[tuple[int, Reason]]:
    for colocation, other in _colocation_partners(resource):
        if 0 < colocation.score < INFINITY and chosen in other.nodes():
            text = Phrase(
                "{resource} prefers the node of {other} (score {score})",
                resource=configured_id(resource),
                other=configured_id(other),
                score=format_score(colocation.score),
            )
            yield (
                colocation.score,
                Reason(
                    "near",
                    text,
                    colocation.line,
                    element=colocation.id,
                    resource=configured_id(other),
                    node=chosen.name,
                ),
            )
