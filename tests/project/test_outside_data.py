"""Stands for all tests of outside data: where that is absent, they are deselected and this one is skipped."""

import pytest

from benchmarks.field.cases import INCLUDED, cases_in
from tests.support.outside import LISTED
from tests.support.paths import SHARED

OWN = {f"field/{name}" for name in cases_in(INCLUDED)}


@pytest.mark.outside_data
def test_the_outside_data_has_all_listed_cases():
    assert [name for name in LISTED if not (SHARED / name).exists()] == []


def test_no_case_of_the_project_is_listed_as_an_outside_one():
    assert OWN.intersection(LISTED) == set()
