"""The `ClusterData` with all data on one cluster, the parser output that it is built from, and its cache."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, timedelta, tzinfo
from functools import cached_property, wraps
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from ha_report.cluster.config.cib_tree import CibReader
from ha_report.cluster.line_map import LineMap, in_original_lines, with_moved_lines
from ha_report.cluster.model.core import (
    ClusterFacts,
    Event,
    FailCount,
    FailedOperation,
    InputFile,
    LineFields,
    NodeState,
    NoteKind,
    OperationRecord,
    ResourceState,
    Snapshot,
    Source,
)
from ha_report.cluster.quotes import LineOffsets, Quotes
lazy from ha_report.cluster.dataframes import to_frame

if TYPE_CHECKING:
    import pandas as pd

    from ha_report.cluster.model.configuration import (
        Configuration,
        Constraint,
        MachineFacts,
        NetworkFacts,
        StackFacts,
        VersionFacts,
    )
    from ha_report.cluster.model.metrics import Metric
    from ha_report.cluster.model.node_system import SystemFacts
    from ha_report.cluster.model.transcript import Transcript
    from ha_report.files.bundle_format import Manifest

# Returns the number of log lines before each of the sorted times; empty if the log can no longer be read.
LineCounter = Callable[[Sequence[int]], list[int]]
# For each skipped copy: the file that was kept and has all its lines, and the number of lines before them in that file.
Copies = dict[str, tuple[str, int]]

LIVE_CIB = "cibadmin --query"  # among the sources, for the answer of a running cluster


def _holder_of_trace(_data: ClusterData, holder: str | None, _path: str, _time_us: int) -> str | None:
    return holder


def _knows_no_message(_message: str) -> bool:
    return False


class Window(NamedTuple):
    """The time range of a report, in microseconds since 1970; None means unbounded."""

    begin_us: int | None = None
    end_us: int | None = None

    @property
    def is_reversed(self) -> bool:
        """Whether it begins after its end."""
        return self.begin_us is not None and self.end_us is not None and self.begin_us > self.end_us

    def holds(self, time_us: int | None) -> bool:
        """Say whether a time is in the window; an unknown time counts as inside."""
        if time_us is None:
            return True
        is_too_early = self.begin_us and time_us < self.begin_us
        is_too_late = self.end_us and time_us > self.end_us
        return not (is_too_early or is_too_late)

    def meets(self, begin_us: int, end_us: int) -> bool:
        """Say whether any part of a period is in the window."""
        is_too_early = self.begin_us and end_us < self.begin_us
        is_too_late = self.end_us and begin_us > self.end_us
        return not (is_too_early or is_too_late)


ALL_TIMES = Window()


class FileFacts(NamedTuple):
    """The parsed content of a file other than a log: network, configuration, membership, versions or typed steps."""

    file: str
    node: str | None
    time_us: int | None  # when it was collected; None if no file of its folder shows that
    facts: NetworkFacts | Configuration | StackFacts | VersionFacts | MachineFacts | SystemFacts | Transcript


SamplesIn = Callable[[Window], Iterable["Metric"]]  # gives the samples of one file that meet a period


class MetricFile(NamedTuple):
    """A file with measures of a node, which is read and parsed on demand."""

    text: Callable[[], str]
    parse: Callable[[str], SamplesIn]
    period: Window  # no sample lies outside
    reach_us: int  # how far to look back for what is usual


class SecretSource(NamedTuple):
    """A file in which a secret may be labelled."""

    name: str
    path: Path
    is_log: bool
    has_sections: bool  # as supportconfig's files do, which mix logs and configurations
    passages: list[bytes] | None  # those that reveal secrets, if all of the file was sifted while it was read
    jobs: int  # processes that may share the search


@dataclass(eq=False, repr=False)
class EarlierBundle:
    """A bundle that shows the nodes as they were before the end of the files."""

    time_us: int
    build: Callable[[], ClusterData]

    @cached_property
    def data(self) -> ClusterData:
        """The bundle, read by itself."""
        return self.build()


@dataclass(repr=False)
class Series:
    """The bundles before the latest; empty if there is only one."""

    earlier: list[EarlierBundle] = field(default_factory=list)  # in order of time
    positions: dict[str, int] = field(default_factory=dict)  # by file: how many bundles precede its own
    outdated: set[str] = field(default_factory=set)  # the files that say nothing about the present
    outdated_facts: list[FileFacts] = field(default_factory=list)
    copies: Copies = field(default_factory=dict)

    def position_of(self, snapshot: Snapshot) -> int:
        """Return how many bundles precede a snapshot.  A collected CIB has no time by which to order it."""
        if snapshot.time_us and (snapshot.input_name or snapshot.file not in self.positions):
            return bisect_left(self.earlier, snapshot.time_us, key=lambda bundle: bundle.time_us)
        return self.positions.get(snapshot.file, len(self.earlier))

    def was_collected_before(self, file: str, time_us: int) -> bool:
        """Say whether a file belongs to a bundle that was collected before a time, which explains why it ends earlier."""
        position = self.positions.get(file, len(self.earlier))
        return position < len(self.earlier) and self.earlier[position].time_us < time_us

    def with_copies(self, files: set[str]) -> set[str]:
        """Return some files together with those that were skipped in their favour."""
        return files | {copy for copy, (kept, _) in self.copies.items() if kept in files}

    def citing_kept_files[T](self, value: T) -> T:
        """Return a result on an earlier bundle, with the lines of skipped copies cited from the files that were kept."""
        return with_moved_lines(value, self.copies) if self.copies else value


@dataclass(repr=False)
class Readings:
    """The rows that the parsers made of all sources, before they are merged."""

    inputs: list[InputFile] = field(default_factory=list)
    events: list[Event] = field(default_factory=list)
    records: list[OperationRecord] = field(default_factory=list)
    programs: set[str] = field(default_factory=set)  # cluster daemons that wrote any line
    snapshots: list[Snapshot] = field(default_factory=list)
    facts: list[FileFacts] = field(default_factory=list)
    # The path of each input, by its name in the report.
    paths: dict[str, Path] = field(default_factory=dict)
    manifest_folders: dict[str, Path] = field(default_factory=dict)  # where each input named manifest.json lies
    manifests: dict[str, Manifest] = field(default_factory=dict)  # by what the names of a bundle's inputs begin with
    series: Series = field(default_factory=Series)
    line_offsets: dict[str, LineOffsets] = field(default_factory=dict)  # known offsets of lines in the inputs
    counters: dict[str, LineCounter] = field(default_factory=dict)  # line counters of the uncompressed logs
    cibs: dict[str, CibReader] = field(default_factory=dict)  # a reader for each file that contains a CIB
    metric_files: dict[str, MetricFile] = field(default_factory=dict)
    fields_of: Callable[[str], LineFields] = LineFields  # splits a line as the reader of logs does
    is_harmless: Callable[[str], bool] = _knows_no_message  # whether healthy clusters log an error, too
    notes: list[str] = field(default_factory=list)
    note_kinds: dict[str, NoteKind] = field(default_factory=dict, kw_only=True)
    caveats: list[str] = field(default_factory=list)  # short notes without which the answer would mislead
    encoding_doubts: list[str] = field(default_factory=list)  # the notes and caveats on encodings
    partly_read_logs: list[str] = field(default_factory=list)  # only the section around the window was read
    other_hosts: list[str] = field(default_factory=list)  # of other clusters in the same files
    offsets: Counter[timedelta] = field(default_factory=Counter)  # the number of events for each UTC offset
    has_zone: bool = True  # False: nothing tells the zone of the times that lack one
    changing_zone: tzinfo | None = None  # of logs that span a change of daylight saving time
    clock_shifts: dict[str, int] = field(default_factory=dict)  # microseconds that were added to the times of nodes
    # Files in a bundle or a node's folder, as opposed to excerpts that a person selected.
    collected: set[str] = field(default_factory=set)
    foreign: set[str] = field(default_factory=set)  # logs in which no program of a cluster wrote a line
    secret_sources: list[SecretSource] = field(default_factory=list)
    # For converted files, whose line numbers differ from the original's.
    line_maps: dict[str, LineMap] = field(default_factory=dict)


@dataclass(repr=False)
class ClusterData:
    """Everything that was read about one cluster."""

    sources: list[str]  # as given on the command line
    event_rows: list[Event]  # in order of time, those without a time last
    failed_operations: list[FailedOperation]  # in order of time, those without a time last
    cluster: ClusterFacts
    nodes: list[NodeState]
    resources: list[ResourceState]
    fail_counts: list[FailCount]
    attributes: dict[str, dict[str, str]]  # node -> name -> value
    snapshots: list[Snapshot]
    inputs: list[InputFile]
    facts: list[FileFacts] = field(default_factory=list)  # in order of time, those without a time first
    strangers: dict[str, Source] = field(default_factory=dict)  # nodes that a status lists and corosync does not have
    window_us: tuple[int | None, int | None] = (None, None)  # first and last time in the files
    zone: tzinfo = UTC  # the time zone of most log lines
    # False: the files do not reveal their time zone, so a time is right only when shown in `zone`, as it was written.
    # `zone` is then an unknown zone or, for logs that span a change of daylight saving time, that of this machine.
    has_zone: bool = True
    clock_shifts: dict[str, int] = field(default_factory=dict)  # microseconds that were added to the times of nodes
    notes: list[str] = field(default_factory=list)  # what the reader should know: missing years, zones, ...
    note_kinds: dict[str, NoteKind] = field(default_factory=dict, kw_only=True)
    caveats: list[str] = field(default_factory=list)  # the notes that belong to the answer, in a few words
    encoding_doubts: list[str] = field(default_factory=list)  # those of both on encodings, for outputs without notes
    other_hosts: list[str] = field(default_factory=list)  # of other clusters in the same files
    collected: frozenset[str] = frozenset()  # the inputs that a collector collected; a person selected the others
    quotes: Quotes = field(default_factory=lambda: Quotes({}))  # the inputs' lines, as long as they are open
    fields_of: Callable[[str], LineFields] = LineFields  # splits any of these lines
    is_harmless: Callable[[str], bool] = _knows_no_message  # whether healthy clusters log an error, too
    # Which node wrote a line of a trace on shared storage.  That depends on the history, which `reading` plugs in here.
    writer_of_trace: Callable[[ClusterData, str | None, str, int], str | None] = _holder_of_trace
    counters: dict[str, LineCounter] = field(default_factory=dict)  # of plain logs, by the names of `inputs`
    cibs: dict[str, CibReader] = field(default_factory=dict)  # by the names of `inputs`
    metric_files: dict[str, MetricFile] = field(default_factory=dict)  # by the names of `inputs`
    secret_sources: list[SecretSource] = field(default_factory=list)
    # Maps line numbers to those of the original files, which outputs show.
    line_maps: dict[str, LineMap] = field(default_factory=dict)
    manifests: dict[str, Manifest] = field(default_factory=dict)  # by what the names of a bundle's inputs begin with
    series: Series = field(default_factory=Series)
    asked: Window = ALL_TIMES  # by --from and --to
    # If a window hides some events and failed operations: the same data with all of them.
    whole: ClusterData | None = None
    stray_nodes: dict[str, Source] = field(default_factory=dict)  # that run a cluster of their own, with its status
    constraints: list[Constraint] | None = None  # at the end, by the settings; None until these are known

    def __repr__(self) -> str:
        """Return only counts, as the rows would fill many pages of a notebook."""
        counts = {
            "events": len(self.event_rows), "failed operations": len(self.failed_operations),
            "nodes": len(self.nodes), "resources": len(self.resources), "files": len(self.inputs),
        }  # fmt: skip
        summary = ", ".join(f"{count} {name}" for name, count in counts.items())
        return f"<ClusterData {self.cluster.name or 'of an unnamed cluster'}: {summary}>"

    def __getstate__(self) -> dict[str, object]:
        """Leave the cache out of copies, as a copy may be changed."""
        return {name: value for name, value in vars(self).items() if name != "cache"}

    @property
    def collected_since_us(self) -> int | None:
        """The first time in the files.  A file that is given beside a bundle does not extend the bundle's period."""
        times = (file.first_time_us for file in self.inputs if file.path in self.collected and file.first_time_us)
        return min(times, default=self.window_us[0])

    @property
    def current_inputs(self) -> list[InputFile]:
        """The inputs that no later bundle has outdated."""
        return [entry for entry in self.inputs if entry.path not in self.series.outdated]

    @property
    def current_snapshots(self) -> list[Snapshot]:
        """The snapshots that no later bundle has outdated."""
        return [snapshot for snapshot in self.snapshots if snapshot.file not in self.series.outdated]

    @property
    def facts_of_all_times(self) -> list[FileFacts]:
        """The facts with those that a later bundle has outdated, which an output may still quote."""
        return [*self.series.outdated_facts, *self.facts]

    @cached_property
    def recorder_files(self) -> list[InputFile]:
        """The inputs that the recorder wrote."""
        return [entry for entry in self.inputs if entry.format == "system-recorder"]

    @cached_property
    def cache(self) -> dict[object, object]:
        """The results of the functions that are `per_cluster`."""
        return {}

    @cached_property
    def events(self) -> pd.DataFrame:
        """The events as one DataFrame (see `ha_report.cluster.dataframes`), made when it is first asked for."""
        return to_frame(self.event_rows)


def with_original_lines(data: ClusterData) -> ClusterData:
    """Return the data with the line numbers of the original files; its lines can no longer be quoted."""
    if not data.line_maps:
        return data
    maps = data.line_maps
    return replace(
        data,
        event_rows=in_original_lines(data.event_rows, maps),
        failed_operations=in_original_lines(data.failed_operations, maps),
        snapshots=in_original_lines(data.snapshots, maps),
        inputs=in_original_lines(data.inputs, maps),
        quotes=Quotes({}),
        line_maps={},
        whole=data.whole and with_original_lines(data.whole),
    )


def per_cluster[Function: Callable[..., Any]](function: Function) -> Function:
    """Cache the results of `function` in its first argument, a `ClusterData`.  The other arguments must be hashable.

    The function gets the data with all events, so that its result does not depend on --from and --to.
    """
    return _cached(function, sees_whole=True)


def per_window[Function: Callable[..., Any]](function: Function) -> Function:
    """Like `per_cluster`, for a function that chooses what is shown."""
    return _cached(function, sees_whole=False)


def _cached[Function: Callable[..., Any]](function: Function, *, sees_whole: bool) -> Function:
    @wraps(function)
    def cached(data: Any, *arguments: Any) -> Any:
        key = cached, arguments
        try:
            return data.cache[key]
        except KeyError:
            pass
        if sees_whole and getattr(data, "whole", None):
            return cached(data.whole, *arguments)
        result = data.cache[key] = function(data, *arguments)
        return result

    return cast("Function", cached)
