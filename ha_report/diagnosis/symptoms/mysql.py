"""What mysql, mariadb and galera (the agents of MySQL and MariaDB) say.

Sources: heartbeat/mysql, heartbeat/mariadb and heartbeat/mysql-common.sh of resource-agents 1.0 to 4.18.
"""

from ha_report.diagnosis.advice import (
    Wanted,
    agent_log,
    allow_more_time,
    constraints_of,
    databases,
    set_parameter,
    system,
    validate,
    want,
    watch_attributes,
)
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.symptom import Symptom

MYSQL = ("ocf:heartbeat:mysql", "ocf:heartbeat:mariadb", "ocf:heartbeat:galera", "ocf:percona:mysql")
_VALIDATE = (want(validate),)

SYMPTOMS = (
    Symptom(
        id="mysql-no-program",
        agents=MYSQL,
        says=r"couldn't find command: (?P<program>\S+)|(?P<binary>\S+): required binary not installed",
        title="the program {program|{binary}} was not found",
        cause="The server or its client is not installed on {node}, or has another name there: mysqld_safe,"
        " mariadbd-safe or mysqld.",
        remedy=("Install it on {nodes}, or set the path that it has:", want(set_parameter, "binary", "PATH")),
        verify=("This must print a path:", system.PROGRAM),
        versions="all; as an exit reason from resource-agents 3.9.6 on",
        example="Nov 23 02:01:35 node01 mysql(r_db)[3107]: ERROR: Setup problem: couldn't find command: /usr/bin/safe_mysqld",
    ),
    Symptom(
        id="mysql-no-config",
        agents=MYSQL,
        says=r"Config (?P<config>\S+) doesn't exist",
        title="the configuration file {config} does not exist",
        cause="The path is wrong, or its file system is not mounted on {node} when {resource} starts.",
        remedy=("Set the path that it has:", want(set_parameter, "config", "PATH")),
        verify=(system.FILE,),
        versions="all; as an exit reason from resource-agents 3.9.6 on",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: Config /srv/mysql/my.cnf doesn't exist",
    ),
    Symptom(
        id="mysql-no-datadir",
        agents=MYSQL,
        says=r"Datadir (?P<datadir>\S+) doesn't exist",
        title="the data directory {datadir} does not exist",
        cause="Most often its file system is not mounted on {node} when {resource} starts.",
        remedy=(
            "What mounts it must start before {resource}, on the same node. These are the constraints:",
            want(constraints_of),
        ),
        verify=("With its file system mounted:", system.DIRECTORY),
        versions="all; as an exit reason from resource-agents 3.9.6 on",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: Datadir /srv/mysql/data doesn't exist",
    ),
    Symptom(
        id="mysql-no-account",
        agents=MYSQL,
        says=r"(?P<kind>User|Group) (?P<name>\S+) doesn't exi(?:s)?t",
        title="{kind} {name} does not exist on that node",
        cause="The server is configured to run under the account and group in the parameters user and group."
        " Each node needs both.",
        remedy=("Create it on {node}, with the same numeric ID as on the other nodes:", system.USER, system.GROUP),
        verify=(system.ACCOUNT,),
        versions="all (spelt doesn't exit for a user); as an exit reason from resource-agents 3.9.6 on",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: User mysql doesn't exit",
    ),
    Symptom(
        id="mysql-not-writable",
        agents=MYSQL,
        says=r"Directory (?P<directory>\S+) is not writable by (?P<account>\S+)",
        title="{account} may not write to {directory}",
        cause="The server must be able to write to its data, socket and PID directories. After a copy, they"
        " often belong to root.",
        remedy=(
            "See who owns it, and whether its file system is read-only:",
            system.DIRECTORY,
            system.MOUNT_OF_PATH,
            "If only the server uses the directory, make {account} its owner.",
        ),
        verify=(system.WRITABLE,),
        versions="all; as an exit reason from resource-agents 3.9.6 on",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: Directory /var/run/mysql is not writable by mysql",
    ),
    Symptom(
        id="mysql-start-refused",
        restates=True,
        agents=MYSQL,
        says=r"MySQL server failed to start \(pid=(?P<pid>\d*)\) \(rc=(?P<status>\d+)\)|MySQL start failed: (?P<rc>\d+)",
        title="the server ended right after its start",
        cause="Its own log, {log|/var/log/mysqld.log}, has the reason: an error in the configuration or in"
        " InnoDB, a port or lock in use, or no space.",
        remedy=(
            "Read the log of the server on {node}, and see whether there is space:",
            databases.MYSQL_LOG,
            databases.MYSQL_SPACE,
        ),
        verify=_VALIDATE,
        versions="resource-agents 3.9.6 to 4.12",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: MySQL server failed to start (pid=177) (rc=1), please check your installation",
        operations=("start",),
        system_log=r"(?:mysqld|mariadbd).*(?:\[ERROR\]|Aborting)",
        proof="likely",
    ),
    Symptom(
        id="mysql-slave-failed",
        agents=MYSQL,
        says=r"configured for replication, but replication has failed|(?:MySQL|MariaDB) Slave (?:SQL|IO) threads? currently not running"
        r"|MariaDB slave (?:replication|io) has failed(?: \(\d+\): (?P<reason>.*[^\s.]))?"
        r"|Failed to start slave|check_slave invoked on an instance that is not a replication slave",
        title="its replication has stopped",
        cause="The server runs, but no longer receives changes from its source: {reason|a statement failed, the"
        " connection was lost, or the source has deleted the files that are needed}.",
        remedy=(
            "Read the error on {node}, and fix its cause:",
            databases.MYSQL_REPLICATION,
            "Then start the replication again:",
            databases.START_MYSQL_REPLICATION,
        ),
        verify=("Both threads must be running (Yes):", databases.MYSQL_REPLICATION),
        versions="resource-agents 1.0.4 and later",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: MySQL instance configured for replication, but replication has failed.",
        proof=OPEN_CAUSE,
        stated_in="reason",
    ),
    Symptom(
        id="mysql-slave-behind",
        agents=MYSQL,
        says=r"MySQL Slave is (?P<lag>\d+) seconds (?:behind seconds )?behind master \(allowed maximum: (?P<allowed>\d+)",
        title="its replication is {lag} s behind, but only {allowed} s are allowed",
        cause="The replica applies changes more slowly than its source makes them. Because of max_slave_lag,"
        " the agent reports that as a failure.",
        remedy=(
            "See what slows it (the disk, a long statement):",
            system.DISK_LOAD,
            "Or allow more seconds:",
            want(allow_more_time, "max_slave_lag", "0", "{lag}"),
        ),
        verify=(databases.MYSQL_REPLICATION,),
        versions="resource-agents 1.0.4 and later",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: MySQL Slave is 931 seconds behind master (allowed maximum: 600).",
    ),
    Symptom(
        id="mysql-not-answering",
        waits=True,
        agents=MYSQL,
        says=r"Failed initial monitor action|Failed to select from (?P<table>\S+)",
        title="the server was started, but does not answer the agent's test",
        cause="The agent logs in and reads a table. The socket, user or password is wrong, the table is"
        " missing, or the server has no free connection.",
        remedy=(
            "Log in as the agent does, on {node}:",
            databases.MYSQL_LOGIN,
            "Read the log of the server:",
            databases.MYSQL_LOG,
        ),
        verify=_VALIDATE,
        versions="all (initial monitor: resource-agents 3.9.1)",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: Failed initial monitor action",
        proof="likely",
    ),
    Symptom(
        id="mysql-not-stopped",
        waits=True,
        agents=MYSQL,
        says=r"MySQL couldn't be stopped|MySQL failed to stop|Failed to stop Master galera instance",
        title="the server could not be stopped",
        cause="The agent could not send the signal, or the server did not react to it.",
        remedy=(
            "See what its processes wait for on {node}; state D is a wait for storage:",
            databases.MYSQL_PROCESSES,
            "Read the log of the server:",
            databases.MYSQL_LOG,
        ),
        verify=("This must print nothing:", databases.MYSQL_PROCESSES),
        versions="all",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: MySQL couldn't be stopped",
        operations=("stop",),
        proof=OPEN_CAUSE,
    ),
    Symptom(
        id="mysql-initialization",
        agents=MYSQL,
        says=r"Initialization failed: (?P<status>\d+)",
        title="a new, empty database could not be created",
        cause="The data directory has no database, and enable_creation lets the agent create one. Most often"
        " the directory is empty because its file system is not mounted.",
        remedy=(
            "See whether the right file system is mounted on {node}. It must start before {resource}:",
            system.MOUNT_OF_DATA,
            want(constraints_of),
            "If the database is to be new, read why mysql_install_db failed:",
            want(agent_log),
        ),
        verify=("With its file system mounted:", system.DIRECTORY),
        versions="all",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: Initialization failed: 1",
        proof="likely",
    ),
    Symptom(
        id="mysql-not-replicating",
        agents=MYSQL,
        says=r"Error stopping (?:slave IO thread|rest slave threads)|Failed to (?:reset slave|set read-only|enable semi-sync)"
        r"|Unable to read GTID from MariaDB",
        title="the server refused a replication command",
        cause="The agent logs in with replication_user. This account lacks a permission or has another password"
        " there, or the server does not answer.",
        remedy=(
            "Read what the server answered, and see its state:",
            want(agent_log),
            databases.MYSQL_REPLICATION,
            "The account needs the rights REPLICATION SLAVE, REPLICATION CLIENT, RELOAD, PROCESS and SUPER on every node.",
        ),
        verify=(databases.MYSQL_REPLICATION,),
        versions="all",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: Failed to set read-only",
        proof="likely",
    ),
    Symptom(
        id="mysql-no-attribute",
        agents=MYSQL,
        says=r"Unable to read (?:GTID|waiting-for-first-master) from attrd",
        title="Pacemaker did not return a node attribute that the agent needs",
        cause="The cluster's attribute daemon did not answer, or the attribute was never set on that node.",
        remedy=("See which attributes the nodes have:", Wanted(watch_attributes)),
        verify=("Each node that runs {resource} must have its attributes:", Wanted(watch_attributes)),
        versions="resource-agents 4.0 and later",
        example="Nov 23 02:01:35  mariadb(db_maria)[158]:    ERROR: Unable to read GTID from attrd",
        proof="likely",
    ),
    Symptom(
        id="mysql-details",
        restates=True,
        agents=MYSQL,
        says=r"See (?P<file>/\S+) for details",
        title="the error is in the file {file}",
        cause="The agent wrote the answer of the server to this file.",
        remedy=("Read it on {node}:", system.FILE_CONTENT),
        verify=_VALIDATE,
        versions="all",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: See /tmp/check_slave.db_mysql.Xa12 for details",
        proof="likely",
    ),
    Symptom(
        id="mysql-setup-changed",
        restates=True,
        agents=MYSQL,
        says=r"environment validation failed, active pid is in unknown state",
        title="the server runs, but its program, configuration or data directory is not where the agent looks",
        cause="Something was moved, unmounted or removed while the server ran, or a parameter was changed. The"
        " line before this message shows what.",
        remedy=("Read it:", want(agent_log)),
        verify=_VALIDATE,
        versions="resource-agents 3.9.6 and later",
        example="Nov 23 02:01:35  mysql(db_mysql)[158]:    ERROR: environment validation failed, active pid is in unknown state.",
    ),
)
