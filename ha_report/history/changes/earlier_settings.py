"""Finds how the cluster and the resources were configured at an earlier time, by undoing the later changes."""

from bisect import bisect_right
from collections.abc import Mapping
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.durations import parse_duration_ms
from ha_report.cluster.config.lookups import configurations, properties_of, resource_and_parents, resource_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import ADDED, SETTING, Change
from ha_report.cluster.model.configuration import ConfiguredOperation, ConfiguredResource
from ha_report.cluster.model.core import FALSE, Source, base_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.changes.of_settings import changes_of_setting, configuration_changes

_PAIR = lazy_compile(r'(?<!\S)([\w-]+)="?([^\s"]*)')


def resource_at(data: ClusterData, name: str, time_us: int | None) -> ConfiguredResource | None:
    """Return the configuration of the resource `name` at `time_us`, without settings whose value then is unknown."""
    changes = _changes_by_resource(data).get(base_name(name))
    if not changes or time_us is None:
        return resource_of(data, name)
    versions = _versions(data, base_name(name))
    if not versions:
        return None
    return versions[bisect_right(changes, time_us, key=_earliest_us)]


def parameters_at(data: ClusterData, name: str, time_us: int | None) -> Mapping[str, str] | None:
    """Return the parameters of the resource `name` at `time_us`; None if the configuration is not known."""
    resource = resource_at(data, name, time_us)
    return None if resource is None else resource.parameters


def meta_at(data: ClusterData, name: str, attribute: str, time_us: int | None) -> str | None:
    """Return the meta `attribute` of the resource `name` at `time_us`, else a parent's value, else the default."""
    for level in resource_and_parents(data, name):
        then = resource_at(data, level.id, time_us)
        if then and attribute in then.meta:
            return then.meta[attribute]
    defaults = next((configuration.rsc_defaults for configuration in configurations(data)), {})
    return _cluster_setting_at(data, f"rsc_defaults {attribute}", time_us, defaults.get(attribute))


def property_at(data: ClusterData, name: str, time_us: int | None) -> str | None:
    """Return the cluster property `name` at `time_us`; None if unset or unknown at that time."""
    return _cluster_setting_at(data, f"property {name}", time_us, properties_of(data).get(name))


def was_fencing_off(data: ClusterData, time_us: int | None) -> bool:
    """Say whether the configuration turned fencing off at a time."""
    value = property_at(data, "fencing-enabled", time_us) or property_at(data, "stonith-enabled", time_us)
    return value is not None and value.lower() in FALSE


def was_quorum_ignored(data: ClusterData, time_us: int | None) -> bool:
    """Say whether no-quorum-policy was "ignore" at a time."""
    return property_at(data, "no-quorum-policy", time_us) == "ignore"


def _cluster_setting_at(data: ClusterData, name: str, time_us: int | None, latest: str | None) -> str | None:
    """Return the cluster-wide setting `name` at `time_us`: the value before the next change, or else `latest`."""
    if time_us is None:
        return latest
    # A cluster-wide setting belongs to no node or resource, so the key is empty.
    changes = changes_of_setting(data, name).get("", ())
    return next((change.before for change in changes if _earliest_us(change) > time_us), latest)


def _earliest_us(change: Change) -> int:
    return change.since_us or change.time_us


@per_cluster
def _changes_by_resource(data: ClusterData) -> dict[str, list[Change]]:
    changes = (change for change in configuration_changes(data)[0] if change.kind == SETTING)
    return grouped(sorted(changes, key=_earliest_us), lambda change: change.subject)


@per_cluster
def _versions(data: ClusterData, name: str) -> list[ConfiguredResource]:
    """Return the configuration of the resource `name` before each change, followed by the current one."""
    latest = resource_of(data, name)
    if latest is None:
        return []
    versions = [latest]
    for change in reversed(_changes_by_resource(data)[name]):
        versions.append(_before(versions[-1], change))
    return versions[::-1]


def _before(resource: ConfiguredResource, change: Change) -> ConfiguredResource:
    """Return `resource` as configured before `change`, which is undone if of a parameter, meta attribute or op."""
    keyword, _, name = str(change.name).partition(" ")
    source = next(iter(change.sources), resource.source)
    if keyword == "params":
        if name not in resource.parameters:  # without a CIB, a logged change has only the id of its parameter
            name = name.removeprefix(f"{resource.id}-")
        parameters = _with_value(resource.parameters, name, change.before)
        return replace(resource, parameters=parameters, parameter_sources={**resource.parameter_sources, name: source})
    if keyword == "meta":
        return replace(resource, meta=_with_value(resource.meta, name, change.before))
    if keyword != "op":
        return resource
    new, operations = _operation(name, change.after, source), list(resource.operations)
    alike = [each for each in operations if (each.name, each.role) == (new.name, new.role)]
    if alike and change.after is not None:
        operations.remove(next((each for each in alike if each.interval_ms == new.interval_ms), alike[0]))
    if change.effect != ADDED and change.before is not None:
        operations.insert(0, _operation(name, change.before, source))
    return replace(resource, operations=tuple(operations))


def _with_value(values: dict[str, str], name: str, value: str | None) -> dict[str, str]:
    if value is None:
        return {key: other for key, other in values.items() if key != name}
    return {**values, name: value}


def _operation(name: str, attributes: str | None, source: Source) -> ConfiguredOperation:
    """Return the operation for a name such as "monitor role=Promoted" and attributes such as "timeout=20s"."""
    values = dict(_PAIR.findall(f"{name} {attributes}"))
    return ConfiguredOperation(
        name=name.partition(" ")[0],
        interval_ms=parse_duration_ms(values.get("interval", "0")),
        timeout_ms=parse_duration_ms(values.get("timeout", "")),
        on_fail=values.get("on-fail"),
        role=values.get("role"),
        source=source,
    )
