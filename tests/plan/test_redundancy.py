"""A plan goes on until each copy of replicated data follows its primary.  tests/lab/plans runs the commands."""

import subprocess

import pytest

from ha_report.commands.status_scope import may_overwrite_copy
from ha_report.copies.lock_files import is_locked
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.recipes import steps_to_rejoin
from ha_report.knowledge.actions import Means
from ha_report.knowledge.recipes import RECIPE_FILES, recipe_for
from ha_report.plan.lock_files import with_primaries_unlocked, without_locked_starts
from ha_report.results.finding import Finding
from ha_report.results.step import Outcome, Rejoin, Step, Transition, commands_in, lines_of
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, output
from tests.diagnosis.advice.safe_commands import harms_in, has_unmarked_gap
from tests.lab.plans.of_recipes import SITES
from tests.plan.standbys import LAYOUT, LOCK, TAKEOVER, assert_in_order, postgresql
from tests.support.timed_logs import line, logs
from tests.vendors.vendor_clusters import result

LOCKED = ["# ha-report: paths", f"-rw-r-----\tuid=0(root)\tgid=0(root)\t1\t1\t0\t-\t{LOCK}"]
SECOND_CRASH = [result(900, "monitor", "db", "node02", outcome="not running"), result(904, "stop", "db", "node02")]
PROMOTED = "crm_resource() { echo 'resource db-clone is running on: node02 Master'; }"
ALLOWS_REWIND = ["# ha-report: databases", "==> db postgresql", "allows_rewind true", "result answered"]


def both_locked():
    files = postgresql("Stopped Stopped", log=[*TAKEOVER, *SECOND_CRASH])
    return files | {"node01/paths.txt": LOCKED, "node02/paths.txt": LOCKED}


def recipe(folder, files, means=Means.REWIND):
    with logs(folder, files) as data:
        return steps_to_rejoin(data, Rejoin("db", "node01", means))


def test_a_former_primary_is_held_saved_copied_unlocked_and_checked(tmp_path):
    text = output(tmp_path, postgresql() | {"node01/database_layout.txt": LAYOUT}, "show")
    preparing = "To restore redundancy", "--ban --node node01", "pg_is_in_recovery", "df -h /srv '/the log'"
    copying = "mv '/the log'/*", "/srv/db /srv/db.old", "'--waldir=/the log'", "cp -at /srv/db"
    assert_in_order(text, *preparing, *copying, f"rm -f {LOCK}", "--clear --node node01", "pg_stat_replication")


def test_of_two_locked_copies_the_current_one_is_unlocked_and_the_other_rebuilt(tmp_path):
    text = output(tmp_path, both_locked(), "show")
    assert_in_order(text, "so that node02 can be the primary", f"$ rm {LOCK}", "pg_basebackup -h node02", f"-f {LOCK}")
    assert text.count(f"$ rm {LOCK}") == 1


def test_a_plan_that_starts_the_last_primary_unlocks_only_that(tmp_path):
    with logs(tmp_path, both_locked()) as data:
        *_, unlocking, last = with_primaries_unlocked(data, (advice.clean_up_step(advice.cleanup(data, "db", None)),))
        starts = [Step("", outcome=Outcome("", (Transition("start", "db", (node,)),))) for node in ("node01", "node02")]
        steps = without_locked_starts(data, (*starts, unlocking, *starts))
        assert [bool(step.outcome) for step in steps] == [False, False, False, False, True]
    assert last.is_clean_up


@pytest.mark.parametrize(
    ("layout", "answer", "program"),
    [
        ([*LAYOUT, "logs_hints yes"], ALLOWS_REWIND, "pg_rewind"),
        (LAYOUT, ALLOWS_REWIND, "pg_basebackup"),
        ([*LAYOUT, "logs_hints yes"], ALLOWS_REWIND[:2], "pg_basebackup"),
        ([*LAYOUT, "logs_hints yes", "link pg_tblspc/7 /space"], ALLOWS_REWIND, "pg_basebackup"),
    ],
)
def test_a_rewind_is_chosen_only_if_its_requirements_are_known_to_hold(tmp_path, layout, answer, program):
    steps = recipe(tmp_path, postgresql() | {"node01/database_layout.txt": layout, "node02/databases.txt": answer})
    words = {word for step in steps for command in step.commands for word in command.text.split()}
    assert words & {"pg_rewind", "pg_basebackup"} == {program}
    assert list(harms_in(steps)) == []


@pytest.mark.parametrize(
    ("roles", "states", "is_rebuilt"),
    [
        ("Unpromoted Promoted", "STARTUP|ASYNC LATEST", True),
        ("Unpromoted Promoted", "CATCHUP|ASYNC LATEST", False),
        ("Unpromoted Promoted", "STREAMING|SYNC LATEST", False),
        ("Promoted Unpromoted", "LATEST DISCONNECT", False),
        ("Stopped Unpromoted", "LATEST DISCONNECT", False),
        ("Stopped Stopped", "LATEST LATEST", False),
        ("Stopped Promoted Promoted", "DISCONNECT LATEST LATEST", False),
    ],
)
def test_a_copy_is_replaced_only_if_it_does_not_follow_the_one_primary(tmp_path, roles, states, is_rebuilt):
    assert bool(recipe(tmp_path, postgresql(roles, states, log=()))) is is_rebuilt


def test_a_former_primary_that_is_off_is_held_before_it_is_started(tmp_path):
    text = " ".join(lines_of(recipe(tmp_path, postgresql("OFFLINE Promoted"))))
    assert_in_order(text, "--ban --node node01", "Switch node01 on", "pg_basebackup", LOCK)


@pytest.mark.parametrize(("roles", "is_copied"), [("Stopped Promoted", True), ("Stopped Stopped", False)])
def test_a_damaged_member_of_galera_gets_a_transfer_only_while_another_serves(tmp_path, roles, is_copied):
    damage = line(600, "galera(db)[8]: ERROR: Unable to detect last known write sequence number")
    files = cluster("galera", roles, log=[damage, result(601, "start", "db", outcome="error")])
    text = output(tmp_path, files, "show")
    assert ("/var/lib/mysql.old" in text, "blocks writes" in text) == (is_copied, is_copied)


@pytest.mark.parametrize("agent", sorted(RECIPE_FILES.keys() - {"drbd"}))
def test_a_recipe_is_valid_shell_and_commented_out_unless_the_lab_runs_it(tmp_path, agent):
    steps = recipe(tmp_path, cluster(agent, "Stopped Promoted", parameters="datadir='/a b'"), Means.COPY)
    commands = list(commands_in(steps))
    script = "\n".join(command.text.removeprefix("# ") for command in commands)
    subprocess.run(["sh", "-n"], input=script, text=True, check=True)
    assert [*harms_in(steps), *filter(has_unmarked_gap, commands)] == []
    assert {each.text.startswith("# ") for each in commands if each.changes_machine} == {agent not in SITES}
    assert ("has not been tested" in steps[0].sentence) is (agent not in SITES)


@pytest.mark.parametrize(
    ("parameters", "parts"),
    [
        ("", ["If this shows MariaDB", "xtrabackup --backup", "--pid-file=/var/lib/mysql/mysqld.pid"]),
        ("binary=/usr/bin/mariadbd-safe pid=/run/db.pid", ["mariabackup --backup", "db_REPL_INFO", "/mysql/db.pid"]),
        (" ".join(f"replication_master_ssl_{kind}=/{kind}" for kind in ("ca", "cert", "key")), ['SSL_CA="/ca"']),
    ],
)
def test_the_copy_for_the_mysql_agent_follows_its_parameters(tmp_path, parameters, parts):
    steps = recipe(tmp_path, cluster("mysql", "Stopped Promoted", parameters=parameters), Means.COPY)
    assert all(step.commands for step in steps)
    assert_in_order(" ".join(lines_of(steps)), *parts)


def test_a_recipe_counts_as_tried_only_with_a_scenario_of_the_lab():
    assert {agent for agent in RECIPE_FILES if recipe_for(agent).is_tried} == set(SITES)


@pytest.mark.parametrize("is_collected", [True, False])
def test_the_old_and_the_new_copy_each_keep_their_own_log(tmp_path, is_collected):
    """pg_basebackup is imitated; all other commands that change the node are run."""
    data, log = tmp_path / "the data", tmp_path / "the log"
    for file in (data / "own.conf", log / "old segment"):
        file.parent.mkdir()
        file.touch()
    (data / "pg_wal").symlink_to(log)
    files = cluster("pgsql", "Stopped Promoted", parameters=f'pgdata="{data}" pgdba={log.owner()} tmpdir={tmp_path}')
    if is_collected:
        files["node01/database_layout.txt"] = [*LAYOUT[:2], f"directory {data}", f"link pg_wal {log}"]
    stand_ins = f"""runuser() {{ shift 3; "$@"; }}
    pg_basebackup() (
        cd '{data}'
        case $9 in --waldir=*) ln -s "${{9#*=}}" pg_wal ;; *) mkdir pg_wal ;; esac
        echo pg_basebackup >backup_label
        mkdir global
        touch global/pg_control 'pg_wal/new segment'
    )"""
    (tmp_path / "in").mkdir()
    changes = (each.text for each in commands_in(recipe(tmp_path / "in", files)) if each.changes_machine)
    subprocess.run(["sh", "-ec", "\n".join([PROMOTED, stand_ins, *changes])], check=True)
    assert (data / "pg_wal").resolve() == log
    assert (data / "own.conf").exists()
    assert (tmp_path / "the data.old/pg_wal.link").is_symlink() is is_collected
    assert [each.name for each in log.iterdir()] == ["new segment"]
    assert [each.name for each in (tmp_path / "the data.old/pg_wal").iterdir()] == ["old segment"]


def test_the_data_of_a_running_server_is_not_moved(tmp_path):
    data = tmp_path / "data"
    steps = recipe(
        tmp_path, cluster("pgsql", parameters=f"pgdata={data} pgdba={tmp_path.owner()}", roles="Stopped Promoted")
    )
    move = next(f"{PROMOTED}; {each.text}" for each in commands_in(steps) if each.changes_machine)
    data.mkdir()
    (tmp_path / "postgres").symlink_to("/bin/sh")
    with subprocess.Popen([tmp_path / "postgres"], stdin=subprocess.PIPE) as server:
        (data / "postmaster.pid").write_text(f"{server.pid}\n{data}\n")
        assert subprocess.run(["sh", "-c", move], check=False).returncode
        assert not data.with_suffix(".old").exists()
    subprocess.run(["sh", "-c", move], check=True)
    assert data.with_suffix(".old").exists()


@pytest.mark.parametrize(
    ("ending", "collected", "expected"),
    [(CRASH, [], True), (CRASH, ["locked no"], False), (CRASH[1:], [], None), (CRASH[1:], ["locked yes"], True)],
)
def test_a_crashed_primary_counts_as_locked_unless_the_collector_saw_otherwise(tmp_path, ending, collected, expected):
    files = postgresql("Stopped Stopped", "LATEST DISCONNECT", [*STARTS, *ending])
    with logs(tmp_path, files | {"node01/database_layout.txt": [*LAYOUT, *collected]}) as data:
        assert is_locked(data, "db", "node01") is expected


@pytest.mark.parametrize(
    ("agent", "roles", "needs_logs"),
    [
        ("redis", "Unpromoted Promoted", False),
        ("redis", "Promoted Promoted", True),
        ("galera", "Promoted Promoted", False),
        ("galera", "Unpromoted Promoted", True),
    ],
)
def test_an_instance_that_runs_may_still_have_to_rejoin(tmp_path, agent, roles, needs_logs):
    with logs(tmp_path, cluster(agent, roles)) as data:
        finding = Finding(steps=(advice.clean_up_step(advice.cleanup(data, "db", None)),))
        assert may_overwrite_copy(data, [finding]) is needs_logs


def test_the_check_that_finds_a_server_dead_is_no_error_to_correct(tmp_path):
    log = []
    for second in (1700, 1750):
        log += [
            result(second, "start", "db"),
            line(second + 20, "pgsql(db)[8]: ERROR: command failed: runuser postgres -c cd /srv/db; kill -s 0 77"),
            result(second + 20, "monitor", "db", outcome="not running"),
            result(second + 22, "stop", "db"),
        ]
    own_log = ["==> /var/log/postgresql/db.log", "2026-11-23 00:28:35 LOG: received promote request"]
    files = postgresql("Stopped Stopped", log=()) | {"node01/messages": log, "node01/service_logs.txt": own_log}
    text = output(tmp_path, files, "show", "--all")
    assert "of each start" in text
    assert "correct the error" not in text
