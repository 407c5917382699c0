"""A repair of replicated data is withheld from a copy that runs, that is the newest, or that is gone."""

import pytest

from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.recipe_values import recipe_values
from ha_report.diagnosis.advice.recipes import steps_to_rejoin
from ha_report.diagnosis.advice.repair_by_hand import steps_for_data, unlock_last_primary
from ha_report.history.operations.folded_failures import failures
from ha_report.history.settings.folds import nodes_in_standby
from ha_report.knowledge.actions import Means, Verb
from ha_report.results.step import Rejoin, commands_in, lines_of
from tests.copies.lost_replica import BROKEN, LOST
from tests.copies.replicated_clusters import CRASH, STARTS, cluster
from tests.diagnosis.causes.two_nodes import paths
from tests.plan.standbys import LOCK, postgresql
from tests.support.timed_logs import logs
from tests.vendors.vendor_clusters import result, sudo

OVERWRITTEN = sudo(700, "root", "/usr/bin/pg_basebackup -h node02 -D /srv/db")
SEGMENT = "000000010000000000000003"


def crashed(*later):
    return cluster("pgsql", "Stopped Unpromoted", BROKEN, [*LOST, *CRASH, *later], "pgdata=/srv/db")


def advised(folder, files, function, *arguments):
    with logs(folder, files) as data:
        return "\n".join(lines_of(tuple(function(data, "db", *arguments))))


@pytest.mark.parametrize("unlock", [advice.unlock_postgresql, unlock_last_primary])
@pytest.mark.parametrize(
    ("files", "is_unlocked"),
    [
        (crashed(), True),
        (crashed() | {"node01/paths.txt": [paths(f"{LOCK} -rw-r--r-- root")]}, True),
        (crashed() | {"node01/paths.txt": [paths(LOCK)]}, False),
        (crashed(OVERWRITTEN), False),
        (postgresql("Stopped Unpromoted", "LATEST STREAMING|SYNC", [*STARTS, *CRASH]), False),
    ],
    ids=["may be locked", "locked", "no lock", "erased", "a standby takes over"],
)
def test_the_last_primary_is_unlocked_only_if_it_is_to_go_on_with_its_data(tmp_path, unlock, files, is_unlocked):
    assert (f"$ rm {LOCK}" in advised(tmp_path, files, unlock, "node01")) is is_unlocked


@pytest.mark.parametrize(("lock", "is_kept"), [(f"{LOCK} -rw-r--r-- root", True), (LOCK, False)])
def test_nobody_is_told_to_leave_a_lock_that_is_gone(tmp_path, lock, is_kept):
    files = postgresql("Stopped Unpromoted", "LATEST STREAMING|SYNC", [*STARTS, *CRASH]) | {
        "node01/paths.txt": [paths(lock)]
    }
    assert (f"Leave {LOCK}" in advised(tmp_path, files, unlock_last_primary, "node01")) is is_kept


@pytest.mark.parametrize(
    ("files", "node", "is_rebuilt"),
    [
        (postgresql(), "node01", True),
        (postgresql(), "node02", False),
        (postgresql("Unpromoted Promoted", "STREAMING|SYNC LATEST", []), "node01", False),
        (crashed(), "node01", False),
        (crashed(OVERWRITTEN), "node02", False),
    ],
    ids=["replaced", "promoted", "following", "only current copy", "only copy left"],
)
def test_a_server_gets_a_fresh_copy_only_if_a_better_one_exists(tmp_path, files, node, is_rebuilt):
    text = advised(tmp_path, files, advice.rebuild_replica, node)
    assert ("-X stream" in text or "copy the data with pg_basebackup" in text) is is_rebuilt


@pytest.mark.parametrize("function", [advice.replace_redis_data, advice.unlock_postgresql])
@pytest.mark.parametrize(("role", "has_steps"), [("Stopped", True), ("Unpromoted", False)])
def test_the_files_of_a_running_server_are_left_alone(tmp_path, function, role, has_steps):
    agent = "redis" if function is advice.replace_redis_data else "pgsql"
    assert bool(advised(tmp_path, cluster(agent, f"{role} Promoted"), function, "node01")) is has_steps


@pytest.mark.parametrize(("node", "has_steps"), [("node01", True), ("node02", False)])
def test_a_promoted_mysql_server_is_not_rebuilt(tmp_path, node, has_steps):
    assert (
        bool(advised(tmp_path, cluster("mysql", "Stopped Promoted"), advice.rebuild_mysql_replica, node)) is has_steps
    )


@pytest.mark.parametrize(
    ("roles", "later", "recovers"),
    [
        ("Stopped Stopped", [], True),
        ("Stopped Promoted", [result(700, "promote", "db", "node02")], False),
        (
            "Stopped Stopped",
            [
                result(700, "promote", "db", "node02"),
                result(800, "demote", "db", "node02"),
                result(802, "stop", "db", "node02"),
            ],
            False,
        ),
        ("Unpromoted Stopped", [result(700, "start", "db")], False),
    ],
)
def test_a_crashed_primary_recovers_only_if_it_is_stopped_and_was_not_replaced(tmp_path, roles, later, recovers):
    files = cluster("pgsqlms", roles, log=[*STARTS, *CRASH, *later], parameters="pgdata=/srv/db")
    assert ("--single" in advised(tmp_path, files, advice.recover_crashed_primary, "node01")) is recovers


FAILURE = result(600, "monitor", "db", outcome="error")


@pytest.mark.parametrize(
    ("agent", "log", "has_steps"),
    [
        ("pgsql", [*STARTS, FAILURE], True),
        ("redis", [*STARTS, FAILURE], False),
        ("pgsql", [*STARTS[:2], FAILURE], False),
        ("pgsql", [*STARTS[:2], result(20, "promote", "db", "node02"), FAILURE], False),
        ("pgsql", [*STARTS, result(30, "demote", "db"), FAILURE], False),
        ("pgsql", [FAILURE, result(602, "demote", "db")], True),
        ("pgsql", [FAILURE, result(601, "notify", "db"), result(602, "demote", "db")], True),
        ("pgsql", [FAILURE, result(602, "demote", "db", "node02")], False),
        ("pgsql", [result(600, "monitor", "db", outcome="promoted (failed)")], True),
    ],
)
def test_only_a_postgresql_server_that_failed_as_the_primary_has_steps_for_its_data(tmp_path, agent, log, has_steps):
    with logs(tmp_path, cluster(agent, "Stopped Stopped", log=[*log, result(604, "stop", "db")])) as data:
        assert bool([*steps_for_data(data, failures(data)[0])]) is has_steps


@pytest.mark.parametrize(
    ("roles", "account", "parameters", "change"),
    [
        ("Stopped Stopped", "check", "check_user=check", "set check_user root"),
        ("Stopped Stopped", "check", "", "$a MYSQL_USERNAME=root"),
        ("Stopped Stopped", "root", "check_user=other", None),
        ("Promoted Stopped", "check", "check_user=check", None),
    ],
)
def test_the_galera_agent_borrows_root_only_while_no_server_runs(tmp_path, roles, account, parameters, change):
    files = cluster("galera", roles, parameters=parameters)
    text = advised(tmp_path, files, advice.alter_galera_account, account, "/etc/default/clustercheck", "ACCOUNT UNLOCK")
    assert [each for each in ("set check_user root", "$a MYSQL_USERNAME=root") if each in text] == (
        [change] if change else []
    )


@pytest.mark.parametrize(
    ("holder", "status", "is_copied"),
    [("node02", "-rw------- postgres", True), ("node02", "", False), ("node01", "-rw------- postgres", False)],
)
def test_a_segment_is_fetched_only_from_another_node_that_has_it(tmp_path, holder, status, is_copied):
    files = cluster("pgsql", "Unpromoted Promoted", parameters='restore_command="cp /srv/wal/%f %p"')
    files[f"{holder}/paths.txt"] = [paths(f"/srv/wal/{SEGMENT} {status}")]
    assert ("tar -C /srv/wal" in advised(tmp_path, files, advice.catch_up_from_archive, "node01", SEGMENT)) is is_copied


@pytest.mark.parametrize(
    ("role", "starts", "ends_standby"), [("Stopped", False, False), ("OFFLINE", True, False), ("standby", False, True)]
)
def test_a_recipe_starts_or_releases_only_a_node_that_needs_it(tmp_path, role, starts, ends_standby):
    with logs(tmp_path, postgresql(f"{role} Promoted")) as data:
        commands = [*commands_in(steps_to_rejoin(data, Rejoin("db", "node01", Means.COPY)))]
        assert "node02" not in nodes_in_standby(data)
    assert any(each.action.verb is Verb.START_NODE for each in commands) is starts
    assert any(each.text == "crm node online node01" for each in commands) is ends_standby


@pytest.mark.parametrize(
    ("agent", "parameters", "is_mariadb"),
    [
        ("mariadb", "", True),
        ("mysql", "", False),
        ("mysql", "binary=/usr/bin/mariadbd-safe", True),
        ("galera", "binary=/usr/bin/mariadbd-safe", False),
    ],
)
def test_the_commands_of_mariadb_are_not_given_to_another_server(tmp_path, agent, parameters, is_mariadb):
    with logs(tmp_path, cluster(agent, "Stopped Promoted", parameters=parameters)) as data:
        assert ("is_mariadb" in recipe_values(data, Rejoin("db", "node01", Means.COPY), agent, "node02")) is is_mariadb


@pytest.mark.parametrize(
    ("files", "advice_given"),
    [
        (crashed(), "node01 has the only current data"),
        (crashed(OVERWRITTEN), "Keep the older data on node02."),
        (postgresql(), "Leave node02 promoted"),
    ],
    ids=["only current copy", "erased", "replaced"],
)
def test_the_copy_to_keep_is_the_newest_that_still_exists(tmp_path, files, advice_given):
    assert advice_given in advised(tmp_path, files, advice.keep_newest_data)


@pytest.mark.parametrize(
    ("files", "is_current"), [(crashed(), True), (cluster("pgsql", "Stopped Stopped", log=[*STARTS, *CRASH]), False)]
)
def test_only_the_only_current_copy_is_unlocked_without_a_warning_of_lost_changes(tmp_path, files, is_current):
    assert ("changes are lost" in advised(tmp_path, files, unlock_last_primary, "node01")) is not is_current


@pytest.mark.parametrize(
    ("agent", "roles", "is_unlocked", "is_copied"),
    [
        ("pgsql", "Stopped Stopped", True, False),
        ("pgsql", "Stopped Promoted", False, True),
        ("pgsqlms", "Stopped Stopped", False, False),
        ("pgsqlms", "Stopped Promoted", False, False),
    ],
)
def test_a_failed_primary_of_pgsql_goes_on_unless_it_was_replaced(tmp_path, agent, roles, is_unlocked, is_copied):
    takeover = [result(700, "promote", "db", "node02")] if "Promoted" in roles else []
    with logs(tmp_path, cluster(agent, roles, log=[*STARTS, *CRASH, *takeover], parameters="pgdata=/srv/db")) as data:
        text = "\n".join(lines_of(tuple(steps_for_data(data, failures(data)[0]))))
    assert (f"$ rm {LOCK}" in text, "-X stream" in text) == (is_unlocked, is_copied)


@pytest.mark.parametrize(("version", "verb"), [("2.1.5", Verb.BAN), ("1.1.9", Verb.SET_NODE_ATTRIBUTE)])
def test_a_copy_is_held_by_a_standby_only_where_there_is_no_ban(tmp_path, version, verb):
    files = postgresql()
    files["crm_mon.txt"] = [row.replace("2.1.5", version) for row in files["crm_mon.txt"]]
    with logs(tmp_path, files) as data:
        verbs = {each.action.verb for each in commands_in(steps_to_rejoin(data, Rejoin("db", "node01", Means.COPY)))}
    assert verbs & {Verb.BAN, Verb.SET_NODE_ATTRIBUTE} == {verb}


@pytest.mark.parametrize(("slot", "nodes"), [("node01", [("node02",)]), ("node-01", [])])
def test_a_slot_is_created_only_on_the_primary_and_with_a_valid_name(tmp_path, slot, nodes):
    with logs(tmp_path, postgresql()) as data:
        assert [each.nodes for each in advice.create_postgresql_slot(data, "db", slot)] == nodes
