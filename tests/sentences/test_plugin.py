"""The check for sentence templates that no test emits, run on a tiny product."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.sentences.recording.template_recorder import VARIABLE
from tests.support.parts import CI_PARTS

pytestmark = pytest.mark.long

ROOT = Path(__file__).resolve().parents[2]
CONFTEST = """
pytest_plugins = ["tests.plugins.parts", "tests.plugins.journal", "tests.sentences.plugin"]
def pytest_addoption(parser):
    parser.addoption("--complete", action="store_true")
"""
PRODUCT = """
from ha_report.common.translation import Phrase
USED = Phrase("used {word}", word=Phrase("word of a used constant"))
UNUSED = Phrase("unused {word}", word=Phrase("word of an unused constant"))
def sentence(kind):
    return {
        "count": lambda: Phrase.counted("one node", "{count} nodes", 2),
        "child": lambda: Phrase("in a subprocess"),
        "spawned": lambda: Phrase("in a spawned process"),
        "cluster": lambda: Phrase("on a cluster"),
        "random": lambda: Phrase("by chance"),
        "other": lambda: Phrase("never built"),
    }[kind]()
"""
TESTS = """
import multiprocessing, subprocess, sys, hypothesis.strategies, pytest
def test_in_process():
    import reports
    print(reports.USED)
    reports.sentence("count")
def test_subprocess():
    subprocess.run([sys.executable, "-c", "import os, reports; reports.sentence('child'); os._exit(0)"], check=True)
def test_spawned_process():
    import reports
    process = multiprocessing.get_context("spawn").Process(target=reports.sentence, args=["spawned"])
    process.start()
    process.join()
@pytest.mark.cluster
def test_cluster():
    import reports
    print(reports.sentence("cluster"))
@hypothesis.given(hypothesis.strategies.none())
def test_random(_):
    import reports
    print(reports.sentence("random"))
"""
THE_REST = """
def test_the_rest():
    import reports
    print(reports.UNUSED, *map(reports.sentence, ("cluster", "random", "other")))
"""
UNEMITTED = {"unused {word}", "word of an unused constant", "on a cluster", "by chance", "never built"}


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.delenv(VARIABLE, raising=False)
    (tmp_path / "reports").mkdir()
    (tmp_path / "reports/__init__.py").write_text(PRODUCT)
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "pytest.ini").write_text("[pytest]\nmarkers = cluster\n  sweeps\n  installers\n")

    def run(*options, tests=TESTS):
        (tmp_path / "test_it.py").write_text(tests)
        return subprocess.run(
            [sys.executable, "-m", "pytest", *options],
            env=os.environ | {"PYTHONPATH": f"{tmp_path}{os.pathsep}{ROOT}"},
            cwd=tmp_path, capture_output=True, text=True, check=False,
        )  # fmt: skip

    return run


def listed(output):
    return set(re.findall(r"^reports/__init__\.py:\d+: '(.*)'$", output, re.MULTILINE))


@pytest.mark.in_turns
@pytest.mark.parametrize("workers", ["0", "2"])
def test_a_complete_run_fails_and_lists_what_no_repeatable_test_emits(run, workers):
    done = run("--complete", "--numprocesses", workers)
    assert (done.returncode, listed(done.stdout)) == (1, UNEMITTED)


def test_a_run_of_the_parts_that_ci_takes_is_judged(run):
    done = run("--complete", *(f"--part={part}" for part in CI_PARTS))
    assert (done.returncode, listed(done.stdout)) == (1, UNEMITTED)


@pytest.mark.parametrize("marker", ["sweeps", "installers"])
def test_a_test_that_ci_leaves_out_does_not_count(run, marker):
    done = run("--complete", tests=f"{TESTS}@pytest.mark.{marker}{THE_REST}")
    assert (done.returncode, listed(done.stdout)) == (1, UNEMITTED)


@pytest.mark.parametrize("sample", [0, 1])
def test_a_sampled_check_does_not_count_in_any_sample(run, sample):
    marked = "from tests.support.sample import Turn, Turns\n@Turns(Turn(0, 2)).mark"
    done = run("--complete", f"--sample={sample}", tests=f"{TESTS}{marked}{THE_REST}")
    assert (done.returncode, listed(done.stdout)) == (1, UNEMITTED)


def test_a_complete_run_passes_if_all_templates_are_emitted(run):
    assert run("--complete", tests=TESTS + THE_REST).returncode == 0


@pytest.mark.parametrize("selection", ["-k=test", "test_it.py", "--part=quick"])
def test_a_selection_is_not_judged_but_can_write_the_list(run, tmp_path, selection):
    assert run("--complete", "--unemitted=list", selection).returncode == 0
    assert listed((tmp_path / "list").read_text()) == UNEMITTED


@pytest.mark.sweeps
@pytest.mark.parametrize(("rest", "unemitted"), [(THE_REST, set()), ("", UNEMITTED)], ids=["all", "not all"])
def test_a_resumed_run_is_judged_together_with_the_run_before(run, rest, unemitted):
    options = ("--complete", "--journal=journal")
    assert run(*options, tests=f"{TESTS}{rest}\ndef test_mended(): assert False").returncode == 1
    done = run(*options, "--resume", tests=f"{TESTS}{rest}\ndef test_mended(): pass")
    assert "1 passed" in done.stdout
    assert (done.returncode, listed(done.stdout)) == (1 if unemitted else 0, unemitted)


def test_a_run_that_skips_tests_is_not_judged(run):
    assert run("--complete", tests=f"{TESTS}@pytest.mark.skip{THE_REST}").returncode == 0
