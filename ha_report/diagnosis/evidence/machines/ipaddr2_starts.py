"""Failed starts of IP addresses, with the agent's messages and the node's network, as IPaddr2 and findif see them.

Sources: heartbeat/IPaddr2, heartbeat/findif.sh and tools/findif.c of resource-agents 1.0 to 4.18.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import TYPE_CHECKING, NamedTuple

from ha_report.files.safe_regex import from_run_start, when_used
from ha_report.incident.configuration import ConfiguredResource
from ha_report.incident.configuration_lookups import agent_of, agent_type, configurations, parameters_of
from ha_report.incident.event_lookups import between, events_of
from ha_report.incident.history.clones import multi_node_resources
from ha_report.incident.model import Event, OcfRc, Source
from ha_report.incident.nodes.node_network import NodeNetwork, bare_name, ip_of, last_networks, network_at, network_of
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import agent_message, is_complete, lines_of_agent
from ha_report.incident.resource_names import base_name
from ha_report.times import SECOND

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

ADDRESS_AGENTS = ("IPaddr2", "IPaddr", "IPv6addr")

# findif.sh (resource-agents 3.9.4 and later), then the findif program before it.
NO_ROUTE = when_used(
    r"Unable to find nic or netmask|Unable to find cidr_netmask|Unable to find nic, or netmask mismatch"
    r"|More than 1 routes match|Cannot use default route w/o netmask|No route to [0-9a-f:.]+|No interface found"
    r"|Unable to find nic\b"
)
_NO_NIC = when_used(
    from_run_start(
        r'Invalid interface name \[(?P<nic>[^\]]+)\]|Device "(?P<device>[^"]+)" does not exist'
        r'|(?P<unknown>\S+): unknown interface|Cannot find device "(?P<absent>[^"]+)"'
    )
)
WRONG = when_used(
    r"IP address \[.*\] not valid|Invalid netmask|Bogus netmask|Invalid broadcast|is mandatory|address collision"
    r"|unrecognized arp_sender|exceeds maximum character|inet prefix is expected"
)
_NAMED_SO = when_used(r"ipaddr|vip|(?:^|[_.-])ip(?:\d|[_.-]|$)", re.IGNORECASE)
_LINK_DOWN = when_used(r"available, but device has status")
_LATE = 20 * SECOND  # how long a monitor may take
_FINDIF = when_used(r"findif.*failed")
_RCS = (OcfRc.UNKNOWN_ERROR, OcfRc.NOT_INSTALLED, OcfRc.NOT_CONFIGURED, OcfRc.INVALID_PARAM, None)


class Attempt(NamedTuple):
    """A failed start of an address, with the agent's messages and the known network of the node."""

    failure: Failure
    messages: tuple[Event, ...]
    parameters: Mapping[str, str] | None
    network: NodeNetwork | None

    def message_matching(self, pattern: re.Pattern[str]) -> Event | None:
        """Return the first line of the agent that matches."""
        matches = (
            event for event in self.messages if pattern.search(agent_message(event)) or pattern.search(event.text)
        )
        return next(matches, None)

    def says(self, pattern: re.Pattern[str]) -> bool:
        """Say whether a line of the agent matches, or its exit reason, which is all that a status has."""
        return self.message_matching(pattern) is not None or pattern.search(self.failure.reason or "") is not None

    @property
    def findif_failed(self) -> bool:
        """Say whether findif failed for any reason."""
        return self.says(_FINDIF)

    @property
    def address(self) -> str | None:
        """Return the address to be started."""
        return (self.parameters or {}).get("ip") or (self.parameters or {}).get("ipv6addr")

    @property
    def nic(self) -> str | None:
        """Return the interface in the parameter nic."""
        return (self.parameters or {}).get("nic", "").partition(":")[0] or None

    @property
    def interface(self) -> str | None:
        """Return the interface that the agent uses: that of the parameter nic, else the only one in the segment."""
        found = self.network.in_segment(self.address) if self.network and self.address else []
        names = {bare_name(name) for name, _ in found}
        return self.nic or (names.pop() if len(names) == 1 else None)

    @property
    def is_free(self) -> bool:
        """Say whether the agent needs the routing table, because nic or netmask is not set."""
        return self.parameters is not None and not (self.nic and self.parameters.get("cidr_netmask"))

    @property
    def off_segment(self) -> bool | None:
        """Say whether the node has no interface in the address's segment; None if that is not known."""
        if self.network is None or self.address is None or not (self.network.routes or self.network.addresses):
            return None
        return False if self.network.in_segment(self.address) else self.network.is_whole or None

    @property
    def down(self) -> list[tuple[str, Source]]:
        """Return the interfaces in the address's segment with their sources if all of them were set down, else none."""
        return self.network.down_in_segment(self.address) if self.network is not None and self.address else []

    @property
    def lacks_nic(self) -> bool | None:
        """Say whether the node lacks the interface in the parameter nic; None if that is not known."""
        if self.nic is None or self.network is None or not self.network.interfaces:
            return None
        return False if self.nic in self.network.names() else self.network.is_whole or None

    @property
    def missing_nic(self) -> str | None:
        """Return the interface that is missing according to the agent."""
        line = self.message_matching(_NO_NIC)
        texts = (agent_message(line), line.text) if line else (self.failure.reason or "",)
        found = next(filter(None, map(_NO_NIC.search, texts)), None)
        return next((name for name in found.groups() if name), None) if found else None


def is_address(failure: Failure) -> bool:
    """Say whether the resource is an IP address: by its agent, or if that is not known, by its name."""
    if failure.agent_type is not None:
        return failure.agent_type in ADDRESS_AGENTS
    return "findif" in (failure.reason or "") or _NAMED_SO.search(failure.resource) is not None


def is_link_down(failure: Failure) -> bool:
    """Say whether the interface had no link: resource-agents 4.17 returns 5 then, though nothing is missing."""
    return is_address(failure) and _LINK_DOWN.search(failure.reason or "") is not None


def addresses(incident: Incident) -> list[tuple[ConfiguredResource, str]]:
    """Return the resources that are IP addresses, with the address, by the latest configuration."""
    for configuration in configurations(incident):
        found = [(resource, resource.parameters["ip"]) for resource in configuration.resources
                 if agent_type(resource.agent) in ADDRESS_AGENTS and ip_of(resource.parameters.get("ip"))]  # fmt: skip
        if found:
            return found
    return []


def sharing(incident: Incident) -> dict[str, list[ConfiguredResource]]:
    """Return the addresses that are configured for several resources, with these resources.

    Clones do not count: LVS has the same address on the loopback interface of each real server.
    """
    found: dict[str, list[ConfiguredResource]] = {}
    for configuration in configurations(incident):
        by_address: dict[str, list[ConfiguredResource]] = {}
        for resource in configuration.resources:
            address = ip_of(resource.parameters.get("ip"))
            if address is not None and agent_type(resource.agent) in ADDRESS_AGENTS and _is_single(incident, resource):
                by_address.setdefault(str(address), []).append(resource)
        for shared, several in by_address.items():
            if len(several) > 1 and all(_still(incident, resource) for resource in several):
                found.setdefault(shared, several)
    return found


def _is_single(incident: Incident, resource: ConfiguredResource) -> bool:
    return (
        resource.kind == "primitive"
        and "ip" not in resource.by_rule
        and resource.id not in multi_node_resources(incident)
    )


def _still(incident: Incident, resource: ConfiguredResource) -> bool:
    """Say whether no later file gives the resource another address."""
    latest = (parameters_of(incident, resource.id) or {}).get("ip")
    return latest is None or ip_of(latest) == ip_of(resource.parameters["ip"])


def other_stopped(incident: Incident, failure: Failure) -> Event | None:
    """Return the last stop of another address on the node, if the failed monitor is the first one after it."""
    at = failure.time_us
    if at is None:
        return None
    since = at - 2 * (failure.first.interval_ms or 0) * 1000 - _LATE
    stops = [
        event
        for event in between(events_of(incident, "operation-result"), since, at - 1)
        if event.operation == "stop" and event.rc == OcfRc.OK and event.node == failure.node
        and event.resource is not None and base_name(event.resource) != failure.resource
        and _is_of_address(incident, event.resource)
    ]  # fmt: skip
    return stops[-1] if stops else None


def _is_of_address(incident: Incident, resource: str) -> bool:
    agent = agent_type(agent_of(incident, resource))
    return agent in ADDRESS_AGENTS if agent else _NAMED_SO.search(resource) is not None


def attempt_of(incident: Incident, failure: Failure) -> Attempt:
    """Collect what is known of a failed start of an address."""
    events = lines_of_agent(incident, failure)
    network = network_at(incident, failure.node, failure.time_us)
    return Attempt(failure, events, parameters_of(incident, failure.resource), network)


def may_be_findif(failure: Failure) -> bool:
    """Say whether findif can be the reason: agents run it for a start, and newer ones for each monitor."""
    if not is_address(failure) or failure.rc not in _RCS or not is_complete(failure):
        return False
    return failure.operation == "start" or (failure.operation == "monitor" and "findif" in (failure.reason or ""))


def segment_of(incident: Incident, address: str | None, parameters: Mapping[str, str] | None) -> str | None:
    """Return the network of an address, by its netmask or by the network of a node."""
    if address is None:
        return None
    network = network_of(address, (parameters or {}).get("cidr_netmask"))
    if network is not None and network.prefixlen < network.max_prefixlen:
        return str(network)
    for known in last_networks(incident):
        for _, destination, _ in known.segments():
            segment = network_of(*destination.split("/", 1)) if "/" in destination else None
            ip = ip_of(address)
            if segment is not None and ip is not None and ip.version == segment.version and ip in segment:
                return str(segment)
    return None
