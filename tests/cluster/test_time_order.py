"""Rows without a time are sorted and compared without being given one."""

from dataclasses import replace

import pytest

from ha_report.cluster.event_lookups import time_or_end, timed_events_of
from ha_report.cluster.time_order import follows_within, is_after, known_times, latest_rows, untimed_first
from tests.reports.sample_data import START, cluster_data


def rows(*times_us):
    return [START._replace(time_us=time_us) for time_us in times_us]


def test_rows_without_a_time_sort_apart_even_from_those_of_a_reset_clock():
    mixed = rows(0, None, 5, -5)
    assert sorted(mixed, key=untimed_first) == rows(None, -5, 0, 5)
    assert sorted(mixed, key=time_or_end) == rows(-5, 0, 5, None)
    assert known_times(mixed) == [0, 5, -5]
    assert [row for row in mixed if is_after(row, -5)] == rows(0, 5)


@pytest.mark.parametrize(
    ("earlier", "later", "expected"),
    [(1, 11, True), (1, 12, False), (None, None, True), (1, None, True), (None, 1, False)],
)
def test_a_row_follows_another_within_a_limit(earlier, later, expected):
    assert follows_within(*rows(earlier, later), 10) is expected


def test_the_latest_rows_keep_their_order():
    assert latest_rows(rows(10, None, 0, -1), 10) == rows(10, 0)
    assert latest_rows(rows(None), 10) == []


def test_timed_events_are_all_that_have_a_time():
    mixed = replace(cluster_data(), event_rows=rows(-5, 0, 5, None))
    assert timed_events_of(mixed, START.kind) == rows(-5, 0, 5)
