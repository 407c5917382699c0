"""The records on bans and on the preferences that moves leave: from logs, statuses and the configuration.

A *record* is what one source reports of a setting; the latest wins. A key with None in a field is a pattern, so one
record can end all bans except those that it lists as `spared`. A *placed* status has a position among the records.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import (
    DRBD_CONSTRAINT_PREFIX,
    MINUS_INFINITY,
    MOVE_CONSTRAINT_PREFIXES,
    configured_constraints,
)
from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.model.changes import ADDED, CONSTRAINT, DELETED
from ha_report.cluster.model.configuration import TYPED_COMMANDS, Configuration, Constraint
from ha_report.cluster.model.core import ListedBan, Snapshot, base_name
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import Bounds
from ha_report.history.changes.of_settings import configuration_changes
from ha_report.history.settings.from_configuration import configured
from ha_report.history.settings.from_logs import record_of_change
from ha_report.history.settings.lineage import lineage_of
from ha_report.history.settings.model import LEFT_BY_MOVE, Holder, Kind, Origin, SettingKey, SettingRecord
from ha_report.history.settings.of_actions import CONSTRAINT_KINDS, holder_of_constraint
from ha_report.history.settings.order import PlacedStatus, placed_statuses
from ha_report.history.transcripts import transcripts_of

_LOGGED_BAN = lazy_compile(r"location \S+ (?P<resource>\S+) (?:role=Started )?-inf: (?P<node>\S+)")
_INFINITE_BAN_PREFIXES = ("cli-ban-", f"{DRBD_CONSTRAINT_PREFIX}-")
_BY_MOVE = (Holder("", LEFT_BY_MOVE),)


def constraint_records(data: ClusterData) -> Iterator[SettingRecord]:
    """Yield all records on bans and preferences, except the records of typed commands."""
    yield from _logged_records(data)
    has_configuration = any(each.source_format != TYPED_COMMANDS for each in configurations(data))
    latest_us = max((status.time_us or 0 for status, _ in placed_statuses(data)), default=0)
    for placed in placed_statuses(data):
        # Only a session shows the commands between its statuses.
        is_current = placed.status.order_us >= latest_us - ONE_COLLECTION
        is_in_session = placed.status.snapshot.file in transcripts_of(data)
        if is_in_session or (is_current and not has_configuration):  # a configuration has the scores and the rules
            yield from _listed_records(data, placed)
        if is_in_session:
            yield from signs_in_runs(data, placed)
    yield from _configured_records(data)


def keys_of_constraint(constraint: Constraint) -> list[SettingKey]:
    """Return a key for each resource that `constraint` bans from a node, or that a move has tied to one."""
    is_ban = constraint.score in MINUS_INFINITY and constraint.node is not None
    is_from_move = (constraint.id or "").startswith(MOVE_CONSTRAINT_PREFIXES)
    if constraint.kind != "location" or not (is_ban or is_from_move):
        return []
    kind = Kind.BAN if constraint.score in MINUS_INFINITY else Kind.PREFERENCE
    return [SettingKey(kind, name, constraint.node or "", constraint.id or "") for name in constraint.resources]


def _logged_records(data: ClusterData) -> Iterator[SettingRecord]:
    """Yield a record for each ban that the logs in `data` show being added or deleted."""
    for change in configuration_changes(data)[0]:
        text = change.after or change.before
        if (
            change.kind == CONSTRAINT
            and change.effect in (ADDED, DELETED)
            and (ban := _LOGGED_BAN.fullmatch(text or ""))
        ):
            key = SettingKey(Kind.BAN, ban["resource"], ban["node"], change.subject)
            record = record_of_change(key, change, value=change.effect == ADDED)
            yield record._replace(holders=(holder_of_constraint(change.subject),) if record.value else ())


def _configured_records(data: ClusterData) -> Iterator[SettingRecord]:
    """Yield the constraints of the latest configuration, and the end of all others."""
    rows = configured_constraints(data)
    records = []
    for row in rows:
        for key in keys_of_constraint(row):
            record = configured(data, key, row.source, value=True)
            # pcs shows ids only with --full, so such a constraint may be a move's
            holders = (holder_of_constraint(row.id),) if row.id else ()
            records.append(record._replace(constraint=row, holders=holders))
    yield from records
    if any(map(_lists_constraints, configurations(data))):
        listed = frozenset(record.key for record in records)
        for kind in CONSTRAINT_KINDS:
            absence = configured(
                data, SettingKey(kind, None, None, None), rows[0].source if rows else None, value=False
            )
            yield absence._replace(source=None, spared=listed)


def _lists_constraints(configuration: Configuration) -> bool:
    """Say whether `configuration` would show a ban.  The crm shell prints those between the resources and properties."""
    if configuration.source_format == "cib" or configuration.constraints:
        return True
    return configuration.source_format == "crm" and configuration.is_whole and bool(configuration.resources)


def _listed_records(data: ClusterData, placed: PlacedStatus) -> Iterator[SettingRecord]:
    """Yield the bans that the `placed` status lists, the end of all others, and the moves of which pcs warns."""
    snapshot = placed.status.snapshot
    bans, running = snapshot.marks.bans, _running_names(data, snapshot) if snapshot.marks.bans else set()
    absence = _shown(placed, SettingKey(Kind.BAN, None, None, None), value=False)
    if bans is not None:
        keys = {SettingKey(Kind.BAN, ban.resource, ban.node, ban.id): ban for ban in bans}
        yield absence._replace(spared=frozenset(keys))
        for key, ban in keys.items():
            record = _shown(placed, key, value=_is_plain_ban(ban, running))._replace(source=ban.source)
            yield record._replace(holders=(holder_of_constraint(ban.id),), constraint=_constraint(ban))
    for name, source in snapshot.marks.moved.items():
        constraint = Constraint(None, "location", None, "", (name,), None, source, is_score_assumed=True)
        record = _shown(placed, SettingKey(Kind.BAN, name), value=True)
        yield record._replace(source=source, holders=_BY_MOVE, constraint=constraint)


def signs_in_runs(data: ClusterData, placed: PlacedStatus) -> Iterator[SettingRecord]:
    """Yield the end of a typed ban wherever the `placed` status shows the resource started on the banned node."""
    for row in placed.status.snapshot.resources:
        if row.role == "Started" and row.node and row.managed is not False and not row.failed:
            for name in lineage_of(data).levels(base_name(row.id)):
                record = _shown(
                    placed, SettingKey(Kind.BAN, name, row.node, f"cli-ban-{name}-on-{row.node}"), value=False
                )
                yield record._replace(origin=Origin.SIGN)


def _shown(placed: PlacedStatus, key: SettingKey, *, value: bool) -> SettingRecord:
    """Return the record that the `placed` status shows `key` with `value`."""
    status = placed.status
    return SettingRecord(key, value, placed.position, Origin.OUTPUT, Bounds(None, status.time_us), status.source)


def _running_names(data: ClusterData, snapshot: Snapshot) -> set[str]:
    """Return the resources that run in `snapshot`, with the groups and clones around them."""
    return {*lineage_of(data).levels(base_name(row.id)) for row in snapshot.resources if row.runs}


def _is_plain_ban(ban: ListedBan, running: set[str]) -> bool:
    """Say whether `ban` really keeps the resource off the node; `running` has the resources that run somewhere.

    crm_mon lists every negative score as a ban, even a mere preference. So the first of these cases decides:

    1. The id is that of a ban by crm_resource or DRBD, which is always -INFINITY: yes.
    2. The ban is the outcome of a rule, such as one on connectivity, whose condition is not shown: no.
    3. The score is shown: only if it is -INFINITY.
    4. Otherwise: only if the resource runs nowhere.
    """
    if ban.id.startswith(_INFINITE_BAN_PREFIXES):
        return True
    if "-rule" in ban.id:
        return False
    if ban.score:
        return ban.score in MINUS_INFINITY
    return ban.resource not in running


def _constraint(ban: ListedBan) -> Constraint:
    role = "role=Promoted " if ban.is_for_promoted_role else ""
    text = f"location {ban.id} {ban.resource} {role}-inf: {ban.node}"
    is_score_assumed = ban.score is None and not ban.id.startswith(_INFINITE_BAN_PREFIXES)
    return Constraint(ban.id, "location", "-INFINITY", text, (ban.resource,), ban.node, ban.source, is_score_assumed)
