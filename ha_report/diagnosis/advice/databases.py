"""Commands that look at databases: MySQL, Galera, Redis, Oracle, DB2 and PostgreSQL.

Sources: the manual page of each program; heartbeat/* of resource-agents for the defaults of parameters.
"""

from ha_report.diagnosis.advice.command_type import Command

MYSQL_LOG = Command("tail -50 {log|/var/log/mysqld.log}")
MYSQL_SPACE = Command("df -h {datadir|/var/lib/mysql}")
MYSQL_FILES = Command("ls -l {datadir|/var/lib/mysql}")
MYSQL_LOGIN = Command("mysql --socket={socket} --user={test_user} -p -e 'SELECT 1'")
MYSQL_PROCESSES = Command("ps -C mysqld,mariadbd -o pid,stat,wchan:30,args")
MYSQL_REPLICATION = Command("mysql -e 'SHOW SLAVE STATUS\\G'")
START_MYSQL_REPLICATION = Command("mysql -e 'START SLAVE'", "changes")

MSSQL_LOG = Command("tail -n 50 /var/opt/mssql/log/errorlog")
MSSQL_NAME = Command("/opt/mssql-tools18/bin/sqlcmd -C -S localhost -U sa -Q 'SELECT @@SERVERNAME'")
MSSQL_REPLICAS = Command(
    "/opt/mssql-tools18/bin/sqlcmd -C -S localhost -U sa"
    " -Q 'SELECT role_desc, connected_state_desc, synchronization_health_desc FROM sys.dm_hadr_availability_replica_states'"
)
MSSQL_PROCESSES = Command("pgrep -a sqlservr")
MSSQL_CREDENTIALS = Command("ls -l {monitoring_credentials_file|/var/opt/mssql/secrets/passwd}")

GALERA_STATE = Command("cat {datadir|/var/lib/mysql}/grastate.dat")
GALERA_STATUS = Command("mysql -e \"SHOW STATUS LIKE 'wsrep%'\"")
GALERA_LOGIN = Command("mysql --user={account} -p -e \"SHOW STATUS LIKE 'wsrep_cluster_status'\"")

REDIS_REPLICATION = Command("redis-cli -s {rundir|/var/run/redis}/{socket_name|redis.sock} info replication")
REDIS_LOG = Command("tail -n 50 /var/log/redis/*.log")
REDIS_FILES = Command("ls -lR /var/lib/redis")

# The account's own profile sets ORACLE_HOME and the like.
_AS_ORACLE = "runuser -l {user|oracle} -c"
ORACLE_PROCESSES = Command("pgrep -af ora_pmon")
ORACLE_ALERT_LOGS = Command("find /u01 /opt/oracle -name 'alert_*.log' -mmin -1440")
ORACLE_LISTENER = Command(f"{_AS_ORACLE} 'lsnrctl status'")
ORACLE_LISTENER_FILES = Command(f"{_AS_ORACLE} 'cat $ORACLE_HOME/network/admin/*.ora'")

_AS_DB2 = "runuser -l {instance} -c"
DB2_HADR = Command(f"{_AS_DB2} 'db2pd -hadr -alldbs'")
DB2_LOG = Command(f"{_AS_DB2} 'db2diag -H 1h -l Severe,Error'")
DB2_DATABASES = Command(f"{_AS_DB2} 'db2 list database directory'")

# PGDATA is for the reader to replace: the directory depends on distribution and version.
_AS_POSTGRES = "runuser -u {pgdba|{system_user|postgres}} --"
# The server's first words go to the file that pg_ctl was given, the others to that of its own collector.
POSTGRESQL_LOG = Command("tail -n 50 {logfile|{pgdata|PGDATA}/*log/*.log /var/log/postgresql/*.log}")
POSTGRESQL_SPACE = Command("df -h {pgdata|PGDATA}")
POSTGRESQL_DATA = Command("pg_controldata {pgdata|PGDATA}")
POSTGRESQL_VERSION = Command("cat {pgdata|PGDATA}/PG_VERSION")
POSTGRESQL_DATA_OWNER = Command("ls -ld {pgdata|PGDATA}")
POSTGRESQL_SETTINGS = Command(
    "grep -nE 'wal_level|primary_conninfo|recovery_target_timeline|synchronous_standby_names|include'"
    " {pgdata|PGDATA}/postgresql.conf {pgdata|PGDATA}/postgresql.auto.conf"
)
POSTGRESQL_ACCESS = Command("grep -v '^#' {pgdata|PGDATA}/pg_hba.conf")
POSTGRESQL_PROCESSES = Command("pgrep -a -u {system_user|postgres}")
POSTGRESQL_READY = Command("pg_isready -h {pghost|/tmp} -p {pgport|5432}")
POSTGRESQL_SOCKET_FILES = Command("ss -xl | grep PGSQL")
POSTGRESQL_SOCKETS = Command("grep unix_socket_directories {pgdata|PGDATA}/postgresql.conf")
POSTGRESQL_ANSWERS = Command(f"{_AS_POSTGRES} {{psql|psql}} -c 'SELECT 1'")
POSTGRESQL_IS_REPLICA = Command(f"{_AS_POSTGRES} {{psql|psql}} -c 'SELECT pg_is_in_recovery()'")
POSTGRESQL_LOCATION = Command(
    f"{_AS_POSTGRES} {{psql|psql}} -c 'SELECT pg_last_wal_replay_lsn(), pg_last_wal_receive_lsn()'"
)
POSTGRESQL_SLOTS = Command(f"{_AS_POSTGRES} {{psql|psql}} -xc 'TABLE pg_replication_slots'")
# Refuses a directory that is not empty.
COPY_POSTGRESQL_DATA = Command(
    f"{_AS_POSTGRES} pg_basebackup -h {{master_ip}} -D {{pgdata|PGDATA}} -X stream -P", "changes"
)
REMOVE_POSTGRESQL_LOCK = Command("rm {lock}", "destroys")  # it keeps a server with diverged data from starting
