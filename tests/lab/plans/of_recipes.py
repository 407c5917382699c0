"""Replicas that do not come back by themselves.  No repair by hand stands in: the plan's commands must do it all."""

from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.lab.plans.cluster import Cluster, until
from tests.lab.plans.driver import Driver
from tests.lab.plans.of_kinds import IS_REDIS_PRIMARY, PG_DATA, REDIS, acknowledged, client_writes, rows_on, standby
from tests.lab.plans.scenario import Deed, Scenario, Site
from tests.lab.truth.lab import LabBroke

PSQL = "psql -U postgres -At"
IS_PG_PRIMARY = f"{PSQL} -c 'select pg_is_in_recovery()' | grep -qx f"
KILL_PG = f"server=$(head -n 1 {PG_DATA}/postmaster.pid); kill -KILL $server $(pgrep -P $server) || true"
KEEPS_LAYOUT = (
    f'[ "$(readlink {PG_DATA}/pg_wal)" = /dbfp/pgwal/pg_wal ] && grep -qx "# $(uname -n)" {PG_DATA}/pg_ident.conf'
    f" && [ $(stat -c %G {PG_DATA}) = postgres ]"
)
IS_WHOLE = {
    "pgsql": f"crm_mon -1A | grep -q HS:sync && {KEEPS_LAYOUT}",
    "redis": f"{REDIS} info replication | grep -qE 'master_link_status:up|connected_slaves:2'",
    "galera": "mysql -Ne 'show status' | grep -qx 'wsrep_cluster_size.3'",
}
HAS_FAILED = "crm_mon -1 | grep -q 'Failed Resource Actions'"


def is_whole(kind: str, cluster: Cluster) -> bool:
    code = f"{IS_WHOLE[kind]} && ! {HAS_FAILED} && ! cibadmin -Q | grep -q cli-ban"
    return cluster.having(code) == cluster.nodes and client_writes(cluster)


def rows_not_everywhere(kind: str, cluster: Cluster) -> set[int]:
    """A row that is only in a saved copy, or that a replica has not applied, counts as lost."""
    rows = acknowledged(cluster)
    client_writes(cluster)
    return {row for node in cluster.nodes for row in rows - rows_on(cluster, node, kind, "live")}


def site_of(kind: str) -> Site:
    def up(cluster: Cluster) -> None:
        cluster.lab("up", kind)
        if kind == "pgsql":
            for node in cluster.nodes:
                cluster.on(node, f"echo '# {node}' >>{PG_DATA}/pg_ident.conf")

    def reset(cluster: Cluster) -> None:
        if not is_whole(kind, cluster):
            raise LabBroke("the last plan has left the replication broken")

    return Site("kinds", up, reset)


def roles(cluster: Cluster, is_primary: str = IS_PG_PRIMARY) -> tuple[str, str]:
    """Return the primary and a replica."""
    [primary] = cluster.having(is_primary)
    return primary, cluster.member(but=primary)


def crash_with_unsent_changes(cluster: Cluster) -> tuple[str, str]:
    former, successor = roles(cluster)
    senders = "select pid from pg_stat_replication"
    write = "-c 'set synchronous_commit = local' -c 'create table unsent as select generate_series(1, 9000)'"
    cluster.on(former, f"kill -STOP $({PSQL} -c '{senders}'); {PSQL} {write}; {KILL_PG}")
    cluster.wait_for(successor, IS_PG_PRIMARY)
    until(lambda: client_writes(cluster))
    cluster.settle()
    return former, successor


def lock_removed(cluster: Cluster) -> None:
    """Somebody does what the agent's message says, and the former primary runs without following."""
    former, _ = crash_with_unsent_changes(cluster)
    cluster.on(former, "rm /var/lib/pgsql/tmp/PGSQL.lock; crm_resource --cleanup")
    cluster.wait_for(former, "[ $(grep -c 'forked off' /var/log/pg_log/*.log) -ge 10 ]")


def both_crashed(cluster: Cluster) -> None:
    """The database also has a tablespace."""
    for node in cluster.nodes:
        cluster.on(node, "install -d -o postgres /dbfp/space")
    create = """-c "create tablespace space location '/dbfp/space'" -c 'alter table beat set tablespace space'"""
    cluster.on(roles(cluster)[0], f"{PSQL} app {create}")
    _, successor = crash_with_unsent_changes(cluster)
    cluster.on(successor, KILL_PG)
    cluster.wait_for(successor, "! crm_mon -1 | grep -q Promoted")
    cluster.settle()


def copy_failed(cluster: Cluster) -> None:
    """Somebody has pasted a whole plan, but pg_basebackup failed."""
    crash_with_unsent_changes(cluster)
    with TemporaryDirectory() as folder:
        reader = Driver(cluster, SCENARIOS[0], "crm", Path(folder))
        for command in (each for step in reader.ask() for each in step["commands"]):
            if command["effect"] != "reads":
                text = command["command"].replace(" -X stream ", " -X broken ")
                cluster.attempt("exec", reader.machines_of(command)[0], "bash", "-c", text)
    if not cluster.having(f"test ! -e {PG_DATA}/PG_VERSION"):
        raise LabBroke("no data directory was emptied")
    cluster.settle()


def restart_by_hand(cluster: Cluster, setting: str, *nodes: str) -> None:
    restart = f"runuser -u postgres -- /usr/lib/postgresql/15/bin/pg_ctl -D {PG_DATA} -l /dev/null restart </dev/null"
    cluster.on("node01", "crm_attribute --name maintenance-mode --update true")
    cluster.settle()
    for node in nodes:
        cluster.on(node, f"cd /; {PSQL} -c 'alter system set {setting}'; {restart}")
    until(lambda: client_writes(cluster))
    cluster.on("node01", "crm_attribute --name maintenance-mode --delete")
    cluster.settle()


def setting_raised(cluster: Cluster) -> None:
    restart_by_hand(cluster, "max_locks_per_transaction = 256", roles(cluster)[0])


def damage(cluster: Cluster, node: str, server: str, code: str) -> None:
    standby(cluster, node, server)
    cluster.settle()
    cluster.on(node, f"{code}; crm_standby --node {node} --delete")
    cluster.wait_for(node, HAS_FAILED)
    cluster.settle()


def snapshot_damaged(cluster: Cluster) -> None:
    damage(cluster, roles(cluster, IS_REDIS_PRIMARY)[1], "redis-server", "truncate -s 60 /var/lib/redis/dump.rdb")


def redo_log_lost(cluster: Cluster) -> None:
    damage(cluster, "node03", "mariadbd", "rm /var/lib/mysql/ib_logfile0")


SITES = {kind: site_of(kind) for kind in IS_WHOLE}


def scenario(kind: str, name: str, stage: Deed, means: str) -> Scenario:
    answers, lost_rows = partial(is_whole, kind), partial(rows_not_everywhere, kind)
    return Scenario(f"recipe-{kind}-{name}", SITES[kind], stage, answers, lost_rows=lost_rows, needed_command=means)


# In this order, as each leaves its settings to the next.
SCENARIOS = (
    scenario("pgsql", "locked", crash_with_unsent_changes, "pg_basebackup"),
    scenario("pgsql", "diverged", lock_removed, "pg_basebackup"),
    scenario("pgsql", "setting", setting_raised, "--restart"),
    scenario("pgsql", "both-locked", both_crashed, "pg_basebackup"),
    scenario("pgsql", "copy-failed", copy_failed, "An earlier run has saved"),
    scenario("redis", "damaged", snapshot_damaged, "/var/lib/redis.old"),
    scenario("galera", "damaged", redo_log_lost, "/var/lib/mysql.old"),
)
