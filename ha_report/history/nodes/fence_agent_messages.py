"""Finds the messages of fence agents, so that a failed fencing or fence device can be explained in their words.

A fence agent writes to stderr, which the fencer logs under the agent's or the device's name, and to syslog under its
own name (lib/fencing.py of fence-agents). So the same message is often logged twice.

A *run* is one call of an agent. Its lines have the same node and process id. When the run ends, the fencer logs an
*answer*: a line with that process id and what the device returned. Messages without a time, as in some pastes, could
belong to any run, so the searches by period always include them.
"""

from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.devices_in_logs import AgentProcess, agent_process_of, device_of_line, of_same_process
from ha_report.cluster.configured_tolerances import fence_agent_run_us, one_fencing_us
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_of, file_rank, time_or_end
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.cluster.time_tolerances import CLOCK_SKEW
from ha_report.common.phrases import join_escaped_lines
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.agent_lines import agent_message

_AGENT_MESSAGE_KINDS = ("fence-agent-output", "agent-error", "fencing-plugin-failed")
FENCE_AGENT_PREFIXES = ("external/", "stonith", "fence_")  # of the programs that log for a fence device
# What Python prints before the last line of an exception, and what fence agents print after each complaint.
_NOISE = lazy_compile(
    r"^\s*$|^\s+(?:File|raise|return|self\.)|^During handling|Please use '-h' for usage|^[\s^~]*$"
    r"|Deprecat|InsecureRequestWarning|warnings\.warn|Ignoring (?:unknown )?option|Delay \d+ second|\bsetlocale: "
)
_PYTHON_WARNING = lazy_compile(r"\S:\d+: \w*Warning: ")  # as warnings.formatwarning writes it


@per_cluster
def fence_agent_messages(data: ClusterData) -> list[Event]:
    """Return the messages of all fence agents in order of time, without noise and without duplicates.

    Messages are duplicates if they have the same text, node and device, and fall into the same slot when time is cut
    into slots of `CLOCK_SKEW` (2 s). The copy that is kept is the first in the order of `file_rank`.
    """
    distinct: dict[tuple[str, str | None, str | None, int | None], Event] = {}
    in_file_order = sorted(
        events_of(data, *_AGENT_MESSAGE_KINDS), key=lambda event: (file_rank(event.file), event.file, event.line)
    )
    for event in _without_python_warnings(in_file_order):
        text = fence_agent_text(event)
        if (event.kind != "agent-error" or is_from_fence_agent(event)) and text and not _NOISE.search(text):
            time_slot = None if event.time_us is None else event.time_us // CLOCK_SKEW
            distinct.setdefault((text, event.writer, device_of_line(data, event), time_slot), event)
    return sorted(distinct.values(), key=lambda event: (time_or_end(event), event.file, event.line))


def _without_python_warnings(events: Iterable[Event]) -> Iterator[Event]:
    """Drop each warning of Python, and the indented line of source code that the same process prints next."""
    just_warned = set()
    for event in events:
        process = (event.file, event.writer, event.value, event.pid)
        if _PYTHON_WARNING.search(event.text):
            just_warned.add(process)
            continue
        # The fencer puts each line of stderr in "[ ... ]", so more spaces after the bracket are an indentation.
        is_source_line = process in just_warned and "[   " in event.text
        just_warned.discard(process)
        if not is_source_line:
            yield event


def fence_agent_messages_during(
    data: ClusterData, begin_us: int, end_us: int, answers: Iterable[Event] = ()
) -> list[Event]:
    """Return the fence agents' messages from `begin_us` to `end_us`, and the earlier ones of the same runs.

    A slow agent may log its error before `begin_us`, and end only later. So the result has three parts, in this order:

    1. the messages before `begin_us` of each run that also logged in the period, or that ended with one of `answers`;
    2. the messages in the period;
    3. all messages without a time.
    """
    messages = fence_agent_messages(data)
    within = between(messages, begin_us, end_us)
    one_per_run = {agent_process_of(line): line for line in (*within, *answers)}.values()
    of_runs = (line for last in one_per_run for line in of_same_process(_messages_by_process(data), last))
    earlier = sorted((line for line in of_runs if time_or_end(line) < begin_us), key=time_or_end)
    return [*earlier, *within, *between(messages, END_OF_TIME, END_OF_TIME)]


def has_agent_messages(data: ClusterData, answer: Event) -> bool:
    """Say whether the fence agent reported anything in the run that ended with the fencer's `answer`."""
    return bool(of_same_process(_messages_by_process(data), answer))


@per_cluster
def _messages_by_process(data: ClusterData) -> dict[AgentProcess | None, list[Event]]:
    return grouped(fence_agent_messages(data), agent_process_of)


def fence_agent_messages_before(data: ClusterData, result: Event) -> list[Event]:
    """Return the fence agents' messages that may explain `result`, a line on how a call of a fence device ended.

    These are the messages of any agent, from as long before `result` as an agent can run, with the additions of
    `fence_agent_messages_during`. If `result` has no time, all messages are returned.
    """
    if result.time_us is None:
        return fence_agent_messages(data)
    return fence_agent_messages_during(data, result.time_us - fence_agent_run_us(data), result.time_us)


def results_after(data: ClusterData, message: Event) -> list[Event]:
    """Return all results of fencings and operations from `message` on, for as long as one fencing can take.

    They are chosen by time alone. The caller has to pick those of the right device. There are none if `message` has no
    time.
    """
    results = events_of(data, "fencing-device-result", "fencing-result", "operation-result", "operation-ended")
    if message.time_us is None:
        return []
    return between(results, message.time_us, message.time_us + one_fencing_us(data))


def fence_agent_text(event: Event) -> str:
    """Return the fence agent's own words in `event`, without the framing that the log and the agent add."""
    if event.kind != "fencing-plugin-failed":
        return agent_message(event)
    return join_escaped_lines(event.text)


def is_from_fence_agent(event: Event) -> bool:
    """Say whether a line was logged by a fence agent or a stonith plugin."""
    return event.program is not None and event.program.startswith(FENCE_AGENT_PREFIXES)


def agent_or_device_of(event: Event) -> str | None:
    """Return the agent or device that a message names; None if the line is truncated."""
    return event.program if event.kind == "agent-error" else event.value
