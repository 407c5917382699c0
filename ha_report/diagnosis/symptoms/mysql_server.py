"""What the servers MariaDB and MySQL write to their log when they do not start, whatever runs them.

Sources: sql/mysqld.cc, mysys/my_getopt.c, storage/innobase/os/os0file.cc and log/log0recv.cc of MariaDB 5.5 to 11 and MySQL 5.6 to 8.
"""

from ha_report.diagnosis.advice import databases, kernel_log, networking, system, want
from ha_report.diagnosis.symptom import Symptom

SERVER = (
    *(f"ocf:heartbeat:{name}" for name in ("mysql", "mariadb", "galera")),
    *(f"{kind}:{name}" for kind in ("systemd", "lsb", "service") for name in ("mysql", "mysqld", "mariadb")),
)
_LOG = ("Read the log of the server on {nodes}:", databases.MYSQL_LOG)
_HEAD = "Nov 23 02:01:35.300 node01 pacemaker-execd     [91] (log_op_output) \tinfo: r_db_start_0[158] error output [ "

SYMPTOMS = (
    Symptom(
        id="mysql-setting-unknown",
        agents=SERVER,
        says=r"unknown (?:variable|option) '(?P<setting>[^']+)'|ambiguous option '(?P<setting_2>[^']+)'",
        title="the database server does not know the setting {setting}",
        cause="It is misspelt in a configuration file, or this version no longer supports it. The server then"
        " refuses to start.",
        remedy=("Correct or remove it in the configuration of the server on {nodes}.", *_LOG),
        verify=("After the clean-up there must be no such error:", databases.MYSQL_LOG),
        versions="all; words of MariaDB and MySQL",
        example=f"{_HEAD}2026-11-23  2:01:35 0 [ERROR] /usr/sbin/mariadbd: unknown variable 'innodb_bufer_pool_size=1G' ]",
    ),
    Symptom(
        id="mysql-data-not-writable",
        agents=SERVER,
        says=r"data file '(?P<file>[^']+)' must be writable|Operating system error number 13 in a file operation|(?:Errcode|errno): 13"
        r"|Can't (?:create|open|change dir to|read dir of) .{0,150}Permission denied",
        title="the database server cannot write to its data ({file|wrong owner or mode})",
        cause="Files below the data directory do not belong to the server's account. This often happens after a"
        " copy, a restore, or a start by hand as root. SELinux has the same effect.",
        remedy=(
            "Find the files that belong to another account:",
            databases.MYSQL_FILES,
            *_LOG,
            (
                "On shared storage, first give the account the same user ID on all nodes: a new owner locks the others out."
                " Change the owner of these files only, and only while the server is stopped everywhere."
            ),
        ),
        verify=("All must belong to the account of the server:", databases.MYSQL_FILES),
        versions="all; words of MariaDB and MySQL",
        example=f"{_HEAD}2026-11-23  2:01:35 0 [ERROR] InnoDB: The innodb_system data file 'ibdata1' must be writable ]",
    ),
    Symptom(
        id="mysql-port-taken",
        agents=SERVER,
        says=r"Bind on TCP/IP port.{0,60}Address already in use|Do you already have another \S+ server running on (?:port|socket): (?P<port>\d+)?",
        title="its port {port|} is already in use{holder|}",
        cause="{still_held|Another server runs on {node}, most often one that systemd started at boot}.",
        remedy=(
            "{end_holder|See on {nodes} which process has the port. Stop it, or give it another port}. Clean up only when the port is no longer listed:",
            networking.LISTENERS,
            "If systemd starts a server at boot, disable that:",
            system.UNITS_AT_BOOT,
        ),
        verify=(),
        versions="all; words of MariaDB and MySQL",
        example=f"{_HEAD}2026-11-23  2:01:35 0 [ERROR] Can't start server: Bind on TCP/IP port. Got error: 98: Address already in use ]",
        waits=True,
        time_helps=False,
    ),
    Symptom(
        id="mysql-data-locked",
        agents=SERVER,
        says=r"Unable to lock (?P<file>\S+),? error: 11|Can't lock aria control file",
        title="another database server already uses its data",
        cause="It runs on {node}, or on another node that has the same storage. Two servers on the same data destroy it.",
        remedy=(
            "See which servers run on each node. Have the cluster start only one:",
            databases.MYSQL_PROCESSES,
            system.UNITS_AT_BOOT,
        ),
        verify=("While {resource} is stopped, none may run:", databases.MYSQL_PROCESSES),
        versions="all; words of MariaDB and MySQL",
        example=f"{_HEAD}2026-11-23  2:01:35 0 [ERROR] InnoDB: Unable to lock ./ibdata1 error: 11 ]",
        waits=True,
        time_helps=False,
    ),
    Symptom(
        id="mysql-data-damaged",
        agents=SERVER,
        says=r"[Dd]atabase page corruption|Missing (?:MLOG_CHECKPOINT|FILE_CHECKPOINT)|Aria recovery failed|Unsupported redo log format|Invalid redo log header"
        r"|is marked as crashed|Upgrade after a crash is not supported",
        title="its data is damaged, or was written by another version of the server",
        cause="The disk lost writes in a crash, a copy was made while the server ran, or the packages were"
        " updated after a crash, without a clean stop.",
        remedy=(
            "Read which file it is, and what the kernel reported about the disk:",
            databases.MYSQL_LOG,
            want(kernel_log, "{time_us|}"),
            "Keep a copy of the data directory before anything is tried. Then restore a backup, or copy the data of another node.",
        ),
        verify=("After the clean-up there must be no such error:", databases.MYSQL_LOG),
        versions="all; words of MariaDB and MySQL",
        example=f"{_HEAD}2026-11-23  2:01:35 0 [ERROR] InnoDB: Database page corruption on disk or a failed read ]",
        proof="likely",
    ),
)
