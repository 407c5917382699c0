"""Commits wait from the loss of a synchronous standby until the agent notices it."""

import pytest

from ha_report.common.times import SECOND
from ha_report.copies.waiting_commits import waiting_commits
from ha_report.views.incident_list.overview import overview_of
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk


@each_case(["database_night/02-password-rotated"])
def test_a_standby_that_cannot_reconnect_may_have_blocked_writes_until_the_next_monitor(case):
    [row] = (row for row in overview_of(case.data, case.data.asked).unnoticed if "synchronous standby" in row.cause)
    assert (row.service, row.is_certain, row.length) == ("pgsql-clone", False, (0, 13 * SECOND))


@each_case(["database_night/05-planned-switchover"])
def test_a_switchover_adds_no_wait(case):
    assert len(list(waiting_commits(case.data))) == 1  # that of the rotated password
