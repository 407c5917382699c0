"""Why an instance of a promotable clone is not promoted on its node."""

from collections.abc import Callable, Iterator

from ha_report.cluster.config.constraint_graph import DRBD_CONSTRAINT_PREFIX, MOVE_CONSTRAINT_PREFIXES
from ha_report.cluster.model.core import base_name
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.placement.assignment.promotion import promotion_score
from ha_report.placement.cib.constraints import has_ticket
from ha_report.placement.cib.resources import role_of
from ha_report.placement.cib.values import INFINITY, line_of
from ha_report.placement.model import Node, Resource, Role, with_ancestors
from ha_report.placement.reasons.banned_from_node import rule_reasons
from ha_report.placement.reasons.dependencies import waiting_reason
from ha_report.placement.reasons.reason import Reason, SchedulerResult, configured_id, format_score
from ha_report.placement.settings import meta_attribute_owner


def promotion_reasons(
    placement: SchedulerResult, resource: Resource, node: Node, explain_all: Callable[[Resource], tuple[Reason, ...]]
) -> Iterator[Reason]:
    """Yield why an instance on a node is not promoted, the most lasting reason first."""
    name, target = configured_id(resource), resource.meta.get("target-role")
    if not resource.top.promotable or resource.next_role == Role.PROMOTED:
        return
    if role_of(target) == Role.UNPROMOTED:
        text = Phrase(
            "{resource} is configured not to be promoted (target-role={role})", resource=name, role=str(target)
        )
        ancestor = meta_attribute_owner(resource, "target-role")
        yield Reason("not-to-be-promoted", text, line_of(target), resource=ancestor, name="target-role")
    banned = list(_promotion_ban_reasons(placement, resource, node))
    yield from banned
    if resource in placement.blocks.promotions:
        yield waiting_reason(placement.blocks.promotions[resource], resource, explain_all)
    if not banned:  # a ban takes the score away, too
        yield from _promotion_score_reasons(resource, node)


def _promotion_ban_reasons(placement: SchedulerResult, resource: Resource, node: Node) -> Iterator[Reason]:
    for ancestor in with_ancestors(resource):
        for location in ancestor.locations:
            if location.role == Role.PROMOTED and location.scores.get(node.id, 0) <= -INFINITY:
                text = Phrase(
                    "The constraint {id} forbids promoting {resource} on {node}",
                    id=location.id,
                    resource=configured_id(ancestor),
                    node=node.name,
                )
                clause = Phrase("{id} forbids promotion on {node}", id=location.id, node=node.name)
                is_generated = location.id.startswith(MOVE_CONSTRAINT_PREFIXES) or location.id.startswith(
                    DRBD_CONSTRAINT_PREFIX
                )
                because = () if is_generated else rule_reasons(placement.cluster, location, node)
                ban = Reason(
                    "promotion-ban",
                    text,
                    location.line,
                    element=location.id,
                    resource=configured_id(ancestor),
                    node=node.name,
                )
                yield ban._replace(because=because, clause=clause)
        for ticket in ancestor.tickets:
            if ticket.role == Role.PROMOTED and not has_ticket(placement.cluster, ticket.ticket):
                text = Phrase(
                    "{resource} needs the ticket {ticket} to be promoted, and it is not active at this site",
                    resource=configured_id(ancestor),
                    ticket=ticket.ticket,
                )
                yield Reason("ticket", text, ticket.line, ticket.id, configured_id(ancestor), name=ticket.ticket)


def _promotion_score_reasons(resource: Resource, node: Node) -> Iterator[Reason]:
    name, clone = configured_id(resource), resource.top
    instances = [part for part in clone.walk() if not part.children and base_name(part.id) == base_name(resource.id)]
    promoted = [
        instance.assigned_to.name
        for instance in instances
        if instance.next_role == Role.PROMOTED and instance.assigned_to
    ]
    score = promotion_score(resource, node)
    if score is not None and score < 0:
        text = Phrase(
            "The agent of {resource} has set the promotion score of {node} to {score}, and the cluster promotes no instance"
            " with a negative one",
            resource=name,
            node=node.name,
            score=format_score(score),
        )
        line = line_of(node.attributes.get(f"master-{name}")) or clone.element.line
        clause = Phrase("its promotion score is {score} on {node}", score=format_score(score), node=node.name)
        yield Reason("no-promotion-score", text, line, resource=name, node=node.name, value=str(score), clause=clause)
    elif score is None:
        text = Phrase(
            "The agent of {resource} has not set a promotion score for {node} (attribute master-{resource}), so the cluster"
            " does not promote it there",
            resource=name,
            node=node.name,
        )
        clause = Phrase("its agent has set no promotion score on {node}", node=node.name)
        yield Reason("no-promotion-score", text, clone.element.line, resource=name, node=node.name, clause=clause)
    elif len(promoted) >= clone.promoted_max and promoted:
        text = Phrase.counted(
            "{clone} is limited to {count} promoted instance, and {nodes} has the higher promotion score",
            "{clone} is limited to {count} promoted instances, and {nodes} have higher promotion scores",
            clone.promoted_max,
            clone=clone.id,
            nodes=listed(promoted),
        )
        yield Reason("promoted-max", text, clone.element.line, resource=clone.id, name="promoted-max")
