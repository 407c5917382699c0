"""Facts on changes and scheduled jobs."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.changes import BOOT, CONFIGURATION_KINDS, TICKET, Change
from ha_report.cluster.model.core import Source
from ha_report.common.time_bounds import Bounds, at, within
from ha_report.facts.model import Fact, FactKind, sorted_with_ids, with_ids_by_key
from ha_report.facts.of_failures import failed_facts
from ha_report.facts.specifics import ChangeSummary, NamedJob
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.operations.cron_and_timer_jobs import is_recurring_monitor, jobs_before
from ha_report.history.transcripts import change_by, typed_commands
from ha_report.logs.reader.scheduled_jobs import ScheduledJob

_MAX_MONITORS = 20  # failed monitors; limited, as the log is read again around each


@per_cluster
def change_facts(data: ClusterData) -> dict[Change, Fact]:
    """Return the fact of each change; a boot is a fact of its own."""
    facts = {change: _change_fact(change) for change in changes_of(data) if change.kind != BOOT}
    for command in typed_commands(data):
        change = change_by(command)
        time = Bounds(command.earliest_us, command.latest_us)
        facts[change] = _change_fact(change)._replace(begin=time, end=time)
    return with_ids_by_key(facts)


def change_of(data: ClusterData, fact: Fact) -> Change:
    """Return the change behind a CHANGED fact."""
    return _changes_by_id(data)[fact.id]


def is_unspecified_edit(data: ClusterData, fact: Fact) -> bool:
    """Say whether a fact is an edit of the configuration whose content is not known."""
    return fact.kind is FactKind.CHANGED and change_of(data, fact).is_unspecified


@per_cluster
def _changes_by_id(data: ClusterData) -> dict[str, Change]:
    return {fact.id: change for change, fact in change_facts(data).items()}


def all_change_facts(data: ClusterData) -> list[Fact]:
    """Return what was changed, in the cluster and on its nodes."""
    return list(change_facts(data).values())


def _change_fact(change: Change) -> Fact:
    is_time_uncertain = change.since_us is not None and change.kind in (*CONFIGURATION_KINDS, TICKET)
    time = within(change.since_us, change.time_us) if is_time_uncertain else at(change.time_us)
    resource = change.resources[0] if len(change.resources) == 1 else None
    return Fact(
        FactKind.CHANGED,
        time,
        time,
        resource,
        change.node,
        specifics=ChangeSummary(change.kind, change.sentence),
        sources=change.sources,
    )


def job_facts(data: ClusterData) -> list[Fact]:
    """Return the jobs that began just before one of the latest failed monitors."""
    monitors = [failure for failure in failed_facts(data) if is_recurring_monitor(failure)][-_MAX_MONITORS:]
    runs = {
        (failure.node, job.name, job.time_us): job
        for failure in monitors
        for preceding_jobs in jobs_before(data, failure)
        for job in preceding_jobs
    }
    return sorted_with_ids(_job_fact(node, job) for (node, _, _), job in runs.items())


def _job_fact(node: str | None, job: ScheduledJob) -> Fact:
    time = at(job.time_us)
    return Fact(
        FactKind.JOB,
        time,
        time,
        node=node,
        specifics=NamedJob(job.name),
        sources=(Source(job.line.file, job.line.line),),
    )
