"""The median agrees with that of the standard library."""

import statistics

import pytest

from ha_report.common.median import median


@pytest.mark.parametrize("values", [[7], [4, 1], [9, 1, 2], [8, 1, 100, 3]])
def test_the_median_is_that_of_statistics(values):
    assert median(iter(values)) == statistics.median(values)
