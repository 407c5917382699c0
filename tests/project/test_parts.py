"""The parts of the suite."""

import json
import re

import pytest

from tests.support.parts import CI_PARTS, PARTS, part_with
from tests.support.paths import ROOT


@pytest.mark.parametrize(
    ("markers", "part"),
    [
        ("", "quick"),
        ("cases", "quick"),
        ("bulk", "long"),
        ("long cases", "cases"),
        ("long cases sweeps", "sweeps"),
        ("long cases sweeps weekly", "weekly"),
        ("commands", "cluster"),
        ("long browser", "browser"),
        ("cluster installers", "installers"),
        ("browser translations", "translations"),
    ],
)
def test_markers_decide_the_part(markers, part):
    assert part_with(set(markers.split())) == part


def test_ci_runs_enough_for_the_sentence_check_and_a_release_all_but_the_weekly_part():
    makefile = (ROOT / "Makefile").read_text()
    ci, release = (set(re.search(rf"(?m)^{name}_PARTS := (.*)", makefile)[1].split()) for name in ("CI", "RELEASE"))
    assert ci == set(CI_PARTS)
    assert ci | release == set(PARTS) - {"weekly"}


def test_the_workflow_adds_the_sweeps_on_schedule_and_the_parts_of_a_release_for_a_tag():
    workflow = (ROOT / ".github/workflows/ci.yml").read_text()
    tag, schedule, change = (set(json.loads(parts)) for parts in re.findall(r"'(\[.*\])'", workflow))
    assert tag == set(PARTS) - {"weekly"}
    assert "run: make weekly RESUME=1" in workflow
    assert schedule == tag - {"translations"}
    assert change == schedule - {"sweeps"}
