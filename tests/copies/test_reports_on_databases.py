"""The reports on replicated databases agree with each bundle's truth.md."""

import pytest

from tests.support.all_cases import case_parameter
from tests.support.outputs import full_screen, screen

pytestmark = pytest.mark.bulk

# A bundle, words that its report must have, and words that it must not.
STATES = [
    ("galera-node-inconsistent", "Impact galera is promoted on node02", "Impact galera is promoted on node01"),
    ("galera-rsync-removed", "s around 13:37:45", "for at most 2 s"),
    (
        "galera-waits-for-node-in-standby",
        "Interrupted on request: galera-clone, twice, for 66 s to 70 s",
        "Interrupted: galera",
    ),
    ("pgsql-healthy-import", "Nothing is down", "/pgarch/arc1/0"),
    ("pgsql-healthy-vacuum", "No failure is listed", "No replica to take over"),
    ("pgsql-max-connections-differ", "promotion of pgsql was still under way on node02", "Check the promotion scores"),
    ("pgsql-monitor-denied-on-both", "pg_hba.conf refuses the agent's login", "still recovering from a crash"),
    ("pgsql-replication-password-expired", "No replica to take over", "Down now"),
    (
        "redis-commands-renamed",
        "start of redis was still under way on node01, node02 and node03",
        "Check the promotion scores",
    ),
    ("redis-commands-renamed", "stops redis on node01, node02 and node03", "stops redis on node03"),
    (
        "redis-replicaof-on-primary",
        "Was down: redis-clone, for 23 s to 36 s",
        "recorded no failure",
    ),  # a client measured 32 s
]
CAUSES = [
    ("galera-rsync-removed", "needs rsync, which is missing on node02", "mysqld.log, gives the reason"),
    ("galera-sst-port-taken", "port 4444 is already in use by python3", "lsblk"),
    ("pgsql-crash-with-stale-standby", "repuser has expired on node01", "-X stream"),
    (
        "pgsql-monitor-denied-on-primary",
        "13:32:02 /dbfp/pgdata/data/pg_hba.conf was modified",
        "were changed on node01 13:",
    ),
    (
        "pgsql-slot-missing-then-backend-killed",
        "node02: one of its processes was killed by signal 9",
        "says: replication slot",
    ),
    ("redis-acl-denies-monitor", "access rules (ACL) deny commands", "as the agent does"),
    ("redis-commands-renamed", "after /etc/redis/redis.conf changed", "rename-command"),
    (
        "redis-primary-shut-down-by-hand",
        "stopped from outside the cluster",
        "monitor on node02: the server was not running when",
    ),
    ("redis-script-loops", "failed its monitor, as a long-running script blocked the server", "found no reason"),
]
STEPS = [
    ("galera-monitor-user-locked", "ALTER USER `clustercheck`@localhost ACCOUNT UNLOCK", "/etc/sysconfig/clustercheck"),
    ("galera-redo-log-moved", "put each node's own file back", "none is marked as safe"),
    ("pgsql-killed-after-promotion", "lock=/var/lib/pgsql/tmp/PGSQL.lock", "says: /bin/cp"),
    ("pgsql-monitor-denied-on-both", "rm /var/lib/pgsql/tmp/PGSQL.lock", "$ pg_controldata"),
    ("pgsql-monitor-denied-on-primary", "host=192.168.100.51 port=5432 user=repuser", "do not rebuild it"),
    (
        "pgsql-slot-missing-then-backend-killed",
        "Once the primary is back, check that node01 follows it",
        "/base/16386/",
    ),
]


def each_database(rows):
    parameters = [case_parameter(f"databases/{name}", *words) for name, *words in rows]
    return pytest.mark.parametrize(("case", "true", "false"), parameters, indirect=["case"])


def check(text, true, false):
    assert true in text
    assert false not in text


@each_database(STATES)
def test_the_state_and_the_downtime_are_those_that_a_client_saw(case, true, false):
    check(full_screen(case), true, false)


@each_database(CAUSES)
def test_the_cause_is_what_was_done(case, true, false):
    check(full_screen(case), true, false)


@each_database(STEPS)
def test_the_steps_fit_the_cause(case, true, false):
    check(full_screen(case), true, false)


@each_database(
    [
        ("redis-wrong-masterauth", "rejects the replica's login", "recorded no failure"),
        ("pgsql-password-expired-own-log-directory", "repuser has expired on node01", "recorded no failure"),
    ]
)
def test_a_broken_replication_leads_although_no_operation_failed(case, true, false):
    check(screen(case), true, false)
