"""Analyses one bundle and returns its rows; this runs on any worker.

It needs only a plain install, so a worker of a Dask cluster needs ha-report and Dask and nothing else.
"""

import traceback
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from ha_report import __version__
from ha_report.answer.build_answer import short_answer
from ha_report.answer.subject import Question
from ha_report.answer.subject_choice import choose_subject
from ha_report.audit.rehearsal import rehearsal_of
from ha_report.cluster.cluster_data import with_original_lines
from ha_report.cluster.line_map import in_original_lines
from ha_report.common.times import named_zone
from ha_report.diagnosis.engine import findings_per_resource
from ha_report.errors import UserError
from ha_report.fleet import bundle_rows
from ha_report.fleet.bundle_sources import BundleDigest, digest_of, local_copy
from ha_report.fleet.remote_bundles import without_login
from ha_report.fleet.tables import BundleRow
from ha_report.history.operations.folded_failures import all_failed_operations
from ha_report.knowledge.site import SiteFiles, using_files
from ha_report.masking.mask import Mask
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.build_summary import state_of

UNKNOWN = "unknown"  # cluster and month of a bundle that could not be read


class Task(NamedTuple):
    """A bundle to analyse."""

    url: str  # may contain a password, so it is never stored
    name: str  # the same without the password
    stamp: str | None  # hash of the names, sizes and times of its files
    candidate_hashes: tuple[str, ...] = ()  # hashes of indexed bundles with which it may be identical
    zone: str | None = None  # for times without a zone
    knowledge: SiteFiles = ()  # the site's symptom files; a worker ignores those on its machine
    secrets: tuple[str, ...] = ()  # the patterns of -p
    encoding: str | None = None  # of the files that are not UTF-8; None: it is guessed


@dataclass
class AnalysedBundle:
    """The rows of a bundle."""

    name: str
    stamp: str | None
    bundle: str
    size_bytes: int | None = None
    files: int | None = None
    cluster: str = UNKNOWN
    month: str = UNKNOWN
    is_already_indexed: bool = False  # its content is in the index already, so there are no rows
    problems: tuple[str, ...] = ()  # the parts that could not be read, of a bundle that was analysed
    rows: dict[str, list[NamedTuple]] = field(default_factory=dict)  # by table

    @property
    def error(self) -> str | None:
        """Why it could not be analysed."""
        return next((row.error for row in self.rows.get("bundles", []) if isinstance(row, BundleRow)), None)


def analyse(task: Task) -> AnalysedBundle:
    """Return the rows of one bundle; if that fails, a row with the error."""
    contents = None
    try:
        with local_copy(task.url) as path, using_files(task.knowledge):
            contents = digest_of(path)
            if contents.sha256 in task.candidate_hashes:
                return _without_rows(task, contents, known=True)
            return _analyse_contents(task, path, contents)
    except Exception as problem:  # noqa: BLE001 - a failure in one bundle must not end the run of a thousand others
        words = _error_message(problem).replace(task.url, task.name)
        return failed_bundle(task, without_login(words), contents)


def failed_bundle(task: Task, error: str, contents: BundleDigest | None = None) -> AnalysedBundle:
    """Return the row of a bundle that could not be analysed; the next run tries again, as the fault may be the machine's."""
    failed = _without_rows(task, contents)
    failed.stamp = None
    identity = {"bundle": failed.bundle, "size_bytes": failed.size_bytes, "files": failed.files}
    empty = dict.fromkeys(("nodes", "features", "problems"), ())
    zero = dict.fromkeys(("failed_operations", "errors", "warnings", "events"), 0)
    row = BundleRow._make((identity | empty | zero).get(name) for name in BundleRow._fields)
    failed.rows["bundles"] = [row._replace(source=task.name, error=error, program=__version__)]
    return failed


def _without_rows(task: Task, contents: BundleDigest | None, *, known: bool = False) -> AnalysedBundle:
    if contents is None:
        return AnalysedBundle(task.name, task.stamp, bundle=f"not read: {task.name}")
    return AnalysedBundle(
        task.name, task.stamp, contents.sha256, contents.size_bytes, contents.files, is_already_indexed=known
    )


def _analyse_contents(task: Task, path: Path, contents: BundleDigest) -> AnalysedBundle:
    zone = named_zone(task.zone) if task.zone else None
    # One process, as the other cores analyse other bundles.
    with read_cluster_data([str(path)], zone, lambda _line: None, jobs=1, encoding=task.encoding) as (data, problems):
        findings, mask = findings_per_resource(data), Mask(data, patterns=task.secrets)
        losses = mask(rehearsal_of(data, with_resources=False))
        state = state_of(data, findings)
        answer = short_answer(data, choose_subject(data, findings, state, Question()), findings, state)
        headline = answer.main_headline  # the index groups by cause
        # Mask these before the failure signatures are derived from them.
        findings, headline, data.failed_operations, data.inputs = mask(
            (findings, headline, all_failed_operations(data), data.inputs)
        )
        analysed = _without_rows(task, contents)
        analysed.cluster = bundle_rows.cluster_label(data)
        analysed.month = bundle_rows.month_of(data)
        analysed.rows = bundle_rows.rows_of(
            with_original_lines(data),
            in_original_lines(findings, data.line_maps),
            analysed.cluster,
            contents.sha256,
        )
        analysed.rows["node_losses"] = bundle_rows.node_loss_rows(losses, contents.sha256)
        analysed.problems = tuple(line.replace(str(path), task.name) for line in problems)
        if problems:
            analysed.stamp = None
        warnings = (line.replace(str(path), task.name) for line in (*mask(data.encoding_doubts), *mask.warnings))
        analysed.rows["bundles"] = [
            bundle_rows.bundle_row(data, findings, headline, contents)._replace(
                source=task.name, problems=(*analysed.problems, *warnings)
            )
        ]
        # Caches of the rules keep the `ClusterData` alive, so it is emptied.
        vars(data).clear()
    return analysed


def _error_message(problem: Exception) -> str:
    """Return the message of an error; for a bug, with its place in the code."""
    if isinstance(problem, UserError):
        return problem.message
    place = traceback.extract_tb(problem.__traceback__)[-1:]
    where = "".join(f" ({Path(frame.filename).name}:{frame.lineno})" for frame in place)
    return f"{type(problem).__name__}: {problem}{where}"
