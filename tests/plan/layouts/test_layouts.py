"""In every layout and after every interruption, the standby is right, or the script has stopped and the old data is whole.

Statements between which no file changes count as one interruption.
"""

import re
from contextlib import ExitStack, closing
from functools import cache

import pytest

from ha_report.diagnosis.advice import databases, recover_crashed_primary, recreate_postgresql_slot
from ha_report.knowledge.toml_files import built_in_rows
from ha_report.results.step import commands_in
from tests.copies.replicated_clusters import cluster
from tests.diagnosis.advice.failed_clusters import failed
from tests.plan.layouts.matrix import RECIPES, SERVERS
from tests.plan.layouts.node import Node
from tests.reading.sources import write
from tests.support.cluster_data import data_of
from tests.support.sample import in_some_releases
from tests.support.timed_logs import logs

pytestmark = [pytest.mark.postgresql, pytest.mark.long]

REBUILD = "rebuild-postgresql"
IN_CI = {(REBUILD, name) for name in ("wal-volume", "debian", "own-files", "inner-volume")}
OBSTACLES = {
    "another node": ("stand_in uname 'echo node03'", "This script is for node01"),
    "no primary": (": >/mnt/located", "waiting for node02 to be promoted"),
    "no cluster": ("stand_in crm_resource false", "waiting for db to stop"),
    "instance running": ("echo 'resource db-clone is running on: node01' >>/mnt/located", "waiting for db to stop"),
    "no pgrep": ("stand_in pgrep 'exit 127'", "waiting for db to stop"),
    "no room": ("stand_in df 'echo disk 9 8 1'", "Make room"),
    "no df": ("stand_in df 'exit 127'", "Make room"),
    "no du": ("stand_in du 'exit 127'", "Could not measure"),
    "saving inside": ('sed -i "s|^saved_in=.*|saved_in=$DATA|" /mnt/pasted', "cannot be saved inside"),
}
# Each leaves only a part of its work.
HALF_DONE = {
    "cp": '/bin/cp "$@"; find /mnt/node/*.part -type f -size +4k -delete',
    "pg_basebackup": 'case $* in *tar*) exec {prefix}/bin/pg_basebackup "$@" ;; esac; {prefix}/bin/pg_basebackup -n "$@"; find /mnt/node/data/new* /mnt/node/space -type f -size +8k -delete',
}


def cases(*, refused, first_server_only=False, in_ci=IN_CI, one_in=3):
    for script, recipe in RECIPES.items():
        for server in SERVERS[script][: 1 if first_server_only else None]:
            for name, layout in recipe.layouts.items():
                if bool(layout.refusal) == refused:
                    is_in_ci = server == "postgresql" and (script, name) in in_ci
                    marks = () if is_in_ci else in_some_releases(f"{script} {server} {name}", "layout", one_in)
                    yield pytest.param(script, server, name, marks=marks)


@pytest.fixture(scope="module")
def nodes():
    with ExitStack() as stack:
        yield cache(lambda *arguments: stack.enter_context(closing(Node(*arguments))))


@pytest.fixture
def staged(nodes, tmp_path):
    def stage(script, server=None, name="plain", parameters=""):
        recipe = RECIPES[script]
        layout = recipe.layouts[name]
        node = nodes(recipe.kind, server or SERVERS[script][0], layout.variant)
        parameters = f"{recipe.parameters.format(prefix=node.prefix)} {layout.parameters} {parameters}"
        node.install_scripts(tmp_path, recipe.agent, recipe.means, parameters)
        node.do(f"start_primary; reset; {layout.code}")
        if not layout.refusal:
            node.do("note_old_data")
        return node

    return stage


def assert_rebuilt(node):
    node.do("has_old_data_saved; test ! -e $NODE/banned; test ! -e $NODE/tmp/PGSQL.lock")
    node.do("has_same_layout; has_own_settings; check_standby")


def assert_refused(node, words):
    before = node.do("impatient; fingerprint")
    done = node.attempt("sh /mnt/pasted")
    assert (done.returncode, words in done.stdout) == (1, True), done.stdout
    assert node.do("fingerprint") == before


@pytest.mark.parametrize(("script", "server", "layout"), [*cases(refused=False)])
def test_the_standby_is_right_and_keeps_its_layout(staged, script, server, layout):
    node = staged(script, server, layout)
    node.do("sh /mnt/pasted")
    assert_rebuilt(node)


@pytest.mark.parametrize(("script", "server", "layout"), [*cases(refused=True, first_server_only=True)])
def test_an_untested_layout_is_named_and_nothing_changes(staged, script, server, layout):
    assert_refused(staged(script, server, layout), RECIPES[script].layouts[layout].refusal)


@pytest.mark.parametrize(
    ("script", "server", "layout"), [*cases(refused=False, first_server_only=True, in_ci=(), one_in=8)]
)
def test_a_script_can_be_killed_at_each_statement_and_run_again(staged, script, server, layout):
    """Statements between which no file changes are one case."""
    node = staged(script, server, layout)
    statements = node.statements_after_changes()
    assert len(statements) > 5
    for statement in statements:
        node.do(f"reset; {RECIPES[script].layouts[layout].code}\nnote_old_data")
        print("killing at", statement, "of", statements[-1])  # noqa: T201 - shown if the test fails
        node.kill_at(statement)
        node.do("has_old_data_saved || has_old_data_in_place")
        if node.holds("test ! -e $NODE/banned || { test -d $NODE/tmp && test ! -e $NODE/tmp/PGSQL.lock; }"):
            node.do("check_standby")
        node.do("sh /mnt/script")
        assert_rebuilt(node)


@pytest.mark.parametrize(
    ("script", "program"),
    [
        (REBUILD, "pg_basebackup"),
        pytest.param(REBUILD, "cp", marks=pytest.mark.sweeps),
    ],
)
def test_a_script_can_be_run_again_after_a_program_was_killed_halfway(staged, script, program):
    node = staged(script, name="tablespace" if program != "pg_basebackup" else "plain")
    half = HALF_DONE[program].format(prefix=node.prefix)
    node.do(f'stand_in {program} "$(cat)"', f"{half}; touch /dev/shm/half; exec sleep 600")
    node.do(f"sed 's|^{program}=.*|{program}={program}|' /mnt/script >/mnt/doomed; kill_when_half_done /mnt/doomed")
    node.do(f"rm /mnt/bin/{program}; test -e $NODE/banned; test -e $NODE/tmp/PGSQL.lock; sh /mnt/script")
    assert_rebuilt(node)
    assert node.do("ls -d $DATA.*") == "/mnt/node/data.old\n"


@pytest.mark.parametrize("obstacle", OBSTACLES)
@pytest.mark.parametrize(
    "script", [pytest.param(each, marks=() if each == REBUILD else pytest.mark.sweeps) for each in RECIPES]
)
def test_after_a_failed_check_nothing_has_changed(staged, script, obstacle):
    node, (code, words) = staged(script), OBSTACLES[obstacle]
    node.do(code)
    assert_refused(node, words)


@pytest.mark.sweeps
@pytest.mark.parametrize("script", RECIPES)
def test_a_second_run_leaves_a_running_standby_alone(staged, script):
    node = staged(script)
    node.do("sh /mnt/script")
    said = node.do(
        "stop_own() { :; }; check_standby; impatient; sh /mnt/script || true; . /dev/stdin; stop_own", node.functions
    )
    assert "is using /mnt/node/data" in said
    node.do("has_old_data_saved; test ! -e $NODE/banned; test ! -e $DATA.old.2")


@pytest.mark.sweeps
@pytest.mark.parametrize("script", RECIPES)
def test_two_runs_exclude_each_other(staged, script):
    assert "Another script is still at work" in staged(script).do("! flock $NODE sh /mnt/script")


@pytest.mark.sweeps
@pytest.mark.parametrize("script", RECIPES)
def test_the_old_data_can_go_elsewhere_and_replaces_no_earlier_copy(staged, script):
    node = staged(script)
    node.do('mkdir -p "$NODE/far away/data.old"; echo earlier >"$NODE/far away/data.old/file"')
    node.do("sed -i \"s|^saved_in=.*|saved_in='$NODE/far away'|\" /mnt/script; sh /mnt/script; check_standby")
    assert node.do('is_old_data "$NODE/far away/data.old.2"; cat "$NODE/far away/data.old/"*') == "earlier\n"


def test_a_primary_whose_data_would_not_fit_is_not_copied(staged):
    node = staged(REBUILD)
    node.do("install -o postgres /dev/null /mnt/primary/data/sparse; truncate -s 200M /mnt/primary/data/sparse")
    try:
        node.do("stand_in df 'echo disk 200000 100000 100000'")
        assert_refused(node, "The data of node02 needs 2")
    finally:
        node.do("rm /mnt/primary/data/sparse")


@pytest.mark.sweeps
@pytest.mark.parametrize("script", ["rebuild-redis", "rebuild-galera"])
@pytest.mark.parametrize(
    ("size_kb", "words"), [("", "set copy_kb"), ("2G", "set copy_kb"), ("999999999999", "Make room")]
)
def test_a_copy_that_is_not_known_to_fit_is_not_begun(staged, script, size_kb, words):
    node = staged(script)
    node.do(f"sed -i 's/^copy_kb=.*/copy_kb={size_kb}/' /mnt/pasted")
    assert_refused(node, words)


@pytest.mark.sweeps
def test_data_on_which_a_server_has_run_since_an_interruption_is_saved_too(staged):
    node = staged(REBUILD)
    node.do("sh /mnt/script; check_standby; ln -s $DATA.old $DATA.rebuilding; echo new >$DATA/work; sh /mnt/script")
    assert node.do("has_old_data_saved; cat $DATA.old.2/work") == "new\n"


@pytest.mark.sweeps
@pytest.mark.parametrize("erasure", ["rm -r $DATA", "rm -r $DATA/*"])
def test_a_standby_without_data_gets_a_copy(staged, erasure):
    staged(REBUILD).do(f"{erasure}; sh /mnt/script; check_standby")


@pytest.mark.sweeps
def test_a_primary_that_rejects_the_copy_costs_no_data(staged):
    node = staged(REBUILD)
    node.do("sed -i 's/user=postgres/user=nobody/' /mnt/pasted")
    assert_refused(node, 'role "nobody" does not exist')


@pytest.mark.parametrize(
    "server", [pytest.param(each, marks=pytest.mark.sweeps if "=" in each else ()) for each in SERVERS[REBUILD]]
)
@pytest.mark.parametrize("layout", ["plain", pytest.param("tablespace", marks=pytest.mark.sweeps)])
def test_a_directory_that_the_primary_cannot_read_costs_no_data(staged, server, layout):
    node = staged(REBUILD, server, layout)
    node.do("mkdir -m 700 /mnt/primary/data/lost+found")
    assert_refused(node, 'could not open directory "./lost+found"')


@pytest.mark.sweeps
def test_a_primary_with_only_one_free_sender_costs_no_data(staged):
    node = staged(REBUILD)
    node.do("stop_primary; echo max_wal_senders=1 >>/mnt/primary/data/postgresql.conf; run_primary")
    assert_refused(node, "max_wal_senders")


@pytest.mark.sweeps
def test_the_copy_logs_in_with_the_options_of_the_resource(staged):
    node = staged(REBUILD, parameters="repuser=copier primary_conninfo_opt=passfile=/mnt/node/tmp/pass")
    node.do("""sql 127.0.0.2 "CREATE ROLE copier LOGIN REPLICATION PASSWORD 'word'"
        sed -i '1i host replication copier 127.0.0.0/8 md5' /mnt/primary/data/pg_hba.conf
        sql 127.0.0.2 'SELECT pg_reload_conf()'
        echo '*:*:*:copier:word' | pg tee $NODE/tmp/pass; chmod 600 $NODE/tmp/pass; sh /mnt/script""")
    assert_rebuilt(node)


@pytest.mark.sweeps
def test_the_copy_logs_in_with_a_password_that_is_on_no_command_line(staged):
    node = staged(REBUILD, parameters="repuser=copier primary_conninfo_opt=password=Zq8xv41k")
    printed = node.do("""sql 127.0.0.2 "CREATE ROLE copier LOGIN REPLICATION PASSWORD 'Zq8xv41k'"
        sed -i '1i host replication copier 127.0.0.0/8 md5' /mnt/primary/data/pg_hba.conf
        sql 127.0.0.2 'SELECT pg_reload_conf()'; sh /mnt/script 2>&1""")
    assert "user=copier" in printed
    assert "Zq8xv41k" not in printed
    assert_rebuilt(node)


@pytest.mark.sweeps
@pytest.mark.parametrize("server", SERVERS["rebuild-redis"])
def test_saving_the_data_of_redis_fails_without_its_password(staged, server):
    node = staged("rebuild-redis", server, "password")
    saving = databases.REDIS_SAVE.fill(client_bin="redis-cli", rundir="/mnt", socket_name="primary.sock").text
    refused = node.attempt(saving)
    assert (refused.returncode, "NOAUTH" in refused.stdout) == (1, True)
    node.do(f"rm -f /mnt/primary/dump.rdb; REDISCLI_AUTH='two words' {saving}; test -s /mnt/primary/dump.rdb")


@pytest.mark.parametrize("layout", [pytest.param("plain", marks=pytest.mark.sweeps), "debian"])
def test_a_crashed_primary_is_recovered_without_a_server(staged, tmp_path, layout):
    node = staged(REBUILD, name=layout)
    options = "start_opts=--config_file=/mnt/node/etc/postgresql.conf" if layout == "debian" else ""
    crashed = failed("ocf:heartbeat:pgsqlms", "stop", "", f"bindir={node.prefix}/bin pgdata=/mnt/node/data {options}")
    with data_of(write(tmp_path / "in", crashed("FAILED elm", "Slave oak"))) as data:
        [recovery] = (
            each for each in commands_in(recover_crashed_primary(data, "app", "elm")) if each.effect == "destroys"
        )
    node.do(
        "cd /; rm $DATA/standby.signal; start_own; sql 127.0.0.1 'CREATE DATABASE postgres TEMPLATE template1'; stop_own"
    )
    state = "$PREFIX/bin/pg_controldata $DATA | grep 'cluster state'"
    assert "in production" in node.do(state)
    assert node.do(f"cd /; {recovery.text}; {state}").endswith(" shut down\n")
    assert node.do("cd /; start_own; sql 127.0.0.1 'TABLE orders'; stop_own") == "-1\n"


@pytest.mark.sweeps
def test_logs_of_the_same_name_in_two_directories_are_both_saved(staged):
    node = staged("rebuild-galera", name="logs-elsewhere")
    node.do("echo earlier >$DATA/bin.000001; touch $NODE/logs/bin.state; sh /mnt/script")
    node.do("cmp /mnt/old/bin.000001 $DATA.old/bin.000001; grep -x earlier $DATA.old/bin.000001.*")
    assert node.do("ls $NODE/logs") == "other.log\n"


@pytest.mark.sweeps
def test_an_invalidated_slot_is_diagnosed_in_the_servers_words_and_cured(staged, tmp_path):
    node = staged(REBUILD, "postgresql=18")
    node.do("invalidate_slot; sh /mnt/script; start_standby -c primary_slot_name=db")
    log = node.do("eventually grep slot /mnt/own.log; grep -m 1 -o 'FATAL.*slot.*' /mnt/own.log")
    row = built_in_rows("agents/postgresql_replication.toml")["postgresql-slot-invalidated"]
    slot = re.search(row["regex"], log)["slot"]
    (tmp_path / "in").mkdir()
    parameters = RECIPES[REBUILD].parameters.format(prefix=node.prefix)
    with logs(tmp_path / "in", cluster("pgsql", "Unpromoted Promoted", parameters=parameters)) as data:
        for command in next(recreate_postgresql_slot(data, "db", slot)).commands:
            node.do(command.text)
    node.do("sh /mnt/wait; stop_own")
