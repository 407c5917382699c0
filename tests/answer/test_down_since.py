"""Since when the state line says that a group is down."""

import pytest

from ha_report.answer.trouble_lines import outage_lines
from ha_report.incidents.present_state import present_state
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk


@each_case(["busy_night/12-nic-down"])
def test_a_group_is_down_since_its_failed_check_and_not_since_its_first_stop(case):
    [line] = outage_lines(case.data, present_state(case.data).outages)
    assert line.since.startswith("since about")
    assert "00:40:43" in line.since
