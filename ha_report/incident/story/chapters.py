"""Splits a report's errors into chapters: separate incidents, with quiet periods between them."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from ha_report.incident.history.downtime import downtime_begun_between
from ha_report.incident.history.last_state import is_node_up
from ha_report.incident.history.service_state import impaired_resources, is_fence_device_down
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model.core import Source, base_name
from ha_report.incident.operations.folded_failures import failures
from ha_report.incident.results.finding import Finding
from ha_report.incident.time_tolerances import CHAPTERS_APART, OUTAGE_OF_FAILURE
from ha_report.times import microseconds


class Chapter(NamedTuple):
    """Failures that followed each other closely."""

    begin_us: int
    end_us: int  # the last failure, or the recovery of the resources that it stopped
    findings: tuple[Finding, ...]  # the errors, in the order in which they were given


def chapters(incident: Incident, findings: Iterable[Finding]) -> tuple[Chapter, ...]:
    """Return the errors among the findings in chapters, in order of time; those without a time are in none."""
    errors = [finding for finding in findings if finding.severity == "error" and finding.time is not None]
    ends = _last_failure_time_by_line(incident) if len(errors) > 1 else {}
    spans = [(*_span(finding, ends), number) for number, finding in enumerate(errors)]
    groups: list[tuple[int, int, list[int]]] = []
    for begin, end, number in sorted(spans):
        if groups and begin - groups[-1][1] <= CHAPTERS_APART:
            first, last, numbers = groups[-1]
            numbers.append(number)
            groups[-1] = first, max(last, end), numbers
        else:
            groups.append((begin, end, [number]))
    return tuple(
        Chapter(begin, _end_of_outage(incident, begin, end), tuple(errors[number] for number in sorted(numbers)))
        for begin, end, numbers in groups
    )


def _end_of_outage(incident: Incident, begin_us: int, end_us: int) -> int:
    """Return when the last outage that began in a chapter ended, but no time before `end_us`."""
    downtimes = downtime_begun_between(incident, begin_us - OUTAGE_OF_FAILURE, end_us + OUTAGE_OF_FAILURE)
    return max(end_us, *(gap.end_us or 0 for gap in downtimes), 0)


def _last_failure_time_by_line(incident: Incident) -> dict[Source, int]:
    """Map each line that reports a failure to the time of that failure's last repeat."""
    return {
        source: microseconds(end)
        for failure in failures(incident)
        if (end := failure.operations[-1].time) is not None
        for source in failure.sources
    }


def _span(finding: Finding, ends: Mapping[Source, int]) -> tuple[int, int]:
    """Return when the failures that a finding quotes began and ended."""
    begin = microseconds(finding.time) if finding.time else 0
    return begin, max([begin, *(ends.get(Source(line.file, line.line), begin) for line in finding.evidence)])


def is_older_than_logs(incident: Incident, time_us: int) -> bool:
    """Return whether a time is before the first line of all logs, so that only a status output or the CIB records it."""
    begin = _begin_of_logs(incident)
    return begin is not None and time_us < begin


@per_incident
def _begin_of_logs(incident: Incident) -> int | None:
    status_files = {snapshot.file for snapshot in incident.snapshots}
    logs = (entry for entry in incident.inputs if entry.path not in status_files)
    return min((entry.first_time_us for entry in logs if entry.first_time_us is not None), default=None)


def is_outdated(incident: Incident, finding: Finding) -> bool:
    """Return whether a finding is about a failure that predates the logs and no longer keeps anything down."""
    if finding.time is None or not is_older_than_logs(incident, microseconds(finding.time)):
        return False
    if finding.resource is not None:
        name = base_name(finding.resource)
        return name not in impaired_resources(incident) and not is_fence_device_down(incident, name)
    return finding.node is None or is_node_up(incident, finding.node) is True
