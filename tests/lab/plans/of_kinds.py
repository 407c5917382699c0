"""The stale promotions of `kinds`: a copy that lacks acknowledged rows becomes the primary."""

import time
from functools import partial
from pathlib import Path

from tests.lab.plans.cluster import Cluster, until
from tests.lab.plans.scenario import Deed, Scenario, Site, everywhere, nothing
from tests.lab.truth.lab import LabBroke, read

ROWS = Path(__file__).with_name("rows.sh")
STALE_ROWS = 15
REDIS = "redis-cli --no-auth-warning -a Rd5pw2025"
IS_REDIS_PRIMARY = f"{REDIS} role | grep -qx master"
PG_DATA = "/dbfp/pgdata/data"


def acknowledged(cluster: Cluster) -> set[int]:
    return {int(line.split()[1]) for line in read(cluster.folder / "writes").splitlines() if line.endswith(" ok")}


def client_writes(cluster: Cluster) -> bool:
    now = time.time()
    return until(lambda: max(acknowledged(cluster)) > now, 10)


def rows_on(cluster: Cluster, node: str, kind: str, source: str) -> set[int]:
    output = cluster.attempt("exec", node, "sh", "-c", ROWS.read_text(), ROWS.name, kind, source).output
    return {int(line) for line in output.splitlines() if line.isdigit()}


def rows_missing(kind: str, sources: tuple[str, ...], cluster: Cluster) -> set[int]:
    missing = acknowledged(cluster)
    for source in sources:
        for node in cluster.nodes:
            if missing:
                missing -= rows_on(cluster, node, kind, source)
    return missing


def write_on(cluster: Cluster) -> None:
    wanted = len(acknowledged(cluster)) + STALE_ROWS
    if not until(lambda: len(acknowledged(cluster)) >= wanted):
        raise LabBroke("the client cannot write")


def standby(cluster: Cluster, node: str, server: str) -> None:
    cluster.on(node, f"crm_standby --node {node} --update on")
    cluster.wait_for(node, f"! pidof {server}")


def galera(cluster: Cluster) -> None:
    """A bootstrap is forced from the node that left first."""
    standby(cluster, "node03", "mariadbd")
    write_on(cluster)
    for node in ("node02", "node01"):
        standby(cluster, node, "mariadbd")
    cluster.settle()
    cluster.on("node03", "crm_standby --node node03 --delete")
    cluster.settle()
    for name, value in (("galera-bootstrap", "true"), ("master-galera", 100)):
        cluster.on("node03", f"crm_attribute --node node03 --lifetime reboot --name {name} --update {value}")
    cluster.wait_for("node03", "mysql -e 'select count(*) from app.beat'")
    cluster.settle()


def redis(cluster: Cluster) -> None:
    """The replicas cannot log in any more, and then the primary goes to standby."""
    [primary] = cluster.having(IS_REDIS_PRIMARY)
    for node in cluster.nodes:
        if node != primary:
            cluster.on(node, f"{REDIS} config set masterauth outdated; {REDIS} client kill type master")
    write_on(cluster)
    standby(cluster, primary, "redis-server")
    if not until(lambda: cluster.having(IS_REDIS_PRIMARY)):
        raise LabBroke("no replica was promoted")


def pgsql(cluster: Cluster) -> None:
    """The primary rejects its standby, and later that one is declared to be up to date."""
    reject = f"sed -i '/^host replication repuser/s/scram-sha-256/reject/' {PG_DATA}/pg_hba.conf"
    drop = "-c 'select pg_reload_conf(), pg_sleep(1)' -c 'select pg_terminate_backend(pid) from pg_stat_replication'"
    cluster.on("node01", f"{reject}; psql -U postgres {drop}")
    write_on(cluster)
    standby(cluster, "node01", "postgres")
    cluster.settle()
    cluster.on("node02", "crm_attribute --node node02 --lifetime forever --name pgsql-data-status --update LATEST")
    cluster.wait_for("node02", "psql -U app -Atc 'select pg_is_in_recovery()' | grep -qx f")
    cluster.settle()


def stale_promotion(kind: str, promote: Deed, repair: Deed = nothing) -> Scenario:
    def stage(cluster: Cluster) -> None:
        promote(cluster)
        if not rows_missing(kind, ("live",), cluster):
            raise LabBroke("the new primary lacks no row")

    site = Site("kinds", lambda cluster: cluster.lab("up", kind))
    return Scenario(f"stale-{kind}", site, stage, client_writes, repair, partial(rows_missing, kind, ("live", "disk")))


SCENARIOS = (
    stale_promotion("redis", redis, everywhere(f"! pidof redis-server || {REDIS} config set masterauth Rd5pw2025")),
    stale_promotion("pgsql", pgsql),
    stale_promotion("galera", galera),
)
