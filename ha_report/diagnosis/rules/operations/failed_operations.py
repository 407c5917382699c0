"""Reports failed operations for which only the return code and the agent's exit reason are known.

Sources: OCF resource agent API; `unpack_rsc_op_failure()` of the scheduler for the cluster's reaction.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.time_tolerances import CLOCK_SKEW, CLUSTER_REACTION
from ha_report.common.phrases import shortened
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import diagnostic_steps, reprobe_command, watch
from ha_report.diagnosis.advice.logs_and_checks import has_log
from ha_report.diagnosis.advice.repair_by_hand import steps_for_data
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.from_failures import (
    cleanup_commands,
    finding_from,
    findings_on,
    related_failures,
    still_running_warning,
)
from ha_report.diagnosis.messages.deciding_line import leads_of
from ha_report.diagnosis.messages.symptom_search import symptom_of_failure
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.operations.lost_actions import lost_action_cause
from ha_report.diagnosis.rules.operations.silent_agents import (
    silent_result_meaning,
    silent_result_steps,
    simultaneous_failure_parts,
)
from ha_report.evidence.said import partly_searched_logs
from ha_report.evidence.troubles import from_failures
from ha_report.history.operations.address_failures import is_link_down
from ha_report.history.operations.failure_wording import (
    crashed_program,
    on_nodes_phrase,
    reported_reason,
    return_code_text,
)
from ha_report.history.operations.folded_failures import agent_answered, failures
from ha_report.history.operations.model import Failure
from ha_report.history.operations.stale_failures import stale_failures
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, POSSIBLE
from ha_report.results.claim import Basis, Claim, Depth
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, Steps

_CONFIGURATION_ERRORS = (OcfRc.INVALID_PARAM, OcfRc.NOT_INSTALLED, OcfRc.NOT_CONFIGURED)
_WRONG_ROLE_RCS = (OcfRc.OK, OcfRc.RUNNING_PROMOTED)
_STATE_CLAUSES: dict[tuple[str, int | None], str] = {
    ("monitor", OcfRc.RUNNING_PROMOTED): Phrase(
        "it is running as promoted, but the cluster expects it to be unpromoted"
    ),
    ("monitor", OcfRc.FAILED_PROMOTED): Phrase("the promoted instance has failed"),
    ("monitor", OcfRc.OK): Phrase("it runs unpromoted where the cluster expects it promoted"),
    ("stop", OcfRc.RUNNING_PROMOTED): Phrase("the agent refuses to stop an instance that is promoted"),
}
_ON_FAIL_REFERENCE = "Pacemaker Explained: on-fail; a failed stop means fencing, or block where there is none"


def _failure_filter(*operations: str) -> Callable[[Failure], bool]:
    """Return a test for failures of `operations`, without timeouts, fence devices and connections to remote nodes."""
    return lambda failure: (
        failure.operation in operations
        and not failure.timed_out
        and not failure.is_fence_device
        and not failure.is_remote_connection
        and (failure.rc not in _CONFIGURATION_ERRORS or is_link_down(failure))
    )


@rule("promote-failed", general=True)
def promote_failed(data: ClusterData) -> Iterator[Finding]:
    """Say that an instance could not be promoted, with the agent's reason and the number of attempts."""
    for group in related_failures(data, _failure_filter("promote")):
        yield from _findings(data, group)


@rule("demote-failed", general=True)
def demote_failed(data: ClusterData) -> Iterator[Finding]:
    """Say that an instance could not be demoted; a stop that fails right after is a consequence.

    Agents refuse to stop a promoted instance (rc 8), so one failed demote looks like two failures.
    """
    for group in related_failures(data, _failure_filter("demote")):
        yield from _findings(data, group)


def _follow_up_failures(data: ClusterData, reported: list[Failure]) -> list[Failure]:
    """Return the stops and demotes of the same instance that failed as a consequence of a promote or demote."""
    if reported[0].operation not in ("promote", "demote"):
        return []
    return [
        failure
        for failure in failures(data)
        for first in reported
        if failure.operation in ("stop", "demote")
        and failure.operation != first.operation
        and (failure.resource, failure.node) == (first.resource, first.node)
        and (
            failure.time_us is None
            or first.time_us is None
            or -CLOCK_SKEW <= failure.time_us - first.time_us <= CLUSTER_REACTION
        )
        and (failure.rc == OcfRc.RUNNING_PROMOTED or failure.operation == "demote")
    ]


@rule("migrate-failed", general=True)
def migrate_failed(data: ClusterData) -> Iterator[Finding]:
    """Say that a live migration failed; the cluster then stops the resource on both nodes and starts it again."""
    for group in related_failures(data, _failure_filter("migrate_to", "migrate_from")):
        yield from _findings(data, group)


@rule("start-failed", general=True)
def start_failed(data: ClusterData) -> Iterator[Finding]:
    """Say that a start failed, with the reason that the agent or the service logged.

    By default, a single failed start bans the resource from the node (start-failure-is-fatal) until a clean-up.
    """
    for group in related_failures(data, _failure_filter("start", "reload", "reload-agent")):
        if any(reported_reason(data, failure) or symptom_of_failure(data, failure) for failure in group):
            yield from _findings(data, group)


@rule("monitor-failed", general=True)
def monitor_failed(data: ClusterData) -> Iterator[Finding]:
    """Say that a monitor found a problem other than a stopped service."""
    for group in related_failures(data, _failure_filter("monitor", "asyncmon")):
        if group[0].rc == OcfRc.NOT_RUNNING or _runs_though_stopped(data, group[0]):
            continue
        if group[0].operation == "asyncmon":
            yield finding_from(data, group, _manual_failure_cause(data, group))
            continue
        if not any(reported_reason(data, failure) for failure in group) and group[0].rc in _WRONG_ROLE_RCS:
            yield finding_from(data, group, _wrong_role_cause(data, group))
        elif any(reported_reason(data, failure) or ("monitor", failure.rc) in _STATE_CLAUSES for failure in group):
            yield from _findings(data, group)


def _runs_though_stopped(data: ClusterData, failure: Failure) -> bool:
    """Say whether a monitor for the role Stopped found its resource running."""
    resource = resource_of(data, failure.resource)
    if failure.rc != OcfRc.OK or resource is None:
        return False
    return any((each.role, each.interval_ms) == ("Stopped", failure.first.interval_ms) for each in resource.operations)


def _wrong_role_cause(data: ClusterData, failures: list[Failure]) -> Cause:
    """Return the conclusion that an instance runs, but not in the role that the cluster gave it."""
    first = failures[0]
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=LIKELY,
        clause=_STATE_CLAUSES["monitor", first.rc],
        details=Phrase(
            "It works, but its role was changed outside the cluster. Alternatively, it was already running in this role when the cluster started, and the probe did not detect that. The cluster treats this as a failure and restarts it, which interrupts the service."
        ),
        fix=(
            Step.search(Phrase("Check where {resource} is promoted now:", resource=first.resource), watch(data)),
            Step.run(
                Phrase(
                    "Change roles only through the cluster. After work in maintenance mode, have the cluster check what is running before you leave that mode:"
                ),
                reprobe_command(data, first.resource),
            ).with_purpose(Purpose.PREVENT),
        ),
        references=("OCF resource agent API: 8, running promoted",),
    )


def _manual_failure_cause(data: ClusterData, failures: list[Failure]) -> Cause:
    """Return the conclusion that somebody declared a resource failed: only crm_resource --fail writes asyncmon."""
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=LIKELY,
        clause="crm_resource --fail",
        details=Phrase(
            "asyncmon is not an agent operation. The cluster records it when an administrator or another program"
            " reports a failure."
        ),
        fix=(Step.run(Phrase("If this was a test, clean up:"), *cleanup_commands(data, failures)),),
        headline=Phrase(
            "{resource} was declared failed by hand{where} (crm_resource --fail)",
            resource=failures[0].resource,
            where=on_nodes_phrase(failures),
        ),
    )


@rule("stop-failed", general=True)
def stop_failed(data: ClusterData) -> Iterator[Finding]:
    """Say that a stop failed, why, and whether the resource is blocked or its node was fenced.

    A failed stop is the worst failure: the cluster no longer knows whether the resource is down.
    """
    for group in related_failures(data, lambda failure: failure.operation == "stop" and not failure.timed_out):
        yield from _findings(data, group)


@rule("unexplained", last_resort=True)
def unexplained(data: ClusterData, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Say that an operation failed and its cause is not known.

    Every failure that no other rule explains gets such a finding.  Past failures that are in no log are left to
    failure-still-listed.
    """
    past_failures = {stale.failure for stale in stale_failures(data) if stale.is_only_in_status}
    covered = {*explained_failures(data, finding) for finding in findings}
    for group in related_failures(data, lambda failure: failure not in past_failures):
        if not covered.issuperset(group):
            yield from _findings(data, group, is_last_resort=True)


def _findings(data: ClusterData, failures: list[Failure], *, is_last_resort: bool = False) -> Iterator[Finding]:
    conclude = partial(_conclusion, data, is_last_resort=is_last_resort)
    return findings_on(data, failures, conclude, partial(_follow_up_failures, data))


def _conclusion(data: ClusterData, failures: list[Failure], *, is_last_resort: bool) -> Cause:
    """Return the conclusion that follows from the return code and the exit reason alone."""
    if lost := lost_action_cause(data, failures):
        return lost
    first = failures[0]
    reason = next((words for failure in failures if (words := reported_reason(data, failure))), None)
    has_state = not (reason or _runs_though_stopped(data, first))
    state = _STATE_CLAUSES.get((first.operation, first.rc)) if has_state else None
    meaning = None if reason or state else silent_result_meaning(first)
    clause = reason or state or (meaning and meaning.title)
    is_unexplained = clause is None and is_last_resort
    basis = Basis.STATED if clause else Basis.NONE
    cause: str
    if meaning:
        cause = meaning.cause
    elif program := crashed_program(data, first):
        cause = Phrase("The program {program} crashed with a Python exception.", program=program)
    elif is_unexplained:
        cause = _no_evidence_sentence(data, first)
    else:
        cause = _return_code_sentence(first)
    is_guess = is_unexplained or (is_last_resort and not first.agent_type)
    remedy: list[Step] = []
    if not is_last_resort:
        remedy += still_running_warning(data, failures)
    if meaning:
        remedy += silent_result_steps(data, first, meaning)
    else:
        remedy += _next_steps(data, first, reason)
    remedy += steps_for_data(data, first)
    verify: Steps = ()
    reference = "OCF resource agent API: return codes"
    if first.operation == "stop":
        verify = (Step.run(Phrase("The resource must be neither FAILED nor blocked:"), watch(data)),)
        reference = _ON_FAIL_REFERENCE
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.QUOTED if reason else basis,
        confidence=POSSIBLE if is_guess else _confidence(first, reason),
        clause=clause or _result_clause(first),
        details=cause,
        parts=tuple(simultaneous_failure_parts(data, first)) if is_unexplained else (),
        claim=Claim(depth=Depth.FAILURE if is_unexplained else Depth.CAUSE),
        fix=tuple(remedy),
        verify=verify,
        references=(reference,),
    )


def _confidence(failure: Failure, reason: str | None) -> str:
    """Return the confidence in an exit reason. For a stop, promote or demote, it at least proves the failure."""
    if reason is None or not agent_answered(failure) or failure.operation not in ("stop", "promote", "demote"):
        return LIKELY
    if failure.operation == "stop" and failure.rc in _CONFIGURATION_ERRORS:
        return CERTAIN
    return CAUSE_UNKNOWN


def _result_clause(failure: Failure) -> str:
    if failure.timed_out:
        return Phrase("it did not answer in time")
    if failure.operation == "start" and failure.rc == OcfRc.NOT_RUNNING:
        return Phrase("it was not running right after its start")
    if failure.rc is not None or failure.first.rc_text or failure.first.status:  # a fail count has no result
        return Phrase("its agent returned {answer}", answer=return_code_text(failure))
    return Phrase("the reason is not known")


def _no_evidence_sentence(data: ClusterData, failure: Failure) -> str:
    trouble = from_failures.trouble_of_failure(data, failure)
    if leads_of(data, trouble) or partly_searched_logs(data, trouble):
        return ""
    return Phrase("ha-report found no reason in these files.")


def _return_code_sentence(failure: Failure) -> str:
    """Return the sentence about the agent's return code."""
    if failure.rc is None and failure.first.rc_text is None and failure.first.status is None:
        return ""
    return Phrase("The agent returned {answer}.", answer=return_code_text(failure))


def _next_steps(data: ClusterData, failure: Failure, reason: str | None) -> Iterator[Step]:
    is_stop = failure.operation == "stop"
    awaits_retry = is_stop and not is_cleaned_up(data, failure)
    if not (awaits_retry and reason and has_log(data, failure.node, failure.time_us)):
        with_checks = not (is_stop or reason)
        yield from diagnostic_steps(data, failure.resource, failure.node, failure.time_us, with_checks=with_checks)
    if is_stop and failure.rc in (OcfRc.INVALID_PARAM, OcfRc.NOT_CONFIGURED):
        yield Step(
            Phrase("The agent rejects its configuration, so another stop would also fail. Correct the parameter first.")
        )
    elif awaits_retry:
        task = Phrase(
            "Remove what keeps {resource} from stopping on {node|its node}.",
            resource=failure.resource,
            node=failure.node,
        )
        message = Phrase("The agent's message: {said}.", said=shortened(reason)) if reason else ""
        yield Step(Phrase.joined([task, message]))
