"""Writes the files of a report: the page, report.json, report.md, postmortem.md and events.csv."""

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from ha_report.files.destination import write_private
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident
from ha_report.incident.lines.line_map import in_original_lines
from ha_report.incident.node_answers import ClusterAnswers
from reports import csv_report, json_report, markdown
from reports.build_report import build_report
from reports.event_rows import by_column
from reports.html import page
from reports.postmortem import as_markdown as postmortem
from reports.postmortem.factors import Checker
from reports.report_data import Report
from reports.report_folder import check_destination, fill_folder

Diagnose = Callable[[Incident], Sequence[Finding]]
Explain = Callable[[Incident], ClusterAnswers | None]
Mask = Callable[["Contents"], "Contents"]


class Contents(NamedTuple):
    """All that the files of a report show."""

    report: Report
    events: Sequence[Sequence[Any]]  # by column, with those that only events.csv has


def write_report(
    incident: Incident,
    diagnose: Diagnose,
    dest: Path,
    *,
    version: str,
    force: bool,
    mask: Mask,
    language: str = "en",
    explain: Explain = lambda _: None,
    checker: Checker = lambda _incident, _topic: (),
    before_writing: Callable[[Report], None] = lambda _: None,
) -> Path:
    """Return the path of the page, once the whole report is in `dest`, a folder that is new, empty, or a report.

    `before_writing` is given the masked report.
    Raises DestinationInTheWay before anything is written, and UserError when the system refuses to write.
    """
    check_destination(dest, force=force)
    report = build_report(incident, diagnose(incident), version=version, answers=explain(incident), checker=checker)
    contents = mask(contents_of(incident, report))
    before_writing(contents.report)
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
