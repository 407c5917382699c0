"""A PostgreSQL cluster whose former primary is to become a standby."""

from tests.copies.replicated_clusters import CRASH, STARTS, cluster
from tests.vendors.vendor_clusters import result

LOCK = "/var/lib/pgsql/tmp/PGSQL.lock"
TAKEOVER = [*STARTS, *CRASH, result(606, "promote", "db", "node02")]
LAYOUT = ["# ha-report: database-layout", "==> db", "directory /srv/db", "version 15", "link pg_wal /the log"]


def postgresql(roles="Stopped Promoted", states="DISCONNECT LATEST", log=TAKEOVER):
    return cluster("pgsql", roles, {"db-data-status": states}, log, "pgdata=/srv/db")


def assert_in_order(text, *parts):
    for part in parts:
        assert part in text
        text = text.partition(part)[2]
