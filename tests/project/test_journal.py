"""A run can be resumed from its journal, whose durations decide the order of later runs."""

import os
import re
import subprocess
import sys

import pytest

from tests.support.durations import JOURNAL, Entry, entries_in, store, stored_seconds
from tests.support.paths import ROOT

CONFTEST = """
from tests.plugins import scheduling
pytest_plugins = ["tests.plugins.parts", "tests.plugins.journal", "tests.plugins.scheduling"]
def pytest_addoption(parser):
    parser.addoption("--complete", action="store_true")
scheduling.stored_seconds = lambda: {
    ("quick", "test_heavy.py"): 9, ("quick", "test_light.py"): 3,
    ("cluster", "test_long_lab.py"): 90, ("cluster", "test_pair.py"): 30, ("cluster", "test_short_lab.py"): 20,
}
"""
TESTS = """
import os, pytest
@pytest.fixture
def untidy():
    yield
    assert os.path.exists("mended")
def test_passes(): pass
@pytest.mark.xfail
def test_known(): assert False
def test_fails(): assert os.path.exists("mended")
def test_fails_afterwards(untidy): pass
"""


@pytest.fixture
def run(tmp_path):
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "pytest.ini").write_text("[pytest]\nmarkers = cluster\n")

    def run(*options):
        command = [sys.executable, "-m", "pytest", "--verbose", "--basetemp=scratch", "--journal=journal", *options]
        environment = os.environ | {"PYTHONPATH": str(ROOT)}
        return subprocess.run(command, env=environment, cwd=tmp_path, capture_output=True, text=True, check=False)

    return run


def passed(done):
    return set(re.findall(r"PASSED test_it.py::(\w+)", done.stdout))


@pytest.mark.sweeps
def test_a_resumed_run_has_only_the_tests_that_have_not_passed(run, tmp_path):
    (tmp_path / "test_it.py").write_text(TESTS)
    assert run().returncode == 1
    (tmp_path / "mended").touch()
    resumed = run("--resume", "--numprocesses=1")
    assert (resumed.returncode, passed(resumed)) == (0, {"test_fails", "test_fails_afterwards"})
    assert re.search(r"heaviest files.*\n +\d+ s  quick +test_it.py", resumed.stdout)
    assert "2 tests were not run again" in resumed.stdout
    finished = run("--resume", "--numprocesses=1")
    assert (finished.returncode, passed(finished)) == (0, set())
    assert "3 passed, 1 xfailed" in run().stdout


@pytest.mark.long
def test_clusters_are_shared_evenly_and_come_first_and_then_the_heaviest_files(run, tmp_path):
    for name in ("heavy", "light", "unknown"):
        (tmp_path / f"test_{name}.py").write_text("def test(): pass")
    for name, fixture in (("long_lab", ""), ("pair", "two"), ("short_lab", "")):
        lines = [
            "import pytest",
            "@pytest.fixture",
            "def two(): pass",
            "@pytest.mark.cluster",
            f"def test({fixture}): pass",
        ]
        (tmp_path / f"test_{name}.py").write_text("\n".join(lines))
    order = re.findall(r"test_(\w+).py::test PASSED", run().stdout)
    assert order == ["long_lab", "pair", "short_lab", "heavy", "light", "unknown"]


def test_a_line_that_a_kill_has_cut_off_is_ignored(tmp_path):
    whole = Entry("passed", 1.5, "quick", "test_a.py::test[a b]")
    (tmp_path / JOURNAL).write_text(whole.line + "passed\t0.")
    assert entries_in(tmp_path) == [whole]


def test_storing_durations_replaces_only_the_parts_that_ran_and_leaves_out_light_files(tmp_path):
    path = tmp_path / "durations.txt"
    path.write_text("50 quick test_gone.py\n70 sweeps test_a.py\n")
    tests = {"test_a.py::test_one": 2, "test_a.py::test_two": 4, "test_light.py::test": 1}
    store([Entry("passed", seconds, "quick", test) for test, seconds in tests.items()], path)
    assert stored_seconds(path) == {("quick", "test_a.py"): 6, ("sweeps", "test_a.py"): 70}
