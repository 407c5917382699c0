"""The sample of the costly checks is fixed, and the sweeps cover the rest."""

import os
import re
import shlex
import subprocess
import sys

import pytest

from tests.support.all_cases import FIELD, LAB, OWN, size_of, turns_of_cases
from tests.support.paths import ROOT
from tests.support.sample import LARGE, ONE_IN, Turn, kind_of, turns_of

NAMES = [*OWN, *FIELD, *LAB]
TESTS = """
import pytest
from tests.support.sample import Turn
@pytest.mark.parametrize("name", [pytest.param(f"case {n}", marks=Turn(n, 3).mark) for n in range(3)])
def test_fails(name):
    assert not name
"""


def samples_of(turns, first=0):
    return [{name for name, turn in turns.items() if turn.is_in(first + number)} for number in range(ONE_IN)]


def test_each_sample_is_small_and_has_every_kind():
    for sample in samples_of(turns_of_cases(NAMES)):
        assert len(NAMES) / 20 < len(sample) < len(NAMES) / 5
        assert set(map(kind_of, sample)) >= {kind_of(name) for name in NAMES if size_of(name) <= LARGE}


def test_a_large_case_that_is_alone_of_its_kind_is_left_to_every_other_sample():
    samples = samples_of(turns_of({"field/night/whole": LARGE + 1}))
    assert [len(sample) for sample in samples] == [0, 1] * 5


def test_the_first_sample_passes_its_large_cases_on_to_the_second():
    first, second, *_ = samples_of(turns_of({f"night/{size}": size for size in range(21)}, large=15))
    assert set(first) == {"night/0", "night/10"}
    assert set(second) == {"night/1", "night/11", "night/20"}


@pytest.mark.parametrize("first", [0, 4711])
def test_ten_samples_in_a_row_cover_all_cases(first):
    assert set().union(*samples_of(turns_of_cases(NAMES), first)) == set(NAMES)


def test_the_order_of_the_cases_does_not_matter():
    assert turns_of_cases(NAMES) == turns_of_cases(reversed(NAMES))


def test_large_cases_are_spread_over_the_samples():
    sizes = {f"field/live/{number:03}": 1000 if number % ONE_IN == 0 else 1 for number in range(100)}
    assert {sum(sizes[name] for name in sample) for sample in samples_of(turns_of(sizes))} == {1009}


def test_checks_that_split_a_turn_take_it_one_after_the_other():
    turns = Turn(3, 10).split(3)
    assert [[number for number in range(60) if turn.is_in(number)] for turn in turns] == [[3, 33], [13, 43], [23, 53]]


@pytest.fixture
def run(tmp_path):
    (tmp_path / "conftest.py").write_text('pytest_plugins = ["tests.plugins.parts"]')
    (tmp_path / "pytest.ini").write_text("[pytest]\nmarkers = sweeps\n")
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
    assert failed(output) == {str(int(sample) % 3)}


@pytest.mark.long
def test_the_sweeps_are_the_rest_and_a_failure_says_how_to_repeat_it(run):
    output = run("--part=sweeps", "--sample=4")
    assert failed(output) == {"0", "2"}
    assert "make test PARTS=sweeps ARGS=--sample=4" in output
    command = re.findall(r"Repeat the check: +pytest (.*)", output)[0]
    assert failed(run(*shlex.split(command))) == {"0"}
