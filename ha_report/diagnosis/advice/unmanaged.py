"""Finds the settings that take a resource out of the cluster's hands, and the commands that end them."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations, properties_of, property_source, resource_and_parents
from ha_report.cluster.model.core import FALSE, TRUE, Source
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.nodes import node_command, set_property
from ha_report.diagnosis.advice.resources import manage, set_default, set_meta
from ha_report.incidents.present_state import present_state
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.placement.cib_at_time import latest_cib
from ha_report.placement.settings import owners_of_value, resource_named
from ha_report.results.command import Command


class Hold(NamedTuple):
    """One such setting."""

    clause: str  # "g_web is in maintenance"
    commands: tuple[Command, ...]
    source: Source | None = None


def holds_on(data: ClusterData, resource: str, node: str | None) -> list[Hold]:
    """Return all that apply to an unmanaged resource, the widest first."""
    holds = [*_cluster_holds(data), *_node_holds(data, node), *_resource_holds(data, resource)]
    return holds or [Hold(Phrase("{name} is not managed", name=resource), manage(data, resource))]


def manage_again(data: ClusterData, *resources: str) -> tuple[Command, ...]:
    """Return the commands that end all holds on resources; a shared setting is changed once."""
    holds = (hold for resource in resources for hold in holds_on(data, resource, None))
    return tuple({command.text: command for hold in holds for command in hold.commands}.values())


def _cluster_holds(data: ClusterData) -> Iterator[Hold]:
    clause, properties = Phrase("the cluster is in maintenance"), properties_of(data)
    is_shown = not properties and status_line_of(data, "will not attempt to start, stop or recover")
    if is_shown or properties.get("maintenance-mode", "").lower() in TRUE:
        yield Hold(clause, set_property(data, "maintenance-mode", "false"), property_source(data, "maintenance-mode"))
    if properties.get("is-managed-default", "").lower() in FALSE:
        yield Hold(
            clause, set_property(data, "is-managed-default", "true"), property_source(data, "is-managed-default")
        )


def _node_holds(data: ClusterData, node: str | None) -> Iterator[Hold]:
    if node and node in present_state(data).maintenance_nodes:
        yield Hold(Phrase("{name} is in maintenance", name=node), node_command(data, "unmaintenance", node))


def _resource_holds(data: ClusterData, resource: str) -> Iterator[Hold]:
    cib = latest_cib(data)
    scheduled = resource_named(cib.cluster, resource) if cib else None
    if scheduled is None:
        yield from _holds_without_cib(data, resource)
        return
    if scheduled.meta.get("maintenance", "").lower() in TRUE:
        for owner in owners_of_value(scheduled, "maintenance"):
            yield Hold(Phrase("{name} is in maintenance", name=owner), set_meta(data, owner, "maintenance", "false"))
    if scheduled.meta.get("is-managed", "").lower() in FALSE:
        for owner in owners_of_value(scheduled, "is-managed"):
            yield Hold(Phrase("{name} is not managed", name=owner), manage(data, owner))


def _holds_without_cib(data: ClusterData, resource: str) -> Iterator[Hold]:
    defaults = next((each.rsc_defaults for each in configurations(data)), {})
    if defaults.get("maintenance", "").lower() in TRUE:
        yield Hold(Phrase("{name} is in maintenance", name=resource), set_default(data, "maintenance", "false"))
    if defaults.get("is-managed", "").lower() in FALSE:
        yield Hold(Phrase("{name} is not managed", name=resource), set_default(data, "is-managed", "true"))
    for level in reversed(list(resource_and_parents(data, resource))):
        if level.meta.get("maintenance", "").lower() in TRUE:
            commands = set_meta(data, level.id, "maintenance", "false")
            yield Hold(Phrase("{name} is in maintenance", name=level.id), commands)
        if level.meta.get("is-managed", "").lower() in FALSE:
            yield Hold(Phrase("{name} is not managed", name=level.id), manage(data, level.id))
