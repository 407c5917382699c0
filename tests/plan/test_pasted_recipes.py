"""A recipe is pasted whole, so each line runs even if one before it has failed.  The databases' tools are imitated."""

import subprocess

import pytest

from ha_report.diagnosis.advice.recipe_values import RecipeValues
from ha_report.diagnosis.advice.recipes import filled_recipe
from ha_report.knowledge.actions import Means
from ha_report.knowledge.recipes import recipe_for
from ha_report.results.step import commands_in
from tests.copies.replicated_clusters import cluster
from tests.support.timed_logs import logs

STAND_INS = """
runuser() { shift 3; "$@"; }
pgrep() { return 1; }
psql() { :; }
chown() { :; }
crm_resource() { case $* in *--clear*) touch released ;; esac; }
begin_backup() { [ -z "$(ls 'the data')" ] && echo pg_basebackup >'the data/backup_label'; }
replace() { echo new >'the data/rows.rdb'; }
pg_basebackup() { begin_backup && replace && mkdir 'the data/global' && touch 'the data/global/pg_control'; }
pg_rewind() { replace; echo primary >'the data/own.conf'; }
ssh() { :; }
mbstream() { replace; echo 0-1-7 >'the data/xtrabackup_binlog_info'; }
mariabackup() { :; }
mariadbd() { :; }
mysql() { echo "$*" >statements; }
sleep() { command sleep 0.01; }
"""
FAULTS = {
    "no room": "df() { echo disk 9 8 1; }",
    "still running": "pgrep() { :; }",
    "no pgrep": "pgrep() { return 127; }",
    "cannot save": "cp() { false; }; mv() { false; }; mktemp() { false; }",
}
TRIED = [("pgsql", Means.COPY), ("pgsql", Means.REWIND), ("redis", Means.COPY), ("galera", Means.COPY)]


def paste(folder, agent, means, fault=""):
    """Run all that changes something, with the alternatives, and return the data directory."""
    directory = folder / "the data"
    directory.mkdir()
    for file in (directory / "rows.rdb", directory / "own.conf", directory / "backup_label", folder / "lock"):
        file.write_text("old\n" * 1000)
    values = {"resource": "db", "node": "node01", "primary": "node02", "connection": "host=node02"}
    values |= {"directory": str(directory), "parent": str(folder), "lock": "lock", "pgdba": folder.owner()}
    values |= {"has_directory": "yes", "is_mariadb": "yes"}
    (folder / "in").mkdir()
    with logs(folder / "in", cluster(agent, "Stopped Promoted")) as data:
        steps = filled_recipe(data, recipe_for(agent), means, RecipeValues(values))
    changes = [each.text.removeprefix("# ") for each in commands_in(steps) if each.effect != "reads"]
    subprocess.run(["sh", "-c", "\n".join([STAND_INS, fault, *changes])], cwd=folder, check=False, timeout=60)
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
def test_mariadb_deletes_the_binary_logs_only_of_a_complete_copy(tmp_path, fault):
    paste(tmp_path, "mariadb", Means.COPY, fault)
    assert any("old" in file.read_text() for file in tmp_path.glob("the data*/rows.rdb"))
    assert (tmp_path / "statements").exists() is (fault == "")
