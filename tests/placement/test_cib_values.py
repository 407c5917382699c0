"""Scores, counts, durations and times are read as Pacemaker reads them."""

from datetime import UTC, datetime

import pytest

from ha_report.placement.cib.values import INFINITY, instance_count, milliseconds, parse_date, score_sum


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [(5, -7, -2), (INFINITY, -5, INFINITY), (-5, INFINITY, INFINITY), (INFINITY, -INFINITY, -INFINITY), (900_000, 900_000, INFINITY)],
)  # fmt: skip
def test_an_infinite_score_outweighs_others(first, second, expected):
    assert score_sum(first, second) == expected


@pytest.mark.parametrize(("text", "expected"), [("2", 2), ("0", 0), ("-1", 0), ("many", 3), (None, 3)])
def test_a_count_may_be_zero_and_has_a_default(text, expected):
    assert instance_count(text, 3) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [("10", 10_000), ("5min", 300_000), ("20 ms", 20), ("PT1H", 3_600_000), ("P1DT2H3M4S", 93_784_000), ("3 weeks", 0), ("", 0)],
)  # fmt: skip
def test_a_duration_has_a_unit_or_the_form_of_iso_8601(text, expected):
    assert milliseconds(text) == expected


@pytest.mark.parametrize("text", ["2026-02-01 12:30", "2026-032T12:30", "2026-02-01T13:30+01:00"])
def test_a_time_may_have_the_day_of_the_year_or_a_zone(text):
    assert parse_date(text) == datetime(2026, 2, 1, 12, 30, tzinfo=UTC)
