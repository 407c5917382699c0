"""Brings the nodes, resources, constraints and fail counts at the end of the files in line with the settings.

A status may be older than a logged change or a typed command, such as `pcs node standby`. The *settings* (standby,
maintenance, target-role, bans and failures on record) take all of these into account.
"""

from collections.abc import Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import configured_constraints
from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.model.core import UNPROMOTED, FailCount, NodeState, ResourceState, Snapshot, base_name
from ha_report.cluster.model.transcript import ShownStatus
from ha_report.history.settings.constraints import keys_of_constraint
from ha_report.history.settings.failures import key_of_count
from ha_report.history.settings.folds import was_on
from ha_report.history.settings.model import CLUSTER_MAINTENANCE, Certainty, Kind, Position, Setting, SettingKey
from ha_report.history.settings.of_actions import CONSTRAINT_KINDS
from ha_report.history.settings.open_requests import may_have_left_on_fail_standby, may_have_started
from ha_report.history.settings.order import placed_statuses, position_in_session
from ha_report.history.settings.present import settings_of
from ha_report.history.transcripts import nodes_being_started, open_commands


def with_modes(data: ClusterData, nodes: Sequence[NodeState]) -> list[NodeState]:
    """Return `nodes`, with standby and maintenance taken from the final settings."""
    return [node._replace(state=_state_of(data, node)) for node in nodes]


def _state_of(data: ClusterData, node: NodeState) -> str | None:
    """Return the state of `node` with the final standby or maintenance mode, in crm_mon's words.

    The first case that applies decides:

    1. The node is being started: only the mode, such as "standby", or None without one.
    2. It is in an on-fail standby, or nothing reports on its modes: the state is unchanged.
    3. It is active: the mode, or else "online".
    4. It is shown as offline in a mode: "offline (standby)" for example, or "offline" if the mode has ended.
    5. Otherwise the state is unchanged.
    """
    kinds = Kind.STANDBY, Kind.MAINTENANCE
    settings = {kind.value: settings_of(data).setting(SettingKey(kind, node=node.name)) for kind in kinds}
    has_record = any(setting.last for setting in settings.values())
    mode = next((name for name, setting in settings.items() if _is_surely_on(setting)), None)
    if node.name in nodes_being_started(data):
        return mode
    if node.is_on_fail_standby or not has_record:
        return node.state
    if node.is_active:
        return mode or "online"
    if node.lowercase_state.startswith("offline ("):
        return f"offline ({mode})" if mode else "offline"
    return node.state


def _is_surely_on(setting: Setting) -> bool:
    return bool(setting.value) and not (setting.last and setting.last.is_from_sudo)


def after_clean_ups(data: ClusterData) -> list[NodeState]:
    """Return the nodes, ending an on-fail standby wherever the failure behind the standby may have been erased."""
    nodes = []
    for node in data.nodes:
        is_over = node.is_on_fail_standby and may_have_left_on_fail_standby(data, node.name)
        nodes += with_modes(data, [node._replace(state="online")]) if is_over else [node]
    return nodes


def with_flags(data: ClusterData, rows: Sequence[ResourceState]) -> list[ResourceState]:
    """Return `rows`, each disabled or unmanaged as the settings of `data` say."""
    settings, last = settings_of(data), max((each.position for each in placed_statuses(data)), default=Position(0))
    flagged = []
    for row in rows:
        disabled = settings.setting(SettingKey(Kind.DISABLED, base_name(row.id)))
        keys = [CLUSTER_MAINTENANCE, SettingKey(Kind.UNMANAGED, base_name(row.id))]
        keys += [SettingKey(Kind.MAINTENANCE, node=row.node)] if row.node else []
        holds = [settings.setting(key) for key in keys]
        managed = row.managed
        # Only a command that was typed after the last status overrules the flag in that status.
        if not row.blocked and any(
            hold.record and hold.record.command and hold.record.position > last for hold in holds
        ):
            managed = False if any(hold.value for hold in holds) else None
        flagged.append(
            row._replace(disabled=(disabled.value or None) if disabled.last else row.disabled, managed=managed)
        )
    return flagged


def with_disabled_rows(data: ClusterData, status: ShownStatus) -> Snapshot:
    """Return the snapshot of `status`, with `disabled` set on each row that was disabled then.

    Not every output prints that flag.
    """
    position = position_in_session(data, status.source) or Position(0)
    rows = [
        row._replace(disabled=True) if was_on(data, SettingKey(Kind.DISABLED, base_name(row.id)), position) else row
        for row in status.snapshot.resources
    ]
    return replace(status.snapshot, resources=rows)


def without_outdated_roles(data: ClusterData) -> list[ResourceState]:
    """Return the resources, with an unknown role where the last commands may have caused a start or promotion."""
    rows = []
    for row in data.resources:
        demoted = settings_of(data).setting(SettingKey(Kind.DEMOTED, base_name(row.id)))
        if base_name(row.id) in may_have_started(data):
            rows.append(row._replace(role=None, node=None, failed=None, blocked=None))
        elif row.role in UNPROMOTED and demoted.value is False and demoted.certainty is Certainty.REQUESTED:
            is_open = demoted.last is not None and demoted.last.command in open_commands(data)
            rows.append(row._replace(role=None) if is_open else row)
        else:
            rows.append(row)
    return rows


def lasting_constraints(data: ClusterData) -> list[Constraint]:
    """Return the configured constraints of `data` that nobody has lifted, and the bans and preferences shown elsewhere."""
    settings = settings_of(data)
    rows = {}
    for row in configured_constraints(data):
        keys = keys_of_constraint(row)
        if not keys or any(map(settings.is_on, keys)):
            rows[row] = keys
    configured = {*keys for keys in rows.values()}
    others = []
    for key in (key for kind in CONSTRAINT_KINDS for key in settings.keys_on(kind) if key not in configured):
        setting = settings.setting(key)
        others += [record.constraint for record in (setting.last, setting.record) if record and record.constraint][:1]
    placed = {*row.resources for row in (*rows, *others) if row.id and row.id.startswith("cli-")}
    # A row without a score stands for pcs's warning of a move, and is dropped if that move's constraint is known.
    return [*rows, *(row for row in others if row.score or placed.isdisjoint(row.resources))]


def lasting_fail_counts(data: ClusterData) -> list[FailCount]:
    """Return the fail counts of the last status that no clean-up or node restart has erased since."""
    return [count for count in data.fail_counts if settings_of(data).setting(key_of_count(count)).value is not False]
