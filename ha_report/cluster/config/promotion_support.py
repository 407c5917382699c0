"""How many instances of a resource can be promoted: none, one or several.

Sources: the actions in the meta-data of resource-agents, of Pacemaker's own agents and of SAPHanaSR.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, agent_type, parents_of
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.core import base_name

_STOCK_PROVIDERS = ("ocf:heartbeat:", "ocf:pacemaker:", "ocf:suse:")
# Those that are usually cloned.
_WITHOUT_PROMOTE_ACTION = frozenset(
    """ClusterMon Filesystem HealthCPU HealthIOWait HealthSMART LVM LVM-activate SAPHanaTopology SysInfo apache
    azure-events azure-events-az clvm controld ethmonitor exportfs ifspeed lvmlockd named nfsserver nginx o2cb ping pingd
    rabbitmq-cluster storage-mon""".split()
)
# Those whose replicas follow a single primary.  DRBD and Galera can have several.
_WITH_ONE_PRIMARY = frozenset("SAPHana SAPHanaController ag db2 mariadb mysql pgsql pgsqlms redis".split())
_SCORE_PREFIX = "master-"  # of the node attribute, in all versions
_LIMITS = ("promoted-max", "master-max", "masters")  # the last is that of old bundles


def promotes_several(data: ClusterData, resource: str) -> bool | None:
    """Say whether several instances of `resource` may be promoted; None without a configuration or a telling agent."""
    parents = parents_of(data, resource)
    for parent in parents:
        for settings in (parent.meta, parent.parameters):
            if any(settings.get(name, "1") not in ("0", "1") for name in _LIMITS):
                return True
    if parents or likely_agent_type(data, resource) in _WITH_ONE_PRIMARY:
        return False
    return None


def likely_agent_type(data: ClusterData, resource: str) -> str | None:
    """Return the type of the agent of `resource`.  A status names none for a clone, so attributes or the name tell."""
    if agent := agent_of(data, resource):
        return agent_type(agent)
    attributes = {*values for values in data.attributes.values()}
    if f"{resource}-data-status" in attributes or resource in _logged_as_postgresql(data):
        return "pgsql"
    if f"{resource}-last-committed" in attributes:
        return "galera"
    name = resource.lower()
    if "saphana" in name and not any(word in name for word in ("hanatop", "hanafil")):
        return "SAPHana"
    return "redis" if "redis" in name else None


@per_cluster
def _logged_as_postgresql(data: ClusterData) -> frozenset[str]:
    return frozenset(event.base_resource for event in events_of(data, "data-status-changed"))


@per_cluster
def logged_as_promotable(data: ClusterData) -> frozenset[str]:
    """Return the resources for which the logs show a promotion score, or a planned promotion or demotion."""
    names = set()
    for change in events_of(data, "attribute-changed"):
        if change.reason_text.startswith(_SCORE_PREFIX):
            names.add(base_name(change.reason_text.removeprefix(_SCORE_PREFIX)))
    for plan in events_of(data, "action-planned"):
        if plan.operation in ("Promote", "Demote"):
            names.add(plan.base_resource)
    return frozenset(names)


def cannot_be_promoted(data: ClusterData, resource: str) -> bool:
    """Say whether the agent of a resource is known to have no promote action."""
    agent = agent_of(data, resource) or ""
    return agent.startswith(_STOCK_PROVIDERS) and agent_type(agent) in _WITHOUT_PROMOTE_ACTION
