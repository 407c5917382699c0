"""Finds a PostgreSQL standby that streams under another name than its node's, so that the agent does not see it.

Sources: control_slave_status() of heartbeat/pgsql; _check_locations() of PAF's script/pgsqlms.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import corosync_node_list
from ha_report.cluster.nodes.node_network import ip_of, last_networks
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import PGSQL, TABLES
from ha_report.copies.model import ReplicationGap
from ha_report.copies.pasted_standbys import ListedStandby, listed_standbys
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.advice.database_clients import client_values
from ha_report.diagnosis.advice.fixed_commands import databases
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.history.last_state import cluster_nodes
from ha_report.knowledge.confidence import LIKELY
from ha_report.results.claim import Basis
from ha_report.results.step import Step

_BACKUP_TOOLS = ("pg_basebackup", "pg_receive", "barman")  # these stream, too, and are no standbys
_DEFAULT_NAME = lazy_compile(r"walreceiver|[\d.]+/\w+")  # PostgreSQL's, and the cluster_name that Debian sets


def is_postgresql(data: ClusterData, resource: str) -> bool:
    """Say whether `resource` is replicated by one of the agents for PostgreSQL."""
    return replicated_resources(data).get(resource) in (PGSQL, TABLES["pgsqlms"])


def misnaming_cause(data: ClusterData, gap: ReplicationGap) -> Cause | None:
    """Return the cause of `gap`, if the primary lists one standby under no node's name, and none under this node's."""
    standbys = listed_standbys(data) if is_postgresql(data, gap.resource) else []
    nodes, node = {name.lower() for name in cluster_nodes(data)}, gap.copy.node
    streaming = (each for each in standbys if each.state == "streaming" and not each.name.startswith(_BACKUP_TOOLS))
    strangers = [each for each in streaming if each.name.lower() not in nodes and _may_be_node(data, each, node)]
    if len(strangers) != 1 or any(each.name.lower() == node.lower() for each in standbys):
        return None
    [standby] = strangers
    words = {"node": node, "name": standby.name, "address": standby.address or None}
    clause = Phrase("a standby streams as {name}, but the agent looks for the application_name {node}", **words)
    sentence = Phrase(
        "If {address|that standby} is {node}, set application_name={node} in its primary_conninfo, or remove the line that"
        " overrides the agent's. Then reload PostgreSQL there; before version 13, have the cluster restart the standby:",
        **words,
    )
    settings = databases.POSTGRESQL_SETTINGS.fill(**client_values(data, gap.resource)).on(node)
    return Cause(
        CauseKind.RULE, Basis.STATED, LIKELY, clause, evidence=(standby.line,), fix=(Step.by_hand(sentence, settings),)
    )


def _may_be_node(data: ClusterData, client: ListedStandby, node: str) -> bool:
    """Say whether `client` has an address of `node` or, if those are not known, a default name or one like `node`."""
    address = ip_of(client.address or "")
    of_interfaces = [row.address for each in last_networks(data) if each.node == node for row in each.addresses]
    of_corosync = [*member.addresses for member in corosync_node_list(data) if member.name == node]
    if address and address in map(ip_of, (*of_interfaces, *of_corosync)):
        return True
    if address and of_interfaces:
        return False
    return _DEFAULT_NAME.fullmatch(client.name) is not None or node.lower().partition(".")[0] in _words_of(client.name)


def _words_of(name: str) -> list[str]:
    return name.lower().replace("_", ".").split(".")
