"""Finds a short period whose files still give the diagnosis of the whole.

A cause can lie long before its failure, so no fixed margin would do: each copy is diagnosed, and the period grows until
the result is the same.
"""

from collections.abc import Callable, Iterable, Iterator
from datetime import tzinfo
from pathlib import Path
from typing import NamedTuple

from ha_report import __version__
from ha_report.answer.subject import Question
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Window
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.times import SECOND, instant
from ha_report.diagnosis.engine import findings_of
from ha_report.errors import UserError
from ha_report.files.destination import remove_folder
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.choice import chosen_incident, period_of
from ha_report.incidents.model import Incident
from ha_report.incidents.service_state import service_state
from ha_report.reading.read_sources import read_cluster_data
from ha_report.reporting.sharing.chosen_files import FileChoice, SharedFile
from ha_report.reporting.sharing.period_copy import copy_period
from ha_report.results.finding import Finding
from ha_report.views.build_summary import build_summary

_MARGINS_S = (0, 120, 600, 3600, 6 * 3600, 24 * 3600)  # an incident starts with the second


class KeptVerdict(NamedTuple):
    """The part of a diagnosis that a copy must keep."""

    sentence: str
    confidence: str | None
    cause: tuple[object, ...]  # see `cause_of`
    loss: str | None  # the headline on a loss of data that the fault led to
    data_warnings: tuple[str | None, ...]  # their templates, since a cut may leave a time less exact


class ReportSubject(NamedTuple):
    """What the report on the sources is about."""

    verdict: KeptVerdict
    time: str | None  # of its incident, as --incident takes it; the number may be another in the copy
    names: frozenset[str] = frozenset()  # its resources and nodes, as other incidents may begin at the same time
    proof: tuple[str, ...] = ()  # the lines that its headline quotes
    is_default: bool = False  # no incident was asked for

    def renamed(self, pseudonym: Callable[[str], str]) -> ReportSubject:
        """Return the subject as it is known in the anonymous copy."""
        return self._replace(names=frozenset(map(pseudonym, self.names)))


class PeriodCopy(NamedTuple):
    """A copy of the chosen files."""

    period: Window
    shortened: list[SharedFile]  # of which it has a part, or nothing


def cause_of(finding: Finding | None) -> tuple[object, ...]:
    """Return what identifies the cause of a finding, whatever the names in it."""
    if finding is None:
        return ()
    chosen = [tested.kind for tested in finding.claim.reasoning.tested if tested.is_chosen]
    return finding.rule, finding.symptom, finding.claim.lacks_cause, *chosen


def subject_of(data: ClusterData, chosen: Incident | None) -> ReportSubject:
    """Return the subject of the report on an incident, or of the default report."""
    findings = findings_of(data, chosen)
    answer = build_summary(data, findings, version=__version__, is_short=True, question=Question(chosen)).answer
    headline = answer.main_headline
    loss = str(answer.headline.sentence) if answer.data_loss else None
    warnings = tuple(getattr(warning, "template", warning) for warning in answer.data_warnings)
    verdict = KeptVerdict(str(headline.sentence), headline.confidence, cause_of(headline.finding), loss, warnings)
    incident = next((each for each in incidents_of(data) if each.number == answer.incident), None)
    proof = tuple(line.text for line in (headline.finding or headline).evidence)
    if incident is None or not incident.begin.time_us:
        return ReportSubject(verdict, None, proof=proof)
    return ReportSubject(
        verdict, instant(incident.begin.time_us).isoformat(), _names_in(incident), proof, is_default=chosen is None
    )


def _names_in(incident: Incident) -> frozenset[str]:
    return frozenset(name for fact in incident.facts for name in (fact.resource, fact.node) if name)


def incident_in_copy(data: ClusterData, subject: ReportSubject) -> Incident | None:
    """Return the incident that must be asked for in a copy; None if the default report is about it, or it is missing."""
    if subject.time is None:
        return None
    try:
        nearest = chosen_incident(data, subject.time)
    except UserError:
        return None
    simultaneous = (each for each in incidents_of(data) if each.begin.time_us == nearest.begin.time_us)
    incident = min(simultaneous, key=lambda each: len(_names_in(each) ^ subject.names))
    default = subject_of(data, None)
    is_about_incident = (default.time, default.names) == (subject.time, _names_in(incident))
    if subject.is_default and is_about_incident and default.verdict.cause == subject.verdict.cause:
        return None  # a second diagnosis would take a sixth of the time of `share`
    chosen = subject_of(data, incident)
    return (
        None
        if (default.verdict, default.time, default.names) == (chosen.verdict, chosen.time, chosen.names)
        else incident
    )


def periods_to_try(data: ClusterData, window: Window, incident: Incident | None) -> Iterator[Window]:
    """Yield longer and longer periods around an incident, or else the window; none covers all the logs."""
    if incident is not None and incident.begin.time_us:
        periods = [period_of(data, incident, margin_s * SECOND) for margin_s in _MARGINS_S[1:]]
        if incident.lasts:
            periods = [period._replace(end_us=window.end_us) for period in periods]
        periods.insert(0, _overlap(periods[0], window))
    else:
        begin_us, end_us = window
        margins_us = [margin_s * SECOND for margin_s in _MARGINS_S]
        periods = [Window(begin_us and begin_us - margin, end_us and end_us + margin) for margin in margins_us]
    first_us = min((entry.first_time_us for entry in data.inputs if entry.first_time_us), default=None)
    last_us = max((entry.last_time_us for entry in data.inputs if entry.last_time_us), default=None)
    yield from (period for period in dict.fromkeys(periods) if not (period.holds(first_us) and period.holds(last_us)))


def _overlap(one: Window, other: Window) -> Window:
    begins, ends = (list(filter(None, pair)) for pair in zip(one, other, strict=True))
    return Window(max(begins, default=None), min(ends, default=None))


def shortest_copy(
    data: ClusterData,
    choice: FileChoice,
    periods: Iterable[Window],
    subject: ReportSubject,
    zone: tzinfo | None,
    folder: Path,
) -> PeriodCopy:
    """Write the first of the `periods` that keeps the verdict into a new directory, or else all times."""
    for period in periods:
        shortened = copy_period(data, choice, period, folder)
        if _agrees(data, folder, subject, zone):
            return PeriodCopy(period, shortened)
        remove_folder(folder)
    return PeriodCopy(ALL_TIMES, copy_period(data, choice, ALL_TIMES, folder))


def _agrees(source: ClusterData, folder: Path, subject: ReportSubject, zone: tzinfo | None) -> bool:
    try:
        with read_cluster_data([str(folder)], zone, lambda _: None) as (copy, _):
            if _ends_with_new_outage(source, copy) or _hits_new_service(source.whole or source, copy):
                return False
            return subject_of(copy, incident_in_copy(copy, subject)).verdict == subject.verdict
    except UserError:  # nothing is left of the logs
        return False


def _hits_new_service(source: ClusterData, copy: ClusterData) -> bool:
    """Say whether an incident takes a service down only in the copy, as the rest of planned work that was cut does."""
    known = set[str | None]().union(*_names_of_outages(source))
    return any(map(known.isdisjoint, _names_of_outages(copy)))


def _names_of_outages(data: ClusterData) -> list[set[str | None]]:
    outages = (outage for incident in incidents_of(data) for outage in incident.outages)
    return [{outage.service, *(fact.resource for fact in outage.facts)} for outage in outages]


def _ends_with_new_outage(source: ClusterData, copy: ClusterData) -> bool:
    """Say whether only the copy ends with an outage, as when it lacks the lines that are newer than its status."""
    before, after = service_state(source), service_state(copy)
    down = {outage.name for outage in before.outages}
    is_same_end = after.has_status and abs((after.time_us or 0) - (before.time_us or 0)) <= SETTLED
    return is_same_end and any(outage.name not in down for outage in after.outages)
