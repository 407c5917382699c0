"""Which units of systemd the cluster uses."""

import re

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configured_resources
from ha_report.cluster.event_lookups import (
    MAX_TEXT_LENGTH,
)
from ha_report.common.safe_regex import lazy_compile

_UNIT = lazy_compile(r"(?<![\w@.:\\-])([\w.:\\-]+)(?:@[\w.:\\-]*)?\.(?:service|socket|mount|target)\b")
_CLUSTER_UNITS = lazy_compile(
    r"(?i)corosync|pacemaker|heartbeat|pcsd|booth|csync2|hawk|resource-agents|crm_mon|\b(?:sbd|dlm|drbd|cman|lvmlockd|clvmd)\b"
)


def units_named_in(text: str) -> set[str]:
    """Return the units in a message, without their instance and suffix."""
    return set(_UNIT.findall(text[:MAX_TEXT_LENGTH]))


def is_about_other_unit(data: ClusterData, program: str | None, text: str) -> bool:
    """Say whether a line from systemd names only units that the cluster does not use.

    The cluster uses its own services, and those of its resources; a resource of an unknown kind may be named after its unit.
    """
    units = units_named_in(text) if program in (None, "systemd", "systemctl") else set()
    if not units or _CLUSTER_UNITS.search(text):
        return False
    return units.isdisjoint(_units_of_resources(data))


@per_cluster
def _units_of_resources(data: ClusterData) -> set[str]:
    agents = [resource.agent for resource in configured_resources(data)]
    agents += [resource.agent for snapshot in data.snapshots for resource in snapshot.resources]
    names = (
        agent.partition(":")[2] for agent in agents if agent and agent.startswith(("systemd:", "service:", "lsb:"))
    )
    without_agent = {failure.resource for failure in data.failed_operations if failure.agent is None}
    words = {word for name in without_agent for word in (name, *re.split(r"[-_:]", name))}
    return {re.sub(r"@.*|\.(?:service|socket|mount|target)$", "", name) for name in names} | words
