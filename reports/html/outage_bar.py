"""Lays out the bar of an outage: how long it was, what took the time, and whether it is over."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.times import SECOND
from reports.incident_list.entry_texts import downtime_text, phase_texts_by_kind, recovery_rows
from reports.incident_list.model import IncidentEntry, OutageState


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
    state: OutageState
    phases: list[BarPhase]
    is_partial: bool  # the phases are those of one outage among several
    is_brief: bool  # no phase took a second


def outage_bar(entry: IncidentEntry) -> OutageBar | None:
    """Return the bar of an incident; None if no service is known to have been down."""
    if not entry.downtimes:
        return None
    service, length = entry.downtimes[0]
    lengths = [part for _, part in entry.course.phases]
    return OutageBar(
        service,
        downtime_text(entry),
        entry.state,
        list(_phases(entry)),
        is_partial=entry.has_partial_course,
        is_brief=all(part.latest_us is not None and part.latest_us < SECOND for part in lengths or [length]),
    )


def notes_on_time(entry: IncidentEntry) -> list[tuple[str, str]]:
    """Return the labels and texts below the bar.  While an outage lasts, the headline says what it waits for."""
    course = entry.course._replace(phases=())
    return recovery_rows(course._replace(longest_reasons=()) if entry.so_far else course)


def _phases(entry: IncidentEntry) -> Iterator[BarPhase]:
    texts, lengths = phase_texts_by_kind(entry.course), dict(entry.course.phases)
    weights_us = {kind: weight for kind, weight in zip(lengths, entry.course.weights_us, strict=True) if kind in texts}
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
