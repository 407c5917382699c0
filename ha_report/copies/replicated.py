"""Finds the resources that replicate their data."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, agent_type, configured_resources, is_promotable
from ha_report.cluster.config.promotion_support import likely_agent_type
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.model.core import PROMOTED, UNPROMOTED, base_name
from ha_report.cluster.service_names import has_hana
from ha_report.copies.agent_tables import HANA, PGSQL, TABLES, AgentTable
from ha_report.copies.hana_replication import hana_databases


@per_cluster
def replicated_resources(data: ClusterData) -> dict[str, AgentTable]:
    """Return each with the table of its agent."""
    with_roles = {base_name(row.id) for row in data.resources if row.role in (*PROMOTED, *UNPROMOTED)}
    names = {base_name(row.id) for row in data.resources} | {row.id for row in configured_resources(data)}
    tables = {event.base_resource: PGSQL for event in events_of(data, "data-status-changed")}
    for name in sorted(names):
        agent = likely_agent_type(data, name) if name in with_roles else agent_type(agent_of(data, name))
        table = TABLES.get(agent or "")
        if table and table is not HANA and (name in with_roles or table.is_multi_primary or is_promotable(data, name)):
            tables[name] = table
    if has_hana(data):
        tables |= {database.name: HANA for database in hana_databases(data)}
    return tables
