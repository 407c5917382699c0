"""What `ha-report list` prints: tables for a terminal, or "ha-report-list/1" (docs/reference/incidents.md)."""

import json
import math
import shlex
from collections.abc import Iterator, Sequence
from datetime import tzinfo
from typing import NamedTuple

from ha_report.history.time_bounds import within
from ha_report.times import TimeWord, local, utc
from ha_report.translation import Phrase
from ha_report.wording.times import length_text
from reports.content.replication_data import GapEntry
from reports.exports.incidents_json import incident_entry
from reports.exports.json_values import iso_or_none, seconds_entry
from reports.exports.replication_json import gap_entry
from reports.incident_list.entry_texts import downtime_text, services_text
from reports.incident_list.model import IncidentEntry, ServiceAvailability
from reports.terminal.style import Terminal, display_width, padded
from reports.text.control_characters import one_line
from reports.text.formatting import window_text
from reports.text.local_times import in_zone

SCHEMA = "ha-report-list/1"


class IncidentList(NamedTuple):
    """All that the list shows."""

    zone: tzinfo
    period: tuple[int, int] | None  # that the logs cover
    incidents: tuple[IncidentEntry, ...]
    planned: tuple[IncidentEntry, ...]
    services: Sequence[ServiceAvailability] | None  # None without logs, or without pandas
    notes: tuple[str, ...]
    replication_gaps: tuple[GapEntry, ...] = ()
    is_short_period: bool = False  # the table then has no availability


def as_json(listing: IncidentList) -> str:
    """Return the document, which is always in English and in UTC."""
    begin_us, end_us = listing.period or (None, None)
    document = {
        "schema": SCHEMA,
        "period": {"from": iso_or_none(utc(begin_us)), "to": iso_or_none(utc(end_us))},
        "incidents": [incident_entry(entry) for entry in listing.incidents],
        "planned": [incident_entry(entry) for entry in listing.planned],
        "replication_gaps": [gap_entry(gap) for gap in listing.replication_gaps],
        "services": None if listing.services is None else [_service_entry(row) for row in listing.services],
        "notes": listing.notes,
    }
    return json.dumps(document, indent=1)


def _service_entry(row: ServiceAvailability) -> dict[str, object]:
    return {
        "service": row.service,
        "incidents": row.incidents,
        "seconds": seconds_entry(row.downtime),
        "planned_seconds": seconds_entry(row.planned_downtime),
        "availability": {"least": row.percent[0], "most": row.percent[1]},
    }


def lines(listing: IncidentList, terminal: Terminal, arguments: Sequence[str], *, wraps: bool) -> Iterator[str]:
    """Yield the tables, and the next command with `arguments`.  With `wraps`, a last column that does not fit goes below its row."""
    listing = in_zone(listing, listing.zone)
    when = Phrase("When ({zone})", zone=str(listing.zone))
    head = when, Phrase("Service"), Phrase("Downtime"), Phrase("The cluster")
    if listing.incidents:
        rows = [(str(entry.number), *_cells(entry, listing.zone)) for entry in listing.incidents]
        yield from _table([("#", *head, Phrase("Cause")), *rows], terminal, wraps=wraps)
    else:
        yield from terminal.wrapped(Phrase("The files show no incident."))
    if listing.planned:
        yield from terminal.heading(terminal.say("Planned work"))
        planned = [_cells(entry, listing.zone) for entry in listing.planned]
        yield from _table([(*head, Phrase("What was done")), *planned], terminal, wraps=wraps)
    if listing.replication_gaps:
        yield from terminal.heading(terminal.say("Replicas out of sync"))
        gaps = [_gap_cells(gap, listing.zone) for gap in listing.replication_gaps]
        gap_head = when, Phrase("Duration"), Phrase("Other spares"), Phrase("Cause")
        yield from _table([gap_head, *gaps], terminal, wraps=wraps)
    if listing.services and listing.period:
        period = window_text((local(listing.period[0], listing.zone), local(listing.period[1], listing.zone)))
        yield from terminal.heading(terminal.say("Totals for {period}", period=period))
        titles = Phrase("Service"), Phrase("Incidents"), Phrase("Downtime"), Phrase("Planned"), Phrase("Availability")
        totals = [titles, *map(_total_cells, listing.services)]
        if listing.is_short_period:
            totals = [row[:-1] for row in totals]
        yield from _table(totals, terminal, wraps=False)
        if any(service.has_unseen_time for service in listing.services):
            caveat = Phrase("The upper bounds include time in which the logs do not show whether a service ran.")
            yield from terminal.wrapped(caveat, "", "")
    if listing.notes:
        yield ""
    for note in listing.notes:
        yield from terminal.wrapped(note, "! ", "  ", cuts_words=False)
    yield from _next_command(listing, terminal, arguments)


def _next_command(listing: IncidentList, terminal: Terminal, arguments: Sequence[str]) -> Iterator[str]:
    words = ["ha-report", "show", *arguments]
    if listing.incidents:
        yield from terminal.heading(terminal.say("To explain the latest incident"))
        words += "--incident", str(listing.incidents[-1].number)
    else:
        yield from terminal.heading(terminal.say("To see the state of the cluster"))
    yield "  " + one_line(shlex.join(words))


def _cells(entry: IncidentEntry, zone: tzinfo) -> tuple[str, ...]:
    time_us = entry.begin.time_us
    time = TimeWord(time_us, dated=True, zone=zone) if time_us else Phrase("not known")
    return time, services_text(entry), downtime_text(entry), entry.response, entry.title


def _gap_cells(gap: GapEntry, zone: tzinfo) -> tuple[str, ...]:
    time = TimeWord(gap.begin_us, dated=True, zone=zone) if gap.begin_us else Phrase("not known")
    length: str = Phrase("not over")
    if gap.end_us and gap.begin_us:
        most_us = gap.end_us - gap.begin_us
        length = length_text(within(0 if gap.may_have_ended_earlier else most_us, most_us))
    elif gap.end_us:
        length = Phrase("not known")
    return time, length, ", ".join(gap.spares) or Phrase("none"), gap.title


def _total_cells(row: ServiceAvailability) -> tuple[str, ...]:
    lengths = length_text(row.downtime), length_text(row.planned_downtime)
    return row.service, str(row.incidents), *lengths, _availability_text(*row.percent)


def _availability_text(lowest: float | None, highest: float) -> str:
    """Return a percentage or a range.  It is rounded down, so that no outage ends up as 100 %."""
    if lowest is None:
        return Phrase("not known")
    least, most = (f"{math.floor(percent * 1000) / 1000:g} %" for percent in (lowest, highest))
    if least == most:
        return least
    return Phrase("{least} to {most}", least=least, most=most)


def _table(rows: Sequence[Sequence[str]], terminal: Terminal, *, wraps: bool) -> Iterator[str]:
    texts = [[one_line(terminal.say.text(cell)) or "-" for cell in row] for row in rows]
    widths = [max(map(display_width, column)) for column in zip(*texts, strict=True)]
    is_split = wraps and sum(widths) + 2 * (len(widths) - 1) > terminal.width
    for number, cells in enumerate(texts):
        cells_in_line = cells[:-1] if is_split else cells
        line = "  ".join(map(padded, cells_in_line, widths)).rstrip()
        yield line if number else terminal.paint(line, "soft")
        if is_split and number:
            yield from terminal.wrapped(cells[-1], "     ", cuts_words=False)
