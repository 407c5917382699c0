"""The laws of segments, on the stored cases.  `pytest tests/incidents/segments -m cases` checks all of them."""

from datetime import UTC
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from benchmarks.field.cases import INCLUDED, cases_in
from benchmarks.proofread.times import time_flaws
from ha_report.cluster.cluster_data import Window
from ha_report.history.coverage.collected_period import covered_period
from ha_report.reading.build import build
from tests.incidents.bundle_forms import forms_of
from tests.incidents.segments.laws import contradictions_of, gaps_and_overlaps, reversals, times_outside_period
from tests.lab.truth.recording import Recording
from tests.lab.truth.world import World
from tests.support.all_cases import FOLDERS, OWN, STAGED, Diagnosed, sampled_cases
from tests.support.cluster_data import data_of, unpack_archives
from tests.support.exceptions import hold_to_list
from tests.support.shared_archives import shared_bundles

pytestmark = pytest.mark.bulk

STORED = {f"field/{name}": FOLDERS[f"field/{name}"] for name in cases_in(INCLUDED)} | STAGED
BUNDLES = [name for name, folder in STORED.items() if any(folder.glob("*.tar.*"))]
RECORDED = [name for name, folder in STAGED.items() if (folder.parent / "recording").exists()]
REWRITTEN_FORMS = ("seconds", "skewed", "rotated")  # the others only lack files


def flaws_in(diagnosed):
    flaws = [f"{kind}: {text}" for kind, text in time_flaws(diagnosed.data, diagnosed.report).items()]
    return flaws + list(times_outside_period(diagnosed.data, diagnosed.report))


@sampled_cases([*OWN, *STORED])
def test_segments_cover_all_time_exactly_once(case):
    assert not case.data or list(gaps_and_overlaps(case.data)) == []


@pytest.mark.long
@sampled_cases(RECORDED)
def test_no_segment_contradicts_the_recording(case):
    world = World(Recording(STAGED[case.name].parent))
    assert list(contradictions_of(case.data, world)) == []


@pytest.mark.long
@sampled_cases(
    [name for name in BUNDLES if (STORED[name] / "bundle.tar.xz").exists()],
    "segments",
    always=["sles_night/12-ban-standby"],
)
def test_fewer_files_only_turn_values_into_unknown(case):
    faults = []
    with case.copy() as folder, TemporaryDirectory() as scratch:
        unpack_archives(folder)
        [bundle] = (folder / "bundle").iterdir()
        for name, form in forms_of(bundle, None, Path(scratch), without=REWRITTEN_FORMS):
            with data_of(form, UTC) as data:
                faults += (f"{name}: {fault}" for fault in reversals(case.data, data))
    hold_to_list("segments", case.name, faults)


@pytest.mark.long
@sampled_cases(BUNDLES, "views")
def test_all_views_agree_on_the_whole_period_and_on_its_second_half(case):
    flaws = flaws_in(case) if case.data else []
    if period := case.data and covered_period(case.data, case.data.asked):
        second_half = build(case.data.sources, case.readings, Window(sum(period) // 2, None))
        flaws += (f"--from: {flaw}" for flaw in flaws_in(Diagnosed(case.folder, second_half)))
    hold_to_list("views", case.name, flaws)


@pytest.mark.long
@shared_bundles(BUNDLES)
def test_all_views_agree_on_the_archive_of_one_of_several_incidents(archives):
    """An archive that is not cut tells the story of its source: see tests/masking/test_same_story.py."""
    if archives.cut:
        assert flaws_in(archives.cut.diagnosed) == []
