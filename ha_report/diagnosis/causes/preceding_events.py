"""Explains a failure by what preceded it: an earlier failure, a scheduled job, or the loss of DRBD's connection."""

import posixpath

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.drbd_status import STANDALONE, drbd_connections
from ha_report.cluster.time_tolerances import CLUSTER_REACTION
from ha_report.common.phrases import shortened
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.messages.service_endings import service_end
from ha_report.diagnosis.messages.symptom_search import symptom_of_failure
from ha_report.evidence.on_trouble import evidence_on_failure
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.failure_onset import failure_times_us
from ha_report.history.operations.cron_and_timer_jobs import is_recurring_monitor, is_usually_harmless
from ha_report.history.operations.folded_failures import failures, failures_at, failures_of_resource
from ha_report.history.operations.model import Failure
from ha_report.knowledge.confidence import LIKELY
from ha_report.results.claim import Basis
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step

_MAX_COMPARED_FAILURES = 5


def failure_before(data: ClusterData, trouble: Trouble) -> Trouble | None:
    """Return the failed monitor that made the cluster run a stop."""
    if trouble.operation != "stop" or trouble.period is None:
        return None
    begin_us, end_us = _recovery_begin_us(data, trouble, trouble.period.begin_us), trouble.period.end_us
    monitors = filter(is_recurring_monitor, failures_at(data, trouble.resource, trouble.node))
    recent_monitors = (
        monitor
        for monitor in monitors
        if any(begin_us - CLUSTER_REACTION <= time_us <= end_us for time_us in failure_times_us(monitor))
    )
    return next((from_failures.trouble_of_failure(data, monitor) for monitor in recent_monitors), None)


def _recovery_begin_us(data: ClusterData, stop: Trouble, stop_begin_us: int) -> int:
    """Return when the demote began that timed out right before a stop; without one, when the stop began."""
    for failure in failures_at(data, stop.resource, stop.node):
        if failure.operation == "demote" and failure.timed_out:
            period = from_failures.trouble_of_failure(data, failure).period
            if period and period.begin_us <= stop_begin_us <= period.end_us + CLUSTER_REACTION:
                return period.begin_us
    return stop_begin_us


@per_cluster
def preceding_job_cause(data: ClusterData, trouble: Trouble) -> Cause | None:
    """Return the job that ran right before each of several failures of a monitor."""
    failure = trouble.failure
    if failure is None or not is_recurring_monitor(failure):
        return None
    recent = failures_at(data, failure.resource, failure.node)[-_MAX_COMPARED_FAILURES:]
    monitors = list(dict.fromkeys((failure, *filter(is_recurring_monitor, recent))))
    if len(monitors) == len(failure.operations) == 1:
        return None
    common = _suspected_jobs(data, failure)
    common = [name for name in common if all(name in _jobs_before_each_run(data, other) for other in monitors)]
    common = [name for name in common if not is_usually_harmless(data, failure, name)]
    if not common:
        return None
    jobs_per_failure = [
        {job.name: job.line for job in jobs}
        for other in monitors
        for jobs in evidence_on_failure(data, other).scheduled_jobs
    ]
    proof = tuple({jobs[common[0]].text: jobs[common[0]] for jobs in jobs_per_failure}.values())
    words = {"job": shortened(common[0]), "node": trouble.node, "resource": trouble.resource, "count": len(proof)}
    if len(proof) == 1 or len(common) > 1:
        return None
    sentence = Phrase(
        "The scheduled job {job} ran on {node} seconds before each of {count} failures. Only the timing suggests a connection.",
        **words,
    )
    step = Step(
        Phrase(
            "Check whether {job} signals or stops the {resource} service, or removes its files. If so, change that job on all nodes.",
            **words,
        )
    )
    program = posixpath.basename(common[0].partition(" ")[0]) if common[0].startswith("/") else words["job"]
    clause = Phrase("each failure came just after the scheduled job {job} ran", job=program)
    parts, sources = (Part(Aspect.CAUSE, sentence, proof),), tuple(Source(line.file, line.line) for line in proof)
    return Cause(CauseKind.JOB, Basis.NONE, LIKELY, clause, parts=parts, sources=sources, fix=(step,), key=(common[0],))


def _suspected_jobs(data: ClusterData, failure: Failure) -> list[str]:
    """Return the jobs that ran before each failed run of a monitor.

    systemd often starts several timers together. The resource's other failures, on any node, then narrow the choice.
    """
    suspects = _jobs_before_each_run(data, failure)
    for other in failures_of_resource(data, failure.resource)[-_MAX_COMPARED_FAILURES:]:
        if len(suspects) > 1 and is_recurring_monitor(other):
            before_other = _jobs_before_each_run(data, other)
            suspects = [name for name in suspects if name in before_other] or suspects
    return suspects


def _jobs_before_each_run(data: ClusterData, failure: Failure) -> list[str]:
    names_per_run = [{job.name for job in jobs} for jobs in evidence_on_failure(data, failure).scheduled_jobs]
    return [name for name in _jobs_before_first_exit(data, failure) if all(name in names for names in names_per_run)]


def _jobs_before_first_exit(data: ClusterData, failure: Failure) -> list[str]:
    """Return the jobs that ran before a monitor first failed, except those that began after the service had ended."""
    jobs = [*first for first in evidence_on_failure(data, failure).scheduled_jobs[:1]]
    if jobs and (end := service_end(data, from_failures.trouble_of_failure(data, failure))):
        jobs = [job for job in jobs if job.time_us <= end.time_us]
    return list(dict.fromkeys(job.name for job in jobs))


def failures_caused_by_disconnection(data: ClusterData) -> list[Failure]:
    """Return the failures of DRBD that the lost connection explains: those for which the agent names no other cause."""
    if all(connection.state != STANDALONE for _, connection in drbd_connections(data)):
        return []
    drbd_failures = (failure for failure in failures(data) if failure.agent_type == "drbd")
    return [failure for failure in drbd_failures if _has_no_other_cause(data, failure)]


def _has_no_other_cause(data: ClusterData, failure: Failure) -> bool:
    symptom = symptom_of_failure(data, failure)
    return symptom is None or "split brain" in symptom.message.lower().replace("-", " ")
