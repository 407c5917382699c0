"""The laws of present_laws.py, on all stored cases with a current CIB."""

import pytest

from tests.incidents.present_laws import breaches
from tests.support.all_cases import FOLDERS, OWN, STAGED, each_case, sampled_cases
from tests.support.exceptions import hold_to_list


@each_case(dict.fromkeys([*OWN, *FOLDERS]))
def test_the_present_outranks_the_past(case):
    hold_to_list("present", case.name, breaches(case))


@pytest.mark.long
@sampled_cases(STAGED)
def test_the_present_outranks_the_past_in_the_bundles_from_the_lab(case):
    hold_to_list("present", case.name, breaches(case))
