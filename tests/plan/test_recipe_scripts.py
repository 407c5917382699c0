"""The scripts of recipes can be read, need no other file, and take no code from a bundle.  tests/plan/layouts runs them."""

import subprocess
from importlib.resources import files

import pytest

from ha_report.diagnosis.advice.recipe_values import recipe_values
from ha_report.diagnosis.advice.recipes import filled_recipe
from ha_report.knowledge.actions import Means, Verb
from ha_report.knowledge.recipe_scripts import script_text
from ha_report.knowledge.recipes import RECIPE_FILES, recipe_for
from ha_report.knowledge.toml_files import DATA
from ha_report.masking.mask import Mask
from ha_report.results.step import Rejoin, commands_in, lines_of
from reports.findings.scripts import script_of
from tests.copies.replicated_clusters import cluster
from tests.diagnosis.advice.safe_commands import harms_in, has_unmarked_gap
from tests.lab.plans.of_recipes import SITES
from tests.plan.layouts.matrix import RECIPES
from tests.support.timed_logs import logs

TEMPLATES = sorted(path.stem for path in (DATA / "recipes/scripts").glob("*.sh"))
VALUES = {"node": "node01", "primary": "node02", "resource": "db", "clone": "db-clone", "directory": "/a", "lock": "/b"}
LAB = "pgctl=/usr/lib/postgresql/15/bin/pg_ctl pgdata=/dbfp/pgdata/data master_ip=192.168.100.51 repuser=repuser"
REJOIN = """crm_resource() { case $* in *--locate) echo "running on: $located" ;; *) echo "$@" >>done ;; esac; }
crm_attribute() { crm_resource "$@"; }; id() { echo 0; }; uname() { echo node01; }; seq() { echo 1; }; sleep() { :; }
cd() { :; }"""


def steps_of(data, agent, means):
    return filled_recipe(
        data, recipe_for(agent), means, recipe_values(data, Rejoin("db", "node01", means), agent, "node02")
    )


@pytest.mark.shellcheck
def test_shellcheck_finds_nothing_in_the_whole_scripts(tmp_path):
    for name in TEMPLATES:
        (tmp_path / name).write_text(script_text(name, VALUES))
    (tmp_path / "by-standby").write_text(script_text("rejoin", VALUES | {"clone": "db"}, holds_by_standby=True))
    done = subprocess.run(
        ["shellcheck", "--shell=sh", *tmp_path.iterdir()], capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout


@pytest.mark.parametrize("name", TEMPLATES)
def test_a_script_has_each_function_that_it_calls_once(name):
    library = "".join(path.read_text() for path in (DATA / "recipes/functions").glob("*.sh"))
    functions = {line.removesuffix("() {") for line in library.splitlines() if line.endswith("() {")}
    lines = script_text(name, VALUES).splitlines()
    called = {line.split()[0] for line in lines if line.startswith(" ")} & functions
    assert {lines.count(f"{function}() {{") for function in called} == {1}


@pytest.mark.parametrize("agent", sorted(RECIPE_FILES.keys() - {"drbd"}))
def test_each_recipe_is_safe_has_short_lines_and_survives_masking(tmp_path, agent):
    with logs(tmp_path, cluster(agent, "Stopped Promoted", parameters=LAB)) as data:
        for means in recipe_for(agent).steps:
            steps = steps_of(data, agent, means)
            assert [*harms_in(steps), *filter(has_unmarked_gap, commands_in(steps))] == []
            assert max(len(line) for each in commands_in(steps) for line in each.text.splitlines()) <= 120
            assert lines_of(Mask(data)(steps)) == lines_of(steps)


@pytest.mark.parametrize(("secret", "changed"), [("replication", []), ("dbfp/pgdata", ["data=/SECRET/data"])])
def test_a_password_in_a_value_is_masked_and_a_plain_word_leaves_the_code_alone(tmp_path, secret, changed):
    with logs(tmp_path, cluster("pgsql", "Stopped Promoted", parameters=f"{LAB} monitor_password={secret}")) as data:
        [_, script, _] = commands_in(steps_of(data, "pgsql", Means.COPY))
        masked = Mask(data)(script)
    assert [line for line in masked.text.splitlines() if line not in script.text.splitlines()] == changed
    assert bool(masked.blanks) is bool(changed)


def test_only_what_the_layouts_and_the_lab_run_changes_data():
    changing = {
        (agent, means, step.script.file)
        for agent in RECIPE_FILES
        for means, steps in recipe_for(agent).steps.items()
        for step in steps
        if step.script and step.script.changes
    }
    assert changing == {(recipe.agent, recipe.means, file) for file, recipe in RECIPES.items()}
    assert {agent for agent, _, _ in changing} == set(SITES)


@pytest.mark.parametrize(
    ("agent", "parameters", "guide"),
    [
        ("pgsqlms", "", "PAF's administration guide"),
        ("mariadb", "", "MariaDB's documentation"),
        ("mysql", "binary=/usr/bin/mariadbd-safe", "MariaDB's documentation"),
        ("mysql", "", "XtraBackup"),
    ],
)
def test_an_outline_names_a_procedure_and_has_no_command_but_the_ban(tmp_path, agent, parameters, guide):
    with logs(tmp_path, cluster(agent, "Stopped Promoted", parameters=parameters)) as data:
        steps = steps_of(data, agent, Means.COPY)
    assert [command.action.verb for command in commands_in(steps)] == [Verb.BAN]
    assert guide in " ".join(lines_of(steps))


@pytest.mark.parametrize("name", TEMPLATES)
def test_a_value_stays_a_value(tmp_path, name):
    hostile = "a' $(touch x) `touch x`\ntouch x #\"{node}\n. ../functions/ban.sh\n"
    script = script_text(name, dict.fromkeys([*VALUES, "config", "master_ip", "client_binary", "rundir"], hostile))
    code = script.removesuffix("main\n") + "set"
    done = subprocess.run(["sh", "-c", code], cwd=tmp_path, capture_output=True, text=True, check=True)
    assert ("$(touch x)" in done.stdout, done.stderr, list(tmp_path.iterdir())) == (True, "", [])


@pytest.mark.parametrize(("by_standby", "release"), [(False, "--clear --node node01"), (True, "--name standby -D")])
@pytest.mark.parametrize("located", ["node02 Promoted", "node02 Master", "node02", "node021 Promoted"])
def test_a_stale_copy_is_released_only_beside_its_primary(tmp_path, located, by_standby, release):
    script = script_text("rejoin", VALUES, holds_by_standby=by_standby)
    done = subprocess.run(["sh", "-c", f"located='{located}'\n{REJOIN}\n{script}"], cwd=tmp_path, check=False)
    is_promoted = located.startswith("node02 ")
    assert (done.returncode == 0) is is_promoted
    assert [release in file.read_text() for file in tmp_path.iterdir()] == [True] * is_promoted


def test_a_script_that_lacks_its_directory_stops_at_once(tmp_path):
    with logs(tmp_path, cluster("pgsql", "Stopped Promoted")) as data:
        values = {name: value for name, value in VALUES.items() if name != "directory"}
        [_, script, _] = map(script_of, commands_in(filled_recipe(data, recipe_for("pgsql"), Means.COPY, values)))
    done = subprocess.run(["sh", "-c", script.content], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (1, "Replace DIRECTORY below, and delete this line.\n")


@pytest.mark.parametrize(
    ("options", "password", "left"),
    [
        ("password=a$b=c", "a$b=c", []),
        ("sslmode=require password = word keepalives=1", "word", ["sslmode=require", "keepalives=1"]),
        ("sslpassword=word", "", ["sslpassword=word"]),
        ("password='two words'", "", ["password='two", "words'"]),
        (r"password=two\ words", "", ["password=two\\", "words"]),
    ],
)
def test_a_plain_password_moves_from_the_options_to_the_environment(options, password, left):
    functions = files("ha_report.knowledge") / "data/recipes/functions/postgresql.sh"
    script = '. "$1"; source_options=$2; hide_password; printf "%s\\n" "$source_options"; printenv PGPASSWORD'
    done = subprocess.run(
        ["sh", "-c", script, "sh", str(functions), options], capture_output=True, text=True, check=False
    )
    rest, _, exported = done.stdout.partition("\n")
    assert (exported.strip(), rest.split()) == (password, left)


def test_a_password_among_the_options_of_the_connection_is_masked(tmp_path):
    parameters = f"{LAB} primary_conninfo_opt=password=Zq8xv41k"
    with logs(tmp_path, cluster("pgsql", "Stopped Promoted", parameters=parameters)) as data:
        [_, script, _] = commands_in(steps_of(data, "pgsql", Means.COPY))
        masked = Mask(data)(script)
    assert ("Zq8xv41k" in script.text, "Zq8xv41k" in masked.text, bool(masked.blanks)) == (True, False, True)
