"""A recipe is pasted whole, so each line runs even if one before it has failed.  The databases' tools are imitated."""

import os
import subprocess

import pytest

from ha_report.diagnosis.advice.recipe_values import RecipeValues, flags
from ha_report.diagnosis.advice.recipes import filled_recipe
from ha_report.knowledge.actions import Means
from ha_report.knowledge.recipes import recipe_for
from ha_report.results.step import commands_in
from tests.copies.replicated_clusters import cluster
from tests.support.timed_logs import logs

STAND_INS = """
runuser() { shift 3; "$@"; }
pgrep() { return 1; }
cd() { :; }
timeout() { [ "$1" != -k ] || shift 2; shift; "$@"; }
psql() { :; }
chown() { :; }
role=Promoted
crm_resource() { case $* in *--clear*) touch released ;; *--locate) echo "on: node02 $role" ;; *) echo "$4" ;; esac; }
crm_attribute() { echo '10.0.0.2|log.1|4'; }
begin_backup() { [ -z "$(ls 'the data')" ] && echo pg_basebackup >'the data/backup_label'; }
replace() { echo new >'the data/rows.rdb'; }
pg_basebackup() { begin_backup && replace && mkdir 'the data/global' && touch 'the data/global/pg_control'; }
pg_rewind() { replace; echo primary >'the data/own.conf'; }
ssh() { :; }
mbstream() { replace; printf 'log.3\\t99\\t0-1-7\\n' >'the data/xtrabackup_binlog_info'; }
mariabackup() { :; }
mariadbd() { :; }
mysql() { cat >statements; }
sleep() { command sleep 0.01; }
"""
FAULTS = {
    "no primary": "role=",
    "no room": "df() { echo disk 9 8 1; }",
    "still running": "pgrep() { :; }",
    "no pgrep": "pgrep() { return 127; }",
    "cannot save": "cp() { false; }; mv() { false; }; mktemp() { false; }",
}
TRIED = [("pgsql", Means.COPY), ("pgsql", Means.REWIND), ("redis", Means.COPY), ("galera", Means.COPY)]


def commands_of(folder, agent, means, **further):
    values = {"resource": "db", "node": "node01", "primary": "node02", "connection": "host=node02"}
    values |= {"directory": str(folder / "the data"), "parent": str(folder), "lock": "lock", "pgdba": folder.owner()}
    values |= {"has_directory": "yes", "clone": "db-clone", "promoted_pattern": ": node02 Promoted"}
    values |= {"server": "mariadbd", "backup_tool": "mariabackup", "stream_tool": "mbstream", "pid_name": "pid"}
    values |= flags(uses_gtid=agent == "mariadb")
    (folder / "in").mkdir(exist_ok=True)
    with logs(folder / "in", cluster(agent, "Stopped Promoted")) as data:
        return [*commands_in(filled_recipe(data, recipe_for(agent), means, RecipeValues(values | further)))]


def run(folder, *lines):
    script = "\n".join([STAND_INS, *lines])
    return subprocess.run(["sh", "-c", script], cwd=folder, check=False, timeout=60, capture_output=True, text=True)


def paste(folder, agent, means, fault="", **further):
    """Run all that changes something, with the alternatives, and return the data directory."""
    directory = folder / "the data"
    if not directory.exists():
        directory.mkdir()
        for name in ("copied", "rows.rdb", "own.conf", "backup_label", "../lock"):
            (directory / name).write_text("old\n" * 1000)
        os.utime(directory / "copied", (0, 0))
    changes = (each for each in commands_of(folder, agent, means, **further) if each.effect != "reads")
    run(folder, fault, *(each.text.removeprefix("# ") for each in changes))
    return directory


@pytest.mark.parametrize(("agent", "means"), TRIED)
def test_a_copy_rejoins_once_its_old_data_is_kept(tmp_path, agent, means):
    paste(tmp_path, agent, means)
    [saved] = tmp_path.glob("the data.*/rows.rdb")
    assert "old" in saved.read_text()
    assert (tmp_path / "released").exists()


@pytest.mark.parametrize("fault", FAULTS)
@pytest.mark.parametrize(("agent", "means"), TRIED)
def test_after_a_failed_check_the_data_the_lock_and_the_ban_stay(tmp_path, agent, means, fault):
    directory = paste(tmp_path, agent, means, FAULTS[fault])
    assert "old" in (directory / "rows.rdb").read_text()
    assert (tmp_path / "lock").exists()
    assert not (tmp_path / "released").exists()


@pytest.mark.parametrize("means", [Means.COPY, Means.REWIND])
def test_half_a_copy_is_neither_unlocked_nor_started(tmp_path, means):
    paste(tmp_path, "pgsql", means, "pg_rewind() { false; }; pg_basebackup() { begin_backup; false; }")
    assert (tmp_path / "lock").exists()
    assert not (tmp_path / "released").exists()


@pytest.mark.parametrize("fault", ["", "pg_rewind() { false; }"])
def test_a_rewind_or_the_copy_in_its_place_keeps_the_settings_and_unlocks(tmp_path, fault):
    directory = paste(tmp_path, "pgsql", Means.REWIND, fault)
    assert "new" in (directory / "rows.rdb").read_text()
    assert "old" in (directory / "own.conf").read_text()
    assert not (tmp_path / "lock").exists()


@pytest.mark.parametrize("fault", ["", *FAULTS.values(), "mariabackup() { false; }", "mbstream() { :; }"])
@pytest.mark.parametrize(
    ("agent", "position"), [("mariadb", "pos = '0-1-7'"), ("mysql", "FILE='log.3', MASTER_LOG_POS=99")]
)
def test_only_a_complete_copy_of_mysql_gets_a_position_and_rejoins(tmp_path, agent, position, fault):
    paste(tmp_path, agent, Means.COPY, fault)
    assert any("old" in file.read_text() for file in tmp_path.glob("the data*/rows.rdb"))
    assert [position in file.read_text() for file in tmp_path.glob("statements")] == ([] if fault else [True])
    assert (tmp_path / "released").exists() is (fault == "")


@pytest.mark.parametrize(
    ("means", "remains", "values"),
    [(Means.COPY, ":", {}), (Means.REWIND, "begin_backup", {}), (Means.COPY, "begin_backup", {"is_unfinished": "yes"})],
)
def test_a_second_attempt_leaves_the_saved_data_where_it_is(tmp_path, means, remains, values):
    paste(tmp_path, "pgsql", means, f"pg_rewind() {{ false; }}; pg_basebackup() {{ {remains}; false; }}")
    directory = paste(tmp_path, "pgsql", means, **values)
    assert "old" in (tmp_path / "the data.old/rows.rdb").read_text()
    assert "old" in (directory / "own.conf").read_text()
    assert (tmp_path / "released").exists()


@pytest.mark.parametrize("agent", ["pgsql", "redis", "galera", "mysql"])
def test_each_wait_ends_with_one_line(tmp_path, agent):
    broken = "seq() { echo 1 2; }; timeout() { echo no >&2; echo socket >&2; }; pgrep() { echo 7; }"
    waits = [
        each for each in commands_of(tmp_path, agent, Means.COPY) if each.effect == "reads" and "sleep" in each.text
    ]
    results = [run(tmp_path, broken, each.text) for each in waits]
    assert [(each.returncode, each.stdout.count("\n"), each.stderr) for each in results] == [(1, 1, "")] * 3
    assert results[0].stdout.startswith("Timed out waiting for")
    assert results[0].stdout.endswith("no socket\n")


@pytest.mark.parametrize("fault", ["", FAULTS["no room"], "dd() { false; }", "mktemp() { false; }"])
def test_drbd_discards_nothing_without_an_image_of_each_disk(tmp_path, fault):
    tools = """mktemp() { echo .; }; blockdev() { echo 9; }; dd() { touch "${2#of=}"; }
    drbdadm() { case $1 in sh-ll-dev) echo /a/disk /b/disk ;; connect) ls _* >discarded ;; esac; }"""
    paste(tmp_path, "drbd", Means.REWIND, f"{tools}\n{fault}", drbd_resource="r0")
    assert [file.read_text() for file in tmp_path.glob("discarded")] == ([] if fault else ["_a_disk\n_b_disk\n"])


def test_the_remains_of_a_failed_rewind_are_neither_saved_nor_rewound_again(tmp_path):
    directory = paste(tmp_path, "pgsql", Means.REWIND, FAULTS["no primary"])
    (directory / "postmaster.opts").touch()
    [rewind] = (each.text for each in commands_of(tmp_path, "pgsql", Means.REWIND) if "pg_rewind" in each.text)
    run(tmp_path, "pg_rewind() { replace; echo once >>attempts; false; }", rewind, rewind)
    assert "old" in (tmp_path / "the data.old/rows.rdb").read_text()
    assert (tmp_path / "attempts").read_text() == "once\n"


def test_the_log_goes_back_behind_its_link_only_once(tmp_path):
    directory = paste(tmp_path, "pgsql", Means.COPY)
    commands = commands_of(tmp_path, "pgsql", Means.COPY, has_unknown_links="yes")
    [relink] = (each.text for each in commands if "realpath" in each.text)
    run(tmp_path, "mkdir log 'the data/pg_wal'; ln -s ../log 'the data.old/pg_wal'", relink, relink)
    assert (directory / "pg_wal").readlink().name == "log"


@pytest.mark.parametrize("agent", ["mariadb", "mysql"])
def test_no_option_file_can_send_the_reset_to_another_server(tmp_path, agent):
    paste(tmp_path, agent, Means.COPY, 'mysql() { echo "$@" >options; }')
    assert {"--host=localhost", "--protocol=socket"} <= set((tmp_path / "options").read_text().split())
