"""Decides what keeps a service off each node when the files end.

The lines on the nodes, the rows of the events and the warning that no spare is left are all made from this.
"""

from collections.abc import Mapping, Sequence
from enum import Enum
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import MOVE_CONSTRAINT_PREFIXES, name_and_parent_names
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, FactKind
from ha_report.history.last_state import cluster_nodes
from ha_report.history.model import BanCause
from ha_report.incidents.client_services import ClientService
from ha_report.incidents.present_state import present_state
from ha_report.results.finding import Finding


class ObstacleKind(Enum):
    """Why a node cannot take a service.  If several hold, the first counts."""

    AWAY = "away"  # the node is not in the cluster
    FAILURES = "failures"  # a resource is banned there until its failures are cleared
    MANUAL_BAN = "manual ban"  # a constraint that a move or ban command has left
    STANDBY = "standby"
    CONFIGURED_BAN = "configured ban"  # any other location constraint


class NodeObstacle(NamedTuple):
    """Something that keeps a service off one node."""

    kind: ObstacleKind
    node: str
    fact: Fact  # the absence, ban or standby
    origin: Fact  # what brought it about: the failure behind a ban, or else the fact itself
    finding: Finding | None  # on that failure or absence


class ServiceObstacles(NamedTuple):
    """A service, and the obstacles that keep it off each node."""

    service: ClientService
    is_down: bool  # or it may be
    nodes: tuple[str, ...]  # all that could run it, but for their obstacles
    obstacles: tuple[NodeObstacle, ...]  # of all nodes, in the order of `ObstacleKind`

    def main_obstacle(self, node: str) -> NodeObstacle | None:
        """Return the obstacle on `node` that takes precedence, or None."""
        for obstacle in self.obstacles:
            if obstacle.node == node:
                return obstacle
        return None


def obstacles_of_services(
    data: ClusterData, services: Sequence[ClientService], findings: Sequence[Finding]
) -> tuple[ServiceObstacles, ...]:
    """Return the obstacles of each of `services`.  `findings` cover all incidents, the best first."""
    if not services:
        return ()
    findings_by_fact: dict[str, Finding] = {}
    for finding in findings:
        for fact_id in (*finding.claim.failures, *finding.claim.facts):
            findings_by_fact.setdefault(fact_id, finding)
    nodes = tuple(node for node in cluster_nodes(data) if node not in remote_nodes(data))
    present = present_state(data)
    of_all_services = []
    for fact in present.facts(FactKind.ABSENT, FactKind.STANDBY):
        kind = ObstacleKind.AWAY if fact.kind is FactKind.ABSENT else ObstacleKind.STANDBY
        of_all_services.append(NodeObstacle(kind, str(fact.node), fact, fact, findings_by_fact.get(fact.id)))
    results = []
    for service in services:
        found = [*of_all_services, *_bans_of(data, service, findings_by_fact)]
        obstacles = [obstacle for obstacle in found if obstacle.node in nodes]
        obstacles.sort(key=_precedence)
        is_down = not present.unintended_outages.isdisjoint(service.resources)
        results.append(ServiceObstacles(service, is_down, nodes, tuple(obstacles)))
    return tuple(results)


def _bans_of(data: ClusterData, service: ClientService, findings_by_fact: Mapping[str, Finding]) -> list[NodeObstacle]:
    """Return an obstacle for each ban from a single node of a resource of `service`, or of a parent."""
    names: set[str] = set()
    for resource in service.resources:
        names.update(name_and_parent_names(data, resource))
    obstacles = []
    for name in sorted(names):
        for ban in present_state(data).facts_of_resource(name, FactKind.BANNED):
            if ban.node is None:  # a fatal error holds on all nodes
                continue
            origin = fact_with_id(data, ban.follows) if ban.follows else ban
            obstacles.append(NodeObstacle(_kind_of_ban(ban), ban.node, ban, origin, findings_by_fact.get(origin.id)))
    return obstacles


def _kind_of_ban(ban: Fact) -> ObstacleKind:
    if ban.ban_cause is not BanCause.CONSTRAINT:
        return ObstacleKind.FAILURES
    if (ban.constraint or "").startswith(MOVE_CONSTRAINT_PREFIXES):
        return ObstacleKind.MANUAL_BAN
    return ObstacleKind.CONFIGURED_BAN


def _precedence(obstacle: NodeObstacle) -> int:
    return list(ObstacleKind).index(obstacle.kind)
