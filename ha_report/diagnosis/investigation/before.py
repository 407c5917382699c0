"""What came just before a trouble that has no reason of its own: an earlier failure, or a scheduled job."""

import posixpath
from collections.abc import Iterator

from ha_report.diagnosis.investigation.hypothesis import Basis, Hypothesis
from ha_report.files.safe_regex import when_used
from ha_report.incident import troubles
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.lines.quotes import NEARBY_LINES
from ha_report.incident.lines.stamps import DAY_S, Stamp, stamp_at, stamp_of, stamps_of
from ha_report.incident.model import Evidence, Source
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import failures_at
from ha_report.incident.operations.run_periods import last_good_stay
from ha_report.incident.phrases import shortened
from ha_report.incident.trouble import Trouble
from ha_report.times import SECOND, microseconds
from ha_report.translation import Phrase

_REACTION = 30 * SECOND  # from a failed monitor to the begin of the stop that it causes
_SLACK_S, _LONGEST_S = 2, 30  # from a job to the monitor that finds the service dead, beyond its interval and at all
_ZONE_STEP_S = 900
_MOST_DEATHS, _MOST_JOB_LINES, _MOST_STRETCHES = 5, 5000, 20
_LOGS_OF_CRON = ("syslog", "messages", "cron", "cron.log", "journal.log")
_CRON = when_used(r"(?i)\bCROND?\[\d+\]: \(\S+\) CMD \((?P<job>.+)\)")
_TIMER = when_used(r"systemd\[1\]: Starting (?P<job>.+?)(?: - .*|\.\.\.)$")  # jobs.txt has only the units of timers


def failure_before(incident: Incident, trouble: Trouble) -> Trouble | None:
    """Return the failed monitor because of which the cluster ran a stop."""
    if trouble.operation != "stop" or trouble.period is None:
        return None
    begin_us, end_us = trouble.period
    monitors = filter(_is_recurring_monitor, failures_at(incident, trouble.resource or "", trouble.node))
    found = (each for each in monitors if any(begin_us - _REACTION <= time_us <= end_us for time_us in _times(each)))
    return next((troubles.of_failure(incident, each) for each in found), None)


def _is_recurring_monitor(failure: Failure) -> bool:
    return failure.operation == "monitor" and not failure.is_probe


def _times(failure: Failure) -> list[int]:
    return [microseconds(run.time) for run in failure.operations if run.time is not None]


@per_incident
def job_before(incident: Incident, trouble: Trouble) -> Hypothesis | None:
    """Return the job that ran right before a monitor failed: a likely cause if it did so each time, else a coincidence."""
    failure = trouble.failure
    if failure is None or not _is_recurring_monitor(failure):
        return None
    deaths, lines = _times(failure)[:_MOST_DEATHS], _job_lines(incident, failure)
    before = [dict(_jobs(incident, trouble, lines, time_us)) for time_us in deaths]
    common = [job for job in (before[0] if before else ()) if all(job in jobs for jobs in before)]
    if not common:
        return None
    proof = tuple({jobs[common[0]].text: jobs[common[0]] for jobs in before}.values())
    words = {"job": shortened(common[0]), "node": trouble.node, "resource": trouble.resource, "count": len(proof)}
    if len(proof) == 1 or len(common) > 1:
        if len(deaths) > len(proof) or not last_good_stay(incident, failure.resource, None, None):
            return None
        sentence = Phrase("The scheduled job {job} ran on {node} just before. That may be a coincidence.", **words)
        return Hypothesis(Basis.COINCIDENCE, "possible", "", parts=(Part(Aspect.OPEN, sentence, proof),))
    sentence = Phrase(
        "The scheduled job {job} ran on {node} seconds before each of {count} failures. Only the timing suggests a connection.",
        **words,
    )
    step = Phrase(
        "Check whether {job} signals or stops the service of {resource}, or removes its files. If so, change that job on all nodes.",
        **words,
    )
    program = posixpath.basename(common[0].partition(" ")[0]) if common[0].startswith("/") else words["job"]
    clause = Phrase("each failure came just after the scheduled job {job} ran", job=program)
    parts, sources = (Part(Aspect.CAUSE, sentence, proof),), tuple(Source(line.file, line.line) for line in proof)
    return Hypothesis(Basis.COINCIDENCE, "likely", clause, parts=parts, sources=sources, fix=(step,), key=(common[0],))


def _jobs(incident: Incident, trouble: Trouble, lines: list[Evidence], time_us: int) -> Iterator[tuple[str, Evidence]]:
    """Yield the jobs that began since the last monitor before the one at `time_us`."""
    interval_s = (trouble.failure.first.interval_ms or 10_000) // 1000 if trouble.failure else 0
    ahead = (first.second - (trouble.time_us or 0) // SECOND for first in stamps_of(incident, trouble))
    zones_s = {0, *(round(seconds / _ZONE_STEP_S) * _ZONE_STEP_S for seconds in ahead)}
    clocks = [Stamp((time_us // SECOND + zone_s) % DAY_S, None) for zone_s in zones_s]
    days = {stamp_at(time_us, incident.zone).day, stamp_at(time_us).day, None}
    for line in lines:
        written, found = stamp_of(line.text), _CRON.search(line.text) or _TIMER.search(line.text)
        if (
            written
            and found
            and written.day in days
            and any(written.is_near(clock, min(interval_s + _SLACK_S, _LONGEST_S), 0) for clock in clocks)
        ):
            yield found["job"].strip().removesuffix(" ..."), line


def _job_lines(incident: Incident, failure: Failure) -> list[Evidence]:
    """Return the lines on jobs: those of cron around its first runs and at the end of a system log, and all of jobs.txt."""
    firsts = (dict(sorted(run.sources, reverse=True)) for run in failure.operations[:_MOST_DEATHS])  # line by file
    places = (place for first in firsts for place in first.items())
    stretches = [(file, line - NEARBY_LINES, line + NEARBY_LINES, False) for file, line in places]
    for file in incident.inputs:
        is_list = file.format == "system-jobs"
        if file.node == failure.node and (is_list or posixpath.basename(file.path) in _LOGS_OF_CRON):
            stretches.append((file.path, file.lines - _MOST_JOB_LINES, file.lines, is_list))
    lines = (line for stretch in stretches[-_MOST_STRETCHES:] for line in _job_lines_in(incident, *stretch))
    return [line for line in lines if incident.fields_of(line.text).node in (None, failure.node)]


@per_incident  # all failures on a node share the end of its log
def _job_lines_in(incident: Incident, file: str, first: int, last: int, is_list: bool) -> list[Evidence]:
    if last > _MOST_JOB_LINES and incident.quotes.only_from_the_beginning(file, [(first, last)]):
        return []
    lines = incident.quotes.stretch(file, max(first, 1), last)
    return [line for line in lines if " CMD (" in line.text or (is_list and ": Starting " in line.text)]
