"""Lays out the bar of an outage: its phases to scale, with the figures that the rest of the answer lacks."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.incidents.course_model import PhaseKind, RecoveryCourse
from reports.incident_list.entry_texts import downtime_text, phase_texts_by_kind
from reports.incident_list.model import IncidentEntry
from reports.summary.answer_data import Answer


class BarPhase(NamedTuple):
    """A phase in the bar of an outage."""

    text: str | None  # None: the files do not show what it was
    left: float  # in per cent, as is `width`
    width: float
    is_longest: bool


class OutageBar(NamedTuple):
    """The outage of the service that was hit hardest."""

    service: str
    downtime: str | None  # None: a state line has it
    longest_phase: str | None  # None: a note has it, or it is not known
    phases: list[BarPhase]
    is_open_ended: bool
    is_partial: bool  # the phases are those of one outage among several


def outage_bar(entry: IncidentEntry, answer: Answer) -> OutageBar | None:
    """Return the bar of an incident; None if no service is known to have been down, or it would add nothing."""
    if not entry.downtimes:
        return None
    is_stated = any(line.has_downtime for line in answer.state_lines)
    is_open_ended = entry.state in ("down", "unknown")
    downtime = downtime_text(entry) if is_open_ended or not is_stated else None
    phases = list(_phases(entry.course))
    if not (downtime or phases):
        return None
    longest = next((phase.text for phase in phases if phase.is_longest), None)
    return OutageBar(
        service=entry.downtimes[0].service,
        downtime=downtime,
        longest_phase=None if answer.longest_phase else longest,
        phases=phases,
        is_open_ended=is_open_ended,
        is_partial=entry.has_partial_course and bool(phases),
    )


def _phases(course: RecoveryCourse) -> Iterator[BarPhase]:
    """Yield the phases of a second or more, and the unexplained time between them; nothing if no phase is known."""
    texts = phase_texts_by_kind(course)
    weights_us = {
        kind: weight_us
        for (kind, _), weight_us in zip(course.phases, course.weights_us, strict=True)
        if texts and weight_us and (kind in texts or kind is PhaseKind.UNKNOWN)
    }
    left = 0.0
    for kind, weight_us in weights_us.items():
        width = 100 * weight_us / sum(weights_us.values())
        yield BarPhase(texts.get(kind), round(left, 2), round(width, 2), kind is course.longest and kind in texts)
        left += width
