"""Finds what the agent of a fence device reported on a failed operation of that device."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.devices_in_logs import device_of_line
from ha_report.cluster.configured_tolerances import fence_agent_run_us
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.core import Event
from ha_report.cluster.time_order import known_times
from ha_report.cluster.time_tolerances import RELAYED_LOG_LAG
from ha_report.history.nodes.fence_agent_messages import (
    FENCE_AGENT_PREFIXES,
    agent_or_device_of,
    fence_agent_messages,
    fence_agent_messages_during,
)
from ha_report.history.operations.agent_log import begin_of_run
from ha_report.history.operations.folded_failures import is_result_logged
from ha_report.history.operations.model import Failure

_SBD = "sbd"  # the program, which the agents external/sbd and fence_sbd call; it writes to syslog itself


def fence_agent_messages_of(data: ClusterData, failure: Failure) -> tuple[Event, ...]:
    """Return what the agent of a fence device reported during a failed operation.

    A status may give no time, or one in another zone.  If only a status has the failure, the agent's last run counts.
    """
    if failure.time_us is not None:
        of_run = _messages_of_run(data, failure, failure.time_us)
        if of_run or is_result_logged(data, failure):
            return of_run
    related = [event for event in fence_agent_messages(data) if _may_belong_to(data, event, failure)]
    related += _sbd_messages(data, failure)
    last_us = max(known_times(related), default=None)
    return tuple(related) if last_us is None else _messages_of_run(data, failure, last_us)


def _messages_of_run(data: ClusterData, failure: Failure, result_us: int) -> tuple[Event, ...]:
    """Return what the device's agent, or sbd, logged in the run of `failure` that ended at `result_us`."""
    begin_us, end_us = result_us - fence_agent_run_us(data), result_us + RELAYED_LOG_LAG
    begin_us = min(begin_us, begin_of_run(data, failure.first, result_us) or begin_us)
    of_agents = fence_agent_messages_during(data, begin_us, end_us)
    of_sbd = (event for event in _sbd_messages(data, failure) if begin_us <= (event.time_us or end_us) <= end_us)
    return *(event for event in of_agents if _may_belong_to(data, event, failure)), *of_sbd


def _sbd_messages(data: ClusterData, failure: Failure) -> list[Event]:
    if not (failure.agent_type or failure.resource).endswith(_SBD):
        return []
    events = events_of(data, "unexplained", "daemon-warning")
    return [event for event in events if event.program == _SBD and event.writer in (failure.node, None)]


def _may_belong_to(data: ClusterData, event: Event, failure: Failure) -> bool:
    """Say whether the fence agent's line `event` may be about the device and the node of `failure`."""
    if failure.node is not None and event.writer not in (failure.node, None):
        return False
    if device := device_of_line(data, event):
        return device == failure.resource
    program, agent = agent_or_device_of(event), failure.agent_type
    if program is None or program in (failure.resource, agent):
        return True
    if agent is None:  # the files do not name its agent
        return program.startswith(FENCE_AGENT_PREFIXES)
    return "/" in agent and program == "fence_legacy"  # this agent runs the plugins of cluster-glue
