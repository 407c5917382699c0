"""The layouts in which the scripts are run.  Each is shell code that rearranges the files of a node."""

from typing import NamedTuple

from ha_report.knowledge.actions import Means


class Layout(NamedTuple):
    code: str = ""
    variant: str = ""  # of the data, see the file of the kind
    parameters: str = ""
    refusal: str = ""  # what the script says if it must not go on


class Recipe(NamedTuple):
    kind: str
    agent: str
    means: Means
    parameters: str
    layouts: dict[str, Layout]


DEBIAN = "config=/mnt/node/etc/postgresql.conf"
SHARED = {
    "plain": Layout(),
    "data-volume": Layout("volume $DATA"),
    "linked-data": Layout('move_behind_link $DATA "$NODE/the data"'),
    "inner-volume": Layout("mkdir $DATA/more; volume $DATA/more", refusal="mounted at /mnt/node/data/more"),
    "inner-link": Layout("ln -s /mnt $DATA/more", refusal="/mnt/node/data/more is a link"),
    "volume-not-mounted": Layout('echo "/dev/db $DATA/ xfs" >/mnt/fstab', refusal="which is not mounted"),
}
POSTGRESQL = SHARED | {
    "wal-volume": Layout("volume $WAL bare"),
    "wal-volume-with-lost-found": Layout("volume $WAL"),
    "linked-wal": Layout('move_behind_link $WAL "$NODE/the log"; volume "$NODE/the log"'),
    "debian": Layout("configuration_elsewhere", parameters=DEBIAN),
    "linked-settings": Layout("move_behind_link $DATA/pg_ident.conf $NODE/ident"),
    "own-files": Layout("own_files"),
    "linked-log": Layout("own_files; move_behind_link $DATA/messages $NODE/messages"),
    "tablespace": Layout("volume $NODE/space bare", "tablespace"),
    "all-apart": Layout(
        "configuration_elsewhere; move_behind_link $WAL $NODE/log; volume $NODE/log; volume $DATA", "tablespace", DEBIAN
    ),
    "shared-wal": Layout("move_behind_link $WAL $NODE/log; mkdir $WAL/archive; chown postgres $WAL/archive", refusal="not a part of the WAL"),
    "wal-of-another-version": Layout("move_behind_link $WAL $NODE/log; pg mkdir $WAL/14", refusal="14 is not a part of the WAL"),
    "configuration-missing": Layout(parameters=DEBIAN, refusal="Could not read /mnt/node/etc/postgresql.conf"),
    "dangling-wal": Layout("move_behind_link $WAL $NODE/log; mv $NODE/log $NODE/gone", refusal="leads nowhere"),
    "wal-inside": Layout("move_behind_link $WAL $DATA/log", refusal="leads back into"),
    "wal-link-lost": Layout("rm -r $DATA; mkdir $DATA.old; ln -s /log $DATA.old/pg_wal.link", refusal="WAL belongs elsewhere"),
    "shared-tablespace": Layout("pg mkdir $NODE/space/PG_9.0_1", "tablespace", refusal="Two versions share"),
    "tablespace-with-lost-found": Layout("volume $NODE/space", "tablespace", refusal="not a part of the tablespace"),
    "wrong-owner": Layout("chown root $DATA/base", refusal="does not belong to postgres"),
    "only-configuration": Layout("echo \"data_directory = '/srv'\" >>$DATA/postgresql.conf", refusal="has the data in /srv"),
    "other-files": Layout("rm -r $DATA/*; touch $DATA/letter", refusal="letter exists, but PostgreSQL's files do not"),
}  # fmt: skip
REDIS = SHARED | {
    "other-names": Layout("other_names"),
    "password": Layout(variant="password"),
    "include": Layout("echo include /mnt/more.conf >>$CONFIG", refusal="includes other files"),
    "relative-directory": Layout("echo dir ./ >>$CONFIG", refusal="not an absolute path"),
}
GALERA = SHARED | {
    "logs-elsewhere": Layout("logs_elsewhere"),
    "relay-log-inside": Layout("echo relay_log=$DATA/relay >>$CONFIG"),
    "relay-log-elsewhere": Layout("echo relay_log=$NODE/logs/relay >>$CONFIG", refusal="relay_log puts files elsewhere"),
    "other-files": Layout("rm -r $DATA/*; mkdir $DATA/mysql", refusal="mysql exists, but ibdata1 does not"),
    "transfer-by-dump": Layout("echo wsrep_sst_method=mysqldump >>$CONFIG", refusal="needs a server that has data"),
    "logs-inside": Layout("mkdir $DATA/redo; echo innodb_log_group_home_dir=redo >>$CONFIG", refusal="own directory inside"),
    "undo-elsewhere": Layout("echo loose-innodb-undo-directory=/undo >>$CONFIG", refusal="innodb_undo_directory"),
    "option-of-resource": Layout(parameters="additional_parameters=--aria-log-dir-path=/aria", refusal="aria_log_dir_path"),
    "table-elsewhere": Layout("touch $DATA/shop/far.isl", refusal="a table in another directory"),
}  # fmt: skip

_PGSQL = (
    "pgdata=/mnt/node/data tmpdir=/mnt/node/tmp pgctl={prefix}/bin/pg_ctl master_ip=127.0.0.2 pghost=127.0.0.2"
    " pgdb=template1"
)
_REDIS = "config=/mnt/node/redis.conf rundir=/mnt socket_name=own.sock client_bin={prefix}/bin/redis-cli"
_GALERA = "config=/mnt/node/my.cnf datadir=/mnt/node/data socket=/mnt/run/own.sock client_binary=mariadb"
RECIPES = {
    "rebuild-postgresql": Recipe("postgresql", "pgsql", Means.COPY, _PGSQL, POSTGRESQL),
    "rebuild-redis": Recipe("redis", "redis", Means.COPY, _REDIS, REDIS),
    "rebuild-galera": Recipe("galera", "galera", Means.COPY, _GALERA, GALERA),
}
# The scripts are killed only with the first server.
SERVERS = {
    "rebuild-postgresql": ("postgresql", "postgresql=9.6", "postgresql=18"),
    "rebuild-redis": ("redis", "redis-server=6.2"),
    "rebuild-galera": ("mariadb",),
}
