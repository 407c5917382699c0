"""The parts of the suite, and the sample of cases."""

import re

import pytest

from tests.sentences.plugin import COUNTED_PARTS
from tests.support.all_cases import FIELD, LAB, OWN
from tests.support.parts import PARTS, kind_of, part_with, sample_of
from tests.support.paths import ROOT


@pytest.mark.parametrize(
    ("markers", "part"),
    [
        ("", "quick"),
        ("cases", "quick"),
        ("bulk", "long"),
        ("long cases", "cases"),
        ("long cases sweeps", "sweeps"),
        ("commands", "cluster"),
        ("long browser", "browser"),
        ("cluster installers", "installers"),
    ],
)
def test_markers_decide_the_part(markers, part):
    assert part_with(set(markers.split())) == part


def test_ci_runs_enough_for_the_sentence_check_and_a_release_runs_everything():
    makefile = (ROOT / "Makefile").read_text()
    ci, release = (set(re.search(rf"(?m)^{name}_PARTS := (.*)", makefile)[1].split()) for name in ("CI", "RELEASE"))
    assert ci >= COUNTED_PARTS
    assert ci | release == set(PARTS)


def test_the_sample_is_small_has_every_kind_and_ignores_order():
    names = [*OWN, *FIELD, *LAB]
    sample = sample_of(names)
    assert len(names) / 20 < len(sample) < len(names) / 5
    assert set(map(kind_of, sample)) == set(map(kind_of, names))
    assert sample == sample_of(reversed(names))
