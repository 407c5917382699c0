"""Tells which resources the cluster checks while they run."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_type, configurations, is_user_service, resource_of
from ha_report.cluster.model.configuration import TYPED_COMMANDS, ConfiguredOperation, ConfiguredResource
from ha_report.cluster.model.core import base_name
from ha_report.placement.cib.values import boolean

# ocf_suse_SAPStartSrv(7) forbids a monitor, as its failure would restart the SAP instance.
_NEVER_MONITORED = ("pingd", "SysInfo", "ClusterMon", "MailTo", "SAPStartSrv")


def recurring_monitors(resource: ConfiguredResource) -> list[ConfiguredOperation]:
    """Return the enabled monitors of `resource`.  One with the interval 0 is only a probe."""
    monitors = (row for row in resource.operations if row.name == "monitor" and row.interval_ms)
    return [row for row in monitors if boolean(row.more.get("enabled")) is not False]


def needs_monitor(resource: ConfiguredResource) -> bool:
    """Say whether the agent of `resource` is meant to have a recurring monitor."""
    return agent_type(resource.agent) not in _NEVER_MONITORED


def running_without_monitor(data: ClusterData) -> list[str]:
    """Return the resources that a status shows as running, although the cluster has not checked them since their start."""
    latest = next(configurations(data), None)
    if latest is None or latest.source_format == TYPED_COMMANDS:  # the shells add a monitor by themselves
        return []
    names = []
    for name in dict.fromkeys(base_name(row.id) for row in data.resources if row.runs and not row.failed):
        resource = resource_of(data, name)
        if resource is None or not is_user_service(data, name):
            continue
        if needs_monitor(resource) and not recurring_monitors(resource):
            names.append(name)
    return names
