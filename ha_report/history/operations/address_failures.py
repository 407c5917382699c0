"""Recognises the failures of IP address resources.

Source: heartbeat/IPaddr2 and heartbeat/findif.sh of resource-agents.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import (
    agent_of,
    agent_type,
)
from ha_report.cluster.event_lookups import between, events_of
from ha_report.cluster.ip_addresses import ADDRESS_AGENTS
from ha_report.cluster.model.core import Event, OcfRc, base_name
from ha_report.cluster.time_tolerances import DEFAULT_TIMEOUT
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.operations.folded_failures import agent_answered, lines_of_agent
from ha_report.history.operations.model import Failure

_OF_ADDRESS_AGENT = lazy_compile(
    r"findif|Unable to find nic|Invalid interface name|address collision|available, but device has status"
)
_LINK_DOWN = lazy_compile(r"available, but device has status|Failed to add \S+ with error down")


def is_address(failure: Failure) -> bool:
    """Say whether the resource of `failure` is an IP address: by the agent, or if that is unknown, by the exit reason.

    An id that spells out the agent, as in res_IPaddr2_web, counts too.
    """
    if failure.agent_type is not None:
        return failure.agent_type in ADDRESS_AGENTS
    return "IPaddr" in failure.resource or _OF_ADDRESS_AGENT.search(failure.reason) is not None


def is_link_down(failure: Failure) -> bool:
    """Say whether `failure` is of an address whose interface had no link.

    resource-agents 4.17 then returns 5 (not installed), though nothing is missing.
    """
    return is_address(failure) and _LINK_DOWN.search(failure.reason) is not None


def may_be_silent_link_check(data: ClusterData, failure: Failure) -> bool:
    """Say whether `failure` is a recurring monitor of IPaddr2 that returned 5 without a message, as for a dead link."""
    is_ipaddr2 = failure.agent_type == "IPaddr2" or (failure.agent_type is None and "IPaddr2" in failure.resource)
    if not is_ipaddr2 or failure.operation != "monitor" or failure.is_probe or failure.rc != OcfRc.NOT_INSTALLED:
        return False
    has_reported = failure.reason or any(event.level == "error" for event in lines_of_agent(data, failure))
    return agent_answered(failure) and not has_reported


def monitor_found_stopped(failure: Failure) -> bool:
    """Say whether a recurring monitor found the resource unexpectedly stopped."""
    return (
        failure.operation == "monitor"
        and not failure.is_probe
        and failure.rc == OcfRc.NOT_RUNNING
        and not failure.timed_out
    )


def preceding_address_stop(data: ClusterData, failure: Failure) -> Event | None:
    """Return the last stop of another address on the same node, if `failure` is the next monitor after that stop."""
    failed_us = failure.time_us
    if failed_us is None:
        return None
    since_us = failed_us - DEFAULT_TIMEOUT
    if failure.first.interval_ms:
        since_us -= 2 * failure.first.interval_ms * 1000
    last_stop = None
    for event in between(events_of(data, "operation-result"), since_us, failed_us - 1):
        is_stop_on_node = event.operation == "stop" and event.rc == OcfRc.OK and event.node == failure.node
        if not is_stop_on_node or event.resource is None:
            continue
        is_other_resource = base_name(event.resource) != failure.resource
        if is_other_resource and agent_type(agent_of(data, event.resource)) in ADDRESS_AGENTS:
            last_stop = event
    return last_stop
