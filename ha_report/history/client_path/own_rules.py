"""Finds a service's own changes to the firewall: by portblock resources, or by the commands of a systemd unit.

Source: heartbeat/portblock of resource-agents.

A `Tie` is the resources that groups and colocations keep on one node with an address.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, agent_type, parameters_of
from ha_report.cluster.model.client_path import Port
from ha_report.cluster.nodes.unit_setup import unit_name, unit_on
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.client_path.node_look import resources_on
from ha_report.history.client_path.ties import Tie

_FIREWALL_TOOL = lazy_compile(r"\b(?:ip6?tables|nft|firewall-cmd|ufw)\b")
_PORT_RANGE = lazy_compile(r"(\d{1,5})(?::(\d{1,5}))?")
_ANY_ADDRESS = "0.0.0.0/0"


@per_cluster
def sets_rules_at_start(data: ClusterData, tie: Tie, node: str) -> bool:
    """Say whether a member of `tie` that does not run on `node` would change the firewall on starting there."""
    for agent in (agent_of(data, name) for name in tie.members if name not in resources_on(data, node)):
        unit = unit_name(agent)
        commands = unit_on(data, node, unit).all("ExecStartPre", "ExecStart", "ExecStartPost") if unit else []
        if agent_type(agent) == "portblock" or any(_FIREWALL_TOOL.search(each.value) for each in commands):
            return True
    return False


def portblock_actions(data: ClusterData, tie: Tie, address: str, port: Port) -> Iterator[str]:
    """Yield "block" or "unblock" for each portblock resource that names a port of an address."""
    for name in tie.port_blockers:
        parameters = parameters_of(data, name) or {}
        ranges = _PORT_RANGE.findall(parameters.get("portno", ""))
        has_port = any(int(first) <= port.number <= int(last or first) for first, last in ranges)
        has_address = parameters.get("ip", _ANY_ADDRESS).removesuffix("/32") in (address, _ANY_ADDRESS)
        if has_port and has_address and parameters.get("protocol") == port.protocol:
            yield parameters.get("action", "")
