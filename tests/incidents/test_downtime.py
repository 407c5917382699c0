"""How long a service was down and what took the time, with the same figures in each output."""

import re

import pytest

from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.incidents.course_model import PhaseKind
from tests.support.all_cases import staged
from tests.support.outputs import (
    full_screen,
    only_line,
    postmortem,
    printed,
    screen,
    screen_lines,
    ticket,
)

pytestmark = pytest.mark.bulk


@staged("disk-full-old-ban-cleared")
def test_a_quick_operation_does_not_explain_a_long_outage(case):
    course = case.report.main_incident.course
    assert PhaseKind.STOPPING in dict(course.phases)
    assert {fact_with_id(case.data, fact).kind for reason in course.obstacles for fact in reason.facts} == {
        FactKind.BANNED
    }
    assert "stop operation" not in str(course)


@staged("stop-hangs-on-lock", "fence-device-left-stopped")
def test_a_short_fence_delay_does_not_explain_a_long_wait(case):
    assert PhaseKind.FENCING in dict(case.report.main_incident.course.phases)
    assert "pcmk_delay_max" not in screen(case)


# The last of these outages may have begun just before the logs.
@staged("power-loss-fencing-confirmed-by-hand", "crash-in-maintenance-two-incidents", "disk-full-old-ban-cleared")
def test_the_total_of_a_sole_outage_is_its_downtime(case):
    downtime, total = re.findall(r"g_onair .*?(\d+)(?: s to |–)(\d+) s", printed("list", case.folder))
    assert downtime == total


@staged("disk-full-old-ban-cleared")
def test_failed_starts_do_not_split_the_bar_of_an_outage_which_reaches_the_recovery(case):
    bars = re.findall(r"interrupted.* :crit, \S+ (\S+)\.\d+, \S+ (\S+)\.\d+", ticket(case))
    assert bars == [("12:58:47", "12:59:24")]


@staged("second-link-taken-down")
def test_an_outage_that_began_long_after_the_fault_is_dated_by_its_end(case):
    assert "until 13:07:36" in only_line(screen_lines(case), "Was down")
    assert "13:07:36" in postmortem(case)


@staged("healthy-restart-in-maintenance")
def test_an_old_line_of_a_service_does_not_lengthen_the_period_without_failures(case):
    assert "cover 2026-12-29 16:01:47" in full_screen(case)


@staged("power-loss-name-unresolved-on-spare", "file-moved-then-crash")
def test_members_that_started_before_the_logs_count_as_running(case):
    assert "section g_lifts\n    on node01 " in ticket(case)
