"""A reason, and the answer for one resource and one node."""

from __future__ import annotations

from enum import Enum
from typing import TYPE_CHECKING, NamedTuple

from ha_report.incident.constraints import LEFT_BY_MOVES
from ha_report.placement.cib.values import INFINITY
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.placement.assignment.assign import Assigner
    from ha_report.placement.assignment.blocked import Blocks
    from ha_report.placement.cluster_model import Moment
    from ha_report.placement.model import Node, Resource


class NodeVerdict(Enum):
    """Whether a resource runs on a node."""

    RUNS = "runs"
    MAY_RUN = "may run"
    MAY_NOT_RUN = "may not run"
    UNKNOWN = "not known"


class Reason(NamedTuple):
    """Why a resource is not on a node, or why it stays on one."""

    kind: str  # "node-standby", "disabled", "location", ...
    text: str
    line: int | None = None  # of the element in the CIB that proves it
    element: str | None = None  # id of the constraint
    resource: str | None = None  # whose configuration or failures it is
    node: str | None = None
    name: str | None = None  # of the option, attribute or ticket
    because: tuple[Reason, ...] = ()  # why another resource is not where this one needs it
    file: str | None = None  # that has the line, if it is not the CIB


class Answer(NamedTuple):
    """Whether a resource runs on a node, and why."""

    resource: str
    node: str
    verdict: NodeVerdict
    role: str | None  # in which it runs there: "Promoted", "Unpromoted"; None for one without roles
    stays: bool  # the cluster leaves it there, or starts it there
    reasons: tuple[Reason, ...]  # the first one would still hold without the others


class Situation(NamedTuple):
    """A moment as the scheduler decided it."""

    moment: Moment
    assigner: Assigner
    blocks: Blocks  # what cannot start yet

    def score(self, resource: Resource, node: Node) -> int:
        """Return the score of a node for a primitive when the scheduler decided."""
        place = resource.places.get(node.id)
        return self.assigner.scores.get((resource, node.id), place.score if place is not None else -INFINITY)


def ban_reason(constraint: str | None, resource: str, node: str, line: int | None) -> Reason:
    """Return that a location constraint bans a resource from a node; pcs may show it without its id."""
    words = {"id": constraint, "resource": resource, "node": node}
    if constraint is None:
        kind, text = "left-by-move", Phrase("A constraint bans {resource} from {node}", **words)
    elif constraint.startswith(LEFT_BY_MOVES):
        kind = "left-by-move"
        text = Phrase("The constraint {id} bans {resource} from {node}. A manual move or ban left it behind", **words)
    else:
        kind, text = "location", Phrase("The constraint {id} bans {resource} from {node}", **words)
    return Reason(kind, text, line, constraint, resource, node)


def health_reason(resource: str, node: str, attribute: str | None, value: str | None, line: int | None) -> Reason:
    """Return that the health of a node keeps a resource away."""
    text = Phrase(
        "The health of {node} is {value} ({name})", node=node, value=value or "bad", name=attribute or "#health"
    )
    return Reason("health", text, line, resource=resource, node=node, name=attribute)


def shown_name(resource: Resource) -> str:
    """Return the id as it is configured, without the number of an instance that is like the others."""
    return resource.id if resource.unique else resource.element.attrib["id"]


def shown_score(score: int) -> str:
    """Return a score as a CIB writes it."""
    return "INFINITY" if score >= INFINITY else "-INFINITY" if score <= -INFINITY else str(score)


def with_words(text: Phrase, **words: str) -> Phrase:
    """Return a phrase of a table with its words filled in."""
    return Phrase(text.template or str(text), **words)
