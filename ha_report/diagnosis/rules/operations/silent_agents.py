"""Agents that failed without any message: killed before they could answer, or silent.

Sources: `async_action_complete()` of lib/services/services_linux.c and `log_finished()` of daemons/execd/execd_commands.c
in Pacemaker 2.1, `operation_finished()` and `log_finished()` of 1.1; `on_ra_proc_finished()` of lrm/lrmd/lrmd.c in cluster-glue 1.0,
where only debug names the signal: otherwise lrmd logs the start of such a run, but not its end.
"""

from collections.abc import Iterator
from functools import partial

from ha_report.diagnosis.advice import kernel_log, look_closer
from ha_report.diagnosis.build_finding import clean_up, finding_from, findings_on, related_failures
from ha_report.diagnosis.investigation.row_search import symptom_of_failure
from ha_report.diagnosis.rule import OPEN_CAUSE, rule
from ha_report.incident.addresses import is_address
from ha_report.incident.event_lookups import file_rank, logged_by, quotes
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event, OcfRc, base_name
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failure_wording import answer_text, failure_title, reported_reason, where
from ha_report.incident.operations.failures import is_complete
from ha_report.numerals import whole_number
from ha_report.times import SECOND
from ha_report.translation import Phrase

_OPERATIONS = ("start", "monitor", "reload", "reload-agent")  # other rules are for a stop or a promote
_NEAR = 3 * SECOND  # between the executor's line and the result of the same run
_LOST = 30 * SECOND  # interval in which rsyslog and journald count dropped lines
_LONG = 120 * SECOND  # how long a run of cluster-glue can take until it is killed
_LRM_OP_ERROR = "Error"  # status of a run without an answer
_ENDED = Phrase("The agent returned no result: it exited unexpectedly, or another process or the kernel killed it.")


@rule("agent-killed")
def agent_killed(incident: Incident) -> Iterator[Finding]:
    """Say that a signal killed an agent before it returned, and whether the node was out of memory at that time.

    The cluster counts it as return code 1 (error).  An agent that the cluster itself killed after its timeout is another
    finding (operation-timeout).
    """
    for failures in related_failures(
        incident, lambda failure: _is_run_of_agent(failure) and bool(_killing(incident, failure))
    ):
        killed = [line for failure in failures if (line := _killing(incident, failure))]
        yield finding_from(incident, failures, _why_killed(incident, failures, killed))


def _is_run_of_agent(failure: Failure) -> bool:
    """Say whether an agent ran without reaching its timeout."""
    run_by_agent = not failure.is_fence_device and not failure.is_remote_connection
    return run_by_agent and failure.operation in _OPERATIONS and not failure.timed_out


def _killing(incident: Incident, failure: Failure) -> Event | None:
    """Return the executor's line on the signal that ended the first failed run, or on a run without an answer."""
    return _of_run(_near(incident, failure, "agent-killed"), failure) or _unanswered(incident, failure)


def _unanswered(incident: Incident, failure: Failure) -> Event | None:
    """Return the line of cluster-glue's lrmd on the start of a run that ended without an answer and without a timeout."""
    started = _of_run(_near(incident, failure, "operation-started", within=_LONG), failure)
    if failure.first.status != _LRM_OP_ERROR or started is None or started.value is None:
        return None
    ended = _near(incident, failure, "operation-ended", "agent-exited", within=_LONG)
    pid = whole_number(started.value)
    return None if any(event.value == started.value or event.pid == pid for event in ended) else started


def _near(incident: Incident, failure: Failure, *kinds: str, within: int = _NEAR) -> list[Event]:
    """Return the events of `kinds` in the node's own log near the time of the first failure."""
    at = failure.time_us
    return [] if at is None else logged_by(incident, failure.node, at - within, at + within, *kinds)


def _of_run(events: list[Event], failure: Failure) -> Event | None:
    """Return the event of exactly this run, from the most detailed log."""
    results = [
        event
        for event in events
        if base_name(event.resource or "") == failure.resource
        and event.operation == failure.operation
        and event.interval_ms in (failure.first.interval_ms, None)
        and event.call in (failure.first.call, None)
    ]
    return min(results, key=lambda event: file_rank(event.file), default=None)


def _why_killed(incident: Incident, failures: list[Failure], killed: list[Event]) -> Finding:
    first, signal = failures[0], killed[0].value if killed[0].kind == "agent-killed" else None
    memory = _near(incident, first, "oom-kill")[:1]
    return Finding(
        confidence=OPEN_CAUSE if signal else "likely",
        title=failure_title(failures, Phrase("its agent was killed by signal {signal}", signal=signal))
        if signal
        else failure_title(failures, Phrase("its agent was killed by a signal")),
        cause=Phrase.joined([_ENDED, *(_for_memory(event) for event in memory)]),
        evidence=quotes(incident, (*killed, *memory)),
        remedy=(
            Phrase("Find out what killed it{where}: a person, a watchdog, or the kernel because memory ran out:",
                   where=where(failures)),
            kernel_log(incident, first.resource, first.time_us),
            *clean_up(incident, failures),
        ),
        references=("Pacemaker: a signal that ends an agent counts as an answer of 1 (error)",),
    )  # fmt: skip


def _for_memory(event: Event) -> Phrase:
    """Return the sentence on the process that the kernel killed, which can be the agent or a process that it started."""
    return Phrase(
        "At the same time, the machine ran out of memory, and the kernel killed {process}.", process=event.value
    )


@rule("agent-silent")
def agent_silent(incident: Incident) -> Iterator[Finding]:
    """Say that an agent returned 1 (error) and neither logged nor printed anything.

    The detail log has everything that agents print and log.  So their silence is proved only if that log has the same run,
    and no lines were dropped at that time.
    """
    for failures in related_failures(incident, partial(_is_silent, incident)):
        if ended := [failure for failure in failures if _ended_run(incident, failure)]:
            yield from findings_on(incident, ended, partial(_why_silent, incident))


def _is_silent(incident: Incident, failure: Failure) -> bool:
    """Say whether only the return code is known; for addresses, another rule examines the network."""
    generic = failure.rc == OcfRc.UNKNOWN_ERROR and is_complete(failure)
    is_mute = generic and _is_run_of_agent(failure) and reported_reason(incident, failure) is None
    return is_mute and not is_address(failure) and symptom_of_failure(incident, failure) is None


def _ended_run(incident: Incident, failure: Failure) -> Event | None:
    """Return the executor's line on the end of the run, unless a log of the node lost lines at that time."""
    if _near(incident, failure, "log-lost", within=_LOST) or _killing(incident, failure):
        return None
    return _of_run(_near(incident, failure, "operation-ended"), failure)


def _why_silent(incident: Incident, failures: list[Failure]) -> Finding:
    first, runs = failures[0], [run for failure in failures if (run := _ended_run(incident, failure))]
    return Finding(
        confidence="likely",
        title=failure_title(
            failures, Phrase("its agent returned {answer} without a message", answer=answer_text(first))
        ),
        cause=Phrase(
            "The executor's log shows the run{process}, but no message or output from the agent.",
            process=Phrase(" (process {pid})", pid=runs[0].value) if runs[0].value else "",
        ),
        evidence=quotes(incident, runs),
        remedy=(
            *look_closer(incident, first.resource, first.node, first.time_us),
            *clean_up(incident, failures),
        ),
        references=("OCF resource agent API: 1, OCF_ERR_GENERIC, tells nothing but that it failed",),
    )
