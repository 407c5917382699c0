"""Says what cron and systemd ran."""

from ha_report.common.translation import Phrase
from ha_report.logs.reader.jobs import CronJob, UnitJob


def cron_job_clause(job: CronJob, *, is_brief: bool = False) -> Phrase:
    """Say what cron ran, and for whom unless that is root.  A brief clause, for a title, has only the job's name."""
    if is_brief or job.user == "root":
        return Phrase("cron ran {command}", command=job.name if is_brief else job.command)
    return Phrase("{user} ran {command} as {account}", user="cron", command=job.command, account=job.user)


def unit_job_clause(job: UnitJob, *, has_failed: bool) -> Phrase:
    """Say what systemd did with a unit."""
    if has_failed:
        return Phrase("systemd tried to start {name}", name=job.unit)
    if job.verb == "Stopping":
        return Phrase("{name} was stopped", name=job.unit)
    if job.verb == "Reloading":
        return Phrase("{name} was reloaded", name=job.unit)
    return Phrase("{name} started", name=job.unit)
