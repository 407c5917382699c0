"""The data types that explain a placement, and functions to build and walk chains of reasons."""

from enum import Enum
from typing import TYPE_CHECKING, NamedTuple

from ha_report.cluster.config.constraint_graph import MOVE_CONSTRAINT_PREFIXES
from ha_report.cluster.model.core import Evidence
from ha_report.common.translation import Phrase
from ha_report.placement.cib.values import INFINITY
from ha_report.results.step import Steps

if TYPE_CHECKING:
    from collections.abc import Iterator

    from ha_report.placement.assignment.assign import Assigner
    from ha_report.placement.assignment.blocked import Blocks
    from ha_report.placement.cluster_model import ClusterModel
    from ha_report.placement.model import Node, Resource

PROMOTION_BLOCKERS = ("not-to-be-promoted", "promotion-ban", "no-promotion-score", "ticket")  # kinds of reasons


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
    because: tuple[Reason, ...] = ()  # why this reason holds
    file: str | None = None  # the file of `line`, if it is not the CIB
    value: str | None = None  # of the attribute; of a capacity, the most that a node has, if even that is too little
    clause: str | None = None  # the same in fewer words, for the end of a headline
    steps: Steps = ()  # its remedy, which replaces those of the reasons that it causes
    proof: tuple[Evidence, ...] = ()  # the lines that `text` quotes; masking needs them
    wanted: str | None = None  # a value of the attribute with which its rule would decide the other way
    addition: str | None = None  # what `text` adds to `clause`, if that is little; empty: nothing


class PlacementAnswer(NamedTuple):
    """Whether a resource runs on a node, and why."""

    resource: str
    node: str
    verdict: NodeVerdict
    role: str | None  # in which it runs there: "Promoted", "Unpromoted"; None for one without roles
    stays: bool  # the cluster leaves it there, or starts it there
    reasons: tuple[Reason, ...]  # the first one would still hold without the others


class SchedulerResult(NamedTuple):
    """A cluster after the scheduler has assigned its resources."""

    cluster: ClusterModel
    assigner: Assigner
    blocks: Blocks  # what cannot start yet

    def score(self, resource: Resource, node: Node) -> int:
        """Return the score of a node for a primitive when the scheduler decided."""
        node_score = resource.node_scores.get(node.id)
        default = node_score.score if node_score is not None else -INFINITY
        return self.assigner.scores.get((resource, node.id), default)


def links_of(reason: Reason) -> Iterator[Reason]:
    """Yield a reason and, recursively, its causes."""
    yield reason
    for cause in reason.because:
        yield from links_of(cause)


def roots_of_reason(reason: Reason) -> Iterator[Reason]:
    """Yield the ends of a reason's chain."""
    return (link for link in links_of(reason) if not link.because)


def without_dependencies(reason: Reason) -> Iterator[Reason]:
    """Follow dependencies on other resources and yield the underlying reasons; rule conditions are not expanded."""
    if not reason.because or reason.kind in ("location", "promotion-ban", "opt-in"):
        yield reason
    else:
        yield from (root for cause in reason.because for root in without_dependencies(cause))


def ban_reason(constraint: str | None, resource: str, node: str, line: int | None) -> Reason:
    """Return that a location constraint bans a resource from a node; pcs may show it without its id."""
    words = {"id": constraint, "resource": resource, "node": node}
    if constraint is None:
        kind, text = "left-by-move", Phrase("A constraint bans {resource} from {node}", **words)
    elif constraint.startswith(MOVE_CONSTRAINT_PREFIXES):
        kind = "left-by-move"
        text = Phrase("The constraint {id} bans {resource} from {node}. A manual move or ban left it behind", **words)
    else:
        kind, text = "location", Phrase("The constraint {id} bans {resource} from {node}", **words)
    return Reason(kind, text, line, element=constraint, resource=resource, node=node)


def health_reason(resource: str, node: str, attribute: str | None, value: str | None, line: int | None) -> Reason:
    """Return that the health of a node keeps a resource away."""
    text = Phrase(
        "The health of {node} is {value} ({name})", node=node, value=value or "bad", name=attribute or "#health"
    )
    clause = Phrase("the health of {node} is {value}", node=node, value=value or "bad")
    addition = Phrase("The attribute is {name}.", name=attribute) if attribute else None
    return Reason(
        "health",
        text,
        line,
        resource=resource,
        node=node,
        name=attribute,
        value=value and str(value),
        clause=clause,
        addition=addition,
    )


def configured_id(resource: Resource) -> str:
    """Return a resource's id, without the instance number if it belongs to an anonymous clone."""
    return resource.id if resource.unique else resource.element.attrib["id"]


def format_score(score: int) -> str:
    """Return a score as a CIB writes it."""
    if score >= INFINITY:
        return "INFINITY"
    return "-INFINITY" if score <= -INFINITY else str(score)


def fill_placeholders(text: Phrase, **words: str) -> Phrase:
    """Return a template phrase with its placeholders filled in."""
    return Phrase(text.template or str(text), **words)
