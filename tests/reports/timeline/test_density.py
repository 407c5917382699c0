"""The strip: lines of all logs over time, and above them the errors."""

import re
from datetime import timedelta

import pytest

from ha_report.cluster.model.core import InputFile
from ha_report.views.build_report import build_report
from ha_report.views.timeline import density as density_module
from ha_report.views.timeline.density import BINS, MAX_FINELY_COUNTED_LOGS, density_of
from reports.html.page import render
from reports.timeline.layout import ERRORS_HEIGHT, GAP, TimelineLayout
from tests.reports.sample_data import BEGIN, BEGIN_US, VERSION, cluster_data, event, nic_none

pytestmark = pytest.mark.bulk

SECOND = 1_000_000
MINUTES = timedelta(seconds=180)  # a second in each of the coarsest bins


def log(path, lines, first_s=0, last_s=180):
    begin, end = (BEGIN_US + second * SECOND for second in (first_s, last_s))
    return InputFile(path, lines=lines, first_time_us=begin, last_time_us=end, format="syslog-iso")


def counter(*seconds):
    """Return what counts the lines of a log that were written in these seconds."""
    return lambda borders: [sum(BEGIN_US + second * SECOND < border for second in seconds) for border in borders]


def strip(made, errors=None):
    return density_of(made, errors or [False] * len(made.event_rows), BEGIN, BEGIN + MINUTES)


def lines_of(level):
    return {number: lines for number, lines, _ in level.counts}


def test_the_lines_of_every_log_are_added_up_in_their_bins():
    made = cluster_data(inputs=[log("a", 3), log("b", 1)], counters={"a": counter(2.5, 2.5, 9.5), "b": counter(9.5)})
    coarse, *_, fine = strip(made)
    assert lines_of(coarse) == {2: 2, 9: 2}
    assert lines_of(fine) == {90: 2, 342: 2}
    assert coarse.maxima == (2, 0)


def test_every_bin_size_counts_the_same_lines_and_errors():
    density = build_report(nic_none(), [], version=VERSION).timeline.density
    assert tuple(level.bins for level in density) == BINS
    for which in (1, 2):
        assert len({sum(entry[which] for entry in level.counts) for level in density}) == 1


def test_the_line_count_of_a_compressed_log_comes_from_its_events():
    made = cluster_data([event(90, "x", line=901, file="a.gz")], inputs=[log("a.gz", 1000)])
    counts = lines_of(strip(made)[0])
    assert sum(counts.values()) == 1000
    assert {counts[number] for number in range(90)} == {10}
    assert sum(counts[number] for number in range(90, 180)) == 100


def test_a_log_without_line_counts_uses_its_events():
    made = cluster_data([event(second, "x") for second in (1.5, 1.5, 7.5)])
    assert lines_of(strip(made)[0]) == {1: 2, 7: 1}


def test_a_missing_log_is_represented_by_its_events():
    made = cluster_data([event(90, "x", line=501, file="a")], inputs=[log("a", 1000)], counters={"a": lambda _: []})
    assert sum(lines_of(strip(made)[0]).values()) == 1000


def test_a_log_outside_the_period_is_not_read():
    made = cluster_data(inputs=[log("a", 9, 200, 300)], counters={"a": lambda _: pytest.fail("asked")})
    assert strip(made)[0].counts == ()


def test_many_logs_use_fewer_bins_and_lose_no_line():
    asked = []

    def count(borders):
        asked.append(len(borders))
        return counter(*range(1, 180))(borders)

    names = [f"log{number}" for number in range(MAX_FINELY_COUNTED_LOGS + 1)]
    made = cluster_data(inputs=[log(name, 179) for name in names], counters=dict.fromkeys(names, count))
    assert sum(lines_of(strip(made)[0]).values()) == 179 * len(names)
    assert set(asked) == {BINS[-1] // density_module.COARSE_STEP + 1}


def test_errors_stand_above_the_lines_and_have_a_scale_of_their_own():
    made = cluster_data([event(2.5, "x")], inputs=[log("node01/pacemaker.log", 900)], counters={
        "node01/pacemaker.log": counter(*[2.5] * 900),
    })  # fmt: skip
    level = strip(made, [True])[0]
    layout = TimelineLayout(build_report(nic_none(), [], version=VERSION).timeline, lambda _: None)
    assert level.counts == ((2, 900, 1),)
    assert (
        layout.density_path(level, errors=False)
        == f"M2 100v-{100 - ERRORS_HEIGHT - GAP}h1v{100 - ERRORS_HEIGHT - GAP}z"
    )
    assert layout.density_path(level, errors=True) == f"M2 {ERRORS_HEIGHT}v-{ERRORS_HEIGHT}h1v{ERRORS_HEIGHT}z"


def test_the_page_says_what_is_counted():
    page = render(build_report(nic_none(), [], version=VERSION))
    strip = re.search(r'<div class="lane density">.*?</div>', page, re.DOTALL)[0]
    assert "log lines" in strip
    assert ">errors<" in strip
    assert 'aria-label="How many lines the logs have over time, and above them how many errors"' in strip


def test_only_errors_with_a_time_count_as_errors():
    made = cluster_data([event(1.5, "x"), event(7.5, "x"), event(0, "x", time_us=None)])
    assert strip(made, [False, True, True])[0].counts == ((1, 1, 0), (7, 1, 1))


def test_a_line_in_the_very_last_moment_is_in_the_last_bin():
    assert strip(cluster_data([event(180, "x")]), [True])[0].counts == ((179, 1, 1),)


def test_a_log_whose_lines_are_counted_is_not_counted_by_its_events_again():
    made = cluster_data([event(2.5, "x", file="a", line=1)], inputs=[log("a", 2)], counters={"a": counter(2.5, 9.5)})
    assert lines_of(strip(made)[0]) == {2: 1, 9: 1}


def test_a_log_that_ends_as_the_timeline_begins_has_its_last_line_in_the_first_bin():
    made = cluster_data(inputs=[log("a", 2, -60, 0)], counters={"a": counter(-60, 0)})
    assert lines_of(strip(made)[0]) == {0: 1}
