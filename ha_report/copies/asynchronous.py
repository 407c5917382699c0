"""Finds the replicas that may lack the last writes although they follow: their primary does not wait for them.

Sources: pg_stat_replication.sync_state in PostgreSQL's manual; "Redis replication"; drbd.conf(5); SAPHanaSR(7).
"""

import re

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configured_resources, machine_facts, parameters_of
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Setting
from ha_report.copies.agent_tables import DRBD, HANA, PGSQL, REDIS
from ha_report.copies.attributes import attribute_history, value_at
from ha_report.copies.hana_replication import hana_databases
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copy_at

_UNAWAITED_STANDBYS = ("STREAMING|ASYNC", "STREAMING|POTENTIAL")


def is_asynchronous(data: ClusterData, resource: str, node: str, time_us: int = END_OF_TIME) -> bool:
    """Say whether the copy on `node` is known to be an asynchronous replica at a time.  One of Redis always is."""
    table = replicated_resources(data).get(resource)
    if table is PGSQL:
        states = [reading.text for reading in copy_at(data, resource, node, time_us).readings[:1]]
        is_configured = (parameters_of(data, resource) or {}).get("rep_mode") == "async"
        return is_configured or any(state in _UNAWAITED_STANDBYS for state in states)
    if table is DRBD:
        configured = (drbd_options(data, each) for each in configured_resources(data) if each.id == resource)
        protocols = (options.get("protocol") for options, _ in filter(None, configured))
        return any(protocol.value.upper() == "A" for protocol in filter(None, protocols))
    if table is HANA:
        return _hana_modes(data, resource, node, time_us) == {"async"}
    return table is REDIS


def drbd_options(data: ClusterData, resource: ConfiguredResource) -> tuple[dict[str, Setting], Source] | None:
    """Return a DRBD resource's options, merged with the common section, and its line in drbd.conf; None if unknown."""
    name = resource.parameters.get("drbd_resource")
    sections = [(node, row) for node, facts in machine_facts(data) for row in facts.drbd_resources]
    node, section = next(((node, row) for node, row in sections if name and row.name == name), (None, None))
    if section is None:
        return None
    common = [*row.options for other, row in sections if other == node and row.name is None]
    return {option.name: option for option in (*common, *section.options)}, section.source


def _hana_modes(data: ClusterData, resource: str, node: str, time_us: int) -> set[str]:
    """Return the replication modes that the attributes of `node`, or of the whole cluster, have at a time."""
    sids = "|".join(re.escape(each.sid) for each in hana_databases(data) if each.name == resource)
    names = re.compile(rf"hana_(?:{sids})_(?:(?:glob_)?srmode|site_srMode_.+)")
    history = attribute_history(data, "hana_").items()
    values = (
        value_at(own, time_us) for (owner, name), own in history if owner in (node, None) and names.fullmatch(name)
    )
    return {value.text for value in values if value} - {"primary"}
