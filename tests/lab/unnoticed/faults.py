"""The faults, each with the words by which `status` must name it.  None has a repair: the plan has to end it."""

from typing import NamedTuple

from tests.lab.plans.cluster import Cluster
from tests.lab.plans.of_kinds import IS_REDIS_PRIMARY, PG_DATA, REDIS, client_writes
from tests.lab.plans.of_unitlab import SHOP_ANSWERS
from tests.lab.plans.scenario import Scenario, Site, clear_state, nothing

PSQL = "psql -U postgres -At"
LOCK = "/run/lock/shop-backup.lock"


class Fault(NamedTuple):
    scenario: Scenario
    patterns: tuple[str, ...]


def shop_up(cluster: Cluster) -> None:
    cluster.lab("up")
    cluster.lab("shop")


SHOP = Site("unitlab", shop_up, clear_state)
KINDS = {
    kind: Site("kinds", lambda cluster, kind=kind: cluster.lab("up", kind), nothing)
    for kind in ("pgsql", "redis", "galera")
}


def stop_in_maintenance(cluster: Cluster) -> None:
    cluster.on("node01", "crm_resource -r g_shop --meta -p maintenance -v true")
    cluster.settle()
    cluster.on("node01", "sudo systemctl stop shop")


def start_behind_backup(cluster: Cluster) -> None:
    cluster.on(
        "node01",
        f"""mkdir -p /etc/systemd/system/shop.service.d
        printf '[Service]\\nTimeoutStartSec=900\\nExecStartPre=+/usr/bin/flock {LOCK} true\\n' >/etc/systemd/system/shop.service.d/backup.conf
        systemctl daemon-reload
        crm_attribute --type op_defaults --name timeout --update 900s
        systemd-run --unit shop-backup flock {LOCK} sleep 3000""",
    )
    cluster.settle()
    cluster.on("node01", "systemctl kill --signal KILL shop")
    cluster.wait_for("node01", "systemctl show -p SubState shop | grep -q start-pre")


def suspend_wal_sender(cluster: Cluster) -> None:
    cluster.on("node01", "kill -STOP $(pgrep -u postgres -f walsender)")
    cluster.wait_for("node01", "[ $(pgrep -fc 'INSERT [w]aiting for') -ge 2 ]")


def raise_setting_on_primary(cluster: Cluster) -> None:
    cluster.on("node01", "crm_attribute --name maintenance-mode --update true")
    cluster.settle()
    cluster.on(
        "node01",
        f"""cd /; {PSQL} -c 'alter system set max_locks_per_transaction = 256'
        runuser -u postgres -- /usr/lib/postgresql/15/bin/pg_ctl -D {PG_DATA} -l /dev/null restart""",
    )
    cluster.wait_for("node02", f"{PSQL} -c 'select pg_is_wal_replay_paused()' | grep -qx t")
    cluster.on("node01", "crm_attribute --name maintenance-mode --delete")
    cluster.settle()


def standby_replays(cluster: Cluster) -> bool:
    is_recent = "select not pg_is_wal_replay_paused() and now() - pg_last_xact_replay_timestamp() < interval '10 s'"
    return client_writes(cluster) and cluster.holds("node02", f'{PSQL} -c "{is_recent}" | grep -qx t')


def fill_redis(cluster: Cluster) -> None:
    [primary] = cluster.having(IS_REDIS_PRIMARY)
    cluster.on(primary, f"{REDIS} config set maxmemory 8mb; {REDIS} setrange import 9000000 x")
    cluster.wait_for("ws", f"tail -n 1 {cluster.folder}/writes | grep -q failed")


FAULTS = (
    Fault(
        Scenario("stopped-in-maintenance", SHOP, stop_in_maintenance, SHOP_ANSWERS),
        (
            r"Down now: g_shop \(only ",
            r"shop on node01 is not running.*: g_shop is in maintenance",
            r"systemctl stop shop",
        ),
    ),
    Fault(
        Scenario("start-waits-for-lock", SHOP, start_behind_backup, SHOP_ANSWERS),
        (rf"start operation of shop .* lock on {LOCK}, which shop-backup.service holds",),
    ),
    Fault(
        Scenario("wal-sender-suspended", KINDS["pgsql"], suspend_wal_sender, client_writes),
        (r"failing its clients: pgsql on node01", r"Commits .* wait .*: its WAL sender \(pid \d+\) is suspended"),
    ),
    Fault(
        Scenario("replay-paused", KINDS["pgsql"], raise_setting_on_primary, standby_replays),
        (r"node02 has paused its replay: max_locks_per_transaction is 64 there, but 256 on the primary",),
    ),
    Fault(
        Scenario("redis-at-maxmemory", KINDS["redis"], fill_redis, client_writes),
        (r"failing its clients: redis on node0", r"refuses writes: it has reached maxmemory"),
    ),
)
