"""Explains why a service is down after a simulated failure, by tracing the scheduler's reasons to their roots."""

from collections.abc import Iterator, Sequence

from ha_report.audit.failover_obstacle import FailoverObstacle, cib_sources
from ha_report.audit.later_holds import as_hold
from ha_report.audit.simulate_failure import SimulationResult
from ha_report.audit.simulated_cluster import Baseline
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_type, primitives_in
from ha_report.common.translation import Phrase
from ha_report.diagnosis.reason_chain.attribute_agents import CONNECTIVITY_AGENTS, attribute_setters
from ha_report.diagnosis.reason_chain.changes import CHANGE
from ha_report.diagnosis.reason_chain.origins import with_origins
from ha_report.diagnosis.reason_chain.remedies import is_after_failure, remedies
from ha_report.incidents.holds.model import Hold
from ha_report.placement.reasons.explain import Explainer
from ha_report.placement.reasons.nodes import node_reasons
from ha_report.placement.reasons.reason import NodeVerdict, PlacementAnswer, Reason, links_of, without_dependencies
from ha_report.results.audit import ServiceImpact, ServiceOutcome

# The agent can set a promotion score at any time, and what is not explained is not proven.
_UNCERTAIN_KINDS = ("no-promotion-score", "unexplained", "node-pending", "waits-for-node")
# Preferences and counts: they say where a resource would rather be, and only matter if nothing else explains.
_PREFERENCES = ("apart", "avoids", "equal", "near", "prefers", "score", "stickiness")
_MINOR_KINDS = (*_PREFERENCES, "clone-max", "clone-node-max", "promoted-max", "unexplained")
_INTENTIONAL_KINDS = ("location", "opt-in", "discovery", "remote-node", "anti-colocation")
_ONLY_NODE = FailoverObstacle("only-node", Phrase("The cluster has no other node."))
_NODE_LOSS_KINDS = ("node-lost", "node-lost-for-good", "node-offline", "remote-offline", "guest-offline")


class ScenarioExplainer:
    """Explains the outcome of one simulated failure on `node`."""

    def __init__(self, data: ClusterData, file: str, baseline: Baseline, result: SimulationResult, node: str) -> None:
        self._later_holds = baseline.later_holds
        self._data, self._file, self._result, self._node = data, file, result, node
        self._explainer = Explainer(result.placement)

    def causes(self, impact: ServiceImpact, first_stopped: str | None) -> list[FailoverObstacle]:
        """Return one or more causes for each node that could have taken the service, without the failure itself."""
        cluster = self._result.placement.cluster
        containers = {node.name for node in cluster.nodes if node.is_in_bundle}
        answers = [
            row for row in self._explainer.answers(first_stopped or impact.service) if row.node not in containers
        ]
        if impact.ending is ServiceOutcome.UNPROMOTED:
            answers = [answer for answer in answers if answer.verdict is NodeVerdict.RUNS]
        obstacles = [*self._obstacles_of_answer(answer) for answer in answers]
        obstacles = [*self._result.failed_starts.get(impact.service, ()), *obstacles]
        distinct = list({str(cause.sentence): cause for cause in obstacles}.values())
        causes = [cause for cause in distinct if cause.kind not in _MINOR_KINDS]
        if not causes:
            has_no_other_node = (
                all(answer.node == self._node for answer in answers) and impact.ending is not ServiceOutcome.UNPROMOTED
            )
            if has_no_other_node:
                return [_ONLY_NODE]
            return [cause._replace(is_certain=False) for cause in distinct]
        if not all(cause.kind in _INTENTIONAL_KINDS for cause in causes):
            return causes
        # A constraint on one member, or on another resource, may not have been meant for the whole service.
        service_names = (None, impact.service, *(impact.stopped or ()), *self._only_member(impact.service))
        return [cause._replace(is_certain=False, is_intended=cause.resource in service_names) for cause in causes]

    def _only_member(self, service: str) -> list[str]:
        members = primitives_in(self._data, service)
        return members if len(members) == 1 else []

    def _obstacles_of_answer(self, answer: PlacementAnswer) -> Iterator[FailoverObstacle]:
        """Yield all obstacles on a node; for the failed node, only the cluster-wide ones."""
        roots = [*without_dependencies(reason) for reason in answer.reasons]
        if answer.node == self._node:
            roots = [reason for reason in roots if reason.node is None]
        direct = [reason for reason in roots if reason.kind not in ("colocation", "with-group") and "waits-" not in reason.kind]  # fmt: skip
        if not direct and answer.node == self._node:
            return
        for reason in direct or roots:
            yield from self._obstacles_of_reason(reason)

    def _obstacles_of_reason(self, reason: Reason) -> Iterator[FailoverObstacle]:
        if reason.kind in _NODE_LOSS_KINDS and (reason.node == self._node or reason.kind == "guest-offline"):
            return
        if is_after_failure(reason) and not reason.line:  # one that the rehearsal added
            starts = self._result.start_obstacles
            yield from (cause for cause in starts if cause.resource == reason.resource and reason.node in (None, cause.node))  # fmt: skip
            return
        if reason.kind == "no-promotion-score" and (refusal := self._refusal_by_agent(reason.resource)):
            yield refusal
            return
        cause = _as_obstacle(self._data, self._file, reason, self._later_holds)
        if reason.kind == "location":
            yield self._reclassify_attribute_ban(cause, reason)
        else:
            yield cause

    def _refusal_by_agent(self, resource: str | None) -> FailoverObstacle | None:
        refusals = (decision.refusal for decision in self._result.decisions.values())
        names = primitives_in(self._data, resource) if resource else []
        return next((refusal for refusal in refusals if refusal and refusal.resource in names), None)

    def _reclassify_attribute_ban(self, cause: FailoverObstacle, reason: Reason) -> FailoverObstacle:
        """Reclassify a ban whose rule tests a node attribute, since it may reflect a state rather than an intention."""
        attribute = next((condition for condition in reason.because if condition.kind == "node-attribute"), None)
        if attribute is None:
            return cause
        setter = attribute_setters(self._data).get(attribute.name)
        is_connectivity_attribute = setter is not None and agent_type(setter.agent) in CONNECTIVITY_AGENTS
        chain = with_origins(self._data, reason) if is_connectivity_attribute else reason
        links = [link for link in links_of(chain) if link.kind != CHANGE]
        return cause._replace(
            kind="no-connectivity" if is_connectivity_attribute else "node-attribute",
            sentence=Phrase.joined(link.text + "." for link in links),
            sources=tuple(source for link in links for source in cib_sources(link.file or self._file, link.line)),
            fix=remedies(self._data, chain),
            is_certain=setter is not None,
        )


def absent_node_obstacles(data: ClusterData, file: str, baseline: Baseline) -> list[FailoverObstacle]:
    """Return why a cluster has only one node online."""
    cluster = baseline.cluster
    absent = (node for node in cluster.nodes if not node.is_remote and (node.unclean or not node.online))
    causes = [_as_obstacle(data, file, next(node_reasons(cluster, node)), baseline.later_holds) for node in absent]
    return causes or [_ONLY_NODE]


def _as_obstacle(data: ClusterData, file: str, reason: Reason, later_holds: Sequence[Hold]) -> FailoverObstacle:
    sentence, is_certain = Phrase("{sentence}.", sentence=reason.text), reason.kind not in _UNCERTAIN_KINDS
    lines, fix = cib_sources(file, reason.line), remedies(data, reason)
    obstacle = FailoverObstacle(
        reason.kind, sentence, sources=lines, fix=fix, is_certain=is_certain, resource=reason.resource, node=reason.node
    )
    return as_hold(data, obstacle, reason, later_holds)
