"""Cluster data as DataFrames, for Python and notebooks: `ha_report.load`.  docs/python.md has examples."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property, partial
from html import escape
from os import PathLike
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from ha_report import __version__, demo
from ha_report.cluster.cluster_data import ClusterData, with_original_lines
from ha_report.cluster.dataframes import to_frame
from ha_report.cluster.line_map import in_original_lines
from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.core import FailedOperation, InputFile, NodeState, ResourceState, Snapshot
from ha_report.cluster.model.metrics import MEASURES, Metric
from ha_report.cluster.nodes.metric_series import all_metrics
from ha_report.cluster.requested_window import AskedWindow
from ha_report.common.times import named_zone, utc
from ha_report.diagnosis.engine import findings_per_resource
from ha_report.errors import UserError
from ha_report.facts.model import Fact
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.model import ResourcePeriod
from ha_report.history.operations.folded_failures import all_failed_operations
from ha_report.history.periods import history_of
from ha_report.incidents.rows_in_window import downtimes_in_window, facts_in_window, runs_in_window
from ha_report.knowledge.site import site_files, using_files
from ha_report.masking.mask import Mask
from ha_report.masking.site_patterns import secret_patterns
from ha_report.reading.read_sources import read_cluster_data
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, StepKind
from ha_report.views.build_summary import build_summary
from ha_report.views.incident_list.entries import incident_entries
from ha_report.wording.statements import WordedFact
from parsers.text.encodings import codec_named
from reports.exports.incidents_json import incident_entry
from reports.exports.json_values import seconds_entry
from reports.findings.plan_references import FindingSteps, PlanReferences, paste_safe_lines
from reports.incident_list.model import IncidentEntry
from reports.text.control_characters import one_line
from reports.text.formatting import count_text

_MAX_SHOWN_FINDINGS = 5
_INTEGER_COLUMNS = ("exec_ms", "interval_ms", "call", "rc")
_CHANGE_COLUMNS = "time since node user command kind effect subject name before after resources text sources".split()
_INCIDENT_COLUMNS = (
    "number begin end lasts service least_seconds most_seconds response title finding"
    " services phases longest_phase fence_race ended_by facts account"
).split()
_SNAPSHOT_COLUMNS = "file format time dc quorum nodes resources properties parameters".split()
_METRIC_COLUMNS = "node measure device from to value unit file line".split()
_TIME_BOUNDS = ("begin_earliest", "begin_latest", "end_earliest", "end_latest")
_FINDING_COLUMNS = [
    "rule", "severity", "confidence", "title", "cause", "resource", "node", "time", "evidence", "remedy", "verify",
    "references", "symptom", "parts", "protect", "restore", "workaround", "observed", "outcome", "open_question",
    "restores_only_nodes",
]  # fmt: skip
_FACT_COLUMNS = [
    "id",
    "kind",
    *_TIME_BOUNDS,
    *"lasts resource node others sides how detail reason count follows text sources".split(),
]


@dataclass(frozen=True, repr=False)
class Loaded:
    """A cluster's data and findings; each table is a DataFrame, with times in UTC."""

    incident: ClusterData  # the input of the diagnosis; its archives are closed
    mask: Mask  # for what the tables take from `incident`; the other fields are masked already
    conclusions: tuple[Finding, ...]  # the root cause first
    problems: tuple[str, ...]  # parts of the sources that could not be read
    change_rows: tuple[Change, ...] = ()
    fact_rows: tuple[WordedFact, ...] = ()
    incident_rows: tuple[IncidentEntry, ...] = ()
    finding_steps: tuple[FindingSteps, ...] = ()  # one for each of the conclusions

    @property
    def zone_guessed(self) -> bool:
        """Whether the times rest on a guess, as neither `timezone` nor a file gives the zone of the logs."""
        return not self.incident.has_zone

    @cached_property
    def incidents(self) -> pd.DataFrame:
        """One row for each incident, in order of time, with the downtime of the service that was hit hardest."""
        rows = pd.DataFrame(map(_incident_row, self.incident_rows), columns=_INCIDENT_COLUMNS)
        types: dict[str, Any] = {
            "number": int,
            "lasts": bool,
            "finding": "Int64",
            "least_seconds": float,
            "most_seconds": float,
        }
        return _with_time_columns(rows.astype(types), "begin", "end")

    @cached_property
    def events(self) -> pd.DataFrame:
        """One row for each event, in order of time; events without a time come last."""
        return to_frame(self.mask(self.incident.event_rows))

    @cached_property
    def failed_operations(self) -> pd.DataFrame:
        """One row for each failed execution of an operation; `sources` has the lines that report it."""
        return _frame(FailedOperation, map(_as_dict, self.mask(all_failed_operations(self.incident))))

    @cached_property
    def findings(self) -> pd.DataFrame:
        """One row for each finding, the root cause first; `evidence` has the lines that prove it."""
        rows = list(map(_finding_row, self.conclusions, self.finding_steps, strict=False))
        return _with_time_columns(pd.DataFrame(rows, columns=_FINDING_COLUMNS), "time")

    @cached_property
    def facts(self) -> pd.DataFrame:
        """One row for each fact, in chronological order; an unknown time bound is NaT."""
        rows = [_fact_row(*worded) for worded in self.fact_rows]
        timed = _with_time_columns(pd.DataFrame(rows, columns=_FACT_COLUMNS), *_TIME_BOUNDS)
        frame: pd.DataFrame = timed.astype({"lasts": bool, "count": int})
        return frame

    @cached_property
    def history(self) -> pd.DataFrame:
        """One row for each period in which a resource had one state on a node; `to` is NaT if it has not ended."""
        resource_histories = self.mask(history_of(self.incident).periods).values()
        rows = [
            _period_row(period) for by_node in resource_histories for periods in by_node.values() for period in periods
        ]
        return _history_frame(
            rows, ["resource", "node", "state", "role", "from", "to", "exact", "why", "source", "confirmed_by"]
        )

    @cached_property
    def node_history(self) -> pd.DataFrame:
        """One row for each period in which a node had one state; `to` is NaT if it has not ended."""
        rows = [
            (period.node, period.state.value, utc(period.begin_us), utc(period.end_us), period.is_exact, period.source)
            for periods in self.mask(history_of(self.incident).nodes).values()
            for period in periods
        ]
        return _history_frame(rows, ["node", "state", "from", "to", "exact", "source"])

    @cached_property
    def placement(self) -> pd.DataFrame:
        """One row for each time that a resource ran on a node; `to` is NaT if it still ran there at the end."""
        rows = [
            (run.resource, run.node, run.role, run.begin, run.end) for run in self.mask(runs_in_window(self.incident))
        ]
        return _with_time_columns(pd.DataFrame(rows, columns=["resource", "node", "role", "from", "to"]), "from", "to")

    @cached_property
    def downtime(self) -> pd.DataFrame:
        """One row for each time that a resource ran nowhere; `seconds` is NaN if it did not come back."""
        rows = [
            (gap.resource, gap.begin, gap.end, gap.seconds) for gap in self.mask(downtimes_in_window(self.incident))
        ]
        frame = pd.DataFrame(rows, columns=["resource", "from", "to", "seconds"]).astype({"seconds": float})
        return _with_time_columns(frame, "from", "to")

    @cached_property
    def changes(self) -> pd.DataFrame:
        """One row for each change, in order of time; `since` is NaT if `time` is exact."""
        rows = [
            _as_dict(row)
            | {
                "time": utc(row.time_us),
                "since": utc(row.since_us),
                "subject": row.subject or None,
                "text": str(row.sentence),
            }
            for row in self.change_rows
        ]
        return _with_time_columns(pd.DataFrame(rows, columns=_CHANGE_COLUMNS), "time", "since")

    @cached_property
    def metrics(self) -> pd.DataFrame:
        """One row for each measure of a node over an interval, from sar and the recorder, in order of time."""
        rows = pd.DataFrame(self.mask(all_metrics(self.incident)), columns=list(Metric._fields))
        rows["unit"] = rows["measure"].map({name: measure.unit for name, measure in MEASURES.items()})
        for name, column in (("from", "begin_us"), ("to", "end_us")):
            rows[name] = pd.to_datetime(rows[column].astype("int64"), unit="us", utc=True)
        return _with_time_columns(rows[_METRIC_COLUMNS].astype({"value": float, "line": int}), "from", "to")

    @cached_property
    def snapshots(self) -> pd.DataFrame:
        """One row for each status output and CIB, in order of time; only a CIB has `properties` and `parameters`."""
        shown = self.mask([*map(_shown_of, self.incident.snapshots)])
        rows = pd.DataFrame(map(_snapshot_row, shown), columns=_SNAPSHOT_COLUMNS)
        return _with_time_columns(rows.astype({"quorum": "boolean"}), "time")

    @cached_property
    def inputs(self) -> pd.DataFrame:
        """One row for each input file, with its format and result; `undecoded_count` is the number of lines not understood."""
        frame = _frame(InputFile, map(_as_dict, self.mask(self.incident.inputs))).drop(
            columns=["undecoded", "gaps_us", "is_cut_off"]
        )
        frame = frame.rename(columns={"first_time_us": "first_time", "last_time_us": "last_time"})
        for name in ("first_time", "last_time"):
            frame[name] = [utc(getattr(entry, f"{name}_us")) for entry in self.incident.inputs]
        return _with_time_columns(frame, "first_time", "last_time")

    def __repr__(self) -> str:
        """Return the summary that Python's prompt displays."""
        cluster = one_line(self.incident.cluster.name or "cluster")
        lines = [f"<Loaded {cluster}: {self._counts()}>"]
        lines += (f"  {each.severity}: {one_line(each.title)}" for each in self.conclusions[:_MAX_SHOWN_FINDINGS])
        if len(self.conclusions) > _MAX_SHOWN_FINDINGS:
            lines.append(f"  and {len(self.conclusions) - _MAX_SHOWN_FINDINGS} more in .findings")
        if self.problems:
            lines.append("  Not everything could be read: see .problems")
        tables = [name for name, member in vars(Loaded).items() if isinstance(member, cached_property)]
        lines.append(f"Tables: {', '.join(tables)}")
        return "\n".join(lines)

    def _counts(self) -> str:
        return f"{count_text(len(self.events), 'event')}, {count_text(len(self.failed_operations), 'failed operation')}"

    def _repr_html_(self) -> str:
        """Return the HTML summary that Jupyter displays."""
        cluster = escape(one_line(self.incident.cluster.name or "cluster"))
        findings = "".join(
            f"<li><b>{escape(finding.severity)}</b> {escape(one_line(finding.title))}</li>"
            for finding in self.conclusions
        )
        return f"<p><b>{cluster}</b>: {self._counts()}</p><ol>{findings}</ol>"


def load(
    *sources: str | PathLike[str],
    timezone: str | None = None,
    begin: str | None = None,
    end: str | None = None,
    knowledge: str | PathLike[str] | None = None,
    cluster: str | None = None,
    encoding: str | None = None,
    secrets: str | Sequence[str] = (),
    redact: bool = True,
) -> Loaded:
    """Read sources of one cluster: bundles, directories, logs, snapshots.

    Times without a zone are in `timezone`.  `begin` and `end` work like --from and --to: "14:00", "2d", ISO 8601.
    `knowledge` is a directory of symptom files, like --knowledge.  `cluster` selects one of several clusters by its
    name or a node, like --cluster.  `encoding` works like --encoding.  Secrets are masked in all tables, unless `redact`
    is false; `secrets` has patterns for further names, like -p.  Raises ha_report.errors.UserError if the sources
    cannot be read.
    """
    if not sources:
        raise UserError("load takes at least one source: the path of a bundle, a node's directory or a log.")
    zone = named_zone(timezone) if timezone else None
    if timezone and zone is None:
        raise UserError(f"{timezone!r} is not a time zone; give one such as Asia/Tokyo, UTC or +09:00.")
    codec = codec_named(encoding) if encoding else None
    if encoding and codec is None:
        raise UserError(f"{encoding!r} is not an encoding that can be named; give one such as euc-jp or cp1252.")
    window = AskedWindow(begin, end, zone)
    try:
        window.today()
    except ValueError as problem:
        raise UserError(f"{problem}.") from problem
    patterns = _patterns_of(secrets, redact=redact)
    files, unused = site_files([] if knowledge is None else [Path(knowledge)])
    with (
        using_files(files),
        read_cluster_data(
            [demo.resolve(str(source)) for source in sources],
            zone,
            lambda _line: None,
            window,
            cluster=cluster,
            encoding=codec,
        ) as (data, problems),
    ):
        findings = findings_per_resource(data)
        references = PlanReferences(build_summary(data, findings, version=__version__).answer)
        mask = Mask(data, secrets=redact, patterns=patterns, keeps_paths=True)
        rows = tuple(findings), changes_of(data), facts_in_window(data), incident_entries(data, findings)
        # Masked together, as the proof of a finding can label a secret that another text repeats.
        (conclusions, changes, facts, entries), steps, unread = mask(
            (in_original_lines(rows, data.line_maps), tuple(map(references.steps_for, findings)), problems)
        )
        _keep_metric_texts(data)
        return Loaded(
            incident=with_original_lines(data),
            mask=mask,
            conclusions=conclusions,
            problems=(*unused, *unread, *mask(data.encoding_doubts), *mask.warnings),
            change_rows=tuple(changes),
            fact_rows=tuple(facts),
            incident_rows=tuple(entries),
            finding_steps=steps,
        )


def _patterns_of(secrets: str | Sequence[str], *, redact: bool) -> tuple[str, ...]:
    if secrets and not redact:
        raise UserError("secrets masks more secrets: leave out redact=False.")
    try:
        return secret_patterns([secrets] if isinstance(secrets, str) else secrets)
    except re.error as error:
        raise UserError(f"{secrets!r} is not a regular expression: {error.msg}.") from error


def _finding_row(finding: Finding, steps: FindingSteps) -> list[object]:
    cells = finding.wording._asdict() | {
        "confidence": finding.confidence_in_cause,
        "remedy": steps.remedy,
        "verify": paste_safe_lines(finding.checks),
        "protect": steps.lines_for(Purpose.PROTECT),
        "restore": steps.lines_for(Purpose.RESTORE, Purpose.REJOIN),
        "workaround": paste_safe_lines(step for step in steps.steps if step.kind is StepKind.WORKAROUND),
    }
    return [cells[name] if name in cells else getattr(finding, name) for name in _FINDING_COLUMNS]


class _Setting(NamedTuple):
    """A name with its value, by which `Mask` knows even a short password."""

    name: str
    value: str


class _SnapshotRow(NamedTuple):
    """What the table shows of a snapshot."""

    file: str
    format: str
    time_us: int | None
    dc: str | None
    quorum: bool | None
    nodes: list[NodeState]
    resources: list[ResourceState]
    properties: list[_Setting]
    parameters: dict[str, list[_Setting]]


def _shown_of(snapshot: Snapshot) -> _SnapshotRow:
    return _SnapshotRow(
        file=snapshot.file,
        format=snapshot.format,
        time_us=snapshot.time_us,
        dc=snapshot.cluster.dc,
        quorum=snapshot.cluster.quorum,
        nodes=snapshot.nodes,
        resources=snapshot.resources,
        properties=[*map(_Setting._make, snapshot.properties.items())],
        parameters={name: [*map(_Setting._make, table.items())] for name, table in snapshot.parameters.items()},
    )


def _snapshot_row(row: _SnapshotRow) -> dict[str, object]:
    return row._asdict() | {
        "time": utc(row.time_us),
        "nodes": {node.name: node.state for node in row.nodes},
        "resources": [{"id": each.id, "role": each.role, "node": each.node} for each in row.resources],
        "properties": dict(row.properties),
        "parameters": {name: dict(settings) for name, settings in row.parameters.items()},
    }


def _keep_metric_texts(data: ClusterData) -> None:
    """Read the files with measures while their archives are open, so that they can be parsed later."""
    for name, file in data.metric_files.items():
        data.metric_files[name] = file._replace(text=partial(str, file.text()))  # `text` must remain a function


def _incident_row(entry: IncidentEntry) -> dict[str, object]:
    row = incident_entry(entry) | {"begin": utc(entry.begin.time_us), "end": utc(entry.end_us)}
    if entry.downtimes:
        service, length = entry.downtimes[0]
        row |= {"service": service} | {f"{name}_seconds": value for name, value in seconds_entry(length).items()}
    return row


def _fact_row(fact: Fact, text: str) -> dict[str, object]:
    row = _as_dict(fact)
    end = fact.end or (None, None)
    for column, time_us in zip(_TIME_BOUNDS, (*fact.begin, *end), strict=True):
        row[column] = utc(time_us)
    for column, word in fact.exported_columns().items():
        row[column] = str(word) if word else word
    return row | {"kind": fact.kind.value, "text": str(text), "lasts": fact.lasts, "count": fact.occurrences}


def _period_row(period: ResourcePeriod) -> tuple[object, ...]:
    return (
        period.resource,
        period.node or None,
        period.state.value,
        period.role,
        utc(period.begin_us),
        utc(period.end_us),
        period.is_exact,
        period.cause.value if period.cause else None,
        period.source,
        period.confirmed_by,
    )


def _history_frame(rows: Sequence[tuple[object, ...]], columns: list[str]) -> pd.DataFrame:
    frame = _with_time_columns(pd.DataFrame(list(rows), columns=columns), "from", "to").astype({"exact": bool})
    ordered: pd.DataFrame = frame.sort_values("from", kind="stable", ignore_index=True)
    return ordered


def _as_dict(row: Any) -> dict[str, Any]:
    """Return the fields of a record as a shallow dictionary."""
    return {name: getattr(row, name) for name in type(row).__annotations__}


def _frame(row_type: Any, rows: Iterable[dict[str, Any]]) -> pd.DataFrame:
    frame = pd.DataFrame(list(rows), columns=list(row_type.__annotations__))
    for name in _INTEGER_COLUMNS:
        if name in frame.columns:
            frame[name] = frame[name].astype("Int64")
    return _with_time_columns(frame, "time") if "time" in frame.columns else frame


def _with_time_columns(frame: pd.DataFrame, *names: str) -> pd.DataFrame:
    for name in names:
        frame[name] = pd.to_datetime(frame[name], utc=True).astype("datetime64[us, UTC]")
    return frame
