"""What the agent of a database decides once its primary is gone, which the scheduler cannot foresee from the scores."""

from typing import NamedTuple

from ha_report.audit.failover_obstacle import FailoverObstacle
from ha_report.audit.simulated_cluster import Instance
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.config.lookups import resource_of
from ha_report.copies.takeover import competes_after_loss, lacks_majority
from ha_report.placement import what_if
from ha_report.translation import Phrase

_WINNING_SCORE = "1000"  # PROMOTE_ME of heartbeat/pgsql


class AgentDecision(NamedTuple):
    """The promotion score that an agent gives its remaining instances, or that stands for its refusal."""

    instances: list[Instance]
    score: str
    refusal: FailoverObstacle | None = None

    def applied_to(self, root: Element) -> Element:
        """Return the CIB with the score."""
        for instance in self.instances:
            root = what_if.with_attribute(root, instance.node, f"master-{instance.name}", self.score)
        return root


def decision_of_agent(data: ClusterData, before: list[Instance], after: list[Instance]) -> AgentDecision | None:
    """Return how the agent changes the scheduler's result for a service whose primary has ended."""
    primary = next((instance for instance in before if instance.promoted), None)
    if primary is None:
        return None
    name = primary.name
    remaining = [instance for instance in after if instance.name == name]
    promoted = [instance.node.name for instance in remaining if instance.promoted]
    if not promoted:
        candidates = [instance for instance in remaining if competes_after_loss(data, name, instance.node.name)]
        return AgentDecision(candidates, _WINNING_SCORE) if candidates else None
    total = sum(instance.name == name for instance in before)
    if primary.node.name not in promoted and lacks_majority(data, name, len(remaining), total):
        return AgentDecision(remaining, "-INFINITY", _too_few_replicas(data, name, len(remaining), total))
    return None


def _too_few_replicas(data: ClusterData, resource: str, running: int, total: int) -> FailoverObstacle:
    sentence = Phrase(
        "The agent of {resource} promotes a replica only if a majority of them report their state, and only {running}"
        " of {total} would.",
        resource=resource,
        running=str(running),
        total=str(total),
    )
    fix = Phrase(
        "Run a third replica of the availability group on another node of the cluster. A configuration-only replica is"
        " enough."
    )
    configured = resource_of(data, resource)
    return FailoverObstacle(
        "too-few-replicas", sentence, (configured.source,) if configured else (), (fix,), resource=resource
    )
