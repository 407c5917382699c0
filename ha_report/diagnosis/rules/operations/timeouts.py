"""Operations that reached their timeout.

Sources: lrmd of cluster-glue, daemons/execd and lib/services of Pacemaker: a timed out agent gets SIGTERM, then SIGKILL.
"""

import math
import re
from collections.abc import Iterator, Sequence
from functools import partial

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.operation_timeouts import operation_with_timeout
from ha_report.cluster.event_lookups import quotes, results_of
from ha_report.cluster.model.core import Event, Evidence, Source
from ha_report.common.phrases import shortened
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import diagnostic_steps, set_timeout, watch_operations
from ha_report.diagnosis.advice.logs_and_checks import has_log
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.from_failures import findings_on, related_failures
from ha_report.diagnosis.messages.deciding_line import (
    has_given_up,
    is_stuck,
    last_sign_of_work,
    leads_of,
    reports_progress,
)
from ha_report.diagnosis.messages.program_messages import statements_of
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.operations.lost_actions import lost_action_cause
from ha_report.diagnosis.rules.operations.silent_agents import simultaneous_failure_parts
from ha_report.evidence.adjacent import agent_lines_until_timeout, execution_times_ms
from ha_report.evidence.harmless_changes import timeout_before_cut
from ha_report.evidence.on_trouble import evidence_on_failure
from ha_report.evidence.stated_waits import pause_beyond
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.changes.earlier_settings import resource_at
from ha_report.history.operations.agent_log import agent_line_message
from ha_report.history.operations.failed_and_healthy_periods import shorter_timeout_ms, timeout_ms_in
from ha_report.history.operations.failure_wording import (
    reported_reason,
)
from ha_report.history.operations.model import Failure
from ha_report.history.operations.run_events import logged_for_run, timeout_events_of
from ha_report.history.operations.stale_failures import stale_failures
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY
from ha_report.results.claim import Basis, Claim, Depth
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step, Steps
lazy from ha_report.diagnosis.checks.measurements import is_usually_near_limit

_LOAD = lazy_compile(r"throttle_\w+: .*(?:High|Extreme)|blocked for more than \d+ seconds|soft lockup|rcu.*stall|OP_STAYED_TOO_LONG", re.IGNORECASE)  # fmt: skip
_CPU_LOAD = lazy_compile(r"CPU load detected: (?P<load>\d{1,5}\.\d{1,6})")
_STALL = lazy_compile(r"task \S{1,40} blocked for more than \d+ seconds|soft lockup - CPU#\d+ stuck for \d+s")
_SHORTEST_ADVISED_S = 60


@rule("operation-timeout")
def operation_timeout(data: ClusterData) -> Iterator[Finding]:
    """Say that an operation did not finish within its timeout.

    Either the agent hung, or the host was slow, or the timeout is too short.  The agent's last messages, and other lines of
    the same half minute, can show which.
    """
    past_failures = {
        stale.failure for stale in stale_failures(data) if stale.is_only_in_status
    }  # for failure-still-listed
    for failures in related_failures(data, lambda failure: _is_timeout(failure) and failure not in past_failures):
        yield from findings_on(data, failures, partial(_conclusion, data))


def _is_timeout(failure: Failure) -> bool:
    return failure.timed_out and not failure.is_fence_device and not failure.is_remote_connection


def _conclusion(data: ClusterData, failures: list[Failure]) -> Cause:
    if lost := lost_action_cause(data, failures):
        return lost
    first = failures[0]
    limit, source = _timeout_ms(data, first, first.time_us)
    if earlier_limit := shorter_timeout_ms(first, limit):
        limit, source = earlier_limit, None
    present_limit, _ = _timeout_ms(data, first, None)
    is_raised = bool(limit and present_limit and present_limit > limit)
    after_limit = Phrase(" after {seconds} s", seconds=f"{limit / 1000:.10g}") if limit else ""
    reason = reported_reason(data, first)
    trouble = from_failures.trouble_of_failure(data, first)
    if limit and (paused := _pause_cause(data, trouble, first, limit, present_limit)):
        return paused
    is_hung = is_stuck(data, trouble)
    load_events = [] if is_hung else logged_for_run(data, first, "load-high")
    is_explained = is_hung or has_given_up(data, trouble)
    load = () if is_explained else (*_overload_lines(data, failures), *quotes(data, load_events[:2]))
    progress = None if is_hung else last_sign_of_work(data, trouble)
    agent_lines = () if reason or has_given_up(data, trouble) else agent_lines_until_timeout(data, first)[-2:]
    has_clue = bool(reason or load_events or leads_of(data, trouble))
    progress_note = Phrase("The service was still busy: {words}.", words=progress.words) if progress else ""
    work_reports = set(filter(reports_progress, map(agent_line_message, agent_lines)))
    is_working = len(work_reports) > 1 and not is_hung  # so its lines do show why it took long
    advised_s = max(2 * _longest_s(data, failures, limit), _SHORTEST_ADVISED_S)
    former_ms = None if is_hung else timeout_before_cut(data, trouble, limit)
    seconds = math.ceil(former_ms / 1000) if former_ms else advised_s
    timeout_steps = set_timeout(data, first.resource, first.operation, _interval_s(data, first), seconds)
    last_messages = _last_messages_sentence(agent_lines) if agent_lines or not has_clue else ""
    parts = [*_load_parts(load), *simultaneous_failure_parts(data, first)]
    remedy: list[Step] = []
    needs_time = not is_hung and bool(
        former_ms or progress or is_working or _was_merely_slow(data, first, limit or first.first.exec_ms or None)
    )
    if not (is_working or former_ms):
        remedy += _search_steps(data, trouble)
    if needs_time and not is_raised:
        remedy += timeout_steps
    verify: Steps = ()
    if needs_time:
        verify = (
            Step.run(
                Phrase(
                    "The run time (exec-time) of {resource} must stay well below the timeout:", resource=first.resource
                ),
                watch_operations(data),
            ),
        )
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.NONE,
        confidence=CAUSE_UNKNOWN,
        clause=Phrase("the {operation} timed out{after}", operation=first.operation, after=after_limit),
        details=Phrase.joined([last_messages, progress_note]),
        parts=tuple(parts),
        claim=Claim(depth=Depth.CAUSE if has_clue or agent_lines else Depth.FAILURE),
        evidence=(
            *quotes(data, [*_executor_lines(data, first), source, progress.source if progress else None]),
            *agent_lines,
        ),
        fix=tuple(remedy),
        verify=verify,
        references=("Pacemaker Explained: operation timeouts; the default is 20 s",),
    )


def _pause_cause(
    data: ClusterData, trouble: Trouble, failure: Failure, limit_ms: int, present_limit_ms: int | None
) -> Cause | None:
    """Return the cause of `failure` if its service announced a pause that cannot end within `limit_ms`."""
    if failure.operation not in ("start", "stop") or not (pause := pause_beyond(data, trouble, limit_ms)):
        return None
    message, pause_s = pause
    words = {"operation": failure.operation, "resource": failure.resource, "pause": pause_s}
    clause = Phrase(
        "its {operation} pauses for {pause} s, but times out after {seconds} s",
        seconds=f"{limit_ms / 1000:.10g}",
        **words,
    )
    steps: list[Step] = []
    if (present_limit_ms or limit_ms) <= pause_s * 1000:
        advised_s = max(2 * pause_s, _SHORTEST_ADVISED_S)
        steps += set_timeout(data, failure.resource, failure.operation, 0, advised_s, pause_s=pause_s)
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.STATED,
        confidence=LIKELY,
        clause=clause,
        message=next(iter(statements_of(message)), None),
        claim=Claim(depth=Depth.CAUSE),
        evidence=quotes(data, [message.source, *_executor_lines(data, failure)]),
        fix=tuple(steps),
    )


def _search_steps(data: ClusterData, trouble: Trouble) -> Iterator[Step]:
    """Yield the steps to learn more.  Once the resource runs on that node again, a check would find nothing."""
    if trouble.lasts:
        with_checks = trouble.operation != "stop"
        yield from diagnostic_steps(data, trouble.resource, trouble.node, trouble.time_us, with_checks=with_checks)
    elif not has_log(data, trouble.node, trouble.time_us):
        yield from diagnostic_steps(data, trouble.resource, trouble.node, trouble.time_us, with_checks=False)


def _was_merely_slow(data: ClusterData, failure: Failure, limit_ms: int | None) -> bool:
    """Say whether an operation usually comes near its limit, or the recorder saw it at work."""
    wait = evidence_on_failure(data, failure).wait
    if wait and wait.kind == "busy":
        return True
    return limit_ms is not None and is_usually_near_limit(data, failure.resource, failure.operation, limit_ms)


def _load_parts(lines: Sequence[Evidence]) -> Iterator[Part]:
    """Yield the highest CPU load that `lines` give a figure for, or else the first stall that they report."""
    loads = {line: float(match["load"]) for line in lines if (match := _CPU_LOAD.search(line.text))}
    if loads:
        line = max(loads, key=loads.__getitem__)
        sentence = Phrase("Pacemaker reported a high CPU load of {load} around that time.", load=f"{loads[line]:.1f}")
        yield Part(Aspect.OPEN, sentence, (line,))
    elif stalls := [(line, match[0]) for line in lines if (match := _STALL.search(line.text))]:
        line, words = stalls[0]
        yield Part(Aspect.OPEN, Phrase("Around that time the log says: {words}.", words=words), (line,))


def _overload_lines(data: ClusterData, failures: list[Failure]) -> list[Evidence]:
    return [*evidence_on_failure(data, failure).lines_near(_LOAD) for failure in failures][:2]


def _last_messages_sentence(agent_lines: Sequence[Evidence]) -> Phrase:
    """Return the sentence about what the agent logged last before the timeout."""
    if not agent_lines:
        return Phrase("ha-report found no message from the agent in these files.")
    messages = Phrase.joined([shortened(agent_line_message(line)) for line in agent_lines], "; ")
    return Phrase("The agent's last messages: {messages}.", messages=messages)


def _timeout_ms(data: ClusterData, failure: Failure, time_us: int | None) -> tuple[int | None, Source | None]:
    """Return the timeout at a time (None: now) by the configuration or the log, and the line that configures it."""
    resource = resource_at(data, failure.resource, time_us)
    operation = operation_with_timeout(resource, failure.operation, failure.first.interval_ms)
    if operation and operation.timeout_ms is not None:
        return operation.timeout_ms, operation.source
    texts = [failure.reason, *(event.text for event in _executor_lines(data, failure))]
    texts += [data.quotes.evidence(Source(*source)).text for source in failure.first.sources[:4]]
    return next(filter(None, map(timeout_ms_in, texts)), None), None


def _longest_s(data: ClusterData, failures: list[Failure], limit_ms: int | None) -> int:
    """Return the longest timeout or duration of the operation in seconds, so that the advised timeout is not shorter."""
    sources = [Source(*source) for failure in failures for run in failure.operations[:3] for source in run.sources[:4]]
    return max([limit_ms or 20_000, *execution_times_ms(data, sources)]) // 1000


def _interval_s(data: ClusterData, failure: Failure) -> int | None:
    """Return the interval of the operation by its result or the executor's line; None if neither has it."""
    for interval_ms in (failure.first.interval_ms, *(line.interval_ms for line in _executor_lines(data, failure))):
        if interval_ms is not None:
            return interval_ms // 1000
    return None if failure.operation == "monitor" else 0


def _executor_lines(data: ClusterData, failure: Failure) -> list[Event]:
    """Return the executor's own line about the timeout."""
    timeout_events = timeout_events_of(data, failure)
    by_line = _writers_by_line(data, failure.resource)  # the host name can differ from the node name
    writers = {failure.node, *(by_line[source] for source in failure.sources if source in by_line)}
    lines = [event for event in timeout_events if event.writer in writers and event.resource == failure.first.resource][
        :2
    ]
    # Pacemaker 1.1 logs two lines, of which the second has the timeout.
    return sorted(lines, key=lambda event: timeout_ms_in(event.text) is None)[:1]


@per_cluster
def _writers_by_line(data: ClusterData, resource: str) -> dict[Source, str | None]:
    results = (event for event in results_of(data, resource) if event.text.lstrip().startswith("Result of"))
    return {Source(event.file, event.line): event.writer for event in results}
