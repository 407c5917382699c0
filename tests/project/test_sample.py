"""The samples of the costly checks depend on the last release alone, and the weekly part has the rest."""

import os
import re
import shlex
import subprocess
import sys

import pytest

from tests.contracts.releases import RELEASES
from tests.support.all_cases import ABSENT, FIELD, LAB, LARGE_IN_CI, OWN, case_parameter, size_of, turns_of_cases
from tests.support.exceptions import excepted_cases, failed_cases
from tests.support.outside import LISTED
from tests.support.paths import ROOT
from tests.support.sample import CASES_IN_CI, CASES_IN_RELEASE, LARGE_FOR_CI, one_of_each_folder, turns_of

NAMES = [*OWN, *FIELD, *LAB]
TESTS = """
import pytest
from tests.support.sample import Turn, Turns
@pytest.mark.parametrize("name", [pytest.param(f"case {n}", marks=Turns(Turn(n, 4), Turn(n, 2)).mark) for n in range(4)])
def test_fails(name):
    assert not name
"""
TESTS_IN_TURNS = """
import pytest
@pytest.mark.in_turns(always=[19])
@pytest.mark.parametrize("number", range(20))
def test_many(number):
    pass
@pytest.mark.in_turns
@pytest.mark.parametrize("name", ["a", pytest.param("costly", marks=pytest.mark.sweeps), "b"])
def test_few(name):
    pass
"""


def in_ci(turns, sample):
    return {name for name, each in turns.items() if each.marker_in(sample) is None}


def in_release(turns, sample):
    return {name for name, each in turns.items() if each.marker_in(sample) != "weekly"}


def test_each_sample_has_its_share_of_the_cases():
    turns = turns_of_cases(NAMES)
    for sample in range(CASES_IN_CI):
        assert len(NAMES) / 40 < len(in_ci(turns, sample)) < len(NAMES) / 10
        assert len(NAMES) / 5 < len(in_release(turns, sample)) < len(NAMES) / 3


@pytest.mark.parametrize("first", [0, 4711])
def test_samples_in_a_row_cover_all_cases_but_ci_leaves_out_the_large_ones(first):
    turns = turns_of_cases(NAMES)
    by_releases = set().union(*(in_release(turns, first + number) for number in range(CASES_IN_RELEASE)))
    by_ci = set().union(*(in_ci(turns, first + number) for number in range(CASES_IN_CI)))
    assert by_releases == set(NAMES)
    assert by_ci == {name for name in NAMES if size_of(name) <= LARGE_FOR_CI}


def test_a_case_that_has_failed_is_in_every_sample_and_so_is_the_smallest():
    turns = turns_of({"tiny": 1, "small": 2, "large": 4, "other": 2}, failed={"small", "large"}, large=3)
    samples = range(CASES_IN_CI)
    assert set.intersection(*(in_ci(turns, sample) for sample in samples)) == {"tiny", "small"}
    assert set.intersection(*(in_release(turns, sample) for sample in samples)) == {"tiny", "small", "large"}


def test_a_case_stays_in_the_sample_when_it_is_no_longer_an_exception():
    assert failed_cases("proofreading") > excepted_cases("proofreading")


def test_a_new_case_moves_no_other():
    sizes = {f"night/{size}": size for size in range(1, 50)}
    assert turns_of(sizes).items() < turns_of({"night/0": 7} | sizes).items()


def test_a_sample_can_have_one_case_of_each_folder():
    turns = one_of_each_folder(["day/a", "day/b", "night/a", "night/b", "night/c"])
    samples = [[name for name, turn in turns.items() if turn.is_in(sample)] for sample in range(3)]
    assert samples == [["day/a", "night/a"], ["day/b", "night/b"], ["day/a", "night/c"]]


def is_left_out_of_ci(name):
    return pytest.mark.sweeps in case_parameter(name).marks


def test_ci_leaves_out_a_large_case_unless_it_is_listed_or_a_reported_fault():
    large = {name for name in NAMES if size_of(name) > LARGE_FOR_CI}
    faults = {name for name in NAMES if name.startswith("field/faults/")}
    left_out = set(filter(is_left_out_of_ci, NAMES))
    assert left_out
    assert left_out == large - LARGE_IN_CI - faults


def test_each_case_that_is_listed_for_ci_exists_and_is_large():
    assert [name for name in sorted(LARGE_IN_CI - ABSENT) if size_of(name) <= LARGE_FOR_CI] == []


@pytest.mark.long
def test_an_outside_case_can_be_named_without_the_outside_data(tmp_path):
    test = "tests/reports/html/test_rail.py"
    assert "field/services/two-at-once" in set(LISTED) - LARGE_IN_CI
    assert "field/services/two-at-once" in (ROOT / test).read_text()
    command = [sys.executable, "-m", "pytest", "--collect-only", "-p", "no:cacheprovider", test]
    environment = os.environ | {"HA_REPORT_TEST_DATA": str(tmp_path)}
    done = subprocess.run(command, env=environment, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout


@pytest.fixture
def run(tmp_path):
    (tmp_path / "conftest.py").write_text('pytest_plugins = ["tests.plugins.parts"]')
    (tmp_path / "pytest.ini").write_text("[pytest]\nmarkers = sweeps\n  weekly\n")
    (tmp_path / "test_it.py").write_text(TESTS)
    return lambda *options: subprocess.run(
        [sys.executable, "-m", "pytest", "--basetemp=scratch", *options],  # or it deletes the files of earlier runs
        env=os.environ | {"PYTHONPATH": str(ROOT)}, cwd=tmp_path, capture_output=True, text=True, check=False,
    ).stdout  # fmt: skip


def failed(output):
    return set(re.findall(r"(?m)^FAILED .*\[case (\d)\]", output))


@pytest.mark.long
def test_the_header_names_the_sample_that_all_workers_take(run):
    output = run("--part=quick", "--numprocesses=2")
    [sample] = re.findall(r"repeat it with --sample=(\d+)", output)
    assert int(sample) == len(RELEASES)
    assert failed(output) == {str(int(sample) % 4)}


@pytest.mark.long
def test_the_other_parts_have_the_rest_and_a_failure_says_how_to_repeat_it(run):
    output = run("--part=sweeps", "--sample=4")
    assert failed(output) == {"2"}
    assert failed(run("--part=weekly", "--sample=4")) == {"1", "3"}
    assert "make test PARTS=sweeps ARGS=--sample=4" in output
    command = re.findall(r"Repeat the check: +pytest (.*)", output)[0]
    assert failed(run(*shlex.split(command))) == {"2"}


@pytest.mark.long
def test_ci_takes_a_tenth_of_the_parameters_that_take_turns_and_a_release_the_rest(run, tmp_path):
    (tmp_path / "test_it.py").write_text(TESTS_IN_TURNS)

    def collected(part):
        return set(re.findall(r"::test_(\S+)", run("--collect-only", "--quiet", f"--part={part}", "--sample=13")))

    in_ci, in_release = collected("quick"), collected("sweeps")
    assert in_ci == {"many[3]", "many[13]", "many[19]", "few[b]"}
    assert len(in_ci | in_release) == 20 + 3
