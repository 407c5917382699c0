"""Failed operations that are best explained by the agent's own reason: promote, demote, migrate, start, monitor.

Sources: OCF resource agent API; `unpack_rsc_op_failure()` of the scheduler for the cluster's reaction.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import CLEAN_UP, look_again, look_closer, watch
from ha_report.diagnosis.advice.failed_primary import steps_for_data
from ha_report.diagnosis.build_finding import Conclusion, cleanups, finding_from, related_failures
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.investigation.agent_words import NO_ROW, agent_words
from ha_report.diagnosis.rule import Rule
from ha_report.diagnosis.rules.operations.failed_stops import blocked_or_fenced
from ha_report.diagnosis.rules.operations.silent_answers import meaning_of, steps_of
from ha_report.diagnosis.symptom_search import findings_by_cause, symptom_of_failure
from ha_report.incident.addresses import is_link_down
from ha_report.incident.finding import Finding
from ha_report.incident.model import OcfRc
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failure_wording import answer_text, failure_title, reported_reason, where
from ha_report.incident.operations.failures import failures
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_SOON = 60_000_000  # microseconds: a stop that fails this soon after a failed demote fails because of it
_WHOLE_SECONDS = 2_000_000  # microseconds: snapshots have the start of an operation, in whole seconds


def _of(*operations: str) -> Callable[[Failure], bool]:
    """Return a test for failures of `operations`, without timeouts, fence devices and connections to remote nodes."""
    return lambda failure: (
        failure.operation in operations
        and not failure.timed_out
        and not failure.is_fence_device
        and not failure.is_remote_connection
        and (
            failure.rc not in (OcfRc.NOT_INSTALLED, OcfRc.NOT_CONFIGURED, OcfRc.INVALID_PARAM) or is_link_down(failure)
        )
    )


def promote_failed(incident: Incident) -> Iterator[Finding]:
    """Say that an instance could not be promoted, with the agent's reason and the number of attempts."""
    for group in related_failures(incident, _of("promote")):
        yield from _findings(incident, "promote-failed", group)


def demote_failed(incident: Incident) -> Iterator[Finding]:
    """Say that an instance could not be demoted; a stop that fails right after is a consequence.

    Agents refuse to stop a promoted instance (rc 8), so one failed demote looks like two failures.
    """
    for group in related_failures(incident, _of("demote")):
        yield from _findings(incident, "demote-failed", group)


def _findings(incident: Incident, rule: str, failures: list[Failure]) -> Iterator[Finding]:
    return findings_by_cause(
        incident, failures, lambda part: _why(incident, rule, part), lambda part: _followed(incident, part)
    )


def _followed(incident: Incident, reported: list[Failure]) -> list[Failure]:
    """Return the stops and demotes of the same instance that failed as a consequence of a promote or demote."""
    if reported[0].operation not in ("promote", "demote"):
        return []
    return [
        failure
        for failure in failures(incident)
        for first in reported
        if failure.operation in ("stop", "demote")
        and failure.operation != first.operation
        and (failure.resource, failure.node) == (first.resource, first.node)
        and (
            failure.time_us is None
            or first.time_us is None
            or -_WHOLE_SECONDS <= failure.time_us - first.time_us <= _SOON
        )
        and (failure.rc == OcfRc.RUNNING_PROMOTED or failure.operation == "demote")
    ]


def migrate_failed(incident: Incident) -> Iterator[Finding]:
    """Say that a live migration failed; the cluster then stops the resource on both nodes and starts it again."""
    for group in related_failures(incident, _of("migrate_to", "migrate_from")):
        yield from _findings(incident, "migrate-failed", group)


def start_failed(incident: Incident) -> Iterator[Finding]:
    """Say that a start failed, with the reason that the agent or the service logged.

    By default, a single failed start bans the resource from the node (start-failure-is-fatal) until a clean-up.
    """
    for group in related_failures(incident, _of("start", "reload", "reload-agent")):
        if any(reported_reason(incident, failure) or symptom_of_failure(incident, failure) for failure in group):
            yield from _findings(incident, "start-failed", group)


def monitor_failed(incident: Incident) -> Iterator[Finding]:
    """Say that a monitor found a problem other than a stopped service."""
    for group in related_failures(incident, _of("monitor", "asyncmon")):
        if group[0].rc == OcfRc.NOT_RUNNING:
            continue
        if group[0].operation == "asyncmon":
            yield finding_from(incident, group, _by_hand(incident, group))
            continue
        if not any(reported_reason(incident, failure) for failure in group) and group[0].rc in _OTHER_ROLE:
            yield finding_from(incident, group, _in_other_role(incident, group))
        elif any(reported_reason(incident, failure) or failure.rc in _STATES for failure in group):
            yield from _findings(incident, "monitor-failed", group)


_STATES = {
    OcfRc.RUNNING_PROMOTED: Phrase("it is running as promoted, but the cluster expects it to be unpromoted"),
    OcfRc.FAILED_PROMOTED: Phrase("the promoted instance has failed"),
    OcfRc.OK: Phrase("it runs unpromoted where the cluster expects it promoted"),
}


_OTHER_ROLE = (OcfRc.OK, OcfRc.RUNNING_PROMOTED)


def _in_other_role(incident: Incident, failures: list[Failure]) -> Conclusion:
    """Return the conclusion that an instance runs, but not in the role that the cluster gave it."""
    first = failures[0]
    return Conclusion(
        rule="monitor-failed",
        confidence="likely",
        title=failure_title(failures, _STATES[first.rc]),  # type: ignore[index]
        cause=Phrase(
            "It works, but its role was changed outside the cluster. Alternatively, it was already running in this role when the cluster started, and the probe did not detect that. The cluster treats this as a failure and restarts it, which interrupts the service."
        ),
        remedy=(
            Phrase("Check where it is promoted now:"),
            watch(incident),
            Phrase(
                "Change roles only through the cluster. After work in maintenance mode, have the cluster check what is running before you leave that mode:"
            ),
            look_again(incident, first.resource),
            CLEAN_UP,
            *cleanups(incident, failures),
        ),
        verify=(watch(incident),),
        references=("OCF resource agent API: 8, running promoted",),
    )


def _by_hand(incident: Incident, failures: list[Failure]) -> Conclusion:
    """Return the conclusion that somebody declared a resource failed: only crm_resource --fail writes asyncmon."""
    return Conclusion(
        rule="monitor-failed",
        confidence="likely",
        title=Phrase(
            "{resource} was declared failed by hand{where} (crm_resource --fail)",
            resource=failures[0].resource,
            where=where(failures),
        ),
        cause=Phrase(
            "asyncmon is not an agent operation. The cluster records it when an administrator or another program"
            " reports a failure."
        ),
        remedy=(
            Phrase("If this was a test, clean up:"),
            *cleanups(incident, failures),
        ),
        verify=(watch(incident),),
    )


def _why(incident: Incident, rule: str, failures: list[Failure]) -> Conclusion:
    first = failures[0]
    reason = next((words for failure in failures if (words := reported_reason(incident, failure))), None)
    state = _STATES.get(first.rc) if first.operation == "monitor" and first.rc is not None else None  # type: ignore[call-overload]
    after = blocked_or_fenced(incident, first) if first.operation == "demote" else None
    outcome = (after.sentence,) if after and _followed(incident, failures) else ()
    answer = None if reason or state else meaning_of(first)
    return Conclusion(
        rule=rule,
        confidence=OPEN_CAUSE if reason and first.operation in ("promote", "demote") else "likely",
        title=failure_title(
            failures,
            reason
            or state
            or (answer and answer.title)
            or Phrase("its agent returned {answer}", answer=answer_text(first)),
        ),
        cause=Phrase.joined([answer.cause if answer else _answered(first, reason), NO_ROW if reason else "", *outcome]),
        parts=next(filter(None, (agent_words(incident, failure) for failure in failures)), ()),
        outcome=outcome,
        sources=after.sources if after else (),
        remedy=(
            *_possibly_running(first),
            *(
                (Phrase("Fix the error that the agent reports{where}.", where=where([first])),)
                if reason
                else (Phrase("Find out why it failed{where}. The agent gives no reason.", where=where([first])),)
            ),
            *(steps_of(incident, first, answer) if answer else ()),
            *look_closer(incident, first.resource, first.node, first.time_us),
            *steps_for_data(incident, first),
            CLEAN_UP,
            *cleanups(incident, failures),
        ),
        verify=(watch(incident),),
        references=("OCF resource agent API: return codes",),
    )


def _possibly_running(failure: Failure) -> Iterator[Phrase]:
    """Yield that the resource may still be running, after a failure that leaves this open."""
    if failure.operation in ("monitor", "demote", "migrate_to", "migrate_from"):
        yield Phrase(
            "{resource} may still be running{where}. Do not start it anywhere by hand.",
            resource=failure.resource,
            where=where([failure]),
        )


def _answered(failure: Failure, reason: str | None) -> str:
    """Return the sentence on the agent's return code."""
    if not reason:
        return Phrase("The agent returned {answer} without a reason.", answer=answer_text(failure))
    if failure.rc is None and failure.first.rc_text is None and failure.first.status is None:
        return ""
    return Phrase("The agent returned {answer}.", answer=answer_text(failure))


RULES = (
    Rule(
        id="promote-failed",
        find=promote_failed,
        looks_at=(
            "a promote with a return code other than 0; repeated attempts count as one failure",
            "the agent's exit reason",
        ),
        example="Nov 23 02:05:41.819 node01 pacemaker-controld  [95] (log_executor_event) \tnotice: Result of promote operation for"
        " p_state on node01: error (database is not consistent)",
        general=True,
    ),
    Rule(
        id="demote-failed",
        find=demote_failed,
        looks_at=(
            "a demote with a return code other than 0",
            "the agent's exit reason",
            "a stop of the same instance that failed within the next minute",
        ),
        example="Nov 23 02:05:59.683 node01 pacemaker-controld  [95] (log_executor_event) \tnotice: Result of demote operation for"
        " p_state on node01: error (still serving clients)",
        general=True,
    ),
    Rule(
        id="migrate-failed",
        find=migrate_failed,
        looks_at=("a migrate_to or migrate_from with a return code other than 0", "the agent's exit reason"),
        example="Nov 23 02:53:06.867 node01 pacemaker-controld  [95] (log_executor_event) \tnotice: Result of migrate_to operation"
        " for r_vm on node01: Error occurred (cannot connect to destination host)",
        general=True,
    ),
    Rule(
        id="start-failed",
        find=start_failed,
        looks_at=(
            "a failed start that no rule for its agent explains",
            "the agent's exit reason, or its lines of level error",
        ),
        example="Nov 23 02:54:48.591 node02 pacemaker-controld  [95] (log_executor_event) \tnotice: Result of start operation for"
        " r_cl on node02: Error occurred (license server refused)",
        general=True,
    ),
    Rule(
        id="monitor-failed",
        find=monitor_failed,
        looks_at=(
            "a recurring monitor or a probe with an unexpected return code other than 7",
            "the agent's exit reason",
            "failures that somebody reports with crm_resource --fail (asyncmon)",
        ),
        example="pgsql_monitor_10000 on db1 'unknown error' (1): call=40, status=complete, exitreason='Failed to show my xlog location.'",
        general=True,
    ),
)
