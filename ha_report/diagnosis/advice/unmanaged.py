"""Finds the settings that take a resource out of the cluster's hands, and the commands that end them."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import property_source
from ha_report.cluster.model.core import Source
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.bundles import bundle_implying
from ha_report.diagnosis.advice.nodes import node_command, set_property
from ha_report.diagnosis.advice.resources import manage, set_default, set_meta, show_meta
from ha_report.history.settings.lineage import lineage_of
from ha_report.history.settings.model import CLUSTER_MAINTENANCE, UNMANAGED_BY_DEFAULT, Kind, SettingKey
from ha_report.incidents.present_state import present_state
from ha_report.placement.cib_at_time import latest_cib
from ha_report.placement.settings import owners_of_value, resource_named
from ha_report.results.command import Command
from ha_report.results.step import Step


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


def maintenance_checks(data: ClusterData, *resources: str) -> tuple[Step, ...]:
    """Return a step for those of the `resources` whose status does not tell is-managed from maintenance."""
    owners = []
    for name in resources:
        setting = present_state(data).settings.setting(SettingKey(Kind.UNMANAGED, name))
        if not setting.holders and setting.to_release and setting.to_release[0].attribute == "is-managed":
            owners += [holder.owner for holder in setting.suspects if holder.attribute == "maintenance"][:1]
    if not owners:
        return ()
    sentence = Phrase(
        "If the status still says unmanaged, check whether the meta attribute maintenance of {resources} is true."
        " Setting it to false then ends this:",
        resources=listed(dict.fromkeys(owners)),
    )
    return (Step.run(sentence, *(show_meta(owner, "maintenance") for owner in dict.fromkeys(owners))),)


def _cluster_holds(data: ClusterData) -> Iterator[Hold]:
    clause, settings = Phrase("the cluster is in maintenance"), present_state(data).settings
    if settings.is_on(CLUSTER_MAINTENANCE):
        yield Hold(clause, set_property(data, "maintenance-mode", "false"), property_source(data, "maintenance-mode"))
    if settings.is_on(UNMANAGED_BY_DEFAULT):
        yield Hold(
            clause, set_property(data, "is-managed-default", "true"), property_source(data, "is-managed-default")
        )


def _node_holds(data: ClusterData, node: str | None) -> Iterator[Hold]:
    if node and node in present_state(data).maintenance_nodes:
        yield Hold(Phrase("{name} is in maintenance", name=node), node_command(data, "unmaintenance", node))


def _resource_holds(data: ClusterData, resource: str) -> Iterator[Hold]:
    setting = present_state(data).settings.setting(SettingKey(Kind.UNMANAGED, resource))
    levels = ["", *reversed(lineage_of(data).levels(resource))]
    holders = [holder for holder in setting.to_release if setting.value and holder.owner in levels]
    for owner, attribute in sorted(
        holders, key=lambda holder: (levels.index(holder.owner), holder.attribute != "maintenance")
    ):
        name = bundle_implying(data, owner) or owner or _heir_of_default(data, resource, attribute)
        if attribute == "maintenance":
            commands = set_meta(data, name, attribute, "false") if name else set_default(data, attribute, "false")
            yield Hold(Phrase("{name} is in maintenance", name=name or resource), commands)
        else:
            commands = manage(data, name) if name else set_default(data, attribute, "true")
            yield Hold(Phrase("{name} is not managed", name=name or resource), commands)


def _heir_of_default(data: ClusterData, resource: str, attribute: str) -> str:
    """Return the resource through which a command finds the default's own element; empty without a CIB."""
    cib = latest_cib(data)
    scheduled = resource_named(cib.cluster, resource) if cib else None
    return owners_of_value(scheduled, attribute)[0] if scheduled and attribute in scheduled.meta else ""
