"""Finds what the agent of a fence device reported on a failed operation of that device."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import fence_agent_run_us
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.core import Event
from ha_report.cluster.time_tolerances import RELAYED_LOG_LAG
from ha_report.history.nodes.fence_agent_messages import FENCE_AGENT_PREFIXES, agent_or_device_of, fence_agent_messages
from ha_report.history.operations.model import Failure

_SBD = "sbd"  # the program, which the agents external/sbd and fence_sbd call; it writes to syslog itself


def fence_agent_messages_of(data: ClusterData, failure: Failure) -> tuple[Event, ...]:
    """Return what the agent of a fence device reports on a failed operation: the lines nearest to it in time."""
    related = [event for event in fence_agent_messages(data) if _may_belong_to(event, failure)]
    if (failure.agent_type or failure.resource).endswith(_SBD):
        events = events_of(data, "unexplained", "daemon-warning")
        related += [event for event in events if event.program == _SBD and event.writer in (failure.node, None)]
    if failure.time_us is None:
        return tuple(related)
    begin, end = failure.time_us - fence_agent_run_us(data), failure.time_us + RELAYED_LOG_LAG
    near = [event for event in related if event.time_us is None or begin <= event.time_us <= end]
    return tuple(near or related)


def _may_belong_to(event: Event, failure: Failure) -> bool:
    if failure.node is not None and event.writer not in (failure.node, None):
        return False
    program, agent = agent_or_device_of(event), failure.agent_type
    if program is None or program in (failure.resource, agent) or event.resource == failure.resource:
        return True
    if agent is None:  # the files do not name its agent
        return program.startswith(FENCE_AGENT_PREFIXES)
    return "/" in agent and program == "fence_legacy"  # which runs the plugins of cluster-glue
