"""Explains why a service is down after a simulated failure, by tracing the scheduler's reasons to their roots."""

from collections.abc import Iterator

from ha_report.audit.failover_obstacle import FailoverObstacle, in_cib
from ha_report.audit.simulate_failure import SimulationResult
from ha_report.diagnosis.reason_chain.attribute_agents import CONNECTIVITY_AGENTS, attribute_setters
from ha_report.diagnosis.reason_chain.changes import CHANGE
from ha_report.diagnosis.reason_chain.origins import with_origins
from ha_report.diagnosis.why.remedies import is_after_failure, remedies
from ha_report.incident.cluster_config.lookups import agent_type, primitives_in
from ha_report.incident.incident import Incident
from ha_report.incident.results.audit import ServiceImpact, ServiceOutcome
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.reasons.explain import Explainer
from ha_report.placement.reasons.nodes import node_reasons
from ha_report.placement.reasons.reason import NodeVerdict, PlacementAnswer, Reason, links_of, without_dependencies
from ha_report.translation import Phrase

# The agent can set a promotion score at any time, and what is not explained is not proven.
_UNCERTAIN = ("no-promotion-score", "unexplained", "node-pending", "waits-for-node")
# Preferences and counts: they say where a resource would rather be, and only matter if nothing else explains.
_PREFERENCES = ("apart", "avoids", "equal", "near", "prefers", "score", "stickiness")
_MINOR = (*_PREFERENCES, "clone-max", "clone-node-max", "promoted-max", "unexplained")
_PLACED_BY_DESIGN = ("location", "opt-in", "discovery", "remote-node", "anti-colocation")
_ONLY_NODE = FailoverObstacle("only-node", Phrase("The cluster has no other node."))
_NODE_LOSS_KINDS = ("node-lost", "node-lost-for-good", "node-offline", "remote-offline", "guest-offline")


class ScenarioExplainer:
    """Explains the outcome of one simulated failure on `node`."""

    def __init__(self, incident: Incident, file: str, result: SimulationResult, node: str) -> None:
        self._incident, self._file, self._result, self._node = incident, file, result, node
        self._explainer = Explainer(result.after)

    def causes(self, fate: ServiceImpact, first_stopped: str | None) -> list[FailoverObstacle]:
        """Return one or more causes for each node that could have taken the service, without the failure itself."""
        cluster = self._result.after.cluster
        containers = {node.name for node in cluster.nodes if node.is_in_bundle}
        answers = [row for row in self._explainer.answers(first_stopped or fate.service) if row.node not in containers]
        if fate.ending is ServiceOutcome.UNPROMOTED:
            answers = [answer for answer in answers if answer.verdict is NodeVerdict.RUNS]
        found = [cause for answer in answers for cause in self._of_answer(answer)]
        found = [*self._result.failed.get(fate.service, ()), *found]
        distinct = list({str(cause.sentence): cause for cause in found}.values())
        causes = [cause for cause in distinct if cause.kind not in _MINOR]
        if not causes:
            is_alone = (
                all(answer.node == self._node for answer in answers) and fate.ending is not ServiceOutcome.UNPROMOTED
            )
            return [_ONLY_NODE] if is_alone else [cause._replace(is_certain=False) for cause in distinct]
        if not all(cause.kind in _PLACED_BY_DESIGN for cause in causes):
            return causes
        # A constraint on one member, or on another resource, may not have been meant for the whole service.
        service_names = (None, fate.service, *(fate.stopped or ()), *self._only_member(fate.service))
        return [cause._replace(is_certain=False, is_intended=cause.resource in service_names) for cause in causes]

    def _only_member(self, service: str) -> list[str]:
        members = primitives_in(self._incident, service)
        return members if len(members) == 1 else []

    def _of_answer(self, answer: PlacementAnswer) -> Iterator[FailoverObstacle]:
        """Yield all obstacles on a node; for the failed node, only the cluster-wide ones."""
        roots = [leaf for reason in answer.reasons for leaf in without_dependencies(reason)]
        if answer.node == self._node:
            roots = [reason for reason in roots if reason.node is None]
        direct = [reason for reason in roots if reason.kind not in ("colocation", "with-group") and "waits-" not in reason.kind]  # fmt: skip
        for reason in direct or (roots if answer.node != self._node else ()):
            yield from self._of_reason(reason)

    def _of_reason(self, reason: Reason) -> Iterator[FailoverObstacle]:
        if reason.kind in _NODE_LOSS_KINDS and (reason.node == self._node or reason.kind == "guest-offline"):
            return
        if is_after_failure(reason) and not reason.line:  # one that the rehearsal added
            starts = self._result.start_obstacles
            yield from (cause for cause in starts if cause.resource == reason.resource and reason.node in (None, cause.node))  # fmt: skip
            return
        cause = _cause(self._incident, self._file, reason)
        yield self._by_attribute(cause, reason) if reason.kind == "location" else cause

    def _by_attribute(self, cause: FailoverObstacle, reason: Reason) -> FailoverObstacle:
        """Reclassify a ban whose rule tests a node attribute, since it may reflect a state rather than an intention."""
        attribute = next((condition for condition in reason.because if condition.kind == "node-attribute"), None)
        if attribute is None:
            return cause
        setter = attribute_setters(self._incident).get(attribute.name)
        is_measured = setter is not None and agent_type(setter.agent) in CONNECTIVITY_AGENTS
        chain = with_origins(self._incident, reason) if is_measured else reason
        links = [link for link in links_of(chain) if link.kind != CHANGE]
        return cause._replace(
            kind="no-connectivity" if is_measured else "node-attribute",
            sentence=Phrase.joined(link.text + "." for link in links),
            sources=tuple(source for link in links for source in in_cib(link.file or self._file, link.line)),
            fix=remedies(self._incident, chain),
            is_certain=setter is not None,
        )


def absent_nodes(incident: Incident, file: str, cluster: ClusterModel) -> list[FailoverObstacle]:
    """Return why a cluster has only one node online."""
    absent = (node for node in cluster.nodes if not node.is_remote and (node.unclean or not node.online))
    causes = [_cause(incident, file, next(node_reasons(cluster, node))) for node in absent]
    return causes or [_ONLY_NODE]


def _cause(incident: Incident, file: str, reason: Reason) -> FailoverObstacle:
    sentence, is_certain = Phrase("{sentence}.", sentence=reason.text), reason.kind not in _UNCERTAIN
    lines, fix = in_cib(file, reason.line), remedies(incident, reason)
    return FailoverObstacle(reason.kind, sentence, lines, fix, is_certain, reason.resource, reason.node)
