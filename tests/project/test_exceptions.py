"""The list of exceptions excuses exactly the differences that it records."""

import pytest

from tests.support import exceptions
from tests.support.all_cases import FOLDERS, LOOSE, OWN, STAGED
from tests.support.exceptions import CHECKS, entries_in, excepted_cases, hold_to_list, hold_verdict_to_list
from tests.support.outside import LISTED

LIST = """\
## A heading

# Only the peer's status
# is left.
right | cut | pair
    red is up
vaguer | names | pair
    - port-taken ...
    + unknown

# The cause is lost.
vaguer | label | lone
    missed: lacks 'port'
"""


@pytest.fixture
def listed(monkeypatch):
    monkeypatch.setattr(exceptions, "ENTRIES", entries_in(LIST))


def outcome_of(check, *arguments):
    try:
        check(*arguments)
    except pytest.xfail.Exception as expected:
        return expected.msg
    except pytest.fail.Exception:
        return "fails"
    return "passes"


@pytest.mark.usefixtures("listed")
@pytest.mark.parametrize(
    ("check", "case", "differences", "outcome"),
    [
        ("cut", "pair", ["red is up"], "passes"),
        ("cut", "pair", [], "fails"),
        ("cut", "pair", ["blue is up"], "fails"),
        ("cut", "pair", ["red is up", "blue is up"], "fails"),
        ("cut", "pair", ["red is up again"], "fails"),
        ("heal", "pair", ["red is up"], "fails"),
        ("cut", "lone", ["red is up"], "fails"),
        ("cut", "lone", [], "passes"),
        ("names", "pair", ["- port-taken\non red", "+ unknown"], "vaguer: Only the peer's status is left."),
        ("names", "pair", ["+ unknown"], "fails"),
    ],
)
def test_a_case_must_have_the_listed_differences_and_no_other(check, case, differences, outcome):
    assert outcome_of(hold_to_list, check, case, differences) == outcome


@pytest.mark.usefixtures("listed")
@pytest.mark.parametrize(
    ("verdict", "outcome"),
    [
        (("missed", "lacks 'port'"), "vaguer: The cause is lost."),
        (("missed", "lacks 'port'; lacks 'red'"), "fails"),
        (("wrong", "says 'disk'"), "fails"),
        (("right", ""), "fails"),
    ],
)
def test_a_known_miss_is_an_expected_failure_only_while_it_stays_the_same(verdict, outcome):
    assert outcome_of(hold_verdict_to_list, "label", "lone", verdict) == outcome


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("vaguer | label", "wrong | label", ":12: expected"),
        ("| label", "| lable", ":12: expected"),
        ("vaguer | label | lone\n", "", ":12: expected"),
        ("# The cause is lost.\n", "", "lone needs a reason"),
        ("    red is up\n", "", "pair needs a reason above it, and a difference"),
    ],
)
def test_an_incomplete_entry_is_refused(old, new, message):
    with pytest.raises(ValueError, match=message):
        entries_in(LIST.replace(old, new))


def test_each_exception_names_a_case():
    checks = {*CHECKS} - {"hindsight", "together", "scheduler", "fault"}
    assert excepted_cases(*checks) <= {*OWN, *FOLDERS, *STAGED, *LOOSE, *LISTED}
