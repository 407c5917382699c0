"""Connects a job with a failure that its log lines do not mention: by its processes, its name or its timing."""

import posixpath
from collections.abc import Iterator, Sequence

from ha_report.diagnosis.investigation.activities import Activity, activities_before, program_stem, was_running
from ha_report.diagnosis.investigation.service_endings import service_end
from ha_report.incident.incident import Incident
from ha_report.incident.lines.named_things import Message
from ha_report.incident.model.configuration import RunningProcess
from ha_report.incident.nodes.lock_holders import held_locks, process_and_ancestors
from ha_report.incident.nodes.node_paths import status_of
from ha_report.incident.operations.folded_failures import failures_of_resource
from ha_report.incident.time_tolerances import TRIGGER_TO_EXIT
from ha_report.incident.troubles.from_failures import trouble_of_failure
from ha_report.incident.troubles.model import Trouble

_COMPARED_EXITS = 3


def jobs_holding_lock(incident: Incident, node: str, path: str, activities: Sequence[Activity]) -> list[Activity]:
    """Return the jobs or commands that started the holder of a file's lock. Its nearest known ancestor decides."""
    lock = next((lock for lock in held_locks(incident, node) if lock.path == path), None)
    for process in process_and_ancestors(incident, node, lock.pid) if lock else ():
        if jobs := [
            job for job in activities if _logged_as(incident, job, process) or _runs_as(incident, job, process)
        ]:
            return jobs
    return []


def _logged_as(incident: Incident, job: Activity, process: RunningProcess) -> bool:
    """Say whether the first lines of a job carry the PID of a process."""
    return any(f"[{process.pid}]: " in incident.quotes.evidence(source).text for _, source in job.texts[:2])


def _runs_as(incident: Incident, job: Activity, process: RunningProcess) -> bool:
    """Say whether a process that systemd started has the name of an unfinished job in a path of its command line."""
    if not job.is_job or job.end_us is not None or process.parent_pid != 1:
        return False
    paths = Message(incident.quotes.evidence(process.source).text).paths
    return any(program_stem(posixpath.basename(path)) == program_stem(job.name) for path in paths)


def jobs_replacing_file(incident: Incident, node: str, path: str, activities: Sequence[Activity]) -> Iterator[Activity]:
    """Yield the jobs that are named after a file and ran when its directory was last written.

    Replacing a file, as `sed -i` and `mv` do, sets the directory's time. That helps if the file's was not gathered.
    """
    folder = status_of(incident, node, posixpath.dirname(path))
    if folder is None or folder.modified_us is None or status_of(incident, node, path):
        return
    for job in activities:
        name_parts = program_stem(job.name).replace("_", "-").split("-")
        is_named_after_file = program_stem(posixpath.basename(path)) in name_parts
        if job.change is None and is_named_after_file and was_running(job, folder.modified_us):
            yield job


def jobs_at_each_exit(incident: Incident, trouble: Trouble) -> list[Activity]:
    """Return the jobs that had just begun when a service ended, both in this failure and in its other recent ones."""
    failed = failures_of_resource(incident, trouble.resource or "")[-_COMPARED_EXITS:]
    others = [trouble_of_failure(incident, failure) for failure in failed if failure != trouble.failure]
    jobs = _jobs_at_exit(incident, trouble) if others else []
    for other in others if jobs else ():
        names = {job.name for job in _jobs_at_exit(incident, other)}
        jobs = [job for job in jobs if job.name in names]
    return jobs


def _jobs_at_exit(incident: Incident, trouble: Trouble) -> list[Activity]:
    end = service_end(incident, trouble)
    if end is None:
        return []
    activities = activities_before(incident, trouble.node or "", trouble.time_us or 0)
    return [job for job in activities if job.change is None and 0 <= end.time_us - job.begin_us <= TRIGGER_TO_EXIT]
