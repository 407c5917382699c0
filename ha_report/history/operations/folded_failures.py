"""Groups repeated failed operations into failures, and finds the agent's lines that explain each.

A promote that failed 334 times in a row is one failure with its count.

Each of these executions is a *run*, and `Failure.first` is the first run. The second half of the module finds what the
agent logged in that run: by time if the failure has one, and else by the position in the file.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator
from itertools import filterfalse

from ha_report.cluster.cluster_data import ClusterData, per_cluster, per_window
from ha_report.cluster.config.devices_in_logs import device_of_line, logged_devices
from ha_report.cluster.config.lookups import agent_of, known_nodes, states_of
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_of, file_rank, quotes, results_of
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.core import (
    COMPLETE,
    RUNNING,
    TIMED_OUT,
    Event,
    Evidence,
    FailedOperation,
    OcfRc,
    Source,
    base_name,
)
from ha_report.cluster.time_order import is_after
from ha_report.cluster.time_tolerances import ONE_MOMENT, PROCESS_REACTION, SIGN_TO_FAILURE
from ha_report.common.phrases import join_escaped_lines
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, microseconds
from ha_report.history.operations.agent_log import begin_of_run, is_of_other_operation
from ha_report.history.operations.model import Failure
from ha_report.history.operations.repeats import is_repeat
from ha_report.history.operations.reported_failures import inferred_failed_operations, is_proven_failure
from ha_report.knowledge.base import is_harmless
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.logs.reader.positions import lines_from

_LINES_BEFORE = 100  # in logs without times: how far above the result an agent's lines are searched for
_NOISE = lazy_compile(
    r"^(?:#012)*(?:Usage: |/usr/lib\S*/findif version)|^\s*route [\[{]|<AF>|Address Families|List of possible"
    # `runuser` where the account has no home, `ls` of a pattern that fits no file: neither is why anything failed.
    r"|warning: cannot change directory to|^ls: cannot access '?[^' ]*\*"
)
# All lines of a Python traceback but the last, and what fence agents print after each error.
_FENCE_AGENT_NOISE = lazy_compile(r"^\s|^Traceback|Please use '-h' for usage|^[\s^~]*$|DeprecationWarning")
_FENCE_DEVICE_KINDS = ("fence-agent-output", "unexplained")
_AGENT_KINDS = ("agent-error", "agent-warning", "agent-output")
# What ha_log() of resource-agents prints to stderr where no log is set: "2016/11/21_10:19:35  CRIT: the message".
_PRINTED_LINE = lazy_compile(
    r"^(?:(?:\d{4}/\d\d/\d\d_|\w{3} [ \d]\d )[\d:]{8}\s+)?(DEBUG|INFO|NOTICE|WARNING|ERROR|CRIT): *(.*)$"
)
# The output of an operation that crm_resource ran by hand (tools/crm_resource_runtime.c), below its result.
_MANUAL_RUN_RESULT = lazy_compile(r"Operation \w+ for \S+ \(")
_PRINTED_PREFIX = lazy_compile(r"^\s*>?\s*(?:std(?:err|out): )?")
_END_OF_OUTPUT = lazy_compile(
    r"Operation \w+ for \S+ \(|^[\w\[][^#$]{1,60}[#$] |^#|^(?:Cluster|Online|Full|Stack|Resources?)\b"
)
_TRACE_OF_SHELL = lazy_compile(r"^(?:\++ |[A-Za-z_]\w*=)")  # the commands of the agent, and its environment
_WORDS = lazy_compile(r"[^\W\d_]{2}")
_EXIT_REASON = "ocf-exit-reason:"
_KIND_BY_LEVEL = dict.fromkeys(("CRIT", "ERROR"), "agent-error") | {"WARNING": "agent-warning"}
_KIND_BY_LEVEL |= dict.fromkeys(("DEBUG", "INFO", "NOTICE"), "agent-progress")  # these never say why it failed
_PATH = lazy_compile(r"(?<!\S)/[\w./-]*[\w-]")
_OUTPUT_LAG_US = 10_000  # microseconds: the controller logs the output right after the result


@per_cluster
def failures(data: ClusterData) -> tuple[Failure, ...]:
    """Return the failures with repeats folded, in order of first occurrence; failures without a time come last."""
    operations = (*filterfalse(_was_interrupted, data.failed_operations), *_inferred_operations(data))
    nodes = {event.node for event in events_of(data, "node-state", "remote-node-lost")} | set(known_nodes(data))
    nodes |= {state.node for state in data.resources}  # a status does not list a guest node that is down
    folded = [
        Failure(
            tuple(run),
            agent_of(data, run[0].resource, run[0].agent),
            run[0].resource in nodes,
            is_proven_failure(data, run[0]),
            is_named_by_fencer=base_name(run[0].resource) in logged_devices(data),
        )
        for equal in grouped(operations, _outcome_key).values()
        for run in in_runs(equal, lambda run, operation: is_repeat(data, run[-1], operation))
    ]
    return tuple(sorted(folded, key=lambda failure: (_begin_us(failure), failure.resource)))


@per_cluster
def _inferred_operations(data: ClusterData) -> list[FailedOperation]:
    return list(inferred_failed_operations(data))


def proven_inferred_operations(data: ClusterData) -> list[FailedOperation]:
    """Return the failed executions that no result line has, but that an exit, a timeout or a fail count proves."""
    return [operation for operation in _inferred_operations(data) if is_proven_failure(data, operation)]


@per_window
def all_failed_operations(data: ClusterData) -> list[FailedOperation]:
    """Return the failed executions for the outputs, including any that only an exit, a timeout or a fail count proves.

    They are in order of time, those without a time last.  An agent's error alone proves no failure.
    """
    inferred = [
        operation._replace(agent=agent_of(data, operation.resource))
        for operation in proven_inferred_operations(data)
        if not operation.time or data.asked.holds(microseconds(operation.time))
    ]
    return sorted([*data.failed_operations, *inferred], key=lambda operation: (operation.time is None, operation.time))


def failures_between(data: ClusterData, begin_us: int, end_us: int) -> tuple[Failure, ...]:
    """Return the failures that began from `begin_us` to `end_us`."""
    all_failures = failures(data)
    return all_failures[
        bisect_left(all_failures, begin_us, key=_begin_us) : bisect_right(all_failures, end_us, key=_begin_us)
    ]


def _begin_us(failure: Failure) -> int:
    return END_OF_TIME if failure.time_us is None else failure.time_us


def failures_of_resource(data: ClusterData, resource: str) -> list[Failure]:
    """Return the failures of `resource` on all nodes, in order of time."""
    return _failures_by_resource(data).get(resource, [])


@per_cluster
def _failures_by_resource(data: ClusterData) -> dict[str, list[Failure]]:
    return grouped(failures(data), lambda failure: failure.resource)


def failures_at(data: ClusterData, resource: str, node: str | None) -> list[Failure]:
    """Return the failures of `resource` on `node`, in order of time."""
    return _failures_by_resource_and_node(data).get((resource, node), [])


@per_cluster
def _failures_by_resource_and_node(data: ClusterData) -> dict[tuple[str, str | None], list[Failure]]:
    return grouped(failures(data), lambda failure: (failure.resource, failure.node))


def _was_interrupted(operation: FailedOperation) -> bool:
    """Say whether a clean-up or the executor's exit interrupted `operation`, so that the agent never answered.

    Source: daemons/controld/controld_execd_state.c of Pacemaker.  The cluster tries again.
    """
    if operation.exit_reason == "Action was pending when executor connection was dropped":
        return True
    return operation.status == "Internal communication failure" and operation.exit_reason in (None, "No such device")


def _outcome_key(operation: FailedOperation) -> tuple[object, ...]:
    """Return what equal failures have in common; the return code of a timeout means nothing."""
    result = TIMED_OUT if operation.status == TIMED_OUT else operation.rc
    return base_name(operation.resource), operation.node, operation.operation, operation.interval_ms, result


@per_cluster
def lines_of_agent(data: ClusterData, failure: Failure) -> tuple[Event, ...]:
    """Return what the agent logged in the first run of `failure`, each text once, in order of file and line.

    1. Take the agent's lines from `ONE_MOMENT` before the result to `PROCESS_REACTION` after it. For a timeout, begin
       at the start of the run or, if that is unknown, `SIGN_TO_FAILURE` before the result.
    2. If any real error among them names its operation, drop the lines that name none, which may be of another run.
    3. If no line is left, use pasted lines of the agent, which may be of another attempt.

    For a failure without a time, the lines above the result in the same file replace steps 1 and 2.
    """
    if failure.time_us is None:
        return _agent_lines_by_position(data, failure) or _pasted_agent_lines(data, failure)
    look_back_us = SIGN_TO_FAILURE if failure.timed_out else ONE_MOMENT
    begin = failure.time_us - look_back_us
    if failure.timed_out:
        began = begin_of_run(data, failure.first, failure.time_us)
        if began is not None:
            begin = began - SECOND  # the agent's times have no fraction
    kinds = (*_AGENT_KINDS, *_FENCE_DEVICE_KINDS) if failure.is_fence_device else _AGENT_KINDS
    lines = map(_with_printed_level, between(events_of(data, *kinds), begin, failure.time_us + PROCESS_REACTION))
    near = [event for event in lines if not is_noise(event)]
    if failure.is_fence_device:
        near = [event for event in near if device_of_line(data, event) in (None, failure.resource)]
    events = [event for event in near if _may_belong_to(data, event, failure)]
    # A timeout kills the agent, so its lines after the result belong to the next operation.
    if failure.timed_out and is_result_logged(data, failure):
        events = [event for event in events if not _is_logged_by_agent_after(event, failure.time_us)]
    events += _lines_on_same_path(near, events, failure)
    has_attributed_error = any(event.operation is not None and is_real_error(event) for event in events)
    attributed = [event for event in events if event.operation is not None] if has_attributed_error else []
    ordered = sorted(attributed or events, key=lambda event: (file_rank(event.file), event.file, event.line))
    by_message: dict[str, Event] = {}
    for event in ordered:
        by_message.setdefault(agent_message(event), event)
    distinct = tuple(sorted(by_message.values(), key=lambda event: (event.file, event.line)))
    return distinct or _pasted_agent_lines(data, failure)


def _is_logged_by_agent_after(event: Event, time_us: int) -> bool:
    """Say whether `event` is an agent's error or warning after `time_us`, which may be rounded down to a second."""
    end_us = time_us if time_us % SECOND else time_us + SECOND - 1
    return event.kind in ("agent-error", "agent-warning") and is_after(event, end_us)


def _pasted_agent_lines(data: ClusterData, failure: Failure) -> tuple[Event, ...]:
    """Return the pasted lines of the agent that may be about `failure`, for a run without lines at the right time.

    People paste a status and some lines of the log, which are often of another attempt.
    """
    failed_us, events = failure.time_us, _pasted_by_resource(data).get(failure.resource, [])
    if failed_us is not None and is_result_logged(data, failure):
        events = [
            *between(events, failed_us - SIGN_TO_FAILURE, failed_us + PROCESS_REACTION),
            *between(events, END_OF_TIME, END_OF_TIME),
        ]
        events = [event for event in events if not (failure.timed_out and _is_logged_by_agent_after(event, failed_us))]
    matching = tuple(event for event in events if _may_belong_to(data, event, failure))
    return matching or _output_under_other_name(data, failure)


@per_cluster
def _pasted_by_resource(data: ClusterData) -> dict[str, list[Event]]:
    named = (event for event in events_of(data, *_AGENT_KINDS) if event.resource)
    return grouped(_only_pasted(data, named), lambda event: event.base_resource)


def _only_pasted(data: ClusterData, lines: Iterable[Event]) -> list[Event]:
    """Return the `lines` that a user pasted, as opposed to collected ones, without the noise."""
    pasted = (_with_printed_level(event) for event in lines if event.file not in data.collected)
    return [event for event in pasted if not is_noise(event)]


def is_result_logged(data: ClusterData, failure: Failure) -> bool:
    """Say whether a log has the result of `failure`, so that the failure's time can be compared with other lines.

    A status gives only the time at which the operation began, and often in another time zone.
    """
    failed_us = failure.time_us
    if failed_us is None:
        return False
    span = failed_us - PROCESS_REACTION, failed_us + PROCESS_REACTION
    results = between(results_of(data, failure.resource), *span)
    return any(event.program and Source(event.file, event.line) in failure.sources for event in results)


def _agent_lines_by_position(data: ClusterData, failure: Failure) -> tuple[Event, ...]:
    """Return the agent's lines at or just above the lines that report `failure`, which has no time."""
    sources = failure.sources
    last_lines = dict(sorted(sources))  # the last line in each file
    before = tuple(
        event
        for event in map(_with_printed_level, events_of(data, *_AGENT_KINDS))
        if event.file in last_lines
        and (Source(event.file, event.line) in sources or 0 <= last_lines[event.file] - event.line <= _LINES_BEFORE)
        and _may_belong_to(data, event, failure)
        and not is_noise(event)
    )
    return (*before, *_manual_run_output(data, last_lines))


def _manual_run_output(data: ClusterData, last_lines: dict[str, int]) -> Iterator[Event]:
    """Yield what an agent printed below the result of an operation that was run by hand, up to the next result or prompt.

    `last_lines` has, for each file, the number of the last line that reports the failure.
    """
    results = [event for event in events_of(data, "operation-result") if event.line == last_lines.get(event.file)]
    for result in results:
        if _MANUAL_RUN_RESULT.search(result.text):
            yield from _output_below(data, result)


def _output_below(data: ClusterData, result: Event) -> Iterator[Event]:
    for line in lines_from(data, Source(result.file, result.line + 1), _LINES_BEFORE):
        if _END_OF_OUTPUT.search(line.text):
            break
        if event := _event_from_output(result, _PRINTED_PREFIX.sub("", line.text), line.line):
            yield event


@per_cluster
def lines_of_manual_runs(data: ClusterData) -> frozenset[Source]:
    """Return the lines with the result or the output of an operation that somebody ran by hand."""
    results = (event for event in events_of(data, "operation-result") if event.text.lstrip().startswith("Operation "))
    manual = [event for event in results if _MANUAL_RUN_RESULT.search(event.text)]
    output = [*_output_below(data, result) for result in manual]
    return frozenset(Source(event.file, event.line) for event in (*manual, *output, *events_of(data, "output-by-hand")))


def _event_from_output(result: Event, text: str, number: int) -> Event | None:
    """Return `text`, printed on line `number` below `result`, as an event; None for shell traces and progress."""
    line = result._replace(kind="agent-output", program=None, reason=None, value=text, text=text, line=number, rc=None)
    if text.startswith(_EXIT_REASON):
        reason = text.removeprefix(_EXIT_REASON).strip()
        return line._replace(kind="agent-error", value=None, reason=reason)
    line = _with_printed_level(line)
    if _TRACE_OF_SHELL.search(text) or _WORDS.search(text) is None or is_noise(line):
        return None
    return line


def _with_printed_level(event: Event) -> Event:
    """Return `event` reclassified by the level in the printed text, such as "ERROR:".

    An agent that has no log prints its messages.
    """
    match = _PRINTED_LINE.match(event.value_text) if event.kind == "agent-output" else None
    if match is None:
        return event
    return event._replace(kind=_KIND_BY_LEVEL[match[1]], value=match[2], program=None)


def _may_belong_to(data: ClusterData, event: Event, failure: Failure) -> bool:
    """Say whether the agent's line `event` can belong to the operation of `failure`.

    The node must agree. A fence device's line must name the device or its agent. Any other line must name the resource
    or come from its agent, and must not be of another operation or another monitor interval.
    """
    if event.node not in (failure.node, None) and event.writer != failure.node:
        return False
    if event.kind == "unexplained":
        return event.program == "sbd" and failure.agent_type is not None and failure.agent_type.endswith("sbd")
    if event.kind == "fence-agent-output":
        is_plugin = failure.agent_type is not None and "/" in failure.agent_type
        plugin = "fence_legacy" if is_plugin else None  # this agent runs the plugins of cluster-glue
        return event.value in (failure.agent_type, failure.resource, plugin)
    if event.resource is None and (failure.agent_type is None or event.program != failure.agent_type):
        return False
    if event.resource is not None and base_name(event.resource) != failure.resource:
        return False
    if failure.knows_operation and event.operation not in (failure.operation, None):
        return False
    is_untagged = event.operation is None and failure.knows_operation
    if is_untagged and is_of_other_operation(data, Source(event.file, event.line), failure.first):
        return False
    intervals = {event.interval_ms, failure.first.interval_ms} - {None}  # a result in syslog has none
    return len(intervals) <= 1 or failure.operation != "monitor"


def is_real_error(event: Event) -> bool:
    """Say whether `event` is an error of an agent, other than those that healthy clusters log too."""
    return event.kind == "agent-error" and not is_harmless(agent_message(event))


def is_noise(event: Event) -> bool:
    """Say whether `event` explains nothing, like an empty line or a usage text (findif of 1.0 prints one on errors)."""
    if event.kind == "agent-progress":
        return True
    if event.kind in ("agent-output", "fence-agent-output") and not join_escaped_lines(
        event.reason or event.value_text
    ):
        return True
    if event.kind == "fence-agent-output":
        return not join_escaped_lines(event.reason_text) or _FENCE_AGENT_NOISE.search(event.reason_text) is not None
    return _NOISE.search(event.value_text) is not None or not agent_message(event)


def result_lines(data: ClusterData, failure: Failure) -> tuple[Evidence, ...]:
    """Return the line that proves `failure` best: the result in the node's own log, if there is one."""
    sources = sources_of(failure)[:12]
    for line in map(data.quotes.evidence, sources):
        if _is_result_line(line.text, failure):
            return (line,)
    return quotes(data, sources)[:1]


def sources_of(failure: Failure) -> list[Source]:
    """Return the lines that report `failure`, beginning with the node's own detail log."""
    node_folder = f"{failure.node}/"
    return sorted(failure.first.sources, key=lambda source: (node_folder not in source.file, file_rank(source.file)))


def _is_result_line(text: str, failure: Failure) -> bool:
    """Say whether a line has the result, rather than what the agent printed."""
    words = ("Result of ", "LRM operation ", "Operation ", "returned '", "(node=", "on_node=", " on ")
    return failure.resource in text and any(word in text for word in words) and "output [" not in text


def agent_answered(failure: Failure) -> bool:
    """Say whether the agent returned a result for `failure`, unlike after a timeout or an execution error."""
    return failure.first.status in (COMPLETE, None)


def is_harmless_probe_failure(data: ClusterData, failure: Failure) -> bool:
    """Say whether `failure` is a probe that found no program on one node, while the resource runs on another.

    That is normal where nodes have different tasks.
    """
    is_not_installed = failure.is_probe and (
        failure.rc == OcfRc.NOT_INSTALLED or failure.first.status == "Not installed"
    )
    if not is_not_installed:
        return False
    instances = states_of(data, failure.resource)
    running_nodes = {
        instance.node for instance in instances if instance.role in RUNNING and instance.node and not instance.failed
    }
    return bool(running_nodes) and failure.node not in running_nodes


def events_since(events: list[Event], time_us: int | None) -> list[Event]:
    """Return the sorted `events` from a second before `time_us` on, including events without a time."""
    return events if time_us is None else between(events, time_us - SECOND, END_OF_TIME)


def _lines_on_same_path(near: list[Event], run_lines: list[Event], failure: Failure) -> list[Event]:
    """Return the agents' errors in `near` that name no resource, but share a path with the output in `run_lines`.

    Agents of resource-agents 1.0 log only their type, and often no file tells the type of the resource.
    """
    if failure.agent_type is not None:
        return []
    paths = {*_PATH.findall(event.value_text) for event in run_lines if event.kind == "agent-output"}
    return [
        event
        for event in near
        if event.kind == "agent-error" and event.resource is None and event not in run_lines
        and event.writer == failure.node and paths & set(_PATH.findall(event.text))
    ]  # fmt: skip


def _output_under_other_name(data: ClusterData, failure: Failure) -> tuple[Event, ...]:
    """Return output that was logged together with the result of `failure`, but for a resource that has no results.

    People rename resources in what they paste, and miss a line.
    """
    failed_us = failure.time_us
    output = (
        () if failed_us is None else between(events_of(data, "agent-output"), failed_us, failed_us + _OUTPUT_LAG_US)
    )
    near = [
        event
        for event in _only_pasted(data, output)
        if event.kind == "agent-output" and event.resource and event.operation == failure.operation
        and failure.node in (event.node, event.writer) and base_name(event.resource) != failure.resource
        and not results_of(data, base_name(event.resource))
    ]  # fmt: skip
    return tuple(near) if len({event.resource for event in near}) == 1 else ()
