"""What the sections of a postmortem hold, on whole bundles."""

import re

import pytest

from tests.support.all_cases import staged
from tests.support.outputs import (
    only_line,
    postmortem,
    printed,
    section,
    ticket,
)

pytestmark = pytest.mark.bulk


@staged("disk-full-old-ban-cleared")
def test_the_summary_has_the_cause(case):
    assert "/var/lib/playout is full" in section(postmortem(case), "Summary")


@staged("three-nodes-three-obstacles")
def test_a_second_cause_appears_once(case):
    assert postmortem(case).count("/usr/local/bin/metering is missing") == 1


@staged("power-loss-fencing-confirmed-by-hand")
def test_a_failed_fencing_comes_with_its_cause_and_what_it_leaves(case):
    text = postmortem(case)
    assert "Node down: node01" in section(text, "Summary")
    assert "login" in only_line(section(text, "Timeline"), "fencing of node01 failed")
    assert "Fencing may not work" in section(text, "Last known state")
    assert "Note: the files of node01 are missing" in section(text, "Last known state")
    assert set(re.findall(r"fenc.*node01.* (\d) times", ticket(case))) == {"4"}


@staged("port-taken-cleanup-in-vain")
def test_the_title_dates_an_incident_as_the_list_does(case):
    [when] = re.findall(r"^1 +(\S+ \S+)", printed("list", case.folder), re.MULTILINE)
    assert postmortem(case, 1).splitlines()[0].endswith(when)


@staged("old-fail-count-then-standby")
def test_the_summary_counts_the_other_incidents_and_says_what_still_holds_this_one_up(case):
    summary = section(postmortem(case, 2), "Summary")
    assert "2 incidents" in summary
    assert "node02 is in standby" in summary


@staged("healthy-reboot-and-move-back")
def test_a_healthy_period_has_the_planned_interruptions(case):
    summary, planned = postmortem(case).split("## Planned work")
    assert "Interrupted on request: g_onair, twice" in summary
    assert "An administrator put node01 in standby" in planned
