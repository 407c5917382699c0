"""The records that logs report: changes of the CIB, the scheduler's lines on nodes, and starts.

A *record* is what one source reports of a setting, such as "node01 is in standby". Its *holders* are the elements of
the CIB that turn the setting on, and its *suspects* those that may. A *sign* is an effect that shows a setting to be
off.
"""

from collections.abc import Collection, Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import distinct_events, events_of, timed_events_of
from ha_report.cluster.model.changes import DELETED, Change
from ha_report.cluster.model.core import ACTIVE_NODE_STATES, TRUE, Source
from ha_report.common.time_bounds import Bounds, at, within
from ha_report.history.changes.of_settings import changes_of_setting, node_with_id
from ha_report.history.settings.lineage import lineage_of
from ha_report.history.settings.model import (
    CLUSTER_MAINTENANCE,
    UNTIL_REBOOT,
    Holder,
    Kind,
    Origin,
    SettingKey,
    SettingRecord,
)
from ha_report.history.settings.of_actions import META_SETTINGS, PROPERTY_SETTINGS
from ha_report.history.settings.order import logged


def record_of_change(key: SettingKey, change: Change, *, value: bool) -> SettingRecord:
    """Return the record of a `change` of the configuration that gave `key` a new `value`."""
    time = at(change.time_us) if change.since_us is None else within(change.since_us, change.time_us)
    return logged(key, time, next(iter(change.sources), None), value=value)._replace(is_change=True)


def _records_of_changes(key: SettingKey, changes: Iterable[Change], on: Collection[str]) -> Iterator[SettingRecord]:
    """Yield a record of `key` for each of `changes`; `on` has the values that turn the setting on."""
    for change in changes:
        was_on = change.before is not None and change.before.lower() in on
        is_on = change.effect != DELETED and change.after is not None and change.after.lower() in on
        yield record_of_change(key, change, value=is_on)._replace(is_change=was_on != is_on)


def node_mode_records(data: ClusterData, kind: Kind) -> Iterator[SettingRecord]:
    """Yield when the logs in `data` show each node in standby, or in maintenance, as `kind` says."""
    for subject, changes in changes_of_setting(data, f"attributes {kind.value}").items():
        node = node_with_id(data, subject) if subject.isdecimal() else subject
        for record in _records_of_changes(SettingKey(kind, node=node), changes, TRUE):
            yield record._replace(holders=(Holder(node, kind.value),) if record.value else ())
    for event in timed_events_of(data, "online-status"):
        if event.node and event.value in ACTIVE_NODE_STATES:
            key, source = SettingKey(kind, node=event.node), Source(event.file, event.line)
            record = logged(key, Bounds(None, event.time_us), source, value=event.value == kind.value)
            suspects = Holder(event.node, kind.value), Holder(event.node, UNTIL_REBOOT)
            yield record._replace(suspects=suspects) if record.value else record


def property_records(data: ClusterData, key: SettingKey) -> Iterator[SettingRecord]:
    """Yield the changes in `data` of the property that sets `key`."""
    name, values = PROPERTY_SETTINGS[key]
    return _records_of_changes(key, changes_of_setting(data, f"property {name}").get("", ()), values)


def unmanaged_records(data: ClusterData) -> Iterator[SettingRecord]:
    """Yield the logged changes of is-managed and maintenance, once for each primitive concerned."""
    for kind, attribute, values in META_SETTINGS:
        changed = changes_of_setting(data, f"meta {attribute}") if kind is Kind.UNMANAGED else {}
        for owner, changes in changed.items():
            for name in lineage_of(data).primitives(owner):
                records = _records_of_changes(SettingKey(kind, name), changes, values)
                yield from (record._replace(holders=(Holder(owner, attribute),)) for record in records)


def disabled_records(data: ClusterData) -> Iterator[SettingRecord]:
    """Yield the changes of target-role in `data`.  A resource that is added or deleted has none from before."""
    for event in distinct_events(events_of(data, "target-role-changed", "resource-added", "resource-deleted")):
        if event.time_us is None or not event.resource:
            continue
        is_stop = event.value_text.lower() == "stopped"
        for name in lineage_of(data).primitives(event.resource):
            record = logged(
                SettingKey(Kind.DISABLED, name), at(event.time_us), Source(event.file, event.line), value=is_stop
            )
            yield record._replace(holders=(Holder(event.resource, "target-role"),) if is_stop else ())


def last_action_us(data: ClusterData, node: str | None, before_us: int) -> int | None:
    """Return when the cluster last started or stopped a resource before `before_us`, on `node` if one is given."""
    for event in reversed(timed_events_of(data, "operation-result", "action-requested")):
        if event.time_us < before_us and event.operation in ("start", "stop") and (not node or event.node == node):
            return event.time_us
    return None


def signs_in_starts(data: ClusterData, keys: Collection[SettingKey]) -> Iterator[SettingRecord]:
    """Yield the starts in `data` that show one of the `keys` to be off.

    No disabled resource starts, and none in standby or maintenance.
    """
    for event in timed_events_of(data, "operation-result", "action-requested") if keys else ():
        if event.operation != "start":
            continue
        node_modes = (SettingKey(kind, node=event.node) for kind in (Kind.STANDBY, Kind.MAINTENANCE))
        for key in (SettingKey(Kind.DISABLED, event.base_resource), CLUSTER_MAINTENANCE, *node_modes):
            if key in keys:
                record = logged(key, Bounds(None, event.time_us), Source(event.file, event.line), value=False)
                yield record._replace(origin=Origin.SIGN)
