"""Gathers and folds the records of each kind of setting.

The history of resources is built from these folds, so nothing here may ask for it.  Failures do: see `failures.py`.

A *record* is what one source reports of a setting, such as "node01 is in standby". A *fold* applies the records in
order of position (time, or line in a paste), which gives the final value and the *periods* in which the setting was on.
"""

from bisect import bisect_right
from collections.abc import Iterator
from functools import partial

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.software_versions import has_pacemaker
from ha_report.common.time_bounds import is_later, is_same_or_later, within
from ha_report.history.settings import from_configuration, from_logs, from_statuses
from ha_report.history.settings.constraints import constraint_records
from ha_report.history.settings.fold import Fold
from ha_report.history.settings.from_commands import requests_of
from ha_report.history.settings.from_sudo import sudo_records
from ha_report.history.settings.model import (
    CLUSTER_MAINTENANCE,
    UNMANAGED_BY_DEFAULT,
    Kind,
    Period,
    Position,
    Setting,
    SettingKey,
    SettingRecord,
)
from ha_report.history.settings.of_actions import CONSTRAINT_KINDS
from ha_report.history.settings.order import AFTER_ALL


@per_cluster
def fold_of(data: ClusterData, kind: Kind) -> Fold:
    """Return the settings of a `kind` other than failures."""
    reported = list(_reported(data, kind))
    if kind is Kind.UNMANAGED_BY_DEFAULT and has_pacemaker(data, 2) and not any(record.value for record in reported):
        # Pacemaker 2 still converts the property in a CIB of an older schema, but its own schemas refuse it.
        return Fold(reported)
    records = [*requests_of(data, kind), *reported]
    if kind in (Kind.STANDBY, Kind.BAN):
        records += (record for record in sudo_records(data) if record.key.kind is kind)
    if kind in (Kind.STANDBY, Kind.MAINTENANCE, Kind.DISABLED):
        records += from_logs.signs_in_starts(data, {record.key for record in records if record.value})
    fold = Fold(records)
    if kind is Kind.MAINTENANCE:
        for key, periods in fold.periods.items():
            periods[:1] = [_after_last_action(data, key, first) for first in periods[:1]]
    return fold


def _after_last_action(data: ClusterData, key: SettingKey, period: Period) -> Period:
    """Bound the unknown beginning of a maintenance `period`: the cluster starts and stops nothing during one."""
    begun_by_us = period.begin.latest_us or (period.end.earliest_us if period.end else END_OF_TIME)
    if period.begin.earliest_us is not None or begun_by_us is None:
        return period
    action_us = from_logs.last_action_us(data, key.node, begun_by_us)
    if action_us is None:
        return period
    return period._replace(begin=within(action_us + 1, period.begin.latest_us), is_begin_inferred=True)


def _reported(data: ClusterData, kind: Kind) -> Iterator[SettingRecord]:
    """Yield what logs, statuses and the configuration report on settings of `kind`."""
    if kind in CONSTRAINT_KINDS:
        yield from (record for record in _constraint_records(data) if record.key.kind is kind)
    elif kind in (Kind.STANDBY, Kind.MAINTENANCE):
        yield from from_logs.node_mode_records(data, kind)
        yield from from_statuses.node_mode_records(data, kind)
    elif kind is Kind.UNMANAGED_BY_DEFAULT:
        yield from from_logs.property_records(data, UNMANAGED_BY_DEFAULT)
        yield from from_configuration.property_records(data, UNMANAGED_BY_DEFAULT)
    else:
        yield from from_configuration.meta_records(data, kind)
    if kind is Kind.MAINTENANCE:
        yield from from_logs.property_records(data, CLUSTER_MAINTENANCE)
        yield from from_statuses.cluster_maintenance_records(data)
        yield from from_configuration.property_records(data, CLUSTER_MAINTENANCE)
    elif kind is Kind.DISABLED:
        yield from from_logs.disabled_records(data)
        yield from from_statuses.disabled_records(data)
    elif kind is Kind.DEMOTED:
        yield from from_statuses.demoted_records(data)
    elif kind is Kind.UNMANAGED:
        yield from from_logs.unmanaged_records(data)
        yield from from_statuses.unmanaged_records(data, partial(_may_be_in_maintenance, data))


@per_cluster
def _constraint_records(data: ClusterData) -> list[SettingRecord]:
    return list(constraint_records(data))


def _may_be_in_maintenance(data: ClusterData, position: Position) -> bool:
    """Say whether the cluster was in maintenance at `position`.  A configuration without a time may be from then."""
    is_undated = any(period.first.position == AFTER_ALL for period in cluster_maintenance(data)[-1:])
    return is_undated or was_on(data, CLUSTER_MAINTENANCE, position)


def _covers(period: Period, position: Position) -> bool:
    return period.first.position <= position and (period.ended_at is None or position < period.ended_at)


def periods_of(data: ClusterData, key: SettingKey) -> list[Period]:
    """Return when the setting `key` was on."""
    return fold_of(data, key.kind).periods.get(key, [])


def is_disabled(data: ClusterData, name: str) -> bool:
    """Say whether target-role keeps the primitive `name` stopped at the end of the files."""
    return _is_on(data, SettingKey(Kind.DISABLED, name))


def is_unmanaged(data: ClusterData, name: str) -> bool:
    """Say whether is-managed or maintenance is set for the primitive `name` at the end of the files."""
    return _is_on(data, SettingKey(Kind.UNMANAGED, name))


def is_put_in_standby(data: ClusterData, node: str) -> bool:
    """Say whether `node` is in standby on request at the end of the files.  No request ends the standby of on-fail."""
    return _is_on(data, SettingKey(Kind.STANDBY, node=node))


def nodes_in_standby(data: ClusterData) -> set[str]:
    """Return the nodes that are in standby for any reason, or will be on rejoining."""
    return {node.name for node in data.nodes if node.is_in_standby or node.is_offline_in_standby}


def _is_on(data: ClusterData, key: SettingKey) -> bool:
    return fold_of(data, key.kind).settings.get(key, Setting()).value is True


def was_on(data: ClusterData, key: SettingKey, position: Position) -> bool:
    """Say whether the setting `key` was on at `position`."""
    periods = periods_of(data, key)
    index = bisect_right(periods, position, key=lambda period: period.first.position)
    return index > 0 and _covers(periods[index - 1], position)


def cluster_maintenance(data: ClusterData) -> list[Period]:
    """Return when the whole cluster in `data` was in maintenance mode."""
    return periods_of(data, CLUSTER_MAINTENANCE)


def was_in_maintenance(data: ClusterData, time_us: int) -> bool:
    """Say whether the cluster was surely in maintenance mode at `time_us`."""
    return any(
        not is_later(period.begin.latest_us, time_us)
        and (period.end is None or is_same_or_later(period.end.earliest_us, time_us))
        for period in cluster_maintenance(data)
    )
