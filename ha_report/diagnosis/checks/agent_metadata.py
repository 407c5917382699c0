"""Looks up the meta-data of agents, and the timeouts that they advise."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.configuration import ConfiguredOperation, ConfiguredResource
from ha_report.cluster.model.node_system import Agent
from ha_report.diagnosis.checks.cluster import full_nodes, system_facts_by_name
from ha_report.knowledge.checks import check_texts

_SHORT_MS = 20_000  # Pacemaker's own default; most agents of resource-agents advise as much or more
_CHECKED_OPERATIONS = ("start", "stop", "monitor", "promote", "demote")


@per_cluster
def agent_metadata(data: ClusterData, agent: str | None) -> list[Agent]:
    """Return an agent's meta-data from each node where it was collected."""
    if agent is None:
        return []
    rows = (system_facts_by_name(data, node, "agents").get(agent) for node in full_nodes(data))
    return [row for row in rows if row and row.parameters is not None]


def advised_ms(data: ClusterData, resource: ConfiguredResource, operation: str) -> int | None:
    """Return the shortest timeout that the agent's meta-data advises for an operation."""
    actions = (action for agent in agent_metadata(data, resource.agent) for action in agent.actions)
    return min((row.timeout_ms for row in actions if row.name == operation and row.timeout_ms), default=None)


def is_short_timeout(data: ClusterData, resource: ConfiguredResource, operation: ConfiguredOperation) -> bool:
    """Say whether an operation's own timeout is below both Pacemaker's default and the agent's advice."""
    timeout_ms = operation.timeout_ms
    if operation.name not in _CHECKED_OPERATIONS or timeout_ms is None or not 0 < timeout_ms < _SHORT_MS:
        return False
    advised = advised_ms(data, resource, operation.name) or _assumed_advised_ms(resource.agent, operation.name)
    return timeout_ms < advised


def _assumed_advised_ms(agent: str | None, operation: str) -> int:
    """Return the advised timeout to assume without meta-data; 0 for third-party agents, which may advise short ones."""
    if agent is None:
        return _SHORT_MS
    parts = agent.split(":")
    if parts[1:-1] not in ([], ["heartbeat"], ["pacemaker"]):
        return 0
    exceptions = check_texts("resources")["short-timeouts"].values
    advised: dict[str, int] = exceptions.get(agent) or exceptions.get(parts[-1], {})
    return advised.get(operation, _SHORT_MS // 1000) * 1000
