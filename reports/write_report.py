"""Writes the files of a report: the page, report.json, report.md, postmortem.md and events.csv."""

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from ha_report.files.destination import write_private
from ha_report.incident.incident import Incident
from ha_report.incident.lines.line_map import in_original_lines
from reports import csv_report, json_report, markdown
from reports.event_rows import by_column
from reports.html import page
from reports.postmortem import as_markdown as postmortem
from reports.report_data import Report
from reports.report_folder import check_destination, fill_folder


class Contents(NamedTuple):
    """All that the files of a report show."""

    report: Report
    events: Sequence[Sequence[Any]]  # by column, with those that only events.csv has


def write_report(contents: Contents, dest: Path, *, force: bool = False, language: str = "en") -> Path:
    """Return the path of the page, once the whole report is in `dest`, a folder that is new, empty, or a report.

    Raises DestinationInTheWay before anything is written, and UserError when the system refuses to write.
    """
    check_destination(dest, force=force)
    fill_folder(dest, partial(write_files, contents, language=language))
    return dest / "index.html"


def contents_of(incident: Incident, report: Report) -> Contents:
    """Return what the files of a report are written from, not yet masked."""
    return Contents(report, in_original_lines(by_column(incident.event_rows), incident.line_maps))


def write_files(contents: Contents, folder: Path, language: str) -> None:
    """Write the files into `folder`, where none of them exists; report.json and events.csv are always in English."""
    report = contents.report
    as_markdown = markdown.render(report, language)
    write_private(folder / "events.csv", csv_report.render(contents.events))
    write_private(folder / "report.json", json_report.json_parts(report))
    write_private(folder / "report.md", as_markdown)
    write_private(folder / "postmortem.md", postmortem.render(report, language))
    write_private(folder / "index.html", page.render(report, language, as_markdown))
