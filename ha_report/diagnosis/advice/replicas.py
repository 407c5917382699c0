"""Steps that look at a replication, or choose between its copies."""

from collections.abc import Iterator
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import TABLES
from ha_report.copies.copy_sentences import witness_words
from ha_report.copies.model import CopyState, ReplicationGap
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copy_at
from ha_report.diagnosis.advice.command_template import blanks_of
from ha_report.diagnosis.advice.database_clients import client_values
from ha_report.diagnosis.advice.fixed_commands import databases, sap, storage
from ha_report.diagnosis.advice.nodes import delete_attribute, watch_attributes
from ha_report.diagnosis.advice.recipes import steps_to_rejoin
from ha_report.diagnosis.advice.resources import cleanup, set_parameter
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Means, Place
from ha_report.results.command import Blank, Command
from ha_report.results.step import Rejoin, Step

_SLOT_NAME = lazy_compile("[a-z0-9_]+")  # ReplicationSlotValidateName() of PostgreSQL


def show_replication(data: ClusterData, gap: ReplicationGap) -> Command:
    """Return the command with which the service itself says whether a replica follows."""
    table, replica = replicated_resources(data)[gap.resource], gap.copy.node
    parameters = client_values(data, gap.resource)
    parameters["sid"] = parameters.get("SID", "").lower()
    commands = {
        "SAPHana": (sap.HANA_REPLICATION, gap.primary),
        "drbd": (storage.DRBD_CONNECTIONS, gap.primary),
        "pgsql": (databases.POSTGRESQL_STANDBYS, gap.primary),
        "pgsqlms": (databases.POSTGRESQL_STANDBYS, gap.primary),
        "mysql": (databases.MYSQL_REPLICATION, replica),
        "mariadb": (databases.MYSQL_REPLICATION, replica),
        "redis": (databases.REDIS_REPLICATION, replica),
        "ag": (databases.MSSQL_REPLICAS, gap.primary),
        "db2": (databases.DB2_HADR, replica),
    }
    template, node = next(entry for agent, entry in commands.items() if TABLES[agent] is table)
    command = template.fill_or_none(parameters)
    return command.on(node or Place.UNKNOWN) if command else watch_attributes(data)


def choose_etcd_seed(data: ClusterData, resource: str, holders: str) -> Iterator[Step]:
    """Yield the steps that leave force_new_cluster on only one of `holders`, whose data then replaces the other's."""
    copies = [copy_at(data, resource, node) for node in holders.split()]
    stale = [copy for copy in copies if copy.state is CopyState.STALE]
    if not stale or len(stale) != len(copies) - 1:
        yield Step.by_hand(
            Phrase(
                "Compare the node attribute revision. Delete force_new_cluster (attrd_updater --delete) only on the node with"
                " the lower one, after saving its data, which will be replaced:"
            ),
            watch_attributes(data),
        )
        return
    for copy in stale:
        yield Step.run(
            Phrase(
                "{node} has the older data ({state}). Save it, as it will be replaced. Then delete the attribute there:",
                node=copy.node,
                state=witness_words(copy),
            ),
            delete_attribute(data, copy.node, "force_new_cluster").with_effect("destroys"),
        )


def replace_redis_data(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    """Yield the step for a damaged data file.  Only a replica may start empty: a primary would empty its replicas."""
    files = databases.REDIS_FILES.fill(**client_values(data, resource)).on(node)
    present = present_state(data)
    if node in present.location(resource).running:
        return
    if recipe := steps_to_rejoin(data, Rejoin(resource, node, Means.COPY)):
        yield from recipe
        return
    restore = Phrase(
        "List and save the data files of {resource} on all nodes. If a newer Redis wrote them, upgrade {node}. Otherwise restore them"
        " from a backup or a sound replica. Do not just remove them, as an empty primary empties its replicas:",
        resource=resource,
        node=node,
    )
    truncate = Phrase(
        "If the append-only file is the damaged one, save a copy and repair it with redis-check-aof --fix. That discards"
        " all changes after the damage."
    )
    yield Step.run(restore, files).or_else(Step(truncate))


def alter_postgresql_role(data: ClusterData, resource: str, account: str, option: str) -> Iterator[Command]:
    """Yield the command that changes a role on the primary, from where the change is replicated."""
    name = account.replace('"', '""')
    values = {**client_values(data, resource), "statement": f'ALTER ROLE "{name}" {option}'}
    for node in present_state(data).promoted_nodes(resource):
        yield databases.CHANGE_POSTGRESQL.fill(**values).on(node)


def create_postgresql_slot(data: ClusterData, resource: str, slot: str) -> Iterator[Command]:
    """Yield the command that creates a replication slot on the primary."""
    return _change_slot(data, resource, slot, "pg_create_physical_replication_slot")


def recreate_postgresql_slot(data: ClusterData, resource: str, slot: str) -> Iterator[Step]:
    """Yield the step that replaces an invalidated replication slot on the primary."""
    sentence = Phrase(
        "On the primary, drop the slot {slot} and create it anew. If the standby then lacks some of the log,"
        " ha-report status has the steps for that.",
        slot=slot,
    )
    dropping = _change_slot(data, resource, slot, "pg_drop_replication_slot")
    yield Step(sentence, (*dropping, *create_postgresql_slot(data, resource, slot)), subject=resource)


def _change_slot(data: ClusterData, resource: str, slot: str, function: str) -> Iterator[Command]:
    if _SLOT_NAME.fullmatch(slot):
        values = {**client_values(data, resource), "statement": f"SELECT {function}($${slot}$$)"}
        for node in present_state(data).promoted_nodes(resource):
            yield databases.CHANGE_POSTGRESQL.fill(**values).on(node)


def alter_galera_account(data: ClusterData, resource: str, account: str, file: str, option: str) -> Iterator[Step]:
    """Yield the steps that change the account of Galera's agent.  No server stays up while the agent is locked out."""
    present = present_state(data)
    is_down = not present.promoted_nodes(resource)
    has_parameter = bool((parameters_of(data, resource) or {}).get("check_user"))
    if has_parameter:
        use_root = set_parameter(data, resource, "check_user", "root")
        use_account: Command = databases.GALERA_CHECK_USER.fill(resource=resource, account=account)
    else:
        use_root = (databases.GALERA_CHECK_AS_ROOT.fill(check_file=file).on(Place.EACH_NODE),)
        use_account = databases.GALERA_CHECK_AS_BEFORE.fill(check_file=file).on(Place.EACH_NODE)
    borrows_root = is_down and account != "root"
    if borrows_root:
        step = Phrase(
            "The account can be changed only in a running server. If root logs in by its socket, as is MariaDB's"
            " default, let the agent use root for now, and clear the failures:"
        )
        if isinstance(file, Blank) and not has_parameter:
            which = Phrase("FILE is /etc/sysconfig/clustercheck if that exists, or else /etc/default/clustercheck.")
            step = Phrase.joined([which, step])
        yield Step.run(step, *use_root, cleanup(data, resource, None))
    elif is_down:
        yield Step.run(
            Phrase("Set check_user and check_passwd to an account that can log in, and clear the failures:"),
            cleanup(data, resource, None),
        )
    step = Phrase("As soon as a node is promoted, change the account there:")
    if isinstance(option, Blank):
        step = Phrase.joined([Phrase("Replace SECRET with the password that the agent uses, in double quotes."), step])
    name = account.replace("`", "``")
    values = {**client_values(data, resource), "statement": f"ALTER USER `{name}`@localhost {option}"}
    command = replace(databases.CHANGE_MYSQL.fill(**values), blanks=blanks_of(option))
    primary = next(iter(present.promoted_nodes(resource)), Place.UNKNOWN)
    yield Step.run(step, command.on(primary))
    if borrows_root:
        yield Step.run(Phrase("Let the agent use {account} again:", account=account), use_account)
