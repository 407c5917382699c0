"""Finds why resources can run nowhere, from the newest CIB or else from a pasted status and configuration.

A failure explains why a resource stopped.  These reasons explain why it stays down, which can be something else.
"""

from collections.abc import Iterable
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Evidence, Source
from ha_report.diagnosis.reason_chain.changes import CHANGE
from ha_report.diagnosis.reason_chain.origins import unconnected_remote_reasons, with_origins
from ha_report.diagnosis.reason_chain.remedies import constraint_removal, is_after_failure, remedies
from ha_report.incidents.present_state import present_state
from ha_report.placement.cib_at_time import latest_answers, latest_evaluation
from ha_report.placement.reasons.for_all_nodes import merge_across_nodes
from ha_report.placement.reasons.reason import (
    PROMOTION_BLOCKERS,
    NodeVerdict,
    PlacementAnswer,
    Reason,
    links_of,
    without_dependencies,
)
from ha_report.placement.reasons.without_cib import hidden_banned_resources, reasons_without_cib
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import StepKind, Steps

_MAX_RESOURCES = 100  # limits the cost: explaining one resource visits all others
_MAX_LINKS = 6  # links of a chain that one finding shows
MAX_REASONS = 4  # in one finding
BAN_KINDS = ("left-by-move", "location", "fail-count")
_EXPLICIT_KINDS = (*BAN_KINDS, "health")  # the files state these; the others follow from the scheduler's calculation


class Obstacles(NamedTuple):
    """The reasons that keep a resource off every node."""

    file: str
    roots: tuple[Reason, ...]  # the distinct reasons of all nodes, with their causes; absent nodes last
    is_after_failure: bool  # a failure of the resource, or of one that it needs, is among the reasons
    links: tuple[Reason, ...] = ()  # the dependencies that lead from the resource to the roots

    def sources(self, reasons: Iterable[Reason]) -> list[Source]:
        """Return the lines that prove `reasons`."""
        return [Source(reason.file or self.file, reason.line) for reason in reasons if reason.line]

    def parts(self, data: ClusterData, why: str = "", told: Reason | None = None) -> tuple[Part, ...]:
        """Return a part with evidence for each reason that the clause `why` does not already give.

        `told` is the reason whose clause is in the headline.  Only its part gets the reason's `addition`.
        """
        chain = merge_across_nodes((*self.links, *(link for root in self.roots for link in links_of(root))))
        causes = [link for link in chain if link.kind != CHANGE and link.text not in why][:_MAX_LINKS]
        changes = [link for link in chain if link.kind == CHANGE][:MAX_REASONS]
        return tuple(
            Part(
                aspect,
                link.text + ".",
                quotes(data, self.sources([link])),
                is_trigger=link.kind == CHANGE,
                addition=link.addition if link == told else None,
            )
            for aspect, links in ((Aspect.CAUSE, causes), (Aspect.CHANGED, changes))
            for link in links
        )

    def proof(self, data: ClusterData) -> tuple[Evidence, ...]:
        """Return the lines of the chain."""
        chain = merge_across_nodes(link for root in self.roots[:MAX_REASONS] for link in links_of(root))
        return quotes(data, self.sources((*chain, *self.links)))

    def remedy(self, data: ClusterData) -> Steps:
        """Return the steps that remove the reasons.  A configured constraint goes only if nothing else would help."""
        # Reasons that are by design are left alone, unless all others are states of nodes that nothing can change.
        roots = [root for root in self.roots if not is_by_design(root)]
        if all(is_node_state(root) and not remedies(data, root) for root in roots):
            roots = [*self.roots]
        steps = tuple(dict.fromkeys(step for root in roots[:MAX_REASONS] for step in remedies(data, root)))
        removals = [*dict.fromkeys(filter(None, (constraint_removal(data, root) for root in roots[:MAX_REASONS])))]
        if removals and all(step.kind is StepKind.SEARCH for step in steps):
            first, *others = removals
            return (first.or_else(*others),)
        return steps


@per_cluster
def outage_chains(data: ClusterData) -> dict[str, list[Reason]]:
    """Map each resource with an outage to all its reasons and their causes in the newest CIB."""
    chains = {}
    for name in sorted(present_state(data).unintended_outages)[:_MAX_RESOURCES]:
        main_reasons = (reason for answer in latest_answers(data, name) for reason in answer.reasons[:1])
        chains[name] = [*links_of(with_origins(data, reason)) for reason in main_reasons]
    return chains


@per_cluster
def obstacles(data: ClusterData) -> dict[str, Obstacles]:
    """Return the stopped resources that the cluster may start on no node, with the reasons."""
    present = present_state(data)
    stopped = [name for name in present.stopped if present.is_down(name) is not False]
    by_resource = {}
    for name in [*stopped, *hidden_banned_resources(data)][:_MAX_RESOURCES]:
        answers = latest_answers(data, name)
        if answers and all(answer.verdict == NodeVerdict.MAY_NOT_RUN and answer.reasons for answer in answers):
            by_resource[name] = _obstacles_from(data, answers)
        elif unconnected := list(unconnected_remote_reasons(data, answers)):
            by_resource[name] = Obstacles("", tuple(unconnected), is_after_failure=False)
        elif status_reasons := reasons_without_cib(data, name):
            roots = tuple(with_origins(data, reason) for reason in status_reasons)
            by_resource[name] = Obstacles("", roots, any(map(is_after_failure, status_reasons)))
    return by_resource


def promotion_obstacles(data: ClusterData, name: str) -> Obstacles | None:
    """Return why no running instance may be promoted, and why the resource runs on no other node.

    Return None if no instance runs, or if any may be promoted.
    """
    answers = [answer for answer in latest_answers(data, name) if answer.reasons or answer.verdict == NodeVerdict.RUNS]
    running = [answer for answer in answers if answer.verdict == NodeVerdict.RUNS]
    if not running or not all(answer.reasons and answer.reasons[0].kind in PROMOTION_BLOCKERS for answer in running):
        return None
    absent = (answer for answer in answers if answer.verdict == NodeVerdict.MAY_NOT_RUN)
    return _obstacles_from(data, [*running, *(answer for answer in absent if answer.reasons[0].kind != "clone-max")])


def _obstacles_from(data: ClusterData, answers: list[PlacementAnswer]) -> Obstacles:
    state = latest_evaluation(data)
    main_reasons = [_deciding_reason(answer) for answer in answers]
    roots = dict.fromkeys(root for reason in main_reasons for root in without_dependencies(reason))
    follows_failure = any(
        is_after_failure(link) for answer in answers for reason in answer.reasons for link in links_of(reason)
    )
    links = tuple(reason for reason in main_reasons if reason not in roots)[:1]
    chains = tuple(with_origins(data, root) for root in sorted(roots, key=_reason_sort_key))
    return Obstacles(state.file if state else "", chains, follows_failure, links)


def _deciding_reason(answer: PlacementAnswer) -> Reason:
    """Return the reason to report for a node.

    The node's state is irrelevant if the resource is not meant to run there.
    """
    first = answer.reasons[0]
    if first.node == answer.node:
        return next(filter(is_by_design, answer.reasons), first)
    return first


def _reason_sort_key(reason: Reason) -> tuple[bool, bool, bool]:
    """Return a sort key that puts the states of nodes, and then the reasons that are by design, last.

    A limit of a clone comes first, as it is more often overlooked than a constraint of the resource itself.
    """
    return is_by_design(reason), is_node_state(reason), reason.kind != "clone-max"


def is_by_design(reason: Reason) -> bool:
    """Say whether a resource is not meant for this kind of node."""
    return reason.kind == "remote-node" or {cause.kind for cause in reason.because} == {"built-in-attribute"}


def banning_attributes(data: ClusterData) -> set[str | None]:
    """Return the node attributes by which a rule keeps a resource down."""
    roots = (root for blocking in obstacles(data).values() if not blocking.is_after_failure for root in blocking.roots)
    return {link.name for root in roots for link in links_of(root) if link.kind == "node-attribute"}


def is_node_state(reason: Reason) -> bool:
    """Say whether a reason is the state of a node, which the status shows, too."""
    return reason.kind.startswith("node-")


def is_held_by_setting(data: ClusterData, name: str) -> bool:
    """Say whether a resource would stay down even if none of its operations had failed."""
    blocking = obstacles(data).get(name)
    return blocking is not None and not blocking.is_after_failure and all_have_remedies(data, blocking)


def all_have_remedies(data: ClusterData, blocking: Obstacles) -> bool:
    """Say whether each reason has a remedy, unlike a clone with more instances than nodes, or an unknown reason."""
    return all(
        root.kind in ("node-away", "remote-node", "remote-offline", "guest-offline") or remedies(data, root)
        for root in blocking.roots
    )


def are_reasons_explicit(blocking: Obstacles) -> bool:
    """Say whether the reason on every online node is explicit in the files, rather than calculated."""
    return blocking.roots[0].kind in _EXPLICIT_KINDS and all(
        root.kind in _EXPLICIT_KINDS or is_node_state(root) for root in blocking.roots
    )


def why_no_failover(blocking: Obstacles) -> list[Reason]:
    """Return the reasons that a failure does not imply, and that no status shows: constraints, capacity, on-fail."""
    roots = [root for root in blocking.roots[:MAX_REASONS] if _is_hidden_from_status(root) and not is_by_design(root)]
    return [link for root in roots for link in links_of(root) if link.kind != CHANGE]


def _is_hidden_from_status(reason: Reason) -> bool:
    """Say whether a reason adds to what the failure and the status already tell."""
    if reason.kind == "stopped-after-failure":  # the setting on-fail
        return True
    if is_after_failure(reason) or is_node_state(reason):
        return False
    return reason.kind not in ("unexplained", "unmanaged", "maintenance-mode")
