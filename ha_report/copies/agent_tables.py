"""What the attributes, promotion scores and messages of each agent say about a copy.

A table maps regular expressions to states, and the first match counts.  In names, "{}" stands for the resource.
"""

import re
from collections.abc import Mapping
from typing import NamedTuple

from ha_report.copies.model import CopyState

PRIMARY, IN_SYNC, CATCHING_UP = CopyState.PRIMARY, CopyState.IN_SYNC, CopyState.CATCHING_UP
STALE, DIVERGED = CopyState.STALE, CopyState.DIVERGED
States = Mapping[str, CopyState]
_NONE: States = frozendict()


class AgentTable(NamedTuple):
    """How one agent reports its replication."""

    attribute: str = ""  # of each node
    values: States = _NONE
    when_unset: CopyState = CopyState.UNKNOWN  # of a running replica, if its primary has the attribute
    properties: States = _NONE  # of the cluster, by name; their value is a node
    position: str = ""  # an attribute that grows with each write; it is compared only while no copy serves
    messages: States = _NONE  # the agent's warnings and errors
    service_messages: States = _NONE  # in the service's own log
    log_name: str = ""  # a part of that log's path
    refuses_stale: bool = False  # the agent keeps a stale copy from being promoted
    is_judged_by_primary: bool = False  # otherwise a replica also looks stale once its primary has died
    is_multi_primary: bool = False  # each working copy takes writes
    directory_parameters: tuple[str, ...] = ()  # the first that is set names the directory with the data
    default_directory: str = ""
    essential_file: str = ""  # in that directory; without it, there is no copy


# SAPHanaSR(7).  SFAIL also covers the time in which a new secondary catches up.
HANA = AgentTable(
    values={"PRIM": PRIMARY, "SOK": IN_SYNC, "SFAIL": STALE}, refuses_stale=True, is_judged_by_primary=True
)
# The DRBD User's Guide, "Disk states"; drbd_strings.c.
DRBD = AgentTable(
    values={"UpToDate": IN_SYNC, "Inconsistent|Outdated|Diskless|Failed": STALE}, is_judged_by_primary=True
)
# control_slave_status() and have_master_right() of heartbeat/pgsql.
PGSQL = AgentTable(
    attribute="{}-data-status",
    values={
        "LATEST": PRIMARY,
        r"STREAMING\|\w+": IN_SYNC,
        r"(?:CATCHUP|STARTUP|BACKUP)\|\w+": CATCHING_UP,
        "DISCONNECT": STALE,
    },
    messages={"My data is newer than new (?:master|primary)'s one": DIVERGED},
    refuses_stale=True,
    is_judged_by_primary=True,
    directory_parameters=("pgdata",),
    default_directory="/var/lib/pgsql/data",
    essential_file="PG_VERSION",
)
# heartbeat/mysql-common.sh, which passes the directory to the server.
_MYSQL = AgentTable(directory_parameters=("datadir",), default_directory="/var/lib/mysql")
# detect_first_master() of heartbeat/galera.
GALERA = _MYSQL._replace(position="{}-last-committed", is_multi_primary=True)
# src/replication.c of Redis.  The agent's monitor does not look at the link.
REDIS = AgentTable(
    log_name="redis",
    service_messages={
        "Connecting to MASTER no-such-master|Unable to (?:connect|AUTH) to MASTER": STALE,
        "Error condition on socket for SYNC|MASTER aborted replication|Timeout connecting to the MASTER": STALE,
        "Unexpected reply to PSYNC|Error reply to PING from master|Opening the temp file needed for MASTER": STALE,
        "Full resync from master": CATCHING_UP,
        "sync: (?:Finished with success|Master accepted a Partial Resynchronization)": IN_SYNC,
    },
)
# promote() in ag-helper of mssql-server-ha.  Its scores tell only the mode of a replica, not whether it is in sync.
MSSQL = AgentTable(
    messages={
        r"sequence number .{1,60} but max sequence number is \S+": STALE,
        "DBs are unsynchronized or not joined to the AG": STALE,
    },
    refuses_stale=True,
)
# check_slave() of heartbeat/mysql and heartbeat/mariadb, whose monitors pass all the same.
_MYSQL_MESSAGES = {"replication has failed|Slave (?:IO|SQL) threads currently not running": STALE}

TABLES = {
    "SAPHana": HANA,
    "SAPHanaController": HANA,
    "drbd": DRBD,
    "pgsql": PGSQL,
    "galera": GALERA,
    # _check_locations() of PAF.  A negative score is for a standby that is not connected, or lags by over maxlag.
    "pgsqlms": AgentTable(
        attribute="master-{}",
        values={"1001": PRIMARY, r"\d+0": IN_SYNC, "-1": CATCHING_UP, r"-\d{1,3}0": STALE},
        refuses_stale=True,
        is_judged_by_primary=True,
        directory_parameters=("datadir", "pgdata"),
        default_directory="/var/lib/pgsql/data",
        essential_file="PG_VERSION",
    ),
    "mysql": _MYSQL._replace(attribute="readable", values={"1": IN_SYNC, "0": STALE}, messages=_MYSQL_MESSAGES),
    "mariadb": _MYSQL._replace(messages=_MYSQL_MESSAGES),
    "redis": REDIS,
    "ag": MSSQL,
    # db2_monitor() of heartbeat/db2.
    "db2": AgentTable(
        attribute="master-{}",
        values={"10000": PRIMARY, "8000": IN_SYNC},
        when_unset=STALE,
        messages={
            r"(?i)standby/(?:local|remote)_?catchup\b(?=\S* can never be promoted)": CATCHING_UP,
            r"(?i)standby/\S+(?= can never be promoted)": STALE,
        },
        refuses_stale=True,
    ),
    # set_standalone_node() and attribute_learner_node() of heartbeat/podman-etcd.
    "podman-etcd": AgentTable(
        properties={"standalone_node": PRIMARY, "learner_node": CATCHING_UP}, position="revision", is_multi_primary=True
    ),
}


def state_of_value(table: AgentTable, value: str | None) -> CopyState:
    """Return what the value of an attribute or a status says."""
    states = (state for regex, state in table.values.items() if re.fullmatch(regex, value or ""))
    return next(states, CopyState.UNKNOWN)
