"""Steps that look at a replication, or choose between its copies."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import TABLES
from ha_report.copies.copy_sentences import witness_words
from ha_report.copies.model import CopyState, ReplicationGap
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copy_at
from ha_report.diagnosis.advice.command_type import Command
from ha_report.diagnosis.advice.database_clients import client_values
from ha_report.diagnosis.advice.fixed_commands import databases, sap, storage
from ha_report.diagnosis.advice.nodes import delete_attribute, watch_attributes
from ha_report.diagnosis.advice.resources import cleanup, set_parameter
from ha_report.history.last_state import promoted_nodes


def show_replication(data: ClusterData, gap: ReplicationGap) -> Command:
    """Return the command with which the service itself says whether a replica follows."""
    table, replica = replicated_resources(data)[gap.resource], gap.copy.node
    parameters = client_values(data, gap.resource)
    parameters["sid"] = parameters.get("SID", "").lower()
    commands = {
        "SAPHana": sap.HANA_REPLICATION.on(gap.primary),
        "drbd": storage.DRBD_CONNECTIONS.on(gap.primary),
        "pgsql": databases.POSTGRESQL_STANDBYS.on(gap.primary),
        "pgsqlms": databases.POSTGRESQL_STANDBYS.on(gap.primary),
        "mysql": databases.MYSQL_REPLICATION.on(replica),
        "mariadb": databases.MYSQL_REPLICATION.on(replica),
        "redis": databases.REDIS_REPLICATION.on(replica),
        "ag": databases.MSSQL_REPLICAS.on(gap.primary),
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


def alter_postgresql_role(data: ClusterData, resource: str, account: str, option: str) -> Iterator[Command]:
    """Yield the command that changes a role on the primary, from where the change is replicated."""
    name = account.replace('"', '""')
    values = {**client_values(data, resource), "statement": f'ALTER ROLE "{name}" {option}'}
    for node in promoted_nodes(data, resource):
        yield databases.CHANGE_POSTGRESQL.fill(**values).on(node)


def alter_galera_account(data: ClusterData, resource: str, account: str, file: str, option: str) -> Iterator[str]:
    """Yield the steps that change the account of Galera's agent.  No server stays up while the agent is locked out."""
    is_down = not promoted_nodes(data, resource)
    has_parameter = bool((parameters_of(data, resource) or {}).get("check_user"))
    everywhere = Phrase("each node")
    borrows_root = is_down and account != "root"
    if borrows_root:
        yield Phrase(
            "The account can be changed only in a running server. If root logs in by its socket, as is MariaDB's"
            " default, let the agent use root for now, and clear the failures:"
        )
        if has_parameter:
            yield from set_parameter(data, resource, "check_user", "root")
        else:
            yield databases.GALERA_CHECK_AS_ROOT.fill(check_file=file).on(everywhere)
        yield cleanup(data, resource, None)
    elif is_down:
        yield Phrase("Set check_user and check_passwd to an account that can log in, and clear the failures:")
        yield cleanup(data, resource, None)
    step = Phrase("As soon as a node is promoted, change the account there:")
    if "SECRET" in option:
        step = Phrase.joined([Phrase("Replace SECRET with the password that the agent uses, in double quotes."), step])
    yield step
    name = account.replace("`", "``")
    values = {**client_values(data, resource), "statement": f"ALTER USER `{name}`@localhost {option}"}
    yield databases.CHANGE_MYSQL.fill(**values).on(Phrase("a promoted node"))
    if borrows_root:
        yield Phrase("Let the agent use {account} again:", account=account)
        if has_parameter:
            yield databases.GALERA_CHECK_USER.fill(resource=resource, account=account)
        else:
            yield databases.GALERA_CHECK_AS_BEFORE.fill(check_file=file).on(everywhere)
