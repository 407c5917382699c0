"""The story follows the elections of a DC."""

import re

import pytest

from tests.support.all_cases import case_parameter
from tests.support.outputs import (
    ticket,
)

pytestmark = pytest.mark.bulk


@pytest.mark.parametrize(
    ("case", "dc"),
    [
        case_parameter("incidents/two-shutdowns-same-dc-again", "node01"),
        case_parameter("incidents/power-loss-then-crash", "node02"),
    ],
    indirect=["case"],
)
def test_the_story_ends_on_the_dc_that_was_elected_again(case, dc):
    assert re.findall(r"(\w+) became the DC", ticket(case))[-1] == dc
