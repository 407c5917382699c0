"""The words for the totals of a service."""

import math
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ha_report.common.phrases import duration_text
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from reports.incident_list.entry_texts import compact_length_text
from reports.incident_list.model import FULL_SHARE, Overview, ServiceAvailability, Share

_MAX_DECIMALS = 6


class AvailabilityTexts(NamedTuple):
    """The figures of a service; a length is empty if it is zero."""

    downtime: str
    planned: str
    available: str
    observed: str  # the time that `available` is a share of


def availability_texts(rows: Sequence[ServiceAvailability]) -> dict[str, AvailabilityTexts]:
    """Return the figures of each service.  All percentages have the same precision."""
    decimals = decimals_for(row.observed for row in rows)
    texts = {}
    for row in rows:
        downtime, planned = ("" if length == (0, 0) else compact_length_text(length) for length in row.listed)
        available = percent_text(row.observed, decimals)
        texts[row.service] = AvailabilityTexts(downtime, planned, available, _observed_text(row))
    return texts


def _observed_text(row: ServiceAvailability) -> str:
    """Return the observed time.  It is rounded up where a range of downtime would else seem to exceed it."""
    if not row.observed.length_us:
        return ""
    observed_s = row.observed.length_us / SECOND
    rounded_up = duration_text(observed_s, math.ceil)
    least_us, most_us = row.listed.downtime
    if most_us:
        is_range = most_us - (least_us or 0) > SECOND
        if is_range and duration_text(most_us / SECOND, math.ceil) == rounded_up:
            return rounded_up
    return duration_text(observed_s)


def decimals_for(shares: Iterable[Share]) -> int:
    """Return how many decimals show what each share has lost: none for a tenth or more, else at least one."""
    losses = []
    for share in shares:
        available = share.most if share.least is None else share.least
        if available != FULL_SHARE:
            losses.append(FULL_SHARE - available)
    smallest = min(losses, default=FULL_SHARE)
    if smallest >= FULL_SHARE / 10:
        return 0
    return min(max(-math.floor(math.log10(smallest)), 1), _MAX_DECIMALS)


def percent_text(share: Share, decimals: int) -> str:
    """Return "100%" or "99.91–99.95%".  The bounds are rounded outwards; if they are then neighbours, the lower stands."""
    _, least, most = share
    if most == FULL_SHARE and least in (None, 0, FULL_SHARE):
        return "100%" if least == FULL_SHARE else Phrase("not known")
    scale = 10**decimals
    # In units of the last decimal.  round() first removes the error of floating-point arithmetic.
    lower = math.floor(round((least or 0) * scale, 3))
    upper = math.ceil(round(most * scale, 3))
    lower = min(lower, FULL_SHARE * scale - 1)  # any downtime keeps it below 100%
    if (lower, upper) == (0, FULL_SHARE * scale):
        return Phrase("not known")
    low, high = (f"{bound / scale:.{decimals}f}" for bound in (lower, upper))
    if least is None:
        return Phrase("at most {length}", length=f"{high}%")
    return f"{low}%" if upper - lower <= 1 else f"{low}–{high}%"


def availability_caveats(overview: Overview) -> list[str]:
    """Return the sentences on what the figures leave out."""
    caveats: list[str] = []
    if any(any(row.listed.planned_downtime) for row in overview.used_services):
        caveats.append(Phrase("Planned stops do not reduce availability."))
    unseen_us = max((row.in_service.length_us - row.observed.length_us for row in overview.used_services), default=0)
    if unseen_us >= SECOND:
        caveats.append(
            Phrase(
                "Availability leaves out up to {length} in which the files do not show whether a service ran.",
                length=duration_text(unseen_us / SECOND),
            )
        )
    return caveats
