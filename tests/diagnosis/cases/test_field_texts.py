"""What people read about a labelled case matches its `expect.txt`."""

from contextlib import nullcontext

import pytest

from benchmarks.field import texts
from benchmarks.field.cases import Program
from ha_report.cluster.requested_window import AskedWindow
from ha_report.incidents.decided_troubles import decided_troubles
from ha_report.reading.read_sources import read_cluster_data
from tests.support.all_cases import FIELD, case_parameter, each_case, size_of, zone_of
from tests.support.exceptions import hold_verdict_to_list
from tests.support.outside import in_current_words
from tests.support.sample import in_some_releases

pytestmark = pytest.mark.bulk

LABELLED = [name for name, folder in FIELD.items() if folder.with_name("expect.txt").exists()]
SLOW_TO_READ = [name for name in LABELLED if size_of(name) > 30_000]
NO_WINDOW = AskedWindow()


def parameters():
    """The test below reads each large case once.  Here, every command reads it again."""
    for name in LABELLED:
        marks = [in_some_releases(name, "text", one_in=4)] if name in SLOW_TO_READ else []
        yield case_parameter(name, marks=marks)


@pytest.mark.parametrize("name", [*parameters()])
def test_a_case_says_what_it_must_and_nothing_that_it_must_not(name):
    hold_verdict_to_list("text", name, texts.score(Program(), FIELD[name].parent, in_current_words))


@pytest.fixture
def shared_reading(case, monkeypatch):
    """Give the commands the data that the case already has, unless they ask for another zone, window or cluster."""

    def read(sources, zone, progress, window=NO_WINDOW, *others, **options):
        assert list(sources) == [str(case.folder)]
        if (zone, window, options["cluster"]) == (zone_of(case.name), NO_WINDOW, None):
            return nullcontext((case.data, list(case.problems)))
        return read_cluster_data(sources, zone, progress, window, *others, **options)

    for command in ("analyze", "audit", "list", "show"):
        monkeypatch.setattr(f"ha_report.commands.{command}.read_cluster_data", read)
    assert case.data, "the case cannot be read"
    troubles = dict(decided_troubles(case.data))
    yield
    decided_troubles(case.data).update(troubles)  # `--incident` overwrites them


@pytest.mark.usefixtures("shared_reading")
@each_case(SLOW_TO_READ)
def test_a_large_case_matches_its_expected_texts_when_read_once(case):
    verdict = texts.score_copy(Program(), FIELD[case.name].parent, case.folder, in_current_words)
    hold_verdict_to_list("text", case.name, verdict)
