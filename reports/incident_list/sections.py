"""The tables of `ha-report list`, for the terminal and for Markdown."""

from collections.abc import Iterator, Sequence
from datetime import tzinfo
from typing import NamedTuple

from ha_report.cluster.grouping import grouped
from ha_report.common.time_bounds import Bounds, within
from ha_report.common.times import TimeWord, local
from ha_report.common.translation import Phrase
from ha_report.incidents.model import ServiceOutage
from ha_report.wording.times import for_how_long, is_vague, length_text, when_phrase
from reports.content.replication_data import GapEntry
from reports.findings.chain_texts import as_sentences
from reports.incident_list.availability_texts import availability_caveats, availability_texts
from reports.incident_list.entry_texts import downtime_text, recovery_text, services_text
from reports.incident_list.model import IncidentEntry, IncidentList
from reports.incident_list.series import IncidentSeries, incident_series
from reports.text.formatting import list_text, window_text

_MAX_SERVICES = 3  # that are named in a row
_MAX_REPEATS = 8  # incidents that are named in the row of their latest repeat
_MAX_QUIET_WORK = 5  # pieces of planned work that are named in one line


class ListSection(NamedTuple):
    """A table, and a remark below it.  Either may be empty."""

    title: str  # empty for the incidents, which come first
    heads: Sequence[str] = ()
    rows: Sequence[Sequence[str]] = ()
    remark: str = ""
    sentences: Sequence[str] = ()  # the heads of the columns whose cells make sense without them
    further_lines: Sequence[Sequence[str]] = ()  # for each row, what continues its first such cell

    @property
    def whole_rows(self) -> list[list[str]]:
        """The rows with their further lines in their cells."""
        rows = [list(cells) for cells in self.rows]
        for cells, lines in zip(rows, self.further_lines, strict=False):
            column = self.heads.index(self.sentences[0])
            cells[column] = as_sentences([cells[column], *lines])
        return rows


def sections_of(listing: IncidentList) -> list[ListSection]:
    """Return the sections that have something to show."""
    builders = _incident_section, _unnoticed_section, _planned_section, _gap_section, _total_section
    sections = (build(listing) for build in builders)
    return [section for section in sections if section.rows or section.remark]


def _when_title(listing: IncidentList) -> str:
    return Phrase("When ({zone})", zone=str(listing.zone))


def _entry_titles(listing: IncidentList) -> tuple[str, ...]:
    return _when_title(listing), Phrase("Service"), Phrase("Downtime")


def _incident_section(listing: IncidentList) -> ListSection:
    if listing.misses_files and not listing.incidents:
        return ListSection("", remark=Phrase("The files do not cover this period, so its incidents are not known."))
    if not (listing.incidents or listing.has_other_trouble or listing.overview.unnoticed):
        return ListSection("", remark=Phrase("ha-report found no incident in these files."))
    sentences = Phrase("Cause"), Phrase("Recovery")
    heads = "#", *_entry_titles(listing), *sentences
    rows = list(_incident_rows(listing))
    return ListSection("", heads, [cells for cells, _ in rows], "", sentences, [lines for _, lines in rows])


def _incident_rows(listing: IncidentList) -> Iterator[tuple[tuple[str, ...], list[str]]]:
    """Yield the cells and the further lines of each incident, below the planned stop that led to it."""
    stops = grouped(listing.overview.planned, lambda work: work.continued_by)
    for series in incident_series(listing.incidents):
        entry = series.latest
        for stop in stops.get(entry.number, ()):
            title = Phrase("Planned, before incident {number}: {work}", number=str(entry.number), work=stop.title)
            yield ("", *_cells(stop, listing.zone), title, ""), []
        cause = _series_title(series, listing.zone)
        yield (str(entry.number), *_cells(entry, listing.zone), cause, recovery_text(entry)), entry.further_lines


def _series_title(series: IncidentSeries, zone: tzinfo) -> str:
    latest, earlier = series
    if not earlier:
        return latest.cause
    return Phrase(
        "{title} ({count} incidents since {time}; also {numbers})",
        title=latest.cause,
        count=len(earlier) + 1,
        time=_time_text(earlier[0].begin.time_us, zone),
        numbers=list_text([f"#{each.number}" for each in earlier], _MAX_REPEATS),
    )


def _unnoticed_section(listing: IncidentList) -> ListSection:
    rows = [
        (_time_text(entry.begin.time_us, listing.zone), entry.name, _unnoticed_length(entry), entry.sentence)
        for entry in listing.overview.unnoticed
    ]
    heads = *_entry_titles(listing), Phrase("Cause")
    return ListSection(Phrase("Outages that the cluster did not notice"), heads, rows, sentences=heads[-1:])


def _unnoticed_length(entry: ServiceOutage) -> str:
    if entry.end:
        return length_text(entry.length)
    if not for_how_long(entry.elapsed):
        return Phrase("not over")
    return Phrase("{length} so far", length=length_text(entry.elapsed))


def _planned_section(listing: IncidentList) -> ListSection:
    """Return a row for each piece of work that stopped a service or led to an incident, and a remark on the rest."""
    planned = [work for work in listing.overview.planned if work.continued_by is None]
    rows = [(*_cells(work, listing.zone), work.title, work.response) for work in planned if _has_own_row(work)]
    remark = _quiet_work_text([work for work in planned if not _has_own_row(work)], listing.zone)
    if rows and remark:
        remark = Phrase("Also: {work}", work=remark)
    what = Phrase("What was done")
    heads = *_entry_titles(listing), what, Phrase("The cluster")
    return ListSection(Phrase("Planned work"), heads, rows, remark, sentences=[what])


def _has_own_row(work: IncidentEntry) -> bool:
    return bool(work.response) or any(length != Bounds() for _, length in work.downtimes)


def _quiet_work_text(entries: Sequence[IncidentEntry], zone: tzinfo) -> str:
    latest = entries[-_MAX_QUIET_WORK:]
    items: list[str] = [Phrase.joined([_begin_text(entry, zone), entry.title]) for entry in latest]
    if earlier := len(entries) - len(latest):
        items.append(Phrase("{count} earlier (see --format json)", count=earlier))
    return Phrase.joined(items, "; ")


def _gap_section(listing: IncidentList) -> ListSection:
    gaps = zip(listing.replication_gaps, listing.repairs_us, strict=True)
    rows = []
    # A restart of the replica or a new primary begins another gap, though the replica has not caught up.
    for parts in grouped(gaps, lambda part: (part[0].resource, part[0].node, part[1])).values():
        rows.append(_gap_cells(_joined_gap([gap for gap, _ in parts]), parts[-1][1], listing.zone))
    heads = _when_title(listing), Phrase("Duration"), Phrase("Other spares"), Phrase("Cause")
    return ListSection(Phrase("Replicas out of sync"), heads, rows, sentences=heads[-1:])


def _joined_gap(gaps: Sequence[GapEntry]) -> GapEntry:
    """Return one gap from the beginning of the first of `gaps` to the end of the last."""
    spares = tuple(node for node in gaps[0].spares if all(node in gap.spares for gap in gaps))
    title = next((gap.title for gap in reversed(gaps) if gap.proof), gaps[-1].title)
    return gaps[-1]._replace(begin_us=gaps[0].begin_us, spares=spares, title=title)


def _total_section(listing: IncidentList) -> ListSection:
    """Return the totals of the services, without the columns that have no figure."""
    overview = listing.overview
    if not (overview.used_services and overview.period):
        return ListSection("")
    begin_us, end_us = overview.period
    period = window_text((local(begin_us, listing.zone), local(end_us, listing.zone)))
    figures = Phrase("Downtime"), Phrase("Planned"), Phrase("Availability"), Phrase("Observed")
    titles = Phrase("Service"), Phrase("Incidents"), *figures
    texts = availability_texts(overview.used_services)
    cells = [(row.service, str(row.incidents), *texts[row.service]) for row in overview.used_services]
    columns = [column for column in zip(titles, *cells, strict=True) if any(column[1:])]
    heads, *rows = zip(*columns, strict=True)
    remark = Phrase.joined(availability_caveats(overview))
    return ListSection(Phrase("Totals for {period}", period=period), heads, rows, remark)


def _time_text(time_us: int | None, zone: tzinfo) -> str:
    return TimeWord(time_us, dated=True, zone=zone) if time_us else Phrase("not known")


def _begin_text(entry: IncidentEntry, zone: tzinfo) -> str:
    """Return when the incident `entry` came to light, or when the planned work `entry` can have begun."""
    is_planned = entry.number is None
    if is_planned and entry.begin.time_us and is_vague(entry.begin):
        return when_phrase(entry.begin, lambda time_us: _time_text(time_us, zone))
    return _time_text(entry.begin.time_us, zone)


def _cells(entry: IncidentEntry, zone: tzinfo) -> tuple[str, ...]:
    return _begin_text(entry, zone), services_text(entry, _MAX_SERVICES), downtime_text(entry)


def _gap_cells(gap: GapEntry, repaired_us: int | None, zone: tzinfo) -> tuple[str, ...]:
    """Return the cells of a gap.  It ends with its primary at the latest, but the replica may stay behind."""
    length: str = Phrase("not over")
    if repaired_us and gap.end_us and gap.begin_us:
        least_us = 0 if gap.may_have_ended_earlier else gap.end_us - gap.begin_us
        length = length_text(within(least_us, max(repaired_us, gap.end_us) - gap.begin_us))
    elif repaired_us:
        length = Phrase("not known")
    return _time_text(gap.begin_us, zone), length, ", ".join(gap.spares) or Phrase("none"), gap.title
