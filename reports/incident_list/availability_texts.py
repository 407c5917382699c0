"""The words for the totals of a service."""

import math
from typing import NamedTuple

from ha_report.common.phrases import duration_text
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.wording.times import for_how_long, length_text
from reports.incident_list.entry_texts import compact_length_text
from reports.incident_list.model import Overview, ServiceAvailability

_ALWAYS = 100
_MAX_DECIMALS = 6


class AvailabilityTexts(NamedTuple):
    """The figures of a service; a length is empty if it is zero or not known."""

    downtime: str
    planned: str
    available: str


def availability_texts(row: ServiceAvailability, *, compact: bool = False) -> AvailabilityTexts:
    """Return the figures of a service."""
    text_of = compact_length_text if compact else length_text
    downtime, planned = (text_of(length) if any(length) and for_how_long(length) else "" for length in row.listed)
    return AvailabilityTexts(downtime, planned, percent_text(*row.percent))


def percent_text(least: float | None, most: float) -> str:
    """Return "100%" or "99.91–99.95%".  The bounds are rounded outwards, to two digits of the share that was lost."""
    if not least and most == _ALWAYS:
        return Phrase("not known")
    lost = _ALWAYS - most or _ALWAYS - (least or 0)
    decimals = min(max(1 - math.floor(math.log10(lost)), 0), _MAX_DECIMALS) if lost else 0
    scale = 10**decimals
    lower, upper = math.floor(round((least or 0) * scale, 3)), math.ceil(round(most * scale, 3))
    low, high = (f"{bound / scale:.10g}" for bound in (lower, upper))
    if least is None:
        return Phrase("at most {length}", length=f"{high}%")
    return f"{low}%" if upper - lower <= 1 else f"{low}–{high}%"


def availability_caveats(overview: Overview) -> list[str]:
    """Return the sentences on what the figures leave out."""
    caveats: list[str] = []
    if any(any(row.listed.planned_downtime) for row in overview.used_services):
        caveats.append(Phrase("Planned stops do not reduce availability."))
    unseen_us = max((row.unseen_us for row in overview.used_services), default=0)
    if unseen_us >= SECOND:
        length = duration_text(unseen_us / SECOND)
        caveats += (
            Phrase("Not counted: up to {length} in which the files do not show whether a service ran.", length=length),
            Phrase("The lower bound of availability treats that time as an outage."),
        )
    return caveats
