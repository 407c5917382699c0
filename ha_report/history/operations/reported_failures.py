"""Infers failed operations for which the files have no result line, as is common in pasted excerpts.

The evidence is an agent's errors, output, exit status or timeout, or a raised fail count. Agents also print errors in
probes and in operations that succeed, so `inferred_failed_operations` has rules for when such lines count.

A *run* is the group of lines about one execution of an agent: the same resource, node and operation, close in time. A
*collected* file was fetched from a node, unlike an excerpt, from which any line may be missing.
"""

from collections.abc import Iterable, Iterator
from functools import cache

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    MAX_TEXT_LENGTH,
    any_between,
    between,
    events_about,
    events_of,
    failed_by_resource,
    logged_about,
    logged_by,
    results_of,
)
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.core import TIMED_OUT, Event, FailedOperation, Source, base_name
from ha_report.cluster.time_order import follows_within, known_times, untimed_first
from ha_report.cluster.time_tolerances import (
    LARGE_CLOCK_SKEW,
    LONG_TRANSITION,
    LONGEST_BOOT,
    NEW_MEMBERSHIP,
    ONE_MOMENT,
    USUAL_TIMEOUT,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, microseconds, utc
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.nodes.fence_agent_messages import is_from_fence_agent
from ha_report.history.operations.haresources import is_from_haresources_script, script_failures
from ha_report.knowledge.base import cached_by_site, is_harmless, symptoms
from ha_report.knowledge.confidence import CERTAIN
from ha_report.knowledge.model import BREADTH_ALL_AGENTS, Symptom
from ha_report.logs.lines.message_form import is_generic_error

UNKNOWN_OPERATION = ""  # the agent's line does not name its operation
_RESULT_KINDS = ("operation-result", "operation-ended", "operation-failed", "action-failed")
_FAILURE_SIGNS = ("agent-error", "agent-output", "agent-exited", "agent-timeout", "fail-count")
_CONTROLLER_KINDS = (*_RESULT_KINDS, "action-requested", "action-planned")
_CONTROLLERS = ("crmd", "pacemaker-controld")
_PRINTED_ERROR = lazy_compile(r"\b(?:ERROR|CRIT): ")  # the levels of ocf_log
_NEW_TIME = lazy_compile(r" -> ([1-9]\d{9})\b")


def inferred_failed_operations(data: ClusterData) -> Iterator[FailedOperation]:
    """Yield a failed operation for each run that seems to have failed, although `data` has no record of the failure.

    Resources with a recorded failure are skipped, except for the failures on other nodes that only a fail count
    shows (`_is_unrecorded_peer_failure`). A run counts as failed in any of these cases:

    - It timed out, and its result may be missing: the node has no results at all, or the run is in an excerpt and the
      resource has no results.
    - No line plans, requests or ends any operation on the node, so the agent's lines are all there is to go by. A run
      that a reboot cut short does not count.
    - The agent logged an error after the resource's last request, and no result follows that request.
    - The fail count rose.
    - A recurring monitor gave an exit reason, and the resource was then started again on that node.

    Even then, a resource whose lines are all `is_plain_output` is left out, unless a status shows it as failed. The
    failed scripts of Heartbeat's haresources are yielded last.
    """
    recorded = failed_by_resource(data)
    lines = (event for event in events_of(data, *_FAILURE_SIGNS) if event.resource and _is_failure_sign(event))
    unrecorded = [
        event for event in lines if event.base_resource not in recorded or _is_unrecorded_peer_failure(data, event)
    ]
    if unrecorded:
        yield from _failed_runs(data, unrecorded)
    yield from script_failures(data)


def _failed_runs(data: ClusterData, unrecorded: list[Event]) -> Iterator[FailedOperation]:
    """Yield an operation for each run among the `unrecorded` lines that `inferred_failed_operations` counts as failed."""
    reports = controller_operation_events(data)
    nodes_with_reports = {event.node or event.writer for event in reports}
    nodes_with_results = {event.node or event.writer for event in reports if event.kind in _RESULT_KINDS}
    unfinished = _unanswered_requests(reports)
    by_resource = grouped(unrecorded, lambda event: event.base_resource)
    shown_as_failed = {base_name(state.id) for state in data.resources if state.failed}

    @cache
    def has_trouble(name: str) -> bool:
        return name in shown_as_failed or not all(map(is_plain_output, by_resource[name]))

    for run in _group_into_runs(unrecorded):
        name, node = _resource_and_node(run)
        is_excerpt = run[0].file not in data.collected and not results_of(data, name)
        may_lack_result = is_excerpt or node not in nodes_with_results
        timed_out = may_lack_result and any(event.kind == "agent-timeout" for event in run)
        has_failed = (
            timed_out
            or (node not in nodes_with_reports and not _was_cut_short(data, run))
            or _has_error_after(run, unfinished.get(name))
            or any(map(raises_fail_count, run))
            or _is_recovered_monitor(data, run)
        )
        if has_failed and has_trouble(name):
            yield _operation_from_lines(data, run)


def _was_cut_short(data: ClusterData, run: list[Event]) -> bool:
    """Say whether `run` ends with an agent's error in a collected log, and the node booted within `LONGEST_BOOT`.

    A collected log has the result of every operation that ended. So the result is missing because the machine went down
    while the agent was running, and the error does not show that the operation failed.
    """
    last = run[-1]
    if last.kind != "agent-error" or last.file not in data.collected or last.time_us is None:
        return False
    return bool(logged_by(data, last.writer, last.time_us, last.time_us + LONGEST_BOOT, "booted"))


def is_plain_output(event: Event) -> bool:
    """Say whether `event` is output of an agent that need not mean a failure.

    The tools that an agent calls also write to stderr when it succeeds.
    """
    # The controller repeats output as a notice only if the exit status is not 0, which can be normal for a monitor.
    if event.program in _CONTROLLERS and event.level == "notice" and event.operation != "monitor":
        return False
    return event.kind == "agent-output" and event.reason is None and not _states_failure(event.value_text)


@cached_by_site(1024)
def _states_failure(output: str) -> bool:
    """Say whether output has the level of an error, or is known from a failure."""
    text = output[:MAX_TEXT_LENGTH]
    if _PRINTED_ERROR.search(text):
        return True
    for row in symptoms():
        match = row.search(text)
        if match and _means_failure(row, match[0]):
            return True
    return False


def _means_failure(row: Symptom, words: str) -> bool:
    """Say whether `words`, which the symptom `row` matched in an agent's output, prove that the operation failed.

    A row for all agents, unless it has `in_use`, proves that only if it is certain and names no mere class of errors.
    Any other row does, unless `words` are only a generic error text.
    """
    if row.breadth == BREADTH_ALL_AGENTS and not row.in_use:
        return row.confidence == CERTAIN and not row.error_class
    return not is_generic_error(words)


@per_cluster
def errors_without_resource(data: ClusterData) -> list[list[Event]]:
    """Return the runs of agents whose errors name no resource, if an excerpt has nothing else about operations."""
    if data.collected or data.snapshots or data.failed_operations or controller_operation_events(data):
        return []
    if any(inferred_failed_operations(data)):
        return []
    errors = filter(_is_error_without_resource, events_of(data, "agent-error", "output-by-hand"))
    return [
        *in_runs(of_agent, lambda run, event: follows_within(run[-1], event, USUAL_TIMEOUT))
        for of_agent in grouped(errors, lambda event: (event.writer, event.program)).values()
    ]


def _is_error_without_resource(event: Event) -> bool:
    """Say whether `event` is a resource agent's error that names no Pacemaker resource, and is not harmless."""
    is_from_agent = event.kind == "output-by-hand" or event.program in _known_agents()
    is_unnamed = (is_from_agent and event.resource is None) or is_from_haresources_script(event)
    return is_unnamed and not is_from_fence_agent(event) and not is_harmless(event.text)


@cached_by_site()
def _known_agents() -> frozenset[str]:
    """Return the names of the agents that have symptoms.

    Only the name distinguishes an agent from tools such as cl_status, which log in the same way.
    """
    return frozenset(agent.rpartition(":")[2] for row in symptoms() for agent in row.agents)


def _is_unrecorded_peer_failure(data: ClusterData, line: Event) -> bool:
    """Say whether `line` is one node's report that a fail count rose on another, and no record has that failure.

    Every member logs all fail counts, but only the DC logs the other nodes' results. A record without a time or a node
    may be of any such failure.
    """
    if not raises_fail_count(line) or line.node is None or line.node == line.writer:
        return False
    if line.operation != "stop" and (coverage_of(data).is_logged(line.node, line.time_us) or _follows_join(data, line)):
        return False
    times = _recorded_times(data, line.base_resource, line.node)
    failed_us = _failed_us(data, line)
    if failed_us is None:
        return not (times or is_replayed_count(data, line))
    # A record has the time at which the operation began, which may be a whole timeout earlier.
    is_recorded = any_between(times, failed_us - LONG_TRANSITION, failed_us + LARGE_CLOCK_SKEW)
    return not (is_recorded or END_OF_TIME in times[-1:])


def _follows_join(data: ClusterData, count: Event) -> bool:
    """Say whether the node of `count` had just joined.  After a split, its old counts are then logged again."""
    if count.time_us is None or is_replayed_count(data, count):
        return False
    return bool(logged_about(data, count.node, count.time_us - NEW_MEMBERSHIP, count.time_us, "node-state"))


@per_cluster
def _recorded_times(data: ClusterData, resource: str, node: str | None) -> list[int]:
    """Return the sorted times of the recorded failures of `resource` that may be on `node`; END_OF_TIME if unknown."""
    own = (failed for failed in failed_by_resource(data)[resource] if failed.node in (node, None))
    return sorted(microseconds(failed.time) if failed.time else END_OF_TIME for failed in own)


def is_proven_failure(data: ClusterData, operation: FailedOperation) -> bool:
    """Say whether more than an agent's messages shows that `operation` failed; agents log errors on success, too.

    That is so if `operation` has a return code or a status. It is also so without any result of `operation` itself, if
    the same resource has a recorded failure or a raised fail count, on any node and at any time.
    """
    if operation.rc is not None or operation.status is not None or operation.rc_text is not None:
        return True
    name = base_name(operation.resource)
    return name in failed_by_resource(data) or any(map(raises_fail_count, events_about(data, [name], "fail-count")))


def _is_recovered_monitor(data: ClusterData, run: list[Event]) -> bool:
    """Say whether `run` has a recurring monitor's exit reason, and the cluster restarted the resource right away."""
    exits = [event for event in run if event.operation == "monitor" and event.interval_ms and event.reason]
    if not exits or (time_us := exits[-1].time_us) is None:
        return False
    results = between(results_of(data, exits[-1].base_resource), time_us + SECOND, time_us + USUAL_TIMEOUT)
    return any(event.operation == "start" and event.writer == exits[-1].writer for event in results)


def _has_error_after(run: list[Event], request: Event | None) -> bool:
    """Say whether `run` has an agent's error below `request` in the same log."""
    errors = [event for event in run if event.kind == "agent-error"]
    return request is not None and any(event.file == request.file and event.line > request.line for event in errors)


def _unanswered_requests(reports: list[Event]) -> dict[str, Event]:
    """Return by resource the last request in `reports`, if no result follows.

    Requests for monitors and notifications are ignored.
    """
    requests: dict[str, Event] = {}
    for event in sorted(reports, key=untimed_first):
        name = event.base_resource
        if event.kind == "action-requested" and event.operation not in ("monitor", "notify"):
            requests[name] = event
        elif event.kind in _RESULT_KINDS:
            requests.pop(name, None)
    return requests


def controller_operation_events(data: ClusterData) -> list[Event]:
    """Return the events about planned, requested and finished operations."""
    return events_of(data, *_CONTROLLER_KINDS)


def _is_failure_sign(event: Event) -> bool:
    """Say whether `event` may show that an operation failed.

    These lines count:

    - a message that the agent logged: at the level error or crit, unless it is from a script of haresources;
    - the agent's output: if it has an exit reason, or is of a known operation other than a monitor;
    - the agent's exit: with a status other than 0, unless it is of a monitor;
    - a timeout, and a raised fail count: always.
    """
    if event.kind == "agent-error":
        return event.level in ("error", "crit") and not is_from_haresources_script(event)
    if event.kind == "agent-output":
        return event.reason is not None or event.operation not in ("monitor", None)
    if event.kind == "agent-exited":  # a probe exits with 7 where a resource does not run
        return bool(event.rc) and event.operation != "monitor"
    return event.kind == "agent-timeout" or raises_fail_count(event)


def raises_fail_count(event: Event) -> bool:
    """Say whether `event` raises the fail count of a resource, which happens only after a failure."""
    return event.kind == "fail-count" and (event.rc is not None or event.value not in (None, "0", "(unset)", "(null)"))


def _group_into_runs(events: Iterable[Event]) -> Iterator[list[Event]]:
    """Yield the lines of each run: same resource, node and operation, with no long pause."""
    open_runs: dict[tuple[str | None, ...], list[Event]] = {}
    runs: list[list[Event]] = []
    for event in events:
        key = (event.base_resource, event.node or event.writer, event.operation)
        run = open_runs.get(key)
        if run is not None and follows_within(run[-1], event, USUAL_TIMEOUT):
            run.append(event)
        else:
            open_runs[key] = [event]
            runs.append(open_runs[key])
    yield from _without_duplicates(runs)


def _without_duplicates(runs: list[list[Event]]) -> Iterator[list[Event]]:
    """Yield `runs`, except a run of an unknown operation that is close in time to a run of a known one."""
    with_operation = grouped((run for run in runs if run[0].operation is not None), _resource_and_node)
    begins = {key: sorted(known_times(run[0] for run in same_runs)) for key, same_runs in with_operation.items()}
    untimed = {key for key, same_runs in with_operation.items() if any(run[0].time_us is None for run in same_runs)}

    def is_near_known_run(run: list[Event]) -> bool:
        key, begin_us = _resource_and_node(run), run[0].time_us
        if begin_us is None:
            return key in untimed
        return any_between(begins.get(key, []), begin_us - USUAL_TIMEOUT, begin_us + USUAL_TIMEOUT)

    return (run for run in runs if run[0].operation is not None or not is_near_known_run(run))


def _resource_and_node(run: list[Event]) -> tuple[str, str | None]:
    return run[0].base_resource, run[0].node or run[0].writer


def is_replayed_count(data: ClusterData, line: Event) -> bool:
    """Say whether `line` has another node's fail count, logged just after the writer started the cluster.

    A node that joins logs the existing counts of its peers as if they had just risen, so the failure may be old.
    """
    if line.kind != "fail-count" or line.time_us is None or line.writer in (None, line.node):
        return False
    return bool(logged_by(data, line.writer, line.time_us - NEW_MEMBERSHIP, line.time_us, "stack-started"))


def _failed_us(data: ClusterData, line: Event) -> int | None:
    """Return the time of the failure that `line` reports, which is normally the time of the line.

    A replayed fail count (`is_replayed_count`) is logged long after the failure. The time then comes from the attribute
    last-failure that is logged with it, and is None if there is no such line.
    """
    if line.time_us is None or not is_replayed_count(data, line):
        return line.time_us
    for event in logged_about(data, line.node, line.time_us - ONE_MOMENT, line.time_us + ONE_MOMENT, "last-failure"):
        is_same = (event.resource, event.operation) == (line.resource, line.operation)
        if is_same and (value := _NEW_TIME.search(event.text)):
            return min(int(value[1]) * SECOND, line.time_us)
    return None


def _operation_from_lines(data: ClusterData, run: list[Event]) -> FailedOperation:
    first = run[0]
    return FailedOperation(
        resource=first.resource or "",
        agent=None,
        operation=first.operation or UNKNOWN_OPERATION,
        interval_ms=first.interval_ms,
        node=first.node or first.writer,
        call=first.call,
        rc=next((event.rc for event in run if event.rc is not None), None),
        rc_text=None,
        status=TIMED_OUT if any(event.kind == "agent-timeout" for event in run) else None,
        exit_reason=next((event.reason for event in reversed(run) if event.reason), None),
        time=utc(_failed_us(data, first)),
        sources=tuple(Source(event.file, event.line) for event in run),
    )
