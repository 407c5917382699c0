"""The census in benchmarks/census: its plans, its scores and its sheets.  No test reads a wave of the test set."""

import subprocess

import pytest
from click.testing import CliRunner

from benchmarks.census.__main__ import main
from benchmarks.census.alone import alone
from benchmarks.census.baselines import PlainComparison
from benchmarks.census.make_wave import SCENARIOS, draw
from benchmarks.census.program import load
from benchmarks.census.score import marks_of, names
from benchmarks.census.stored import BUNDLE, WAVES, Truth, read_bundle, waves_of, write_bundle
from tests.support.bundle_reports import report_on

pytestmark = pytest.mark.bulk


def test_the_sets_share_no_program():
    assert {program.unit for program in load("open")}.isdisjoint(program.unit for program in load("test"))


@pytest.mark.parametrize("scenario", ["repair", "running"])
def test_a_plan_repeats_no_pair_and_is_valid_shell_code(scenario):
    earlier = [Truth.of(wave) for wave in waves_of("open")]
    plan = draw(load("open"), SCENARIOS[scenario], earlier, "seed")
    tried = {(case.resource, case.fault) for truth in earlier for case in truth.failures}
    assert len(plan) >= 15
    assert tried.isdisjoint((program.name, fault.kind) for program, fault in plan)
    code = "\n".join(f"{program.setup_code()}\n{fault.preparation}\n{fault.code}" for program, fault in plan)
    subprocess.run(["bash", "-n"], input=code, text=True, check=True)


@pytest.mark.parametrize(
    ("text", "expected"),
    [("port '80' is taken", True), ("port 8080", False), ("line 3 of /etc/a.conf", True), ("a.conf:31", False)],
)
def test_a_culprit_counts_as_a_whole_word_or_as_a_line_of_a_file(text, expected):
    assert names(text, ["80", "a.conf:3"]) == expected


@pytest.mark.parametrize(
    ("difference", "marks"),
    [
        ({}, ["astray"]),
        ({"title": "port 80 is taken"}, ["title", "cause"]),
        ({"title": "web logged: no"}, []),
        ({"basis": "none", "evidence": [{"text": "cannot bind :80"}]}, ["quoted"]),
        ({"basis": "confirmed", "cause": "It uses port 80."}, ["cause", "astray"]),
    ],
)
def test_a_title_is_astray_if_it_claims_a_cause_without_the_culprit(difference, marks):
    finding = {"title": "the disk is full", "cause": "", "confidence": "likely", "evidence": []}
    assert marks_of(finding | difference, ["80"]) == marks


def test_a_failure_can_be_shown_as_the_only_one(tmp_path):
    truth = Truth.of(WAVES / "open-01")
    case = next(case for case in truth.failures if case.resource == "phpfpm")
    files, times = read_bundle(WAVES / "open-01" / BUNDLE)
    files = alone(files, truth, case)
    write_bundle(files, times, tmp_path / "bundle.tar.xz", preset=0)
    assert {finding["resource"] for finding in report_on(tmp_path)["findings"]} - {None} == {"phpfpm"}
    assert b"etcd" not in files["node02/journal.log"]
    assert "unknown entry 'pm.ma_xchildren'" in PlainComparison(files, truth, case).view()


def test_a_generic_message_does_not_hide_the_object_that_a_probe_suspects(tmp_path):
    truth = Truth.of(WAVES / "open-05")
    case = next(case for case in truth.failures if case.resource == "postgrey")
    files, times = read_bundle(WAVES / "open-05" / BUNDLE)
    write_bundle(alone(files, truth, case), times, tmp_path / "bundle.tar.xz", preset=0)
    title = next(finding["title"] for finding in report_on(tmp_path)["findings"] if finding["resource"] == "postgrey")
    assert "/var/lib/postgrey is full" in title
    assert "No space left on device" in title


def test_the_failures_of_the_test_set_are_not_listed():
    result = CliRunner().invoke(main, ["score", "test", "--each"])
    assert (result.exit_code, "only for the open set" in result.output) == (2, True)
