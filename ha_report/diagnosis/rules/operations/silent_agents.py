"""Reports agents that were killed or failed without a message, and interprets their return codes.

Sources: `async_action_complete()` of lib/services/services_linux.c and `log_finished()` of daemons/execd/execd_commands.c
in Pacemaker 2.1, `operation_finished()` and `log_finished()` of 1.1; `on_ra_proc_finished()` of lrm/lrmd/lrmd.c in cluster-glue 1.0,
where only debug names the signal: otherwise lrmd logs the start of such a run, but not its end.
`apache_monitor_basic()`, `monitor_tomcat()` and `clvmd_start()` of the agents in resource-agents 4.x.
"""

from collections import Counter
from collections.abc import Hashable, Iterator, Sequence
from functools import partial
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import file_rank, quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, OcfRc
from ha_report.cluster.time_order import known_times
from ha_report.cluster.time_tolerances import EFFECTS_APART
from ha_report.common.numerals import whole_number
from ha_report.common.phrases import abbreviated_list_of
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import diagnostic_steps, kernel_log, services, system
from ha_report.diagnosis.advice.command_template import CommandTemplate
from ha_report.diagnosis.advice.logs_and_checks import has_kernel_log
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.from_failures import finding_from, findings_on, related_failures
from ha_report.diagnosis.messages.symptom_search import symptom_of_failure
from ha_report.diagnosis.rule_definition import rule
from ha_report.facts.fence_device_lapses import is_lapse_of_fence_device
from ha_report.facts.of_failures import failed_facts
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.history.operations.address_failures import is_address
from ha_report.history.operations.failure_wording import (
    on_nodes_phrase,
    reported_reason,
    return_code_text,
)
from ha_report.history.operations.folded_failures import agent_answered, failures
from ha_report.history.operations.model import Failure
from ha_report.history.operations.run_events import logged_for_run, logged_with_result
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import WHAT_LED_TO_IT, Aspect, Part
from ha_report.results.step import Step, Steps
from ha_report.wording.recorded_absences import CompleteRun, silent_agent_clause, silent_agent_sentence

_OPERATIONS = ("start", "monitor", "reload", "reload-agent")  # other rules are for a stop or a promote
_LRM_OP_ERROR = "Error"  # status of a run that returned no result
_NO_RESULT_SENTENCE = Phrase(
    "The agent returned no result: it exited unexpectedly, or another process or the kernel killed it."
)


@rule("agent-killed")
def agent_killed(data: ClusterData) -> Iterator[Finding]:
    """Say that a signal killed an agent before it returned, and whether the node was out of memory at that time.

    The cluster counts it as return code 1 (error).  An agent that the cluster itself killed after its timeout is another
    finding (operation-timeout).
    """
    for group in related_failures(data, lambda failure: _is_run_of_agent(failure) and bool(_kill_event(data, failure))):
        killed = [line for failure in group if (line := _kill_event(data, failure))]
        yield finding_from(data, group, _killed_agent_cause(data, group, killed))


def _is_run_of_agent(failure: Failure) -> bool:
    """Say whether an agent ran without reaching its timeout."""
    run_by_agent = not failure.is_fence_device and not failure.is_remote_connection
    return run_by_agent and failure.operation in _OPERATIONS and not failure.timed_out


def _kill_event(data: ClusterData, failure: Failure) -> Event | None:
    """Return the executor's line about the signal that killed the agent, or about a run that returned no result."""
    return _event_for_run(logged_with_result(data, failure, "agent-killed"), failure) or _run_without_result(
        data, failure
    )


def _run_without_result(data: ClusterData, failure: Failure) -> Event | None:
    """Return lrmd's line (cluster-glue) for the start of a run that neither returned a result nor timed out."""
    if failure.first.status != _LRM_OP_ERROR:
        return None
    started = _event_for_run(logged_for_run(data, failure, "operation-started"), failure)
    if started is None or started.value is None:
        return None
    ended = logged_for_run(data, failure, "operation-ended", "agent-exited")
    pid = whole_number(started.value)
    if any(event.value == started.value or event.pid == pid for event in ended):
        return None
    return started


def _event_for_run(events: Sequence[Event], failure: Failure) -> Event | None:
    """Return the event of exactly this run, from the most detailed log."""
    results = [
        event
        for event in events
        if event.base_resource == failure.resource
        and event.operation == failure.operation
        and event.interval_ms in (failure.first.interval_ms, None)
        and event.call in (failure.first.call, None)
    ]
    return min(results, key=lambda event: file_rank(event.file), default=None)


def _killed_agent_cause(data: ClusterData, failures: list[Failure], killed: Sequence[Event]) -> Cause:
    first = failures[0]
    signal = killed[0].value if killed[0].kind == "agent-killed" else None
    if signal:
        clause = Phrase("its agent was killed by signal {signal}", signal=signal)
    else:
        clause = Phrase("its agent was killed by a signal")
    oom_kills = logged_with_result(data, first, "oom-kill")[:1]
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.NONE if signal else Basis.STATED,
        confidence=CAUSE_UNKNOWN if signal else LIKELY,
        clause=clause,
        details=Phrase.joined([_NO_RESULT_SENTENCE, *(_oom_sentence(event) for event in oom_kills)]),
        evidence=quotes(data, (*killed, *oom_kills)),
        fix=tuple(_steps_to_find_killer(data, failures, oom_kills)),
        references=("Pacemaker: a signal that ends an agent counts as an answer of 1 (error)",),
        open_question=WHAT_LED_TO_IT,
    )


def _steps_to_find_killer(data: ClusterData, failures: list[Failure], oom_kills: Sequence[Event]) -> Iterator[Step]:
    first, location = failures[0], on_nodes_phrase(failures)
    if not (oom_kills or has_kernel_log(data, first.node, first.time_us)):
        yield Step.search(
            Phrase(
                "Find out what killed the agent{where}: a person, a watchdog, or the kernel because memory ran out:",
                where=location,
            ),
            kernel_log(data, first.resource, first.time_us),
        )


def _oom_sentence(event: Event) -> Phrase:
    """Return the sentence about the process that the kernel killed, which can be the agent or a process that it started."""
    return Phrase(
        "At the same time, the machine ran out of memory, and the kernel killed {process}.", process=event.value
    )


@rule("agent-silent")
def agent_silent(data: ClusterData) -> Iterator[Finding]:
    """Say that an agent returned 1 (error) and neither logged nor printed anything.

    The detail log has everything that agents print and log.  So their silence is proved only if that log has the same run,
    and no lines were dropped at that time.
    """
    for group in related_failures(data, partial(_is_silent, data)):
        yield from findings_on(data, group, partial(_silent_agent_cause, data))


def _is_silent(data: ClusterData, failure: Failure) -> bool:
    """Say whether only the return code is known; for addresses, another rule examines the network."""
    generic = failure.rc == OcfRc.UNKNOWN_ERROR and agent_answered(failure)
    if not (generic and _is_run_of_agent(failure)) or is_address(failure) or not _run_end_event(data, failure):
        return False
    return reported_reason(data, failure) is None and symptom_of_failure(data, failure) is None


def _run_end_event(data: ClusterData, failure: Failure) -> CompleteRun | None:
    """Return the executor's line about the end of the run, unless a log of the node lost lines at that time."""
    if logged_for_run(data, failure, "log-lost") or _kill_event(data, failure):
        return None
    end = _event_for_run(logged_with_result(data, failure, "operation-ended"), failure)
    return CompleteRun(end) if end else None


def _silent_agent_cause(data: ClusterData, failures: list[Failure]) -> Cause:
    first, runs = failures[0], [run for failure in failures if (run := _run_end_event(data, failure))]
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.NONE,
        confidence=LIKELY,
        clause=silent_agent_clause(runs[0], return_code_text(first)),
        clause_beside_message=Phrase("its agent returned {answer}", answer=return_code_text(first)),
        details=silent_agent_sentence(runs[0]),
        evidence=quotes(data, runs),
        fix=tuple(diagnostic_steps(data, first.resource, first.node, first.time_us)),
        references=("OCF resource agent API: 1, OCF_ERR_GENERIC, tells nothing but that it failed",),
    )


class SilentResultMeaning(NamedTuple):
    """The meaning of a return code that comes without a message."""

    title: Phrase
    cause: Phrase
    instruction: Phrase
    command: CommandTemplate


_REQUEST_PAGE_STEP = Phrase("Request the page as the agent does, on the node where the resource runs:")
_AGENT_MEANINGS: dict[tuple[str | None, str, int], SilentResultMeaning] = {
    ("apache", "monitor", OcfRc.UNKNOWN_ERROR): SilentResultMeaning(
        Phrase("its status page did not answer as expected"),
        Phrase(
            "The agent requests server-status locally, so mod_status must be enabled and the"
            " page allowed for localhost. A server that only speaks HTTPS needs an https address in statusurl."
        ),
        _REQUEST_PAGE_STEP,
        services.HTTP_STATUS,
    ),
}
_COMPARE_FILES_STEP = Phrase("Compare the agent's file with the one on a node where it works:")
# Meanings for any agent: OCF resource agent API, "Exit Status Codes".
_GENERIC_MEANINGS: dict[int, SilentResultMeaning] = {
    OcfRc.INSUFFICIENT_PRIV: SilentResultMeaning(
        Phrase("insufficient privileges: its agent cannot be executed, or is denied access to something"),
        Phrase(
            "The cluster returns this if the agent's file is not executable. The agent returns it if it cannot use a"
            " file or an account. SELinux can cause both."
        ),
        _COMPARE_FILES_STEP,
        system.ALL_AGENT_FILES,
    ),
    OcfRc.UNIMPLEMENTED: SilentResultMeaning(
        Phrase("its agent does not implement this operation"),
        Phrase(
            "The configuration asks for more than the agent can do, such as a promotion, a notification or a live"
            " migration. An init script also returns this for an action that it lacks."
        ),
        _COMPARE_FILES_STEP,
        system.ALL_AGENT_FILES,
    ),
}


def silent_result_meaning(failure: Failure) -> SilentResultMeaning | None:
    """Return the meaning of a failure without a reason; None if the agent can have several reasons for it."""
    if failure.timed_out or failure.rc is None:
        return None
    agent_meaning = _AGENT_MEANINGS.get((failure.agent_type, failure.operation, failure.rc))
    return agent_meaning or _GENERIC_MEANINGS.get(failure.rc)


def silent_result_steps(data: ClusterData, failure: Failure, meaning: SilentResultMeaning) -> Steps:
    """Return the steps to look closer, with the parameters of the resource in the command."""
    parameters = parameters_at(data, failure.resource, failure.time_us) or {}
    return (Step.search(meaning.instruction, meaning.command.fill_or_none(parameters)),)


def not_installed_parts(data: ClusterData, failure: Failure) -> Iterator[Part]:
    """Yield the possible causes of rc 5 (not installed) without a message.

    The agent exists if it runs another resource there.
    """
    node = failure.node or Phrase("the node")
    if other := _working_agents(data).get((failure.agent, failure.node)):
        yield Part(
            Aspect.RULED_OUT,
            Phrase("The agent itself is installed: it runs {resource} on {node}.", resource=other, node=node),
        )
    yield Part(
        Aspect.OPEN,
        Phrase(
            "Possible causes: {node} lacks a program that the agent calls; a configuration file or a directory of {resource} is"
            " missing or wrong there.",
            node=node,
            resource=failure.resource,
        ),
    )
    if failure.agent is None:  # the result line of a missing agent can look the same
        yield Part(Aspect.OPEN, Phrase("Or the agent itself is missing."))


@per_cluster
def _working_agents(data: ClusterData) -> dict[tuple[str | None, str | None], str]:
    """Return by agent and node the first resource that runs there without a failure."""
    working = (state for state in reversed(data.resources) if state.agent and state.runs and not state.failed)
    return {(state.agent, state.node): state.id for state in working}


def simultaneous_failure_parts(data: ClusterData, failure: Failure) -> Iterator[Part]:
    """Yield which other resources failed in the same way at the same time, as one cause is likelier than several."""
    others = _failed_together(data, _result_key(failure)).get(failure)
    if not (others and failure.node):
        return
    words = {"resources": others, "node": failure.node}
    if failure.timed_out:
        sentence = Phrase(
            "{resources} timed out on {node} at the same time, so the cause is more likely the node (its load or its"
            " disks) than any one resource.",
            **words,
        )
    else:
        sentence = Phrase(
            "{resources} failed on {node} in the same way at that time, perhaps for the same reason.", **words
        )
    yield Part(Aspect.OPEN, sentence, names_peers=True)


def _result_key(failure: Failure) -> Hashable:
    return failure.node, failure.operation, failure.rc, failure.timed_out


@per_cluster
def _failures_by_result(data: ClusterData) -> dict[Hashable, list[Failure]]:
    """Group the dated failures by node, operation and result, in chronological order."""
    dated = (failure for failure in failures(data) if failure.time_us is not None)
    # A management board that is slow now and then says nothing about the node that asks it.
    telling = (failure for failure in dated if not is_lapse_of_fence_device(data, failed_facts(data)[failure]))
    return grouped(telling, _result_key)


@per_cluster
def _failed_together(data: ClusterData, result: Hashable) -> dict[Failure, str]:
    """Map each failure with this result to the other resources that failed in the same way at about the same time.

    This uses a sliding window, since thousands of resources can fail in the same second.
    """
    same_result = _failures_by_result(data).get(result, [])
    times = known_times(same_result)
    first = end = 0  # the window is same_result[first:end]
    counts: Counter[str] = Counter()
    others_by_failure = {}
    for now_us, failure in zip(times, same_result, strict=True):
        while end < len(times) and times[end] <= now_us + EFFECTS_APART:
            counts[same_result[end].resource] += 1
            end += 1
        while times[first] < now_us - EFFECTS_APART:
            gone = same_result[first].resource
            first += 1
            counts[gone] -= 1
            if not counts[gone]:
                del counts[gone]
        if len(counts) > 1:
            others_by_failure[failure] = abbreviated_list_of(
                (name for name in counts if name != failure.resource), len(counts) - 1
            )
    return others_by_failure
