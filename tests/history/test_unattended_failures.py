"""A failure that vanishes with its node needs no clean-up, but nobody has dealt with it."""

import pytest

from ha_report.history.operations.folded_failures import failures
from ha_report.history.remaining_effects import is_cleaned_up, is_unattended
from tests.support.excerpts import controller, result, stack_started, stack_stopped, start, stop

FAILS_AND_LEAVES = start(0) + result(100, "monitor", 7) + stop(101) + start(102) + stop(200) + stack_stopped(201, "red")
RETURNS = stack_started(300, "red") + controller(305, "red", "State transition S_TRANSITION_ENGINE -> S_IDLE")


@pytest.mark.parametrize(("later", "is_news"), [("", True), (RETURNS, False)], ids=["stays away", "returns"])
def test_a_failure_is_news_until_its_node_is_back(read, later, is_news):
    data = read(files={"red/messages": FAILS_AND_LEAVES + later})
    [failure] = failures(data)
    assert is_cleaned_up(data, failure)
    assert is_unattended(data, failure) is is_news
