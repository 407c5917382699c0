"""Writes the files of a cluster with the replicated resource db.  Times are in seconds; its status is of second 1800."""

from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.timed_logs import line, write
from tests.vendors.vendor_clusters import result

STARTS = [result(10, "start", "db"), result(10, "start", "db", "node02"), result(20, "promote", "db")]
CRASH = [result(600, "monitor", "db", outcome="not running"), result(602, "demote", "db"), result(604, "stop", "db")]


def data_status(second, old, new):
    return line(second, f"pgsql(db)[5]: INFO: Changing db-data-status on node02 : {old}->{new}.")


def cluster(agent, roles="Promoted Unpromoted", attributes=None, log=(), parameters=""):
    """`roles` and each of `attributes` have a word for each node.  A role may also be "standby" or "OFFLINE"."""
    nodes = {f"node0{number}": role for number, role in enumerate(roles.split(), 1)}
    away = {node: role for node, role in nodes.items() if role in ("standby", "OFFLINE")}
    status = [
        "Cluster Summary:\n  * Current DC: node02 (version 2.1.5) - partition with quorum",
        "  * Last updated: Mon Nov 23 00:30:00 2026\n\nNode List:",
        *(f"  * Node {node}: {away.get(node, 'online')}" for node in nodes),
        "\nFull List of Resources:\n  * Clone Set: db-clone [db] (promotable):",
        *(f"    * {'Stopped' if node in away else role}: [ {node} ]" for node, role in nodes.items()),
        "\nNode Attributes:",
    ]
    for index, node in enumerate(nodes):
        status.append(f"  * Node: {node}:")
        for name, values in (attributes or {}).items():
            status += (f"    * {name}  : {value}" for value in values.split()[index : index + 1])
    configuration = [
        *(f"node {node[-1]}: {node}" for node in nodes),
        f"primitive db ocf:heartbeat:{agent} params port=1 {parameters} op monitor interval=10",
        "clone db-clone db meta promotable=true",
    ]
    files = {"cib.txt": configuration, "crm_mon.txt": status}
    return {**files, "messages": sorted(log)} if log else files


def output(folder, files, *words):
    """Return what a command prints, in one line."""
    shown = CliRunner().invoke(main, [*words, "--timezone", "UTC", str(write(folder, files))], catch_exceptions=False)
    return " ".join(shown.output.split())
