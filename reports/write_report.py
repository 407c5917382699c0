"""Writes the files of a report: the page, report.json, report.md, postmortem.md and events.csv."""

from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, Any, NamedTuple

from ha_report.files.destination import write_private
from ha_report.files.edited_texts import marked_as_draft, with_ticket_checksum
from reports.content.report_data import Report
from reports.exports import events_csv, report_json
from reports.html import page
from reports.html.embedded_logs import PageLogs
from reports.markdown import ticket
from reports.postmortem import as_markdown as postmortem
from reports.report_folder import check_destination, fill_folder

_CHARACTERS_AT_ONCE = 1 << 18


class ReportContents(NamedTuple):
    """All that the files of a report show."""

    report: Report
    events: Sequence[Sequence[Any]]  # by column, including the columns that only events.csv has
    logs: PageLogs | None = None


def write_report(contents: ReportContents, dest: Path, *, force: bool = False, language: str = "en") -> Path:
    """Return the path of the page, once the whole report is in `dest`, a folder that is new, empty, or a report.

    Raises DestinationExists before anything is written, and UserError when the system refuses to write.
    """
    check_destination(dest, force=force)
    fill_folder(dest, partial(write_files, contents, language=language))
    return dest / "index.html"


def write_files(contents: ReportContents, folder: Path, language: str) -> None:
    """Write the files into `folder`, where none of them exists; report.json and events.csv are always in English."""
    report = contents.report
    json_fields = report_json.encoded_fields(report)
    write_private(folder / "events.csv", events_csv.render(contents.events, contents.report.zone))
    markdown = ticket.render(report, language)
    write_private(folder / "report.md", markdown)
    write_private(folder / "postmortem.md", marked_as_draft(postmortem.render(report, language)))
    # The page holds the events of both files again.  Reading them back is faster than encoding them, and needs no memory.
    with (
        (folder / "events.csv").open(encoding="utf-8", newline="") as as_csv,
        TemporaryFile("w+", encoding="utf-8", newline="", dir=folder) as timeline,
    ):
        timeline.writelines(report_json.timeline_parts(report.events))
        write_private(folder / "report.json", report_json.json_parts(_parts_of(timeline), json_fields))
        text = page.render(
            report, language, _parts_of(as_csv), json_fields, contents.logs, json_timeline=_parts_of(timeline)
        )
    write_private(folder / "index.html", with_ticket_checksum(text, markdown))


def _parts_of(file: IO[str]) -> Iterator[str]:
    """Yield the text of `file` in parts, from the beginning."""
    file.seek(0)
    while part := file.read(_CHARACTERS_AT_ONCE):
        yield part


def page_alone(contents: ReportContents, language: str) -> str:
    """Return the page on `contents` in `language`, to be passed on without the other files."""
    as_csv = events_csv.render(contents.events, contents.report.zone)
    return page.render(contents.report, language, as_csv, logs=contents.logs, links_files=False)
