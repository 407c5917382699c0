"""Collects the data on a failed start of an IP address: the agent's messages and the state of the node's network.

Sources: heartbeat/IPaddr2, heartbeat/findif.sh and tools/findif.c of resource-agents 1.0 to 4.18.
"""

import re
from collections.abc import Mapping
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.ip_addresses import has_invalid_netmask, needs_route
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.nodes.node_network import Network, ip_of, network_at, network_of
from ha_report.cluster.time_tolerances import CLUSTER_REACTION
from ha_report.common.safe_regex import anchor_leading_runs, lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.probes.can_start import start_faults
from ha_report.diagnosis.probes.inquiry import Fault
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.history.operations.address_failures import is_address
from ha_report.history.operations.folded_failures import agent_answered, failures_at, lines_of_agent
from ha_report.history.operations.model import Failure
from ha_report.logs.lines.agent_lines import agent_message

# findif.sh (resource-agents 3.9.4 and later), then the findif program before it.
NO_ROUTE = lazy_compile(
    r"Unable to find nic or netmask|Unable to find cidr_netmask|Unable to find nic, or netmask mismatch"
    r"|More than 1 routes match|Cannot use default route w/o netmask|No route to [0-9a-f:.]+|No interface found"
    r"|Unable to find nic\b"
)
NO_NIC = lazy_compile(
    anchor_leading_runs(
        r'Invalid interface name \[(?P<nic>[^\]]+)\]|Device "(?P<device>[^"]+)" does not exist'
        r'|(?P<unknown>\S+): unknown interface|Cannot find device "(?P<absent>[^"]+)"'
        r"|Unknown interface \[(?P<unlisted>[^\]]+)\]"
    )
)
_INVALID_PARAMETER = lazy_compile(
    r"IP address \[.*\] not valid|Invalid netmask|Bogus netmask|Invalid broadcast|is mandatory|address collision"
    r"|unrecognized arp_sender|exceeds maximum character|inet6? prefix is expected"
)
FINDIF_FAILED = lazy_compile(r"findif.*failed")
_FINDIF_RETURN_CODES = (OcfRc.UNKNOWN_ERROR, OcfRc.NOT_INSTALLED, OcfRc.NOT_CONFIGURED, OcfRc.INVALID_PARAM, None)
ROUTE_FAULT_KINDS = ("no-segment", "interface-down")


class Attempt(NamedTuple):
    """A failed start of an address, with the agent's messages and the fault of the node's network."""

    failure: Failure
    messages: str  # one per line, with the exit reason last
    parameters: Mapping[str, str] | None
    fault: Fault | None
    had_segment: bool  # the files show an interface of the node in the address's segment
    has_interfaces: bool  # the files show the node's interfaces

    @property
    def address(self) -> str | None:
        """The address to be started."""
        return (self.parameters or {}).get("ip") or (self.parameters or {}).get("ipv6addr")

    @property
    def address_parameter(self) -> str:
        """The parameter with the address."""
        return "ipv6addr" if self.failure.agent_type == "IPv6addr" else "ip"

    @property
    def netmask_parameter(self) -> str:
        """The parameter with the netmask.  The agent still knows its old name."""
        parameters = self.parameters or {}
        return "netmask" if parameters.get("netmask") and not parameters.get("cidr_netmask") else "cidr_netmask"

    @property
    def network(self) -> Network | None:
        """The network of the address, if its netmask is set."""
        return network_of(self.address or "", (self.parameters or {}).get(self.netmask_parameter))

    @property
    def namespace(self) -> str | None:
        """The network namespace of the address, of which the node's files show nothing."""
        return (self.parameters or {}).get("network_namespace") or None

    @property
    def searched_route(self) -> str | None:
        """What a route must cover for the agent: the address, with the prefix length if that is set."""
        return f"{self.address}/{self.network.prefixlen}" if self.network else self.address

    @property
    def nic(self) -> str | None:
        """The interface in the parameter nic."""
        return (self.parameters or {}).get("nic", "").partition(":")[0] or None

    @property
    def node(self) -> str:
        """The node, as a sentence names it."""
        return self.failure.node or Phrase("the node")

    @property
    def kind(self) -> str | None:
        """The kind of the fault."""
        return self.fault.kind if self.fault else None

    @property
    def missing_nic(self) -> str | None:
        """The interface that is missing according to the agent."""
        match = None if self.misread_route else NO_NIC.search(self.messages)
        if match and match["unlisted"] and ":" in (self.address or ""):
            return None  # for IPv6, findif.sh also says this of an interface that has no IPv6 address
        return _interface_in(match) if match else None

    @property
    def misread_route(self) -> bool:
        """Whether the agent misread an IPv6 route that is not connected, and took "dev" or the gateway for the interface."""
        match = NO_NIC.search(self.messages)
        word = _interface_in(match) if match else None
        if word is None:
            return False
        is_ipv6_address = ":" in word and ip_of(word) is not None
        return word == "dev" or (is_ipv6_address and self.nic is None)

    @property
    def is_misconfigured(self) -> bool:
        """Whether a parameter is invalid on any node."""
        if _INVALID_PARAMETER.search(self.messages) or has_invalid_netmask(self.parameters or {}):
            return True
        return self.address is not None and ip_of(self.address) is None

    @property
    def may_lack_nic(self) -> bool:
        """Whether the files leave open that nic names a missing interface.

        Up to resource-agents 4.16 that is code 6, and a missing route 1.  From 4.17 on, a start returns 5 for both.
        """
        is_start_with_5 = self.failure.operation == "start" and self.failure.rc == OcfRc.NOT_INSTALLED
        if not is_start_with_5 or not FINDIF_FAILED.search(self.messages) or NO_ROUTE.search(self.messages):
            return False
        return self.parameters is None or (self.nic is not None and not self.has_interfaces)


def _interface_in(match: re.Match[str]) -> str | None:
    """Return the interface in a match of `NO_NIC`, each of whose alternatives has a group of its own."""
    return next((name for name in match.groups() if name), None)


def attempt_of(data: ClusterData, failure: Failure) -> Attempt:
    """Collect what is known of a failed start of an address."""
    texts = [text for event in lines_of_agent(data, failure) for text in (agent_message(event), event.text)]
    parameters = parameters_at(data, failure.resource, failure.time_us)
    network = network_at(data, failure.node, failure.time_us)
    if (parameters or {}).get("network_namespace"):
        network = None  # the node's files show nothing of that namespace
    faults = start_faults(data, failure.resource, network.node, failure.time_us) if network else ()
    fault = next((fault for fault in faults if fault.kind in ("no-interface", *ROUTE_FAULT_KINDS)), None)
    had_segment = network is not None and bool(network.in_segment((parameters or {}).get("ip", "")))
    return Attempt(failure, "\n".join([*texts, failure.reason]), parameters, fault, had_segment, network is not None)


def may_be_findif(failure: Failure) -> bool:
    """Say whether findif can be the reason: agents run it for a start, and newer ones for each monitor."""
    if not is_address(failure) or failure.rc not in _FINDIF_RETURN_CODES or not agent_answered(failure):
        return False
    return failure.operation == "start" or (failure.operation == "monitor" and "findif" in failure.reason)


def lacks_nic(attempt: Attempt) -> bool:
    """Say whether the start failed because the node does not have the interface in the parameter nic."""
    if attempt.is_misconfigured:
        return False
    if attempt.missing_nic is not None:
        return attempt.nic in (attempt.missing_nic, None)
    if attempt.may_lack_nic and attempt.parameters and not needs_route(attempt.parameters):
        return True  # findif has nothing else to find
    return attempt.kind == "no-interface" and not NO_ROUTE.search(attempt.messages)


def start_without_nic(data: ClusterData, monitor: Failure) -> Failure | None:
    """Return the start, within a minute after the monitor `monitor`, that failed because the interface was missing."""
    if not is_address(monitor) or monitor.time_us is None:
        return None
    later_failures = (
        failure
        for failure in failures_at(data, monitor.resource, monitor.node)
        if failure.time_us is not None
        and 0 <= failure.time_us - monitor.time_us <= CLUSTER_REACTION
        and may_be_findif(failure)
    )
    return next((failure for failure in later_failures if lacks_nic(attempt_of(data, failure))), None)
