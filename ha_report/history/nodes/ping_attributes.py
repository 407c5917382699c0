"""The node attributes that ocf:pacemaker:ping sets, and the nodes that cannot reach the pinged hosts."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_type, configured_resources

_AGENTS = ("ping", "pingd")


def ping_attributes(data: ClusterData) -> dict[str, str | None]:
    """Return the attributes that ping resources set, each with the resource's `host_list` if known."""
    configured: dict[str, str | None] = {}
    for resource in configured_resources(data):
        if agent_type(resource.agent) in _AGENTS:
            configured.setdefault(resource.parameters.get("name", "pingd"), resource.parameters.get("host_list"))
    in_status = {name for attributes in data.attributes.values() for name in attributes if "ping" in name.lower()}
    return {**dict.fromkeys(sorted(in_status)), **configured}


def nodes_without_ping(data: ClusterData) -> Iterator[tuple[str, list[str], list[str]]]:
    """Yield each ping attribute that is 0 on any node in the last status, the nodes with 0, and the other nodes."""
    for name in ping_attributes(data):
        values = {node: attributes[name] for node, attributes in data.attributes.items() if name in attributes}
        failing_nodes = [node for node, value in values.items() if value == "0"]
        if failing_nodes:
            yield name, failing_nodes, [node for node in values if node not in failing_nodes]
