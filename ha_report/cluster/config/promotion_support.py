"""The agents that have no promoted role.

Sources: the actions in the meta-data of resource-agents, of Pacemaker's own agents and of SAPHanaSR.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type

_STOCK_PROVIDERS = ("ocf:heartbeat:", "ocf:pacemaker:", "ocf:suse:")
# Those that are usually cloned.
_WITHOUT_PROMOTE_ACTION = frozenset(
    """ClusterMon Filesystem HealthCPU HealthIOWait HealthSMART LVM LVM-activate SAPHanaTopology SysInfo apache
    azure-events azure-events-az clvm controld ethmonitor exportfs ifspeed lvmlockd named nfsserver nginx o2cb ping pingd
    rabbitmq-cluster storage-mon""".split()
)


def cannot_be_promoted(data: ClusterData, resource: str) -> bool:
    """Say whether the agent of a resource is known to have no promote action."""
    agent = agent_of(data, resource) or ""
    return agent.startswith(_STOCK_PROVIDERS) and agent_type(agent) in _WITHOUT_PROMOTE_ACTION
