"""Values between known ones: those that numpy tells, to the last bit."""

import random

import numpy as np
import pytest

from ha_report.common.interpolation import counts_before, interpolate


@pytest.mark.parametrize("known", [1, 2, 5, 300])
@pytest.mark.parametrize("ends", [None, (-7, 10**9)])
def test_the_result_matches_numpy(known, ends):
    chance = random.Random(known)  # noqa: S311 - no secret
    for _ in range(50):
        marks = sorted(chance.choices(range(10**15, 10**15 + 10**6), k=known))
        values = sorted(chance.choices(range(10**7), k=known))
        places = sorted([*chance.choices(range(10**15 - 10**5, 10**15 + 2 * 10**6), k=200), *marks[:3], *marks[-3:]])
        assert interpolate(places, marks, values, ends) == np.interp(places, marks, values, *(ends or ())).tolist()


@pytest.mark.parametrize("known", [0, 1, 5, 300])
def test_counts_before_each_position_match_numpy(known):
    chance = random.Random(known)  # noqa: S311 - no secret
    marks = sorted(chance.choices(range(1000), k=known))
    places = sorted(chance.choices(range(-100, 1100), k=200))
    assert counts_before(places, marks) == np.searchsorted(marks, places, side="left").tolist()
