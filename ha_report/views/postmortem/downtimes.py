"""The downtime of a service in one shape, whether or not the cluster noticed it.  All figures are those of the list."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.grouping import grouped
from ha_report.common.phrases import duration_text
from ha_report.common.times import MINUTE, SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind, ids_of
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.model import Incident
from ha_report.wording.times import enclosing_bounds, for_how_long
from reports.incident_list.entry_texts import labelled_service
from reports.incident_list.model import IncidentEntry, UnnoticedEntry

_WIDEST_SHARED_RANGE = 1.25  # of the upper bound to the lower one, for which one rounded figure is still true
_FEWEST_ROUNDED_MINUTES = 2.5  # rounding fewer would be off by more than a fifth


class Downtime(NamedTuple):
    """When and for how long a service was down."""

    service: str
    length: Bounds  # up to the end of the files
    begin: Bounds
    end: Bounds | None  # None: it lasts
    is_certain: bool
    facts: tuple[str, ...]
    interruptions: int = 1
    label: str | None = None  # the description of the service

    @property
    def name(self) -> str:
        """The service for readers, with its id."""
        return labelled_service(self.service, self.label)

    @property
    def clause(self) -> str:
        """The service with its figure."""
        length = for_how_long(self.length) if self.end or any(self.length) else ""
        if length and self.end is None:
            length = Phrase("{length} so far", length=length)
        if not self.is_certain:
            return Phrase("{service} may have been down {length|}", service=self.name, length=length)
        if self.end is None:
            return Phrase("{service} has been down {length|for an unknown time}", service=self.name, length=length)
        return Phrase("{service} was down {length|}", service=self.name, length=length)


def downtimes_of(incident: Incident, entry: IncidentEntry) -> Iterator[Downtime]:
    """Yield the services in the row of an incident."""
    by_service = grouped(incident.outages, lambda outage: outage.service)
    for service, length in entry.downtimes:
        outages = by_service.get(service, [])
        facts = [*outage.facts for outage in outages]
        ends = [outage.end for outage in outages if outage.end]
        lasts = len(ends) < len(outages)
        yield Downtime(
            service,
            length=incident._replace(outages=tuple(outages)).downtime_so_far(service) if lasts else length,
            begin=outages[0].begin if outages else Bounds(),
            end=None if lasts else max(ends, key=lambda end: end.time_us or 0, default=Bounds()),
            is_certain=any(fact.kind is not FactKind.UNSEEN for fact in facts),
            facts=ids_of(*facts),
            interruptions=len(outages),
        )


def unnoticed_downtime(row: UnnoticedEntry, all_rows: Sequence[UnnoticedEntry]) -> Downtime:
    """Return the outage in `row`, which the cluster did not notice.

    If that outage lasts, it may have begun with any lasting fault that `all_rows` have for the service.
    """
    length, begin = row.elapsed, row.begin
    if row.end is None:
        lasting = [each for each in all_rows if each.service == row.service and each.end is None]
        length = length._replace(latest_us=enclosing_bounds([each.elapsed for each in lasting]).latest_us)
        begin = begin._replace(earliest_us=enclosing_bounds([each.begin for each in lasting]).earliest_us)
    return Downtime(row.service, length, begin, row.end, row.is_certain, row.account[-1].statement.facts)


def shared_length(downtimes: Sequence[Downtime]) -> str | None:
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
