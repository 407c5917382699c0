"""A time in which one part of a service was disabled, and another was down, counts once."""

import pytest

from ha_report.common.times import SECOND
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.views.incident_list.availability import availability_of
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk


def seconds(length):
    return pytest.approx([bound / SECOND for bound in length], abs=1)


def totals_of_cache(data):
    return next(row for row in availability_of(data, data.window_us) if row.service == "grp_cache")


@each_case(["busy_night/07-two-faults"])
def test_a_disabled_member_adds_nothing_to_the_outage_of_those_that_wait_for_it(case):
    assert seconds(planned_work_of(case.data)[-1].downtimes["grp_cache"]) == [44, 44]
    assert seconds(totals_of_cache(case.data).listed.planned_downtime) == [55, 55]  # with two moves


@each_case(["busy_night/06-disable-dependency"])
def test_the_members_that_wait_for_a_disabled_one_are_planned_work_while_they_are_down_too(case):
    assert incidents_of(case.data)[-1].downtimes.keys() == {"grp_portal"}
    totals = totals_of_cache(case.data)
    assert totals.listed.downtime == (0, 0)
    assert seconds(totals.listed.planned_downtime) == [21.5, 21.5]  # with two moves
