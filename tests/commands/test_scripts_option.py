"""The screen names the scripts of a plan, --scripts writes them, and --all, the JSON and the page have them whole."""

import html
import json
import re

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.results.command import Command
from reports.findings.scripts import script_of
from tests.copies.replicated_clusters import cluster
from tests.plan.standbys import postgresql
from tests.support.all_cases import each_case
from tests.support.timed_logs import write

pytestmark = pytest.mark.bulk

NAMES = ["rebuild-db-node01.sh", "wait-db-node01.sh"]


@pytest.fixture
def source(tmp_path):
    (tmp_path / "in").mkdir()
    return write(tmp_path / "in", postgresql())


def run(*words):
    return CliRunner().invoke(main, [*map(str, words)], catch_exceptions=False)


def scripts_in(folder):
    return {path.name: path.read_text() for path in sorted(folder.iterdir())}


def test_the_scripts_that_the_screen_names_are_written(source, tmp_path):
    folder = tmp_path / "new/scripts"
    before, after = run("show", source).stdout, run("show", "--scripts", folder, source).stdout
    assert re.findall(r"\$ sh (\S+)", before) == re.findall(r"\$ sh (\S+)", after) == [*scripts_in(folder)] == NAMES
    assert ("--scripts DIR" in before, "--scripts DIR" in after, "The scripts are in" in after) == (True, False, True)
    assert "main()" not in before


def test_all_outputs_have_the_same_script(source, tmp_path):
    verdict = json.loads(run("show", "--format", "json", "--scripts", tmp_path / "scripts", source).stdout)
    commands = {each["script"]: each["command"] for step in verdict["plan"] for each in step["commands"]}
    everything = run("show", "--all", source).stdout
    run("analyze", source, "--output", tmp_path / "report")
    page = html.unescape((tmp_path / "report/index.html").read_text())
    for name, content in scripts_in(tmp_path / "scripts").items():
        assert commands[name] == content.replace("#!/bin/sh", "(") + ")"
        assert f"\n{name}\n{commands[name]}" in everything
        assert f">{commands[name]}</code>" in page


def test_the_ticket_says_how_to_get_the_scripts(source):
    ticket = run("show", "--format", "markdown", source).stdout
    assert (f"sh {NAMES[0]}" in ticket, "scripts DIR" in ticket, "main()" in ticket) == (True, True, False)


def test_the_same_scripts_can_be_asked_for_again(source, tmp_path):
    assert [run("show", "--scripts", tmp_path / "out", source).exit_code for _ in range(2)] == [0, 0]


@pytest.mark.parametrize("is_link", [False, True])
def test_nothing_is_written_if_a_name_is_taken(source, tmp_path, is_link):
    (folder := tmp_path / "out").mkdir()
    if is_link:
        (folder / NAMES[1]).symlink_to(tmp_path / "elsewhere")
    else:
        (folder / NAMES[1]).write_text("edited")
    done = run("show", "--scripts", folder, source)
    assert (done.exit_code, done.stdout) == (1, "")
    assert f"{NAMES[1]} already exists" in done.stderr
    assert [path.name for path in folder.iterdir()] == NAMES[1:]
    assert not (tmp_path / "elsewhere").exists() if is_link else scripts_in(folder) == {NAMES[1]: "edited"}


def test_a_directory_that_cannot_be_made_is_one_line(source):
    done = run("show", "--scripts", source / "cib.txt/scripts", source)
    assert (done.exit_code, done.stderr.count("\n"), "Not a directory" in done.stderr) == (1, 1, True)


def test_a_plan_without_scripts_says_so(tmp_path):
    done = run("show", "--scripts", tmp_path / "out", write(tmp_path, cluster("redis")))
    assert (done.exit_code, "no scripts" in done.stderr, (tmp_path / "out").exists()) == (0, True, False)


def test_a_name_from_a_bundle_stays_in_the_directory():
    assert script_of(Command("(\n)", "system", script="wait-../a b-$(c)")).file == "wait-.._a_b-__c_.sh"


@each_case(["field/standbys/01-pg-old-primary-after-power-loss"])
def test_the_plan_for_a_former_primary_fits_in_25_lines(case):
    with case.copy() as folder:
        screen = CliRunner().invoke(main, ["show", str(folder)], env={"COLUMNS": "80"}).stdout
    assert len(screen[screen.index("To restore redundancy") :].splitlines()) <= 25
