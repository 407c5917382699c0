"""The fence devices that the fencer's log names, and the device for which each agent process ran.

Sources: `log_operation()` (up to 2.0) and `log_async_result()` in daemons/fenced/fenced_commands.c of Pacemaker.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, OcfRc, base_name
from ha_report.cluster.time_tolerances import LONGEST_OPERATION, ONE_MOMENT, ROUNDING
from ha_report.common.safe_regex import lazy_compile

AgentProcess = tuple[str | None, int]  # its node and its pid

_RESULT = lazy_compile(r"Operation '\w+' \[(?P<pid>\d{1,10})\] .{0,400}?(?:device '|using )(?P<device>[^\s']+)")
# The fencer logs stdout under the device's name, and stderr under the agent's.
_STDOUT = lazy_compile(r"(?<!\S)(?P<device>[\w.-]+)[:\[](?P<pid>\d{1,10})\]? \[ ")
_PID_OF_OUTPUT = lazy_compile(r"\w[:\[](?P<pid>\d{1,10})(?:\] |:stderr| \[ )")
_LISTING_KINDS = ("fence-device", "fence-eligible", "fence-ineligible", "fencing-device-started")
_NAMING_KINDS = ("fence-agent-output", "fence-device-check", "fencing-device-result", "daemon-warning")


def is_logged_device(data: ClusterData, resource: str) -> bool:
    """Say whether the fencer's log shows that a resource is a fence device.  Its name proves nothing."""
    return base_name(resource) in logged_devices(data)


@per_cluster
def logged_devices(data: ClusterData) -> frozenset[str]:
    """Return the devices that the fencer registered, considered or ran."""
    listed = (event.value for event in events_of(data, *_LISTING_KINDS))
    run = (_named_device(lines[0]) for lines in _naming_lines(data).values())
    return frozenset(base_name(name) for name in (*listed, *run, *_failed_with_agent(data)) if name)


def _failed_with_agent(data: ClusterData) -> Iterator[str]:
    """Yield each resource that alone failed on a node just as a fence agent complained there, for no known device."""
    outputs = [line for line in events_of(data, "fence-agent-output") if not device_of_line(data, line)]
    if not outputs:
        return
    results = grouped(filter(_is_failed_check, events_of(data, "operation-result")), lambda result: result.writer)
    for line in outputs:
        if line.time_us is not None:
            near = between(results.get(line.writer, []), line.time_us - ROUNDING, line.time_us + ONE_MOMENT)
            if len(names := {result.resource for result in near}) == 1:
                yield from filter(None, names)


def _is_failed_check(result: Event) -> bool:
    """Say whether a start or monitor failed as that of a fence device does: "not running" needs no agent."""
    return result.operation in ("start", "monitor") and result.rc not in (OcfRc.OK, OcfRc.NOT_RUNNING)


def device_of_line(data: ClusterData, line: Event) -> str | None:
    """Return the device that a line names, or for which its process ran; None if the log does not tell."""
    if device := _named_device(line) or line.base_resource:
        return device
    same_process = of_same_process(_naming_lines(data), line)
    return _named_device(same_process[0]) if same_process else None


def agent_process_of(line: Event) -> AgentProcess | None:
    """Return the process of the fence agent that wrote a line, or whose output or result the line has."""
    if line.kind == "agent-error":
        return (line.writer, line.pid) if line.pid else None
    match = (_PID_OF_OUTPUT if line.kind == "fence-agent-output" else _RESULT).search(line.text)
    return (line.writer, int(match["pid"])) if match else None


def of_same_process(by_process: dict[AgentProcess | None, list[Event]], line: Event) -> list[Event]:
    """Return the lines of the same run of an agent.  Much earlier or later, its pid belongs to another process."""
    if (process := agent_process_of(line)) is None:
        return []
    lines = by_process.get(process, [])
    if line.time_us is None:
        return between(lines, END_OF_TIME, END_OF_TIME)
    return between(lines, line.time_us - LONGEST_OPERATION, line.time_us + LONGEST_OPERATION)


@per_cluster
def _naming_lines(data: ClusterData) -> dict[AgentProcess | None, list[Event]]:
    return grouped(filter(_named_device, events_of(data, *_NAMING_KINDS)), agent_process_of)


def _named_device(line: Event) -> str | None:
    match = (_STDOUT if line.kind == "fence-agent-output" else _RESULT).search(line.text)
    return base_name(match["device"]) if match else None
