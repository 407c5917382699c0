"""The records from the latest configuration, which holds from its line in a pasted session, or else at the end.

A *record* is what one source reports of a setting, such as "web is disabled". A *holder* is the element of the CIB that
turns the setting on: the resource itself, its group or clone, or the resource defaults.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import (
    configurations,
    configured_resources,
    properties_of,
    property_source,
    resource_and_parents,
)
from ha_report.cluster.model.core import Source
from ha_report.common.time_bounds import Bounds
from ha_report.history.settings.model import Holder, Kind, Origin, SettingKey, SettingRecord
from ha_report.history.settings.of_actions import META_SETTINGS, PROPERTY_SETTINGS
from ha_report.history.settings.order import AFTER_ALL, position_in_session
from ha_report.history.statuses import shown_resources, statuses
from ha_report.history.transcripts import transcripts_of


def configured(data: ClusterData, key: SettingKey, source: Source | None, *, value: bool) -> SettingRecord:
    """Return the record of the configuration in `data`, which has `value` for `key` at the line `source`."""
    if source and (position := position_in_session(data, source)):
        return SettingRecord(key, value, position, Origin.OUTPUT, source=source)
    origin = Origin.UNORDERED if transcripts_of(data) else Origin.OUTPUT
    return SettingRecord(key, value, AFTER_ALL, origin, Bounds(None, data.window_us[1]), source)


def property_records(data: ClusterData, key: SettingKey) -> Iterator[SettingRecord]:
    """Yield the property that sets `key`, if `data` has the cluster's properties."""
    name, values = PROPERTY_SETTINGS[key]
    if properties := properties_of(data):
        source = property_source(data, name)
        is_on = properties.get(name, "").lower() in values
        record = configured(data, key, source or property_source(data, *properties), value=is_on)
        yield record._replace(source=source)


def meta_records(data: ClusterData, kind: Kind) -> Iterator[SettingRecord]:
    """Yield the primitives for which a meta attribute turns `kind` on, except any that a dated CIB shows."""
    cibs = [status for status in statuses(data) if status.is_cib and kind is not Kind.DEMOTED]
    in_cib = shown_resources(cibs[-1]) if cibs else {}
    for name in dict.fromkeys(each.id for each in configured_resources(data) if each.kind == "primitive"):
        if name not in in_cib and (holders := configured_holders(data, kind, name)):
            levels = resource_and_parents(data, name)
            source = next((level.source for level in levels if level.id == holders[0].owner), None)
            yield configured(data, SettingKey(kind, name), source, value=True)._replace(holders=holders)


def configured_holders(data: ClusterData, kind: Kind, name: str) -> tuple[Holder, ...]:
    """Return the elements that turn `kind` on for the primitive `name`.  The owner of a default is empty."""
    levels = [(level.id, level.meta) for level in resource_and_parents(data, name)]
    levels.append(("", next((each.rsc_defaults for each in configurations(data)), {})))
    holders = []
    for _, attribute, values in (row for row in META_SETTINGS if row[0] is kind):
        for owner, meta in levels:
            if meta.get(attribute, "").lower() in values:
                holders.append(Holder(owner, attribute))
            elif attribute in meta:  # it overrides the parents
                break
    return tuple(holders)
