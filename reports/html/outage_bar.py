"""Lays out the bar of an outage: how long it was, what took the time, and whether it is over."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.facts.model import FactKind
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.model import likely_length_us
from ha_report.incidents.outage_phases import PhaseKind, phase_weight_us
from ha_report.times import SECOND
from ha_report.translation import Phrase
from ha_report.wording.phrases import duration_text
from reports.content.report_data import Report
from reports.incident_list.entry_texts import downtime_text, phase_texts_by_kind, recovery_rows
from reports.incident_list.model import IncidentEntry


class BarPhase(NamedTuple):
    """A phase in the bar of an outage."""

    kind: str
    text: str
    left: float  # in per cent, as is `width`
    width: float
    is_longest: bool
    is_surely_longest: bool


class OutageBar(NamedTuple):
    """The downtime of the service that was hit hardest."""

    service: str
    downtime: str
    state: str  # "over", "recurs", "down" or "unknown"
    phases: list[BarPhase]
    is_partial: bool  # the phases are those of one outage among several
    is_brief: bool  # no phase took a second


def outage_bar(report: Report, entry: IncidentEntry) -> OutageBar | None:
    """Return the bar of an incident; None if no service is known to have been down."""
    if not entry.downtimes:
        return None
    service, length = entry.downtimes[0]
    lengths = [part for _, part in entry.course.phases]
    return OutageBar(
        service,
        downtime_text(entry),
        _state(report, entry),
        list(_phases(entry)),
        is_partial=sum(map(likely_length_us, lengths)) + ROUNDING < likely_length_us(entry.so_far or length),
        is_brief=all(part.latest_us is not None and part.latest_us < SECOND for part in lengths or [length]),
    )


def notes_on_time(entry: IncidentEntry) -> list[tuple[str, str]]:
    """Return the labels and texts below the bar.  While an outage lasts, the headline says what it waits for."""
    course = entry.course
    notes: list[tuple[str, str]] = []
    if course.longest is PhaseKind.NOWHERE_TO_RUN and course.obstacles and entry.so_far is None:
        notes.append((Phrase("Why so long"), Phrase.joined(reason.sentence for reason in course.obstacles)))
    detection_us = _detection_since_trigger_us(entry) if course.longest is PhaseKind.DETECTION else None
    if detection_us and detection_us < max(_weights_us(entry).values(), default=0):
        course = course._replace(reasons=())  # the monitor's interval cost little this time
    return notes + recovery_rows(course._replace(phases=()))


def _state(report: Report, entry: IncidentEntry) -> str:
    wrong_now = {fact for line in report.state_lines if line.kind == "bad" for fact in line.facts}
    current = [link for link in entry.account if not wrong_now.isdisjoint(link.statement.facts)]
    lasting = [link for link in entry.account if link.holds and link.is_outage]
    is_open = entry.downtimes[0][1].latest_us is None
    # An incident lasts while a node awaits its fencing, although the service may be back.
    if (entry.end_us and not entry.lasts) or not (is_open or lasting or report.state.outages):
        if is_open and any(link.holds and link.role is LinkRole.OBSTACLE for link in entry.account):
            return "unknown"
        recurs = report.state.flapping and any(link.kind is FactKind.FAILED for link in current)
        return "recurs" if recurs else "over"
    seen = [link for link in lasting if link.kind is not FactKind.UNSEEN]
    is_down = seen and (seen == lasting or any(link in current for link in seen))
    return "down" if entry.so_far and is_down else "unknown"


def _detection_since_trigger_us(entry: IncidentEntry) -> int | None:
    """Return how soon a failure was noticed after the command or change that set it off since the last good check."""
    begin_us = entry.course.begin.earliest_us
    most_us = dict(entry.course.phases).get(PhaseKind.DETECTION, Bounds()).latest_us
    triggers = (link for link in entry.account if link.role is LinkRole.TRIGGER and link.kind is FactKind.CHANGED)
    trigger_us = next((link.time.earliest_us for link in triggers), None)
    if begin_us and most_us and trigger_us and begin_us < trigger_us < begin_us + most_us:
        return begin_us + most_us - trigger_us
    return None


def _weights_us(entry: IncidentEntry) -> dict[PhaseKind, int]:
    shown = phase_texts_by_kind(entry.course)
    weights_us = {kind: phase_weight_us(kind, length) for kind, length in entry.course.phases if kind in shown}
    if PhaseKind.DETECTION in shown and (detection_us := _detection_since_trigger_us(entry)):
        weights_us[PhaseKind.DETECTION] = detection_us
    return weights_us


def _phases(entry: IncidentEntry) -> Iterator[BarPhase]:
    texts, lengths, weights_us = phase_texts_by_kind(entry.course), dict(entry.course.phases), _weights_us(entry)
    if PhaseKind.DETECTION in texts and (detection_us := _detection_since_trigger_us(entry)):
        length = duration_text(detection_us / SECOND)
        texts[PhaseKind.DETECTION] = Phrase("{length} from the trigger until it was noticed", length=length)
    left = 0.0
    for kind, weight_us in weights_us.items():
        width = 100 * weight_us / sum(weights_us.values())
        least_us = lengths[kind].earliest_us or 0
        yield BarPhase(
            kind.name.lower().replace("_", "-"),
            texts[kind],
            round(left, 2),
            round(width, 2),
            is_longest=kind is max(weights_us, key=weights_us.__getitem__),
            is_surely_longest=all(least_us >= (lengths[other].latest_us or 0) for other in texts if other is not kind),
        )
        left += width
