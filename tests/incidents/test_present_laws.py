"""The laws of present_laws.py, on all stored cases with a current CIB."""

from tests.incidents.present_laws import breaches
from tests.support.all_cases import FOLDERS, OWN, STAGED, each_case, size_of
from tests.support.exceptions import hold_to_list

LARGE = 64_000  # bytes


@each_case(dict.fromkeys([*OWN, *FOLDERS, *STAGED]), in_sweeps=lambda name: name in STAGED or size_of(name) > LARGE)
def test_the_present_outranks_the_past(case):
    hold_to_list("present", case.name, breaches(case))
