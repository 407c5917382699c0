"""The records on failures: a failed operation puts one on record, and a clean-up or a node's restart erases that.

A failure in the cluster's history is treated as a setting that is on. A *record* is what one source reports of it: True
for a failure, False for an erasure. The *fold* applies the records in order of *position*: by time, and within a pasted
session by line. A key with None in a field is a pattern, which erases all matching keys but the `spared` ones.
"""

from collections.abc import Iterable, Iterator
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_about, timed_events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import FailCount, FailedOperation, Source, base_name
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import PROPAGATION_DELAY
from ha_report.common.time_bounds import Bounds, at, first_of, within
from ha_report.common.times import microseconds
from ha_report.history.model import Membership
from ha_report.history.nodes.absences import absences_of
from ha_report.history.nodes.fencing import fencings
from ha_report.history.operations.folded_failures import proven_inferred_operations
from ha_report.history.settings.fold import Fold
from ha_report.history.settings.from_commands import requests_of
from ha_report.history.settings.model import Kind, Origin, Position, SettingKey, SettingRecord, key_of_failure
from ha_report.history.settings.order import PlacedStatus, logged, placed_statuses, position_in_session
from ha_report.history.transcripts import transcripts_of

CLEARED_COUNT_VALUES = ("0", "(unset)", "(null)")
_ONSETS_KEEPING_HISTORY = (Onset.CUT_OFF, Onset.LOST, Onset.UNKNOWN)  # it may come back without a restart


@per_cluster
def failure_fold(data: ClusterData) -> Fold:
    """Return the failures that the cluster in `data` has had on record."""
    operations = [*data.failed_operations, *proven_inferred_operations(data)]
    failed = [*records_of_failure(data, operation) for operation in operations]
    failed += _fail_count_records(data)
    if not failed:
        return Fold([])
    nodes = dict.fromkeys(record.key.node for record in failed if record.key.node)
    restarts = [*restart_records(data, node) for node in nodes]
    erasures = [*_logged_erasures(data), *restarts, *_gone_with_nodes(data, failed), *_no_longer_listed(data)]
    return Fold([*failed, *erasures, *requests_of(data, Kind.FAILURE)])


def key_of_count(count: FailCount) -> SettingKey:
    """Return the key of a fail `count`."""
    return SettingKey(Kind.FAILURE, base_name(count.resource), count.node)


def records_of_failure(data: ClusterData, operation: FailedOperation) -> list[SettingRecord]:
    """Return the records that put the failed `operation` into the fold.

    - If statuses in a pasted session list it, there is one record at each of them, so that a typed clean-up between two
      statuses is ordered correctly.
    - Otherwise there is one record, at the operation's time.
    - Without a time, that record is at the last dated status that lists it, or else at `_position_of_undated`.
    """
    key, time = key_of_failure(operation), at(microseconds(operation.time) if operation.time else None)
    record = logged(key, time, next(iter(operation.sources), None), value=True)._replace(is_change=True)
    positions = sorted(filter(None, (_position_of_listing(data, source) for source in operation.sources)))
    if positions:
        first = record._replace(position=positions[0], origin=Origin.OUTPUT, time=Bounds(None, time.latest_us))
        return [first, *(first._replace(position=position, is_change=False) for position in positions[1:])]
    if operation.time is None:
        listings = filter(None, (_dated_positions(data).get(source.file) for source in operation.sources))
        return [record._replace(position=max(listings, default=_position_of_undated(data)))]
    return [record]


def _position_of_listing(data: ClusterData, source: Source) -> Position | None:
    """Return the position of the status in a session that has a failed action at `source`."""
    status = _statuses_by_failure(data).get(source)
    return position_in_session(data, status) if status else None


@per_cluster
def _statuses_by_failure(data: ClusterData) -> dict[Source, Source]:
    shown = (status for transcript in transcripts_of(data).values() for status in transcript.statuses)
    return {failure: status.source for status in shown for failure in status.failures}


@per_cluster
def _dated_positions(data: ClusterData) -> dict[str, Position]:
    return {status.snapshot.file: position for status, position in placed_statuses(data) if status.time_us}


@per_cluster
def _position_of_undated(data: ClusterData) -> Position:
    """Return the position for failures that an undated status lists.

    They come last, unless a dated status shows all present failures; then they come just before it.
    """
    for status, _ in _statuses_with_all_failures(data):
        # This is just before the erasures that `_no_longer_listed` derives from the status.
        return Position(status.order_us - PROPAGATION_DELAY - 2)
    return Position(END_OF_TIME, 1)


def _fail_count_records(data: ClusterData) -> Iterator[SettingRecord]:
    for status, position in placed_statuses(data):
        for count in status.snapshot.fail_counts if status.snapshot.input_name is None else ():
            if count.value not in CLEARED_COUNT_VALUES:
                time = Bounds(None, status.time_us)
                yield SettingRecord(key_of_count(count), True, position, Origin.OUTPUT, time, status.source)


def _logged_erasures(data: ClusterData) -> Iterator[SettingRecord]:
    """Yield the clean-ups and expiries in the logs, and the fencings, after which the controller erases a node's history."""
    for event in timed_events_of(data, "resource-cleaned", "fail-count"):
        keys = []
        if event.kind == "resource-cleaned":
            keys = [SettingKey(Kind.FAILURE, event.base_resource, event.value or event.writer or "", None)]
        elif event.value in CLEARED_COUNT_VALUES:
            key = SettingKey(Kind.FAILURE, event.base_resource, event.node or "", event.operation)
            keys = [key, key._replace(name="")]
        yield from (logged(key, at(event.time_us), Source(event.file, event.line), value=False) for key in keys)
    for event in deletions_of_own_counts(data):
        key = SettingKey(Kind.FAILURE, event.base_resource, event.writer or "", None)
        yield logged(key, at(event.time_us), Source(event.file, event.line), value=False)
    for fencing in fencings(data):
        if fencing.succeeded and fencing.node:
            yield logged(SettingKey(Kind.FAILURE, None, fencing.node, None), at(fencing.end_us), None, value=False)


@per_cluster
def deletions_of_own_counts(data: ClusterData) -> list[TimedEvent]:
    """Return the lines in which attrd of Pacemaker 1.1.11 and older deletes a fail count that its node is known to have had.

    It writes the same line without a count whenever another node's changes.
    """
    deletions = []
    counted: set[tuple[str, str | None]] = set()
    for event in timed_events_of(data, "fail-count", "fail-count-cleared"):
        place = event.base_resource, event.node or event.writer
        if event.kind == "fail-count" and event.value not in CLEARED_COUNT_VALUES:
            counted.add(place)
        elif "Sent delete " in event.text and place in counted and not _has_just_failed(data, event):
            counted.remove(place)
            deletions.append(event)
    return deletions


def _has_just_failed(data: ClusterData, deletion: TimedEvent) -> bool:
    """Say whether the count was raised at about the time of a `deletion`, which may then be from before it arrived."""
    counts = events_about(data, [deletion.base_resource], "fail-count")
    recent = between(counts, deletion.time_us - PROPAGATION_DELAY, deletion.time_us)
    return any(count.value not in CLEARED_COUNT_VALUES for count in recent)


@per_cluster
def restart_records(data: ClusterData, node: str) -> list[SettingRecord]:
    """Return a record that erases all failures on `node` for each absence in which the cluster forgot them.

    A node that was only cut off or lost, or is away for an unknown reason, may return with its history. Such an absence
    counts only if the node was fenced, booted or started the cluster again. Every other absence counts.
    """
    records = []
    for absence in absences_of(data, node):
        has_restarted = absence.boots or any(period.state == Membership.STARTING for period in absence.periods)
        if absence.onset not in _ONSETS_KEEPING_HISTORY or absence.fenced or has_restarted:
            fenced_us = absence.fenced.end_us if absence.fenced else None
            back_us = absence.end.latest_us if absence.end else None
            time = within(absence.begin.earliest_us, first_of(fenced_us, back_us) or absence.noticed_us)
            key = SettingKey(Kind.FAILURE, None, node, None)
            if time.latest_us:
                records.append(logged(key, time, absence.periods[0].source, value=False))
    return records


def _gone_with_nodes(data: ClusterData, failed: Iterable[SettingRecord]) -> Iterator[SettingRecord]:
    """Yield the end of the `failed` records that a session's status no longer lists, as their node is offline."""
    listed = grouped(failed, attrgetter("position"))
    for status, position in placed_statuses(data):
        if status.snapshot.file not in transcripts_of(data):
            continue
        spared = frozenset(record.key for record in listed.get(position, ()))
        for node in (node for node, state in status.node_states.items() if state.startswith("offline")):
            key, time = SettingKey(Kind.FAILURE, None, node, None), Bounds(None, status.time_us)
            yield SettingRecord(key, False, position, Origin.OUTPUT, time, status.source, spared=spared)


def _no_longer_listed(data: ClusterData) -> Iterator[SettingRecord]:
    """Yield the end of the failures that a complete status no longer lists.

    The status may lag a little, and a failure counts as listed if another status of that moment has it.
    """
    for placed in _statuses_with_all_failures(data):
        status, position = placed
        if status.snapshot.file not in transcripts_of(data):
            position = Position(status.order_us - PROPAGATION_DELAY - 1)
        spared = frozenset(_keys_listed_with(data, placed))
        for node in (node for node, state in status.node_states.items() if state == "online"):
            key, time = SettingKey(Kind.FAILURE, None, node, None), Bounds(None, status.time_us)
            yield SettingRecord(key, False, position, Origin.OUTPUT, time, status.source, spared=spared)


def _statuses_with_all_failures(data: ClusterData) -> Iterable[PlacedStatus]:
    """Return the last dated status that would list every failure, as a list of at most one.

    Text output may be an excerpt, unless it has the heading of the failed actions or what pcs prints below them, or
    lists all resources in a file that holds nothing else.
    """
    whole = []
    for placed in placed_statuses(data):
        status, snapshot = placed.status, placed.status.snapshot
        is_cib_of_series = status.is_cib and snapshot.input_name is None and bool(data.series.earlier)
        is_saved_output = snapshot.lists_all_resources and snapshot.own_lines is None and not snapshot.undecoded
        lists_failures = snapshot.marks.lists_failures or is_saved_output
        is_whole = snapshot.format == "crm_mon-xml" or is_cib_of_series or lists_failures
        if is_whole and status.time_us and not (snapshot.is_cut_off or snapshot.limited_to or snapshot.unread_failures):
            whole.append(placed)
    return whole[-1:]


def _keys_listed_with(data: ClusterData, placed: PlacedStatus) -> Iterator[SettingKey]:
    """Yield the keys that the `placed` status must not erase, since that status or one as recent lists them.

    One listed failure or fail count keeps all keys of its resource and node; `key[:3]` is kind, resource and node.
    """
    in_session = placed.status.snapshot.file in transcripts_of(data)
    since = placed.position if in_session else Position(placed.position.time_us - PROPAGATION_DELAY)
    candidates = (each for each in placed_statuses(data) if in_session or each.status.time_us)
    later = [status.snapshot for status, position in candidates if position >= since]
    files = {snapshot.file for snapshot in later}
    listed = {key_of_count(count)[:3] for snapshot in later for count in snapshot.fail_counts}
    for operation in data.failed_operations:
        positions = (
            _position_of_listing(data, source) or since for source in operation.sources if source.file in files
        )
        if any(position >= since for position in positions):
            listed.add(key_of_failure(operation)[:3])
    yield from (SettingKey(*place) for place in listed)
    yield from (key for key in map(key_of_failure, data.failed_operations) if key[:3] in listed)
