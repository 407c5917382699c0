"""Finds the resource that creates the interface of an address.

Sources: the meta-data of iface-vlan, iface-bridge and iface-macvlan in resource-agents.
"""

import re

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import linked_resources
from ha_report.cluster.config.lookups import agent_of, agent_type, parameters_of
from ha_report.cluster.nodes.unit_setup import unit_name, unit_on


def maker_of_interface(data: ClusterData, resource: str, node: str, nic: str) -> str | None:
    """Return the resource that starts before another and creates an interface."""
    return next((name for name in linked_resources(data, "order", resource) if _makes(data, name, node, nic)), None)


def _makes(data: ClusterData, resource: str, node: str, nic: str) -> bool:
    agent, parameters = agent_of(data, resource), parameters_of(data, resource) or {}
    if (agent_type(agent) or "").startswith("iface-"):
        vlan = parameters.get("vlan_name") or f"{parameters.get('vlan_interface')}.{parameters.get('vlan_id')}"
        return nic in (vlan, parameters.get("bridge_name"), parameters.get("name"))
    if (unit := unit_name(agent)) is None:
        return False
    adding = rf"\b(?:link|tunnel|tuntap) add (?:link \S+ )?(?:name |dev )?{re.escape(nic)}(?!\S)"
    commands = unit_on(data, node, unit).all("ExecStartPre", "ExecStart", "ExecStartPost")
    return unit == f"wg-quick@{nic}.service" or any(re.search(adding, each.value) for each in commands)
