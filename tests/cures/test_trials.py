"""The printed cures work with the real agents, and only those that do are called tried."""

import subprocess
import sys
from fnmatch import fnmatch

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.knowledge.base import commands, symptoms
from ha_report.knowledge.row_steps import Advice, CommandStep
from ha_report.knowledge.toml_files import parse_toml
from ha_report.knowledge.tried_cures import tried_cures
from tests.cures.sandbox import HERE
from tests.cures.trial import TABLES, trials_in
from tests.support.exceptions import failed_cases
from tests.support.paths import ROOT
from tests.support.sample import Turn, Turns

TRIALS = [trial for table in TABLES for trial in trials_in(table)]
TRIED = {name for trial in TRIALS if not trial.known for name in trial.tries}
LARGE_TABLES = ("repairs", "rows", "ipaddr2")
CHANGING_ADVICE = ("set_", "delete_", "correct_", "install_", "move_", "shorten_", "start_after", "allow_more_time")


def run_bench(*arguments):
    command = [sys.executable, "-m", "tests.cures", *arguments]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.sweeps
@pytest.mark.cluster
def test_the_cure_of_each_row_and_rule_of_ipaddr2_works():
    run_bench(HERE / "trials/ipaddr2.toml", "--tries")


@pytest.mark.cluster
@pytest.mark.sweeps
def test_the_trials_that_have_ever_failed_pass():
    failed = failed_cases("cure")
    assert failed <= {trial.name for trial in TRIALS}
    run_bench("--only", f"^(?:{'|'.join(sorted(failed))})$")


def tables():
    """Every release check has the trials of harm, and one of the large tables."""
    for table in TABLES:
        if table.stem in LARGE_TABLES:
            mark = Turns(None, Turn(LARGE_TABLES.index(table.stem), len(LARGE_TABLES))).mark
        else:
            mark = pytest.mark.sweeps
        yield pytest.param(table, id=table.stem, marks=mark)


@pytest.mark.cluster
@pytest.mark.parametrize("table", [*tables()])
def test_all_trials_pass(table):
    run_bench(table)


def test_no_cure_is_called_tried_without_a_trial():
    assert tried_cures() <= TRIED


def test_trials_have_distinct_names():
    assert len({trial.name for trial in TRIALS}) == len(TRIALS)


def changes_something(row):
    steps = (*row.remedy, *(step for candidate in row.candidates for step in candidate.fix))
    return any(
        (isinstance(entry, Advice) and entry.function.startswith(CHANGING_ADVICE))
        or (isinstance(entry, CommandStep) and commands()[entry.name].effect != "reads")
        for step in steps
        if step.role != "prevent"
        for entry in step.commands
    )


@pytest.mark.sweeps
def test_each_changing_row_of_an_agent_that_runs_here_has_a_trial_or_a_reason():
    agents = {f"ocf:{trial.agent if ':' in trial.agent else 'heartbeat:' + trial.agent}" for trial in TRIALS}
    rows = (row for row in symptoms() if any(fnmatch(agent, each) for agent in agents for each in row.agents))
    reasons = parse_toml((HERE / "untried.toml").read_text())
    assert {row.id for row in rows if changes_something(row)} - TRIED == set(reasons)
    assert tried_cures() == TRIED


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("ipaddr2-no-route", "Fix tested: yes, with the real agent"),
        ("ipaddr2-bad-netmask", "Fix tested: yes, with the real agent"),
        ("ipaddr2-bad-mac", "Fix tested: no"),
        ("broadcast", "is not a valid address (fix tested)"),
    ],
)
def test_rules_says_whether_a_cure_was_tried(name, words):
    assert words in CliRunner().invoke(main, ["rules", name]).stdout
