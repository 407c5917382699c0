"""Words the outages of services, whether or not the cluster noticed them."""

from collections.abc import Sequence

from ha_report.common.phrases import duration_text
from ha_report.common.times import MINUTE, SECOND
from ha_report.common.translation import Phrase
from ha_report.incidents.model import ServiceOutage
from ha_report.wording.times import enclosing_bounds, for_how_long
from reports.incident_list.entry_texts import labelled_service

_WIDEST_SHARED_RANGE = 1.25  # of the upper bound to the lower one, for which one rounded figure is still true
_FEWEST_ROUNDED_MINUTES = 2.5  # rounding fewer would be off by more than a fifth


def labelled_name(outage: ServiceOutage) -> str:
    """Return the service of `outage` by its description, followed by its name."""
    return labelled_service(outage.name, outage.label)


def outage_clause(outage: ServiceOutage) -> str:
    """Return the service of `outage` with its figure."""
    name = labelled_name(outage)
    length = for_how_long(outage.elapsed) if outage.end or any(outage.elapsed) else ""
    if length and outage.end is None:
        length = Phrase("{length} so far", length=length)
    if not outage.is_certain:
        return Phrase("{service} may have been down {length|}", service=name, length=length)
    if outage.end is None:
        return Phrase("{service} has been down {length|for an unknown time}", service=name, length=length)
    return Phrase("{service} was down {length|}", service=name, length=length)


def shared_length(downtimes: Sequence[ServiceOutage]) -> str | None:
    """Return "for about 3 min" if there are several `downtimes`, all over, and all of nearly the same length."""
    if len(downtimes) <= 1 or not all(each.end and each.is_certain and each.interruptions == 1 for each in downtimes):
        return None
    least_us, most_us = enclosing_bounds([each.length for each in downtimes])
    if not (least_us and most_us and most_us <= least_us * _WIDEST_SHARED_RANGE):
        return None
    middle_us = (least_us + most_us) / 2
    length = duration_text(middle_us / SECOND)
    if middle_us / MINUTE >= _FEWEST_ROUNDED_MINUTES:
        length = duration_text(round(middle_us / MINUTE) * MINUTE / SECOND)
    return Phrase("for about {length}", length=length)
