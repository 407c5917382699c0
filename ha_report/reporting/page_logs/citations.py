"""Finds the lines that a page cites, and reads those that lie outside the periods whose lines it holds."""

from collections.abc import Collection, Iterator, Sequence

from ha_report.cluster.model.core import Evidence, Source
from ha_report.logs.reader.merged_logs import LogReader
from ha_report.logs.reader.message import LogMessage
from reports.content.report_data import Report
from reports.findings.evidence_parts import parts_beside_proof

_MAX_SINGLE_LINES = 200
_LONGEST_SINGLE_LINE = 1_500  # bytes; so many lines as long as this always fit into the page


def cited_places(report: Report, logs: Collection[str]) -> list[Source]:
    """Return the lines that are cited and are not events, those under a headline first.

    The clues of the other findings count only if they are in `logs`, so that they bring no whole files along.
    """
    places: list[Source] = []
    for headline in (report.headline, *(tab.answer.headline for tab in report.tabs)):
        for labelled in parts_beside_proof(headline, report):
            places += (Source(line.file, line.line) for part in labelled.parts for line in part.proof[:1])
        places += (Source(line.file, line.line) for line in headline.evidence)
    places += (row.source for row in report.quoted_rows)
    places += (step.source for step in report.story if step.source)
    for entry in filter(None, (report.main_incident, *(tab.entry for tab in report.tabs))):
        places += (source for link in entry.account for source in link.statement.sources[:1] if source.file in logs)
    for finding in report.findings_below:
        if finding.observed:
            parts = (part for labelled in parts_beside_proof(finding, report) for part in labelled.parts)
            lines = (line for part in parts for line in part.proof[:1])
            places += (Source(line.file, line.line) for line in lines if line.file in logs)
    events = report.events
    of_events = {(events.file[number], events.line[number]) for number in events.numbers_at(set(places))}
    return [place for place in dict.fromkeys(places) if place not in of_events]


def single_lines(reader: LogReader, places: Sequence[Source], known: Sequence[LogMessage]) -> Iterator[LogMessage]:
    """Yield a message of one line for each place in a log that the known messages lack."""
    covered = {line[:2] for message in known for line in (*message.lines, *message.twins)}
    missing = [place for place in places if place.file in reader.logs and place not in covered]
    for name, original in missing[:_MAX_SINGLE_LINES]:
        file = reader.logs[name].open().file
        for number in file.numbers(original, original)[:1]:
            time_us = reader.time_of(Source(name, number))
            if time_us is None or (name, number) in covered:
                continue
            if 0 < len(file.line(number).encode()) <= _LONGEST_SINGLE_LINE:
                yield reader.message_of([Evidence(name, number, file.line(number))], time_us)
