"""Finds the operation to which each line of an agent belongs.

An agent logs with its own pid.  The executor logs the same pid when it starts the agent ("rsc:r_ip start[4] (pid 212)") or
when the agent ends ("r_ip start (call 6, PID 158) exited").  cluster-glue up to 1.0.8 logs no pid: there we take the
operation that was started last for a resource of that agent.  From resource-agents 3.9.6 on the line names its resource:
"IPaddr2(r_ip)[158]".  If no file names the agents, a line belongs to the only operation that could have written it.
"""

from collections.abc import Iterator, Mapping, Sequence

from ha_report.cluster.event_lookups import START_OF_TIME, any_between, between, has_time, time_or_end
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import LONG_TIMEOUT, LONGEST_OPERATION
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.operations.running_operations import RunningOperations

_KINDS_WITH_PID = ("operation-started", "operation-ended", "agent-timeout", "agent-killed")
_Runs = dict[tuple[str | None, str | None], list[TimedEvent]]  # the executor's lines, by node and by pid or agent
# Programs that log like resource agents: fence agents, the tools of Heartbeat and Pacemaker, the scripts for haresources.
_NO_AGENT = lazy_compile(
    r"external/|stonith|fence_|crm|cib|cl_|ccm|attrd|ha_|hb_|ptest|lrmadmin"
    r"|(?:logd|mgmtd|ipfail|dopd|harc|ResourceManager|mach_down|ip-request.*)$"
)


def attribute_agent_lines(events: Sequence[Event], agents: Mapping[str, str]) -> list[Event]:
    """Return `events`, with the resource, operation and call added to each agent's error where known.

    `agents` gives the agent of a resource, such as "ocf:heartbeat:IPaddr2".
    """
    runs = [event for event in events if event.kind in _KINDS_WITH_PID and has_time(event) and event.resource]
    runs.sort(key=time_or_end)
    by_pid = grouped(runs, lambda run: (run.node, run.value))
    by_agent: _Runs = {}
    for run in runs:
        if run.kind == "operation-started" and run.resource and run.resource in agents:
            by_agent.setdefault((run.node, agents[run.resource].rpartition(":")[2]), []).append(run)
    attributed = [
        _with_operation(event, by_pid, by_agent) if event.kind == "agent-error" and has_time(event) else event
        for event in events
    ]
    return _assigned_by_elimination(attributed, agents)


def _with_operation(event: TimedEvent, by_pid: _Runs, by_agent: _Runs) -> Event:
    """Return the agent's error `event` with the operation of the same pid, or else the agent's last started one."""
    time_us = event.time_us
    window = time_us - LONGEST_OPERATION, time_us + LONGEST_OPERATION
    same_pid = between(by_pid.get((event.node, str(event.pid)), []), *window)  # it is named at the start or at the end
    run = min(same_pid, key=lambda run: abs(run.time_us - time_us), default=None)
    if run is None and event.resource is None:
        run = _last_started_run(between(by_agent.get((event.node, event.program), []), *window), event)
    if run is None or event.resource not in (None, run.resource):
        return event
    return _as_line_of(event, run)


def _as_line_of(event: Event, run: Event) -> Event:
    return event._replace(
        resource=run.resource, operation=run.operation, interval_ms=run.interval_ms, call=event.call or run.call
    )


def _last_started_run(runs: list[TimedEvent], event: TimedEvent) -> TimedEvent | None:
    """Return the run that was started last before the event: by the order of lines in one file, else by time."""
    if earlier_runs := [run for run in runs if run.file == event.file and run.line < event.line]:
        return max(earlier_runs, key=lambda run: run.line)
    return max(between(runs, START_OF_TIME, event.time_us), key=time_or_end, default=None)


def _assigned_by_elimination(events: list[Event], agents: Mapping[str, str]) -> list[Event]:
    """Return `events`, giving each error without a resource to the only operation that could have written the error."""
    unnamed = (event for event in events if event.kind == "agent-error" and _is_unnamed(event) and has_time(event))
    errors = grouped(unnamed, lambda event: (event.file, event.writer))
    if not errors:
        return events
    reports = grouped((event for event in events if event.operation), lambda event: (event.file, event.node))
    runs: dict[Event, TimedEvent] = {}
    for place, lines in errors.items():
        running = RunningOperations(reports.get(place, ()))
        for of_agent in grouped(lines, lambda line: line.program).values():
            runs.update(_only_operations(of_agent, running, agents))
    return [
        _as_line_of(event, runs[event]) if event.kind == "agent-error" and event in runs else event for event in events
    ]


def _is_unnamed(error: Event) -> bool:
    return error.resource is None and error.program is not None and not _NO_AGENT.match(error.program)


def _only_operations(
    lines: Sequence[TimedEvent], running: RunningOperations, agents: Mapping[str, str]
) -> Iterator[tuple[Event, TimedEvent]]:
    """Yield the `lines` of one agent that only one running operation could have written, each with that operation.

    Recurring monitors mostly run without being logged. So if the agent also wrote a line while no operation was known
    to run, it probably has such a monitor, which could have written its other lines, too. No line within `LONG_TIMEOUT`
    of such a stray line is yielded.
    """
    candidates = {line: _possible_writers(line, running.at(line), agents) for line in lines}
    strays_us = sorted(line.time_us for line, runs in candidates.items() if not runs)
    for line, runs in candidates.items():
        if len(runs) == 1 and not any_between(strays_us, line.time_us - LONG_TIMEOUT, line.time_us + LONG_TIMEOUT):
            yield line, runs[0]


def _possible_writers(line: Event, runs: Sequence[TimedEvent], agents: Mapping[str, str]) -> list[TimedEvent]:
    """Return the `runs` that could have written `line`: all but the runs of resources known to have another agent."""
    tag = str(line.program)
    return [run for run in runs if agents.get(run.base_resource, tag).rpartition(":")[2] == tag]
