"""A copy is restored from another, or kept waiting for it, only if that one is known to be ahead."""

import pytest

from ha_report.copies.bootstrap import awaited_nodes
from ha_report.copies.data_warnings import DataRisk, data_warnings
from ha_report.copies.directories import data_directory, erasure_of
from ha_report.copies.lock_files import is_lock_removed, is_locked
from ha_report.copies.setbacks import setbacks_of
from ha_report.copies.sources import awaited_primary, is_following, source_for, successor
from ha_report.copies.takeover import competes_after_loss
from ha_report.diagnosis.findings.newer_copies import newer_copy_findings
from ha_report.results.step import commands_in
from tests.copies.lost_replica import BROKEN, FOLLOWING, HEALTHY, LOST, SYNC
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, data_status
from tests.support.timed_logs import line, logs
from tests.vendors.vendor_clusters import result, sudo

STOP = [result(600, "demote", "db"), result(602, "stop", "db")]
SWITCH = [*STOP, result(700, "promote", "db", "node02")]
LOCK = "/var/lib/pgsql/tmp/PGSQL.lock"


def pgsql(roles, states, log=(), parameters=""):
    return cluster("pgsql", roles, {"db-data-status": states}, log, parameters)


def paths(*rows):
    return {"node01/paths.txt": ["# ha-report: paths", *rows]}


@pytest.mark.parametrize(
    ("files", "sources"),
    [
        (cluster("pgsql", attributes=BROKEN), [None, "node01"]),
        (cluster("pgsql", "Promoted Promoted Stopped"), [None, None, None]),
        (cluster("galera", "Promoted Promoted Stopped"), [None, None, "node01"]),
        (cluster("Stateful"), [None, None]),
        (pgsql("Stopped Unpromoted", "LATEST DISCONNECT"), [None, "node01"]),
        (pgsql("Stopped Unpromoted", f"LATEST {SYNC}"), ["node02", None]),
        (pgsql("Stopped Unpromoted", "LATEST STREAMING|ASYNC"), [None, None]),
        (pgsql("Unpromoted Unpromoted", f"LATEST {SYNC}"), [None, None]),
        (pgsql("Stopped Unpromoted", f"DISCONNECT {SYNC}"), [None, None]),
        (pgsql("Stopped Unpromoted Unpromoted", f"LATEST {SYNC} {SYNC}"), [None, None, None]),
    ],
)
def test_a_node_has_a_source_only_if_it_is_clear_which_copy_goes_on(tmp_path, files, sources):
    with logs(tmp_path, files) as data:
        assert [source_for(data, "db", node.name) for node in data.nodes] == sources


@pytest.mark.parametrize(
    ("scores", "constraint", "log", "node"),
    [
        ({"master-db": "1000 100"}, "", [], "node02"),
        ({"master-db": "1000 -INFINITY"}, "", [], None),
        ({"master-web": "1000 -INFINITY"}, "", [], "node02"),
        ({}, "location keep-off db-clone role=Promoted -inf: node02", [], None),
        ({}, "location keep-off db-clone role=Promoted -inf: node01", [], "node02"),
        ({}, "location keep-off web -inf: node02", [], "node02"),
        ({}, "", [result(1790, "promote", "db", "node02", "error")], None),
    ],
)
def test_a_standby_that_may_not_be_promoted_is_no_successor(tmp_path, scores, constraint, log, node):
    files = cluster("pgsql", "Stopped Unpromoted", HEALTHY | scores, [*FOLLOWING, *CRASH, *log])
    files["cib.txt"] += ["primitive web ocf:heartbeat:nginx", constraint]
    with logs(tmp_path, files) as data:
        assert successor(data, "db") == node


@pytest.mark.parametrize(
    ("agent", "roles", "stopped", "awaited"),
    [
        ("redis", "Stopped Stopped", 100, "node01"),
        ("redis", "Stopped Stopped", 590, None),
        ("redis", "Stopped Stopped", 700, None),
        ("redis", "Stopped Unpromoted", 100, None),
        ("redis", "Promoted Stopped", 100, None),
        ("pgsql", "Stopped Stopped", 100, None),
        ("galera", "Stopped Stopped", 100, None),
    ],
)
def test_a_replica_waits_for_the_last_primary_only_if_it_was_left_behind(tmp_path, agent, roles, stopped, awaited):
    log = [*STARTS, result(stopped, "stop", "db", "node02"), *(STOP if roles.startswith("Stopped") else ())]
    with logs(tmp_path, cluster(agent, roles, log=log)) as data:
        assert [awaited_primary(data, "db", node) for node in ("node01", "node02")] == [None, awaited]


@pytest.mark.parametrize(
    ("role", "state", "follows"),
    [
        ("Unpromoted", SYNC, True),
        ("Unpromoted", "CATCHUP|ASYNC", True),
        ("Unpromoted", "STARTUP|ASYNC", False),
        ("Unpromoted", "DISCONNECT", False),
        ("Stopped", SYNC, False),
    ],
)
def test_a_standby_follows_only_while_it_runs_and_receives_changes(tmp_path, role, state, follows):
    with logs(tmp_path, pgsql(f"Promoted {role}", f"LATEST {state}")) as data:
        assert is_following(data, "db", "node02") is follows


@pytest.mark.parametrize(
    ("state", "mode", "competes"),
    [
        ("STREAMING|ASYNC", "async", True),
        ("STREAMING|ASYNC", "sync", False),
        ("DISCONNECT", "async", False),
        ("", "async", False),
    ],
)
def test_only_a_streaming_standby_of_an_asynchronous_cluster_competes_to_take_over(tmp_path, state, mode, competes):
    with logs(tmp_path, pgsql("Promoted Unpromoted", f"LATEST {state}", parameters=f"rep_mode={mode}")) as data:
        assert competes_after_loss(data, "db", "node02") is competes


@pytest.mark.parametrize(
    ("roles", "attributes", "awaited"),
    [
        ("Unpromoted Unpromoted Stopped", {"db-last-committed": "7"}, ["node03"]),
        ("Unpromoted Unpromoted Stopped", {"db-last-committed": "7 7 7"}, []),
        ("Unpromoted Unpromoted Stopped", {"db-last-committed": "7", "db-bootstrap": "true"}, []),
        ("Unpromoted Unpromoted Stopped", {}, []),
        ("Promoted Unpromoted Stopped", {"db-last-committed": "7"}, []),
    ],
)
def test_galera_waits_only_for_stopped_members_that_have_not_reported(tmp_path, roles, attributes, awaited):
    members = "wsrep_cluster_address=gcomm://node01,node02,node03,arbiter"
    with logs(tmp_path, cluster("galera", roles, attributes, parameters=members)) as data:
        assert awaited_nodes(data, "db") == awaited


@pytest.mark.parametrize(
    ("agent", "roles", "later", "files", "locked", "is_removed"),
    [
        ("pgsql", "Stopped Unpromoted", CRASH, {}, True, False),
        ("pgsql", "Stopped Promoted", SWITCH, {}, True, False),
        ("pgsql", "Stopped Unpromoted", STOP, {}, None, False),
        (
            "pgsql",
            "Stopped Promoted",
            [*SWITCH, result(800, "start", "db"), result(900, "stop", "db")],
            {},
            None,
            False,
        ),
        ("pgsql", "Stopped Unpromoted", CRASH, paths(f"missing\t{LOCK}"), False, True),
        ("pgsql", "Promoted Unpromoted", [], paths(f"missing\t{LOCK}"), False, False),
        ("pgsql", "Promoted Unpromoted", [], {}, False, False),
        ("pgsqlms", "Stopped Unpromoted", CRASH, {}, False, False),
    ],
)
def test_only_a_primary_that_crashed_or_was_replaced_is_locked(
    tmp_path, agent, roles, later, files, locked, is_removed
):
    with logs(tmp_path, cluster(agent, roles, log=[*STARTS, *later]) | files) as data:
        assert (is_locked(data, "db", "node01"), is_lock_removed(data, "db", "node01")) == (locked, is_removed)


@pytest.mark.parametrize(
    ("roles", "states", "is_lost"),
    [
        ("Stopped Unpromoted", "LATEST DISCONNECT", True),
        ("Stopped Unpromoted", f"LATEST {SYNC}", False),
        ("Stopped Unpromoted Unpromoted", f"LATEST DISCONNECT {SYNC}", False),
        ("Stopped Promoted", "DISCONNECT LATEST", False),
        ("Promoted Unpromoted", "LATEST DISCONNECT", False),
    ],
)
def test_a_missing_directory_loses_the_current_data_only_if_no_other_copy_has_it(tmp_path, roles, states, is_lost):
    with logs(tmp_path, pgsql(roles, states, parameters="pgdata=/srv/db") | paths("missing\t/srv/db")) as data:
        assert [(each.kind, each.time_us) for each in data_warnings(data)] == [(DataRisk.ERASED, None)] * is_lost


@pytest.mark.parametrize(
    ("second", "node", "is_erased"), [(700, "node01", True), (5, "node01", False), (700, "node02", False)]
)
def test_only_a_rebuild_on_the_node_since_its_last_run_overwrites_its_copy(tmp_path, second, node, is_erased):
    rebuild = sudo(second, "root", "/usr/bin/pg_basebackup -D /srv/db").replace("node01", node)
    with logs(
        tmp_path, pgsql("Stopped Unpromoted", "LATEST DISCONNECT", [*LOST, *CRASH, rebuild], "pgdata=/srv/db")
    ) as data:
        assert bool(erasure_of(data, "db", "node01")) is is_erased


@pytest.mark.parametrize(("setting", "directory"), [("dir /srv/kv/", "/srv/kv"), ("dir ./", None), ("port 6379", None)])
def test_the_directory_of_redis_is_known_only_by_an_absolute_path(tmp_path, setting, directory):
    files = {"node01/service_config.txt": ["# ha-report: service-config", "==> /etc/redis/redis.conf", setting]}
    with logs(tmp_path, cluster("redis") | files) as data:
        assert data_directory(data, "db", "node01") == directory


@pytest.mark.parametrize("still_serves", [True, False])
def test_a_newer_copy_is_told_to_rejoin_only_while_the_older_one_serves(tmp_path, still_serves):
    later = [] if still_serves else [result(900, "demote", "db", "node02"), result(902, "stop", "db", "node02")]
    roles = "standby Promoted" if still_serves else "standby Stopped"
    away = [result(100, "stop", "db", "node02"), result(690, "start", "db", "node02")]
    with logs(tmp_path, cluster("redis", roles, log=[*STARTS, *away, *SWITCH, *later])) as data:
        [finding] = newer_copy_findings(data)
    commands = [command.text for command in commands_in(finding.steps)]
    assert commands[0].startswith("cp -aL ")
    assert any("node online node01" in command for command in commands) is still_serves


@pytest.mark.parametrize(
    ("log", "is_setback"),
    [
        ([*LOST, *SWITCH], True),
        ([*LOST, *SWITCH, data_status(650, "DISCONNECT", SYNC)], False),
        ([*FOLLOWING, *SWITCH, data_status(650, SYNC, "DISCONNECT")], False),
        ([*LOST, *STOP, result(690, "start", "db"), result(700, "promote", "db")], False),
    ],
)
def test_a_promotion_loses_writes_only_if_the_copy_missed_some(tmp_path, log, is_setback):
    roles = "Stopped Promoted" if SWITCH[-1] in log else "Promoted Unpromoted"
    with logs(tmp_path, cluster("pgsql", roles, log=log)) as data:
        assert [setback.holders for setback in setbacks_of(data, "db")] == [("node01",)] * is_setback


@pytest.mark.parametrize(
    ("outcome", "is_setback"), [("DB saved on disk", False), ("Error trying to save the DB, can't exit.", True)]
)
def test_a_final_snapshot_of_redis_counts_only_if_it_was_written(tmp_path, outcome, is_setback):
    said = {
        0: "Ready to accept connections",
        599: "Saving the final RDB snapshot before exiting.",
        599.5: outcome,
        609: "Server initialized",
    }
    files = cluster("redis", log=[*STARTS, *CRASH, result(610, "start", "db"), result(612, "promote", "db")])
    files["redis.log"] = [line(second, f"redis-server[7]: {text}") for second, text in said.items()]
    with logs(tmp_path, files) as data:
        assert bool(setbacks_of(data, "db")) is is_setback
