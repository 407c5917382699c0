"""The list as one table for a spreadsheet.  Like the JSON, it is in English and in UTC, and folds no rows."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.common.time_bounds import Bounds
from ha_report.common.times import SECOND, guess_notes, instant
from ha_report.incidents.model import ServiceOutage
from ha_report.wording.times import is_vague
from reports.exports.events_csv import csv_text, safe_value
from reports.incident_list.model import IncidentEntry, IncidentList, Overview, ServiceDowntime, Share


class _Row(NamedTuple):
    """The columns; None is an empty cell."""

    kind: str
    incident: int | None = None
    begin_utc: str | None = None
    end_utc: str | None = None
    ongoing: str | None = None
    service: str | None = None
    downtime_least_s: str | None = None
    downtime_most_s: str | None = None
    availability_least: str | None = None
    availability_most: str | None = None
    description: str | None = None
    recovered_by: str | None = None
    recovery: str | None = None
    observed_s: str | None = None
    observed_availability_least: str | None = None
    observed_availability_most: str | None = None
    unnoticed: str | None = None
    begin_earliest_utc: str | None = None
    begin_latest_utc: str | None = None

    def with_begin_bounds(self, begin: Bounds) -> _Row:
        return self._replace(begin_earliest_utc=_time(begin.earliest_us), begin_latest_utc=_time(begin.latest_us))

    def with_downtime(self, length: Bounds) -> _Row:
        least, most = (None if bound_us is None else _number(bound_us / SECOND) for bound_us in length)
        return self._replace(downtime_least_s=least, downtime_most_s=most)


def render(listing: IncidentList) -> str:
    """Return the table with its header."""
    return csv_text(map(safe_value, row) for row in (_Row._fields, *_rows(listing))).removesuffix("\n")


def _rows(listing: IncidentList) -> Iterator[_Row]:
    for entry in (*listing.incidents, *listing.overview.planned):
        yield from _entry_rows(entry)
    yield from map(_unnoticed_row, listing.overview.unnoticed)
    for gap in listing.replication_gaps:
        yield _Row("replication", begin_utc=_time(gap.begin_us), end_utc=_time(gap.end_us), description=gap.title)
    yield from _total_rows(listing.overview)
    yield from (_Row("note", description=note) for note in (*listing.notes, *guess_notes(listing.zone)))


def _entry_rows(entry: IncidentEntry) -> Iterator[_Row]:
    """Yield a row for each service that was down, or one without a service.  The recovery is that of the first."""
    is_planned = entry.number is None
    row = _Row(
        kind="planned" if is_planned else "incident",
        incident=entry.number,
        begin_utc=None if is_planned and is_vague(entry.begin) else _time(entry.begin.time_us),
        end_utc=_time(entry.end_us),
        ongoing="yes" if entry.lasts else "no",
        description=entry.title,
    ).with_begin_bounds(entry.begin)
    downtimes = entry.downtimes or (ServiceDowntime("", Bounds()),)
    main, *others = (row._replace(service=service).with_downtime(length) for service, length in downtimes)
    if entry.recovery:
        main = main._replace(recovered_by=entry.recovery.by, recovery=entry.recovery.text)
    yield from (main, *others)


def _unnoticed_row(entry: ServiceOutage) -> _Row:
    """Return a note with a downtime.  Programs rely on the list of kinds, so it has no kind of its own."""
    return (
        _Row(
            "note",
            begin_utc=_time(entry.begin.time_us),
            end_utc=_time(entry.end.time_us if entry.end else None),
            ongoing="no" if entry.end else "yes",
            service=entry.service,
            description=entry.sentence,
            unnoticed="certain" if entry.is_certain else "possible",
        )
        .with_downtime(entry.length)
        .with_begin_bounds(entry.begin)
    )


def _total_rows(overview: Overview) -> Iterator[_Row]:
    begin, end = map(_time, overview.period or (None, None))
    for total in overview.used_services:
        (least, most), (observed_least, observed_most) = _percentages(total.in_service), _percentages(total.observed)
        yield _Row(
            "total",
            begin_utc=begin,
            end_utc=end,
            service=total.service,
            availability_least=least,
            availability_most=most,
            observed_s=_number(total.observed.length_us / SECOND),
            observed_availability_least=observed_least,
            observed_availability_most=observed_most,
        ).with_downtime(total.downtime)


def _percentages(share: Share) -> tuple[str | None, str]:
    return None if share.least is None else _number(share.least), _number(share.most)


def _time(time_us: int | None) -> str | None:
    """Return a time without an offset, with which spreadsheets would take it for text."""
    return f"{instant(time_us):%Y-%m-%d %H:%M:%S}" if time_us else None


def _number(value: float) -> str:
    return f"{value:.6f}".rstrip("0").removesuffix(".")
