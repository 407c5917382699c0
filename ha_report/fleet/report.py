"""Writes the fleet report: an overview page, and in subfolders reports on the worst clusters and commonest causes."""

import json
import re
import tempfile
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NamedTuple

from ha_report.errors import DestinationExists, UserError
from ha_report.files.destination import REPORT_FILES, NoTemporaryDirectory, exchange, refuse_links, write_private
from ha_report.files.edited_texts import copy_beside, edited_texts_in
from ha_report.fleet.bundle_sources import local_copy
from ha_report.fleet.report_page import MAX_ROWS, SCHEMA, FleetPage, WorstCluster, as_json, page_of, render
from ha_report.fleet.run_query import Filters
from ha_report.masking.mask import Mask
from ha_report.reading.read_sources import read_cluster_data
from ha_report.reporting.masked_report import report_on
from reports.report_folder import write_error
from reports.write_report import ReportContents, write_report

MARKER = "fleet.json"


class ReportOptions(NamedTuple):
    """How the bundles are read again for their reports."""

    logs: str = "incidents"
    secrets: Sequence[str] = ()  # the patterns of -p
    encoding: str | None = None  # of the files that are not UTF-8; None: it is guessed


_DEFAULT_OPTIONS = ReportOptions()


def write_fleet_report(
    index: Path,
    dest: Path,
    filters: Filters,
    *,
    reports: int,
    force: bool,
    version: str,
    say: Callable[[str], None],
    warn: Callable[[str], None],
    options: ReportOptions = _DEFAULT_OPTIONS,
) -> Path:
    """Write the report to `dest`, which must be new, empty or an earlier fleet report; return the page's path.

    Raises DestinationExists before anything is written.
    """
    check_destination(dest, force=force)
    page = page_of(index, filters)
    try:
        dest.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(prefix=".ha-report-", dir=dest.parent, ignore_cleanup_errors=True) as scratch:
            folder = Path(scratch, "page")
            folder.mkdir(mode=0o700)
            page = page._replace(worst=with_reports(page.worst, folder, reports, say, options))
            page = page._replace(reports=_with_reports_on_causes(page, folder, reports, say, options))
            page = Mask(patterns=options.secrets)(page)  # an earlier version may have written the index
            write_private(folder / "index.html", render(page, version))
            write_private(folder / MARKER, as_json(page, version))
            for text in [*edited_texts_in(report) for report in sorted(dest.glob("clusters/*"))]:
                warn(copy_beside(text, dest))
            exchange(folder, dest) if dest.exists() else folder.rename(dest)
    except OSError as error:
        raise write_error(dest, error) from error
    return dest / "index.html"


def check_destination(dest: Path, *, force: bool) -> None:
    """Raise DestinationExists unless `dest` may be written to."""
    refuse_links(dest)
    if not dest.exists() or (dest.is_dir() and not any(dest.iterdir())):
        return
    if not dest.is_dir() or not is_fleet_report(dest / MARKER):
        raise DestinationExists(
            f"{dest} is no page of a fleet, so it is not replaced.\nChoose another directory with -o."
        )
    if foreign := _foreign_file(dest):
        raise DestinationExists(
            f"{dest} contains files that are no part of the page ({foreign}), so it is not replaced, not even by "
            "-Z/--force.\nMove them, or choose another directory with -o."
        )
    if not force:
        raise DestinationExists(
            f"{dest} holds a page already.\nChoose another directory with -o, or replace that one with -Z/--force."
        )


def _foreign_file(dest: Path) -> Path | None:
    """Return a file in the fleet report `dest` that was put there by somebody else, such as a bundle or the index."""
    own = {dest / "index.html", dest / MARKER}
    own.update(folder / name for folder in dest.glob("clusters/*") for name in REPORT_FILES)
    return next((path.relative_to(dest) for path in dest.rglob("*") if path.is_file() and path not in own), None)


def is_fleet_report(marker: Path) -> bool:
    """Return whether a file is the fleet.json of such a report."""
    try:
        return bool(json.loads(marker.read_text("utf-8"))["schema"] == SCHEMA)
    except OSError, ValueError, LookupError, TypeError:
        return False


def with_reports(
    worst: Sequence[WorstCluster],
    folder: Path,
    most: int,
    say: Callable[[str], None],
    options: ReportOptions,
) -> list[WorstCluster]:
    """Return the clusters; the first `most` have a report in a subfolder of `folder`."""
    return [
        with_report(cluster, number, folder, say, options) if number <= most else cluster
        for number, cluster in enumerate(worst, 1)
    ]


def _with_reports_on_causes(
    page: FleetPage, folder: Path, most: int, say: Callable[[str], None], options: ReportOptions
) -> dict[str, str]:
    """Write a report on the example of each of the first `most` causes; return the folders of all reports by source."""
    tried = {cluster.source: cluster.folder for cluster in page.worst[:most] if cluster.source}
    for number, cause in enumerate(page.causes[: min(most, MAX_ROWS)], 1):
        source = cause["source"]
        if source not in tried:
            example = WorstCluster({"cluster": cause["cluster_names"][cause["sources"].index(source)]}, None, source)
            tried[source] = with_report(example, f"cause-{number}", folder, say, options).folder
    return {source: subfolder for source, subfolder in tried.items() if subfolder}


def with_report(
    cluster: WorstCluster,
    number: int | str,
    folder: Path,
    say: Callable[[str], None],
    options: ReportOptions,
) -> WorstCluster:
    """Return a cluster with a report on its worst bundle, or with the reason why that was not possible."""
    if cluster.source is None:
        return cluster
    if "***" in cluster.source:
        return cluster._replace(why_no_report="its URL needs a password, which the index has not")
    name = re.sub(r"[^A-Za-z0-9.-]+", "-", cluster.row["cluster"])[:60].strip(".-") or "cluster"
    subfolder = f"clusters/{number}-{name}"
    say(f"Reporting on {cluster.source}")
    try:
        if (contents := _report_on(cluster.source, options)) is None:
            return cluster._replace(why_no_report="its bundle is not there any more")
        (folder / subfolder).parent.mkdir(mode=0o700, exist_ok=True)
        write_report(contents, folder / subfolder)
    except UserError:
        raise  # the folder cannot be written to, so the page cannot be written either
    except Exception as problem:  # noqa: BLE001 - a failure in one report must not prevent the page
        return cluster._replace(why_no_report=f"{type(problem).__name__} while it was made")
    return cluster._replace(folder=subfolder)


def _report_on(source: str, options: ReportOptions) -> ReportContents | None:
    """Return the report on a bundle; None if it does not exist any more, or is empty."""
    try:
        with (
            local_copy(source) as path,
            read_cluster_data([str(path)], None, lambda _line: None, encoding=options.encoding) as (data, _),
        ):
            return report_on(data, Mask(data, patterns=options.secrets), logs=options.logs)
    except NoTemporaryDirectory:
        raise  # a full disk here says nothing about the bundle
    except UserError:
        return None
