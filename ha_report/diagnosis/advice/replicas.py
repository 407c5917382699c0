"""Steps that look at a replication, or choose between its copies."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.copies.agent_tables import TABLES
from ha_report.copies.model import CopyState, ReplicationGap
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copy_at
from ha_report.diagnosis.advice.command_type import Command
from ha_report.diagnosis.advice.fixed_commands import databases, sap, storage
from ha_report.diagnosis.advice.nodes import delete_attribute, watch_attributes
from ha_report.translation import Phrase
from ha_report.wording.copy_sentences import witness_words


def show_replication(data: ClusterData, gap: ReplicationGap) -> Command:
    """Return the command with which the service itself says whether a replica follows."""
    table, replica = replicated_resources(data)[gap.resource], gap.copy.node
    parameters = dict(parameters_of(data, gap.resource) or {})
    parameters["sid"] = parameters.get("SID", "").lower()
    commands = {
        "SAPHana": sap.HANA_REPLICATION.on(gap.primary),
        "drbd": storage.DRBD_CONNECTIONS.on(gap.primary),
        "pgsql": databases.POSTGRESQL_STANDBYS.on(gap.primary),
        "pgsqlms": databases.POSTGRESQL_STANDBYS.on(gap.primary),
        "mysql": databases.MYSQL_REPLICATION.on(replica),
        "mariadb": databases.MYSQL_REPLICATION.on(replica),
        "redis": databases.REDIS_REPLICATION.on(replica),
        "db2": databases.DB2_HADR.on(replica),
    }
    command = next(command for agent, command in commands.items() if TABLES[agent] is table)
    return command.fill_or_none(parameters) or watch_attributes(data)


def choose_etcd_seed(data: ClusterData, resource: str, holders: str) -> Iterator[str]:
    """Yield the steps that leave force_new_cluster on only one of `holders`, whose data then replaces the other's."""
    copies = [copy_at(data, resource, node) for node in holders.split()]
    stale = [copy for copy in copies if copy.state is CopyState.STALE]
    if not stale or len(stale) != len(copies) - 1:
        yield Phrase(
            "Compare the node attribute revision. Delete force_new_cluster (attrd_updater --delete) only on the node with"
            " the lower one, after saving its data, which will be replaced:"
        )
        yield watch_attributes(data)
        return
    for copy in stale:
        yield Phrase(
            "{node} has the older data ({state}). Save it, as it will be replaced. Then delete the attribute there:",
            node=copy.node,
            state=witness_words(copy),
        )
        command = delete_attribute(data, copy.node, "force_new_cluster")
        yield Command(command.text, "destroys", command.node)
